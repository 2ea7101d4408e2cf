// A program that lets anyone set the mode must fail, or be told which guard was not checked.
import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome, writeModule } from './module.js';

const moduleWith = (actions: string): string =>
  writeModule(String.raw`Users == {"a", "b"}
Admin == {"a"}
Modes == {1, 2}
Allowed == [x \in Users |-> IF x \in Admin THEN Modes ELSE {}]
VARIABLE mode
Init == mode = 0
SetMode(m) == mode' = m
${actions}
${/^Next ==/m.test(actions) ? '' : String.raw`Next == \E u \in Users : Configure(u)`}`);

const anyone = { initial: { mode: 0 }, reduce: (state, { m }) => (m === undefined ? state : { mode: m }) };
const onlyAdmin = {
  ...anyone,
  reduce: (state, event) => (event.u === 'b' ? state : anyone.reduce(state, event)),
};

const choice = String.raw`\E m \in Modes : SetMode(m)`;
const full = ['Configure(u, m)'];

async function listed(file: string, program = anyone, events?: readonly string[]) {
  const { unchecked } = await assertEquivalent(file, program, { events, allow: ['dropped-parameter'] });
  return unchecked
    .filter(({ waiver }) => waiver !== 'unused-allowance')
    .map(({ waiver, name, reason }) => `${waiver}: ${name}: ${reason}`)
    .join('\n');
}

describe('a guard on a dropped parameter is listed, with an option that checks it', () => {
  it.each<[string, string, readonly string[], (readonly string[])?]>([
    ['a conjunct', String.raw`Configure(u) == u \in Admin /\ ${choice}`, full],
    ['IF', String.raw`Configure(u) == IF u \in Admin THEN ${choice} ELSE FALSE`, full],
    ['CASE', String.raw`Configure(u) == CASE u \in Admin -> ${choice} [] OTHER -> FALSE`, full],
    ['LET', String.raw`Configure(u) == LET ok == u \in Admin IN ok /\ ${choice}`, full],
    ['\\A', String.raw`Configure(u) == (\A x \in Users \ Admin : x # u) /\ ${choice}`, full],
    ['a range', String.raw`Configure(u) == \E m \in Allowed[u] : SetMode(m)`, full],
    ['literal modes', String.raw`Configure(u) == u \in Admin /\ (SetMode(1) \/ SetMode(2))`, full],
    [
      'a stuttering branch',
      String.raw`Configure(u) == IF u \in Admin THEN ${choice} ELSE UNCHANGED mode`,
      full,
    ],
    [
      'literal users',
      String.raw`Configure(u) == u \in Admin /\ ${choice}
Next == Configure("a") \/ Configure("b")`,
      full,
    ],
    ['Next', String.raw`Next == \E u \in Users, m \in Modes : u \in Admin /\ SetMode(m)`, ['SetMode(m, u)']],
    [
      'a group of operations',
      String.raw`Force(m) == mode' = m
Configure(u) == u \in Admin /\ \E m \in Modes : SetMode(m) \/ Force(m)`,
      ['SetMode(m, u)', 'Force(m, u)'],
    ],
    [
      'a choice that only a guard reads',
      String.raw`Configure(m) == \E u \in Users : u \in Admin /\ mode' = m
Next == \E m \in Modes : Configure(m)`,
      ['Configure(m, u)'],
    ],
    [
      'a named inner event',
      String.raw`Configure(u) == u \in Admin /\ ${choice}`,
      ['SetMode(m, u)'],
      ['SetMode'],
    ],
  ])('%s', async (_, actions, remedy, events) => {
    const file = moduleWith(actions);
    expect(await outcome(assertEquivalent(file, anyone, { events }))).toMatch(/^inconclusive/);
    const lines = await listed(file, anyone, events);
    expect(lines).toContain('dropped-parameter: the guard');
    expect(lines).toContain(`--events '${remedy.join(', ')}'`);
    expect(await outcome(assertEquivalent(file, anyone, { events: remedy }))).toMatch(/^diverges/);
    expect(await listed(file, onlyAdmin, remedy)).not.toContain('dropped-parameter');
  });
});

it('follows a dropped parameter through a primed variable', async () => {
  const file = writeModule(String.raw`VARIABLES mode, by
Init == mode = 0 /\ by = "a"
SetMode(m) == mode' = m
Configure(u) == by' = u /\ by' = "a" /\ \E m \in {1, 2} : SetMode(m)
Next == \E u \in {"a", "b"} : Configure(u)`);
  const program = { initial: { mode: 0, by: 'a' }, reduce: (state, { m }) => ({ ...state, mode: m }) };
  expect(await listed(file, program, ['SetMode'])).toMatch(/^dropped-parameter: the guard by' = "a"/);
});

it.each([
  ['a smaller set', String.raw`\E u \in Admin`],
  ['a difference', String.raw`\E u \in Users \ {"b"}`],
  ['a filter', String.raw`\E u \in {x \in Users : x \in Admin}`],
])('lists a range that is %s', async (_, range) => {
  const file = moduleWith(`Configure(u) == ${choice}\nNext == ${range} : Configure(u)`);
  expect(await listed(file)).toMatch(/^dropped-parameter: the guard u /);
  expect(await outcome(listed(file, anyone, full))).toMatch(/^diverges.*Configure\("b", 1\)/);
  expect(await listed(file, onlyAdmin, full)).toBe('');
});

it('tests a range that depends on another parameter', async () => {
  const file = moduleWith(String.raw`Set(u, m) == mode' = m
Next == \E u \in Users : \E m \in Allowed[u] : Set(u, m)`);
  expect(await outcome(listed(file))).toMatch(/^diverges.*Set\("b", 1\)/);
  expect(await listed(file, onlyAdmin)).toBe('');
});

it.each([
  ['no guard', `Configure(u) == ${choice}`],
  ['a guard on the state', String.raw`Configure(u) == mode < 3 /\ ${choice}`],
  ['a guard on a kept parameter', String.raw`Configure(u) == \E m \in Modes : m > 0 /\ SetMode(m)`],
])('lists nothing for %s', async (_, actions) => {
  expect(await listed(moduleWith(actions))).toBe('');
});

describe('the range of a parameter of a named event', () => {
  const door = (actions: string): string =>
    writeModule(String.raw`Users == {"a", "b"}
VARIABLE mode
Init == mode = 0
Act == mode' = 1
${actions}
${actions.includes('Next') ? '' : 'Next == Open'}`);
  const open = { initial: { mode: 0 }, reduce: () => ({ mode: 1 }) };

  it.each([
    String.raw`Open == \E u \in SUBSET (Users \ {"b"}) : Act`,
    String.raw`Open == \E u \in 0..(2 + mode \div 2) : Act`,
    String.raw`Open(u) == Act
Next == Open("a")`,
  ])('is listed for %s', async (actions) => {
    const file = door(actions);
    expect(await listed(file, open, ['Open(u)'])).toMatch(/^undefined: .*no event has them/);
  });

  it.each([String.raw`\E u \in 0..(2 + mode \div 2) : Open(u)`, 'Open("a")'])(
    'is listed without the option too, for %s',
    async (next) => {
      expect(await listed(door(`Open(u) == Act\nNext == ${next}`), open)).toMatch(
        /^undefined: .*no event has them/,
      );
    },
  );

  it.each([String.raw`(1..3) \ {2}`, String.raw`{i \in 1..3 : i > 2}`])(
    'is tested if it is %s',
    async (range) => {
      const file = door(String.raw`Open == \E u \in ${range} : Act`);
      expect(await outcome(listed(file, open, ['Open(u)']))).toMatch(/^diverges.*is outside the range u /s);
    },
  );

  it.each(['Users', '1..3', 'SUBSET Users'])('is not listed if it is %s', async (range) => {
    expect(await listed(door(String.raw`Open == \E u \in ${range} : Act`), open, ['Open(u)'])).toBe('');
  });

  it('is a dropped guard if it is narrow and the event lacks the parameter', async () => {
    const file = door(String.raw`Open == \E u \in Users \ {"b"} : mode' = 1`);
    expect(await listed(file, open)).toMatch(/^dropped-parameter: .*'Open\(u\)'/);
  });
});
