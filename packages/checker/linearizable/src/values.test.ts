import { expect, it } from 'vitest';
import { checkLinearizability } from './check.js';
import type { HistoryEvent } from './history.js';
import type { Model } from './model.js';
import { queue } from './models/collections.js';
import { register } from './models/register.js';

function call(f: string, args: unknown, result: unknown, process = 0): readonly [HistoryEvent, HistoryEvent] {
  return [
    { process, type: 'invoke', f, value: args },
    { process, type: 'ok', f, value: result },
  ];
}

function isAccepted(written: unknown, read: unknown): readonly boolean[] {
  return [
    checkLinearizability([...call('write', written, written), ...call('read', null, read)], register()),
    checkLinearizability([...call('enqueue', written, written), ...call('dequeue', null, read)], queue()),
  ].map(({ type }) => type === 'linearizable');
}

class Deposit {
  readonly amount = 1;
}

class Withdrawal {
  readonly amount = 1;
}

class Hidden {
  readonly #items: readonly unknown[];
  constructor(items: readonly unknown[]) {
    this.#items = items;
  }
  [Symbol.iterator](): Iterator<unknown> {
    return this.#items.values();
  }
}

it.each<[string, unknown, unknown, unknown]>([
  ['Sets', new Set([1, 2]), new Set([2, 1]), new Set([1])],
  ['Maps', { m: new Map([[1, 2]]) }, { m: new Map([[1, 2]]) }, { m: new Map([[1, 3]]) }],
  ['Dates', new Date(1), new Date(1), new Date(2)],
  ['bytes', Buffer.of(1), Uint8Array.of(1), Buffer.of(2)],
  ['instances', new Deposit(), { amount: 1 }, new Withdrawal()],
])('compares %s by their contents', (_, written, same, different) => {
  expect(isAccepted(written, same)).toEqual([true, true]);
  expect(isAccepted(written, different)).toEqual([false, false]);
});

it('rejects values that it cannot read', () => {
  expect(() => isAccepted(new Hidden([1]), new Hidden([2]))).toThrow('instances of Hidden');
});

it.each([Set, Hidden])(
  'keeps the states of a custom model apart: %o',
  (State: new (items: unknown[]) => Iterable<unknown>) => {
    const model: Model<Iterable<unknown>> = {
      name: 'ordered set',
      init: new State([]),
      step(state, f, args, result) {
        if (f === 'add') return new State([...state, args]);
        return result === undefined || result === [...state].join('') ? state : undefined;
      },
    };
    const a = call('add', 'a', null, 1);
    const b = call('add', 'b', null, 2);
    const verdicts = ['ab', 'ba', ''].map(
      (read) => checkLinearizability([a[0], b[0], a[1], b[1], ...call('read', null, read)], model).type,
    );
    expect(verdicts).toEqual(['linearizable', 'linearizable', 'not-linearizable']);
  },
);
