import { readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transcribedPackages, transcriptions } from '@synod/models/internal';
import type { Specification } from '@synod/spec';
import { InputError } from '@synod/tla';
import { copyPackages } from './copy-packages.js';
import { notEvaluatedError } from './errors.js';
import type { Mutant } from './mutant.js';

/**
 * A temporary directory with mutated copies of the transcriptions (the TypeScript versions of the TLA+ modules). The
 * copies import each other; all other imports resolve to the original packages.
 */
export interface MutatedTree {
  readonly dir: string;
  /** The URL of the package that transcribes a module. */
  urlOf(module: string): string;
  remove(): Promise<void>;
}

/**
 * Copies the compiled transcriptions and applies the mutants. It copies the most abstract mutated package and every package
 * that refines it, so that, for example, the copied Paxos refines the mutated Voting.
 *
 * @param scratch the parent directory of the copy
 */
export async function createMutatedTree(
  mutants: readonly Mutant[],
  scratch: string = tmpdir(),
): Promise<MutatedTree> {
  const names = transcribedPackages;
  const firstMutated = Math.min(...mutants.map(({ transcription }) => names.indexOf(transcription)));
  const { dir, scope } = await copyPackages(names.slice(firstMutated), scratch);
  // Apply the changes back to front, so that the remaining offsets stay valid.
  for (const mutant of mutants.toSorted((left, right) => right.change.start - left.change.start)) {
    const file = join(scope, mutant.transcription, 'dist', mutant.file);
    await writeFile(file, applyMutation(await readFile(file, 'utf8'), mutant));
  }
  return {
    dir,
    urlOf(module) {
      const transcription = transcriptions.find(({ specification }) => specification.name === module);
      if (transcription === undefined) throw new Error(`${module} has no TypeScript transcription`);
      return pathToFileURL(join(scope, transcription.package, 'dist', 'index.js')).href;
    },
    remove: () => rm(dir, { recursive: true, force: true }),
  };
}

/** Creates a mutated copy, passes it to `use`, and removes it afterwards. */
export async function withMutatedTree<T>(
  mutants: readonly Mutant[],
  scratch: string | undefined,
  use: (tree: MutatedTree) => Promise<T>,
): Promise<T> {
  const tree = await createMutatedTree(mutants, scratch);
  try {
    return await use(tree);
  } finally {
    await tree.remove();
  }
}

/** @throws InputError `not-evaluated` if the copy cannot be imported or lacks the export */
export async function loadSpecification(
  tree: MutatedTree,
  module: string,
  name: string,
): Promise<Specification> {
  const exported = (await importCopy(tree.urlOf(module), module)) as Record<
    string,
    Specification | undefined
  >;
  const specification = exported[name];
  if (specification === undefined) throw notEvaluatedError(`cannot load ${module}`, `missing export ${name}`);
  return specification;
}

/** @throws InputError `not-evaluated` if the file cannot be imported */
async function importCopy(url: string, name: string): Promise<unknown> {
  try {
    return await import(url);
  } catch (error) {
    // Invalid JavaScript is a bug in the mutation operator.
    if (error instanceof SyntaxError) throw error;
    throw notEvaluatedError(`cannot load ${name}`, error);
  }
}

/** Functions that a mutation may call even if the file does not import them. Mutations prefix these names with `$`. */
const helperFunctions = ['exists', 'forAll', 'set'];

/**
 * Returns the text of a compiled file with the mutation applied.
 *
 * @throws InputError if the file has changed since the mutant was created
 */
export function applyMutation(text: string, { change, file }: Mutant): string {
  const { start, end, before } = change;
  if (text.slice(start, end) !== before) {
    const message = 'was rebuilt after its mutants were listed; retry when the build has finished';
    throw new InputError('file-changed', message, { file });
  }
  const mutated = text.slice(0, start) + change.text + text.slice(end);
  // Imports are hoisted, so adding them at the end shifts no line numbers.
  const sourceMapOffset = mutated.lastIndexOf('//# sourceMappingURL');
  const insertAt = sourceMapOffset < 0 ? mutated.length : sourceMapOffset;
  const imports = helperFunctions
    .filter((name) => change.text.includes(`$${name}`))
    .map((name) => `import { ${name} as $${name} } from '${import.meta.resolve('@synod/tla')}';\n`);
  return mutated.slice(0, insertAt) + imports.join('') + mutated.slice(insertAt);
}
