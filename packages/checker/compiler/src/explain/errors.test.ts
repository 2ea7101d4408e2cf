import { EvaluationError, InputError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { moduleOf, valuesOf } from '../../test/support.js';

/** The error that a promise rejects with. */
async function errorOf(promise: Promise<unknown>): Promise<unknown> {
  try {
    await promise;
  } catch (error) {
    return error;
  }
  throw new Error('expected an error');
}

// TLC 2.18 also fails on each of these.
const failing = [
  'y[3]',
  '[a |-> 1].b',
  '1 + TRUE',
  '"a" < 1',
  '1 = "a"',
  'TRUE = 1',
  '<<>> = {}',
  '<<1>> = <<"a">>',
  '{1} = {"a"}',
  '{1, "a"}',
  '{{1}, <<1>>}',
  '1 \\in {"a"}',
  '<<1, 2>> \\in {<<"a", 2>>}',
  '{1} \\cup {"a"}',
  '1 /\\ TRUE',
  'IF 1 THEN 2 ELSE 3',
  'CASE x = 0 -> 1',
  'CHOOSE a \\in {1} : a = 2',
  '2 ^ (-1)',
  '7 % (-2)',
  '7 \\div 0',
  'Head(<<>>)',
  'SubSeq(<<1, 2, 3>>, 2, 5)',
  '{a \\in Nat : a < 3}',
  '\\E a \\in Nat : a = 3',
  'Nat \\cup {-1}',
  'Cardinality(Nat)',
  '\\A <<a, b>> \\in {<<1, 2, 3>>} : TRUE',
  "x' = 1",
  'UNCHANGED x',
  'SUBSET (1..40)',
  '2147483647 + 1',
  '0 ^ 0',
  '[<<1, 2>> EXCEPT !["a"] = 3]',
  '[a |-> 1] = <<1, 2>>',
  '{1} \\ {"a"}',
  '{a \\in Nat : a < 3} = {0, 1, 2}',
];

describe('an evaluation error', () => {
  it('has a source location', async () => {
    const errors = await valuesOf(failing);
    const locations = errors.map((error, index) => [
      failing[index],
      error instanceof EvaluationError && error.place.file === 'T.tla' && error.place.line,
    ]);
    // Each expression is on the line after its name.
    expect(locations).toEqual(failing.map((expression, index) => [expression, 7 + 2 * index]));
  });

  it('points to the subexpression that failed', async () => {
    expect(await valuesOf(['x + Len(y[5])'])).toMatchObject([
      {
        message:
          '5 is outside the domain of <<2, 3>>: the indices of a sequence start at 1 and end at `Len(s)`',
        place: { file: 'T.tla', line: 7, column: 11 },
      },
    ]);
  });

  it('is reported for infinite recursion', async () => {
    const errors = await valuesOf(['Down(1)'], undefined, 'RECURSIVE Down(_)\nDown(a) == Down(a - 1) + 1');
    expect(errors).toMatchObject([{ code: 'evaluation', place: { line: 6 } }]);
  });
});

const rejected: readonly (readonly [string, string, string])[] = [
  ['D == 1 +', 'tla-syntax', ''],
  ['D == a = b = c', 'tla-precedence', 'conflict between `=` and `=`'],
  ['D == TRUE /\\ FALSE \\/ TRUE', 'tla-precedence', 'conflict between `/\\` and `\\/`'],
  ['D == TRUE => TRUE => TRUE', 'tla-precedence', ''],
  ['D == {1} \\cup {2} \\cap {3}', 'tla-precedence', ''],
  ['D == 2 * -3', 'tla-precedence', ''],
  ['D == 1 + 2 % 3', 'tla-precedence', ''],
  ['D == 4 \\div 2 * 2', 'tla-precedence', ''],
  ['D == {1} \\cup {2} \\ {1}', 'tla-precedence', ''],
  ['D == nowhere', 'tla-unknown-name', '`nowhere` is not defined'],
  ['D == E!Op', 'tla-unknown-name', ''],
  ['D(a) == a\nE == D', 'tla-arity', '`D` expects 1 argument, got 0'],
  ['D == x(1)', 'tla-arity', ''],
  ['D == Len(y, y)', 'tla-arity', ''],
  ['D == 1\nD == 2', 'tla-duplicate', '`D` is declared or defined twice'],
];

describe('invalid or unsupported input', () => {
  it.each(rejected)('%s', async (units, code, message) => {
    const error = await errorOf(moduleOf(units));
    expect(error).toBeInstanceOf(InputError);
    expect(error).toMatchObject({ code, message: expect.stringContaining(message) });
    expect((error as InputError).place).toMatchObject({
      file: 'T.tla',
      line: expect.any(Number),
      column: expect.any(Number),
    });
  });

  it('is rejected only on evaluation if it is valid but unsupported TLA+', async () => {
    const constructs = [
      ['[]TRUE', '`[]TRUE`'],
      ['WF_x(TRUE)', '`WF_x(TRUE)`'],
      ['\\E a : a = 1', 'unbounded'],
      ['CHOOSE a : a = 1', 'unbounded CHOOSE'],
      ['\\EE a : a = 1', '\\EE'],
      ['1.5', 'a real number'],
      ['State!3', 'subexpression reference `State!3`'],
      ['State!1!1', 'subexpression reference `State!1!1`'],
      ['State!>>!1', 'subexpression reference `State!>>!1`'],
      ['State!label', 'subexpression reference `State!label`'],
    ] as const;
    const expressions = constructs.map(([expression]) => expression);
    const [state, ...errors] = await valuesOf(['State', ...expressions], undefined, 'State == x = 1');
    expect(state).toBe('TRUE');
    expect(errors).toMatchObject(
      constructs.map(([, construct], index) => ({
        code: 'tla-unsupported',
        message: expect.stringContaining(construct),
        place: { line: 9 + 2 * index },
      })),
    );
  });

  it('includes real numbers', async () => {
    const [sum, ...errors] = await valuesOf(['-1 + 2', '1 / 2', 'Infinity'], 'Reals, TLC');
    expect(sum).toBe('1');
    expect(errors).toMatchObject(
      ['/', 'Infinity'].map((name) => ({ message: `\`${name}\` is not supported` })),
    );
  });

  it('causes only the definitions that use it to be rejected', async () => {
    const units =
      'Bad == CHOOSE a : a = 1\nRECURSIVE Even(_), Odd(_)\nEven(n) == n = 0 \\/ Odd(n - 1)\nOdd(n) == n # 0 /\\ (Even(n - 1) \\/ Bad)';
    const [bad, ...others] = await valuesOf(['Bad = FALSE', 'Odd(1)', 'Even(1)', 'x'], undefined, units);
    expect([bad, ...others.slice(0, 2)]).toMatchObject(
      [1, 2, 3].map(() => ({ code: 'tla-unsupported', place: { line: 5 } })),
    );
    expect(others[2]).toBe('1');
  });
});
