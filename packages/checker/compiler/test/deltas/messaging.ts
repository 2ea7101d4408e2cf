// Generates small message-passing specifications from the forms that learned deltas treat specially.
import type { Random } from '../../../tla/fuzz/random.js';
import type { Model } from '../differential/model.js';
import { modelOf } from './support.js';

type Sort = 'bool' | 'int' | 'node' | 'msg' | 'set' | 'bag' | 'map' | 'vector' | 'seq';

const { raw } = String;

const list = (text: TemplateStringsArray): readonly string[] =>
  raw(text)
    .trim()
    .split(/\s*[;\n]\s*/);

/**
 * `$int` is an expression of that sort, and `?m` is a fresh name, whose sort is given by {@link sortOfName}.
 * `$int(m)` may use that name.
 */
const forms: Readonly<Record<Sort, readonly string[]>> = {
  bool: list`
    $int < $int; $int = $int; $node = $node; $int \in 1..$int; ~$bool; $bool = $bool
    $bool /\ $bool; $bool \/ $bool; $bool => $bool
    $msg \in $set; $msg \notin $set; $set = {}; {$msg} = $set; $set = $set; $set \subseteq $set
    $bag = EmptyBag; $bag = $bag; $map # $map; $vector = $vector; $seq = <<>>
    IsFiniteSet($set); IsABag($map); BagIn($msg, $bag); $bag \sqsubseteq $bag
    \E ?m \in $set : $bool(m); \A ?m \in $set : $bool(m); \A ?p \in DOMAIN $vector : $bool(p)
    \E ?m \in $set, ?p \in S : $bool(mp); \A ?m, ?n \in $set : $bool(mn)
    \E ?s \in {$set, $set} : $bool(s); \E <<?p, ?k>> \in {<<?m.to, ?m.val>> : ?m \in $set} : $bool(pk)
    msgs \subseteq Low; msgs \in SUBSET Low; DOMAIN bag \subseteq Low; term \in [S -> 0..1]; map \in [Low -> 0..1]
    LET ?k == $int IN (\E ?m \in $set : ?m.val = ?k) = (\A ?n \in $set : ?n.val < ?k)
    LET ?s == $set IN \A ?m \in ?s : \E ?n \in ?s : $bool(mns)
    LET ?o(?k) == ?k < $int IN \E ?m \in $set : ?o(?m.val) /\ ~?o($int(m))
    LET ?o == {?k \in Nat : ?k > $int} IN 1 \in ?o \/ \E ?m \in $set : ?m.val \in ?o
    Between($set, $int); Some($set, LAMBDA ?m : $bool(m))
    ENABLED (\E ?m \in msgs : ?m.val > last /\ msgs' = msgs \ {?m} /\ msgs' # {})`,
  int: list`
    $msg.val; $vector[$node]; ($int + $int) % 3; Len($seq); IF $bool THEN $int ELSE $int
    Cardinality($set); BagCardinality($bag); BagCardinality($map); CopiesIn($msg, $bag); CopiesIn($msg, $map)
    Cardinality({$int(m) : ?m \in $set}); Cardinality(UNION {0..?m.val : ?m \in $set}); Sum($set)
    CASE $bool -> $int [] OTHER -> $int; CHOOSE ?k \in 0..2 : ?k = 2 \/ $bool(k)
    LET ?o[?k \in Nat] == IF ?k = 0 THEN $int ELSE ?o[?k - 1] IN ?o[1] + Cardinality({?m \in $set : ?o[?m.val] > 0})`,
  node: list`$msg.to; IF $bool THEN $node ELSE $node`,
  msg: list`
    Msg($node, $int); [$msg EXCEPT !.val = (@ + $int) % 3]
    LET ?s == $set IN IF ?s = {} THEN $msg ELSE CHOOSE ?m \in ?s : \A ?n \in ?s : ?n.val <= ?m.val`,
  set: list`
    $set \cup {$msg}; {$msg, $msg} \cup $set; $set \ {$msg}; $set \cup $set; $set \ $set; $set \cap $set
    {?m \in $set : $bool(m)}; {?m \in $set : ?m.val # $int}; {$msg(m) : ?m \in $set}
    DOMAIN $bag; DOMAIN $map; IF $bool THEN $set ELSE $set`,
  bag: list`
    $bag (+) SetToBag({$msg}); $bag (-) SetToBag({$msg}); $bag (-) SetToBag($set); $bag (+) $bag
    Add($bag, $msg); Drop($bag, $msg); SetToBag($set)`,
  map: list`
    $map @@ ($msg :> $int); ($msg :> $int) @@ $map; $map @@ $bag; Add($map, $msg); Drop($map, $msg)
    [$map EXCEPT ![$msg] = $int]; $map (-) $bag; [?m \in $set |-> $int(m)]
    LET ?o == $map IN [?m \in {?n \in DOMAIN ?o : ?o[?n] > $int(n)} |-> ?o[?m]]
    [?m \in DOMAIN map |-> (($msg :> 2) @@ map)[?m]]`,
  vector: list`
    [$vector EXCEPT ![$node] = $int]; [$vector EXCEPT ![$node] = (@ + 1) % 3, ![$node] = @]; [?p \in S |-> $int(p)]
    [$vector EXCEPT ![$node] = Cardinality({?m \in $set : ?m.val >= @})]`,
  seq: list`
    Append($seq, $int); SelectSeq($seq, LAMBDA ?k : $bool(k)); <<$int>>
    LET ?o == $seq IN IF ?o = <<>> THEN ?o ELSE [?o EXCEPT ![1] = $int]`,
};

const sortOfName: Readonly<Record<string, Sort>> = { m: 'msg', n: 'msg', p: 'node', k: 'int', s: 'set' };

const leaves: typeof forms = {
  bool: list`flag; last = $int; $msg \in $set`,
  int: list`1; last; term[$node]; $msg.val`,
  node: list`p`,
  msg: list`Msg($node, 0); Msg($node, last)`,
  set: list`msgs; msgs; DOMAIN bag; DOMAIN map`,
  bag: list`bag`,
  map: list`map`,
  vector: list`term`,
  seq: list`log`,
};

/** Values of no particular sort, and expressions that fail in some states. */
const erroneous = list`
  "a"; 0; p; {}; {1}; <<>>; <<1>>; [val |-> 1]; [to |-> p, val |-> "a"]; msgs; map; term; Nat
  map[$msg]; log[1]; 1 \div last; CHOOSE ?m \in msgs : ?m.val = 0; {?m \in msgs : 1 \div (2 - ?m.val) = 0}`;

const variables: Readonly<Record<string, Sort>> = {
  msgs: 'set',
  bag: 'bag',
  map: 'map',
  term: 'vector',
  log: 'seq',
  last: 'int',
  flag: 'bool',
};

/** `$step` assigns the variables. */
const actions = list`
  $step; $bool /\ $step; IF $bool THEN $step ELSE $step
  \E ?m \in $set : ?m.to = p /\ $step(m)
  \E ?m \in $set : $bool(m) /\ \E ?n \in $set(m) : ?n.to = p /\ $step(mn)
  \E ?m, ?n \in $set : ?m.to = p /\ ?m.val < ?n.val /\ $step(mn)
  \E ?k \in {last, $int} : \E ?m \in {?n \in $set : ?n.to = p} : $step(km)
  LET ?k == $int IN (\E ?m \in $set : ?m.val = ?k /\ $step(km)) \/ (\E ?n \in $set : ?n.val > ?k /\ $step(kn))
  (\E ?m \in $set : ?m.to = p) /\ $step; $step /\ \E ?m \in msgs' : ?m.to = p /\ $bool(m)
  (\A ?k \in 0..1 : \E ?m \in $set : ?m.val >= ?k /\ ?m.to = p) /\ $step`;

const stepConditions = list`
  $bool; $bool; msgs' = $set; bag' = $bag; map' = $map; term' = $vector; UNCHANGED <<msgs, term, last>>
  UNCHANGED map; msgs \subseteq msgs'; Grows(Sum(msgs)); Between(DOMAIN bag, last)' = Between(DOMAIN bag, last)`;

/** Values for a variable that changes its kind. All of one list are comparable. */
const shifts = [
  list`[a |-> 0]; [a |-> 1, b |-> last]`,
  list`<<0>>; <<1, last>>`,
  list`{}; p`,
  list`<<>>; p`,
  list`{1}; {"a", "b"}`,
];

interface Scope {
  readonly random: Random;
  readonly terms: readonly (readonly [Sort, string])[];
  readonly depth: number;
  readonly hasErrors: boolean;
  readonly names: { count: number };
}

function expand(template: string, scope: Scope): string {
  const id = scope.names.count++;
  const named = template.replaceAll(/\?(\w)/g, `$1_${id}`);
  return named.replaceAll(/\$(\w+)(?:\((\w+)\))?/g, (_, sort: Sort | 'step', names: string | undefined) => {
    const bound = Array.from(names ?? '', (name) => [sortOfName[name] as Sort, `${name}_${id}`] as const);
    const inner = { ...scope, terms: [...scope.terms, ...bound] };
    return `(${sort === 'step' ? step(inner) : expression(sort, inner)})`;
  });
}

function expression(sort: Sort, scope: Scope): string {
  const { random, depth } = scope;
  const inner = { ...scope, depth: depth - 1 };
  if (scope.hasErrors && random.below(60) === 0)
    return expand(`IF clock < 2 THEN $${sort} ELSE ${random.pick(erroneous)}`, inner);
  if (depth > 0 && random.below(2 * depth + 1) > 0) return expand(random.pick(forms[sort]), inner);
  const terms = scope.terms.filter(([other]) => other === sort);
  if (terms.length > 0 && random.below(4) > 0) return random.pick(terms)[1];
  return expand(random.pick(leaves[sort]), inner);
}

function shuffled(random: Random, items: readonly string[]): string[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.below(rest.length), 1));
}

function withPrimed(scope: Scope, names: readonly string[]): Scope {
  const primed = names.map((name) => [variables[name] as Sort, `${name}'`] as const);
  return { ...scope, terms: [...scope.terms, ...primed] };
}

function step(scope: Scope): string {
  const unchanged = shuffled(scope.random, Object.keys(variables));
  const changed = unchanged.splice(0, 1 + scope.random.below(3));
  const assignments = changed.map((name, index) =>
    expand(`${name}' = $${variables[name]}`, withPrimed(scope, changed.slice(0, index))),
  );
  return [...assignments, `UNCHANGED <<${unchanged.join(', ')}>>`].join(' /\\ ');
}

const helpers = raw`Msg(to, val) == [to |-> to, val |-> val % 3]
Low == [to : S, val : 0..1]
Symmetry == Permutations(S)
Add(f, m) == IF m \in DOMAIN f THEN [f EXCEPT ![m] = @ + 1] ELSE f @@ (m :> 1)
Drop(f, m) == [x \in DOMAIN f \ {m} |-> f[x]]
Between(s, k) == (\E m \in s : m.val <= k) /\ (\E m \in s : m.val >= k)
Some(s, Test(_)) == \E m \in s : Test(m)
Grows(v) == v' >= v
RECURSIVE Sum(_)
Sum(s) == IF s = {} THEN 0 ELSE LET m == CHOOSE x \in s : TRUE IN m.val + Sum(s \ {m})`;

const sections = list`
  INVARIANT Inv; PROPERTY Prop; CONSTRAINT Bound; ACTION_CONSTRAINT StepBound; VIEW View; SYMMETRY Symmetry`;

/** The clock bounds the search, so that it can finish. Checks fail only late, so that their trees are replayed. */
export function messaging(random: Random): Model {
  const scope: Scope = {
    random,
    terms: [],
    depth: 2,
    hasErrors: random.below(4) === 0,
    names: { count: 0 },
  };
  const names = Object.keys(variables);
  const action = (): string => expand(random.pick(actions), scope);
  const onStep = (): string => expand(random.pick(stepConditions), withPrimed(scope, names));
  const padding = Array.from({ length: random.pick([1, 1, 1, 40]) }, (_, index) => `pad${index}`);
  const declared = shuffled(random, [...names, 'clock', 'shift', ...padding]);
  const hidden = random.pick(['clock', ...names]);
  const [before, after] = random.pick(shifts);
  const units = raw`VARIABLES ${declared.join(', ')}
${helpers}
View == <<${declared.filter((name) => name !== hidden).join(', ')}>>
Init == /\ \E p \in S : /\ p = CHOOSE q \in S : TRUE
                        /\ msgs \in {{}, {Msg(q, IF q = p THEN 1 ELSE 0) : q \in S}}
                        /\ bag = (Msg(p, 0) :> 2) @@ (Msg(p, 2) :> 1)
                        /\ map = ${random.pick(['<<>>', '(Msg(p, 1) :> 0)'])}
        /\ term = [p \in S |-> 0] /\ log = <<>> /\ last = 0 /\ flag = FALSE /\ clock = 0 /\ shift = ${before}
        /\ ${padding.map((name) => `${name} = 0`).join(' /\\ ')}
Tick(p) == /\ clock' = clock + 1 /\ UNCHANGED <<${padding.join(', ')}>>
           /\ shift' = ${random.below(4) === 0 ? `IF clock = 1 THEN ${after} ELSE shift` : 'shift'}
A(p) == clock < 3 /\ (${action()}) /\ Tick(p)
B(p) == clock < 3 /\ Tick(p) /\ (${action()})
Send(p) == /\ clock < 3 /\ Tick(p) /\ UNCHANGED <<bag, map, log, flag>>
           /\ term' = [term EXCEPT ![p] = @ + 1] /\ last' = term[p] /\ msgs' = msgs \cup {Msg(p, term'[p])}
Next == \E p \in S : A(p) \/ B(p) \/ Send(p)
Inv == \A p \in S : ${expand('$bool', scope)} \/ term[p] < 3
Prop == [][\A p \in S : (${onStep()}) \/ term'[p] < 3]_<<${names.join(', ')}>>
Bound == \E p \in S : ${expand('$bool', scope)} \/ clock < 3
StepBound == \A p \in S : (${onStep()}) \/ clock < 2`;
  return modelOf(units, ['CHECK_DEADLOCK FALSE', ...sections.filter(() => random.below(2) === 0)].join(' '));
}
