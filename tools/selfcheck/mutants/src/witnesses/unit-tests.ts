import { AssertionError } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect, isDeepStrictEqual } from 'node:util';
import { type TranscriptionName, transcribedPackages } from '@synod/models/internal';
import { InputError, key, type TlaValue } from '@synod/tla';
import { packageDir } from '../compiled-source.js';
import { notEvaluatedError, rethrowUnlessFromMutant } from '../errors.js';
import type { Mutant } from '../mutant.js';
import { identityMutant, importCopy, type MutatedTree, withMutatedTree } from '../tree.js';
import { drainTests } from './vitest-subset.js';
import type { Difference } from './witness.js';

/**
 * Runs a file of unit tests with and without a mutant, and returns the first difference, if any.
 *
 * @param file relative to the `src` of the mutated package, such as `Inv.test.ts`
 * @param tree a copy of the code with only `mutant` applied
 * @param baseMutant a second mutant that is applied in both runs
 * @throws InputError if the tests cannot be loaded, as in an installed package
 */
export type UnitTests = (
  file: string,
  mutant: Mutant,
  tree: MutatedTree,
  baseMutant: Mutant | undefined,
) => Promise<Difference | undefined>;

/** The result of a test, with the expected and actual values if it failed. */
interface Result {
  readonly title: string;
  readonly failure?: { readonly expected: unknown; readonly actual: unknown };
}

/**
 * Creates a runner for the unit tests of the transcriptions (the TypeScript translations of TLA+ modules) in this
 * checkout. The tests are compiled on first use.
 *
 * @param scratch the directory for the compiled tests and the mutated copies of the code
 */
export function createUnitTestRunner(scratch: string): UnitTests {
  let compiledDir: string | undefined;
  const baselines = new Map<string, readonly Result[]>();

  return async (file, mutant, tree, baseMutant) => {
    compiledDir ??= compile(scratch);
    const tests = { compiledDir, name: mutant.transcription, file };
    const baseMutants = baseMutant === undefined ? [] : [baseMutant];
    const cacheKey = [tests.name, file, baseMutant?.id].join(' ');
    const baseline =
      baselines.get(cacheKey) ??
      (await withMutatedTree([identityMutant(mutant), ...baseMutants], scratch, (mutatedTree) =>
        allResults(tests, mutatedTree),
      ));
    baselines.set(cacheKey, baseline);
    const failingTest = baseline.find(({ failure }) => failure !== undefined);
    if (baseMutant === undefined && failingTest !== undefined) {
      throw new Error(`the test "${failingTest.title}" in ${file} fails without any mutation`);
    }
    const compare = (mutatedTree: MutatedTree): Promise<Difference | undefined> =>
      firstDifference(tests, mutatedTree, baseline);
    return baseMutant === undefined ? compare(tree) : withMutatedTree([mutant, baseMutant], scratch, compare);
  };
}

async function allResults(tests: Tests, tree: MutatedTree): Promise<readonly Result[]> {
  const results: Result[] = [];
  for await (const result of runTests(tests, tree)) results.push(result);
  return results;
}

/** Finds the first test whose result on the mutated code differs from the baseline. */
async function firstDifference(
  tests: Tests,
  tree: MutatedTree,
  baseline: readonly Result[],
): Promise<Difference | undefined> {
  let index = 0;
  for await (const { title, failure } of runTests(tests, tree)) {
    const baselineFailure = baseline[index++]?.failure;
    const isSame = (failure === undefined) === (baselineFailure === undefined);
    if (isSame && isDeepStrictEqual(failure?.actual, baselineFailure?.actual)) continue;
    // For a passing test, the actual value equals the expected one.
    const original = baselineFailure === undefined ? failure?.expected : baselineFailure.actual;
    const mutated = failure === undefined ? baselineFailure?.expected : failure.actual;
    return { test: title, ...formatDifference(original, mutated) };
  }
  return undefined;
}

/** The tests of one file. */
interface Tests {
  readonly compiledDir: string;
  readonly name: TranscriptionName;
  readonly file: string;
}

/** Runs the tests against a mutated copy of the code, lazily and one at a time. */
async function* runTests({ compiledDir, name, file }: Tests, tree: MutatedTree): AsyncIterable<Result> {
  const copy = join(tree.dir, 'node_modules/@synod', name);
  const helpers = join(compiledDir, name, 'test');
  if (existsSync(helpers)) cpSync(helpers, join(copy, 'test'), { recursive: true });
  const script = file.replace(/ts$/, 'js');
  const source = join(compiledDir, name, 'src', script);
  if (!existsSync(source))
    throw notEvaluatedError(`cannot load ${file}`, `packages/${name}/src has no such test file`);
  const text = readFileSync(source, 'utf8');
  const vitest = new URL('vitest-subset.js', import.meta.url).href;
  writeFileSync(join(copy, 'dist', script), text.replace("'vitest'", `'${vitest}'`));
  // Discard any tests that a failed import left behind.
  drainTests();
  await importCopy(pathToFileURL(join(copy, 'dist', script)).href, file);
  for (const { title, run } of drainTests()) yield await runTest(title, run);
}

/** Compiles the tests to a new directory. */
function compile(scratch: string): string {
  const packages = dirname(packageDir('paxos'));
  const filesIn = (dir: string, pattern: RegExp): readonly string[] =>
    existsSync(join(packages, dir))
      ? readdirSync(join(packages, dir), { recursive: true, encoding: 'utf8' })
          .filter((name) => pattern.test(name))
          .map((name) => join(packages, dir, name))
      : [];
  const sources = transcribedPackages.flatMap((name) => [
    ...filesIn(`${name}/src`, /\.test\.ts$/),
    // The tests' helper modules.
    ...filesIn(`${name}/test`, /(?<!\.test)\.ts$/),
  ]);
  if (sources.length === 0) {
    throw new InputError(
      'needs-clone',
      'only unit tests kill this mutant, and an installed package does not include them',
    );
  }
  const dir = mkdtempSync(join(scratch, 'tests-'));
  const compiler = join(packages, '../node_modules/typescript/bin/tsc');
  const options =
    '--ignoreConfig --noCheck --noResolve --verbatimModuleSyntax --module nodenext --target es2023';
  const directoryOptions = ['--rootDir', packages, '--outDir', dir];
  const { status, stdout } = spawnSync(
    process.execPath,
    [compiler, ...options.split(' '), ...directoryOptions, ...sources],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`the unit tests cannot be compiled: ${stdout}`);
  return dir;
}

async function runTest(title: string, run: () => unknown): Promise<Result> {
  try {
    await run();
    return { title };
  } catch (error) {
    if (error instanceof AssertionError) return { title, failure: error };
    rethrowUnlessFromMutant(error);
    return { title, failure: { expected: 'no error', actual: `error: ${(error as Error).message}` } };
  }
}

/**
 * Formats the original value (`specified`) and the mutant's value (`damaged`). For two arrays, formats the first
 * elements that differ.
 */
function formatDifference(original: unknown, mutated: unknown): Omit<Difference, 'test'> {
  if (Array.isArray(original) && Array.isArray(mutated)) {
    const longer = original.length < mutated.length ? mutated : original;
    const index = longer.findIndex((_, i) => !isDeepStrictEqual(original[i], mutated[i]));
    if (index >= 0) return formatDifference(original[index], mutated[index]);
  }
  return { specified: formatValue(original), damaged: formatValue(mutated) };
}

function formatValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return value;
  try {
    return key(value as TlaValue);
  } catch {
    return inspect(value);
  }
}
