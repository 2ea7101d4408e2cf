import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { count, counterModule, outcome, writeModule } from './module.js';

const view = ({ n }: { n: number }) => ({ n });

/** Checks the counter with a hidden field, which `update` replaces after each step. */
function withHidden<T>(
  hidden: T,
  update: (hidden: T, n: number) => T,
  isBroken = (_: T, _n: number) => false,
) {
  return outcome(
    assertEquivalent(
      writeModule(counterModule),
      {
        initial: { n: 0, hidden },
        reduce(state, event) {
          const { n } = count(state, event);
          return n === state.n || isBroken(state.hidden, n) ? state : { n, hidden: update(state.hidden, n) };
        },
        view,
      },
      { maxStates: 500 },
    ),
  );
}

class Box {
  readonly value: number;
  constructor(value: number) {
    this.value = value;
  }
}

const tag = Symbol('tag');

describe('states with the same view', () => {
  const container = <T>(name: string, wrap: (value: number) => T, read: (box: T) => unknown) =>
    it(`are explored separately if they differ in ${name}`, async () => {
      const highest = (box: T, n: number) => wrap(Math.max(Number(read(box)), n));
      expect(await withHidden(wrap(0), highest)).toBe('passed');
      expect(await withHidden(wrap(0), highest, (box, n) => read(box) === 3 && n === 0)).toMatch(
        /^diverges.*6\. \{ type: 'Down' \}\n\n/s,
      );
    });
  container(
    'a number',
    (value) => value,
    (value) => value,
  );
  container(
    'a Set',
    (value) => new Set([value]),
    ([value]) => value,
  );
  container(
    'a Map',
    (value) => new Map([[0, value]]),
    (map) => map.get(0),
  );
  container('a Date', (value) => new Date(value), Number);
  container(
    'a class instance',
    (value) => new Box(value),
    ({ value }) => value,
  );
  container(
    'a typed array',
    (value) => Uint8Array.of(value),
    ([value]) => value,
  );
  container(
    'an Error',
    (value) => new Error(String(value)),
    ({ message }) => Number(message),
  );
  container(
    'a symbol key',
    (value) => ({ [tag]: value }),
    (box) => box[tag],
  );
  container(
    'a property of an array',
    (value) => Object.assign([], { value }),
    ({ value }) => value,
  );

  it('are explored separately if they differ only in which objects are shared', async () => {
    const update = ([first]: object[], n: number) => [first as object, n === 3 ? {} : (first as object)];
    const keep = (pair: object[], n: number) => (pair[0] === pair[1] ? update(pair, n) : pair);
    expect(await withHidden(update([{}], 0), keep)).toBe('passed');
    expect(await withHidden(update([{}], 0), keep, ([a, b], n) => a !== b && n === 0)).toMatch(/^diverges/);
  });
});

it('finds a dependence on insertion order, or lists the orders as not checked', async () => {
  const module = writeModule(String.raw`VARIABLE s
Init == s = {}
Add(i) == s' = s \cup {i}
Pop == \E i \in s : (\A j \in s : i <= j) /\ s' = s \ {i}
Next == Pop \/ \E i \in 1..2 : Add(i)`);
  const check = (order: (s: Set<number>) => number[], variants?: number) =>
    assertEquivalent(
      module,
      {
        initial: { s: new Set<number>() },
        reduce: ({ s }, { i }: { i?: number }) => ({
          s: new Set(i === undefined ? order(s).slice(1) : [...s, i]),
        }),
      },
      { variants },
    );
  expect((await check((s) => [...s].toSorted((a, b) => a - b))).unchecked).toEqual([]);
  expect(await outcome(check((s) => [...s]))).toContain('Pop leads to the wrong state');
  expect((await check((s) => [...s], 1)).unchecked).toMatchObject([
    { name: 'the other variants of the states' },
  ]);
});

describe('a search that does not end', () => {
  it('names the growing field', async () => {
    const stats = await withHidden({ last: 0, calls: 0 }, ({ calls }, last) => ({ last, calls: calls + 1 }));
    expect(stats).toMatch(/^inconclusive.*state\.hidden\.calls keeps growing/s);
    expect(await withHidden<number[]>([], (log) => [...log, 0])).toMatch(
      /^inconclusive.*state\.hidden keeps growing/s,
    );
  });

  it('still reports a difference that it found', async () => {
    expect(
      await withHidden(
        0,
        (calls) => calls + 1,
        (calls, n) => calls === 9 && n === 0,
      ),
    ).toMatch(/^diverges/);
  });
});

describe('a state that cannot be read', () => {
  class Secret {
    readonly #n: number;
    constructor(n: number) {
      this.#n = n;
    }
    get n() {
      return this.#n;
    }
  }
  const cycle: Record<string, unknown> = {};
  cycle['self'] = cycle;

  it.each([
    [new Secret(0), 'state.hidden is an instance of Secret, which has private fields'],
    [new WeakMap(), 'state.hidden is an instance of WeakMap'],
    [cycle, 'state.hidden.self is a circular reference'],
  ])('is rejected by name (%#)', async (hidden, message) => {
    expect(await withHidden(hidden, (same) => same)).toContain(
      `unreadable-state: cannot compare states, because ${message}`,
    );
  });

  it('is identified by its snapshot together with its view', async () => {
    const check = (scale: number) =>
      assertEquivalent(writeModule(counterModule), {
        initial: new Secret(0),
        reduce: (state, event) => new Secret(count(view(state), event).n * scale),
        view,
        snapshot: () => 'nothing',
      });
    expect(await check(1)).toMatchObject({ programStates: 4 });
    expect(await outcome(check(2))).toMatch(/^diverges/);
  });
});

describe('an impure program', () => {
  it.each<[string, () => Promise<string>]>([
    ['an object', () => withHidden({ last: 0 }, (hidden, last) => Object.assign(hidden, { last }))],
    ['an array', () => withHidden([0], (hidden, n) => hidden.fill(n))],
    ['a Set', () => withHidden(new Set(), (hidden, n) => hidden.add(n))],
    ['a Map', () => withHidden(new Map(), (hidden, n) => hidden.set(0, n))],
  ])('mutates %s', async (_, check) => {
    expect(await check()).toMatch(/^mutated-state: reduce mutates its argument.*1\. \{ type: 'Up' \}$/s);
  });

  let calls = 0;
  it.each<[string, (state: { n: number }, event: { type: string }) => unknown, RegExp]>([
    [
      'reads a counter',
      (state, event) => (calls++ % 2 === 0 ? state : count(state, event)),
      /^nondeterministic/,
    ],
    ['throws', () => JSON.parse('{'), /^program-failed: reduce threw SyntaxError.*'Up'/s],
    ['returns nothing', () => undefined, /^program-failed: reduce returned undefined/],
    ['is async', (state) => Promise.resolve(state), /^program-failed.*synchronous/],
  ])('%s', async (_, reduce, expected) => {
    const program = { initial: { n: 0 }, reduce: reduce as typeof count };
    expect(await outcome(assertEquivalent(writeModule(counterModule), program))).toMatch(expected);
  });

  it('mutates the state in its view', async () => {
    const program = {
      initial: { n: 0, views: 0 },
      reduce: count<{ n: number; views: number }>,
      view: (state: { n: number; views: number }) => (state.views++, view(state)),
    };
    expect(await outcome(assertEquivalent(writeModule(counterModule), program))).toMatch(/^mutated-state/);
  });
});
