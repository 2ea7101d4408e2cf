import { describe, expect, it } from 'vitest';
import { loadModules, stepFormulas } from '../index.js';

const units = String.raw`EXTENDS Integers, Sequences, TLC, Json
CONSTANTS S, F(_)
VARIABLES x, y
Apply(Op(_, _), a, b) == Op(a, b)`;

/** Prints a next-state relation, with some names reserved. */
async function printed(next: string, reserved: readonly string[] = []): Promise<string> {
  const text = `---- MODULE T ----\n${units}\nSpec == x = 1 /\\ [][\n${next}]_x\n====`;
  const modules = await loadModules('T', (name) => Promise.resolve(name === 'T' ? text : undefined));
  return stepFormulas(modules, 'T', {}, reserved).next;
}

describe('print', () => {
  it.each([
    [
      String.raw`\A p, q \in S, <<r, s>> \in S \X S : \E t \in {p, q} : r = s => t # p`,
      String.raw`(\A p, q \in S, <<r, s>> \in (S \X S) : (\E t \in {p, q} : ((r = s) => (t # p))))`,
    ],
    [
      String.raw`x = CHOOSE p \in S : p > 1 /\ \/ p = 2
                              \/ p = 3`,
      String.raw`(x = (CHOOSE p \in S : ((p > 1) /\ ((p = 2) \/ (p = 3)))))`,
    ],
    [
      String.raw`x = {{p \in S : p > 1}, {<<p, q>> : p \in S, q \in S}, SUBSET S, UNION {S}, [S -> S], [a : S, b : S]}`,
      String.raw`(x = {{p \in S : (p > 1)}, {<<p, q>> : p \in S, q \in S}, (SUBSET S), (UNION {S}), [S -> S], [a : S, b : S]})`,
    ],
    [
      String.raw`x = <<[p \in S, q \in S |-> p - q], [a |-> 1, b |-> "\"x\\"], x[1], x[1, 2], x.a.b, DOMAIN x>>`,
      String.raw`(x = <<[p \in S, q \in S |-> (p - q)], [a |-> 1, b |-> "\"x\\"], x[1], x[<<1, 2>>], x["a"]["b"], (DOMAIN x)>>)`,
    ],
    [
      'x = [x EXCEPT !.a = @ + 1, ![1].b[2] = 3, ![1, 2] = -@]',
      '(x = [x EXCEPT !["a"] = (@ + 1), ![1]["b"][2] = 3, ![<<1, 2>>] = (- @)])',
    ],
    [
      'IF x = 1 THEN CASE y = 1 -> TRUE [] y = 2 -> FALSE [] OTHER -> x = 2 ELSE CASE y = 1 -> TRUE',
      '(IF (x = 1) THEN (CASE (y = 1) -> TRUE [] (y = 2) -> FALSE [] OTHER -> (x = 2)) ELSE (CASE (y = 1) -> TRUE))',
    ],
    [
      String.raw`x' = y /\ UNCHANGED <<y, x>> /\ [x' = 1]_<<x, y>> /\ <<y' = 1>>_y /\ ENABLED (x' = 1)`,
      String.raw`((x' = y) /\ (UNCHANGED <<y, x>>) /\ ((x' = 1) \/ (UNCHANGED <<x, y>>)) /\ ((y' = 1) /\ (~ (UNCHANGED y))) /\ (ENABLED (x' = 1)))`,
    ],
    [
      String.raw`(x + y)' = x' + y' /\ ~(x = -1) /\ x \notin Int /\ JsonSerialize("x", x + 1)`,
      String.raw`(((x + y)' = (x' + y')) /\ (~ (x = (-1))) /\ (x \notin Int) /\ JsonSerialize("x", (x + 1)))`,
    ],
    [String.raw`(x' = 1) \cdot (y' = 2)`, String.raw`((x' = 1) \cdot (y' = 2))`],
    [
      '(LET Twice(a) == a + a G(H(_)) == H(1) IN x = Twice(3) + G(F) + Apply(+, 1, 2))',
      '(LET Twice(a) == (a + a) G(H(_)) == H(1) IN (x = ((Twice(3) + G(LAMBDA x_ : F(x_))) + Apply(LAMBDA x_, x__ : (x_ + x__), 1, 2))))',
    ],
    [
      String.raw`LET RECURSIVE f(_)
                     f(n) == IF n = 0 THEN 0 ELSE f(n - 1)
                 IN f(3) = x`,
      '(LET RECURSIVE f(_) f(n) == (IF (n = 0) THEN 0 ELSE f((n - 1))) IN (f(3) = x))',
    ],
  ])('prints %s on one line, and printing the result changes nothing', async (formula, expected) => {
    expect(await printed(formula)).toBe(expected);
    expect(await printed(expected)).toBe(expected);
  });

  it('prints a recursive function as a nested LET', async () => {
    expect(await printed(String.raw`LET f[n \in S] == IF n = 0 THEN 1 ELSE f[n - 1] IN x = f[3]`)).toBe(
      String.raw`(LET f == (LET f_[n \in S] == (IF (n = 0) THEN 1 ELSE f_[(n - 1)]) IN f_) IN (x = f[3]))`,
    );
  });

  it('renames bound names that are reserved', async () => {
    const next = String.raw`\E a \in {1} : LET b == a IN \A c \in {b} : c = x`;
    expect(await printed(next, ['a', 'b', 'b_'])).toBe(
      String.raw`(\E a_ \in {1} : (LET b__ == a_ IN (\A c \in {b__} : (c = x))))`,
    );
  });
});
