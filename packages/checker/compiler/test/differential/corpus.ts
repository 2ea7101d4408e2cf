import { readdirSync, readFileSync } from 'node:fs';
import { EvaluationError, InputError, parseConfig } from '@synod/tla';
import type { Tlc } from '../../../tlc/src/index.js';
import { compileModel } from '../../src/compile.js';
import { loadModules } from '../../src/resolve/load-modules.js';
import { exploreEngine } from '../../src/search/explore.js';
import { formatResult, resultOfError, tlcError } from './result.js';
import { type RunSummary, summarizeEnding, summarizeRun } from './summary.js';
import { tlcRun } from './tlc/tlc.js';

const dir = new URL('../corpus/', import.meta.url);

/** The models of the corpus. Each is a cfg file with a module of the same name. */
export const corpus: readonly string[] = readdirSync(dir)
  .filter((file) => file.endsWith('.cfg'))
  .map((file) => file.replace('.cfg', ''))
  .toSorted();

function textOf(file: string): string {
  return readFileSync(new URL(file, dir), 'utf8');
}

/** TLC's recorded results. */
export function recordedSummaries(): Readonly<Record<string, RunSummary>> {
  return JSON.parse(textOf('figures.json')) as Record<string, RunSummary>;
}

export async function tlcSummary(tlc: Tlc, name: string): Promise<RunSummary> {
  const modules = readdirSync(dir).filter((file) => file.endsWith('.tla'));
  const files = Object.fromEntries([...modules, `${name}.cfg`].map((file) => [file, textOf(file)]));
  const run = await tlcRun(tlc, name, files);
  const summary = summarizeRun(run);
  if (summary !== undefined) return summary;
  const result = tlcError(run.outcome.errors.join('\n'));
  if (!('error' in result) || result.error === 'unknown') throw new Error(run.text);
  return { ending: `error: ${result.error}` };
}

/** The compiler's result for a model of the corpus. */
export async function compilerSummary(name: string): Promise<RunSummary & { readonly isCounted: boolean }> {
  try {
    const modules = await loadModules(name, (module) => Promise.resolve(moduleText(module)));
    const config = parseConfig(textOf(`${name}.cfg`), `${name}.cfg`);
    const { engine } = compileModel({ modules, root: name, config });
    const { ending, generated, distinct, depth, uncounted } = await exploreEngine(engine);
    const isCounted = uncounted === undefined;
    if (ending.type !== 'complete') return { ...summarizeEnding(ending), isCounted };
    return { ending: 'complete', generated, distinct, depth, isCounted };
  } catch (error) {
    if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
    return { ending: formatResult(resultOfError(error)), isCounted: true };
  }
}

function moduleText(module: string): string | undefined {
  return readdirSync(dir).includes(`${module}.tla`) ? textOf(`${module}.tla`) : undefined;
}
