import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packageDirs } from '../packages.mjs';
import { namedTiers, tierOf } from '../vitest/test-files.js';
import { moduleTags } from './module-tags.js';
import { repositoryFiles } from './repository-files.js';
import { bin, root, run } from './run.js';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const testFiles = repositoryFiles(/^(?:packages|tools)\/(?:[^/]+\/){1,2}(?:src|test)\/.*\.test\.ts$/);
const isQuick = (file: string): boolean => tierOf(file) === 'quick';
const packagesWithout = (files: readonly string[]): readonly string[] =>
  packageDirs(root).filter((dir) => !files.some((file) => file.startsWith(`${dir}/`)));

it.each([
  ['packages/checker/compiler/test/library', true],
  ['./packages/checker/compiler/test/differential/', true],
  ['packages/paxos/src/any.long.test.ts', true],
  ['packages/checker/compiler/test/lib', false],
  ['run', false],
])('naming %s selects long tests: %s', (arg, isSelected) => {
  expect(namedTiers(root, ['--root', '.', arg]).includes('long')).toBe(isSelected);
});

it('every package has quick tests', () => {
  expect(packagesWithout(testFiles.filter(isQuick))).toEqual([]);
});

it('in every package with a seeded bug, a quick test detects one', () => {
  const faults = JSON.parse(read('tools/dev/setup/faults.json')) as readonly { readonly test: string }[];
  const tests = faults.map(({ test }) => test);
  expect(packagesWithout(tests.filter(isQuick))).toEqual(packagesWithout(tests));
});

// Vitest ignores types, so such an assertion cannot fail elsewhere.
it('tsconfig.tests.json includes every test that asserts a type', async () => {
  const { output } = await run(bin('tsc'), ['-p', 'tsconfig.tests.json', '--listFilesOnly']);
  const asserting = repositoryFiles(/^(?:packages|tools)\/.*(?:\/test\/.*|\.test)\.ts$/).filter((file) =>
    /\b(?:expectTypeOf|assertType)[(<]|^ *\/\/ @ts-expect-error/m.test(read(file)),
  );
  expect(asserting).not.toEqual([]);
  expect(asserting.filter((file) => !output.includes(file))).toEqual([]);
});

// CI notices a skip without a tag only on a machine that lacks the prerequisite.
it('every file that may skip a test has a tag', () => {
  const skips = /^\s*(?:(?:it|test|describe)\.(?:skipIf|runIf|skip|todo)\b|(?:context\.|ctx\.)?skip\()/m;
  const untagged = testFiles.filter(
    (file) => moduleTags(file).length === 0 && !read(file).includes("tags: 'optional'"),
  );
  expect(untagged.filter((file) => skips.test(read(file)))).toEqual([]);
});

it('every test file has only known suffixes, in their order', () => {
  const name = /\/[^./]+(?:\.dist|\.isolated)?(?:\.long|\.full|\.trial)?\.test\.ts$/;
  expect(testFiles.filter((file) => !name.test(file))).toEqual([]);
});

// An unreferenced timer of an earlier file may fire during the test, and schedule its successor on the fake clock.
it('every file that runs or counts all fake timers is isolated', () => {
  const shared = testFiles.filter((file) => !file.includes('.isolated.'));
  expect(shared.filter((file) => /\bvi\.(?:runAllTimers|getTimerCount)/.test(read(file)))).toEqual([]);
});

it('.ci/run can check every prerequisite that a stage or a skip names', () => {
  const script = read('.ci/run');
  const captures = (pattern: RegExp): string[] =>
    Array.from(script.matchAll(pattern), ([, text = '']) => text);
  const needed = new Set(
    captures(/^(?:background_)?stage \S+ '([^']+)' /gm).flatMap((names) => names.split(' ')),
  );
  expect(new Set(captures(/^prerequisite (\w+)/gm))).toEqual(needed);
  expect(new Set(captures(/^has_(\w+)\(\)/gm))).toEqual(needed);
  expect(testFiles.flatMap(moduleTags).filter((name) => !needed.has(name))).toEqual([]);
});

// Vitest passes as long as one filter matches, so a stale filter would go unnoticed.
it('every test filter of a stress test selects a file', async () => {
  const { output } = await run(process.execPath, ['tools/dev/setup/stress-tests.mjs', '--list']);
  const commands = output.matchAll(/vitest run --mode all (.*)/g);
  const filters = [...commands].flatMap(([, names = '']) => names.split(' '));
  const tests = repositoryFiles(/\.test\.ts$/);
  expect(filters).not.toEqual([]);
  expect(filters.filter((filter) => !tests.some((file) => file.includes(filter)))).toEqual([]);
});
