import type { Random } from '../../../tla/fuzz/random.js';

// Specifications whose collections change a little in each step, with random formulas about them.

const variables = ['s', 't', 'f', 'q', 'logs', 'msgs', 'c', 'd'];

/** Each is an action with the integer parameters a and b. Some store a value of the wrong type, and others repair that. */
export const updates: readonly string[] = String.raw`s' = s \cup {a}
s' = s \ {a}
s' = ({a, b} \cup s) \ {a + 1, b + 1}
t' = t \cup {a, b}
t' = t \ (s \cap {a, b})
t' = IF a % 8 = 0 THEN s ELSE IF a % 8 = 1 THEN t \cup s ELSE t \ {a}
f' = [f EXCEPT ![a] = b]
f' = f @@ (a :> b)
f' = (a :> b) @@ (b :> Odd(a)) @@ f
f' = [x \in DOMAIN f \ {a} |-> f[x]]
f' = [x \in DOMAIN f \cup {a} |-> IF x = a THEN b ELSE f[x]]
f' = [x \in DOMAIN f \cup {a} |-> IF x # Odd(b) THEN f[x] ELSE a]
f' = [x \in DOMAIN f \cup {a, b} |-> IF x \in DOMAIN f THEN f[x] ELSE 0]
f' = [x \in DOMAIN f |-> IF x \in {a, b} THEN x ELSE f[x]]
f' = [x \in DOMAIN f |-> IF ToString(f[x]) \in {ToString("odd"), "None"} THEN 1 ELSE f[x]]
q' = Append(q, a)
q' = <<Head(q)>> \o q \o <<a>>
q' = Tail(q)
q' = [q EXCEPT ![a] = b]
q' = SubSeq(q, 1, a - 1) \o SubSeq(q, a + 1, Len(q))
q' = [i \in 1..(Len(q) - 1) |-> q[i]]
logs' = [logs EXCEPT ![1 + (a % 2)] = Append(@, b)]
logs' = [logs EXCEPT ![1 + (a % 2)] = SubSeq(q, 1, Len(q) - (b % 3))]
msgs' = msgs \cup {[type |-> "a", n |-> a], [type |-> "b", n |-> a, v |-> b]}
msgs' = {m \in msgs : m.n # a}
c' = Odd(a)
c' = a
d' = a
d' = d + 1`.split('\n');

const sets =
  String.raw`s;t;DOMAIN f;DOMAIN q;1..Len(q);2..d;Upto;1..N;s \cup t;s \cap t;s \ t;DOMAIN logs[1 + (a % 2)]`.split(
    ';',
  );

function integer(random: Random, names: readonly string[]): string {
  const x = random.pick(names);
  if (random.below(3) === 0) return x;
  return random.pick([
    `(${x} % 3)`,
    `(${x} + 1)`,
    `(${x} + d)`,
    `f[${x}]`,
    `q[${x}]`,
    `At(f, ${x})`,
    `At(q, ${x} - 1)`,
    `At(f, At(q, ${x}))`,
    `At(logs[1 + (${x} % 2)], ${x})`,
    `Len(logs[1 + (${x} % 2)])`,
  ]);
}

function predicate(random: Random, names: readonly string[], depth: number): string {
  const inner = (more: readonly string[] = []): string => predicate(random, [...names, ...more], depth - 1);
  const x = integer(random, names);
  const other = random.pick(['a', 'b', 'c', 'd', '(a % 3)', 'Len(q)', 'f[a]', '2', integer(random, names)]);
  const relation = random.pick(['=', '=', '#', '<', '<=', '>', '>=']);
  const y = `y${depth}`;
  const atoms = [
    () => `${x} ${relation} ${other}`,
    () => `${other} ${relation} ${x}`,
    () => `${x} ${random.pick(['\\in', '\\notin'])} ${random.pick([...sets, '{a, c}', 'c..d', 'Nat'])}`,
    () => random.pick([`[type |-> "a", n |-> ${x}] \\in msgs`, `<<${x}, 1>> = <<c, 1>>`]),
  ];
  const compounds = [
    () => `${inner()} /\\ ${inner()}`,
    () => `${inner()} ${random.pick(['\\/', '=>'])} ${inner()}`,
    () => `${inner()} ${random.pick(['/\\', '\\/', '<=>'])} ~${inner()}`,
    () => `IF ${inner()} THEN ${inner()} ELSE ${inner()}`,
    () => `LET ${y} == ${random.pick([x, other])} IN ${inner([y])}`,
    () => `${random.pick(['\\A', '\\E'])} ${y} \\in ${random.pick(['{1, a}', '1..2', 't'])} : ${inner([y])}`,
  ];
  return `(${random.pick(depth === 0 || random.below(4) === 0 ? atoms : compounds)()})`;
}

function loop(random: Random): readonly [bound: string, test: string, term: string] {
  if (random.below(4) > 0)
    return [`x \\in ${random.pick(sets)}`, predicate(random, ['x'], 2), integer(random, ['x'])];
  return ['x \\in msgs', `x.type = "b" /\\ ${predicate(random, ['x.n', 'x.v'], 2)}`, 'x.n'];
}

/** A set, and terms of its element. */
function table(random: Random, x: string): readonly [bound: string, term: () => string] {
  if (random.below(3) > 0) return [`${x} \\in ${random.pick(sets)}`, () => integer(random, [x])];
  return [
    `${x} \\in msgs`,
    () => random.pick([`${x}.n`, `${x}.n`, `${x}.v`, `At(f, ${x}.n)`, `(${x}.n % 4)`]),
  ];
}

/** Nested loops of the forms that have an index, and near misses. */
function join(random: Random): string {
  const [outer, x] = table(random, 'x');
  const [inner, y] = table(random, 'y');
  const order = () => random.pick(['#', '<', '<=', '>', '>=']);
  const atom = () =>
    random.pick([
      `${x()} = ${y()}`,
      `${y()} = ${x()}`,
      `${x()} ${order()} ${y()}`,
      `${y()} ${order()} ${x()}`,
      `${random.pick([x, y])()} ${order()} ${random.pick(['3', 'c', 'd'])}`,
    ]);
  const test = random.pick([
    atom(),
    `${atom()} /\\ ${atom()}`,
    `${atom()} /\\ ${atom()} /\\ ~(${atom()})`,
    `${atom()} /\\ (${atom()} \\/ ${atom()})`,
  ]);
  const set = random.pick([...sets, '{f[k] : k \\in DOMAIN f}']);
  return random.pick([
    `{${outer} : \\E ${inner} : ${test}}`,
    `{${outer} : \\A ${inner} : ~(${test})}`,
    `{${outer} : \\A ${inner} : ${test} => ${atom()}}`,
    `{${outer} : \\E ${inner.replace(/in (.*)/, 'in ($1)')} \\ {x} : ${test}}`,
    `Unique(${set}, LAMBDA x : ${integer(random, ['x'])})`,
    `{<<x, {${inner} : ${test}}>> : ${outer}}`,
    `\\A ${outer}, ${inner} : ${test} => ${atom()}`,
    `CHOOSE x \\in ${set} : \\A y \\in ${random.pick([set, set, 't'])} : ${random.pick(['', 'x # y => '])}x ${order()} y`,
  ]);
}

function expression(random: Random): string {
  if (random.below(3) === 0) return join(random);
  const [bound, test, term] = loop(random);
  const [left, right] = [random.pick(sets), random.pick(sets)];
  return random.pick([
    `\\A ${bound} : ${test}`,
    `\\E ${bound} : ${test}`,
    `CHOOSE ${bound} : ${test}`,
    `{${bound} : ${test}}`,
    `{${bound} : ~(${test})}`,
    `{${term} : ${bound}}`,
    `\\E x \\in ${left}, z \\in ${right} : ${predicate(random, ['x', 'z'], 1)}`,
    `(${left}) ${random.pick(['\\subseteq', '\\cup', '\\cap', '\\', '='])} (${right})`,
    random.pick([
      `f \\in [DOMAIN f -> 0..(N + d)]`,
      `logs \\in [1..2 -> Seq(0..(N + a))]`,
      `q = logs[1]`,
      `{m \\in msgs : m.type = "a"} \\subseteq [type : {"a"}, n : 0..(N + d)]`,
    ]),
  ]);
}

function guardedAction(random: Random): string {
  const [bound, test, term] = loop(random);
  // With alternatives, the plain evaluator takes exponential time unless they exclude each other.
  const atom = predicate(random, [term], 0);
  return random.pick([
    `d' = a /\\ \\E ${bound} : ((${test}) = TRUE /\\ c' = ${term})`,
    `d' = a /\\ \\E ${bound} : ((${atom} \\/ ${term} = b) /\\ c' = ${term})`,
    `d' = a /\\ c' = b /\\ \\E ${bound} : (${test})' /\\ ${atom}`,
    `d' = a /\\ c' = b /\\ \\A ${bound} : (${atom} \\/ (~${atom} /\\ \\E z \\in {0, 1} : (z = 1 /\\ ${term} # b)))`,
  ]);
}

/** Has the actions `Update0`… and `Guarded0`…, and the operators `Value0`…. Collections start with about `size` items. */
export function specification(random: Random, size: number, formulas: number): string {
  const actions = [
    ...updates.map((text, i) => {
      const others = variables.filter((name) => !text.startsWith(`${name}'`));
      return [`Update${i}`, `UNCHANGED <<${others.join(', ')}>> /\\ ${text}`];
    }),
    ...Array.from({ length: formulas / 4 }, (_, i) => [
      `Guarded${i}`,
      `UNCHANGED <<s, t, f, q, logs, msgs>> /\\ ${guardedAction(random)}`,
    ]),
  ];
  return String.raw`CONSTANT None
VARIABLES ${variables.join(', ')}
N == ${size}
Upto == 1..d
Odd(a) == IF a % 7 = 3 THEN "odd" ELSE IF a % 7 = 4 THEN None ELSE a
Unique(S, K(_)) == \A u, w \in S : K(u) = K(w) => u = w
At(g, k) == IF k \in DOMAIN g THEN g[k] ELSE 0
Init == /\ s = 1..N /\ t = 2..N /\ c = 1 /\ d = N
        /\ f = [i \in 1..N |-> i] /\ q = [i \in 1..N |-> i % 5] /\ logs = <<q, q>>
        /\ msgs = {[type |-> "b", n |-> i, v |-> i % 3] : i \in 1..N}
${actions.map(([name, body]) => `${name}(a, b) == ${body}`).join('\n')}
Next == \E a, b \in Nat : ${actions.map(([name]) => `${name}(a, b)`).join(' \\/ ')}
${Array.from({ length: formulas }, (_, i) => `Value${i}(a, b) == ${expression(random)}`).join('\n')}`;
}
