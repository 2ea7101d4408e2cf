import { describe, expect, it } from 'vitest';
import { evaluator, loadModules } from '../index.js';

const texts: Readonly<Record<string, string>> = {
  Parts: `---- MODULE Parts ----
EXTENDS Naturals, Sequences
Both(a) == /\\ a > 0
           /\\ a + 1 < 9 \\/ a = 100
Chain == 1 = 1 /\\ 2 = 2 /\\ 3 = 4
Sum(a) == \\A x \\in {1, 2}, <<y, z>> \\in {<<3, 4>>} : total(x, y, z) :: x + y + z + a
Local(a) == LET twice(b) == a + b + b
                plus == a + 1
            IN  twice(plus)
Arms(a) == CASE a = 1 -> 10 [] a = 2 -> 20 [] OTHER -> 30
Chosen == CHOOSE x \\in {5, 6} : LET more(y) == x + y IN more(1) > 6
Squares == {x * x : x \\in 1..3}
Pair == [first |-> 1, second |-> <<2, 3>>]
Any == \\E x : x = 7
Named(a) == IF a THEN low :: 1 + (inner :: 2) ELSE 3
THEOREM Positive == \\A n \\in Nat : n > 0
Apply(F(_), a) == F(a)
Apply3(F(_, _, _), a, b, c) == F(a, b, c)
I(n) == INSTANCE Inner WITH Size <- n
ASSUME One == Both(3)!1 /\\ ~Both(0)!1 /\\ Both(5)!2!1 /\\ Both(5)!2!1!1 = 6 /\\ Both(5)!2!<<!>> = 9
ASSUME Two == Chain!1 /\\ ~Chain!2 /\\ Chain!1!2!1 = 2 /\\ Both(3)!:
ASSUME Three == Sum(10)!(1, 3, 4) = 18 /\\ Sum(10)!total(2, 3, 4) = 19 /\\ Sum(10)!1 = {1, 2} /\\ Sum(10)!2 = {<<3, 4>>}
ASSUME Four == Local(2)!1 = 8 /\\ Local(2)!:!twice(5) = 12 /\\ Local(2)!:!plus = 3 /\\ Apply3(LAMBDA a, b, c : a, 1, 2, 3) = 1
ASSUME Five == Arms(2)!2!1 /\\ Arms(2)!2!2 = 20 /\\ Arms(2)!3!>> = 30 /\\ Chosen!(5)!more(3) = 8
ASSUME Six == Apply(Squares!@, 4) = 16 /\\ Squares!1 = 1..3 /\\ Pair!2!1 = 2 /\\ Any!(7) /\\ ~Any!(8)
ASSUME Seven == Named(FALSE)!low = 3 /\\ Named(FALSE)!low!inner = 2 /\\ Named(FALSE)!3 = 3 /\\ Positive!(3) /\\ Positive!1 = Nat
ASSUME Eight == I(4)!Below(3)!2!2 = 4 /\\ I(4)!Below(3)!1 /\\ I(4)!All!(3) /\\ I(4)!Twice(1)
====`,
  Inner: `---- MODULE Inner ----
EXTENDS Naturals
CONSTANT Size
Below(n) == n > 0 /\\ n < Size
All == \\A k \\in {1, 2} : k < Size
Twice(n) == Below(n)!2 /\\ All!(n)
====`,
};

describe('subexpression references', () => {
  it('have the same values as in TLC', async () => {
    const modules = await loadModules('Parts', (name) => Promise.resolve(texts[name]));
    const found = evaluator(modules, 'Parts', {}).assumptions();
    expect(found.map(({ name, holds }) => `${name} ${holds}`)).toEqual(
      ['One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight'].map((name) => `${name} true`),
    );
  });

  it.each(['Both(1)!3', 'Both(1)!2!1!low', 'Pair!(1)', 'Arms(1)!4!1', 'Arms(1)!1', 'Local(1)!2', 'Sum(1)!3'])(
    'are rejected if the subexpression does not exist: %s',
    async (part) => {
      const text = texts['Parts']?.replace('ASSUME One ==', `ASSUME None == ${part} = 1\nASSUME One ==`);
      const modules = await loadModules('Parts', (name) => Promise.resolve({ ...texts, Parts: text }[name]));
      expect(() => evaluator(modules, 'Parts', {}).assumptions()).toThrow(
        /the subexpression reference `.*` is not supported/,
      );
    },
  );
});
