---- MODULE Functions ----
EXTENDS Integers, Folds
LOCAL INSTANCE FiniteSets

Range(f) == {f[x] : x \in DOMAIN f}

Restrict(f, S) == [x \in S |-> f[x]]

\* f restricted to the arguments that pass the test.
RestrictDomain(f, Test(_)) == Restrict(f, {x \in DOMAIN f : Test(x)})

\* f restricted to the arguments whose values pass the test.
RestrictValues(f, Test(_)) == Restrict(f, {x \in DOMAIN f : Test(f[x])})

\* Whether `narrow` is a restriction of `wide`.
IsRestriction(narrow, wide) ==
  /\ DOMAIN narrow \subseteq DOMAIN wide
  /\ \A x \in DOMAIN narrow : wide[x] = narrow[x]

Pointwise(f, g, T(_, _)) == [x \in DOMAIN f |-> T(f[x], g[x])]

\* Maps each t in T to an argument in S at which f has that value, or to an arbitrary one if there is none.
Inverse(f, S, T) ==
  LET values == Range(f)
  IN [t \in T |-> CHOOSE s \in S : t \notin values \/ f[s] = t]

AntiFunction(f) == Inverse(f, DOMAIN f, Range(f))

IsInjective(f) == Cardinality(Range(f)) = Cardinality(DOMAIN f)

Injection(S, T) == {f \in [S -> T] : IsInjective(f)}

Surjection(S, T) == {f \in [S -> T] : T \subseteq Range(f)}

Bijection(S, T) == {f \in Injection(S, T) : T \subseteq Range(f)}

\* For finite sets, the cardinalities decide.
ExistsInjection(S, T) == Cardinality(S) <= Cardinality(T)

ExistsSurjection(S, T) == IF T = {} THEN S = {} ELSE Cardinality(S) >= Cardinality(T)

ExistsBijection(S, T) == Cardinality(S) = Cardinality(T)

\* Folds op(f[x], accumulator) over each x of S, in TLC's order.
FoldFunctionOnSet(op(_, _), base, f, S) ==
  LET RECURSIVE Rest(_, _)
      Rest(T, folded) ==
        IF T = {}
        THEN folded
        ELSE LET x == CHOOSE x \in T : TRUE IN Rest(T \ {x}, op(f[x], folded))
  IN Rest(S, base)

FoldFunction(op(_, _), base, f) == FoldFunctionOnSet(op, base, f, DOMAIN f)

SumFunctionOnSet(f, S) == FoldFunctionOnSet(+, 0, f, S)

SumFunction(f) == SumFunctionOnSet(f, DOMAIN f)
====
