import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import {
  checkLinearizability,
  explain,
  type HistoryEvent,
  type Model,
  type NotLinearizable,
} from '../src/index.js';

const range = (length: number) => Array.from({ length }, (_, index) => index);

const call = (f: string, value: unknown, result: unknown = null): HistoryEvent[] => [
  { process: 0, type: 'invoke', f, value },
  { process: 0, type: 'ok', f, value: result },
];

const together = (f: string, values: unknown[]): HistoryEvent[] => [
  ...values.map((value, process): HistoryEvent => ({ process, type: 'invoke', f, value })),
  ...values.map((_, process): HistoryEvent => ({ process, type: 'ok', f, value: null })),
];

class Desk {
  seats = 1;
  get [Symbol.toStringTag]() {
    return 'Desk';
  }
}

/** Its desks look alike, and it tells them apart with `===`. */
const desks = [new Desk(), new Desk()];
const office: Model<{ desk: Desk; visits: string }> = {
  name: 'office',
  init: { desk: desks[0], visits: '' },
  step(state, f, value, result) {
    if (f === 'move') return { ...state, desk: desks[Number(value)] };
    if (f === 'visit') return { ...state, visits: state.visits + String(value) };
    const actual = f === 'desk' ? desks.indexOf(state.desk) : state.visits;
    return result === actual ? { ...state, visits: '' } : undefined;
  },
};

it.each([
  ['sequential', 150_000, call('move', 1)],
  ['concurrent', 200, [...together('visit', range(6)), ...call('visitors', null, '543210')]],
])('checks a long %s history exactly', (_, count, round) => {
  const rounds = range(count).flatMap(() => round);
  const check = (desk: number) =>
    checkLinearizability([...call('move', 1), ...call('desk', null, desk), ...rounds], office, {
      seconds: Infinity,
    });
  expect(check(1).type).toBe('linearizable');
  const wrong = check(0);
  expect(wrong.type).toBe('not-linearizable');
  expect(wrong).not.toHaveProperty('presumed');
});

interface Counter {
  n: number;
  plus: (more: number) => Counter;
}

/** Each has a prototype of its own. */
const counter = (n: number): Counter =>
  Object.assign(Object.create({ plus: (more: number) => counter(n + more) }), { n });

const sums: Model<Counter> = {
  name: 'sum',
  init: counter(0),
  step(state, f, value, result) {
    if (f === 'add') return state.plus(Number(value));
    if (f === 'set') return counter(Number(value));
    return result === state.n ? state : undefined;
  },
};
const keyed: Model<Counter> = { ...sums, key: ({ n }) => String(n) };
const wrongSum = [...together('add', range(11)), ...call('get', null, 56)];
const small = { configurations: 10_000, seconds: Infinity };

it('says what it presumed at the limit of memory, and presumes nothing with a key', () => {
  const verdict = checkLinearizability(wrongSum, sums, small) as NotLinearizable;
  expect(verdict.presumed).toMatch(/memory.*Object.*presumed equal.*key\(state\)/);
  expect(explain(verdict).at(-1)).toBe(verdict.presumed);
  expect(checkLinearizability(wrongSum, keyed, small)).toMatchObject({ operation: verdict.operation });
  expect(checkLinearizability(wrongSum, keyed, small)).not.toHaveProperty('presumed');
});

it('still has time to presume after the exact search has timed out', () => {
  let now = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => (now += 0.2));
  expect(checkLinearizability(wrongSum, sums, { seconds: 2 })).toMatchObject({
    presumed: expect.stringContaining('time'),
  });
});

it('finds a linearization that the exact search cannot reach', () => {
  for (const first of [100, 200]) {
    const history = [
      ...together('set', [100, 200]),
      ...together('add', range(10)),
      ...call('get', null, first + 45),
    ];
    expect(checkLinearizability(history, sums, small).type).toBe('linearizable');
  }
});

it.each([0, 1, 2])('keeps apart the objects that the model holds, such as desk %d', (desk) => {
  const numbers = new Map(desks.map((each, index) => [each, index]));
  const model: Model<{ desk: Desk; total: Counter }> = {
    name: 'busy office',
    init: { desk: desks[0], total: counter(0) },
    step(state, f, value, result) {
      if (f === 'move') return { ...state, desk: desks[Number(value)] };
      if (f === 'add') return { ...state, total: state.total.plus(Number(value)) };
      return result === numbers.get(state.desk) ? state : undefined;
    },
  };
  const history = [...together('move', [0, 1]), ...together('add', range(9)), ...call('desk', null, desk)];
  expect(checkLinearizability(history, model, small).type).toBe(
    desk < 2 ? 'linearizable' : 'not-linearizable',
  );
});

it('gives no verdict once the model has told presumed-equal states apart', () => {
  const totals = new WeakMap<Desk, number>();
  const model: Model<Desk> = {
    name: 'side table',
    init: new Desk(),
    step(state, f, value, result) {
      const total = totals.get(state) ?? 0;
      if (f === 'get') return result === total ? state : undefined;
      const next = new Desk();
      totals.set(next, total + Number(value));
      return next;
    },
  };
  const history = [...together('add', range(9)), ...call('get', null, 1)];
  expect(checkLinearizability(history, model, small).type).toBe('unknown');
});

it('patches no collection while the model runs', () => {
  const lookups = () => [Map, Set, WeakMap, WeakSet].map(({ prototype }) => Reflect.get(prototype, 'has'));
  const seen = new Set(lookups());
  const model: Model<Desk> = {
    name: 'desk',
    init: new Desk(),
    step(_, f) {
      for (const lookup of lookups()) seen.add(lookup);
      return f === 'add' ? new Desk() : undefined;
    },
  };
  expect(checkLinearizability(wrongSum, model, small)).toMatchObject({
    presumed: expect.stringContaining('Desk'),
  });
  expect(seen.size).toBe(4);
});

it('agrees with a keyed model, and never passes wrongly if the presumption is false', async () => {
  const hidden = (n: number): Counter =>
    new (class {
      get n() {
        return n;
      }
      plus(more: number) {
        return hidden(n + more);
      }
    })();
  const secretive: Model<Counter> = {
    ...sums,
    init: hidden(0),
    step: (state, f, value, result) =>
      f === 'set' ? hidden(Number(value)) : sums.step(state, f, value, result),
  };
  const values = fc.array(fc.nat(3), { minLength: 2, maxLength: 3 });
  let presumed = 0;
  await fc.assert(
    fc.property(values, fc.nat(3), (starts, start) => {
      const adds = together('add', range(4));
      const history = [...together('set', starts), ...adds, ...adds, ...call('get', null, start + 12)];
      const limits = { ...small, configurations: 400 };
      const { type } = checkLinearizability(history, keyed, limits);
      expect(checkLinearizability(history, sums, limits).type).toBe(type);
      const verdict = checkLinearizability(history, secretive, limits);
      if ('presumed' in verdict) presumed += 1;
      expect('presumed' in verdict ? ['not-linearizable'] : [type, 'unknown']).toContain(verdict.type);
    }),
    { numRuns: 20 },
  );
  expect(presumed).toBeGreaterThan(0);
});
