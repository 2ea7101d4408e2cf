import { expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome, writeModule } from './module.js';

const program = {
  initial: { n: 0 },
  reduce: (state: { n: number }, { type }: { type: string }) => (type === 'Up' ? { n: 1 } : state),
};

it.each([
  [String.raw`Read == n = 1 /\ UNCHANGED n`, 'Read', ['uncompared-action: the guard of Read']],
  ['Read == UNCHANGED n', 'Read', []],
  [
    String.raw`Read(u) == u = 1 /\ UNCHANGED n`,
    String.raw`\E u \in 1..2 : Read(u)`,
    ['uncompared-action: the guard of Read'],
  ],
  [String.raw`Lock == n > 1 /\ n' = 0`, 'Lock', ['uncompared-action: the steps of Lock']],
  ["Lock(u) == n' = u", String.raw`\E u \in {} : Lock(u)`, ['scope: the steps of Lock']],
  ['', String.raw`(n = 1 /\ UNCHANGED n)`, []],
])('lists what %s in %s leaves uncompared', async (definition, disjunct, expected) => {
  const file = writeModule(
    ['VARIABLE n', 'Init == n = 0', "Up == n' = 1", definition, String.raw`Next == Up \/ ${disjunct}`].join(
      '\n',
    ),
  );
  const { unchecked } = await assertEquivalent(file, program);
  expect(unchecked.map(({ waiver, name }) => `${waiver ?? 'scope'}: ${name}`)).toEqual(expected);
});

it('lists the guard of an action that changes only a hidden variable', async () => {
  const file = writeModule(String.raw`VARIABLES n, seen
Init == n = 0 /\ seen = FALSE
Up == n' = 1 /\ UNCHANGED seen
Look == n = 1 /\ seen' = TRUE /\ UNCHANGED n
Next == Up \/ Look`);
  const { unchecked } = await assertEquivalent(file, program, { hiddenVariables: ['seen'] });
  expect(unchecked.map(({ name }) => name)).toEqual(['the variable seen', 'the guard of Look']);
});

it('doubts a model without transitions, unless the program takes a step', async () => {
  const file = writeModule(String.raw`VARIABLE n
Init == n = 0
Up == n > 0 /\ n' = 1
Next == Up`);
  const still = { ...program, reduce: (state: { n: number }) => state };
  const { unchecked } = await assertEquivalent(file, still, { allow: ['no-steps'] });
  expect(unchecked.map(({ waiver }) => waiver)).toContain('no-steps');
  expect(await outcome(assertEquivalent(file, still))).toMatch(/^inconclusive: .*no transitions/s);
  expect(await outcome(assertEquivalent(file, still, { events: ['Up'] }))).toMatch(/^inconclusive/);
  expect(await outcome(assertEquivalent(file, program))).toMatch(/^diverges/);
});
