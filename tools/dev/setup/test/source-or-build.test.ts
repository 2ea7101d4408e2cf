import { Paxos } from '@synod/paxos';
import { expect, it } from 'vitest';
import { Paxos as fromSourcePath } from '../../../../packages/paxos/src/index.js';
import { affectedTests } from '../vitest/affected.js';
import { findTestFiles } from '../vitest/test-files.js';
import { bin, root, run } from './run.js';

const { output } = await run(bin('vitest'), ['list', '--filesOnly', '--mode', 'all']);
const listed = Array.from(output.matchAll(/^\[(\w+)\] (.*)$/gm), ([, project, file]) => ({ project, file }));
const projectOf = (test: string) => listed.find(({ file }) => file === test)?.project;

it('every test file is in exactly one project', () => {
  expect(listed.map(({ file }) => file).toSorted()).toEqual(findTestFiles(root).toSorted());
});

it('the tests of the specifications need no build', () => {
  const tests = findTestFiles(root).filter((test) =>
    /^packages\/(?:consensus|voting|(?:multi)?paxos)\//.test(test),
  );
  expect(tests).not.toEqual([]);
  expect(tests.filter((test) => projectOf(test) !== 'source')).toEqual([]);
});

it.each([
  ['starts a process', 'packages/shared/signals/test/termination.dist.test.ts'],
  ['starts a worker', 'packages/checker/compiler/src/search/explore.dist.test.ts'],
  ['imports an unlisted package', 'packages/shared/recorder/test/happens-before.dist.test.ts'],
])('a test that %s uses the build', (_, test) => {
  expect(projectOf(test)).toBe('shared');
});

it('a test on the build gets the same module from a source path as from the package', () => {
  expect(fromSourcePath).toBe(Paxos);
});

it.each([
  ['packages/voting', 'packages/paxos/src/specification.test.ts', true],
  ['packages/paxos', 'packages/validate/test/paxos/rules.test.ts', true],
  ['packages/paxos', 'tools/trace/test/bundle.test.ts', true],
  ['packages/paxos', 'packages/checker/tla/src/parse/value.test.ts', false],
  ['packages/multipaxos', 'packages/cluster/runtime/src/node/effects.test.ts', false],
])('an edit in %s reruns %s: %s', (dir, test, reruns) => {
  expect(affectedTests(root, [`${root}/${dir}/src/index.ts`]).includes(test)).toBe(reruns);
});
