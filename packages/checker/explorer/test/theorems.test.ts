import { expect, it } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;

/** The theorems are in an extended module. With 1,681 states, the last ones are beyond the trial of a claim. */
function check(theorems: string, cfg = 'SPECIFICATION Spec', options: CheckModelOptions = {}) {
  const Grid = raw`---- MODULE Grid ----
EXTENDS Naturals, Sequences, TLC
CONSTANT N
VARIABLES x, y
vars == <<x, y>>
None == CHOOSE v : v \notin Nat
Step == 1
Unused == 0
Init == x = 0 /\ y = 0
Right == x < N /\ x' = x + Step /\ y' = y
Next == Right \/ (y < N /\ y' = y + 1 /\ x' = x)
Spec == Init /\ [][Next]_vars
Fair == Spec /\ WF_vars(Next)
Rare == <<x, y>> # <<39, 2>>
${theorems}
====`;
  const M = raw`---- MODULE M ----
EXTENDS Grid
G == INSTANCE Grid
Instance == G!Spec
Two == 2
Small == 0..3
Elsewhere == x = 1 /\ y = 0
Guarded == x = 50 => Rare
Slower == Next /\ x' >= x
====`;
  return checkModel(writeModel('M', { M, Grid }, `CONSTANT N = 40 CHECK_DEADLOCK FALSE ${cfg}`), options);
}

it.each<[string, string?, CheckModelOptions?]>([
  ['THEOREM Spec => []Rare'],
  ['THEOREM Spec => []Rare', 'INIT Init NEXT Next'],
  ['THEOREM Spec => []Rare', 'INIT Init NEXT Slower'],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Fair'],
  ['THEOREM Fair => []Rare'],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Spec INVARIANT Guarded'],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Spec CONSTANT Unused <- Two'],
  [raw`THEOREM Spec => [](x # None /\ Rare)`, 'SPECIFICATION Spec CONSTANT None = None'],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Spec', { workers: 2 }],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Spec', { memoize: false }],
  [raw`LEMMA Both == Spec => [](x >= 0) /\ []Rare /\ <>(x = 50)`],
  ['Always == []Rare THEOREM Spec => Always'],
  ['Claim == Spec => []Rare THEOREM Claim'],
  [raw`THEOREM Init /\ [][Next]_vars => []Rare`],
  ['THEOREM N > 1 => (Spec => []Rare)'],
  ['THEOREM ASSUME N > 1 PROVE Spec => []Rare'],
  [raw`THEOREM ASSUME NEW k \in 1..2 PROVE Spec => []Rare`],
  [raw`THEOREM ASSUME N > 1, NEW k \in 1..2, NEW j \in 0..k, Spec PROVE []Rare`],
  [raw`THEOREM N > 1 => \A k \in 1..2 : Spec => []Rare`],
  [raw`THEOREM Spec => [](x \in Seq(Nat) /\ Rare)`],
  [raw`Inv == (\A n : n = x) /\ Rare THEOREM Spec => []Inv`],
])('finds the counterexample of %s with %s %j', async (...model) => {
  const { violation, counterexample, warnings } = await check(...model);
  expect(violation).toEqual({ kind: 'invariant', name: 'Rare' });
  expect(counterexample?.steps.at(-1)?.state).toEqual({ x: 39, y: 2 });
  expect(counterexample?.falseConditions).toMatchObject([{ line: 14 }]);
  expect(warnings).toContainEqual(expect.stringMatching(/theorem on line 15 of .*Grid.tla claims/));
});

it('continues with the next claim', async () => {
  const { violations } = await check(raw`THEOREM Spec => [](Rare /\ y < 9)`, undefined, {
    continueAfterViolation: true,
  });
  expect(violations?.map(({ violation }) => violation.name)).toEqual(['y < 9', 'Rare']);
});

it.each([
  [raw`THEOREM \A i \in 38..39 : Spec => [](x # i)`, undefined, '(x # i)'],
  [raw`THEOREM ASSUME NEW i \in 38..39 PROVE Spec => [](x # i)`, undefined, '(x # i)'],
  [raw`THEOREM ASSUME NEW i \in 38..42, i < N PROVE Spec => [](x # i)`, undefined, '(x # i)'],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Instance', 'G!Rare'],
])('finds the violation of %s with %s', async (theorem, cfg, name) => {
  expect((await check(theorem, cfg)).violation).toEqual({ kind: 'invariant', name });
});

it('checks a claim on random walks', async () => {
  const { violation } = await check('THEOREM Spec => [](x < 9)', undefined, { simulate: { walks: 3 } });
  expect(violation).toEqual({ kind: 'invariant', name: '(x < 9)' });
});

it.each<[string, string?, CheckModelOptions?]>([
  ['THEOREM Spec => [](x <= N)'],
  [raw`Trivial == TRUE THEOREM Spec => []Trivial /\ [](x = x)`],
  ['THEOREM N > 50 => (Spec => []Rare)'],
  ['THEOREM ASSUME N > 50 PROVE Spec => []Rare'],
  [raw`THEOREM ASSUME NEW i \in 41..42 PROVE Spec => [](x # i)`],
  [raw`THEOREM ASSUME NEW i \in 38..42, i > N PROVE Spec => [](x # i)`],
  [raw`THEOREM ASSUME NEW i \in Nat, NEW j, Rare, Next PROVE Rare' /\ i = j`],
  [raw`THEOREM Spec /\ [](y = 0) => []Rare`],
  [raw`THEOREM Init /\ [][Right]_vars => []Rare`],
  ['THEOREM Spec => [](x + y > 0 => y > 0)', 'INIT Elsewhere NEXT Next'],
  ['THEOREM Spec => []Rare', 'SPECIFICATION Spec', { check: { invariants: false } }],
])('has no objection to %s with %s %j', async (...model) => {
  expect(await check(...model)).toMatchObject({ verdict: 'holds', warnings: [] });
});

it.each([
  ['THEOREM Spec => [](x < N + Step)', 'SPECIFICATION Spec CONSTANT Step <- Two', 'replaces Step'],
  [raw`THEOREM Spec => [](x \in Nat)`, 'SPECIFICATION Spec CONSTANT Nat <- Small', 'replaces Nat'],
  ['THEOREM Spec => [](Unused = 0)', 'SPECIFICATION Spec CONSTANT Unused = u', 'replaces Unused'],
  [raw`Live == Spec /\ <>[](y = 0) THEOREM Live => []Rare`, 'SPECIFICATION Live', 'may exclude states'],
  [raw`THEOREM Spec => [](\A n \in Nat : n + x >= n)`, undefined, 'infinite set'],
  [raw`THEOREM Spec => [](\A n : n = x => n >= 0)`, undefined, 'cannot be evaluated'],
  [raw`THEOREM Spec => [](Rare \/ x[1] = 0)`, undefined, 'cannot be evaluated'],
  [raw`THEOREM Spec => [](\A a, b, c \in 0..9999 : a + b + c + x >= 0)`, undefined, 'too much work'],
  ['THEOREM Spec => []PrintT(x)', undefined, 'side effects'],
])('lists %s with %s as not checked', async (theorem, cfg, reason) => {
  expect(await check(theorem, cfg)).toMatchObject({
    verdict: 'holds',
    warnings: [expect.stringMatching(`^not checked: the theorem on line 15 .*${reason}`)],
  });
});
