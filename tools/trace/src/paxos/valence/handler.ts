import { join } from 'node:path';
import {
  analyzeValence,
  type CriticalState,
  findValence,
  replayWithSlowProcess,
  type ValenceGraph,
  type ValenceOptions,
} from '@synod/explorer/internal';
import { folderOf, type Project, readAlgorithms } from '@synod/models/internal';
import { thousands } from '@synod/tla/internal';
import { type ResolvedModel, resolveModel } from '../../checker/explore/resolve-model.js';
import { colours } from '../../terminal/display.js';
import { terminalProgress } from '../../terminal/progress.js';
import { reportJson } from './json.js';
import type { Report, Variant } from './report.js';
import { reportText } from './text.js';

/**
 * Runs `synod valence MODEL|FILE.tla`, which finds the values that can still be decided in each state, as in the FLP
 * proof. It is an analysis, not a pass/fail check, so its exit code is always 0.
 *
 * @throws InputError if there is no such model, or its decisions cannot be identified
 */
export async function valenceCommand(
  openProject: () => Promise<Project>,
  model: string,
  options: ValenceOptions,
  { json, color }: { readonly json: boolean; readonly color: boolean },
): Promise<0> {
  const { file, bundled } = await resolveModel(openProject, model, options);
  const progress = terminalProgress();
  let report: Report;
  try {
    const valenceGraph = await findValence(file, {
      ...options,
      onProgress: (states) => progress(`${thousands(states)} states`),
    });
    const analysis = analyzeValence(valenceGraph);
    const variant =
      bundled && analysis.critical && (await findVariant(bundled, valenceGraph, analysis.critical));
    report = { ...analysis, valenceGraph, variant };
  } finally {
    progress.done();
  }
  console.log(json ? reportJson(report) : reportText(report, colours(color)));
  if (!json) for (const text of options.constant ?? []) console.log(`with --constant ${text}`);
  return 0;
}

/**
 * Some `synod study` algorithms have a variant that does not wait for a crashed or slow process. Finds a run in which
 * that variant decides two different values.
 */
async function findVariant(
  { project, entry }: NonNullable<ResolvedModel['bundled']>,
  original: ValenceGraph,
  critical: CriticalState,
): Promise<Variant | undefined> {
  if (entry.folder !== 'study') return undefined;
  const algorithms = await readAlgorithms(project);
  const name = algorithms.find(({ model }) => model === entry.name)?.repaired;
  if (name === undefined || !algorithms.some(({ model }) => model === name)) return undefined;
  const valenceGraph = await findValence(join(folderOf(project, entry), `${name}.tla`));
  const run = replayWithSlowProcess(original, critical, valenceGraph);
  return run && { ...run, name, valenceGraph };
}
