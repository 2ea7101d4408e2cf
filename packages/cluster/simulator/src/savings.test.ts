import { clusterOf, defaultTiming } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { savings } from './savings.js';
import { costOfValue, messageTime } from './simulated-cost.js';
import { deployed, type Protocol } from './simulation/deployed-protocols.js';

/** The others that a node sends to, and the messages when each of five nodes tells all others. */
const [others, each] = [4, 5 * 4];

describe('what an optimisation saves is what the protocol says', () => {
  const [proposer, refusals, phase1, learners, quorums] = savings({ runs: 5 });

  it('one proposer: ballots do not interrupt each other', () => {
    expect(proposer?.with).toEqual({ messages: 3 * others + each, delays: 4 });
    expect(proposer?.without.messages).toBeGreaterThan(3 * others + each);
    expect(proposer?.without.delays).toBeGreaterThan(4);
  });

  it('refusals: a proposer waits for no time-out', () => {
    const { retry, tries, backoff } = defaultTiming;
    const rest = backoff.least / messageTime + 4;
    expect(refusals?.with.delays).toBe(2 + rest);
    expect(refusals?.without.delays).toBe((tries * retry) / messageTime + rest);
    // One node is down: it gets messages, and sends none.
    const ballot = others + 3 + others + 4 * others;
    expect(refusals?.with.messages).toBe(others + 3 + ballot);
    // In vain, the proposer asks for promises, and its learner for votes.
    expect(refusals?.without.messages).toBe(2 * tries * others + ballot);
  });

  it('phase 1 once: it is shared by ten commands', () => {
    expect(phase1?.without).toEqual({ messages: 4 * others, delays: 4 });
    expect(phase1?.with).toEqual({
      messages: (2 * others + 10 * 2 * others) / 10,
      delays: (2 + 10 * 2) / 10,
    });
  });

  it('votes to all: a delay less, and more messages', () => {
    expect(learners?.without).toEqual({ messages: 5 * others, delays: 5 });
    expect(learners?.with).toEqual({ messages: 3 * others + each, delays: 4 });
  });

  it('smaller quorums: the leader needs one vote of another node, and that one is near', () => {
    // All are asked in phase 1, and for the first command. Three far nodes are three delays away.
    const first = 4 * others;
    expect(quorums?.without).toEqual({ messages: (first + 9 * 2 * 2) / 10, delays: (6 + 10 * 6) / 10 });
    expect(quorums?.with).toEqual({ messages: (first + 9 * 2) / 10, delays: (6 + 10 * 2) / 10 });
  });
});

it('a run that breaks a rule is not measured', () => {
  const cluster = clusterOf(['n1', 'n2', 'n3']);
  const hasty = { ...cluster, quorums: { type: 'explicit', quorums: [['n1'], ['n2'], ['n3']] } } as const;
  const protocol: Protocol = { ...deployed, node: (id) => deployed.node(id, hasty) };
  const moves = [{ time: 0, move: { move: 'propose', node: 'n1', value: 'A' } }] as const;
  expect(() => costOfValue({ cluster, protocol, moves }, 0)).toThrow('a run that was measured is wrong: ');
});
