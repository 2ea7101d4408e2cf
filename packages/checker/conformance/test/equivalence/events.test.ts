// The parameters that the option `events` adds, and the options that a failure suggests.
import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome, writeModule } from './module.js';

describe('an added parameter', () => {
  const desk = (actions: string): string =>
    writeModule(String.raw`Agents == {"x", "y"}
VARIABLES owner, online
Init == owner = "none" /\ online = {"x"}
Give(to) == owner' = to /\ UNCHANGED online
${actions}
Next == Assign`);
  const check = (file: string, ownerAfter: (agent: string) => string | undefined) =>
    outcome(
      assertEquivalent(
        file,
        {
          initial: { owner: 'none', online: new Set(['x']) },
          reduce: (state, { agent }) => ({ ...state, owner: ownerAfter(agent) ?? state.owner }),
        },
        { events: ['Assign(agent)'] },
      ),
    );

  it('is the choice, and not the witness of a guard with the same name', async () => {
    const file = desk(
      String.raw`Assign == (\E agent \in Agents : agent \in online) /\ \E agent \in Agents : Give(agent)`,
    );
    expect(await check(file, (agent) => agent)).toBe('passed');
    expect(await check(file, (agent) => (agent === 'x' ? 'y' : undefined))).toMatch(/^diverges/);
  });

  it('is sent with the names that its range never has', async () => {
    const file = desk(String.raw`Assign == \E agent \in online : Give(agent)`);
    expect(await check(file, (agent) => (agent === 'x' ? agent : undefined))).toBe('passed');
    expect(await check(file, (agent) => agent)).toMatch(/^diverges.*Assign\("y"\)/);
  });

  it('takes any value of its constant range in a step that does not choose it', async () => {
    const file = desk(
      String.raw`Assign == IF owner = "none" THEN \E agent \in Agents : Give(agent) ELSE Give("none")`,
    );
    const program = {
      initial: { owner: 'none', online: new Set(['x']) },
      reduce: (state, { agent }) => ({ ...state, owner: state.owner === 'none' ? agent : 'none' }),
    };
    expect(await outcome(assertEquivalent(file, program, { events: ['Assign(agent)'] }))).toBe('passed');
    expect(await check(file, (agent) => agent)).toMatch(/^diverges/);
  });

  it('is an error if such a step has no constant range', async () => {
    const file = desk(String.raw`Assign == Give("none") \/ \E agent \in online : Give(agent)`);
    expect(await check(file, (agent) => agent)).toMatch(/^events: .*only some steps of Assign choose agent/);
  });
});

describe('the suggestion', () => {
  const file = () =>
    writeModule(String.raw`VARIABLE n
Init == n = 0
Write(value) == n' = value
Ok(by) == n + by <= 3 /\ Write(n + by)
Bad == Write(0)
Add(by) == \E valid \in BOOLEAN : IF valid THEN Ok(by) ELSE Bad
Drop == \E k \in 1..3 : n = k /\ Write(k - 1)
Next == Drop \/ \E by \in 1..2 : Add(by)`);
  const reducer = (drop: (n: number, event) => number) => ({
    initial: { n: 0 },
    reduce({ n }, event) {
      if (event.type === 'Drop') return { n: drop(n, event) };
      if (event.type !== 'Add' || event.valid === undefined) return { n };
      return { n: event.valid ? (n + event.by <= 3 ? n + event.by : n) : 0 };
    },
  });

  it.each([
    [['Drop', 'Add(by, valid)'], (n) => Math.max(n - 1, 0)],
    [['Drop(k)', 'Add(by, valid)'], (n, { k }) => (n === k ? n - 1 : n)],
  ])('is %j for the program that follows those events', async (events, drop) => {
    const module = file();
    expect(await outcome(assertEquivalent(module, reducer(drop)))).toContain(
      `events: ['${events.join("', '")}']`,
    );
    expect(await outcome(assertEquivalent(module, reducer(drop), { events }))).toBe('passed');
  });
});
