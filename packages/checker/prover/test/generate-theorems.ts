// Random whole theorems whose truth is known by construction. Each specification keeps a number, the measure, in an
// untyped variable, and each step changes it by a known amount. A behaviour is thus a list of numbers, on which a
// property is evaluated directly, without any code that the prover or the model checker uses.
import type { Pick } from './support.js';

/** Ways to write one kind of value. */
interface Representation {
  readonly name: string;
  /** Values whose measure is 2. */
  readonly initial: readonly string[];
  readonly measure: readonly string[];
  /** Expressions in `$` whose measure is greater or less by one. */
  readonly up: readonly string[];
  readonly down: readonly string[];
}

const alternatives = (text: string): readonly string[] => text.split(' ; ');

const sequences: Representation = {
  name: 'sequence',
  initial: alternatives(
    String.raw`<<0, 0>> ; [i \in 1..2 |-> 0] ; [i \in {1, 2} |-> i] ; (1 :> 0 @@ 2 :> 0)`,
  ),
  measure: ['Len($)'],
  up: alternatives(String.raw`Append($, 0) ; <<1>> \o $ ; [i \in 1..(Len($) + 1) |-> 0]`),
  down: alternatives(String.raw`Tail($) ; SubSeq($, 1, Len($) - 1) ; [i \in 1..(Len($) - 1) |-> $[i]]`),
};

/** Functions that sequence operators extend or shorten, so that the variable's inferred type has both alternatives. */
const functionsAsSequences: Representation = {
  ...sequences,
  initial: sequences.initial.slice(1),
  up: sequences.up.slice(0, 2),
  down: sequences.down.slice(0, 2),
};

const representations: readonly Representation[] = [
  sequences,
  {
    name: 'set',
    initial: alternatives(String.raw`{1, 2} ; 1..2 ; {i \in 0..2 : i > 0} ; DOMAIN <<0, 0>>`),
    measure: ['Cardinality($)'],
    up: alternatives(String.raw`$ \cup {Cardinality($) + 1} ; 1..(Cardinality($) + 1)`),
    down: alternatives(String.raw`$ \ {Cardinality($)} ; 1..(Cardinality($) - 1)`),
  },
  {
    name: 'record',
    initial: alternatives(String.raw`[a |-> 2, b |-> "s"] ; [i \in {"a", "b"} |-> 2] ; ("a" :> 2)`),
    measure: ['$.a', '$["a"]'],
    up: alternatives(String.raw`[$ EXCEPT !.a = @ + 1] ; [a |-> $.a + 1] ; [i \in {"a"} |-> $.a + 1]`),
    down: alternatives(String.raw`[$ EXCEPT !.a = @ - 1] ; [a |-> $.a - 1, c |-> {}]`),
  },
  {
    name: 'function',
    initial: alternatives(String.raw`<<2, 0>> ; [i \in 1..3 |-> 2] ; [i \in 0..1 |-> 2]`),
    measure: ['$[1]'],
    up: alternatives(String.raw`[$ EXCEPT ![1] = @ + 1] ; <<$[1] + 1>> ; [i \in 1..2 |-> $[1] + 1]`),
    down: alternatives(String.raw`[$ EXCEPT ![1] = @ - 1] ; <<$[1] - 1, 0, 0>> ; (1 :> $[1] - 1)`),
  },
  { name: 'integer', initial: ['2'], measure: ['$'], up: ['$ + 1'], down: ['$ - 1'] },
];

/** How the variable holds the value, and how the value is read from it. */
const containers: readonly (readonly [store: string, load: string])[] = [
  ['$', 'x'],
  ['$', 'x'],
  ['[f |-> $]', 'x.f'],
  [String.raw`[k \in {"p", "q"} |-> $]`, 'x["p"]'],
];

type Behaviour = readonly number[];

/** A formula in the measure `$` and a number `#`, and whether its safety part holds in a behaviour. */
type Property = readonly [text: string, holds: (behaviour: Behaviour, k: number) => boolean];

const atMost: Property[1] = (behaviour, k) => behaviour.every((m) => m <= k);
const avoids: Property[1] = (behaviour, k) => !behaviour.includes(k);

/** The forms that the prover supports. */
const plainProperties: readonly Property[] = [
  ['[]($ <= #)', atMost],
  ['[]($ >= # - 3)', (behaviour, k) => behaviour.every((m) => m >= k - 3)],
  [String.raw`\A j \in {#, # + 1} : []($ <= j)`, atMost],
  ["[][($)' > $]_x", (behaviour) => behaviour.every((m, index) => m === 2 + index)],
  [String.raw`[]($ <= #) /\ <>($ = 9)`, atMost],
  [String.raw`$ = 2 => []($ <= #) /\ <>($ = 3)`, atMost],
];

const otherProperties: readonly Property[] = [
  [String.raw`\A v \in {$} : []($ = v)`, (behaviour) => behaviour.length === 1],
  [String.raw`\A j \in 1..$ : [](j <= $)`, (behaviour) => behaviour.every((m) => m >= 2)],
  [String.raw`\A v \in {$} : [][$ = v]_x`, (behaviour) => behaviour.length <= 2],
  [String.raw`[]($ <= # /\ <>($ = 3))`, atMost],
  [String.raw`\E j \in {0, 1} : []($ <= # - j) /\ <>($ = 3)`, atMost],
  ['[]($ = # => []($ = #))', (behaviour, k) => avoids(behaviour.slice(0, -1), k)],
  ['$ = # ~> FALSE', avoids],
  ['~<>($ = #)', avoids],
  [String.raw`[](\E j \in $..# : <>($ = j))`, atMost],
  ['IF $ = 2 THEN []($ <= #) ELSE <>($ = 3)', atMost],
];

/** Ways to state that the specification `%` implies the property `$`. `Implies(A, B)` is `A => B`. */
const plainStatements = alternatives(
  String.raw`% => ($) ; % => ($) ; % /\ WF_x(x' = x) => ($) ; % => [](x = x) /\ ($) ; (% => [](x = x)) /\ (% => ($)) ; LET Goal == $ IN % => Goal ; Implies(%, $)`,
);
const otherStatements = alternatives(String.raw`~% \/ ($) ; ~(% /\ ~($)) ; \A n \in {1} : % => ($)`);

export const declarations = 'VARIABLE x\nImplies(A, B) == A => B';

export interface GeneratedTheorem {
  /** The definition of its specification, and the THEOREM. */
  readonly text: string;
  /** Whether its safety part holds. */
  readonly isTrue: boolean;
}

const fill = (template: string, value: string): string => template.split('$').join(value);

/** The behaviours that start with `prefix` and step by `delta` until the measure is `end`. Any of them may stutter forever. */
function behaviours(prefix: Behaviour, delta: number, end: number): readonly Behaviour[] {
  const last = prefix.at(-1) as number;
  return last === end ? [prefix] : [prefix, ...behaviours([...prefix, last + delta], delta, end)];
}

function generate(
  pick: Pick,
  name: string,
  { initial, measure: measures, up, down }: Representation,
  [property, holds]: Property,
  statement: string,
): GeneratedTheorem {
  const [store, load] = pick(containers);
  const measure = fill(pick(measures), load);
  const [delta, end, guard] = pick([
    [1, 5, '< 5'],
    [-1, 0, '> 0'],
  ] as const);
  const steps = [0, 1].map(() => `x' = ${fill(store, fill(pick(delta > 0 ? up : down), load))}`);
  const next = `${measure} ${guard} /\\ (${[...new Set(steps)].join(' \\/ ')})`;
  const k = pick([1, 3, 3, 4, 4, 5]);
  const formula = fill(
    statement.replaceAll('%', `Spec${name}`),
    fill(property.replaceAll('#', `${k}`), measure),
  );
  return {
    text: `Spec${name} == x = ${fill(store, pick(initial))} /\\ [][${next}]_x\nTHEOREM ${name} == ${formula}`,
    isTrue: behaviours([2], delta, end).every((behaviour) => holds(behaviour, k)),
  };
}

function until(isTrue: boolean, next: () => GeneratedTheorem): GeneratedTheorem {
  for (;;) {
    const theorem = next();
    if (theorem.isTrue === isTrue) return theorem;
  }
}

const cycle = <Item>(items: readonly Item[], index: number): Item => items[index % items.length] as Item;

/** False theorems. In turn, they vary the values, the form of the property, and the form of the statement. */
export function falseTheorems(pick: Pick, count: number): readonly GeneratedTheorem[] {
  return Array.from({ length: count }, (_, index) => {
    const [name, round] = [`False${index}`, Math.floor(index / 4)];
    const [data, plain] = [pick(representations), pick(plainProperties)];
    const variants: readonly (readonly [Representation, Property, string])[] = [
      [cycle(representations, round), plain, '% => ($)'],
      [functionsAsSequences, cycle(plainProperties, round), '% => ($)'],
      [data, cycle(otherProperties, round), pick(plainStatements)],
      [data, plain, cycle([...plainStatements, ...otherStatements], round)],
    ];
    return until(false, () => generate(pick, name, ...cycle(variants, index)));
  });
}

/**
 * True theorems in the supported forms. Steps that rebuild a function are left out, because its inferred type then loses
 * the domain, and so are sets, because the axioms of `Cardinality` are incomplete.
 */
export function trueTheorems(pick: Pick, count: number): readonly GeneratedTheorem[] {
  const supported = representations
    .filter(({ name }) => name !== 'set')
    .map((data) => ({ ...data, up: data.up.slice(0, 1), down: data.down.slice(0, 1) }));
  return Array.from({ length: count }, (_, index) =>
    until(true, () =>
      generate(pick, `True${index}`, cycle(supported, index), pick(plainProperties), pick(plainStatements)),
    ),
  );
}
