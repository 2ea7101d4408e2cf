import { expect, it } from 'vitest';
import { searchHistory } from './check.js';
import type { HistoryEvent } from './history.js';
import type { Model } from './model.js';
import { queue } from './models/collections.js';
import { register } from './models/register.js';
import { exactKey } from './values.js';

function call(f: string, args: unknown, result: unknown, process = 0): readonly [HistoryEvent, HistoryEvent] {
  return [
    { process, type: 'invoke', f, value: args },
    { process, type: 'ok', f, value: result },
  ];
}

function isAccepted(written: unknown, read: unknown): readonly boolean[] {
  return [
    searchHistory([...call('write', written, written), ...call('read', null, read)], register()),
    searchHistory([...call('enqueue', written, written), ...call('dequeue', null, read)], queue()),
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
      (read) => searchHistory([a[0], b[0], a[1], b[1], ...call('read', null, read)], model).type,
    );
    expect(verdicts).toEqual(['linearizable', 'linearizable', 'not-linearizable']);
  },
);

class Amount {
  readonly n: number;
  constructor(n: number) {
    this.n = n;
  }
  get [Symbol.toStringTag](): string {
    return 'Amount';
  }
  toJSON(): string {
    return 'redacted';
  }
}

/** Built like that of decimal.js, with inherited data and no constructor. */
const decimal = { [Symbol.toStringTag]: 'Decimal', toStringTag: '[object Decimal]' };

it('merges equal decimals', () => {
  const amount = (d: number) =>
    Object.assign(Object.create(decimal) as object, { constructor: Amount, s: 1, e: 0, d });
  expect(exactKey(amount(1))).toBe(exactKey(amount(1)));
  const model: Model<{ readonly d: number }> = {
    name: 'account',
    init: amount(0),
    step(state, f, args, result) {
      if (f === 'deposit') return amount(state.d + Number(args));
      return result === undefined || result === state.d ? state : undefined;
    },
  };
  const calls = [1, 2, 3].map((client) => call('deposit', client, null, client));
  const round = [...calls.map(([invocation]) => invocation), ...calls.map(([, completion]) => completion)];
  const deposits = Array.from({ length: 2 }, () => round).flat();
  const verdicts = [12, 11].map(
    (balance) => searchHistory([...deposits, ...call('balance', null, balance)], model).type,
  );
  expect(verdicts).toEqual(['linearizable', 'not-linearizable']);
});

it.each<[string, (n: number) => object]>([
  ['a private field', (n) => Object.assign(new Hidden([n]), { toJSON: String })],
  ['a built-in class', (n) => Object.assign(Promise.resolve(n), { toJSON: String })],
  ['a symbol', (n) => Object.assign(new Amount(0), { [Symbol.for('n')]: n })],
  ['a prototype', (n) => Object.assign(Object.create({ n }) as object, { a: 0 })],
  [
    'a cycle',
    (n) => {
      const state = new (class extends Amount {})(n);
      return Object.assign(state, { state });
    },
  ],
])('keeps states apart that differ within %s', (_, create) => {
  expect(exactKey(create(1))).not.toBe(exactKey(create(2)));
});

const balances = new WeakMap<object, number>();

class Account {
  get balance(): number | undefined {
    return balances.get(this);
  }
}

class Ledger extends Map<string, number> {
  readonly #balance: number;
  constructor(balance: number) {
    super();
    this.#balance = balance;
  }
  get balance(): number {
    return this.#balance;
  }
}

function withBalance(state: object, balance: number): object {
  balances.set(state, balance);
  return state;
}

it.each<[string, (n: number) => object]>([
  ['a WeakMap, beside a tag and toJSON', (n) => withBalance(new Amount(0), n)],
  ['a WeakMap that a factory fills', (n) => withBalance(new Account(), n)],
  ['a private field of a Map', (n) => new Ledger(n)],
])('finds a lost write if the state is in %s', (_, create) => {
  const model: Model<Partial<Account>> = {
    name: 'account',
    init: create(0),
    step(state, f, args, result) {
      if (f === 'write') return create(Number(args));
      return result === undefined || result === (state.balance ?? balances.get(state)) ? state : undefined;
    },
  };
  const verdicts = [1, 0].map(
    (result) => searchHistory([...call('write', 1, null), ...call('read', null, result)], model).type,
  );
  expect(verdicts).toEqual(['linearizable', 'not-linearizable']);
});
