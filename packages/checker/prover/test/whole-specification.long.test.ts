import { expect, test } from 'vitest';
import { moduleFile, proveFiles } from './support.js';

const dial = String.raw`VARIABLE n
Next == n' = IF n < 3 THEN n + 1 ELSE 0
Spec == n = 0 /\ [][Next]_n /\ WF_n(Next)
Top == 3
Typed == n \in 0..3`;

test('proves the theorems of an extended module, with the lemmas of the root', async () => {
  const { theorems, unchecked } = await proveFiles({
    'M.tla': '---- MODULE M ----\nEXTENDS Base\nTHEOREM Lemma == Spec => []Typed\n====',
    ...moduleFile('Base', `${dial}\nTHEOREM True == Spec => [](n # 9)\nTHEOREM Spec => [](n < 3)`),
  });
  expect(theorems).toMatchObject([
    { name: 'Lemma', outcome: 'proved' },
    { name: 'True', outcome: 'proved', using: ['Typed'] },
    { name: expect.stringMatching(/^Base!line/), outcome: 'failed' },
  ]);
  expect(unchecked).toEqual([]);
});

test.each([
  ['', ['failed', 'not attempted', 'failed', 'failed', 'failed', 'not attempted', 'failed', 'not attempted']],
  // With another Top, these are not the module's theorems.
  ['CONSTANT Top = 4', Array.from({ length: 8 }, () => 'not attempted')],
])('the model of the cfg file refutes liveness, with "%s"', async (constants, expected) => {
  const body = String.raw`${dial}
Unfair == n = 0 /\ [][Next]_n
Named == Spec => /\ <>(n = 2)
                 /\ n = 1 ~> n = 5
THEOREM Spec => <>(n = 4)
THEOREM Spec => []<>(n = Top)
THEOREM Unfair => <>(n = 1)
THEOREM Named
Reaches(S, k) == S => <>(n = k)
THEOREM Reaches(Spec, 4)
THEOREM Unfair => (WF_n(Next) => <>(n = 1))
THEOREM ASSUME NEW k \in {1, 4}, Spec PROVE <>(n = k)
THEOREM ASSUME NEW k \in {1, 4}, k < 2 PROVE Spec => <>(n = k)`;
  const { theorems } = await proveFiles({
    ...moduleFile('M', body),
    'M.cfg': `${constants} SPECIFICATION Spec`,
  });
  expect(theorems.map(({ outcome }) => outcome)).toEqual(expected);
});

test('Seq({}) is finite', async () => {
  const body =
    'THEOREM IsFiniteSet(Seq(1..0))\nTHEOREM ~IsFiniteSet(Seq(1..0))\nTHEOREM IsFiniteSet(Seq({1}))';
  const { theorems } = await proveFiles(moduleFile('M', body));
  expect(theorems.map(({ outcome }) => outcome === 'proved')).toEqual([true, false, false]);
});

test('a primed @ is the entry in the next state', async () => {
  const body = String.raw`VARIABLES n, g
Spec == n = 0 /\ g = [a |-> 0] /\ [][n' = n + 1 /\ g' = [[a |-> n] EXCEPT !.a = @']]_<<n, g>>
THEOREM Spec => [](n \in Nat /\ g = [a |-> n])`;
  expect((await proveFiles(moduleFile('M', body))).theorems).toMatchObject([{ outcome: 'proved' }]);
});
