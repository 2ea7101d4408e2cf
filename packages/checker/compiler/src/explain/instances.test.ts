import { key } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { moduleOf } from '../../test/support.js';

const counter = `---- MODULE Counter ----
EXTENDS Naturals
CONSTANT Step
VARIABLE count
LOCAL Hidden == 1
Up == count' = count + Step
Same == UNCHANGED count
Seen == <<count, Step>>
Plus(n) == count + n
====`;

const state = (x: number, y = 0): { x: number; y: number } => ({ x, y });

describe('INSTANCE', () => {
  it('applies the WITH substitutions in the current and the next state', async () => {
    const spec = await moduleOf('I == INSTANCE Counter WITH count <- x * 10, Step <- 10\nD == I!Plus(1)', {
      Counter: counter,
    });
    expect(key(spec.evaluate('I!Seen', state(2)))).toBe('<<20, 10>>');
    expect(spec.evaluate('D', state(2))).toBe(21);
    expect(spec.holds('I!Up', [], state(2), state(3))).toBe(true);
    expect(spec.holds('I!Up', [], state(2), state(4))).toBe(false);
    expect(spec.holds('I!Same', [], state(2), state(2, 1))).toBe(true);
    expect(spec.holds('I!Same', [], state(2), state(3))).toBe(false);
  });

  it('substitutes the symbol of the same name if WITH omits a parameter', async () => {
    const spec = await moduleOf('Step == 5\ncount == y + 1\nI == INSTANCE Counter', { Counter: counter });
    expect(key(spec.evaluate('I!Seen', state(0, 7)))).toBe('<<8, 5>>');
    expect(spec.holds('I!Up', [], state(0, 1), state(0, 6))).toBe(true);
  });

  it('imports the definitions if the instance is unnamed', async () => {
    const spec = await moduleOf('INSTANCE Counter WITH count <- x, Step <- 1', { Counter: counter });
    expect(spec.evaluate('Plus', state(2), [3])).toBe(5);
  });

  it('works through nested instances', async () => {
    const middle =
      '---- MODULE Middle ----\nVARIABLE z\nC == INSTANCE Counter WITH count <- z, Step <- 2\n====';
    const spec = await moduleOf('M == INSTANCE Middle WITH z <- x\nD == M!C!Plus(1)', {
      Counter: counter,
      Middle: middle,
    });
    expect(spec.evaluate('D', state(4))).toBe(5);
    expect(spec.holds('M!C!Up', [], state(4), state(6))).toBe(true);
  });

  it.each([
    ['I == INSTANCE Counter WITH Step <- 1', '`count` is not defined, but it is a variable of Counter'],
    ['I == INSTANCE Counter WITH count <- x, Step <- 1, other <- 2', '`other`'],
    ['I == INSTANCE Counter WITH count <- x, Step <- 1\nD == I!Hidden', '`Hidden`'],
    ['I == INSTANCE Nowhere', 'cannot find module Nowhere'],
  ])('rejects %s', async (units, message) => {
    await expect(moduleOf(units, { Counter: counter })).rejects.toThrow(message);
  });
});

describe('prime', () => {
  it('applies through parameters, LET and definitions', async () => {
    const spec = await moduleOf(`
Next(v) == v' = v + 1
Up == Next(x)
UpBy(n) == Next(x + n)
Twice == x * 2
Doubled == Twice' = 4
Let == LET a == x + 1 IN a' = 10
Both == (x + y)' = 10
Function == [i \\in {1} |-> x]'[1] = 9
f[i \\in Nat] == IF i = 0 THEN x ELSE f[i - 1] + x
Recursive == f[1] = 2 /\\ f'[1] = 18`);
    expect(spec.holds('Up', [], state(1), state(2))).toBe(true);
    expect(spec.holds('Up', [], state(1), state(3))).toBe(false);
    expect(spec.holds('UpBy', [4], state(1), state(2))).toBe(true);
    expect(spec.holds('Doubled', [], state(7), state(2))).toBe(true);
    expect(spec.holds('Let', [], state(1), state(9))).toBe(true);
    expect(spec.holds('Both', [], state(0), state(4, 6))).toBe(true);
    expect(spec.holds('Function', [], state(1), state(9))).toBe(true);
    expect(spec.holds('Recursive', [], state(1), state(9))).toBe(true);
  });

  it('does not reuse a cached value from another step', async () => {
    const spec = await moduleOf("Value == x + 1\nStep == Value' = Value + 1");
    for (const [from, to] of [
      [1, 2],
      [5, 6],
      [1, 3],
      [2, 3],
      [1, 2],
    ] as const) {
      expect(spec.holds('Step', [], state(from), state(to))).toBe(to === from + 1);
      expect(spec.evaluate('Value', state(to))).toBe(to + 1);
    }
  });

  it('does not reuse a definition that was cached in another state', async () => {
    const spec = await moduleOf('Part == x + 1\nWhole == Part * 10');
    expect(spec.evaluate('Part', state(1))).toBe(2);
    expect(spec.evaluate('Whole', state(1))).toBe(20);
    expect(spec.evaluate('Whole', state(2))).toBe(30);
  });

  it('[A]_v allows v to stay unchanged, and <<A>>_v does not', async () => {
    const spec = await moduleOf("A == y' = y + 1\nBox == [A]_y\nAngle == <<A>>_x");
    expect(spec.holds('Box', [], state(1, 1), state(2, 1))).toBe(true);
    expect(spec.holds('Box', [], state(1, 1), state(1, 2))).toBe(true);
    expect(spec.holds('Box', [], state(1, 1), state(1, 3))).toBe(false);
    expect(spec.holds('Angle', [], state(1, 1), state(1, 2))).toBe(false);
    expect(spec.holds('Angle', [], state(1, 1), state(2, 2))).toBe(true);
  });
});

const large = `---- MODULE Large ----
EXTENDS Naturals, Sequences
CONSTANT Step, F(_)
VARIABLE count
LOCAL Hidden(n) == n + Step
Up == count' = count + Step
Plus(n) == Hidden(n) + count
Applied(x) == F(x) + Step
Twice(Op(_), x) == Op(Op(x))
ByOperator == Twice(Hidden, 1)
Shadow(Step_) == {Step_ + Step : count_ \\in {1}}
fact[i \\in 0..3] == IF i = 0 THEN Step ELSE fact[i - 1] + Step
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE Step + Sum(n - 1)
Record == [step |-> Step, list |-> SelectSeq(<<1, 5, 9>>, LAMBDA e : e > Step)]
====`;

const middle = `---- MODULE Middle ----
EXTENDS Naturals
CONSTANT Base
VARIABLE z
Own == Base + z
Two(k) == INSTANCE Large WITH count <- z, Step <- Base + k, F <- LAMBDA a : a * Base
D(n) == Two(1)!Plus(n) + Own
====`;

const others = { Large: large, Middle: middle };

/** Pairs each expression with its value in the state where x is 2. */
async function evaluateAll(
  expressions: readonly (readonly string[])[],
  units: string = '',
): Promise<readonly (readonly string[])[]> {
  const definitions = expressions.map(([expression], index) => `D${index} ==\n  ${expression}`);
  const spec = await moduleOf(['Times(a) == a * 100', units, ...definitions].join('\n'), others);
  return expressions.map(([expression = ''], index) => [
    expression,
    key(spec.evaluate(`D${index}`, state(2))),
  ]);
}

describe('an INSTANCE with parameters', () => {
  const values = [
    ['I(10)!Plus(1)', '13'],
    ['{I(s)!Plus(0) : s \\in {1, 2}}', '{3, 4}'],
    ['I(2)!Applied(3)', '302'],
    ['I(5)!ByOperator', '11'],
    ['I(5)!Shadow(1)', '{6}'],
    ['I(4)!fact[3]', '16'],
    ['I(4)!Sum(3)', '12'],
    ['I(4)!Record', '[list |-> <<5, 9>>, step |-> 4]'],
    ['I(2)!fact', '(0 :> 2 @@ 1 :> 4 @@ 2 :> 6 @@ 3 :> 8)'],
    ['LET Fold(Op(_), a) == Op(a) IN Fold(LAMBDA a : I(a)!Plus(a), 4)', '10'],
    ['M(7)!Own', '9'],
    ['M(7)!Two(1)!Plus(0)', '10'],
    ['M(7)!D(1)', '20'],
    ['M(7)!Two(1)!Applied(2)', '22'],
    ['\\E s \\in {1, 8} : M(s)!Two(s)!Sum(2) = 32', 'TRUE'],
  ];

  it('evaluates operators', async () => {
    const units = `I(s) == INSTANCE Large WITH count <- x, Step <- s, F <- Times
M(b) == INSTANCE Middle WITH z <- x, Base <- b`;
    expect(await evaluateAll(values, units)).toEqual(values);
  });

  it('evaluates actions, and primes the expression that is substituted for a variable', async () => {
    const spec = await moduleOf(
      `Times(a) == a * 100
I(s) == INSTANCE Large WITH count <- x, Step <- s, F <- Times
J(count) == INSTANCE Large WITH Step <- 1, F <- Times
A == \\E s \\in {3, 4} : I(s)!Up
B == J(x * 10)!Up`,
      others,
    );
    const next = Array.from({ length: 12 }, (_, x) => x);
    expect(next.filter((x) => spec.holds('A', [], state(2), state(x)))).toEqual([5, 6]);
    expect(spec.holds('B', [], { x: 1, y: 0 }, { x: 2, y: 0 })).toBe(false);
    expect(spec.holds('I!Up', [3], state(2), state(5))).toBe(true);
  });

  it.each([
    ['D == I!Up', '`I!` expects 1 argument, got 0', 'tla-arity'],
    ['D == I(1, 2)!Up', '`I!` expects 1 argument, got 2', 'tla-arity'],
    ['D == I(1)!Plus', '`I(1)!Plus` expects 2 arguments (including instance arguments), got 1', 'tla-arity'],
    ['D == I(1)!Hidden(2)', '`Hidden` is not defined', 'tla-unknown-name'],
    ['D == I(1)', '`I` is not defined as an operator', 'tla-unknown-name'],
    ['K == INSTANCE Large WITH Step <- 1, count <- x, F <- 1', 'must substitute an operator', 'tla-arity'],
  ])('rejects %s', async (units, message, code) => {
    const spec = moduleOf(
      `Times(a) == a * 100\nI(s) == INSTANCE Large WITH count <- x, Step <- s, F <- Times\n${units}`,
      others,
    );
    await expect(spec).rejects.toMatchObject({ code, message: expect.stringContaining(message) });
  });
});

describe('INSTANCE in a LET', () => {
  const values = [
    ['LET I == INSTANCE Large WITH Step <- 3, count <- x, F <- Times IN I!Plus(1)', '6'],
    ['LET I == INSTANCE Large WITH Step <- 3, count <- x, F <- LAMBDA a : a IN I!Applied(1)', '4'],
    [
      '[n \\in 1..2 |-> LET s == n * 2 I == INSTANCE Large WITH Step <- s, count <- x, F <- Times IN I!Sum(n)]',
      '<<2, 8>>',
    ],
    ['LET Step == 9 count == x F(a) == a I == INSTANCE Large IN I!Plus(0)', '11'],
    [
      'LET I(s) == INSTANCE Large WITH Step <- s, count <- x, F <- Times t == 2 IN I(t)!Plus(1) + I(t + 1)!Plus(0)',
      '10',
    ],
    ['LET g(n) == LET I == INSTANCE Large WITH Step <- n, count <- x, F <- Times IN I!Plus(n) IN g(5)', '12'],
    ['LET b == 4 IN LET J == INSTANCE Middle WITH z <- x, Base <- b IN J!Two(1)!Plus(0)', '7'],
  ];

  it('evaluates operators', async () => {
    expect(await evaluateAll(values)).toEqual(values);
  });

  it('evaluates actions', async () => {
    const spec = await moduleOf(
      "A(n) == LET I == INSTANCE Large WITH Step <- n, count <- x, F <- LAMBDA a : a IN I!Up /\\ y' = n",
      others,
    );
    expect(spec.holds('A', [3], { x: 1, y: 0 }, { x: 4, y: 3 })).toBe(true);
    expect(spec.holds('A', [3], { x: 1, y: 0 }, { x: 5, y: 3 })).toBe(false);
  });
});

describe('a nested module', () => {
  const inner = `Outer == x + 1
---- MODULE Inner ----
EXTENDS Naturals
CONSTANT c
Sum == c + Outer
Up == x' = x + c
---- MODULE Deep ----
VARIABLE d
All == <<d, c, Outer, Sum>>
====
Deeper(d) == INSTANCE Deep
====
Two == INSTANCE Inner WITH c <- 2
Some(c) == INSTANCE Inner`;

  it('sees the names of the outer module, and can be instantiated there', async () => {
    const spec = await moduleOf(`${inner}
D == <<Two!Sum, Some(5)!Sum, Some(4)!Deeper(9)!All, Two!Deeper(8)!All>>`);
    expect(key(spec.evaluate('D', state(2)))).toBe('<<5, 8, <<9, 4, 3, 7>>, <<8, 2, 3, 5>>>>');
    expect(spec.holds('Two!Up', [], state(2), state(4))).toBe(true);
  });

  it('is visible only below its definition, and does not export outer names', async () => {
    await expect(moduleOf(`${inner}\nD == Two!Outer`)).rejects.toThrow('`Outer` is not defined');
    await expect(moduleOf('I == INSTANCE Inner')).rejects.toThrow('cannot find module Inner');
    await expect(moduleOf(`I == INSTANCE Inner WITH c <- 1\n${inner}`)).rejects.toThrow(
      'cannot find module Inner',
    );
  });
});
