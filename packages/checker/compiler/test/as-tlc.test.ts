import { describe, expect, it } from 'vitest';
import { told } from './differential/answer.js';
import { answersOf } from './differential/engines.js';

/** The answers, in a line each. */
async function said(expressions: readonly string[]): Promise<readonly string[]> {
  return (await answersOf(expressions)).map((answer) => told(answer).replace(/ \(.*/su, ''));
}

// All of these answers are TLC's, unless it is said that they are not.
describe('a set that is not listed', () => {
  const endless = [
    'Nat',
    'STRING',
    'Seq({1})',
    '[{1} -> Nat]',
    '(SUBSET Nat)',
    '[f1 : Nat]',
    '({1} \\X Nat)',
    '{i \\in Nat : i < 3}',
    '(Nat \\union {-1})',
    '(Nat \\ {0})',
    '(Nat \\cap Int)',
  ];

  it.each(endless)('equals nothing: that of %s is an error', async (set) => {
    const asked = [`${set} = {0, 1, 2}`, `{0, 1, 2} = ${set}`, `${set} # {}`, `<<${set}>> = <<{1}>>`];
    expect(await said(asked)).toEqual(asked.map(() => 'error: not enumerable'));
  });

  it('is finite, or not, or nobody knows', async () => {
    const sets = ['Nat', '(Nat \\ {0})', '(SUBSET (1..40))', '{i \\in Nat : i < 3}', '(Nat \\ Nat)'];
    expect(await said(sets.map((set) => `IsFiniteSet(${set})`))).toEqual([
      'FALSE',
      'FALSE',
      'TRUE',
      'error: unknown',
      'error: unknown',
    ]);
  });

  it('has elements all the same, and is part of others', async () => {
    const asked = [
      '2 \\in {i \\in Nat : i < 3}',
      '{1, 2} \\subseteq {i \\in Nat : i < 3}',
      '{1, 7} \\in SUBSET {i \\in Nat : i < 3}',
      'Nat = Nat',
      'Nat = Int',
    ];
    expect(await said(asked)).toEqual(['TRUE', 'TRUE', 'FALSE', 'TRUE', 'FALSE']);
  });
});

describe('what is not asked for is not evaluated', () => {
  const mixed = '([f1 : 1..2] \\union [f2 : {TRUE}])';

  it('the condition of a set, for its other elements', async () => {
    const set = `{r \\in ${mixed} : r.f1 > 1}`;
    const asked = [
      `[f1 |-> 2] \\in ${set}`,
      `[f1 |-> 1] \\in ${set}`,
      `LET S == ${set} IN [f1 |-> 2] \\in S /\\ [f1 |-> 1] \\notin S`,
      `{[f1 |-> 2]} \\in SUBSET ${set}`,
      `[f2 |-> TRUE] \\in ${set}`,
      `Cardinality(${set})`,
      `LET S == ${set} IN [f2 |-> TRUE] \\in S`,
      `<<1>> \\in {f \\in [1..40 -> 1..3] : f[2] = 1}`,
      'LET S == {Q \\in SUBSET (1..40) : 3 \\in Q} IN {1, 3} \\in S /\\ {1} \\notin S',
      `LET S == {f \\in [1..40 -> 1..3] : f[2] = 1} IN [i \\in 1..40 |-> 1] \\in S /\\ [i \\in 1..40 |-> 2] \\notin S`,
    ];
    expect(await said(asked)).toEqual([
      'TRUE',
      'FALSE',
      'TRUE',
      'TRUE',
      'error: outside domain',
      'error: outside domain',
      'error: outside domain',
      'FALSE',
      'TRUE',
      'TRUE',
    ]);
  });

  it('but all of a listed set is', async () => {
    const listed = '{[f1 |-> 1], [f1 |-> 2], [f2 |-> TRUE]}';
    const asked = [
      `[f1 |-> 2] \\in {r \\in ${listed} : r.f1 > 1}`,
      `LET S == {r \\in ${listed} \\union {} : r.f1 > 1} IN [f1 |-> 2] \\in S`,
      `LET In(S) == [f1 |-> 2] \\in {r \\in S : r.f1 > 1} IN In(${listed})`,
      `LET Of(S) == {r \\in S : r.f1 > 1} IN [f1 |-> 2] \\in Of(${listed})`,
      `[f1 |-> 2] \\in {r \\in UNION {${listed}, {}} : r.f1 > 1}`,
      '2 \\in {i \\in 1..3 : i = 2 \\/ Head(<<>>) = i}',
    ];
    expect(await said(asked)).toEqual([...Array(5).fill('error: outside domain'), 'error: sequence']);
  });

  it('a function, where it is not applied', async () => {
    const f = '[i \\in 1..3 |-> IF i = 2 THEN 1 + "a" ELSE i]';
    const asked = [`LET f == ${f} IN f[1] + f[3]`, `LET f == ${f} IN f[2]`, `${f} = <<1, 2, 3>>`];
    expect(await said(asked)).toEqual(['4', 'error: operand', 'error: operand']);
  });
});

it('writes an interval as one', async () => {
  const asked = ['ToString(1..3)', 'ToString({1, 2, 3})', 'ToString(2..2)', 'ToString(1..0)'];
  expect(await said(asked)).toEqual(['"1..3"', '"{1, 2, 3}"', '"2..2"', '"{}"']);
});
