import { text } from './value-models.js';

/** D0 to D18, each of which calls the previous one several times. Inlined, they would have a million nodes. */
const callChain = (
  parameters: string,
  first: string,
  next: (previous: string) => string,
  ...units: string[]
): string =>
  Array.from({ length: 19 }, (_, i) => `D${i}(${parameters}) == ${i === 0 ? first : next(`D${i - 1}`)}`)
    .concat(units)
    .join('\n');

const half = (previous: string): string =>
  `IF n % 2 = 0 THEN ${previous}(n \\div 2) ELSE ${previous}(n \\div 2 + 1)`;

/** Models that cover successor generation. `counts` is TLC's outcome, distinct states, generated states and depth. */
export const stepModels: readonly (readonly [name: string, counts: string, units: string])[] = [
  [
    'distinct successors after duplicate ones',
    'complete 5 17 3',
    String.raw`Next == ((x >= 0 \/ y = 0) /\ x' = 1 /\ y' = 1) \/ (x' = 2 /\ y' = 1) \/ (x < 2 /\ x' = x + 1 /\ y' = 0)`,
  ],
  [
    '\\subseteq assigns each subset to a variable',
    'complete 8 34 2',
    text`
    Init == x = {} /\ y \subseteq {1}
    Next == x' \subseteq P /\ y' = y /\ y' \subseteq P
  `,
  ],
  [
    'nested disjunctions',
    'complete 6 34 6',
    String.raw`Next == (x >= 0 \/ y = 0) /\ \E i \in 0..1 : (x = i \/ y >= 0 \/ y = i) /\ x' = (x + 1) % 3 /\ y' = 1 - y`,
  ],
  [
    'a disjunctive guard before several successors, one of them duplicated',
    'complete 2 8 2',
    String.raw`Next == (x >= 0 \/ y = 0) /\ ((x = 0 /\ x' = 1 /\ y' = 1) \/ (y = 0 /\ x' = 1 /\ y' = 1) \/ (x' = 0 /\ y' = 0))`,
  ],
  [
    'updates of one variable that read different variables',
    'complete 16 97 4',
    text`
    Init == x = {} /\ y = {}
    Next == (x' = y /\ y' = y) \/ (x' = {3 - e : e \in y} /\ y' = y) \/ (x' = x /\ y' \in SUBSET P)
  `,
  ],
  [
    'the same update applied to different values',
    'complete 9 28 4',
    String.raw`Next == (x' = (x + 1) % 3 /\ y' = y) \/ (x' = (y + 1) % 3 /\ y' = y) \/ (x' = x /\ y' = (y + 1) % 3)`,
  ],
  [
    'different updates applied to the same value',
    'complete 9 28 4',
    String.raw`Next == (x' = (x + 1) % 3 /\ y' = y) \/ (x' = (x + 2) % 3 /\ y' = y) \/ (x' = x /\ y' = (y + 1) % 3)`,
  ],
  [
    'steps of several actions to one state',
    'complete 2 7 2',
    text`
    A == x' = 1 - x /\ y' = y
    B == x' = 1 - x /\ y' = y
    Next == A \/ B \/ A
  `,
  ],
  [
    'steps whose parameter is the value of another variable',
    'complete 4 33 2',
    text`
    A(i) == x' \in 0..1 /\ y' \in 0..1
    Next == A(x) \/ A(y)
  `,
  ],
  [
    'steps of one action to one state, with different parameters',
    'complete 4 29 3',
    text`
    A(i, j) == x' = 1 - x /\ y' = 1 - y
    B(i, j) == x' = 1 - x /\ y' = 1 - y
    Next == A(x, y) \/ A(y, x) \/ B(x, y) \/ (x' = 1 /\ y' \in 0..1) \/ A(1, 2) \/ A(2, 1)
  `,
  ],
  [
    'adding to a set',
    'complete 8 25 4',
    text`
    Init == x = {} /\ y = {}
    Next == \E i \in 1..3 : x' = x \cup {i} /\ y' = y \cup {i % 2}
  `,
  ],
  [
    'removing from a set',
    'complete 8 25 4',
    text`
    Init == x = 1..3 /\ y = 0
    Next == \E i \in 1..3 : x' = x \ {i} /\ y' = y
  `,
  ],
  [
    'assigning bound values',
    'complete 6 37 2',
    String.raw`Next == \E i \in 0..2, j \in 0..1 : x' = i /\ y' = j`,
  ],
  [
    'a guard with several true disjuncts',
    'complete 2 7 2',
    String.raw`Next == (x = 0 \/ y = 0) /\ x' = 0 /\ y' \in {0, 1}`,
  ],
  ['only stuttering steps', 'complete 1 2 1', String.raw`Next == UNCHANGED <<x, y>>`],
  [
    'copying a set',
    'complete 16 81 4',
    text`
    Init == x = {} /\ y = {}
    Next == (x' = y /\ y' = y) \/ (x' = x /\ y' \in SUBSET P)
  `,
  ],
  ['copying a value', 'complete 9 37 4', String.raw`Next == (x' = y /\ y' = y) \/ (x' = x /\ y' \in 0..2)`],
  [
    'updating one of two equal functions',
    'complete 9 19 5',
    text`
    Init == x = [i \in P |-> 0] /\ y = x
    Next == \E i \in P : x' = x /\ y' = [y EXCEPT ![i] = (@ + 1) % 3]
  `,
  ],
  [
    'updating two dependent functions',
    'complete 9 19 5',
    text`
    Init == x = [i \in P |-> 0] /\ y = x
    Next == \E i \in P : x' = [x EXCEPT ![i] = (@ + 1) % 3] /\ y' = [y EXCEPT ![i] = (@ + x[i]) % 3]
  `,
  ],
  ['a counter', 'complete 9 10 9', String.raw`Next == x' = (x + 1) % 9 /\ y' = y`],
  [
    'a growing set that is bounded by a guard',
    'deadlock 4 4 4',
    text`
    Init == x = {0} /\ y = 0
    Next == 3 \notin x /\ x' = {i + 1 : i \in x} \cup {0} /\ y' = y
  `,
  ],
  [
    'several paths to one state',
    'complete 5 31 2',
    String.raw`Next == (x' = 1 \/ x' = 2 \/ x' = 1) /\ y' \in {0, 1}`,
  ],
  [
    'paths to one state, one of them guarded',
    'complete 5 14 3',
    String.raw`Next == ((y = 0 /\ x' = 1) \/ x' = 2 \/ x' = 1) /\ y' = 1 - y`,
  ],
  [
    'several bound variables that range over one set',
    'complete 10 91 2',
    String.raw`Next == \E i, j \in 1..3 : x' = 2 * i + j /\ y' = j`,
  ],
  [
    'many subsets',
    'complete 256 32896 2',
    text`
    Init == x \in SUBSET (1..7) /\ y = 0
    Next == \E s \in SUBSET (1..7) : x' = s /\ y' = 1
  `,
  ],
  [
    'subsets of a variable',
    'complete 8 65 2',
    text`
    Init == x = {1, 2, 3} /\ y = {}
    Next == \E s \in SUBSET x : y' = s /\ x' = x
  `,
  ],
  [
    'functions',
    'complete 85 421 2',
    text`
    Init == x \in [1..4 -> 0..2] /\ y = 0
    Next == x' \in [P -> {m2, m1}] /\ y' = 1
  `,
  ],
  [
    'functions to subsets',
    'complete 513 262657 2',
    String.raw`Next == x' \in [P -> SUBSET (1..4)] /\ y' \in P \X {m1}`,
  ],
  [
    'records',
    'complete 91 8191 2',
    String.raw`Next == x' \in [b : 1..9, a : {"b", "a"}, c : 1..5] /\ y' = 0`,
  ],
  [
    'tuples',
    'complete 101 10101 2',
    String.raw`Next == \E <<i, j>> \in (1..10) \X (1..10) : x' = j /\ y' = i`,
  ],
  [
    'growing sets',
    'complete 240 1393 8',
    text`
    Init == x = {} /\ y = 0
    Next == (\E i \in {5, 3, 9} : x' = x \cup {9 - i, <<i>>[1]} /\ y' = i) \/ (\E i \in x : x' = x \ {i} /\ y' = i)
  `,
  ],
  [
    'sets of sets',
    'complete 47 331 6',
    text`
    Init == x = {{}} /\ y = {}
    Next == (\E s \in x, i \in 1..3 : x' = {s \cup {i}, s} /\ y' = s) \/ (\E s \in UNION x : y' = {s} /\ x' = x)
  `,
  ],
  [
    'a conditional domain',
    'deadlock 1 1 1',
    String.raw`Next == x' \in (IF x = 2 THEN {3, 0} ELSE {2, 1, 0}) /\ y' \in {e \in {m2, m1} : e = y \/ x = 1}`,
  ],
  [
    '\\A over a disjunction',
    'deadlock 4 41 2',
    String.raw`Next == (\A i \in P : x = 0 \/ y = 0 \/ i = 1) /\ x' \in {1, 0} /\ y' \in {1, 0}`,
  ],
  [
    'a deep chain of actions, each of which calls the next twice',
    'complete 3 4 3',
    callChain('n', "x' = n", half, String.raw`Next == D18(x + 1000000) /\ y' = 1 - y`),
  ],
  [
    'deeply nested action calls with disjunctions, a LET, and variables as arguments',
    'complete 7 8 7',
    callChain(
      'v, w, n',
      String.raw`v' = n % 5 /\ w' = v`,
      (previous) => String.raw`LET h == n \div 2 IN
        (n % 2 = 0 /\ ${previous}(v, w, h)) \/ (n % 2 = 1 /\ ${previous}(w, v, h + 1)) \/ (n = 30 /\ v' = 7 /\ w' = v)`,
      String.raw`Next == D18(x, y, x * 500009 + y * 300001 + 77)`,
    ),
  ],
  [
    'a deep chain of operators, each of which calls the next twice, then an operator that reads a variable',
    'complete 14 29 8',
    callChain(
      'n',
      'n',
      half,
      'Last(n) == IF y = n THEN 3 ELSE 0',
      String.raw`Next == x' = (D18(x * 262144) + Last(1)) % 7 /\ y' \in {0, 1}`,
    ),
  ],
];
