import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { catalogue } from '../catalogue.js';
import { packageDir } from '../compiled-source.js';
import { witnesses } from './index.js';
import {
  drainTests,
  describe as subsetDescribe,
  expect as subsetExpect,
  it as subsetIt,
} from './vitest-subset.js';

const mutants = new Map((await catalogue()).map((mutant) => [mutant.id, mutant]));

// A witness is a test case that kills mutants which model checking does not.
describe('the witnesses', () => {
  it('name only existing mutants, each at most once', () => {
    const named = witnesses.flatMap((witness) => witness.mutants);
    expect(new Set(named).size).toBe(named.length);
    const secondMutants = witnesses.flatMap((witness) =>
      witness.beneath === undefined ? [] : [witness.beneath],
    );
    expect([...named, ...secondMutants].filter((id) => !mutants.has(id))).toEqual([]);
  });

  it("name existing test files in their mutants' packages", () => {
    const missing = witnesses.flatMap(({ file, mutants: ids }) =>
      ids.filter((id) => !existsSync(join(packageDir(mutants.get(id)?.transcription ?? ''), 'src', file))),
    );
    expect(missing).toEqual([]);
    expect(witnesses.filter(({ file }) => !file.endsWith('.test.ts'))).toEqual([]);
  });

  it('name an existing unit test, unless they need a second mutant to be applied (`beneath`)', () => {
    const root = join(import.meta.dirname, '../../../../..');
    const invalid = witnesses.filter(({ test, beneath }) =>
      test === undefined
        ? beneath === undefined
        : !readFileSync(join(root, test.file), 'utf8').includes(`'${test.title}'`),
    );
    expect(invalid.map(({ call, test }) => test?.title ?? call)).toEqual([]);
  });
});

describe('the vitest subset', () => {
  const reject = (): never => {
    throw Object.assign(new Error('no such ballot'), { code: 'assumption' });
  };

  it.each<[string, () => void, () => void]>([
    ['toBe', () => subsetExpect(1).toBe(1), () => subsetExpect(1).toBe(2)],
    ['toEqual', () => subsetExpect([1]).toEqual([1]), () => subsetExpect([1]).toEqual([2])],
    ['not.toEqual', () => subsetExpect([1]).not.toEqual([2]), () => subsetExpect([1]).not.toEqual([1])],
    ['toHaveLength', () => subsetExpect([1]).toHaveLength(1), () => subsetExpect([1]).toHaveLength(2)],
    [
      'toThrow, with a message',
      () => subsetExpect(reject).toThrow({ code: 'assumption', message: 'ballot' }),
      () => subsetExpect(reject).toThrow({ code: 'assumption', message: 'quorum' }),
    ],
    [
      'toThrow, with a code',
      () => subsetExpect(reject).toThrow({ code: 'assumption' }),
      () => subsetExpect(() => 1).toThrow({ code: 'assumption' }),
    ],
  ])('%s passes on a match and fails on a mismatch', (_, passes, fails) => {
    expect(passes).not.toThrow();
    expect(fails).toThrow(expect.objectContaining({ code: 'ERR_ASSERTION' }));
  });

  it('runs each row of a table as a test with its own title and arguments', () => {
    const seen: unknown[] = [];
    subsetDescribe.each([1, 2])('round %i', (round) =>
      subsetIt.each([
        ['a ballot', 1],
        ['no ballot', -1],
      ])('%s', (...row) => seen.push([round, ...row])),
    );
    const tests = drainTests();
    for (const { run } of tests) run();
    expect(tests.map(({ title }) => title)).toEqual(['a ballot', 'no ballot', 'a ballot', 'no ballot']);
    expect(seen.slice(1, 3)).toEqual([
      [1, 'no ballot', -1],
      [2, 'a ballot', 1],
    ]);
  });
});
