import { including, key, mapping, modelValue, set, type TlaSet, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type Evaluator, evaluator, type State } from '../src/index.js';
import { loadSpec, paxosOneConstants } from './support.js';

const [a1, v1, None] = ['a1', 'v1', 'None'].map(modelValue) as [symbol, symbol, symbol];

const actions: readonly (readonly [string, readonly TlaValue[]])[] = [
  ['Phase1a', [0]],
  ['Phase1a', [1]],
  ['Phase1b', [a1]],
  ['Phase2a', [0, v1]],
  ['Phase2a', [1, v1]],
  ['Phase2b', [a1]],
];

/** Every state with at most one more message than this one, and any values of the acceptor's variables. */
function candidates(state: State, messages: readonly TlaValue[]): State[] {
  const sent = state['msgs'] as TlaSet;
  const all = [sent, ...messages.filter((m) => !sent.has(m)).map((m) => including(sent, m))];
  const ballots = [-1, 0, 1].map((b) => mapping([[a1, b]]));
  const values = [v1, None].map((v) => mapping([[a1, v]]));
  return all.flatMap((msgs) =>
    ballots.flatMap((maxBal) =>
      ballots.flatMap((maxVBal) => values.map((maxVal) => ({ maxBal, maxVBal, maxVal, msgs }))),
    ),
  );
}

const textOf = (state: State): string => key(Object.values(state));

const empty: State = {
  maxBal: mapping([[a1, -1]]),
  maxVBal: mapping([[a1, -1]]),
  maxVal: mapping([[a1, None]]),
  msgs: set([]),
};

/** Finds the reachable states by testing whether each candidate is a successor. */
function explore(spec: Evaluator): { states: number; steps: number; depth: number; unexplained: number } {
  const messages = (spec.evaluate('Message', empty) as TlaSet).elements;
  const all = candidates(empty, messages).filter((state) => spec.evaluate('Init', state) === true);
  const seen = new Set(all.map(textOf));
  let [frontier, depth, steps, unexplained] = [all, 0, 0, 0];
  while (frontier.length > 0) {
    depth++;
    const next: State[] = [];
    for (const before of frontier) {
      for (const after of candidates(before, messages)) {
        const matchingActions = actions.filter(([name, values]) => spec.holds(name, values, before, after));
        steps += matchingActions.length;
        if (matchingActions.length > 0 !== spec.holds('Next', [], before, after)) unexplained++;
        if (matchingActions.length === 0 || seen.has(textOf(after))) continue;
        seen.add(textOf(after));
        next.push(after);
      }
    }
    frontier = next;
  }
  return { states: seen.size, steps, depth, unexplained };
}

describe('MCPaxosOne, explored with the evaluator alone', () => {
  it('has the states, the labelled steps and the depth that TLC found', async () => {
    const spec = evaluator(await loadSpec('MCPaxosOne'), 'MCPaxosOne', paxosOneConstants);
    expect(explore(spec)).toEqual({ states: 25, steps: 81, depth: 9, unexplained: 0 });
  });
});
