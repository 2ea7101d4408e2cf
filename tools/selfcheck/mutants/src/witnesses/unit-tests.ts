import { AssertionError } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect, isDeepStrictEqual } from 'node:util';
import { type TranscriptionName, transcribedPackages } from '@synod/models/internal';
import { InputError, key, type TlaValue } from '@synod/tla';
import { packageFolder } from '../compiled-source.js';
import { importCopy, type Tree, unapplied, withTree } from '../damaged-tree.js';
import type { Mutant } from '../mutant.js';
import { notEvaluated, rethrowUnlessFromMutant } from '../mutant-errors.js';
import type { Difference } from './mutant-witness.js';
import { takeTests } from './vitest-subset.js';

/**
 * Runs the unit tests of a file with a mutant and without it: the first difference, if there is one.
 *
 * @param file in the `src` of the damaged package: `Inv.test.ts`
 * @param tree has the mutant alone
 * @param beneath is applied both times
 * @throws InputError if the tests cannot be loaded, as in an installed package
 */
export type UnitTests = (
  file: string,
  mutant: Mutant,
  tree: Tree,
  beneath: Mutant | undefined,
) => Promise<Difference | undefined>;

/** The result of a test; of one that fails, the value that it expects and the one that it finds. */
interface Result {
  readonly title: string;
  readonly failure?: { readonly expected: unknown; readonly actual: unknown };
}

/**
 * The unit tests of the transcriptions, as they stand in this clone. They are compiled when they are first needed.
 *
 * @param scratch the folder for copies
 */
export function unitTests(scratch: string): UnitTests {
  let compiled: string | undefined;
  const before = new Map<string, readonly Result[]>();

  return async (file, mutant, tree, beneath) => {
    compiled ??= compile(scratch);
    const tests = { compiled, name: mutant.transcription, file };
    const below = beneath === undefined ? [] : [beneath];
    const which = [tests.name, file, beneath?.id].join(' ');
    const without =
      before.get(which) ??
      (await withTree([unapplied(mutant), ...below], scratch, (own) => allResults(tests, own)));
    before.set(which, without);
    const broken = without.find(({ failure }) => failure !== undefined);
    if (beneath === undefined && broken !== undefined) {
      throw new Error(`the test "${broken.title}" in ${file} fails without any damage`);
    }
    const compare = (own: Tree): Promise<Difference | undefined> => firstDifference(tests, own, without);
    return beneath === undefined ? compare(tree) : withTree([mutant, beneath], scratch, compare);
  };
}

async function allResults(tests: Tests, tree: Tree): Promise<readonly Result[]> {
  const results: Result[] = [];
  for await (const result of resultsIn(tests, tree)) results.push(result);
  return results;
}

/** The first test whose result is another one in a tree than it was before. */
async function firstDifference(
  tests: Tests,
  tree: Tree,
  before: readonly Result[],
): Promise<Difference | undefined> {
  let place = 0;
  for await (const { title, failure } of resultsIn(tests, tree)) {
    const earlier = before[place++]?.failure;
    const isSame = (failure === undefined) === (earlier === undefined);
    if (isSame && isDeepStrictEqual(failure?.actual, earlier?.actual)) continue;
    // A test that passes has found what it expects.
    const specified = earlier === undefined ? failure?.expected : earlier.actual;
    const damaged = failure === undefined ? earlier?.expected : failure.actual;
    return { test: title, ...differingText(specified, damaged) };
  }
  return undefined;
}

/** The tests of one file. */
interface Tests {
  readonly compiled: string;
  readonly name: TranscriptionName;
  readonly file: string;
}

/** Runs tests against the code of a tree, one after the other for as long as somebody wants results. */
async function* resultsIn({ compiled, name, file }: Tests, tree: Tree): AsyncIterable<Result> {
  const copy = join(tree.folder, 'node_modules/@synod', name);
  const helpers = join(compiled, name, 'test');
  if (existsSync(helpers)) cpSync(helpers, join(copy, 'test'), { recursive: true });
  const script = file.replace(/ts$/, 'js');
  const source = join(compiled, name, 'src', script);
  if (!existsSync(source))
    throw notEvaluated(`cannot load ${file}`, `packages/${name}/src has no such test file`);
  const text = readFileSync(source, 'utf8');
  const vitest = new URL('vitest-subset.js', import.meta.url).href;
  writeFileSync(join(copy, 'dist', script), text.replace("'vitest'", `'${vitest}'`));
  // Discard any tests that a failed import left behind.
  takeTests();
  await importCopy(pathToFileURL(join(copy, 'dist', script)).href, file);
  for (const { title, run } of takeTests()) yield await resultOf(title, run);
}

/** Compiles the tests to a new folder. */
function compile(scratch: string): string {
  const packages = dirname(packageFolder('paxos'));
  const filesIn = (folder: string, wanted: RegExp): readonly string[] =>
    existsSync(join(packages, folder))
      ? readdirSync(join(packages, folder), { recursive: true, encoding: 'utf8' })
          .filter((name) => wanted.test(name))
          .map((name) => join(packages, folder, name))
      : [];
  const sources = transcribedPackages.flatMap((name) => [
    ...filesIn(`${name}/src`, /\.test\.ts$/),
    // What the tests import beside the code.
    ...filesIn(`${name}/test`, /(?<!\.test)\.ts$/),
  ]);
  if (sources.length === 0) {
    throw new InputError('needs-clone', 'only unit tests show it, and they are not in an installed package');
  }
  const folder = mkdtempSync(join(scratch, 'tests-'));
  const compiler = join(packages, '../node_modules/typescript/bin/tsc');
  const options =
    '--ignoreConfig --noCheck --noResolve --verbatimModuleSyntax --module nodenext --target es2023';
  const places = ['--rootDir', packages, '--outDir', folder];
  const { status, stdout } = spawnSync(
    process.execPath,
    [compiler, ...options.split(' '), ...places, ...sources],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`the unit tests cannot be compiled: ${stdout}`);
  return folder;
}

async function resultOf(title: string, run: () => unknown): Promise<Result> {
  try {
    await run();
    return { title };
  } catch (error) {
    if (error instanceof AssertionError) return { title, failure: error };
    rethrowUnlessFromMutant(error);
    return { title, failure: { expected: 'no error', actual: `an error: ${(error as Error).message}` } };
  }
}

/** Two values as text; of two lists, the first elements that differ. */
function differingText(specified: unknown, damaged: unknown): Omit<Difference, 'test'> {
  if (Array.isArray(specified) && Array.isArray(damaged)) {
    const places = specified.length < damaged.length ? damaged : specified;
    const place = places.findIndex((_, at) => !isDeepStrictEqual(specified[at], damaged[at]));
    if (place >= 0) return differingText(specified[place], damaged[place]);
  }
  return { specified: textOf(specified), damaged: textOf(damaged) };
}

function textOf(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return value;
  try {
    return key(value as TlaValue);
  } catch {
    return inspect(value);
  }
}
