import { join } from 'node:path';
import { compareGraphs, compareOperators } from '@synod/conformance/internal';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError, thousands } from '@synod/tla';
import { readManifest, verifyManifest } from '@synod/tla/node';
import { findTlc, type Tlc } from '@synod/tlc';
import { withScratch } from '@synod/tlc/internal';
import { chooseModels } from '../open/specification.js';
import { readExport } from '../open/tlc-export.js';
import { exported, planOf } from './plan.js';

/** The options of `synod export`. */
export interface ExportOptions {
  readonly out?: string;
  readonly check?: boolean;
  readonly orManifests?: boolean;
}

/**
 * `synod export [MODEL…]`: has TLC check each model and write down its states and steps, into `traces/tlc`. With
 * `--compare` what it writes is compared with what lies there, and nothing there is changed.
 *
 * @returns the exit code
 */
export async function exportCommand(
  project: Project,
  names: readonly string[],
  options: ExportOptions,
): Promise<number> {
  const models = chooseModels(project, names, (model) => model.committed);
  const tlc = await tlcOrNone(options.orManifests === true);
  if (tlc === undefined) return verifyCommitted(project, models);
  let exitCode = 0;
  for (const entry of models) {
    if (options.check === true) exitCode = Math.max(exitCode, await checkAgain(project, entry, tlc));
    else await write(project, entry, tlc, options.out ?? project.traces);
  }
  return exitCode;
}

/** TLC; where it cannot be had and that is allowed, one line that says so. */
async function tlcOrNone(allowed: boolean): Promise<Tlc | undefined> {
  try {
    return await findTlc({ log: (text) => console.error(`synod: ${text}`) });
  } catch (error) {
    if (!allowed || !(error instanceof InputError) || !['no-tlc', 'no-java'].includes(error.code))
      throw error;
    console.log(
      `TLC cannot be had here, so the committed exports are held to their manifests: ${error.message}`,
    );
    return undefined;
  }
}

async function verifyCommitted(project: Project, models: readonly ModelEntry[]): Promise<number> {
  for (const entry of models) {
    const { name } = entry;
    const { counts } = await verifyManifest(join(project.traces, name), folderOf(project, entry));
    console.log(`${name}: ${thousands(counts.distinct)} states, as its manifest says`);
  }
  return 0;
}

async function write(project: Project, entry: ModelEntry, tlc: Tlc, out: string): Promise<void> {
  const { counts, tlc: used } = await exported(await planOf(project, entry), join(out, entry.name), { tlc });
  console.log(`${entry.name}: ${thousands(counts.distinct)} states, exported with ${used.version}`);
}

async function checkAgain(project: Project, entry: ModelEntry, tlc: Tlc): Promise<number> {
  return withScratch(async (folder, signal) => {
    const { name } = entry;
    const fresh = join(folder, name);
    await exported(await planOf(project, entry), fresh, { tlc, signal });
    const difference = await compareExports(join(project.traces, name), fresh, entry);
    console.log(`${name}: ${difference ?? 'exported anew, the same'}`);
    return difference === undefined ? 0 : 1;
  });
}

/**
 * Whether two exports of a model say the same. Those of one TLC are the same bytes; those of two are compared
 * state by state, since each prints in an order of its own.
 *
 * @returns what differs, or undefined
 */
async function compareExports(
  committed: string,
  fresh: string,
  entry: ModelEntry,
): Promise<string | undefined> {
  const [old, anew] = [await readManifest(committed), await readManifest(fresh)];
  if (old.tlc.jar === anew.tlc.jar) {
    const file = (['steps.dot', 'states.txt'] as const).find(
      (name) => old.files[name].sha256 !== anew.files[name].sha256,
    );
    if (file !== undefined) return `${file} is not what TLC writes now; run "synod export ${entry.name}"`;
  }
  const [expected, actual] = [await readExport(committed, old, entry), await readExport(fresh, anew, entry)];
  const { divergences, paths, same } = compareGraphs(expected.graph, actual.graph);
  if (divergences.length > 0) return 'TLC finds other states or steps now than those committed';
  const [first] = compareOperators(expected.graph, paths, same, expected.operators, actual.operators);
  return first && `TLC finds another value of ${first.operator} now than the one committed`;
}
