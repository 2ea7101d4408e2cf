// Small specifications and concurrent runs in which the order of events often matters.
import type { StateSpace } from '@synod/state-space/internal';
import { type TlaValue, toJson } from '@synod/tla';
import type { Random } from '../../../tla/fuzz/random.js';
import { chance } from './random.js';

const lines = (text: TemplateStringsArray): readonly string[] =>
  String.raw(text)
    .trim()
    .split(/\s*[\n;]\s*/);

interface Variable {
  readonly init: string;
  readonly guards: readonly string[];
  readonly updates: readonly string[];
  readonly invariants: readonly string[];
}

/** The parameters `a` and `b` range over K, and `p` over two model values. NUM stands for an integer. */
const variables: Record<string, Variable> = {
  s: {
    init: '{1}',
    guards: lines`a \in s; a \notin s; NUM \in s; s = {}; s # {}; Cardinality(s) < 2; Cardinality(s) >= b; {a, b} \subseteq s
      s \subseteq {a, b}; \A x \in s : x >= a; \E x \in s : x > a; a \in K \ s; Sum(s) < 4; \A x \in K : x \in s \/ x # a`,
    updates: lines`s \cup {a}; {a} \cup s; s \ {a}; s \ {b}; (s \ {a}) \cup {b}; {a}; s \cup {NUM}; {x \in s : x # a}; K \ s
      s \cup {x + 1 : x \in 1..(a - 1)}; s \ (1..a)`,
    invariants: lines`s \subseteq {1, 2}; s \cap {2} = {}; ~({1, 2} \subseteq s); \A x \in s : f[x] < 2; s \cap DOMAIN d = {}; s # {}`,
  },
  n: {
    init: '1',
    guards: lines`n >= a; n < a; n = b; n - a <= 0; a - n > 0; n % 2 = 0; -n < 0; n > 0 => a = 1`,
    updates: lines`n + 1; n - 1; n + a; n - a; a + n; a - n; n + (a - b); a; n + NUM; NUM; 2 * n`,
    invariants: lines`n >= 0; n # 2; n >= f[1]`,
  },
  f: {
    init: String.raw`[x \in K |-> 1]`,
    guards: lines`f[a] = b; f[a] >= b; f[a] < f[b]; f[a] # 1; \A x \in K : f[x] <= a; f[1 + (NUM % 3)] = 1`,
    updates: lines`[f EXCEPT ![a] = b]; [f EXCEPT ![a] = @ + 1]; [f EXCEPT ![a] = @ - 1, ![b] = @ + 1]; [f EXCEPT ![a] = f[b]]
      [f EXCEPT ![a] = 2, ![b] = f[b]]; [f EXCEPT ![a] = f[a] - 1, ![b] = f[b] + 1]; [f EXCEPT ![NUM] = a]
      [f EXCEPT ![a] = IF @ < b THEN b ELSE @]; [f EXCEPT ![a] = NUM]; <<a, b, 1>>`,
    invariants: lines`f[1] <= f[2]; \A x, y \in K : f[x] - f[y] < 2; f \in [K -> 1..2]; \A x \in 1..2 : f[x] <= f[x + 1]; f[1] + f[2] # 3`,
  },
  d: {
    init: '(2 :> 1)',
    guards: lines`a \in DOMAIN d; a \notin DOMAIN d; a \in DOMAIN d /\ d[a] = b; a \in DOMAIN d => d[a] = b; d # <<>>; \A x \in DOMAIN d : d[x] # a`,
    updates: lines`(a :> b) @@ d; d @@ (a :> b); [x \in DOMAIN d \ {a} |-> d[x]]; [d EXCEPT ![a] = b]; [d EXCEPT ![a] = @ + 1]
      [x \in DOMAIN d \cup {a} |-> IF x = a THEN b ELSE d[x]]; [x \in DOMAIN d \ {a} |-> b]`,
    invariants: lines`\A x \in DOMAIN d : d[x] < 3; \A x, y \in DOMAIN d : d[x] = d[y]`,
  },
  q: {
    init: '<<1>>',
    guards: lines`q # <<>> /\ Head(q) = a; q = <<>>; Len(q) < 2; Len(q) = a; Len(q) > 1 /\ q[2] = a; a \in DOMAIN q`,
    updates: lines`Append(q, a); Append(q, 1); Tail(q); Tail(q); Append(Tail(q), Head(q)); Tail(Append(q, a)); <<a>> \o q; [q EXCEPT ![1] = a]`,
    invariants: lines`Len(q) < 3; q # <<>>; \A i \in DOMAIN q : q[i] <= i`,
  },
  m: {
    init: '{[to |-> P1, v |-> 1]}',
    guards: lines`[to |-> p, v |-> a] \in m; \E x \in m : x.to = p /\ x.v >= a; ~\E x \in m : x.v = a; \A x \in m : x.to = p => x.v < a
      \A x \in m : x.to = p; \E x \in m : x.to = p \/ x.v = a; Cardinality({x \in m : x.v = a}) = 1; \A y \in {P1, P2} : \E x \in m : x.to = y`,
    updates: lines`m \cup {[to |-> p, v |-> a]}; m \ {[to |-> p, v |-> a]}; m \cup {[to |-> p, v |-> NUM]}; m \cup {[to |-> y, v |-> a] : y \in {P1, P2}}`,
    invariants: lines`\A x, y \in m : x.to = y.to => x = y; \A x \in m : x.v \in s`,
  },
  r: {
    init: String.raw`[y \in {P1, P2} |-> [n |-> 1, s |-> {}]]`,
    guards: lines`r[p].n = a; a \in r[p].s; a \notin r[P1].s; r[P1] = r[P2]; p = P1`,
    updates: lines`[r EXCEPT ![p].n = a]; [r EXCEPT ![p].s = @ \cup {a}]; [r EXCEPT ![p] = [n |-> a, s |-> {b}]]; [r EXCEPT ![p] = [@ EXCEPT !.n = @ + 1]]`,
    invariants: lines`\A y \in {P1, P2} : r[y].n \notin r[y].s; r[P1].n <= r[P2].n`,
  },
};

const hiddenSteps = {
  s: lines`s \ {a}; s \cup {2}`,
  n: lines`IF n < 2 THEN n + 1 ELSE n; f[1] % 2`,
  f: lines`[f EXCEPT ![1] = a]; [f EXCEPT ![a] = 2]`,
  q: lines`IF q = <<>> THEN q ELSE Tail(q)`,
};

const choices = lines`\E c \in s :; \E c \in 1..2 :; \E z \in m : z.to = p /\ LET c == z.v IN; \E c \in K : c = b /\ TRUE`;
const numbers = lines`n; f[b]; Len(q); Cardinality(s); b`;
const actions = ['A', 'B', 'C', 'D'];

export function randomSpecification(rng: Random): { readonly text: string; readonly config: string } {
  const names = Object.keys(variables);
  const used = Array.from({ length: 1 + rng.below(3) }, () => rng.pick(names));
  const part = (kind: 'guards' | 'updates' | 'invariants', name = rng.pick(used)): string =>
    `(${rng.pick(variables[name]?.[kind] ?? []).replace('NUM', rng.pick(numbers))})`;
  const unchanged = (changed: readonly string[]): string =>
    `UNCHANGED <<${names.filter((name) => !changed.includes(name)).join(', ')}>>`;
  const assignment = (name: string): string => {
    const update = part('updates', name);
    const value = chance(rng, 10) ? `IF ${part('guards')} THEN ${update} ELSE ${name}` : update;
    return `${update.includes('Tail(q)') ? 'q # <<>> /\\ ' : ''}${name}' = (${value})`;
  };
  const step = (): string => {
    const changed = [...new Set(used.filter(() => chance(rng, 55)))];
    const guards = [part('guards'), `(${part('guards')} \\/ ~${part('guards')})`].filter((_, i) =>
      chance(rng, i === 0 ? 60 : 15),
    );
    const after = chance(rng, 8) ? [`${part('guards')}'`] : [];
    return `(${[...guards, ...changed.map(assignment), unchanged(changed), ...after].join(' /\\ ')})`;
  };
  const body = (): string => {
    if (chance(rng, 70)) return step();
    const choice = rng.pick(choices).replace(/TRUE$/, '');
    return rng.pick([
      `${step()} \\/ ${step()}`,
      `IF ${part('guards')} THEN ${step()} ELSE ${step()}`,
      `${choice} c \\in K /\\ ${step().replaceAll(/\ba\b/g, 'c')}`,
    ]);
  };
  const hidden = (name: string): string => {
    const [variable, updates] = rng.pick(Object.entries(hiddenSteps));
    return `${name}(a) == LET b == 2 p == P1 IN ${chance(rng, 50) ? part('guards') : 'TRUE'} /\\ ${variable}' = (${rng.pick(updates)}) /\\ ${unchanged([variable])}`;
  };
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS P1, P2
VARIABLES ${names.join(', ')}
K == 1..3
RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Sum(S \ {e})
Init == ${Object.entries(variables)
    .map(([name, { init }]) => `${name} = ${init}`)
    .join(' /\\ ')}
${actions.map((name) => `${name}(a, b, p) == ${body()}`).join('\n')}
${['G', 'H'].map(hidden).join('\n')}
Next == \E a \in K : G(a) \/ H(a) \/ \E b \in K, p \in {P1, P2} : ${actions.map((name) => `${name}(a, b, p)`).join(' \\/ ')}
Inv == ${part('invariants')}
Other == ${part('invariants')}
Steps == [][Other => Inv']_${rng.pick(used)}
Stays == [](~Other => []~Other)
====`;
  const checks = rng.pick([
    '',
    '',
    'INVARIANT Other',
    'PROPERTY Steps',
    'PROPERTY Stays',
    'CONSTRAINT Other',
  ]);
  return { text, config: `CONSTANTS P1 = P1 P2 = P2 INIT Init NEXT Next INVARIANT Inv ${checks}` };
}

function logged(value: TlaValue | undefined): unknown {
  return typeof value === 'symbol' ? toJson(value) : value;
}

/** A behaviour that is spread over some processes, with a few events that it did not take. */
export function randomRun(
  space: StateSpace,
  rng: Random,
): { readonly header: object; readonly events: readonly object[] } {
  const order = rng.pick(['clock', 'clock', 'interval']);
  const hidden = chance(rng, 15) ? rng.pick([['G'], ['G', 'H']]) : [];
  const repeatable = chance(rng, 15) ? ['A', 'B'] : [];
  const clocks = Array.from({ length: 2 + rng.below(3) }, (): Record<string, number> => ({}));
  const [messages, errors, observations] = [
    rng.pick([0, 30, 70]),
    rng.pick([0, 15, 40]),
    rng.pick([0, 0, 30]),
  ];
  let [state] = space.initial;
  let previous = {};
  const events = Array.from({ length: 4 + rng.below(hidden.length > 0 ? 2 : 6) }, (_, time) => {
    const action = rng.pick(actions);
    const steps =
      state === undefined || chance(rng, errors) ? [] : [...space.steps(state, { action, parameters: [] })];
    const step = steps.length > 0 ? rng.pick(steps) : undefined;
    state = step?.to ?? state;
    const [a = 1 + rng.below(3), b = 1 + rng.below(3), p = 'P1'] = step?.label.parameters.map(logged) ?? [];
    const [, n, f = []] =
      state === undefined ? [] : (space.values(state) as readonly [unknown, number, readonly number[]]);
    const observed = rng.pick([
      { state: { n } },
      { state: { f: { 2: f[1] ?? 1 } } },
      { state: { s: { '#contains': [a] } } },
      { derived: { Other: true } },
    ]);
    const payload = {
      action,
      params: chance(rng, 6) ? { b } : { a, b, p },
      ...(chance(rng, observations) && observed),
    };
    if (time === 0 || repeatable.length === 0 || chance(rng, 60))
      previous = chance(rng, 3) ? { step: false, derived: { Inv: true } } : payload;
    const clock = rng.pick(clocks);
    const process = `p${clocks.indexOf(clock)}`;
    if (chance(rng, messages))
      for (const [name, count] of Object.entries(rng.pick(clocks)))
        clock[name] = Math.max(count, clock[name] ?? 0);
    const seq = clock[process] ?? 0;
    clock[process] = seq + 1;
    const stamp =
      order === 'clock' ? { clock: { ...clock } } : { start: time - rng.below(4), end: time + rng.below(4) };
    return { process, seq, ...stamp, ...previous };
  });
  const inLines = chance(rng, 30) ? events.toSorted((x, y) => x.process.localeCompare(y.process)) : events;
  return { header: { trace: 1, spec: 'M', order, hidden, repeatable }, events: inLines };
}
