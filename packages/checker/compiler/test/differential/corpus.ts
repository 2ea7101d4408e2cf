import { readdirSync, readFileSync } from 'node:fs';
import { EvaluationError, InputError, parseConfig } from '@synod/tla';
import type { Tlc } from '../../../tlc/src/index.js';
import { compileModel } from '../../src/compile.js';
import { loadModules } from '../../src/resolve/load-modules.js';
import { exploreEngine } from '../../src/search/explore.js';
import { thrown, tlcError, told } from './answer.js';
import { endingOf, type Figures, figuresOfRun } from './figures.js';
import { tlcRun } from './tlc/tlc.js';

const folder = new URL('../corpus/', import.meta.url);

/** The models of the corpus: each a cfg file, with the module of its name. */
export const corpus: readonly string[] = readdirSync(folder)
  .filter((file) => file.endsWith('.cfg'))
  .map((file) => file.replace('.cfg', ''))
  .toSorted();

function textOf(file: string): string {
  return readFileSync(new URL(file, folder), 'utf8');
}

/** The figures that are written down. */
export function writtenFigures(): Readonly<Record<string, Figures>> {
  return JSON.parse(textOf('figures.json')) as Record<string, Figures>;
}

export async function figuresOfTlc(tlc: Tlc, name: string): Promise<Figures> {
  const modules = readdirSync(folder).filter((file) => file.endsWith('.tla'));
  const files = Object.fromEntries([...modules, `${name}.cfg`].map((file) => [file, textOf(file)]));
  const run = await tlcRun(tlc, name, files);
  const figures = figuresOfRun(run);
  if (figures !== undefined) return figures;
  const answer = tlcError(run.outcome.errors.join('\n'));
  if (!('error' in answer) || answer.error === 'unknown') throw new Error(run.text);
  return { ending: `error: ${answer.error}` };
}

/** The figures of a model of the corpus, as they are found here. */
export async function figuresOf(name: string): Promise<Figures & { readonly isCounted: boolean }> {
  try {
    const modules = await loadModules(name, (module) => Promise.resolve(moduleText(module)));
    const config = parseConfig(textOf(`${name}.cfg`), `${name}.cfg`);
    const { engine } = compileModel({ modules, root: name, config });
    const { ending, generated, distinct, depth, uncounted } = await exploreEngine(engine);
    const isCounted = uncounted === undefined;
    if (ending.type !== 'complete') return { ...endingOf(ending), isCounted };
    return { ending: 'complete', generated, distinct, depth, isCounted };
  } catch (error) {
    if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
    return { ending: told(thrown(error)), isCounted: true };
  }
}

function moduleText(module: string): string | undefined {
  return readdirSync(folder).includes(`${module}.tla`) ? textOf(`${module}.tla`) : undefined;
}
