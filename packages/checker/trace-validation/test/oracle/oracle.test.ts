import { GraphBuilder } from '@synod/spec';
import { type Json, mapping, modelValue, set, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { bruteForce, type OracleVerdict } from './brute-force.js';
import type { EventLine, HeaderLine } from './lines.js';
import { matchesJson } from './matches.js';
import type { OracleSpace } from './steps.js';

/** A graph with one variable `n`, from its initial states and transitions such as `['A(1)', 0, 1]`. */
function integerGraph(
  initial: readonly number[],
  steps: readonly (readonly [string, number, number])[],
): OracleSpace {
  const builder = new GraphBuilder('Numbers', ['n']);
  for (const n of initial) builder.initial(builder.state([n]));
  const formals = new Map<string, readonly string[]>();
  for (const [label, from, to] of steps) {
    const [, action = '', parameter] = /^(\w+)(?:\((\d+)\))?$/.exec(label) ?? [];
    formals.set(action, parameter === undefined ? [] : ['p']);
    const parameters = parameter === undefined ? [] : [Number(parameter)];
    builder.step(builder.state([from]), builder.label(action, parameters), builder.state([to]));
  }
  const graph = builder.build();
  const even = (state: number): TlaValue => (graph.values(state)[0] as number) % 2 === 0;
  return { graph, formals, operators: new Map([['Even', even]]) };
}

function runOracle(space: OracleSpace, header: Partial<HeaderLine>, ...events: EventLine[]): OracleVerdict {
  return bruteForce([{ header: { trace: 1, spec: 'Numbers', ...header }, events }], space);
}

/** The values of `n` after each maximal cut. */
function statesOf({ maximal }: OracleVerdict, { graph }: OracleSpace): readonly TlaValue[][] {
  return maximal.map(({ states }) => states.map((state) => graph.values(state)[0] as TlaValue));
}

const sample = integerGraph(
  [0],
  [
    ['A(1)', 0, 1],
    ['A(2)', 0, 2],
    ['B', 1, 3],
    ['B', 3, 3],
    ['H', 2, 1],
    ['H', 3, 4],
  ],
);

describe('in a total order', () => {
  it('a trace conforms if some choice of its missing parameters does', () => {
    expect(runOracle(sample, {}, { action: 'A' }, { action: 'B' })).toMatchObject({
      conforms: true,
      matched: 2,
    });
    expect(runOracle(sample, {}, { action: 'A', params: { p: 1 } }, { action: 'B' }).conforms).toBe(true);
    const other = runOracle(sample, {}, { action: 'A', params: [2] }, { action: 'B' });
    expect(other).toMatchObject({ conforms: false, matched: 1, first: 1 });
    expect(statesOf(other, sample)).toEqual([[2]]);
  });

  it('a self-loop is a step of its action, which must be enabled', () => {
    expect(runOracle(sample, {}, { action: 'A' }, { action: 'B' }, { action: 'B' }).conforms).toBe(true);
    expect(runOracle(sample, {}, { action: 'A' }, { action: 'A' })).toMatchObject({ matched: 1, first: 1 });
  });

  it('hidden steps may precede an event, but may not come between its step and its observation', () => {
    const hidden = { hidden: ['H'] };
    expect(runOracle(sample, {}, { action: 'A', params: [2] }, { action: 'B' }).conforms).toBe(false);
    expect(runOracle(sample, hidden, { action: 'A', params: [2] }, { action: 'B' }).conforms).toBe(true);
    // n is 3 after B, and 4 after the hidden H that may follow. An observation on B sees only 3.
    const [a, b] = [{ action: 'A' }, { action: 'B' }];
    expect(runOracle(sample, hidden, a, { ...b, state: { n: 3 } }).conforms).toBe(true);
    const late = runOracle(sample, hidden, a, { ...b, state: { n: 4 } });
    expect(late).toMatchObject({ conforms: false, matched: 1, first: 1 });
    expect(statesOf(late, sample)).toEqual([[1, 2]]);
    expect(runOracle(sample, hidden, a, b, { state: { n: 4 } }).conforms).toBe(true);
    expect(runOracle(sample, hidden, a, b, { action: 'H', state: { n: 4 } }).conforms).toBe(true);
  });

  it('the states reported for a cut exclude subsequent hidden steps', () => {
    const result = runOracle(sample, { hidden: ['H'] }, { action: 'A', params: [2] }, { action: 'A' });
    expect(result).toMatchObject({ conforms: false, matched: 1 });
    expect(statesOf(result, sample)).toEqual([[2]]);
  });

  it('hidden steps may precede the first event, but `init` describes the state before them', () => {
    const space = integerGraph(
      [0],
      [
        ['H', 0, 5],
        ['A', 5, 6],
      ],
    );
    expect(runOracle(space, { hidden: ['H'], init: { n: 0 } }, { action: 'A' }).conforms).toBe(true);
    expect(runOracle(space, { hidden: ['H'], init: { n: 5 } }, { action: 'A' }).conforms).toBe(false);
  });

  it('an event without an action matches one step or stuttering, never two steps', () => {
    expect(runOracle(sample, {}, { state: { n: 0 } }, { action: 'A' }).conforms).toBe(true);
    expect(runOracle(sample, {}, { state: { n: 1 } }, { action: 'B' }).conforms).toBe(true);
    expect(runOracle(sample, {}, { state: { n: 3 } }).conforms).toBe(false);
    expect(runOracle(sample, {}, { derived: { Even: true } }, { action: 'B' }).conforms).toBe(false);
    expect(runOracle(sample, { hidden: ['H'] }, { derived: { Even: true } }, { action: 'B' }).conforms).toBe(
      true,
    );
  });

  it('if no initial state matches `init`, the first event is unmatched', () => {
    const space = integerGraph(
      [0, 1],
      [
        ['A', 0, 2],
        ['A', 1, 3],
      ],
    );
    expect(runOracle(space, { init: { n: 1 } }, { action: 'A', state: { n: 3 } }).conforms).toBe(true);
    expect(runOracle(space, { init: { n: 1 } }, { action: 'A', state: { n: 2 } })).toMatchObject({
      matched: 0,
      maximal: [{ events: [], states: [1] }],
    });
    expect(runOracle(space, { init: { n: 7 } }, { action: 'A' })).toEqual({
      conforms: false,
      matched: 0,
      maximal: [{ events: [], states: [] }],
      first: 0,
      visited: 0,
    });
  });
});

describe('in a partial order', () => {
  /** A and B disable each other, and C follows B. */
  const fork = integerGraph(
    [0],
    [
      ['A', 0, 1],
      ['B', 0, 2],
      ['C', 2, 3],
      ['D', 0, 4],
      ['B', 4, 5],
    ],
  );
  const event = (
    process: string,
    seq: number,
    action: string,
    clock: EventLine['clock'] = {},
  ): EventLine => ({
    process,
    seq,
    action,
    clock: { [process]: seq + 1, ...clock },
  });
  const clock = { order: 'clock' } as const;

  it('two concurrent events that disable each other give two maximal cuts, and the larger determines `first`', () => {
    // The lines are not in process order. `p` sorts before `q`, and its event cannot follow B, C.
    const result = runOracle(fork, clock, event('q', 0, 'B'), event('p', 0, 'A'), event('q', 1, 'C'));
    expect(result).toMatchObject({
      matched: 2,
      maximal: [{ events: [0, 2] }, { events: [1] }],
      first: 1,
    });
    expect(statesOf(result, fork)).toEqual([[3], [1]]);
  });

  it('for two maximal cuts of equal size, `first` is the least of all their next events', () => {
    const result = runOracle(
      fork,
      clock,
      event('q', 0, 'A'),
      event('r', 0, 'B'),
      event('p', 0, 'C', { r: 1 }),
    );
    // After {A}, the next event is r's B. After {B, C}, it is q's A.
    expect(result).toMatchObject({ matched: 2, maximal: [{ events: [1, 2] }, { events: [0] }], first: 0 });
    const tied = runOracle(fork, clock, event('q', 0, 'A'), event('r', 0, 'B'));
    // After {A}, the next event is r's. After {B} it is q's, which sorts first.
    expect(tied).toMatchObject({ matched: 1, maximal: [{ events: [0] }, { events: [1] }], first: 0 });
  });

  it('a dead-end cut is not maximal if another order reaches a larger one', () => {
    // B disables D, but D does not disable B, so {B} is contained in {D, B}.
    expect(runOracle(fork, clock, event('p', 0, 'B'), event('q', 0, 'D'), event('q', 1, 'C'))).toMatchObject({
      matched: 2,
      maximal: [{ events: [0, 1] }],
      first: 2,
    });
  });

  it('a dead-end cut is not maximal even if the larger cut has two more events and no cut in between is reached', () => {
    const space = integerGraph(
      [0],
      [
        ['B', 0, 1],
        ['D', 0, 2],
        ['E', 2, 3],
        ['B', 3, 4],
      ],
    );
    expect(
      runOracle(space, clock, event('p', 0, 'B'), event('q', 0, 'D'), event('q', 1, 'E'), event('q', 2, 'E')),
    ).toMatchObject({
      matched: 3,
      maximal: [{ events: [0, 1, 2] }],
      first: 3,
    });
  });

  it('clock dependencies are transitive even if the clocks are not merged', () => {
    const [d, b] = [event('p', 0, 'D'), event('q', 0, 'B', { p: 1 })];
    expect(runOracle(fork, clock, b, d).conforms).toBe(true);
    expect(runOracle(fork, clock, { ...b, clock: { q: 1, p: 1 } }, { ...d, clock: { p: 2 } })).toMatchObject({
      conforms: true,
    });
    // C depends on B and B on D, so D precedes C although C's clock omits it.
    const transitive = runOracle(fork, clock, event('r', 0, 'C', { q: 1 }), b, d);
    expect(transitive).toMatchObject({
      conforms: false,
      matched: 2,
      maximal: [{ events: [1, 2] }],
      first: 0,
    });
  });

  it('an event precedes those that start strictly after it ends, and seq orders each process', () => {
    const timed = (process: string, seq: number, action: string, start: number, end: number): EventLine => ({
      process,
      seq,
      action,
      start,
      end,
    });
    const interval = { order: 'interval' } as const;
    const runWithEnd = (end: number): OracleVerdict =>
      runOracle(fork, interval, timed('p', 0, 'C', 0, end), timed('q', 0, 'B', 5, 6));
    expect(runWithEnd(5).conforms).toBe(true);
    expect(runWithEnd(4)).toMatchObject({ conforms: false, matched: 0, maximal: [{ events: [] }], first: 0 });
    // A later event of a process may end first. It still comes second, so its dependants wait for both.
    const within = [timed('p', 0, 'D', 0, 9), timed('p', 1, 'B', 1, 2), timed('a', 0, 'C', 5, 7)];
    expect(runOracle(fork, interval, ...within)).toMatchObject({ matched: 2, maximal: [{ events: [0, 1] }] });
  });

  it('several files form one execution, with the union of hidden actions and every init', () => {
    const file = (header: Partial<HeaderLine>, ...events: EventLine[]) => ({
      header: { trace: 1, spec: 'Numbers', ...clock, ...header } as const,
      events,
    });
    const [one, two] = [event('p', 0, 'C'), event('q', 0, 'A')];
    expect(bruteForce([file({}, one), file({}, two)], fork).conforms).toBe(false);
    expect(bruteForce([file({ hidden: ['B'] }, one), file({})], fork).conforms).toBe(true);
    expect(bruteForce([file({}, two), file({ init: { n: 1 } })], fork).conforms).toBe(false);
  });
});

describe('values', () => {
  const [a1, a2] = [modelValue('a1'), modelValue('a2')];
  const f = mapping<TlaValue, TlaValue>([
    [a1, set([1, 2])],
    [a2, set([])],
  ]);
  const record = { type: '1a', bal: 0 };

  it.each<[string, Json, TlaValue, boolean]>([
    ['a string matches the model value of that name', 'a1', a1, true],
    ['a string matches itself', 'a1', 'a1', true],
    ['a string of digits does not match the number', '1', 1, false],
    ['a large integer', { '#bigint': '9007199254740993' }, 9007199254740993n, true],
    ['a small integer written as #bigint', { '#bigint': '7' }, 7, true],
    ['a set in any order, with duplicates', { '#set': [2, 1, 2] }, set([1, 2]), true],
    ['a set with fewer elements', { '#set': [2] }, set([1, 2]), false],
    ['a set with more elements', { '#set': [1, 2, 3] }, set([1, 2]), false],
    ['some elements of a set', { '#contains': [2] }, set([1, 2]), true],
    ['an element that is not in the set', { '#contains': [2, 3] }, set([1, 2]), false],
    ['a partial element', { '#contains': [{ bal: 0 }] }, set([record]), true],
    ['a partial element is not allowed within #set', { '#set': [{ bal: 0 }] }, set([record]), false],
    ['a function at one argument', { a1: { '#contains': [1] } }, f, true],
    ['a function with a different value', { a2: { '#contains': [1] } }, f, false],
    ['a function outside its domain', { a3: { '#set': [] } }, f, false],
    ['a partial function with #map', { '#map': [['a2', { '#set': [] }]] }, f, true],
    [
      'a function with #map where one of two values differs',
      {
        '#map': [
          ['a2', { '#set': [] }],
          ['a1', { '#set': [] }],
        ],
      },
      f,
      false,
    ],
    ['an empty object is not a scalar', {}, 7, false],
    ['a tuple', { '#tup': [0, 'v1'] }, [0, modelValue('v1')], true],
    ['a tuple must be complete', [0], [0, 1], false],
    ['a tuple at one index', { '#map': [[2, 1]] }, [0, 1], true],
    [
      'a sequence that is a function on 1..n',
      [5, 6],
      mapping([
        [2, 6],
        [1, 5],
      ]),
      true,
    ],
    ['a partial value is not allowed within a tuple', [{ bal: 0 }], [record], false],
    ['the empty function', [], {}, true],
    ['a set is not a tuple', [1, 2], set([1, 2]), false],
  ])('%s', (_, json, value, expected) => {
    expect(matchesJson(json, value)).toBe(expected);
  });
});
