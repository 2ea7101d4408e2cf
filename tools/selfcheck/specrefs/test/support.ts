import { cpSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { transcriptions } from '@synod/models/internal';
import { type Comparison, compareText, type Exception } from '../src/index.js';

export const root: string = resolve(import.meta.dirname, '../../../..');

/** The modules that are transcribed, and the packages that do it. */
const modules = transcriptions.map(({ specification, package: name }) => [specification.name, name] as const);

/** The modules of a single value. Most tests look at these alone, because each reads all the text anew. */
const single = new Set(['Consensus', 'Voting', 'Paxos']);

/** The folders of the packages in a tree like this repository, which may lack some. */
export function packagesIn(tree: string): { readonly [module: string]: string } {
  const present = modules.filter(([, name]) => existsSync(join(tree, 'packages', name)));
  return Object.fromEntries(present.map(([module, name]) => [module, join(tree, 'packages', name)]));
}

/** A change of a text in a file. */
export interface Edit {
  readonly file: string;
  readonly from: string | RegExp;
  readonly to: string;
}

/**
 * Makes a copy of the specifications and of the packages' sources, changes it, and lets it be compared.
 *
 * @param whole whether the modules of the replicated log are in it
 */
export async function withTree<T>(
  edits: readonly Edit[],
  work: (tree: string) => Promise<T>,
  whole = false,
): Promise<T> {
  const tree = mkdtempSync(join(realpathSync(tmpdir()), 'synod-specrefs-'));
  try {
    for (const [module, name] of modules) {
      if (!whole && !single.has(module)) continue;
      cpSync(join(root, 'specs', `${module}.tla`), join(tree, 'specs', `${module}.tla`));
      const folder = join('packages', name, 'src');
      cpSync(join(root, folder), join(tree, folder), { recursive: true });
    }
    for (const { file, from, to } of edits) {
      const text = readFileSync(join(tree, file), 'utf8');
      const changed = text.replace(from, () => to);
      if (changed === text) throw new Error(`${file} has no ${from}`);
      writeFileSync(join(tree, file), changed);
    }
    return await work(tree);
  } finally {
    rmSync(tree, { recursive: true, force: true });
  }
}

/** Compares a tree. */
export function compareTree(tree: string, exceptions?: readonly Exception[]): Promise<Comparison> {
  const packages = packagesIn(tree);
  const isThere = (key: string): boolean =>
    modules.every(([module]) => !key.startsWith(`${module}!`) || Object.hasOwn(packages, module));
  const known = exceptions?.map((exception) => ({
    ...exception,
    definitions: exception.definitions.filter(isThere),
  }));
  return compareText(join(tree, 'specs'), packages, known);
}

/** The problems of a changed copy, as the command line shows them, with files named from the copy's folder. */
export function problemsWith(
  edits: readonly Edit[],
  exceptions?: readonly Exception[],
  whole = false,
): Promise<readonly string[]> {
  const compared = async (tree: string): Promise<readonly string[]> => {
    const { problems } = await compareTree(tree, exceptions);
    return problems.map(({ file, line, message }) =>
      `${file}:${line}: ${message}`.replaceAll(`${tree}/`, ''),
    );
  };
  return withTree(edits, compared, whole);
}
