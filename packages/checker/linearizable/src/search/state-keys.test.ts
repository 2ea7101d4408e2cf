import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import type { HistoryEvent } from '../history.js';
import type { Model } from '../model.js';

class Cents {
  readonly amount: number;
  constructor(amount = 0) {
    this.amount = amount;
  }
  get [Symbol.toStringTag](): string {
    return 'Cents';
  }
}

/** Checks rounds of concurrent additions, followed by the right total, and by the initial one. */
function purse<T>(create: (n: number) => T, read: (total: T) => unknown): (rounds: number) => string[] {
  const model: Model<{ readonly total: T }> = {
    name: 'purse',
    init: { total: create(0) },
    step(state, f, amount, result) {
      if (f === 'add') return { total: create(Number(read(state.total)) + Number(amount)) };
      return result === undefined || result === Number(read(state.total)) ? state : undefined;
    },
  };
  const round = (['invoke', 'ok'] as const).flatMap((type) =>
    [1, 2, 3, 4].map((process) => ({ process, type, f: 'add', value: process })),
  );
  return (rounds) =>
    [10 * rounds, 0].map((value) => {
      const history: HistoryEvent[] = [
        ...Array.from({ length: rounds }, () => round).flat(),
        { process: 1, type: 'invoke', f: 'total', value: null },
        { process: 1, type: 'ok', f: 'total', value },
      ];
      return searchHistory(history, model, { configurations: 10_000 }).type;
    });
}

const right = ['linearizable', 'not-linearizable'];
const amountOf = ({ amount }: Cents): number => amount;
const tagged = (value: Cents, tag: string): Cents =>
  Object.defineProperty(value, Symbol.toStringTag, { value: tag });

class Euros extends Cents {}

it.each<[string, (n: number) => Cents]>([
  ['a tag', (n) => new Cents(n)],
  ['an inherited tag', (n) => Object.freeze(new Euros(n))],
  ['a tag in a field', (n) => tagged(new Cents(n), 'Pence')],
  ['nested values', (n) => Object.assign(new Cents(n), { parts: new Map([['net', new Euros(n)]]) })],
])('merges value classes with %s', (_, create) => {
  expect(purse(create, amountOf)(20)).toEqual(right);
});

function secretive(Base: new (n: number) => object) {
  return class extends Base {
    readonly #n: number;
    constructor(n: number) {
      super(0);
      this.#n = n;
    }
    override valueOf(): number {
      return this.#n;
    }
  };
}

const [Secret, SecretDate] = [secretive(Cents), secretive(Date)];
class Heir extends Secret {}

class Boxed extends Number {
  readonly unit = 'cent';
  readonly [Symbol.toStringTag] = 'Boxed';
}

function closingOver(Base: new () => object): (n: number) => object {
  return (n) =>
    new (class extends Base {
      override valueOf(): number {
        return n;
      }
    })();
}

it.each<[string, (n: number) => object]>([
  ['a private field', (n) => new Secret(n)],
  ['an inherited private field', (n) => new Heir(n)],
  ['a private field of a Date', (n) => new SecretDate(n)],
  ['an inherited internal slot', (n) => new Boxed(n)],
  ['a closure', (n) => Object.assign(new Cents(), { valueOf: () => n })],
  ['a non-enumerable closure', (n) => Object.defineProperty(new Cents(), 'valueOf', { value: () => n })],
  ['a closure under a symbol', (n) => Object.assign(new Cents(), { [Symbol.toPrimitive]: () => n })],
  ['the closure of a tagged class', closingOver(Cents)],
  ['the closure of an untagged class', closingOver(Object)],
])('keeps states apart that differ in %s', (_, create) => {
  expect(purse(create, Number)(1)).toEqual(right);
});

it('keeps states apart that differ in their tags', () => {
  const check = purse(
    (n) => tagged(new Cents(), String(n)),
    (total) => total[Symbol.toStringTag],
  );
  expect(check(1)).toEqual(right);
});

it.each([new WeakMap<object, number>(), new Map<object, number>()])(
  'never passes wrongly with data in %o',
  (amounts) => {
    const create = (n: number): Cents => {
      const total = new Cents();
      amounts.set(total, n);
      return total;
    };
    // Merged states would accept the initial total.
    expect(purse(create, (total) => amounts.get(total) ?? 0)(8)).toEqual(right);
  },
);

it('notices a use of identity in a short history', () => {
  const constants = Array.from({ length: 100 }, () => new Cents());
  expect(
    purse(
      (n) => constants[n] as Cents,
      (total) => constants.indexOf(total),
    )(1),
  ).toEqual(right);
});

it('accepts a value with a cycle', () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  expect(purse((n) => Object.assign(new Cents(n), { cycle }), amountOf)(1)).toEqual(right);
});

it('does not spend its memory on large objects', () => {
  const notes = 'x'.repeat(500_000);
  expect(purse((n) => Object.assign(new Cents(n), { notes }), amountOf)(1)).toEqual(right);
});

it('reports an error of the model', () => {
  expect(() =>
    purse(
      (n) => new Cents(n),
      () => JSON.parse(''),
    )(1),
  ).toThrow(SyntaxError);
});
