import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { catalogue } from '../catalogue.js';
import { packageFolder } from '../compiled-source.js';
import { witnesses } from './index.js';
import { drainTests, expect as small, describe as smallDescribe, it as smallIt } from './vitest-subset.js';

const mutants = new Map((await catalogue()).map((mutant) => [mutant.id, mutant]));

describe('the witnesses', () => {
  it('name only existing mutants, each at most once', () => {
    const named = witnesses.flatMap((witness) => witness.mutants);
    expect(new Set(named).size).toBe(named.length);
    const beneath = witnesses.flatMap((witness) => (witness.beneath === undefined ? [] : [witness.beneath]));
    expect([...named, ...beneath].filter((id) => !mutants.has(id))).toEqual([]);
  });

  it("name existing test files in their mutants' packages", () => {
    const missing = witnesses.flatMap(({ file, mutants: ids }) =>
      ids.filter((id) => !existsSync(join(packageFolder(mutants.get(id)?.transcription ?? ''), 'src', file))),
    );
    expect(missing).toEqual([]);
    expect(witnesses.filter(({ file }) => !file.endsWith('.test.ts'))).toEqual([]);
  });

  it('name an existing unit test, unless they need a second mutant', () => {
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
    ['toBe', () => small(1).toBe(1), () => small(1).toBe(2)],
    ['toEqual', () => small([1]).toEqual([1]), () => small([1]).toEqual([2])],
    ['not.toEqual', () => small([1]).not.toEqual([2]), () => small([1]).not.toEqual([1])],
    ['toHaveLength', () => small([1]).toHaveLength(1), () => small([1]).toHaveLength(2)],
    [
      'toThrow, with a message',
      () => small(reject).toThrow({ code: 'assumption', message: 'ballot' }),
      () => small(reject).toThrow({ code: 'assumption', message: 'quorum' }),
    ],
    [
      'toThrow, with a code',
      () => small(reject).toThrow({ code: 'assumption' }),
      () => small(() => 1).toThrow({ code: 'assumption' }),
    ],
  ])('%s passes and fails', (_, passes, fails) => {
    expect(passes).not.toThrow();
    expect(fails).toThrow(expect.objectContaining({ code: 'ERR_ASSERTION' }));
  });

  it('passes each row of a table its title and values', () => {
    const seen: unknown[] = [];
    smallDescribe.each([1, 2])('round %i', (round) =>
      smallIt.each([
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
