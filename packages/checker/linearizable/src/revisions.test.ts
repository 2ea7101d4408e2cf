import { expect, it } from 'vitest';
import { byTrying } from '../test/by-trying.js';
import { numbered, simulated } from '../test/simulated.js';
import { type HistoryEvent, operationsOf } from './client-history.js';
import { canonical } from './history-model.js';
import { judge } from './judge-history.js';
import { register } from './models/register-model.js';
import { store } from './models/store-model.js';

it('judges transactions by their revisions as trying all orders of all keys does', () => {
  const wrong: string[] = [];
  const counts = { true: 0, false: 0 };
  // In the last one, changes of two keys need the same revision.
  for (const seed of [...Array.from({ length: 39 }, (_, index) => index + 1), 545]) {
    const history = simulated({
      seed,
      operations: 6,
      keys: 3,
      clients: 4,
      lost: 3,
      revisions: true,
      wrong: seed % 2 === 0 || seed === 545 ? 5 : 0,
    });
    const operations = operationsOf(history).map((one) =>
      one.key === undefined ? one : { ...one, arguments: [one.key, one.arguments] },
    );
    const expected = byTrying(operations, numbered(store()));
    counts[`${expected}`]++;
    if ((judge(history, store()).type === 'linearizable') !== expected) {
      wrong.push(`seed ${seed}: ${canonical(history)}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(Math.min(counts.true, counts.false)).toBeGreaterThan(5);
});

it('judges 10,000 operations on 100 keys with five unknown outcomes a key in little memory', () => {
  const history = simulated({ seed: 1, operations: 10_000, keys: 100, clients: 100, lost: 14 });
  const verdict = judge(history, register(), { configurations: 2000 });
  expect(verdict).toMatchObject({ type: 'linearizable', operations: 10_000, unknown: 471, objects: 100 });
});

it('finds when transactions of unknown outcome have changed many keys', () => {
  const shape = { operations: 500, keys: 20, clients: 8, lost: 14, revisions: true };
  const verdict = judge(simulated({ seed: 1, ...shape }), store(), { configurations: 20_000 });
  expect(verdict).toMatchObject({ type: 'linearizable', objects: 1 });
});

it.each<[verdict: string, revision: number, lost: 'before' | 'after']>([
  ['linearizable', 3, 'before'],
  ['not-linearizable', 2, 'before'],
  ['not-linearizable', 3, 'after'],
])(
  'gives each change a revision of its own: %s, where %i is known, and others come %s',
  (type, revision, lost) => {
    const call = (process: number, f: string, value: unknown): HistoryEvent => ({
      process,
      type: 'invoke',
      f,
      value,
    });
    const done = (process: number, f: string, value: unknown, answer: object): HistoryEvent[] => [
      call(process, f, value),
      { process, type: 'ok', f, value: answer },
    ];
    const puts = [call(1, 'put', ['a', 1]), call(2, 'put', ['b', 1])];
    const known = done(3, 'put', ['c', 1], { revision });
    const reads = ['a', 'b'].flatMap((key) => done(3, 'get', key, { revision, value: 1 }));
    const history = lost === 'before' ? [...puts, ...known, ...reads] : [...known, ...puts, ...reads];
    expect(judge(history, store()).type).toBe(type);
  },
);

it.each([
  ['linearizable', 2],
  ['not-linearizable', 1],
])('holds the revision that a key is said to have against who made it: %s', (type, modRevision) => {
  const history: HistoryEvent[] = [
    { process: 1, type: 'invoke', f: 'put', value: ['a', 1] },
    { process: 2, type: 'invoke', f: 'put', value: ['b', 1] },
    { process: 2, type: 'ok', f: 'put', value: { revision: 1 } },
    { process: 2, type: 'invoke', f: 'get', value: 'a' },
    { process: 2, type: 'ok', f: 'get', value: { revision: 2, kvs: [{ value: 1, modRevision }] } },
  ];
  expect(judge(history, store()).type).toBe(type);
});

it('names two operations whose revisions are in the wrong order', () => {
  const put = (process: number, value: string, revision: number): object[] => [
    { process, type: 'invoke', f: 'put', value: [value, 1] },
    { process, type: 'ok', f: 'put', value: { revision } },
  ];
  const history = [...put(1, 'a', 5), ...put(2, 'b', 6), ...put(3, 'c', 5)] as Parameters<typeof judge>[0];
  const verdict = judge(history, store());
  expect(verdict).toMatchObject({
    cause: 'revisions',
    operation: { process: 3 },
    part: [{ process: 1 }, {}],
  });
});
