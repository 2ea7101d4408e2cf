import { expect, it } from 'vitest';
import { isLinearizableByBruteForce } from '../../test/brute-force.js';
import { simulateHistory, withIncreasingRevisions } from '../../test/simulate.js';
import { searchHistory } from '../check.js';
import { type HistoryEvent, operationsOf } from '../history.js';
import { register } from '../models/register.js';
import { store } from '../models/store.js';
import { canonical } from '../values.js';

it('agrees with a brute-force check on transactions with revisions', () => {
  const mismatches: string[] = [];
  const counts = { true: 0, false: 0 };
  // With the last seed, writes to two keys compete for the same revision.
  for (const seed of [...Array.from({ length: 39 }, (_, index) => index + 1), 545]) {
    const history = simulateHistory({
      seed,
      operations: 6,
      keys: 3,
      clients: 4,
      lostOneIn: 3,
      revisions: true,
      wrongOneIn: seed % 2 === 0 || seed === 545 ? 5 : 0,
    });
    const operations = operationsOf(history).map((operation) =>
      operation.key === undefined
        ? operation
        : { ...operation, arguments: [operation.key, operation.arguments] },
    );
    const expected = isLinearizableByBruteForce(operations, withIncreasingRevisions(store()));
    counts[`${expected}`]++;
    if ((searchHistory(history, store()).type === 'linearizable') !== expected) {
      mismatches.push(`seed ${seed}: ${canonical(history)}`);
    }
  }
  expect(mismatches).toEqual([]);
  expect(Math.min(counts.true, counts.false)).toBeGreaterThan(5);
});

it('checks 10,000 operations on 100 keys with five unknown outcomes per key in little memory', () => {
  const history = simulateHistory({ seed: 1, operations: 10_000, keys: 100, clients: 100, lostOneIn: 14 });
  const verdict = searchHistory(history, register(), { configurations: 2000 });
  expect(verdict).toMatchObject({ type: 'linearizable', operations: 10_000, unknown: 471, objects: 100 });
});

it('linearizes multi-key transactions of unknown outcome', () => {
  const shape = { operations: 500, keys: 20, clients: 8, lostOneIn: 14, revisions: true };
  const verdict = searchHistory(simulateHistory({ seed: 1, ...shape }), store(), {
    configurations: 20_000,
  });
  expect(verdict).toMatchObject({ type: 'linearizable', objects: 1 });
});

it.each<[verdict: string, revision: number, order: 'before' | 'after']>([
  ['linearizable', 3, 'before'],
  ['not-linearizable', 2, 'before'],
  ['not-linearizable', 3, 'after'],
])(
  'gives each write a distinct revision: %s if a put returns revision %i and two pending puts are invoked %s it',
  (type, revision, order) => {
    const call = (process: number, f: string, value: unknown): HistoryEvent => ({
      process,
      type: 'invoke',
      f,
      value,
    });
    const done = (process: number, f: string, value: unknown, result: object): HistoryEvent[] => [
      call(process, f, value),
      { process, type: 'ok', f, value: result },
    ];
    const puts = [call(1, 'put', ['a', 1]), call(2, 'put', ['b', 1])];
    const known = done(3, 'put', ['c', 1], { revision });
    const reads = ['a', 'b'].flatMap((key) => done(3, 'get', key, { revision, value: 1 }));
    const history = order === 'before' ? [...puts, ...known, ...reads] : [...known, ...puts, ...reads];
    expect(searchHistory(history, store()).type).toBe(type);
  },
);

it.each([
  ['linearizable', 2],
  ['not-linearizable', 1],
])(
  'checks the mod revision of a key against the operation that created that revision: %s',
  (type, modRevision) => {
    const history: HistoryEvent[] = [
      { process: 1, type: 'invoke', f: 'put', value: ['a', 1] },
      { process: 2, type: 'invoke', f: 'put', value: ['b', 1] },
      { process: 2, type: 'ok', f: 'put', value: { revision: 1 } },
      { process: 2, type: 'invoke', f: 'get', value: 'a' },
      { process: 2, type: 'ok', f: 'get', value: { revision: 2, kvs: [{ value: 1, modRevision }] } },
    ];
    expect(searchHistory(history, store()).type).toBe(type);
  },
);

it('reports two operations whose revisions are in the wrong order', () => {
  const put = (process: number, value: string, revision: number): object[] => [
    { process, type: 'invoke', f: 'put', value: [value, 1] },
    { process, type: 'ok', f: 'put', value: { revision } },
  ];
  const history = [...put(1, 'a', 5), ...put(2, 'b', 6), ...put(3, 'c', 5)] as Parameters<
    typeof searchHistory
  >[0];
  const verdict = searchHistory(history, store());
  expect(verdict).toMatchObject({
    cause: 'revisions',
    operation: { process: 3 },
    part: [{ process: 1 }, {}],
  });
});
