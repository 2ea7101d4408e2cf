import { describe, expect, it } from 'vitest';
import { graphOf } from '../test/graphs.js';
import { strongFairness, weakFairness } from './fairness.js';
import { isFairLasso } from './is-fair-lasso.js';
import type { LivenessProblem } from './problem.js';

// Steps 0 to 4: A leads to the cycle of 1 and 2. From 2, C leaves the cycle and D stutters.
const graph = graphOf(
  4,
  [0],
  [
    [0, 'A', 1],
    [1, 'B', 2],
    [2, 'B', 1],
    [2, 'C', 3],
    [2, 'D', 2],
  ],
);
const [toRing, forward, backward, exit, idle] = [0, 1, 2, 3, 4];
const lasso = { start: 0, prefix: [toRing], cycle: [forward, backward] };
const problem: LivenessProblem = {
  graph,
  fairness: [weakFairness(graph, 'B', ({ action }) => action === 'B')],
  goal: { type: 'eventually', holds: (state) => state === 3 },
};
const is = (action: string) => (label: { readonly action: string }) => label.action === action;

describe('isFairLasso', () => {
  it.each([
    ['a cycle', problem, lasso],
    [
      'a cycle that starts later',
      problem,
      { start: 0, prefix: [toRing, forward], cycle: [backward, forward] },
    ],
    ['a stuttering step in the cycle', problem, { ...lasso, cycle: [forward, idle, backward] }],
    [
      'a forbidden stuttering step',
      { ...problem, allowed: (step: number) => step !== idle },
      { ...lasso, cycle: [forward, idle, backward] },
    ],
    ['stuttering without fairness', { ...problem, fairness: [] }, { ...lasso, cycle: [] }],
    [
      'weak fairness of an action that is sometimes disabled',
      { ...problem, fairness: [weakFairness(graph, 'C', is('C'))] },
      lasso,
    ],
    [
      'P ~> Q where P holds in the cycle and Q never holds',
      {
        ...problem,
        goal: { type: 'leadsTo', from: (s: number) => s === 2, to: (s: number) => s === 3 } as const,
      },
      lasso,
    ],
    [
      'P ~> Q where P holds repeatedly and Q never holds',
      { ...problem, goal: { type: 'leadsTo', from: (s: number) => s < 2, to: () => false } as const },
      lasso,
    ],
  ])('accepts %s', (_, claim, candidate) => {
    expect(isFairLasso(claim, candidate)).toBe(true);
  });

  it.each([
    ['a start state that is not initial', problem, { start: 1, prefix: [], cycle: [forward, backward] }],
    ['a step from a different state', problem, { start: 0, prefix: [forward], cycle: [backward, forward] }],
    ['a cycle that is not closed', problem, { ...lasso, cycle: [forward] }],
    ['a step that does not exist', problem, { ...lasso, cycle: [forward, 99] }],
    ['a forbidden step', { ...problem, allowed: (step: number) => step !== backward }, lasso],
    [
      'a lasso that reaches the goal',
      { ...problem, goal: { type: 'eventually', holds: (s: number) => s === 0 } as const },
      lasso,
    ],
    ['stuttering while a weakly fair action is enabled', problem, { ...lasso, cycle: [] }],
    [
      'a stuttering step in place of a fair one',
      problem,
      { ...lasso, prefix: [toRing, forward], cycle: [idle] },
    ],
    [
      'strong fairness of an action that is sometimes enabled',
      { ...problem, fairness: [strongFairness(graph, 'C', is('C'))] },
      lasso,
    ],
    [
      'P ~> Q where P never holds',
      { ...problem, goal: { type: 'leadsTo', from: (s: number) => s === 3, to: () => false } as const },
      lasso,
    ],
    [
      'P ~> Q where Q follows P',
      {
        ...problem,
        goal: { type: 'leadsTo', from: (s: number) => s === 0, to: (s: number) => s === 1 } as const,
      },
      { start: 0, prefix: [toRing, forward], cycle: [backward, forward] },
    ],
    [
      'P ~> Q where Q follows P on every pass through the cycle',
      {
        ...problem,
        goal: { type: 'leadsTo', from: (s: number) => s === 1, to: (s: number) => s === 2 } as const,
      },
      lasso,
    ],
    [
      'P ~> Q where Q follows P before the cycle',
      {
        ...problem,
        fairness: [],
        goal: { type: 'leadsTo', from: (s: number) => s === 0, to: (s: number) => s === 1 } as const,
      },
      { start: 0, prefix: [toRing, forward, exit], cycle: [] },
    ],
  ])('rejects %s', (_, claim, candidate) => {
    expect(isFairLasso(claim, candidate)).toBe(false);
  });

  it('uses the predicates of a hand-written fairness condition', () => {
    const never = { name: 'X', kind: 'weak', enabled: () => true, isStep: () => false } as const;
    expect(isFairLasso({ ...problem, fairness: [never] }, lasso)).toBe(false);
    expect(
      isFairLasso({ ...problem, fairness: [{ ...never, isStep: (step) => step === backward }] }, lasso),
    ).toBe(true);
    const stuttering = { ...lasso, cycle: [forward, idle, backward] };
    expect(
      isFairLasso({ ...problem, fairness: [{ ...never, isStep: (step) => step === idle }] }, stuttering),
    ).toBe(false);
  });
});
