import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transcribedPackages, transcriptions } from '@synod/models/internal';
import type { Specification } from '@synod/spec';
import { InputError } from '@synod/tla';
import { packageFolder } from './compiled-source.js';
import type { Mutant } from './mutant.js';
import { notEvaluated } from './mutant-errors.js';

/** Copies of transcriptions, damaged, in a folder of their own; all else is this repository's. */
export interface Tree {
  readonly folder: string;
  /** The URL of the package that transcribes a module. */
  urlOf(module: string): string;
  remove(): Promise<void>;
}

/**
 * Copies the compiled transcriptions to a new folder and makes these changes there: that of the lowest mutant and
 * those that refine it, so that a damaged Voting is also what the copied Paxos refines.
 *
 * @param scratch the folder to make it in
 */
export async function damagedTree(mutants: readonly Mutant[], scratch: string = tmpdir()): Promise<Tree> {
  const names = transcribedPackages;
  const lowest = Math.min(...mutants.map(({ transcription }) => names.indexOf(transcription)));
  const { folder, scope } = await copyPackages(names.slice(lowest), scratch);
  // The last change first: the others then stand where they stood.
  for (const mutant of mutants.toSorted((left, right) => right.change.start - left.change.start)) {
    const file = join(scope, mutant.transcription, 'dist', mutant.file);
    await writeFile(file, damagedText(await readFile(file, 'utf8'), mutant));
  }
  return {
    folder,
    urlOf(module) {
      const found = transcriptions.find(({ specification }) => specification.name === module);
      if (found === undefined) throw new Error(`there is no TypeScript for ${module}`);
      return pathToFileURL(join(scope, found.package, 'dist', 'index.js')).href;
    },
    remove: () => rm(folder, { recursive: true, force: true }),
  };
}

/** A mutant that changes nothing, for a control run on copies of the same packages. */
export function unapplied(mutant: Mutant): Mutant {
  return { ...mutant, change: { ...mutant.change, text: mutant.change.before } };
}

/** Makes a tree for the duration of a call. */
export async function withTree<T>(
  mutants: readonly Mutant[],
  scratch: string | undefined,
  use: (tree: Tree) => Promise<T>,
): Promise<T> {
  const tree = await damagedTree(mutants, scratch);
  try {
    return await use(tree);
  } finally {
    await tree.remove();
  }
}

/** @throws InputError `not-evaluated` if the copy cannot be imported or lacks the export */
export async function loadSpecification(
  tree: Tree,
  module: string,
  name: string = module,
): Promise<Specification> {
  const exported = (await importCopy(tree.urlOf(module), module)) as Record<
    string,
    Specification | undefined
  >;
  const specification = exported[name];
  if (specification === undefined) throw notEvaluated(`cannot load ${module}`, `it has no export ${name}`);
  return specification;
}

/** @throws InputError `not-evaluated` if the file cannot be imported */
export async function importCopy(url: string, name: string): Promise<unknown> {
  try {
    return await import(url);
  } catch (error) {
    // Invalid JavaScript is a bug in the mutation operator.
    if (error instanceof SyntaxError) throw error;
    throw notEvaluated(`cannot load ${name}`, error);
  }
}

/**
 * Copies compiled packages to a new folder. All else that they import is this repository's.
 *
 * @returns the folder, and the one in it that has the copies by their names
 */
export async function copyPackages(
  names: readonly string[],
  scratch: string = tmpdir(),
): Promise<{ readonly folder: string; readonly scope: string }> {
  const folder = await mkdtemp(join(scratch, 'synod-mutant-'));
  // In `node_modules`, test runners load files as they are.
  const modules = join(folder, 'node_modules');
  const scope = join(modules, '@synod');
  for (const name of names) {
    const from = packageFolder(name);
    // The maps too: with them a guard is found in the TypeScript.
    await cp(join(from, 'dist'), join(scope, name, 'dist'), {
      recursive: true,
      filter: (file) => !/\.d\.ts(?:\.map)?$|\.tsbuildinfo$/.test(file),
    });
    const manifest = await readFile(join(from, 'package.json'), 'utf8');
    await writeFile(join(scope, name, 'package.json'), manifest);
    const { dependencies = {} } = JSON.parse(manifest) as { readonly dependencies?: object };
    for (const needed of Object.keys(dependencies)) {
      const place = join(modules, needed);
      if (names.some((copied) => needed === `@synod/${copied}`) || existsSync(place)) continue;
      await mkdir(dirname(place), { recursive: true });
      await symlink(installed(needed, from), place, 'junction');
    }
  }
  await linkSiblings(names, scope);
  return { folder, scope };
}

/**
 * In the installed `synod` package, the packages are folders of `dist` that import each other by relative path. Their manifests
 * have no name and do not list these dependencies.
 */
async function linkSiblings(copied: readonly string[], scope: string): Promise<void> {
  const sample = packageFolder('tla');
  const { name } = JSON.parse(await readFile(join(sample, 'package.json'), 'utf8')) as {
    readonly name?: string;
  };
  if (name !== undefined) return;
  for (const sibling of await readdir(dirname(sample))) {
    if (!copied.includes(sibling))
      await symlink(join(dirname(sample), sibling), join(scope, sibling), 'junction');
  }
}

/** The folder of a package, as the files in a folder find it. */
function installed(name: string, from: string): string {
  const folder = join(from, 'node_modules', name);
  return existsSync(folder) || dirname(from) === from ? folder : installed(name, dirname(from));
}

/** Functions that damage may need and the file may not import: with a `$` before the name. */
const extra = ['exists', 'forAll', 'set'];

/**
 * The text of a compiled file with the damage done.
 *
 * @throws InputError if it is not the text that the mutant was made for
 */
export function damagedText(text: string, { change, file }: Mutant): string {
  const { start, end, before } = change;
  if (text.slice(start, end) !== before) {
    const message = 'was built anew since its mutants were listed; start again when the build is done';
    throw new InputError('file-changed', message, { file });
  }
  const damaged = text.slice(0, start) + change.text + text.slice(end);
  // An import at the end moves nothing, and holds for the whole file.
  const map = damaged.lastIndexOf('//# sourceMappingURL');
  const last = map < 0 ? damaged.length : map;
  const imports = extra
    .filter((name) => change.text.includes(`$${name}`))
    .map((name) => `import { ${name} as $${name} } from '${import.meta.resolve('@synod/tla')}';\n`);
  return damaged.slice(0, last) + imports.join('') + damaged.slice(last);
}
