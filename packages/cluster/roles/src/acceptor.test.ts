import { describe, expect, it } from 'vitest';
import { formatEffects, from, runInputs } from '../test/inputs.js';
import { acceptor, newAcceptor } from './acceptor.js';
import { maxBallotJump } from './ballot.js';
import { clusterOf, type LearningMode } from './cluster.js';

const cluster = clusterOf(['a1', 'a2', 'a3'], { learners: ['l1', 'l2'] });
const a1 = acceptor('a1', cluster);

const prepare = (bal: number) => from('p', { type: '1a', bal });
const accept = (bal: number, val = 'A') => from('p', { type: '2a', bal, val });

describe('an acceptor that receives a 1a', () => {
  it('persists the promise, then traces the action, then replies', () => {
    const { state, effects } = runInputs(a1, prepare(4));
    expect(state).toEqual({ ...newAcceptor, maxBal: 4 });
    expect(formatEffects(effects)).toEqual([
      'persist promise 4',
      'Phase1b(a1)',
      'to p: 1b a1 4 -1 undefined',
    ]);
  });

  it('reports its last vote, not its first', () => {
    const { effects } = runInputs(a1, accept(1, 'A'), accept(3, 'K'), prepare(4));
    expect(formatEffects(effects).at(-1)).toBe('to p: 1b a1 4 3 K');
  });

  it('resends its promise for a duplicate 1a, and traces no action', () => {
    const { state, effects } = runInputs(a1, accept(1), prepare(4), prepare(4));
    expect(state.maxBal).toBe(4);
    expect(formatEffects(effects)).toEqual(['to p: 1b a1 4 1 A']);
  });

  it('does not reply once it has voted in that ballot, because its promise would be out of date', () => {
    expect(runInputs(a1, prepare(4), accept(4), prepare(4)).effects).toEqual([]);
  });

  it('rejects a lower ballot and reports its own', () => {
    const { state, effects } = runInputs(a1, prepare(4), prepare(3));
    expect(state.maxBal).toBe(4);
    expect(formatEffects(effects)).toEqual(['to p: rejected 3 4']);
  });
});

describe('an acceptor that receives a 2a', () => {
  it('persists the vote, then traces the action, then notifies the learners', () => {
    const { state, effects } = runInputs(a1, prepare(4), accept(4, 'K'));
    expect(state).toEqual({ maxBal: 4, maxVBal: 4, maxVal: 'K' });
    expect(formatEffects(effects)).toEqual([
      'persist vote 4 K',
      'Phase2b(a1)',
      'to l1: 2b a1 4 K',
      'to l2: 2b a1 4 K',
    ]);
  });

  it('votes in a higher ballot without a 1a, which also raises its promise', () => {
    expect(runInputs(a1, prepare(4), accept(5)).state).toEqual({ maxBal: 5, maxVBal: 5, maxVal: 'A' });
  });

  it('does not vote below its promise', () => {
    const { state, effects } = runInputs(a1, prepare(4), accept(3));
    expect(state).toEqual({ ...newAcceptor, maxBal: 4 });
    expect(formatEffects(effects)).toEqual(['to p: rejected 3 4']);
  });

  it('resends its vote for a duplicate 2a, and traces no action', () => {
    const { state, effects } = runInputs(a1, accept(4), accept(4));
    expect(state.maxVBal).toBe(4);
    expect(formatEffects(effects)).toEqual(['to l1: 2b a1 4 A', 'to l2: 2b a1 4 A']);
  });

  it('does not resend a vote in a ballot below its promise', () => {
    expect(formatEffects(runInputs(a1, accept(4), prepare(5), accept(4)).effects)).toEqual([
      'to p: rejected 4 5',
    ]);
  });

  it.each<[LearningMode, readonly string[]]>([
    [{ type: 'all' }, ['to l1: 2b a1 0 A', 'to l2: 2b a1 0 A', 'to l3: 2b a1 0 A']],
    [{ type: 'distinguished', learner: 'l2' }, ['to l2: 2b a1 0 A']],
    [{ type: 'set', learners: ['l3', 'l1'] }, ['to l3: 2b a1 0 A', 'to l1: 2b a1 0 A']],
  ])('sends its vote to the configured learners: %j', (learning, messages) => {
    const role = acceptor('a1', { ...cluster, learners: ['l1', 'l2', 'l3'], learning });
    expect(formatEffects(runInputs(role, accept(0)).effects).slice(2)).toEqual(messages);
  });
});

describe('an acceptor that receives an implausibly high ballot', () => {
  it.each([prepare, accept])('rejects it, so that no single message can exhaust the ballots', (request) => {
    for (const implausible of [2 ** 53 - 1, 2 ** 40, 5 + maxBallotJump]) {
      const { state, effects } = runInputs(a1, prepare(4), request(implausible));
      expect(state).toEqual({ ...newAcceptor, maxBal: 4 });
      expect(formatEffects(effects)).toEqual([`to p: rejected ${implausible} 4`]);
    }
    // A new acceptor reports ballot 0, the lowest one.
    expect(formatEffects(runInputs(a1, request(2 ** 53 - 1)).effects)).toEqual([
      `to p: rejected ${2 ** 53 - 1} 0`,
    ]);
    expect(runInputs(a1, prepare(4), request(4 + maxBallotJump)).state.maxBal).toBe(4 + maxBallotJump);
  });
});

describe('an acceptor queried by a learner', () => {
  it('replies with its last vote', () => {
    const { effects } = runInputs(a1, accept(1, 'A'), accept(3, 'K'), from('l2', { type: 'ask' }));
    expect(formatEffects(effects)).toEqual(['to l2: 2b a1 3 K']);
  });

  it('does not reply before it has voted', () => {
    expect(runInputs(a1, prepare(4), from('l2', { type: 'ask' })).effects).toEqual([]);
  });
});

describe('a restarted acceptor', () => {
  const restored = (...records: Parameters<typeof a1.restore>[1][]) =>
    records.reduce((state, record) => a1.restore(state, record), a1.initial);

  it('recovers its promise and its vote', () => {
    expect(restored({ type: 'vote', bal: 1, val: 'A' }, { type: 'promise', bal: 4 })).toEqual({
      maxBal: 4,
      maxVBal: 1,
      maxVal: 'A',
    });
    expect(restored({ type: 'promise', bal: 1 }, { type: 'vote', bal: 1, val: 'A' }).maxBal).toBe(1);
  });

  it('accepts records in any order', () => {
    const promise = { type: 'promise', bal: 4 } as const;
    const votes = [
      { type: 'vote', bal: 3, val: 'K' },
      { type: 'vote', bal: 1, val: 'A' },
    ] as const;
    expect(restored(promise, ...votes)).toEqual({ maxBal: 4, maxVBal: 3, maxVal: 'K' });
  });

  it("ignores the proposer's records", () => {
    expect(restored({ type: 'ballot', bal: 7 })).toEqual(newAcceptor);
  });
});

it('an acceptor ignores inputs for other roles', () => {
  expect(runInputs(a1, from('p', { type: 'finish' })).effects).toEqual([]);
  expect(runInputs(a1, { type: 'query', chance: 0 }).effects).toEqual([]);
});
