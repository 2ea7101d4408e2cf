import { describe, expect, it } from 'vitest';
import { compilerResults } from './differential/compiler-results.js';
import { formatResult } from './differential/result.js';

/** The result of each expression, on one line. */
async function resultLines(expressions: readonly string[]): Promise<readonly string[]> {
  return (await compilerResults(expressions)).map((result) => formatResult(result).replace(/ \(.*/su, ''));
}

// The expected results are TLC's, unless noted otherwise.
describe('a lazy set', () => {
  const infinite = [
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

  it.each(infinite)('cannot be compared if it may be infinite: %s', async (set) => {
    const expressions = [`${set} = {0, 1, 2}`, `{0, 1, 2} = ${set}`, `${set} # {}`, `<<${set}>> = <<{1}>>`];
    expect(await resultLines(expressions)).toEqual(expressions.map(() => 'error: not enumerable'));
  });

  it('is finite, infinite, or of unknown size', async () => {
    const sets = ['Nat', '(Nat \\ {0})', '(SUBSET (1..40))', '{i \\in Nat : i < 3}', '(Nat \\ Nat)'];
    expect(await resultLines(sets.map((set) => `IsFiniteSet(${set})`))).toEqual([
      'FALSE',
      'FALSE',
      'TRUE',
      'error: unknown',
      'error: unknown',
    ]);
  });

  it('supports membership and subset tests', async () => {
    const expressions = [
      '2 \\in {i \\in Nat : i < 3}',
      '{1, 2} \\subseteq {i \\in Nat : i < 3}',
      '{1, 7} \\in SUBSET {i \\in Nat : i < 3}',
      'Nat = Nat',
      'Nat = Int',
    ];
    expect(await resultLines(expressions)).toEqual(['TRUE', 'TRUE', 'FALSE', 'TRUE', 'FALSE']);
  });
});

describe('lazy evaluation', () => {
  const mixed = '([f1 : 1..2] \\union [f2 : {TRUE}])';

  it('applies the filter of a lazy set only to the tested element', async () => {
    const set = `{r \\in ${mixed} : r.f1 > 1}`;
    const expressions = [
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
    expect(await resultLines(expressions)).toEqual([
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

  it('applies the filter of an enumerated set to every element', async () => {
    const enumerated = '{[f1 |-> 1], [f1 |-> 2], [f2 |-> TRUE]}';
    const expressions = [
      `[f1 |-> 2] \\in {r \\in ${enumerated} : r.f1 > 1}`,
      `LET S == {r \\in ${enumerated} \\union {} : r.f1 > 1} IN [f1 |-> 2] \\in S`,
      `LET In(S) == [f1 |-> 2] \\in {r \\in S : r.f1 > 1} IN In(${enumerated})`,
      `LET Of(S) == {r \\in S : r.f1 > 1} IN [f1 |-> 2] \\in Of(${enumerated})`,
      `[f1 |-> 2] \\in {r \\in UNION {${enumerated}, {}} : r.f1 > 1}`,
      '2 \\in {i \\in 1..3 : i = 2 \\/ Head(<<>>) = i}',
    ];
    expect(await resultLines(expressions)).toEqual([
      ...Array(5).fill('error: outside domain'),
      'error: sequence',
    ]);
  });

  it('evaluates a function only where it is applied', async () => {
    const f = '[i \\in 1..3 |-> IF i = 2 THEN 1 + "a" ELSE i]';
    const expressions = [`LET f == ${f} IN f[1] + f[3]`, `LET f == ${f} IN f[2]`, `${f} = <<1, 2, 3>>`];
    expect(await resultLines(expressions)).toEqual(['4', 'error: operand', 'error: operand']);
  });
});

it('ToString prints an interval as a..b', async () => {
  const expressions = ['ToString(1..3)', 'ToString({1, 2, 3})', 'ToString(2..2)', 'ToString(1..0)'];
  expect(await resultLines(expressions)).toEqual(['"1..3"', '"{1, 2, 3}"', '"2..2"', '"{}"']);
});
