import { describe, expect, it } from 'vitest';
import { formatEffects, from, propose, runInputs, timeout } from '../../test/inputs.js';
import { acceptor } from '../acceptor.js';
import { maxBallotJump } from '../ballot.js';
import { type Cluster, clusterOf } from '../cluster.js';
import type { Message } from '../message.js';
import type { Input } from '../role.js';
import { proposer } from './proposer.js';
import type { Phase } from './state.js';

const fiveNodes = clusterOf(['a1', 'a2', 'a3', 'a4', 'a5'], {
  timing: { retry: 200, tries: 2, backoff: { least: 50, most: 300 } },
});
const threeNodes: Cluster = clusterOf(['a1', 'a2', 'a3'], { timing: fiveNodes.timing });
const a2 = proposer('a2', threeNodes);

const promise = (acc: string, bal: number, mbal = -1, mval?: string): Input =>
  from(acc, { type: '1b', acc, bal, mbal, mval });
const rejected = (bal: number, maxBal: number, chance = 0): Input =>
  from('a1', { type: 'rejected', bal, maxBal }, chance);
const finish = (learner: string): Input => from(learner, { type: 'finish' });
const decided: Input = { type: 'decided', val: 'K', chance: 0 };

describe("a proposer that receives a client's value", () => {
  it('persists a ballot that it owns, then traces the action, sends 1a and sets a timer', () => {
    const { state, effects } = runInputs(a2, propose('A'));
    expect(state).toMatchObject({ ballot: 1, value: 'A', phase: { type: 'preparing' } });
    expect(formatEffects(effects)).toEqual([
      'persist ballot 1',
      'Phase1a(1)',
      'to a1: 1a 1',
      'to a2: 1a 1',
      'to a3: 1a 1',
      'timer proposer 1 in 200',
    ]);
  });

  it('keeps the first value and continues its ballot', () => {
    const { state, effects } = runInputs(a2, propose('A'), propose('K'));
    expect(state.value).toBe('A');
    expect(effects).toEqual([]);
  });

  it("starts no ballot above the cluster's maximum ballot", () => {
    const { state, effects } = runInputs(proposer('a2', { ...threeNodes, lastBallot: 0 }), propose('A'));
    expect(state.phase.type).toBe('idle');
    expect(effects).toEqual([]);
  });
});

describe('a proposer that receives promises', () => {
  const inputs = [propose('M'), promise('a1', 1)];

  it('proposes its own value to all acceptors if a quorum reports no vote', () => {
    const { state, effects } = runInputs(a2, ...inputs, promise('a3', 1));
    expect(state.phase).toMatchObject({ type: 'proposing', val: 'M' });
    expect(formatEffects(effects)).toEqual([
      'Phase2a(1, M)',
      'to a1: 2a 1 M',
      'to a2: 2a 1 M',
      'to a3: 2a 1 M',
      'timer proposer 2 in 200',
    ]);
  });

  it.each([
    ['fewer than a quorum', []],
    ['the same acceptor twice', [promise('a1', 1)]],
    ['promises for another ballot', [promise('a3', 4)]],
    ['promises of an unknown acceptor', [promise('a9', 1)]],
    ['a promise that reports a vote in a higher ballot', [promise('a3', 1, 2 ** 53 - 1, 'K')]],
  ])('does not count %s', (_, extraInputs) => {
    const { state, effects } = runInputs(a2, ...inputs, ...extraInputs);
    expect(state.phase.type).toBe('preparing');
    expect(formatEffects(effects).filter((effect) => effect.startsWith('Phase2a'))).toEqual([]);
  });

  it('proposes only once per ballot', () => {
    const proposed = [...inputs, promise('a3', 1)];
    const late = [promise('a2', 1, 0, 'K'), promise('a1', 1), promise('a3', 1)];
    expect(runInputs(a2, ...proposed, ...late)).toEqual({
      state: runInputs(a2, ...proposed).state,
      effects: [],
    });
  });

  it('ignores promises for a ballot that it has abandoned', () => {
    expect(runInputs(a2, ...inputs, rejected(1, 3), promise('a3', 1)).effects).toEqual([]);
  });

  it('takes the value of the highest ballot, not the most frequent', () => {
    const role = proposer('a1', fiveNodes);
    const votes = [promise('a1', 5, 1, 'A'), promise('a2', 5, 3, 'K'), promise('a3', 5, 1, 'A')];
    const { effects } = runInputs(role, propose('M'), rejected(0, 4), timeout('proposer', 2), ...votes);
    expect(formatEffects(effects)[0]).toBe('Phase2a(5, K)');
  });

  it('considers only the votes reported by one quorum', () => {
    const quorums = { type: 'explicit', quorums: [['a1', 'a2']] } as const;
    const votes = [promise('a3', 1, 0, 'K'), promise('a1', 1), promise('a2', 1)];
    const { effects } = runInputs(proposer('a2', { ...threeNodes, quorums }), propose('M'), ...votes);
    expect(formatEffects(effects)[0]).toBe('Phase2a(1, M)');
  });
});

describe('a proposer that is preempted by a higher ballot', () => {
  it('backs off, and then starts an even higher ballot', () => {
    const waits = runInputs(a2, propose('A'), rejected(1, 5));
    expect(waits.state).toMatchObject({ phase: { type: 'waiting' }, highest: 5, attempts: 1 });
    expect(formatEffects(waits.effects)).toEqual(['timer proposer 2 in 50']);
    const { effects } = runInputs(a2, propose('A'), rejected(1, 5), timeout('proposer', 2));
    expect(formatEffects(effects).slice(0, 2)).toEqual(['persist ballot 7', 'Phase1a(7)']);
  });

  it('backs off only once for several rejections', () => {
    const { state, effects } = runInputs(a2, propose('A'), rejected(1, 5), rejected(1, 6), rejected(1, 4));
    expect(state).toMatchObject({ attempts: 1, highest: 6 });
    expect(effects).toEqual([]);
  });

  it('continues if the rejection is for one of its earlier ballots', () => {
    const { state } = runInputs(a2, propose('A'), rejected(1, 5), timeout('proposer', 2), rejected(1, 9));
    expect(state).toMatchObject({ phase: { type: 'preparing' }, ballot: 7, highest: 9 });
  });

  it('also abandons phase 2', () => {
    const { state } = runInputs(a2, propose('A'), promise('a1', 1), promise('a3', 1), rejected(1, 5));
    expect(state.phase.type).toBe('waiting');
  });

  it('backs off longer after each failed ballot', () => {
    const twice = [propose('A'), rejected(1, 5, 0.99), timeout('proposer', 2), rejected(7, 8, 0.99)];
    expect(formatEffects(runInputs(a2, ...twice).effects)).toEqual(['timer proposer 4 in 99']);
  });
});

describe('a proposer that receives a rejection with an implausibly high ballot', () => {
  const last = 2 ** 53 - 1;
  const rejectionAtLastBallot = (acceptor: string): Input =>
    from(acceptor, { type: 'rejected', bal: 1, maxBal: last });

  it('continues with the other acceptors, and stops if they are not a quorum', () => {
    const inputs = [propose('A'), rejectionAtLastBallot('a1')];
    expect(formatEffects(runInputs(a2, ...inputs, promise('a2', 1), promise('a3', 1)).effects)[0]).toBe(
      'Phase2a(1, A)',
    );
    expect(formatEffects(runInputs(a2, ...inputs, rejectionAtLastBallot('a1')).effects)).toEqual([]);
    expect(formatEffects(runInputs(a2, ...inputs, rejectionAtLastBallot('a3')).effects)).toEqual([
      'exhausted',
    ]);
    // The proposer starts no further ballot for a learner either.
    expect(formatEffects(runInputs(a2, ...inputs, rejectionAtLastBallot('a3'), finish('l')).effects)).toEqual(
      ['exhausted'],
    );
  });

  it('raises its next ballot by at most `maxBallotJump`', () => {
    const implausible = from('a1', { type: 'rejected', bal: 1, maxBal: 2 ** 40 });
    const { state, effects } = runInputs(a2, propose('A'), implausible, implausible);
    expect(state).toMatchObject({ phase: { type: 'preparing' }, highest: 1 + maxBallotJump });
    expect(effects).toEqual([]);
    expect(
      runInputs(a2, propose('A'), from('a1', { type: 'rejected', bal: 0, maxBal: 2 ** 40 })).state.highest,
    ).toBe(-1);
  });

  it('reports exhaustion once it has used its last ballot', () => {
    const restored = a2.restore(a2.initial, { type: 'ballot', bal: last });
    expect(formatEffects(a2.step(restored, propose('A')).effects)).toEqual(['exhausted']);
  });
});

it('a proposer uses intermediate ballots to catch up an acceptor that lags by more than `maxBallotJump`', () => {
  const lagging = acceptor('a1', threeNodes);
  const implausible = 5 * maxBallotJump;
  let proposing = a2.step(a2.restore(a2.initial, { type: 'ballot', bal: implausible }), propose('A'));
  let acceptorState = lagging.initial;
  const { ballot } = proposing.state;
  const started: number[] = [];
  for (let inputs: readonly Message[] = [{ type: '1a', bal: ballot }]; inputs.length > 0;) {
    const replies = inputs.flatMap((message) => {
      const { state, effects } = lagging.step(acceptorState, from('a2', message));
      acceptorState = state;
      return effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
    });
    inputs = replies.flatMap((message) => {
      proposing = a2.step(proposing.state, from('a1', message));
      return proposing.effects.flatMap((effect) => {
        if (effect.type === 'action') started.push(effect.sent.bal);
        return effect.type === 'send' ? [effect.message] : [];
      });
    });
  }
  expect(acceptorState.maxBal).toBe(ballot);
  expect([...(proposing.state.phase as Phase & { type: 'preparing' }).promises.keys()]).toEqual(['a1']);
  // The proposer owns all of these ballots, and the acceptor promises each of them.
  expect(started).toHaveLength(5);
  expect(started.every((bal) => bal % 3 === 1)).toBe(true);
});

describe('a proposer whose timer fires', () => {
  it('retransmits 1a to the acceptors that have not replied', () => {
    const { effects } = runInputs(a2, propose('A'), promise('a1', 1), timeout('proposer', 1));
    expect(formatEffects(effects)).toEqual(['to a2: 1a 1', 'to a3: 1a 1', 'timer proposer 2 in 200']);
  });

  it('retransmits 2a to all acceptors', () => {
    const inputs = [propose('A'), promise('a1', 1), promise('a3', 1)];
    const { effects } = runInputs(a2, ...inputs, timeout('proposer', 2));
    expect(formatEffects(effects)).toEqual([
      'to a1: 2a 1 A',
      'to a2: 2a 1 A',
      'to a3: 2a 1 A',
      'timer proposer 3 in 200',
    ]);
  });

  it('abandons the ballot after too many attempts', () => {
    const { state } = runInputs(a2, propose('A'), timeout('proposer', 1), timeout('proposer', 2));
    expect(state.phase.type).toBe('waiting');
  });

  it.each([
    ['a superseded timer', timeout('proposer', 1)],
    ['a learner timer', timeout('learner', 2)],
  ])('ignores %s', (_, stale) => {
    const { effects } = runInputs(a2, propose('A'), rejected(1, 5), stale);
    expect(effects).toEqual([]);
  });
});

describe('a proposer that a learner asks to run a ballot (`finish`)', () => {
  it('proposes the reported value again', () => {
    const { effects } = runInputs(a2, finish('l'), promise('a1', 1, 0, 'K'), promise('a3', 1));
    expect(formatEffects(effects)[0]).toBe('Phase2a(1, K)');
  });

  it('notifies each requesting learner once if nothing was chosen', () => {
    const inputs = [finish('l'), finish('m'), finish('l'), promise('a1', 1), promise('a3', 1)];
    const { state, effects } = runInputs(a2, ...inputs);
    expect(state).toMatchObject({ phase: { type: 'idle' }, askers: [] });
    expect(formatEffects(effects)).toEqual(['to l: nothing 1', 'to m: nothing 1']);
    expect(runInputs(a2, ...inputs, timeout('proposer', 1)).effects).toEqual([]);
  });

  it("proposes a client's value that arrives in the meantime", () => {
    const { effects } = runInputs(a2, finish('l'), promise('a1', 1), propose('M'), promise('a3', 1));
    expect(formatEffects(effects)[0]).toBe('Phase2a(1, M)');
  });

  it('leaves the reply to its learner once it knows the chosen value', () => {
    expect(runInputs(a2, decided, finish('l'))).toEqual({ state: runInputs(a2, decided).state, effects: [] });
  });
});

describe('a proposer that knows the chosen value', () => {
  it.each([
    ['a client request', propose('M')],
    ['its current timer', timeout('proposer', 1)],
    ['a timer with the next ID', timeout('proposer', 2)],
    ['a promise', promise('a3', 1)],
    ['a rejection', rejected(1, 5)],
  ])('ignores %s', (_, input) => {
    const { state, effects } = runInputs(a2, propose('A'), promise('a1', 1), decided, input);
    expect(state.phase).toEqual({ type: 'decided', val: 'K' });
    expect(effects).toEqual([]);
  });
});

describe('a restarted proposer', () => {
  it('recovers the highest ballot in its WAL, in any record order', () => {
    const records = [4, 7, 1].map((bal) => ({ type: 'ballot', bal }) as const);
    expect(records.reduce((state, record) => a2.restore(state, record), a2.initial).ballot).toBe(7);
  });

  it('neither reuses nor resumes an earlier ballot', () => {
    const restored = a2.restore(a2.restore(a2.initial, { type: 'ballot', bal: 4 }), {
      type: 'vote',
      bal: 9,
      val: 'A',
    });
    expect(restored).toEqual({ ...a2.initial, ballot: 4 });
    expect(a2.step(restored, promise('a1', 4)).effects).toEqual([]);
    expect(formatEffects(a2.step(restored, propose('A')).effects)[0]).toBe('persist ballot 7');
  });
});
