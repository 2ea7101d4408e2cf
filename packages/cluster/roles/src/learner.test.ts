import { describe, expect, it } from 'vitest';
import { formatEffects, from, propose, runInputs, timeout } from '../test/inputs.js';
import { clusterOf, type LearningMode } from './cluster.js';
import { learner } from './learner.js';
import type { Input } from './role.js';

const cluster = clusterOf(['a1', 'a2', 'a3'], {
  proposers: ['p1', 'p2'],
  learners: ['l', 'p1', 'p2'],
  timing: { retry: 200, tries: 2, backoff: { least: 1, most: 1 } },
});
const l = learner('l', cluster);

const vote = (acc: string, bal: number, val = 'A'): Input => from(acc, { type: '2b', acc, bal, val });
const chosen: Input = from('p1', { type: 'chosen', bal: 3, val: 'K' });
const nothing = (bal: number): Input => from('p1', { type: 'nothing', bal });
const query: Input = { type: 'query', chance: 0 };

describe('a learner that receives votes', () => {
  it('learns the value when a quorum has voted in one ballot', () => {
    const { state, effects } = runInputs(l, vote('a1', 2), vote('a3', 2));
    expect(state).toMatchObject({ chosen: { bal: 2, val: 'A' }, waiting: false });
    expect(formatEffects(effects)).toEqual(['learned 2 A']);
  });

  it.each([
    ['the same acceptor twice', vote('a1', 2)],
    ['votes of different ballots', vote('a2', 4)],
    ['a node that is not an acceptor', vote('p1', 2)],
  ])('does not count %s', (_, second) => {
    expect(runInputs(l, vote('a1', 2), second).state.chosen).toBeUndefined();
  });

  it('counts delayed votes of a lower ballot', () => {
    const votes = [vote('a1', 2, 'A'), vote('a3', 5, 'A'), vote('a2', 2, 'A')];
    expect(formatEffects(runInputs(l, ...votes).effects)).toEqual(['learned 2 A']);
  });

  it('reports the value only once', () => {
    const votes = [vote('a1', 2), vote('a3', 2)];
    expect(runInputs(l, ...votes, vote('a2', 2)).effects).toEqual([]);
    expect(runInputs(l, ...votes, chosen).effects).toEqual([]);
    expect(runInputs(l, ...votes, nothing(9)).effects).toEqual([]);
  });

  it('sets a single timer after the first vote', () => {
    expect(formatEffects(runInputs(l, vote('a1', 2)).effects)).toEqual(['timer learner 1 in 200']);
    expect(runInputs(l, vote('a1', 2), vote('a1', 3)).effects).toEqual([]);
  });

  it.each<[LearningMode, readonly string[]]>([
    [{ type: 'all' }, []],
    [{ type: 'distinguished', learner: 'l' }, ['to p1: chosen 2 A', 'to p2: chosen 2 A']],
    [{ type: 'set', learners: ['l', 'p1'] }, ['to p1: chosen 2 A', 'to p2: chosen 2 A']],
  ])('notifies the learners that receive no votes: %j', (learning, messages) => {
    const { effects } = runInputs(learner('l', { ...cluster, learning }), vote('a1', 2), vote('a3', 2));
    expect(formatEffects(effects)).toEqual(['learned 2 A', ...messages]);
  });

  it('accepts the value from another learner, and does not forward it', () => {
    const role = learner('l', { ...cluster, learning: { type: 'distinguished', learner: 'p1' } });
    const { state, effects } = runInputs(role, chosen);
    expect(state.chosen).toEqual({ bal: 3, val: 'K' });
    expect(formatEffects(effects)).toEqual(['learned 3 K']);
  });
});

describe('a learner queried by another learner', () => {
  it.each(['ask', 'finish'] as const)('replies to %s once it knows the value', (type) => {
    expect(formatEffects(runInputs(l, chosen, from('p2', { type })).effects)).toEqual(['to p2: chosen 3 K']);
    expect(runInputs(l, vote('a1', 2), from('p2', { type })).effects).toEqual([]);
  });

  it('does not reply to itself', () => {
    expect(runInputs(l, chosen, from('l', { type: 'ask' })).effects).toEqual([]);
  });
});

describe('a learner queried by a client', () => {
  const queries = ['a1', 'a2', 'a3', 'p1', 'p2'].map((id) => `to ${id}: ask`);

  it('queries all nodes', () => {
    expect(formatEffects(runInputs(l, query).effects)).toEqual([...queries, 'timer learner 1 in 200']);
  });

  it('queries immediately, even while it waits for votes', () => {
    expect(formatEffects(runInputs(l, vote('a1', 2), query).effects)).toEqual([
      ...queries,
      'timer learner 2 in 200',
    ]);
  });

  it('does not restart for a second query', () => {
    const { state, effects } = runInputs(l, query, timeout('learner', 1), query);
    expect(state.asked).toBe(2);
    expect(effects).toEqual([]);
  });

  it('sends no query once it knows the value', () => {
    expect(runInputs(l, chosen, query).effects).toEqual([]);
  });

  it('asks a random proposer to run a ballot (`finish`) after repeated unanswered queries', () => {
    const queryInputs = [query, timeout('learner', 1)];
    expect(formatEffects(runInputs(l, ...queryInputs).effects)).toEqual([
      ...queries,
      'timer learner 2 in 200',
    ]);
    const finish = (chance: number, ...received: readonly Input[]) =>
      formatEffects(runInputs(l, ...queryInputs, ...received, timeout('learner', 2, chance)).effects)[5];
    expect([0, 0.49, 0.5, 0.99].map((chance) => finish(chance, vote('a1', 2)))).toEqual(
      ['p1', 'p1', 'p2', 'p2'].map((id) => `to ${id}: finish`),
    );
    // No acceptor has voted, so a query alone starts no ballot.
    expect(finish(0)).toBe('timer learner 3 in 200');
  });

  it.each([
    ['an earlier timer', [query, timeout('learner', 1), timeout('learner', 1)]],
    ['a proposer timer', [query, timeout('proposer', 1)]],
    ['a timer once it knows the value', [query, chosen, timeout('learner', 1)]],
  ])('ignores %s', (_, inputs) => {
    expect(runInputs(l, ...inputs).effects).toEqual([]);
  });
});

describe('a learner that is notified that nothing was chosen', () => {
  it('reports undecided and stops querying', () => {
    const { state, effects } = runInputs(l, query, nothing(4));
    expect(formatEffects(effects)).toEqual(['undecided 4']);
    expect(state).toMatchObject({ waiting: false, asked: 0 });
    expect(runInputs(l, query, nothing(4), timeout('learner', 1)).effects).toEqual([]);
  });

  it('ignores the notification if no query is pending', () => {
    expect(runInputs(l, nothing(4)).effects).toEqual([]);
    expect(runInputs(l, query, nothing(4), nothing(4)).effects).toEqual([]);
  });

  it.each([
    ['stops waiting if it has seen votes only in a lower ballot', vote('a1', 3), false],
    ['keeps waiting if it has seen a vote in the ballot of the notification', vote('a1', 4), true],
    ['keeps waiting if it has seen a vote in a higher ballot', vote('a1', 5), true],
    [
      'stops waiting if it has seen only a vote in an implausibly high ballot',
      vote('a1', 2 ** 53 - 1),
      false,
    ],
    ['keeps waiting if its own node is proposing', propose('M'), true],
  ])('%s', (_, before, waiting) => {
    expect(runInputs(l, before, nothing(4)).state.waiting).toBe(waiting);
  });
});

describe('a learner whose node proposes a value', () => {
  it('waits for the chosen value', () => {
    expect(formatEffects(runInputs(l, propose('M')).effects)).toEqual(['timer learner 1 in 200']);
    expect(runInputs(l, chosen, propose('M')).effects).toEqual([]);
  });

  it.each([
    ['asks no other proposer', l, false],
    ['asks another proposer, if ballots are bounded,', learner('l', { ...cluster, lastBallot: 3 }), true],
  ])('%s to propose again', (_, role, expected) => {
    const queryInputs = [1, 2, 3].map((timer) => timeout('learner', timer));
    expect(
      formatEffects(runInputs(role, propose('M'), ...queryInputs).effects).includes('to p1: finish'),
    ).toBe(expected);
  });
});

it('a restarted learner has no state', () => {
  expect(l.restore(l.initial, { type: 'vote', bal: 1, val: 'A' })).toEqual(l.initial);
});
