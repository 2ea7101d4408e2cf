import { describe, expect, it } from 'vitest';
import type { EventOrder } from '../order.js';
import { maximalAmong } from '../search/partial/partial-order.js';
import type { TraceEvent } from '../trace.js';
import { cutOf, parseReachedCut, tlcOutcome } from './reached-cuts.js';

const event = (name: string): TraceEvent => ({ action: name }) as TraceEvent;
const logs = [
  [event('a'), event('b')],
  [event('c'), event('d')],
] as const;

/** Two processes; b depends on c. */
const order: EventOrder = {
  processes: ['p', 'q'],
  logs,
  counts: [2, 2],
  event: (process, index) => logs[process]?.[index],
  needs: (process, index) => (process === 0 ? [index, index] : [0, index]),
};

describe('the output of a generated module', () => {
  it('is parsed line by line', () => {
    expect(parseReachedCut('<<"reached", 12, <<3, 0>>, <<{<<1>>}, "a, >>">>>>', 'reached')).toEqual({
      trace: 11,
      cut: '3, 0',
      state: '<<{<<1>>}, "a, >>">>',
    });
    expect(cutOf('3, 0')).toEqual([3, 0]);
  });

  it("is distinguished from the specification's own output", () => {
    expect(parseReachedCut('<<"reached2", 12, <<3>>, <<1>>>>', 'reached')).toBeUndefined();
    expect(parseReachedCut('"reached"', 'reached')).toBeUndefined();
  });
});

describe('maximalAmong', () => {
  it('drops cuts that another contains, and puts the largest first', () => {
    const cuts = [
      [0, 0],
      [1, 0],
      [0, 2],
      [2, 0],
      [1, 1],
      [0, 1],
    ];
    expect(maximalAmong(cuts)).toEqual([
      [0, 2],
      [1, 1],
      [2, 0],
    ]);
    expect(maximalAmong([])).toEqual([]);
  });
});

describe('tlcOutcome', () => {
  const reached = (...cuts: (readonly number[])[]): ReturnType<typeof tlcOutcome> =>
    tlcOutcome(
      order,
      cuts.map((cut) => ({ cut, states: [] })),
    );

  it('conforms if all events are matched', () => {
    expect(reached([2, 2])).toEqual({ conforms: true, matched: 4, maximal: [], first: undefined });
  });

  it('reports the first event that could extend a largest cut as the divergence', () => {
    expect(reached([1, 1], [0, 2])).toMatchObject({ conforms: false, matched: 2, first: logs[0][0] });
    expect(reached([1, 1])).toMatchObject({ matched: 2, first: logs[0][1] });
    // b depends on c, which is not matched.
    expect(reached([1, 0])).toMatchObject({ matched: 1, first: logs[1][0] });
  });

  it('reports the empty cut, with no states, if no initial state matches', () => {
    expect(reached()).toEqual({
      conforms: false,
      matched: 0,
      maximal: [{ cut: [0, 0], states: [] }],
      first: logs[0][0],
    });
  });
});
