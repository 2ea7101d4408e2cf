import { expect, it } from 'vitest';
import { memoizeByReads } from './memoize-by-reads.js';

interface State {
  readonly x: number;
  readonly y: number;
}

const states: readonly State[] = Array.from({ length: 2000 }, (_, i) => ({ x: i % 4, y: Math.floor(i / 4) }));
const system = {
  variables: ['x', 'y'],
  decode: ({ x, y }: State) => [x, y],
  encode: ([x, y]: readonly unknown[]) => ({ x, y }) as State,
};

/** Returns the result in each state, and the number of calls. */
function apply<T extends string | number | boolean>(
  evaluate: (state: State) => T,
  subject: Parameters<typeof memoizeByReads<State>>[0] = system,
): { calls: number; values: readonly T[] } {
  let calls = 0;
  const { numbers: outcomeIds, outcomes } = memoizeByReads(
    subject,
    states,
  )((state) => {
    calls++;
    return evaluate(state);
  });
  return { calls, values: Array.from(outcomeIds, (id) => outcomes[id] as T) };
}

it.each<[string, number, (state: State) => string | number]>([
  ['only x', 4, ({ x }) => x * 2],
  ['only y', 500, (state) => state.y % 7],
  ['nothing', 1, () => 'always'],
  // Once for each nonzero x, and once for each y where x = 0.
  ['x, and y in some states only,', 503, (state) => String(state.x > 0 || state.y % 3 === 0)],
])(
  'a function that reads %s is called %i times and has the right value in every state',
  (_, times, evaluate) => {
    const { calls, values } = apply(evaluate);
    expect(calls).toBe(times);
    expect(values).toEqual(states.map(evaluate));
  },
);

it('a function that reads every variable has a separate result for each state', () => {
  const sum = ({ x, y }: State): number => x + 10 * y;
  expect(apply(sum).values).toEqual(states.map(sum));
});

it('a nondeterministic function is evaluated in every state', () => {
  let turn = 0;
  const nondeterministic = (state: State): number => (turn++ % 2 === 0 ? state.x : state.y);
  expect(apply(nondeterministic).calls).toBeGreaterThanOrEqual(states.length);
});

it('states that are not records of their variables are evaluated one by one', () => {
  const { encode: _, ...opaque } = system;
  expect(apply(({ x }) => x, opaque).calls).toBe(states.length);
  const list = { ...system, encode: (values: readonly unknown[]) => values as unknown as State };
  expect(apply(({ x }) => x, list).calls).toBe(states.length);
});

it('an error thrown by the function propagates', () => {
  expect(() =>
    apply(() => {
      throw new Error('no value');
    }),
  ).toThrow('no value');
});
