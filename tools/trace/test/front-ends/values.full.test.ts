// Each kind of JavaScript value, right and wrong, in every front end.
import { modelValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { type FrontEnd, frontEnds, type Outcome, outcomes, writeModule } from './runners.js';

/** Front ends that differ on purpose from the outcome of a row. */
interface Difference {
  readonly reason: string;
  readonly outcomes: Partial<Record<FrontEnd, Outcome>>;
}

const exactView: Difference = {
  reason: 'assertEquivalent compares whole states, so whatever is not a value of the model is a difference',
  outcomes: { assertEquivalent: 'diverges' },
};

const wholeObservation: Difference = {
  reason: 'assertEquivalent and assertConforms need the whole state, whereas a log may have a part',
  outcomes: { assertEquivalent: 'diverges', assertConforms: 'diverges' },
};

const plainObservation: Difference = {
  reason: 'an adapter must return plain data, because an instance may hide a part of the state',
  outcomes: { assertConforms: 'rejected' },
};

const withoutModel: Difference = {
  reason: 'a trace is written without the model, which may have a model value of that name',
  outcomes: { toConformTo: 'rejected', toCover: 'rejected', validate: 'rejected' },
};

const rejectedAtOnce = (...names: readonly FrontEnd[]): Difference => ({
  reason: 'these have always rejected it; recording must not throw, and a passing trace must keep passing',
  outcomes: Object.fromEntries(names.map((name) => [name, 'rejected'])),
});

class Point {
  readonly n: number;
  constructor(n: number) {
    this.n = n;
  }
}

class Secret {
  readonly #n = 1;
  read(): number {
    return this.#n;
  }
}

const cyclic: Record<string, unknown> = {};
cyclic['n'] = cyclic;

const [a, b] = [modelValue('a'), modelValue('b')];
const map = (...pairs: readonly (readonly [unknown, unknown])[]): unknown => new Map(pairs);
const set = (...elements: readonly unknown[]): unknown => new Set(elements);
const pair = '(0 :> 5 @@ 1 :> 6)';
const dozen = Array.from({ length: 12 }, (_, i) => i);

/** A value of the specification, a JavaScript value that equals it, and some that do not. */
const twins: readonly (readonly [name: string, tla: string, right: unknown, ...wrong: unknown[]])[] = [
  ['an integer', '7', 7, 8, '7'],
  ['a bigint', '7', 7n, 8n],
  ['a Boolean', 'TRUE', true, false],
  ['a string', '"on"', 'on', 'off'],
  ['a model value as a string', 'a', 'a', 'b'],
  ['a model value as a symbol', 'a', a, b],
  ['a Set', '{1, 2}', set(2, 1), set(1), set(1, 2, 3), [1, 2]],
  ['a Set of model values', '{a}', set(a), set(b)],
  ['an empty Set', '{}', set(), set(1), []],
  ['an array for a sequence', '<<5, 6>>', [5, 6], [6, 5], [5]],
  ['an empty array', '<<>>', [], [5]],
  ['an array for 0..N-1', pair, [5, 6], [6, 5], [5], [6], [5, 6, 7]],
  ['an array for 0..0', '(0 :> 5)', [5], [], [5, 5]],
  ['a long array for 0..N-1', '[i \\in 0..11 |-> i]', dozen, dozen.toReversed()],
  ['a matrix', `(0 :> ${pair} @@ 1 :> <<7>>)`, [[5, 6], [7]], [[7], [5, 6]]],
  ['arrays in a Set', `{${pair}, (0 :> 7)}`, set([5, 6], [7]), set([5, 6]), set([5, 6], [8])],
  ['arrays in a record', `[p |-> ${pair}, q |-> <<7>>]`, { p: [5, 6], q: [7] }, { p: [6, 5], q: [7] }],
  ['an array in a Map', `(a :> ${pair})`, map([a, [5, 6]]), map([a, [6, 5]])],
  ['an array as a key', `(${pair} :> 1)`, map([[5, 6], 1]), map([[6, 5], 1])],
  ['a Map for 0..N-1', pair, map([0, 5], [1, 6]), map([1, 5], [2, 6]), map([0, 5])],
  ['a Map for 2..3', '(2 :> 5 @@ 3 :> 6)', map([2, 5], [3, 6]), [5, 6]],
  ['a Map for {0, 2}', '(0 :> 5 @@ 2 :> 6)', map([0, 5], [2, 6]), [5, 6]],
  ['a Map for -1..0', '(-1 :> 5 @@ 0 :> 6)', map([-1, 5], [0, 6]), [5, 6]],
  ['a Map on model values', '(a :> 1 @@ b :> 2)', map([a, 1], ['b', 2]), map([a, 1]), map(), [1, 2]],
  ['a Map in a record', '[m |-> (a :> 1 @@ b :> 2)]', { m: map([a, 1], [b, 2]) }, { m: map([a, 1]) }],
  ['an empty Map', '<<>>', map(), map([1, 5])],
  ['an object', '[n |-> 1]', { n: 1 }, { n: 2 }, { n: 1, m: 1 }],
  ['an object with integer keys', pair, { 0: 5, 1: 6 }, { 1: 5, 2: 6 }],
  ['an object with model values as keys', '(a :> 1)', { [a]: 1 }, { [a]: 2 }, { [b]: 1 }],
  ['a model value as an extra key', '(a :> 1)', { a: 1 }, { a: 1, [b]: 1 }],
];

type Row = readonly [
  name: string,
  tla: string,
  value: unknown,
  outcome: Outcome,
  ...differences: Difference[],
];

const dropped = [exactView, rejectedAtOnce('assertConforms', 'assertSchedules')];

const rows: readonly Row[] = [
  ...twins.flatMap(([name, tla, right, ...wrong]): readonly Row[] => [
    [name, tla, right, 'passes'],
    ...wrong.map((value, i): Row => [`${name}, wrong (${i + 1})`, tla, value, 'diverges']),
  ]),
  ['an object with a brand', '[n |-> 1]', { n: 1, [Symbol.for('brand')]: true }, 'passes', withoutModel],
  ['a partial object', '[n |-> 1, m |-> 2]', { n: 1 }, 'passes', wholeObservation],
  ['a Set with two equal records', '{[n |-> 1]}', set({ n: 1 }, { n: 1 }), 'passes', exactView],
  ['a class instance', '[n |-> 1]', new Point(1), 'passes', exactView, plainObservation],
  ['a class instance, wrong', '[n |-> 1]', new Point(2), 'diverges', plainObservation],
  ['a Date', '"1970-01-01T00:00:00.000Z"', new Date(0), 'passes', exactView, plainObservation],
  ['an instance with only private fields', '[n |-> 1]', new Secret(), 'rejected'],
  ['undefined', '1', undefined, 'rejected', wholeObservation, rejectedAtOnce('assertSchedules')],
  ['a function', '1', () => 1, 'rejected', ...dropped],
  ['a symbol that is not a model value', 'a', Symbol('a'), 'rejected', ...dropped],
  ['a function in a record', '[n |-> 1, m |-> 2]', { n: 1, m: () => 2 }, 'rejected', ...dropped],
  ['undefined in an array', '<<1>>', [undefined], 'rejected', exactView],
  ['null', '1', null, 'rejected', exactView],
  ['a fraction', '1', 1.5, 'rejected', exactView],
  ['NaN', '1', Number.NaN, 'rejected', exactView],
  ['a cycle', '[n |-> 1]', cyclic, 'rejected'],
];

function expected(outcome: Outcome, ...differences: readonly Difference[]): object {
  const usual = frontEnds.map((name): [string, Outcome] => [name, outcome]);
  return Object.fromEntries([...usual, ...differences.flatMap((other) => Object.entries(other.outcomes))]);
}

it.for(rows)('%s', async ([_, tla, value, outcome, ...differences]) => {
  const module = writeModule(`VARIABLES done, x
Init == done = FALSE /\\ x = "unset"
Set == ~done /\\ done' = TRUE /\\ x' = ${tla}
Next == Set`);
  const steps = [{ action: 'Set', state: { done: true, x: value } }];
  expect(await outcomes({ module, init: { done: false, x: 'unset' }, steps })).toEqual(
    expected(outcome, ...differences),
  );
});

it.each([
  ['<<5>>', '(0 :> 5)'],
  ['(0 :> 5)', '<<5>>'],
])('an array is a sequence if %s becomes %s', async (first, second) => {
  const module = writeModule(`VARIABLES n, x
Init == n = 0 /\\ x = <<>>
Fill == n = 0 /\\ n' = 1 /\\ x' = ${first}
Move == n = 1 /\\ n' = 2 /\\ x' = ${second}
Next == Fill \\/ Move`);
  const run = (filled: unknown, moved: unknown): Promise<unknown> =>
    outcomes({
      module,
      init: { n: 0, x: [] },
      steps: [
        { action: 'Fill', state: { n: 1, x: filled } },
        { action: 'Move', state: { n: 2, x: moved } },
      ],
    });
  const [from, to] = [first, second].map((tla) => map([tla === '<<5>>' ? 1 : 0, 5]));
  expect(await run([5], [5])).toEqual(expected('diverges'));
  const [filled, moved] = first === '<<5>>' ? [[5], to] : [from, [5]];
  const zeroFirst: Difference = {
    reason: 'assertEquivalent has always read an array from 0 where the model has the argument 0',
    outcomes: { assertEquivalent: 'diverges' },
  };
  expect(await run(filled, moved)).toEqual(expected('passes', zeroFirst));
  expect(await run(from, to)).toEqual(expected('passes'));
  expect(await run(from, from)).toEqual(expected('diverges'));
});
