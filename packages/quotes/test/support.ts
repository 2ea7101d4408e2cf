import { cpSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { transcriptions } from '@synod/models/internal';
import { type Comparison, compareText } from '../src/compare-text.js';
import type { Exception } from '../src/exceptions.js';

export const root: string = resolve(import.meta.dirname, '../../..');

/** The transcribed modules and their packages. */
const modules = transcriptions.map(({ specification, package: name }) => [specification.name, name] as const);

/** The single-decree modules. Most tests use only these, because each test parses all sources again. */
const singleDecree = new Set(['Consensus', 'Voting', 'Paxos']);

/** The package directories that exist in a full or partial copy of this repository. */
export function packagesIn(tree: string): { readonly [module: string]: string } {
  const present = modules.filter(([, name]) => existsSync(join(tree, 'packages', name)));
  return Object.fromEntries(present.map(([module, name]) => [module, join(tree, 'packages', name)]));
}

/** A text replacement in a file. */
export interface Edit {
  readonly file: string;
  readonly from: string | RegExp;
  readonly to: string;
}

/**
 * Runs `work` on an edited temporary copy of the specifications and the packages' sources.
 *
 * @param allModules whether to include the modules of the replicated log
 */
export async function withTree<T>(
  edits: readonly Edit[],
  work: (tree: string) => Promise<T>,
  allModules = false,
): Promise<T> {
  const tree = mkdtempSync(join(realpathSync(tmpdir()), 'synod-specrefs-'));
  try {
    for (const [module, name] of modules) {
      if (!allModules && !singleDecree.has(module)) continue;
      cpSync(join(root, 'specs', `${module}.tla`), join(tree, 'specs', `${module}.tla`));
      const dir = join('packages', name, 'src');
      cpSync(join(root, dir), join(tree, dir), { recursive: true });
    }
    for (const { file, from, to } of edits) {
      const text = readFileSync(join(tree, file), 'utf8');
      const changed = text.replace(from, () => to);
      if (changed === text) throw new Error(`${file} does not contain ${from}`);
      writeFileSync(join(tree, file), changed);
    }
    return await work(tree);
  } finally {
    rmSync(tree, { recursive: true, force: true });
  }
}

export function compareTree(tree: string, exceptions?: readonly Exception[]): Promise<Comparison> {
  const packages = packagesIn(tree);
  const isPresent = (key: string): boolean =>
    modules.every(([module]) => !key.startsWith(`${module}!`) || Object.hasOwn(packages, module));
  const applicable = exceptions?.map((exception) => ({
    ...exception,
    definitions: exception.definitions.filter(isPresent),
  }));
  return compareText(join(tree, 'specs'), packages, applicable);
}

/** The problems found in an edited copy of the repository, in the CLI format, with paths relative to the copy. */
export function problemsWith(
  edits: readonly Edit[],
  exceptions?: readonly Exception[],
  allModules = false,
): Promise<readonly string[]> {
  const listProblems = async (tree: string): Promise<readonly string[]> => {
    const { problems } = await compareTree(tree, exceptions);
    return problems.map(({ file, line, message }) =>
      `${file}:${line}: ${message}`.replaceAll(`${tree}/`, ''),
    );
  };
  return withTree(edits, listProblems, allModules);
}
