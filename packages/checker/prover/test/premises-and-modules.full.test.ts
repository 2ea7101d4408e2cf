import { expect, test } from 'vitest';
import { splitTheorem } from '../dist/proof/claim.js';
import { moduleFile, proveFiles, sourceOf } from './support.js';

const counter = String.raw`VARIABLE x
Add(k) == x' = x + k
Jump == x = 1 /\ x' = 9
Next == (\E k \in {1, 2} : Add(k)) \/ \E j \in 0..x : Add(j)
Spec == x = 0 /\ [][Next]_x`;

test.each([
  ['WF_x(Next)', true],
  [String.raw`\A i \in 1..2 : SF_x(Add(i)) /\ WF_x(x > 0 /\ Add(3 - i))`, true],
  [String.raw`WF_x(Add(1) \/ \E i \in {2} : Add(i))`, true],
  [String.raw`WF_x(\E j \in 0..x : Add(j))`, true],
  [String.raw`\A i \in 1..3 : WF_x(Add(i))`, false],
  [String.raw`WF_x(Add(1) \/ Jump)`, false],
  ['<>(x = 1)', false],
  ['(x = 2 ~> x = 1)', false],
])('the premise %s is known to be machine closed: %s', async (premise, expected) => {
  const { theory } = await sourceOf(
    moduleFile('M', `${counter}\nTHEOREM Spec /\\ (${premise}) => [](x < 2)`),
  );
  const [claim] = theory.theorems.flatMap(({ lower }) => splitTheorem(theory, lower()));
  if (claim?.kind !== 'safety') throw new Error('expected a safety claim');
  const { unusedPremises, next } = claim.system;
  expect(unusedPremises.every((part) => theory.isMachineClosed(part, next, []))).toBe(expected);
});

test('only a behaviour that the premises allow refutes a theorem', async () => {
  const body = String.raw`CONSTANT S VARIABLE x
End(s) == x = 0 /\ x' \in {1, 2}
Spec == x = 0 /\ [][\E s \in S : End(s)]_x
THEOREM Spec => (<>(x = 1) => [](x # 2))
THEOREM Spec /\ WF_x(x = 2 /\ x' = 0) => [](x # 2)
THEOREM Spec /\ (\A s \in S : WF_x(End(s))) => [](x # 2)`;
  const { theorems } = await proveFiles(moduleFile('M', body));
  expect(theorems.map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown', 'failed']);
});

test('lists the theorems and the unproved assumptions of other modules, and a state predicate', async () => {
  const { verdict, unchecked } = await proveFiles({
    ...moduleFile(
      'M',
      String.raw`CONSTANT N ASSUME N \in Int VARIABLE x
Spec == x = 0 /\ [][FALSE]_x
Bad == INSTANCE Mid WITH J <- N
Good(p) == INSTANCE Mid WITH J <- 1
Direct == INSTANCE Abs WITH K <- N
THEOREM Spec => Bad!A!Spec /\ Good(0)!A!Spec
THEOREM N > 0 => (Spec => Direct!Spec)
THEOREM Start == Spec => x = 0`,
    ),
    ...moduleFile('Mid', 'CONSTANT J VARIABLE x A == INSTANCE Abs WITH K <- J'),
    ...moduleFile(
      'Abs',
      String.raw`CONSTANT K ASSUME Positive == K > 0 VARIABLE x
Spec == x = 0 /\ [][x' = x + K]_x
THEOREM Small == Spec => [](x < 2)`,
    ),
  });
  expect(verdict).toBe('unknown');
  expect(unchecked).toMatchObject([
    { name: 'Start of M', waiver: 'initial-states-only', reason: expect.stringContaining('M.tla:10') },
    { name: 'the theorem Small of Abs', status: 'waived' },
    { name: 'Bad!A!Positive (Abs.tla)', status: 'waived' },
    { waiver: 'no-steps' },
  ]);
});

const instance = moduleFile(
  'Abs',
  String.raw`CONSTANT K ASSUME K > 0 VARIABLE x
Init == x = 0
Spec == Init /\ [][x' = x + K]_x
Natural == x >= 0`,
);

const withUnits = (units: string) => ({
  ...moduleFile(
    'M',
    String.raw`VARIABLE x
Up == x' = x + 1
Stuck == x' = x /\ x' = x + 1
Spec == x = 0 /\ [][Up]_x
${units}`,
  ),
  ...instance,
});

test.for([
  ['I == INSTANCE Abs WITH K <- 0 THEOREM Spec => []I!Natural', 'failed'],
  ['I == INSTANCE Abs WITH K <- 0 THEOREM Spec => [](x >= 0)', 'proved'],
  ['I(k) == INSTANCE Abs WITH K <- k THEOREM Spec => []I(1)!Natural', 'proved'],
  ['I == INSTANCE Abs WITH K <- 1 THEOREM Spec => I!Init', 'proved'],
  ['I == INSTANCE Abs WITH K <- 1 THEOREM Spec => I!Natural', 'unknown'],
] as const)('%s is %s', async ([units, verdict]) => {
  expect(await proveFiles(withUnits(units))).toMatchObject({ verdict });
});

test.for([
  ['initial-states-only', 'Spec => x >= 0'],
  ['no-steps', String.raw`x = 0 /\ [][FALSE]_x => [](x >= 0)`],
  ['impossible-action', String.raw`x = 0 /\ [][Up \/ Stuck]_x => [](x \in Nat)`],
] as const)('the doubt %s is allowed by the option or the cfg file', async ([doubt, formula]) => {
  const files = withUnits(`THEOREM ${formula}`);
  const line = String.raw`\* synod: allow ${doubt}`;
  expect(await proveFiles(files)).toMatchObject({
    verdict: 'unknown',
    message: expect.stringContaining(line),
  });
  expect(await proveFiles(files, { allow: [doubt] })).toMatchObject({ verdict: 'proved' });
  expect(await proveFiles({ ...files, 'M.cfg': line })).toMatchObject({ verdict: 'proved' });
});

test('warns about an allowance that a correct proof does not need', async () => {
  const files = withUnits(String.raw`THEOREM Spec => [](x \in Nat)`);
  expect(await proveFiles(files, { allow: ['no-steps'] })).toMatchObject({
    verdict: 'proved',
    unchecked: [{ waiver: 'unused-allowance' }],
  });
});
