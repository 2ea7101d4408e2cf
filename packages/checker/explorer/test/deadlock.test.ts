import { expect, it } from 'vitest';
import { checkModel, type Trace } from '../src/index.js';
import { writeModel } from './write-model.js';

async function deadlockOf(next: string): Promise<Trace | undefined> {
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Reset == x > 5 /\ x > 6 /\ x' = 0
Take(n) == n = 2 /\ x >= n /\ x' = x - n
Process(n) == Reset \/ Take(n)
Next == ${next}
Spec == x = 0 /\ [][Next]_x
====`;
  return (await checkModel(writeModel('M', { M: text }, 'SPECIFICATION Spec'))).counterexample;
}

it.each([String.raw`\E i \in 1..3 : Process(i)`, String.raw`LET two == 2 IN x < 9 /\ (Reset \/ Take(two))`])(
  'gives the first false guard of each action of %s',
  async (next) => {
    expect((await deadlockOf(next))?.disabledActions).toMatchObject([
      { name: 'Take', falseConditions: [{ text: 'x >= n', line: 5, bindings: { n: '2' } }] },
      { name: 'Reset', falseConditions: [{ text: 'x > 5', line: 4 }] },
    ]);
  },
);

it.each([
  [String.raw`x' = 1 /\ UNCHANGED x`, 'UNCHANGED x'],
  [String.raw`\E i \in 1..x : Take(i)`, String.raw`\E i \in 1..x`],
])('explains %s', async (next, text) => {
  expect((await deadlockOf(next))?.disabledActions).toMatchObject([{ falseConditions: [{ text }] }]);
});

it('counts the actions beyond the limit', async () => {
  const trace = await deadlockOf(Array.from({ length: 25 }, (_, index) => `Take(${index})`).join(' \\/ '));
  expect([trace?.disabledActions?.length, trace?.omittedActions]).toEqual([20, 5]);
});
