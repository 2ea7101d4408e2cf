// Soundness tests: invalid formulas that a naive encoding would prove, and valid ones that use the same constructs.
// Starting Z3 takes a second, so each table is one module.
import { beforeAll, describe, expect, test } from 'vitest';
import type { ProofResult, TheoremResult } from '../dist/index.js';
import { moduleFile, proveFiles, theoremOf } from './support.js';

/**
 * `state`, `reachable` and `induction` are the kinds of counterexample, and `error` is one in which evaluation fails.
 * `rejected` is anything but a proof, for formulas that have no counterexample that the evaluator can confirm.
 */
type Expected = 'proved' | 'state' | 'reachable' | 'induction' | 'error' | 'rejected';

function summarize({ outcome, counterexample }: TheoremResult): string {
  return counterexample?.error === undefined ? (counterexample?.kind ?? outcome) : 'error';
}

/** Each row is `expected | description | formula`. A proved formula becomes a lemma, so the others are attempted first. */
function table(subject: string, declarations: string, text: string): void {
  const rows = text
    .trim()
    .split(/\n\s*(?=\w+ +\| )/)
    .map((line, index) => {
      const [expected, description, formula] = line.split(/ +\|\s+/) as [Expected, string, string];
      return { name: `T${index}`, expected, description, formula: formula.replaceAll(/\s+/g, ' ') };
    });
  describe(`theorems about ${subject}`, () => {
    let result: ProofResult;
    beforeAll(async () => {
      const theorems = rows
        .toSorted((a, b) => Number(a.expected === 'proved') - Number(b.expected === 'proved'))
        .map(({ name, formula }) => `THEOREM ${name} == ${formula}`);
      result = await proveFiles(moduleFile('Table', [declarations, ...theorems].join('\n')));
    });
    for (const { name, expected, description } of rows) {
      test(`${description}: ${expected}`, () => {
        const theorem = theoremOf(result, name);
        const isRejected = expected === 'rejected' && ['failed', 'unknown'].includes(theorem.outcome);
        expect(isRejected ? 'rejected' : summarize(theorem), theorem.reason).toBe(expected);
        expect(theorem.assuming).toEqual([]);
      });
    }
  });
}

table(
  'constants',
  String.raw`CONSTANTS S, T, c
Bad == {r.b : r \in {[a |-> 1]}}
Outside == CHOOSE v : v \notin S
WithB(R) == CHOOSE r \in R : "b" \in DOMAIN r
Twice(G(_), v) == G(G(v))`,
  String.raw`
  error    | application outside the domain | \A n \in Nat : [i \in 1..3 |-> 0][n] = 0
  proved   | application inside the domain | \A n \in Nat : n \in 1..3 => [i \in 1..3 |-> 0][n] = 0
  error    | a guard that comes too late | \A n \in Nat : [i \in 1..3 |-> 0][n] = 0 \/ n \notin 1..3
  error    | a missing field | \A r \in {[a |-> 1], [b |-> 1]} : r.a = 1
  proved   | a field access guarded by a tag check | \A r \in {[t |-> "a", a |-> 1], [t |-> "b"]} : r.t = "a" => r.a = 1
  error    | division by zero | \A n \in Nat : 0 \div n = 0
  proved   | division rounds down | (-7) \div 2 = -4 /\ (-7) % 2 = 1 /\ \A n \in Nat : n > 0 => 0 \div n = 0
  error    | a comparison of a number with a string | 1 # "a"
  error    | the head of an empty sequence | \A n \in 0..1 : Head([i \in 1..n |-> 1]) = 1
  proved   | sequence operators | \A s \in Seq({1}) : Head(Append(s, 1)) = 1 /\ Len(Tail(s \o <<1>>)) = Len(s)
  error    | CHOOSE from an empty set | (CHOOSE v \in S : TRUE) \in S
  proved   | CHOOSE from a non-empty set | S # {} => (CHOOSE v \in S : TRUE) \in S
  rejected | CHOOSE does not pick the least element | (CHOOSE n \in {1, 2} : TRUE) = 1
  proved   | CHOOSE is deterministic | (CHOOSE n \in {1, 2} : TRUE) = (CHOOSE m \in {1, 2} : TRUE)
  state    | CHOOSE depends on bound variables | \A m, n \in 0..1 : (CHOOSE i \in {m} : TRUE) = (CHOOSE i \in {n} : TRUE)
  state    | CHOOSE from equal sets with different shapes |
    "b" \in DOMAIN WithB({[a |-> 1], [b |-> 1]}) => "a" \in DOMAIN WithB({[b |-> 1], [a |-> 1]})
  state    | an undefined CHOOSE in a dead branch |
    \A n \in Nat : IF n < 0 THEN (CHOOSE i \in {1, <<1>>[2]} : i # 1) = 5 ELSE FALSE
  state    | a CHOOSE whose condition is undefined, in a dead branch |
    \A n \in Nat : IF n < 0 THEN (CHOOSE i \in {2} : <<1>>[i] # 1) = 5 ELSE FALSE
  state    | the cardinality of an undefined set, in a dead branch |
    \A n \in Nat : IF n < 0 THEN Cardinality({i \in {2} : <<1>>[i] # 1}) + 0 = 7 ELSE Cardinality({i \in {2} : TRUE}) + 0 = 0
  state    | a value outside one set may be in another | Outside \notin T
  proved   | a value outside a set | Outside \notin S
  rejected | overlapping CASE arms | (CASE TRUE -> 1 [] TRUE -> 2) = 1
  error    | no CASE arm applies | \A n \in 0..1 : (CASE n = 0 -> 1) = 1
  proved   | exclusive CASE arms | \A n \in Nat : (CASE n = 0 -> 1 [] n = 1 -> 2 [] OTHER -> n) > 0
  state    | a constant set may be empty | \E v \in S : TRUE
  state    | constant sets may overlap | S \cap T = {}
  state    | a constant may be in a set | c \notin S
  rejected | a constant set may contain a number | 1 \notin S
  rejected | a constant may be a string | c # "a"
  proved   | set algebra | (S \cup T) \ T \subseteq S
  rejected | a constant set may be infinite | IsFiniteSet(S)
  rejected | a subset of Nat may be infinite | IsFiniteSet({n \in Nat : n > 3})
  rejected | a subset of Nat may be finite | ~IsFiniteSet({n \in Nat : n < 3})
  rejected | the cardinality of an infinite set | Cardinality(Nat) >= 0
  proved   | finite sets | \A n \in Nat : IsFiniteSet({i + 1 : i \in 0..n}) /\ Cardinality(1..n) = n
  state    | duplicates in an enumeration | \A m, n \in 0..1 : Cardinality({m, n}) + 0 = 2
  state    | a quantifier over subsets | \A U \in SUBSET S : U = {} \/ U = S
  proved   | every subset | \A U, V \in SUBSET S : U \cap V \subseteq S
  state    | a set of functions may be empty | \E f \in [S -> T] : TRUE
  state    | functions with different domains | [v \in S |-> 0] = [v \in T |-> 0]
  state    | EXCEPT does not extend the domain | 2 \in DOMAIN [<<0>> EXCEPT ![2] = 0]
  proved   | tuples are functions | <<1, 2>> = [i \in 1..2 |-> i] /\ [<<0>> EXCEPT ![2] = 1] = <<0>>
  error    | a tuple pattern for a longer tuple | \E <<m, n>> \in {<<1, 2, 3>>} : TRUE
  error    | a tuple pattern for unknown elements | S # {} => \E <<m, n>> \in S : TRUE
  proved   | a tuple pattern | \E <<m, n>> \in {<<1, 2>>} : m < n
  error    | subsets of an undefined set | \A U \in SUBSET Bad : U = {}
  error    | the cardinality of an undefined set | Cardinality({} \cup {i \in {1} : <<1>>[2] # 1}) + 0 = 1
  state    | the order of quantifiers | \E m \in 0..1 : \A n \in 0..1 : m = n
  proved   | an operator as an argument | \A n \in Int : Twice(LAMBDA m : m + n, n) = 3 * n
  rejected | integers beyond the precision of doubles | 2^30 * 2^30 + 1 = 2^30 * 2^30
  state    | ASSUME … PROVE | ASSUME NEW n \in Nat, n > 0 PROVE n > 1
  proved   | ASSUME … PROVE with enough assumptions | ASSUME NEW n \in Nat, NEW v, v \in S, n > 1 PROVE n > 0 /\ S # {}
  rejected | NEW VARIABLE is not a constant | ASSUME NEW VARIABLE v PROVE v' = v
  `,
);

table(
  'variables',
  String.raw`VARIABLES x, y
Bad == {r.b : r \in {[a |-> 1]}}
vars == <<x, y>>
Start(v) == x = v /\ y = 0
Only(A) == A /\ y' = y
Count == Start(0) /\ [][Only(x' = x + 1)]_vars
Down == Start(0) /\ [][Only(x' = x - 1)]_vars
OtherFields == Start({}) /\ [][Only(x' = {[b |-> 1]})]_vars
Longer == Start(<<0>>) /\ [][Only(x' = <<0, 0>>)]_vars
Grow == Start(SUBSET {1}) /\ [][Only(x' = {{1, 2}}) \/ \E e \in x : y' = Cardinality(e) /\ x' = x]_vars
Queue == Start([i \in 1..2 |-> 0]) /\ [][Only(Len(x) < 5 /\ x' = Append(x, 0))]_vars
Mixed == Start(<<0>>) /\ [][Only(x' = [i \in 1..2 |-> 0] \/ (Len(x) = 1 /\ x' = <<x[1] + 1>>))]_vars
Shift == Start(0) /\ [][x' = y /\ y' = IF y = 0 THEN 0 ELSE 1]_vars`,
  String.raw`
  state     | a variable without a type | x \in Nat => y \in Nat
  rejected  | a prime on @ | x \in [{1} -> Nat] => [x EXCEPT ![1] = @'][1] = x[1]
  error     | a type with an undefined part | x \in {"s"} \cup Bad => x = "s"
  state     | an action formula | x \in Nat /\ Only(x' = x - 1) => x' \in Nat
  proved    | a true action formula | x \in Nat /\ Only(x' = x + 1) => x' \in Nat
  reachable | a step that violates the type invariant | Down => [](x \in Nat)
  error     | a step that changes the type of a variable | Start(0) /\ [][Only(x' = "a")]_vars => [](x \in Nat)
  reachable | a step to a record with other fields | OtherFields => [](x \subseteq [a : Nat])
  reachable | a step that changes the domain of a function | Longer => [](x \in [{1} -> Nat])
  rejected  | a variable that a step leaves unassigned | Start(0) /\ [][x' = x]_vars => [](y = 0)
  reachable | a variable that Init leaves unassigned | x = 0 /\ [][UNCHANGED <<x, y>>]_<<x, y>> => [](y = 0)
  rejected  | a subscript that lacks a variable | x = 0 /\ y = 0 /\ [][Only(x' = 1)]_x => [](y = 0)
  rejected  | a step relation under an empty quantifier | x = 0 /\ y = 0 /\ (\A i \in {} : [][FALSE]_<<x, y>>) => [](x = 0)
  error     | a choice from a set with an undefined part | Start("s") /\ [][Only(x' \in {"s"} \cup Bad)]_vars => [](x = "s")
  error     | an undefined guard | Start(0) /\ [][Only(<<1>>[x] = 2 /\ x' = 1)]_vars => [](x = 0)
  reachable | a violation in an initial state | Count => [](x > 0)
  reachable | a violation after several steps | Count => [](x < 3)
  induction | a true invariant that is not inductive | Shift => [](x = 0)
  reachable | an inferred type that grows | Grow => []((\A e \in x : IsFiniteSet(e)) /\ y <= 1)
  reachable | an action property | Count => [][x' > x + 1]_x
  reachable | the initial condition of a refinement | Count => x = 1 /\ [][x' > x]_x
  reachable | a function that is used as a sequence | Queue => [](Len(x) <= 3)
  reachable | a tuple that is one of several types | Mixed => [](x[1] < 2)
  rejected  | safety beside liveness, under a premise | Count => [](y = 0) /\ (x = 0 => [](x < 2) /\ <>(x = 3))
  reachable | a conjunction of implications | (Count => [](y = 0)) /\ (Count => [](x < 2))
  reachable | an implication under LET | LET Limit == 2 IN Count => [](x < Limit)
  reachable | an implication in an operator | LET IsInvariant(P) == Count => []P IN IsInvariant(x < 2)
  state     | a state formula beside an implication | (x \in Nat => x > 0) /\ (Count => [](y = 0))
  rejected  | a quantifier over the state, outside [] | Count => \A v \in {x} : [][x = v]_x
  proved    | a sequence whose length is not negative |
    Start(<<>>) /\ [][Only(x' = Append(x, 0))]_vars => [](Len(x) >= 0)
  proved    | true implications under LET | LET Low == 0 IN (Count => [](x >= Low)) /\ (Down => [](x <= Low))
  proved    | an inductive invariant | Shift => [](x = 0 /\ y = 0)
  proved    | an invariant that follows from a proved one | Shift => [](x <= y)
  proved    | a true action property | Count => x = 0 /\ [][x' > x]_x
  `,
);

describe('a proved result is not reused', () => {
  test('for another specification, other premises, or a state in which it is undefined', async () => {
    const result = await proveFiles(
      moduleFile(
        'Reuse',
        String.raw`
CONSTANTS N, F(_)
VARIABLE x
ASSUME N \in Int /\ \A v \in Int : F(v) \in Nat
Positive == x >= 0
By(n) == x = 0 /\ [][x' = x + n]_x
Spec == By(N)
THEOREM Up == By(1) => []Positive
THEOREM Down == By(-1) => []Positive
THEOREM Premised == N > 0 => (Spec => []Positive)
THEOREM Unconditional == Spec => []Positive
THEOREM Retyped == x = F(0) /\ [][x' = F(1)]_x => [](x \in Nat /\ x.f = x.f /\ x = F(0))
THEOREM Reflexive == x.f = x.f
THEOREM InNextState == x = F(0) /\ [][x' = 5]_x => [][x' = F(1)]_x
THEOREM Congruent == N = 1 => F(N) = F(1)
THEOREM Injective == F(N) = F(1) => N = 1
THEOREM Constant == F(0) = F(1)`,
      ),
    );
    const proved = result.theorems.filter(({ outcome }) => outcome === 'proved').map(({ name }) => name);
    expect(proved).toEqual(['Up', 'Premised', 'Reflexive', 'Congruent']);
  });
});

test('a constant operator has the type that an ASSUME gives it, and unknown values elsewhere', async () => {
  const { theorems } = await proveFiles(
    moduleFile(
      'Typed',
      String.raw`
CONSTANTS S, F(_), G(_)
ASSUME \A v \in S : F(v) \in Nat
ASSUME \A n \in {1} : G(n) \in Nat
THEOREM \A v \in S : F(v) > 0
THEOREM G(2) \in Nat
THEOREM G(2) = G(2)
THEOREM \A v \in S : F(v) + 1 > 0`,
    ),
  );
  const [positive, outside, reflexive, typed] = theorems.map(({ outcome }) => outcome);
  expect([positive, typed]).toEqual(['failed', 'proved']);
  expect(outside).not.toBe('proved');
  expect(reflexive).not.toBe('failed');
});
