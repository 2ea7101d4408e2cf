/** Strips the indentation from a template literal. */
export const text = (parts: TemplateStringsArray): string => String.raw(parts).trim().replaceAll(/^ +/gm, '');

/**
 * For each model: a name, TLC's result, and its definitions. A result has the outcome, the distinct and the generated
 * states (`?` if the compiler cannot count them), and the depth.
 */
export const valueModels: readonly (readonly [name: string, counts: string, units: string])[] = [
  ['integers', 'deadlock 6 6 6', String.raw`Next == x < 5 /\ x' = x + 1 /\ y' = (x * 7) % 3`],
  [
    'a disjunction that leads to one state twice',
    'deadlock 4 7 4',
    String.raw`Next == x < 3 /\ (x >= 0 \/ y = 0) /\ x' = x + 1 /\ y' = y`,
  ],
  [
    'an existential quantifier with several witnesses',
    'deadlock 5 19 2',
    String.raw`Next == \E i, j \in 0..2 : i + j > x /\ x' = i + j /\ y' = y`,
  ],
  [
    'sets',
    'complete 51 256 8',
    text`
    Init == x = {} /\ y = {}
    Next == (\E e \in 1..4 : x' = x \cup {e} /\ y' = y \cup {Cardinality(x)}) \/ (x' = x \ {2} /\ y' = {e \in y : e \notin x})
  `,
  ],
  [
    'records',
    'complete 9 10 9',
    text`
    Init == x = [a |-> 0, b |-> {}] /\ y = 0
    Next == x' = [x EXCEPT !.a = (@ + 1) % 4, !.b = @ \cup {x.a}] /\ y' = Cardinality(x.b)
  `,
  ],
  [
    'functions',
    'complete 38 78 11',
    text`
    Init == x = [i \in P |-> 0] /\ y \in P
    Next == \E i \in P : x' = [x EXCEPT ![i] = (@ + i) % 4, ![y] = 1 - x[i]] /\ y' = IF x[1] = x[y] THEN i ELSE 3 - i
  `,
  ],
  [
    'sequences',
    'complete 18 29 10',
    text`
    Init == x = <<>> /\ y = 0
    Next == (Len(x) < 3 /\ x' = Append(x, y) /\ y' = 1 - y) \/ (x # <<>> /\ x' = Tail(x) /\ y' = Head(x))
  `,
  ],
  [
    'sets of records',
    'complete 36 109 11',
    text`
    Init == x = {} /\ y = [i \in P |-> 0]
    Next == (\E i \in P : x' = x \cup {[from |-> i, val |-> y[i]]} /\ UNCHANGED y) \/ (\E m \in x : y' = [y EXCEPT ![m.from] = (m.val + 1) % 3] /\ x' = x \ {m})
  `,
  ],
  [
    'a function applied to a variable',
    'complete 9 10 9',
    text`
    Init == x = [i \in 0..2 |-> i] /\ y = 0
    Next == y' = x[y] /\ x' = [x EXCEPT ![y] = (@ + 1) % 3]
  `,
  ],
  [
    'CHOOSE, LET and CASE',
    'complete 5 6 5',
    text`
    Next == LET m == CHOOSE i \in {j \in 0..3 : j # x} : \A j \in 0..3 : j # x => i >= j
    IN x' = (CASE m = 3 -> (x + 1) % 4 [] m = 2 -> 0 [] OTHER -> m) /\ y' = m
  `,
  ],
  [
    'sets of sets',
    'complete 64 260 5',
    text`
    Init == x \in SUBSET P /\ y = {}
    Next == x' \in SUBSET P /\ y' = y \cup {x}
  `,
  ],
  [
    'functions chosen from a set',
    'complete 15 90 2',
    text`
    Init == x \in [P -> 0..2] /\ y = 0
    Next == x' \in [P -> 0..2] /\ x'[1] >= x[2] /\ y' = x'[2]
  `,
  ],
  [
    'many initial states',
    'complete 96 192 1',
    text`
    Init == x \in [1..4 -> 0..3] /\ x[1] < x[2] /\ y = x[3]
    Next == UNCHANGED <<x, y>>
  `,
  ],
  [
    'strings and model values',
    'complete 2 3 2',
    text`
    Init == x = m1 /\ y = "a"
    Next == x' \in {m1, m2} \ {x} /\ y' = (IF x = m1 THEN "b" ELSE "a")
  `,
  ],
  [
    'a variable that holds values of two types',
    'complete 3 4 3',
    text`
    Init == x = m1 /\ y = 0
    Next == x' = (IF x = m1 THEN <<1, 2>> ELSE m1) /\ y' = IF x = m1 THEN 0 ELSE x[2]
  `,
  ],
  [
    'recursion',
    'complete 2 3 2',
    text`
    RECURSIVE Sum(_)
    Sum(s) == IF s = {} THEN 0 ELSE LET e == CHOOSE e \in s : TRUE IN e + Sum(s \ {e})
    Fact[n \in 0..5] == IF n = 0 THEN 1 ELSE n * Fact[n - 1]
    Next == x' = Sum({1, 2}) /\ y' = Fact[4]
  `,
  ],
  [
    '\\A over a disjunction',
    'deadlock 2 7 2',
    String.raw`Next == (\A i \in P : x = 0 \/ y = 0 \/ i = 1) /\ x' = (x + 1) % 2 /\ y' = 1`,
  ],
  [
    'UNION, DOMAIN and maps',
    'complete 4 9 3',
    text`
    Init == x = {{1}, {2}} /\ y = [i \in P |-> {}]
    Next == \E i \in DOMAIN y : y' = [y EXCEPT ![i] = UNION x] /\ x' = {s \cup {i} : s \in x}
  `,
  ],
  [
    'a UNION of enumerated and of lazy sets',
    'complete 9 ? 2',
    text`
    Init == x = 1 /\ y = {1}
    Both == UNION {y, {2, 3}}
    Next == (\E n \in Both : x' = n /\ y' = {n}) \/ (\E n \in UNION {{x, 2}, {2, 3}} : x' = n /\ y' = {}) \/ (x' \in UNION {y, {x}} /\ y' = y) \/ (\E n \in UNION {1..2, 2..3} : x' = n /\ y' = {1, 2})
  `,
  ],
  [
    'CHOOSE from the subsets of a variable',
    'complete 8 9 8',
    text`
    Init == x = {1} /\ y = {}
    Next == x' = (x \cup {2, 3}) \ y /\ y' = CHOOSE s \in SUBSET x : s # {}
  `,
  ],
  [
    'a tuple pattern over many tuples',
    'deadlock 82 406 2',
    String.raw`Next == \E <<i, j>> \in (1..9) \X (1..9) : i > x /\ x' = j /\ y' = i`,
  ],
  [
    'booleans',
    'complete 7 15 4',
    text`
    Init == x = FALSE /\ y = [i \in P |-> FALSE]
    Next == x' = (\E i \in P : y[i]) /\ \E i \in P : y' = [y EXCEPT ![i] = ~ x]
  `,
  ],
  [
    'bags',
    'deadlock 4 4 4',
    text`
    Init == x = [i \in {} |-> 0] /\ y = 0
    Next == y < 3 /\ x' = (x @@ (y :> 1)) /\ y' = y + 1
  `,
  ],
  [
    'a quantifier over a set that may be empty',
    'deadlock 8 13 3',
    text`
    Init == x = 0 /\ y = {}
    Next == (\A i \in y : x = 0 \/ i = 1) /\ x' = (x + 1) % 2 /\ y' \in SUBSET P
  `,
  ],
];
