import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compareFormulas, type FormulaComparison } from '@synod/formula-comparison/internal';
import { formulaSources, transcriptionOf } from '../../src/index.js';

export const root = resolve(import.meta.dirname, '../../../..');
export const project = { specs: join(root, 'specs') };

export const compareModules = async (modules: readonly string[], specs = project.specs) =>
  compareFormulas(await formulaSources({ specs }, modules));

/** A file such as `Paxos/Phase2a`, and then pairs of a text and its replacement. */
export type Edit = readonly [file: string, ...replacements: readonly string[]];

/** Compares a module after an edit of one of its compiled files. */
export async function compareEdited([file, ...replacements]: Edit): Promise<FormulaComparison> {
  const [module = '', name = ''] = file.split('/');
  const { package: owner } = transcriptionOf(module);
  const path = join(root, 'packages', owner, 'dist', owner === 'multipaxos' ? module : '', `${name}.js`);
  let text = readFileSync(path, 'utf8');
  for (let i = 0; i < replacements.length; i += 2) {
    if (!text.includes(replacements[i])) throw new Error(`${path} has no ${replacements[i]}`);
    text = text.replace(replacements[i], () => replacements[i + 1]);
  }
  return compareFormulas(await formulaSources(project, [module]), new Map([[path, text]]));
}
