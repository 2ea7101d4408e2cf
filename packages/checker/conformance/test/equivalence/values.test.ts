import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome, writeModule } from './module.js';

function compare(expression: string, x: unknown): Promise<string> {
  const module = writeModule(
    String.raw`CONSTANTS a, null VARIABLE x Init == x = ${expression} Next == UNCHANGED x`,
    'CONSTANTS a = a null = null',
  );
  return outcome(assertEquivalent(module, { initial: { x }, reduce: (state) => state }));
}

class Point {
  a = 1;
}

it.each<[string, unknown[], unknown[]]>([
  ['0', [0, -0, 0n], ['0', false, 0.5, Number.NaN, null, undefined]],
  ['null', ['null', Symbol.for('null')], [null, Symbol('null')]],
  [
    '<<7, 8>>',
    [[7, 8], { 1: 7, 2: 8 }],
    [[8, 7], { 0: 7, 1: 8 }, new Set([7, 8]), Object.assign([7, 8], { '-1': 0 })],
  ],
  [
    String.raw`[i \in 0..1 |-> i + 7]`,
    [[7, 8], new Map([7, 8].entries()), { 0: 7, 1: 8 }],
    [[7], { 1: 7, 2: 8 }, { 0: 7, '01': 8 }],
  ],
  ['[a |-> 1]', [{ a: 1 }, new Map([['a', 1]])], [{}, { a: undefined }, { a: 1, b: undefined }, new Point()]],
  [
    '(a :> {a})',
    [{ a: new Set(['a']) }, runInNewContext('new Map([["a", new Set(["a"])]])')],
    [{ a: ['a'] }, { a: new Set() }],
  ],
  ['(<<1>> :> 2)', [new Map().set([1], 2)], [new Map().set([1], 2).set([1], 3)]],
  ['{[b |-> 1]}', [new Set([{ b: 1 }])], [new Set([{ b: 1 }, { b: 1 }])]],
  ['<<>>', [[], {}, new Map()], [new Set(), new Date(0), '', [undefined]]],
])('compares %s exactly', async (expression, equal, different) => {
  for (const value of equal) expect(await compare(expression, value)).toBe('passed');
  for (const value of different)
    expect(await compare(expression, value)).toMatch(/^diverges.*\n\+ {3}.*\n {2}\}/s);
});

it('refuses a model in which a string and a model value would be confused', async () => {
  expect(await compare('{a, "a"}', new Set(['a']))).toMatch(/^ambiguous-value/);
  expect(await compare('<<a, "a">>', ['a', 'a'])).toBe('passed');
});

it('fails a reducer that loses keys or adds a field', async () => {
  const module = writeModule(String.raw`VARIABLE status
Init == status = [o \in {"o1", "o2"} |-> "new"]
Ship(o) == status' = [status EXCEPT ![o] = "shipped"]
Next == \E o \in {"o1", "o2"} : Ship(o)`);
  const check = (ship: (status: object, o: string) => { status: object }) =>
    outcome(
      assertEquivalent<{ status: object }, { o: string }>(module, {
        initial: { status: { o1: 'new', o2: 'new' } },
        reduce: ({ status }, { o }) => ship(status, o),
      }),
    );
  expect(await check((status, o) => ({ status: { ...status, [o]: 'shipped' } }))).toBe('passed');
  expect(await check((_, o) => ({ status: { [o]: 'shipped' } }))).toContain("+   status: { o1: 'shipped' },");
  expect(await check((status, o) => ({ status: { ...status, [o]: 'shipped' }, last: o }))).toMatch(
    /\+ {3}last: 'o1'.*"view"/s,
  );
});

it('passes parameters as JavaScript values', async () => {
  const module = writeModule(
    String.raw`CONSTANT a VARIABLE x Init == x = 0 Put(type, m) == UNCHANGED x Next == Put(a, [s |-> {a}, f |-> 0 :> 5, g |-> 7 :> a])`,
    'CONSTANT a = a',
  );
  const events = new Set();
  await assertEquivalent(module, { initial: { x: 0 }, reduce: (state, event) => (events.add(event), state) });
  expect([...events].slice(-1)).toEqual([
    { type: 'Put', $type: 'a', m: { s: new Set(['a']), f: [5], g: new Map([[7, 'a']]) } },
  ]);
});

it('sends new objects each time, so a Set does not seem to drop a duplicate message', async () => {
  const module = writeModule(
    String.raw`VARIABLE s Init == s = {} Send(m) == s' = s \cup {m} Next == Send([id |-> 1])`,
  );
  const check = (isNew: (s: Set<unknown>, m: unknown) => boolean) =>
    assertEquivalent(module, {
      initial: { s: new Set() },
      reduce: ({ s }, { m }) => ({ s: isNew(s, m) ? new Set(s).add(m) : s }),
    });
  expect(await outcome(check((s) => s.size === 0))).toBe('passed');
  expect(await outcome(check((s, m) => !s.has(m)))).toContain('a second object equal to');
});
