import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runs } from '../../tla/fuzz/random.js';
import { graphOf, smallProblems, type Triple } from '../test/graphs.js';
import { shortestPrefixByBruteForce } from '../test/oracle.js';
import { never, strongFairness, weakFairness } from './fairness.js';
import { findLasso } from './find-lasso.js';
import { isFairLasso } from './is-fair-lasso.js';
import { unroll } from './lasso.js';
import type { LivenessProblem } from './problem.js';

const is = (action: string) => (label: { readonly action: string }) => label.action === action;

/** `<>(x = goal)` on a graph that starts in 0, with fairness of the named actions. */
function problem(
  size: number,
  steps: readonly Triple[],
  goal: number,
  { weak = [], strong = [] }: { weak?: readonly string[]; strong?: readonly string[] },
): LivenessProblem {
  const graph = graphOf(size, [0], steps);
  return {
    graph,
    fairness: [
      ...weak.map((action) => weakFairness(graph, action, is(action))),
      ...strong.map((action) => strongFairness(graph, action, is(action))),
    ],
    goal: { type: 'eventually', holds: (state) => state === goal },
  };
}

describe('findLasso', () => {
  it('agrees with a brute-force search, including the length of the prefix', async () => {
    let [held, failed, stuttered] = [0, 0, 0];
    await fc.assert(
      fc.property(smallProblems, (small) => {
        const verdict = findLasso(small);
        const expected = shortestPrefixByBruteForce(small);
        expect(verdict.holds).toBe(expected === -1);
        if (verdict.holds) {
          held++;
          return;
        }
        failed++;
        if (verdict.lasso.cycle.length === 0) stuttered++;
        expect(isFairLasso(small, verdict.lasso)).toBe(true);
        // This holds for `P ~> Q` too: the prefix contains the P state, and is no longer than needed to reach the
        // cycle.
        expect(verdict.lasso.prefix).toHaveLength(expected);
      }),
      { numRuns: runs(300) },
    );
    // The comparison is meaningful only if every kind of verdict occurs.
    expect(Math.min(held, failed - stuttered, stuttered)).toBeGreaterThan(5);
  });

  it('treats stuttering in a state as a cycle', () => {
    const idle = problem(2, [[0, 'A', 1]], 1, {});
    expect(findLasso(idle)).toEqual({
      holds: false,
      states: 2,
      avoiding: 1,
      lasso: { start: 0, prefix: [], cycle: [] },
    });
    expect(findLasso(problem(2, [[0, 'A', 1]], 1, { weak: ['A'] }))).toEqual({
      holds: true,
      states: 2,
      avoiding: 1,
    });
  });

  it('does not count a stuttering step as a step of an action', () => {
    expect(
      findLasso(
        problem(
          2,
          [
            [0, 'A', 0],
            [0, 'B', 1],
          ],
          1,
          { weak: ['A'] },
        ),
      ).holds,
    ).toBe(false);
  });

  it('finds a cycle that weak fairness allows and strong fairness does not', () => {
    // A leads to the goal from 1 but not from 0, to which B keeps returning.
    const steps: readonly Triple[] = [
      [0, 'B', 1],
      [1, 'B', 0],
      [1, 'A', 2],
    ];
    const verdict = findLasso(problem(3, steps, 2, { weak: ['A', 'B'] }));
    if (verdict.holds) throw new Error('no lasso');
    expect(verdict.lasso.prefix).toEqual([]);
    expect(verdict.lasso.cycle).toHaveLength(2);
    expect(findLasso(problem(3, steps, 2, { weak: ['B'], strong: ['A'] })).holds).toBe(true);
  });

  it('removes the states that enable an untaken strongly fair action, and recomputes the SCCs of the rest', () => {
    // 1 and 2 form a cycle without A. 0 is in the same SCC, and enables A.
    const steps: readonly Triple[] = [
      [0, 'B', 1],
      [1, 'B', 2],
      [2, 'B', 1],
      [2, 'C', 0],
      [0, 'A', 3],
    ];
    const verdict = findLasso(problem(4, steps, 3, { weak: ['B'], strong: ['A'] }));
    if (verdict.holds) throw new Error('no lasso');
    expect(verdict.lasso.prefix).toHaveLength(1);
    expect(verdict.lasso.cycle).toHaveLength(2);
  });

  it('counts a step for every action that connects the same two states', () => {
    const steps: readonly Triple[] = [
      [0, 'A', 1],
      [0, 'B', 1],
      [1, 'B', 0],
      [1, 'C', 2],
    ];
    expect(findLasso(problem(3, steps, 2, { weak: ['A', 'B'] }))).toMatchObject({ holds: false });
    const graph = graphOf(
      2,
      [0],
      [
        [0, 'A', 1],
        [0, 'B', 1],
      ],
    );
    const allowed = never(graph, is('A'));
    expect([allowed(0), allowed(1)]).toEqual([false, false]);
  });

  it('treats an action with forbidden steps as enabled, which can make a claim hold vacuously', () => {
    const graph = graphOf(2, [0], [[0, 'A', 1]]);
    const goal = { type: 'eventually', holds: () => false } as const;
    const fairness = [weakFairness(graph, 'A', is('A'))];
    expect(findLasso({ graph, fairness, goal, allowed: never(graph, is('A')) })).toMatchObject({
      holds: true,
      states: 1,
    });
    expect(findLasso({ graph, fairness, goal })).toMatchObject({ holds: false, states: 2 });
  });

  it('does not let a forbidden step satisfy a fairness condition', () => {
    // B cycles in one direction. A cycles in the other, and is always enabled but forbidden.
    const ring: readonly Triple[] = [0, 1, 2].flatMap((x): Triple[] => [
      [x, 'B', (x + 1) % 3],
      [x, 'A', (x + 2) % 3],
    ]);
    const cyclic = problem(3, ring, -1, { weak: ['A'] });
    expect(findLasso(cyclic).holds).toBe(false);
    expect(findLasso({ ...cyclic, allowed: never(cyclic.graph, is('A')) }).holds).toBe(true);
  });

  it('for P ~> Q, requires Q only once P has held', () => {
    const graph = graphOf(
      4,
      [0],
      [
        [0, 'A', 1],
        [1, 'A', 2],
        [2, 'A', 3],
      ],
    );
    const leadsTo = (goal: number): LivenessProblem => ({
      graph,
      fairness: [],
      goal: { type: 'leadsTo', from: (state) => state === 2, to: (state) => state === goal },
    });
    const verdict = findLasso(leadsTo(3));
    if (verdict.holds) throw new Error('no lasso');
    expect(unroll(graph, verdict.lasso)).toMatchObject({ states: [0, 1, 2], backTo: 2, stutters: true });
    expect(findLasso(leadsTo(2)).holds).toBe(true);
    expect(findLasso({ ...leadsTo(3), fairness: [weakFairness(graph, 'A', is('A'))] }).holds).toBe(true);
  });

  it('does not overflow the stack on a long path', () => {
    const length = 50_000;
    const line: Triple[] = Array.from({ length }, (_, i) => [i, 'A', i + 1]);
    const ring = problem(length + 2, [...line, [length, 'A', 0], [length, 'B', length + 1]], length + 1, {
      weak: ['A', 'B'],
    });
    const verdict = findLasso(ring);
    if (verdict.holds) throw new Error('no lasso');
    expect(verdict.lasso.cycle).toHaveLength(length + 1);
    expect(isFairLasso(ring, verdict.lasso)).toBe(true);
  });
});

describe('unroll', () => {
  it('includes the step that closes the cycle', () => {
    const graph = graphOf(
      3,
      [0],
      [
        [0, 'A', 1],
        [1, 'B', 2],
        [2, 'C', 1],
      ],
    );
    const { labels, ...rest } = unroll(graph, { start: 0, prefix: [0], cycle: [1, 2] });
    expect(rest).toEqual({ states: [0, 1, 2], backTo: 1, stutters: false });
    expect(labels.map(({ key }) => key)).toEqual(['A', 'B', 'C']);
  });
});
