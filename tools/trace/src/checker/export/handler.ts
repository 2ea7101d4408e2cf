import { join } from 'node:path';
import { compareGraphs, compareOperators } from '@synod/conformance/internal';
import { chooseModels, folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { verifyManifest } from '@synod/tla/node';
import { readManifest } from '@synod/tla/node/internal';
import { findTlc, type Tlc } from '@synod/tlc';
import { withScratch } from '@synod/tlc/internal';
import { readExport } from '../open/tlc-export.js';
import { exportWithProgress, planExport } from './plan.js';

/** Options of `synod export`. */
export interface ExportOptions {
  readonly out?: string;
  readonly compare?: boolean;
  readonly orManifests?: boolean;
}

/**
 * `synod export [MODEL…]`: runs TLC on each model and exports its state graph to `traces/tlc`. With `--compare`, it
 * compares a new export with the committed one and changes nothing.
 *
 * @returns the exit code
 */
export async function exportCommand(
  project: Project,
  names: readonly string[],
  options: ExportOptions,
): Promise<number> {
  const models = chooseModels(project, names, (model) => model.committed);
  const tlc = await tryFindTlc(options.orManifests === true);
  if (tlc === undefined) return verifyCommitted(project, models);
  let exitCode = 0;
  for (const entry of models) {
    if (options.compare === true)
      exitCode = Math.max(exitCode, await compareWithNewExport(project, entry, tlc));
    else await writeExport(project, entry, tlc, options.out ?? project.traces);
  }
  return exitCode;
}

/** Finds TLC. If it is unavailable and `optional` is set, prints a notice and returns undefined. */
async function tryFindTlc(optional: boolean): Promise<Tlc | undefined> {
  try {
    return await findTlc({ log: (text) => console.error(`synod: ${text}`) });
  } catch (error) {
    if (!optional || !(error instanceof InputError) || !['no-tlc', 'no-java'].includes(error.code))
      throw error;
    console.log(
      `TLC is unavailable, so the committed exports are verified against their manifests: ${error.message}`,
    );
    return undefined;
  }
}

async function verifyCommitted(project: Project, models: readonly ModelEntry[]): Promise<number> {
  for (const entry of models) {
    const { name } = entry;
    const { counts } = await verifyManifest(join(project.traces, name), folderOf(project, entry));
    console.log(`${name}: ${thousands(counts.distinct)} states, matches its manifest`);
  }
  return 0;
}

async function writeExport(project: Project, entry: ModelEntry, tlc: Tlc, out: string): Promise<void> {
  const { counts, tlc: tlcInfo } = await exportWithProgress(
    await planExport(project, entry),
    join(out, entry.name),
    { tlc },
  );
  console.log(`${entry.name}: ${thousands(counts.distinct)} states, exported with ${tlcInfo.version}`);
}

async function compareWithNewExport(project: Project, entry: ModelEntry, tlc: Tlc): Promise<number> {
  return withScratch(async (dir, signal) => {
    const { name } = entry;
    const fresh = join(dir, name);
    await exportWithProgress(await planExport(project, entry), fresh, { tlc, signal });
    const difference = await compareExports(join(project.traces, name), fresh, entry);
    console.log(`${name}: ${difference ?? 'matches a fresh export'}`);
    return difference === undefined ? 0 : 1;
  });
}

/**
 * Compares two exports of a model. Exports from the same TLC version must be byte-identical. Exports from different
 * versions are compared state by state, because the output order differs.
 *
 * @returns the difference, or undefined if there is none
 */
async function compareExports(
  committed: string,
  fresh: string,
  entry: ModelEntry,
): Promise<string | undefined> {
  const [committedManifest, freshManifest] = [await readManifest(committed), await readManifest(fresh)];
  if (committedManifest.tlc.jar === freshManifest.tlc.jar) {
    const file = (['steps.dot', 'states.txt'] as const).find(
      (name) => committedManifest.files[name].sha256 !== freshManifest.files[name].sha256,
    );
    if (file !== undefined)
      return `${file} differs from a fresh TLC export; run "synod export ${entry.name}"`;
  }
  const [expected, actual] = [
    await readExport(committed, committedManifest, entry),
    await readExport(fresh, freshManifest, entry),
  ];
  const { divergences, paths, same } = compareGraphs(expected.graph, actual.graph);
  if (divergences.length > 0) return 'the committed states or transitions differ from a fresh TLC export';
  const [first] = compareOperators(expected.graph, paths, same, expected.operators, actual.operators);
  return first && `the committed value of ${first.operator} differs from a fresh TLC export`;
}
