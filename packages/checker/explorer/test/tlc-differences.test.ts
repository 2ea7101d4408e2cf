// Where TLC's result is not the one that the semantics of TLA+ give. docs/internals/tlc-regression.md lists these differences.
import { describe, expect, it } from 'vitest';
import { type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const Pair = String.raw`---- MODULE Pair ----
VARIABLES left, right
Split == left' = 0 /\ right' = 1
Can(A) == ENABLED A
CanSplit == Can(Split)
====`;

function check(units: string, cfg: string): Promise<CheckResult> {
  const M = `---- MODULE M ----\nEXTENDS Integers\nVARIABLES x, y\nvars == <<x, y>>\n${units}\n====`;
  return checkModel(writeModel('M', { M, Pair }, cfg));
}

const idle = String.raw`Init == x = 0 /\ y = 0  Next == UNCHANGED vars`;
const holds = { verdict: 'holds' };
const violates = (name: string): object => ({ verdict: 'violated', violation: { name } });

it.each([
  ['I!CanSplit', holds],
  ['I!Can(I!Split)', violates('Inv')],
])('substitutes into an argument of ENABLED only outside the instance: %s', async (formula, expected) => {
  const units = `${idle}  I == INSTANCE Pair WITH left <- x, right <- x  Inv == ${formula}`;
  expect(await check(units, 'INIT Init NEXT Next INVARIANT Inv')).toMatchObject(expected);
});

it.each([String.raw`UNCHANGED y /\ (Borrow \cdot Record)`, String.raw`(Borrow \cdot Record) /\ UNCHANGED y`])(
  'does not apply a conjunct to the intermediate state of %s',
  async (next) => {
    const units = String.raw`Init == x = 0 /\ y = 0
Borrow == x' = x /\ y' = 5
Record == x' = y
Next == ${next}
Untouched == x = 0
Enabled == ENABLED Next`;
    expect(await check(units, 'INIT Init NEXT Next INVARIANT Enabled')).toMatchObject(holds);
    expect(await check(units, 'INIT Init NEXT Next INVARIANT Untouched')).toMatchObject({
      ...violates('Untouched'),
      counterexample: { steps: [{}, { state: { x: 5, y: 0 } }] },
    });
  },
);

it.each([
  ['x > 0', 'holds'],
  ['x = 0', 'inconclusive'],
])('needs the right side of %s ~> Q only if the left side can be true', async (left, verdict) => {
  const units = `${idle}  Live == ${left} ~> <<TRUE>>[x]`;
  expect(await check(units, 'INIT Init NEXT Next PROPERTY Live')).toMatchObject({ verdict });
});

it.each([
  [String.raw`Client \in x`, 'holds'],
  ['Client # Server', 'inconclusive'],
])('keeps differently typed model values in a set, but does not equate them: %s', async (test, verdict) => {
  const units = String.raw`CONSTANTS Client, Server
Init == x = {Client, Server} /\ y = 0  Next == UNCHANGED vars  Inv == ${test}`;
  const cfg = 'CONSTANTS Client = c_1 Server = s_1 INIT Init NEXT Next INVARIANT Inv';
  expect(await check(units, cfg)).toMatchObject({ verdict });
});

describe('a constant operator without a definition', () => {
  const units = `CONSTANT Cost(_)  ${idle}  Cheap == x = 0 \\/ Cost(x) < 3`;

  it('is accepted if the model does not use it', async () => {
    expect(await check(units, 'INIT Init NEXT Next')).toMatchObject(holds);
  });

  it('is rejected before the search if the model mentions it, even where it would not be evaluated', async () => {
    await expect(check(units, 'INIT Init NEXT Next INVARIANT Cheap')).rejects.toThrow(/Cost/);
  });
});

it.each([
  ['<>(x = 2)', holds],
  ['<>(x = 3)', violates('Live')],
])('checks %s under the fairness of an action that assigns part of its subscript', async (live, expected) => {
  const units = String.raw`Init == x = 0 /\ y = 0
Count == x < 2 /\ x' = x + 1
Spec == Init /\ [][Count /\ y' = y]_vars /\ WF_vars(Count)
Live == ${live}`;
  expect(await check(units, 'SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE')).toMatchObject(expected);
});
