import { describe, expect, it } from 'vitest';
import { isLinearizableByBruteForce, randomHistory } from '../test/brute-force.js';
import { searchHistory } from './check.js';
import { type HistoryEvent, operationsOf } from './history.js';
import type { Model } from './model.js';
import { queue, unorderedQueue } from './models/collections.js';
import { lock, mutex } from './models/lock.js';
import { register } from './models/register.js';
import { store } from './models/store.js';
import { canonical } from './values.js';

describe('searchHistory', () => {
  it.each<[string, Model, Parameters<typeof randomHistory>[1]]>([
    ['a register', register(), ['read', 'write', 'cas']],
    ['a mutex', mutex(), ['acquire', 'release']],
    ['a lock', lock(), ['token', 'release']],
    ['a queue', queue(), ['enqueue', 'dequeue']],
    ['a store', store(), ['get', 'put', 'delete', 'txn']],
    ['an unordered queue', unorderedQueue(), ['enqueue', 'dequeue']],
  ])('agrees with a brute-force check on %s', (_, model, operations) => {
    const mismatches: string[] = [];
    const verdicts = { true: 0, false: 0 };
    for (let seed = 1; seed <= 40; seed++) {
      const history = randomHistory(seed, operations);
      const expected = isLinearizableByBruteForce(operationsOf(history), model);
      const verdict = searchHistory(history, model);
      verdicts[`${expected}`]++;
      // The counterexample must be non-linearizable by itself.
      const isViolation =
        verdict.type === 'not-linearizable' && !isLinearizableByBruteForce(verdict.part, model);
      if (isViolation === expected) mismatches.push(`seed ${seed}: ${canonical(history)}`);
    }
    expect(mismatches).toEqual([]);
    // Both verdicts must have been exercised.
    expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(3);
  });

  it.each([
    [1, 2],
    [2, 1],
  ])(
    'backtracks to another operation of unknown outcome when the first is needed later (%i, %i)',
    (writeProcess, casProcess) => {
      const call = (process: number, f: string, value: unknown): HistoryEvent => ({
        process,
        type: 'invoke',
        f,
        value,
      });
      const done = (f: string, value: unknown): HistoryEvent[] => [
        call(0, f, f === 'read' ? null : value),
        { process: 0, type: 'ok', f, value },
      ];
      const unknownOutcomes = [call(writeProcess, 'write', 1), call(casProcess, 'cas', [0, 1])].sort(
        (a, b) => +a.process - +b.process,
      );
      // Either pending operation can change 0 to 1, but only the write can change 2 to 1.
      const history = [
        ...unknownOutcomes,
        ...done('write', 0),
        ...done('read', 1),
        ...done('write', 2),
        ...done('read', 1),
      ];
      expect(searchHistory(history, register()).type).toBe('linearizable');
      expect(searchHistory([...history, ...done('write', 0), ...done('read', 1)], register()).type).toBe(
        'not-linearizable',
      );
    },
  );
});
