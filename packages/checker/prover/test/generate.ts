import { mapping, modelValue, set, type TlaValue } from '@synod/tla';
import type { Pick } from './support.js';

/**
 * The module that generated expressions refer to. Each partial operator has a total version that returns `d` where the
 * original has no value.
 */
export const declarations = String.raw`
CONSTANT Node
VARIABLES n, d, p, a, s, t, f, q, msgs
ASSUME IsFiniteSet(Node)
TypeOK == /\ n \in 0..3 /\ d \in 0..3 /\ p \in BOOLEAN /\ a \in Node
          /\ s \subseteq 0..3 /\ t \subseteq Node
          /\ f \in [Node -> 0..3] /\ q \in Seq(0..3)
          /\ msgs \subseteq [type : {"request"}, from : Node] \cup [type : {"response"}, from : Node, val : 0..3]
PartialAt(g, i) == g[i]
TotalAt(g, i) == IF i \in DOMAIN g THEN g[i] ELSE d
PartialDiv(i, j) == i \div j
TotalDiv(i, j) == IF j > 0 THEN i \div j ELSE d
PartialMod(i, j) == i % j
TotalMod(i, j) == IF j > 0 THEN i % j ELSE d
PartialHead(g) == Head(g)
TotalHead(g) == IF g = <<>> THEN d ELSE Head(g)
PartialTail(g) == Tail(g)
TotalTail(g) == IF g = <<>> THEN <<d>> ELSE Tail(g)
PartialSubSeq(g, i, j) == SubSeq(g, i, j)
TotalSubSeq(g, i, j) == IF i > j \/ (1 <= i /\ j <= Len(g)) THEN SubSeq(g, i, j) ELSE <<d>>
PartialVal(r) == r.val
TotalVal(r) == IF "val" \in DOMAIN r THEN r.val ELSE d
PartialCase(u, v) == CASE u -> 1 [] v -> 2
TotalCase(u, v) == IF u = v THEN d ELSE IF u THEN 1 ELSE 2
PartialMax(S) == CHOOSE i \in S : \A j \in S : j <= i
TotalMax(S) == IF S = {} THEN d ELSE PartialMax(S)
`;

export const toTotal = (expression: string): string => expression.replaceAll('Partial', 'Total');

/** Contains every index and every element of an interval that an expression can mention. */
export const integers: readonly number[] = [-1, 0, 1, 2, 3, 4];

/** In a production, `$type` is a subexpression, and `@type` binds a variable that subexpressions may use. */
type Grammar = Readonly<Record<string, readonly string[]>>;

const lines = (text: string): readonly string[] => text.trim().split(/\s*(?:\n|;)\s*/);

const leaves: Grammar = {
  bool: lines(String.raw`p; TRUE; FALSE; n > 1; a \in t`),
  int: lines('n; n; 0; 1; 2; -1; Len(q); f[a]'),
  index: lines('n; 0; 1; 2; 3; Len(q)'),
  node: ['a'],
  ints: lines('s; s; {}; {n}; 0..n; {1, 2}'),
  nodes: lines('t; Node; {a}'),
  list: lines('q; q; <<>>; <<n>>; <<2, n>>'),
  seq: lines('q; <<>>; <<1, n>>'),
  fn: lines('q; <<n, 1>>; (2 :> n); [z \\in 0..1 |-> n + z]'),
  msg: lines('[type |-> "request", from |-> a]; [type |-> "response", from |-> a, val |-> n]'),
  msgs: ['msgs'],
};

/** Expressions with an exact SMT translation, whose value depends only on the state. */
export const exact: Grammar = {
  bool: lines(String.raw`
    ~$bool; $bool /\ $bool; $bool \/ $bool; $bool => $bool; $bool <=> $bool; $bool = $bool
    $int = $int; $int # $int; $int < $int; $int <= $int; $int > $int; $int >= $int
    $int \in $ints; $int \notin $ints; $ints \subseteq $ints; $ints = $ints; $nodes = $nodes; $node \in $nodes
    $seq = $seq; $fn = $fn; $msg \in $msgs; $msg = $msg; $msgs \subseteq $msgs; $msg.type = "response"
    \A @int \in $$ints : $bool; \E @int \in $$ints : $bool; \A @node \in $$nodes : $bool; \E @node \in $$nodes : $bool
    \A @msg \in $$msgs : $bool; \E @msg \in $$msgs : $bool; \E <<@int, @node>> \in $$ints \X $$nodes : $bool
    $ints \in SUBSET $ints; $seq \in Seq($ints); $fn \in [$ints -> $ints]; <<$int, $node>> \in $ints \X $nodes
    $msg \in [type : {"response"}, from : $nodes, val : $ints]; $ints \in {$ints, $ints}
    Cardinality($ints) <= 1; Cardinality($nodes) = 2; Cardinality($msgs) > 2; IF $bool THEN $bool ELSE $bool`),
  int: lines(String.raw`
    $int + $int; $int - $int; $int * $int; -$int; $int ^ 2; PartialDiv($int, $int); PartialMod($int, $int)
    PartialAt($fn, $int); PartialAt($seq, $int); PartialHead($seq); Len($seq); PartialVal($msg); f[$node]
    [f EXCEPT ![$node] = @ + $int][$node]; IF $bool THEN $int ELSE $int; PartialCase($bool, $bool)
    Cardinality({$int, $int, $int}); Cardinality($index .. $index); LET @int == $$int IN $int`),
  node: lines('$msg.from; IF $bool THEN $node ELSE $node'),
  ints: lines(String.raw`
    $ints \cup $ints; $ints \cap $ints; $ints \ $ints; {$int, $int}; $index .. $index; DOMAIN $fn; DOMAIN $seq
    {@int \in $$ints : $bool}; {$int : @int \in $$ints}; {$int : @msg \in $$msgs}; UNION {$ints : @node \in $$nodes}
    IF $bool THEN $ints ELSE $ints`),
  nodes: lines(
    String.raw`$nodes \cup {$node}; $nodes \ $nodes; {@node \in $$nodes : $bool}; {$node : @msg \in $$msgs}`,
  ),
  seq: lines(String.raw`
    Append($list, $int); $list \o $list; PartialTail($seq); PartialSubSeq($seq, $int, $int); <<$int, $int>>
    [$seq EXCEPT ![$int] = $int]; [@int \in 1..$$index |-> $int]; IF $bool THEN $seq ELSE $seq`),
  fn: lines(String.raw`
    $seq; [@int \in $$ints |-> $int]; [$fn EXCEPT ![$int] = @ + $int]; $fn @@ $fn; $int :> $int
    IF $bool THEN $fn ELSE $fn`),
  msg: lines(String.raw`
    [type |-> "response", from |-> $node, val |-> $int]; [$msg EXCEPT !.from = $node]; IF $bool THEN $msg ELSE $msg`),
  msgs: lines(
    String.raw`$msgs \cup {$msg}; $msgs \ {$msg}; {@msg \in $$msgs : $bool}; [type : {"request"}, from : $nodes]`,
  ),
};

/** Adds and favours expressions that need axioms or boxes (first-order handles for sets and functions). */
export const axiomatized: Grammar = {
  ...exact,
  bool: [
    ...lines(String.raw`
      $int = $int; $int < $int; $int >= $int; $int \in $ints; $bool /\ $bool; $bool => $bool; IsFiniteSet($ints)
      \A @ints \in SUBSET $$ints : $bool; \E @nodes \in SUBSET $$nodes : $bool; \E @fn \in [{1, 2} -> $$ints] : $bool
      \A @int \in $$ints : $bool; \E @msg \in $$msgs : $bool; $ints = $ints; $fn = $fn`),
  ],
  int: lines(String.raw`
    Cardinality($ints); Cardinality($nodes); Cardinality($msgs); Cardinality({$ints, $ints}); PartialMax($ints)
    Cardinality($ints \X $nodes); Cardinality(SUBSET $nodes); PartialMax($ints); $int + $int; PartialVal($msg)
    PartialAt($fn, $int); IF $bool THEN $int ELSE $int`),
};

/** A random expression of the given type. */
export function generate(grammar: Grammar, type: string, depth: number, pick: Pick): string {
  let count = 0;
  type Bound = readonly (readonly [type: string, name: string])[];
  const expand = (requiredType: string, level: number, outer: Bound): string => {
    const productions = grammar[requiredType];
    if (level === 0 || productions === undefined || (level < depth && pick([0, 1, 2, 3, 4]) === 0)) {
      const names = outer.filter(([other]) => other === requiredType).map(([, name]) => name);
      return `(${pick(names.length > 0 && pick([true, true, false]) ? names : (leaves[requiredType] ?? [])).replaceAll(/\bz\b/g, `z${count}`)})`;
    }
    const production = pick(productions);
    const bound: Bound = [...production.matchAll(/@(\w+)/g)].map(([, other = '']) => [other, `v${++count}`]);
    const names = bound.map(([, name]) => name);
    // `$$` marks a subexpression that is outside the scope of the production's own variables.
    const text = production.replaceAll(/(@|\$\$?)(\w+)/g, (_, sigil: string, other: string) =>
      sigil === '@'
        ? (names.shift() as string)
        : expand(other, level - 1, sigil === '$' ? [...outer, ...bound] : outer),
    );
    return `(${text})`;
  };
  return expand(type, depth, []);
}

/** Random values for the variables, followed by the constant `Node`. */
export function generateState(pick: Pick): readonly TlaValue[] {
  const nodes = ['n1', 'n2', 'n3'].slice(0, pick([1, 2, 3])).map((name) => modelValue(name));
  const number = (): number => pick([0, 1, 2, 3]);
  const randomSubset = (items: readonly TlaValue[]): TlaValue => set(items.filter(() => pick([true, false])));
  const messages = nodes.flatMap((from): TlaValue[] => [
    { type: 'request', from },
    { type: 'response', from, val: number() },
  ]);
  return [
    number(),
    number(),
    pick([true, false]),
    pick(nodes),
    randomSubset([0, 1, 2, 3]),
    randomSubset(nodes),
    mapping(nodes.map((node) => [node, number()] as const)),
    Array.from({ length: pick([0, 1, 2]) }, number),
    randomSubset(messages),
    set(nodes),
  ];
}
