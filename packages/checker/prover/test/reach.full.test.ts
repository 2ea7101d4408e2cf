// Sums, [](P => []Q) and finite unions. The modules have no cfg file, so only the proof itself can reject a theorem.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { falseSums } from './generate-sums.js';
import { createPicker, type Files, moduleFile, proveFiles, runs } from './support.js';

const withFolds = (body: string): Files => ({
  'M.tla': `---- MODULE M ----\nEXTENDS Integers, FiniteSets, FiniteSetsExt\n${body}\n====\n`,
});

/** Checks that exactly the theorems whose names start with `True` are proved. */
async function expectOutcomes(files: Files): Promise<void> {
  const { theorems } = await proveFiles(files);
  expect(theorems.length).toBeGreaterThan(0);
  const wrong = theorems.filter(({ name, outcome }) =>
    name.startsWith('True') ? outcome !== 'proved' : outcome !== 'failed' && outcome !== 'unknown',
  );
  expect(wrong).toEqual([]);
}

test('no generated false theorem about folds is proved', async () =>
  expectOutcomes(
    withFolds(
      falseSums(await createPicker(), runs(12))
        .map(({ text }) => text)
        .join('\n'),
    ),
  ));

test('sums are proved only over finite sets', () =>
  expectOutcomes(
    withFolds(String.raw`CONSTANTS Account, N
ASSUME N \in Nat
VARIABLE b
TypeOK == b \in [Account -> Nat]
Spec == TypeOK /\ [][\E p \in Account : b' = [b EXCEPT ![p] = @ + 1]]_b
Positive == {n \in Nat : n > 0}
THEOREM Infinite == SumSet(Positive) >= 0
THEOREM InfiniteStep == SumSet(Positive) = SumSet(Positive \ {1}) + 1
THEOREM Boxes == MapThenSumSet(LAMBDA s : 1, {{1}, {1} \cup {}}) # 1
THEOREM OutsideDomain == SumFunctionOnSet(<<1>>, 1..2) >= 1
THEOREM Negative == MapThenSumSet(LAMBDA i : i - 2, 1..N) >= 0
THEOREM Constant == Spec => [][SumFunction(b)' = SumFunction(b)]_b
THEOREM TrueStep == Spec => [][SumFunction(b)' = SumFunction(b) + 1]_b
THEOREM TrueBound == Spec => [](\A p \in Account : b[p] <= SumFunction(b))
THEOREM TrueSplit == \A k \in 0..N : SumSet(1..N) = SumSet(1..k) + SumSet(k + 1..N)`),
  ));

test('a fold is recognized by its definition, and not by its name', async () => {
  const folds = readFileSync(new URL('../../compiler/library/Folds.tla', import.meta.url), 'utf8');
  const claim = (name: string, choose = String.raw`CHOOSE x \in s : TRUE`): string =>
    `THEOREM ${name} == MapThenFoldSet(+, 0, LAMBDA i : i, LAMBDA s : ${choose}, {1}) = 1`;
  const using = (text: string, body: string): Files => ({
    'M.tla': `---- MODULE M ----\nEXTENDS Integers, Folds\n${body}\n====\n`,
    'Folds.tla': text,
  });
  await expectOutcomes(using(folds, `${claim('Outside', '2')}\n${claim('True')}`));
  await expectOutcomes(using(folds.replace('op(f(x), folded', 'op(base, folded'), claim('Edited')));
  await expectOutcomes(
    moduleFile('M', 'FoldSet(op(_, _), base, S) == base\nTHEOREM Redefined == FoldSet(+, 0, {1}) = 1'),
  );
});

describe.each([
  ['FiniteSetsExt', 'FoldSet', 'S', 'x', '{1}'],
  ['Functions', 'FoldFunctionOnSet', 'f, S', 'f[x]', '<<1>>, {1}'],
])("the user's copy of %s", (module, fold, parameters, operand, operands) => {
  const standard = String.raw`MapThenFoldSet(op, base, LAMBDA x : ${operand}, LAMBDA s : CHOOSE x \in s : TRUE, S)`;
  const copy = (body: string): string =>
    `---- MODULE ${module} ----\nLOCAL INSTANCE Folds\n${fold}(op(_, _), base, ${parameters}) == ${body}\n====\n`;
  const root = (header: string): Files => ({
    'M.tla': `---- MODULE M ----\nEXTENDS Integers\n${header}INSTANCE ${module}\nTHEOREM ${fold}(+, 0, ${operands}) = 1\n====\n`,
  });
  const using = (body: string): Files => ({ ...root(''), [`${module}.tla`]: copy(body) });

  test('is used if it has the standard definition', async () => {
    expect(await proveFiles(using(standard))).toMatchObject({ verdict: 'proved', warnings: [] });
  });

  test.each<[string, Files]>([
    ['its fold is replaced', using('base')],
    ['an argument is edited', using(standard.replace(`: ${operand},`, ': base,'))],
    ['it is nested', root(copy('base'))],
    [
      'Folds is edited',
      {
        ...using(standard),
        'Folds.tla':
          '---- MODULE Folds ----\nMapThenFoldSet(op(_, _), base, f(_), pick(_), S) == base\n====\n',
      },
    ],
  ])('leaves a theorem unknown if %s', async (_, files) => {
    expect((await proveFiles(files)).theorems).toMatchObject([
      { outcome: 'unknown', reason: expect.stringContaining(`${fold} with a definition other than`) },
    ]);
  });
});

test('the value of a function witness at <<>> is not independent of its other values', () =>
  expectOutcomes(
    moduleFile('M', String.raw`THEOREM OutsideRange == \E f \in [Seq({1}) -> {1}] : f[<<>>] = 2`),
  ));

test('a finite range of integers does not refute that a function exists', () =>
  expectOutcomes(
    moduleFile('M', String.raw`THEOREM True == \E f \in [Nat -> Nat] : \A i \in Nat : f[i] > i`),
  ));

test('[](P => []Q) needs Q in all later states', () =>
  expectOutcomes(
    moduleFile(
      'M',
      String.raw`VARIABLE x
TypeOK == x \in 0..5
Spec == x = 0 /\ [][x < 5 /\ x' = x + 1]_x
THEOREM NotNow == Spec => [](x = 1 => [](x > 1))
THEOREM NotNext == Spec => [](x = 1 => [](x = 1))
THEOREM NotLater == Spec => [](x = 1 => [](x < 4))
THEOREM MixedSteps == Spec => [](x \in {1, 2} => [](x \in 1..3))
THEOREM VariableBound == Spec => [](\A v \in {x} : x = v => [](x = v))
THEOREM TrueStable == Spec => [](x > 2 => [](x > 2))
THEOREM TrueWeaker == Spec => \A k \in 1..3 : [](x = k => [](x >= k))
THEOREM TrueStableP == Spec => [](x > 3 => [](x # 1))`,
    ),
  ));

const room = (staff: string): Files =>
  moduleFile(
    'Room',
    String.raw`CONSTANTS Staff, Guests
VARIABLE inside
TypeOK == inside \subseteq ${staff} \cup Guests
Init == inside = {}
Next == \E p \in ${staff} \cup Guests : Cardinality(inside) < 10 /\ inside' = inside \cup {p} /\ Cardinality(inside') > 0`,
  );

test('the constants of a union are assumed to be finite', async () => {
  expect((await proveFiles(room('Staff'), { invariants: ['TypeOK'] })).theorems).toMatchObject([
    { outcome: 'proved', assuming: ['IsFiniteSet(Staff)', 'IsFiniteSet(Guests)'] },
  ]);
});

test('an unknown result has a location in the module, and a remedy', async () => {
  expect((await proveFiles(room('Nat'), { invariants: ['TypeOK'] })).theorems).toMatchObject([
    {
      outcome: 'unknown',
      reason: expect.stringContaining('IsFiniteSet'),
      at: { file: expect.stringMatching(/Room\.tla$/), line: 7 },
    },
  ]);
});

test('a specification may take its action as an argument', () =>
  expectOutcomes(
    moduleFile(
      'M',
      String.raw`VARIABLE x
SpecOf(Action) == x = 0 /\ [][Action]_x
THEOREM True == SpecOf(x' = (x + 1) % 3) => [](x \in 0..2)`,
    ),
  ));
