import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { transcriptionOf } from '@synod/models/internal';
import { compareFormulas, type FormulaComparison } from '../src/index.js';

export const root = resolve(import.meta.dirname, '../../..');
export const project = { specs: join(root, 'specs') };

/** A file such as `Paxos/Phase2a`, and then pairs of a text and its replacement. */
export type Edit = readonly [file: string, ...replacements: readonly string[]];

/** Compares a module after an edit of one of its compiled files. */
export function compareEdited([file, ...replacements]: Edit): Promise<FormulaComparison> {
  const [module = '', name = ''] = file.split('/');
  const { package: owner } = transcriptionOf(module);
  const path = join(root, 'packages', owner, 'dist', owner === 'multipaxos' ? module : '', `${name}.js`);
  let text = readFileSync(path, 'utf8');
  for (let i = 0; i < replacements.length; i += 2) {
    if (!text.includes(replacements[i])) throw new Error(`${path} has no ${replacements[i]}`);
    text = text.replace(replacements[i], () => replacements[i + 1]);
  }
  return compareFormulas(project, [module], new Map([[path, text]]));
}
