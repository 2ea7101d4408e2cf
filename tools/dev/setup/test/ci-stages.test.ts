import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { areaOf, areas, areasOfMode } from '../vitest/areas.js';
import { tierOf } from '../vitest/test-files.js';
import { moduleTags } from './module-tags.js';
import { repositoryFiles } from './repository-files.js';
import { root } from './run.js';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const declarations = read('.ci/run').matchAll(/^(?:background_)?stage (\S+) '([^']*)'/gm);
const prerequisites = new Map(
  Array.from(declarations, ([, stage = '', names = '']) => [stage, names.split(' ')]),
);
const stages = [...prerequisites.keys()];
const testFiles = repositoryFiles(/^(?:packages|tools)\/.*\.test\.ts$/);
const isLongTest = (test: string): boolean => ['long', 'full'].includes(tierOf(test));
const isInGate = (test: string): boolean => ['quick', 'long'].includes(tierOf(test));
const stageOf = (test: string): string => (isLongTest(test) ? `long:${areaOf(test)}` : 'tests');

it('every long test is in exactly one stage, or among the trials', () => {
  expect(read('tools/dev/setup/stress-tests.mjs')).toContain('--mode trial');
  const long = stages.filter((stage) => stage.startsWith('long:'));
  expect(long.toSorted()).toEqual(areas.map((area) => `long:${area}`).toSorted());
  expect(new Set(testFiles.filter(isLongTest).map(stageOf))).toEqual(new Set(long));
  expect(stageOf('packages/new/test/new.long.test.ts')).toBe('long:other');
});

it.each(['long:', 'long:checker,tracse'])('the mode %s is an error', (mode) => {
  expect(() => areasOfMode(mode)).toThrow('unknown area');
});

it('a stage has the prerequisites of its tests', () => {
  for (const file of testFiles.filter((test) => tierOf(test) !== 'trial'))
    expect(prerequisites.get(stageOf(file)), file).toEqual(expect.arrayContaining(moduleTags(file)));
});

it('the gate has the prerequisites of its tests', () => {
  const installed = /^gate_prerequisites='(.*)'/m.exec(read('.ci/run'))?.[1].split(' ');
  for (const file of testFiles.filter(isInGate))
    expect(installed, file).toEqual(expect.arrayContaining(moduleTags(file)));
});

// The runner would ignore a function with any other name.
it('every function of the gate belongs to a stage', () => {
  const gate = read('.ci/run').match(/(?<=^gate_)\w+(?=\(\))/gm);
  expect(stages.map((stage) => stage.split(':')[0])).toEqual(expect.arrayContaining(gate));
  expect(gate).toEqual(
    expect.arrayContaining(['lint', 'tests', 'long', 'exports', 'conform', 'proofs', 'cluster', 'package']),
  );
});

it('the gate runs the test of every seeded bug, and every compatibility test', () => {
  const required = [
    ...JSON.parse(read('tools/dev/setup/faults.json')).map(({ test }) => test),
    ...testFiles.filter((file) => file.includes('/compatibility-')),
  ];
  expect(required.filter((file) => !isInGate(file))).toEqual([]);
});
