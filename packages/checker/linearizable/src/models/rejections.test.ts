import { describe, expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import type { Model } from '../model.js';
import { queue, unorderedQueue, valueSet } from './collections.js';
import { lock, mutex } from './lock.js';
import { register } from './register.js';
import { store } from './store.js';

/** Without a result, the outcome is unknown. */
type Call = readonly [f: string, args: unknown, result?: unknown];

/** Checks calls that do not overlap. */
function isLinearizable(model: unknown, ...calls: readonly Call[]): boolean {
  const events = calls.flatMap(([f, value, result], process): HistoryEvent[] => [
    { process, type: 'invoke', f, value },
    { process, type: result === undefined ? 'info' : 'ok', f, value: result },
  ]);
  const { type } = searchHistory(events, model as Model<never>);
  expect(type).not.toBe('unknown');
  return type === 'linearizable';
}

describe('a store in which a is 1', () => {
  const put: Call = ['put', ['a', 1], {}];
  const ifEqual = (key: string, value: number, written: string) => ({
    compare: [{ key, value }],
    success: [{ type: 'put', key: written, value: 'then' }],
    failure: [{ type: 'put', key: written, value: 'else' }],
  });

  it('returns an empty range only for another key', () => {
    expect(isLinearizable(store(), put, ['get', 'b', { kvs: [] }])).toBe(true);
    expect(isLinearizable(store(), put, ['get', 'a', { kvs: [] }])).toBe(false);
  });

  describe.each(['a', 'b'])('with a transaction that writes %s', (written) => {
    it.each([
      ['a', 1, true],
      ['a', 2, false],
      ['missing', 1, false],
    ])('finds that %s = %i is %s', (key, value, holds) => {
      const allows = (result: unknown, branch: boolean): boolean =>
        isLinearizable(
          store(),
          put,
          ['txn', ifEqual(key, value, written), result],
          ['get', written, branch ? 'then' : 'else'],
        );
      for (const result of [{ succeeded: holds }, holds, undefined]) {
        expect(allows(result, holds)).toBe(true);
        expect(allows(result, !holds)).toBe(false);
      }
      for (const result of [{ succeeded: !holds }, !holds]) expect(allows(result, !holds)).toBe(false);
    });
  });
});

it('a read of a store cannot return a change from after its own revision', () => {
  const model = store();
  const state = model.step(model.init, 'put', ['a', 1], { revision: 3 }) ?? model.init;
  expect(model.step(state, 'get', 'a', { revision: 3, value: 1 })).toBeDefined();
  expect(model.step(state, 'get', 'a', { revision: 2, value: 1 })).toBeUndefined();
});

it.each(Object.entries({ queue, unorderedQueue, valueSet, lock, mutex, register, store }))(
  '%s rejects an unknown operation',
  (_, create) => {
    expect(() => isLinearizable(create(), ['shuffle', 'a', 1])).toThrow('shuffle');
  },
);

it.each<[string, unknown, Call]>([
  ['must return an integer token', lock(), ['acquire', 'a', true]],
  ['expects [old, new]', register(), ['cas', 1, true]],
  ['it is not a list', register(1), ['append', 2, 2]],
  ['a transaction must be a list', store(), ['txn', 1, {}]],
  ['must be lists', store(), ['txn', { success: {} }, {}]],
  ['each micro-operation must be', store(), ['txn', ['get'], {}]],
  ['needs a "type"', store(), ['txn', { success: [{ key: 'a' }] }, {}]],
  ['a comparison needs', store(), ['txn', { compare: [{ key: 'a', result: '<=' }] }, {}]],
  ['is missing "succeeded"', store(), ['txn', { compare: [{ key: 'a' }] }, {}]],
  ['missing "key"', store(), ['get', {}, 1]],
  ['needs a key', store(), ['get', null, 1]],
  ['key ranges are not supported', store(), ['get', { key: 'a', rangeEnd: 'z' }, 1]],
  ['past revision are not supported', store(), ['get', { key: 'a', revision: 1 }, 1]],
])('a malformed operation is an error: %s', (message, model, call) => {
  expect(() => isLinearizable(model, call)).toThrow(message);
});
