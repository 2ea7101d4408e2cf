import { clusterOf } from '@synod/roles';
import { defaultTiming } from '@synod/roles/internal';
import { describe, expect, it } from 'vitest';
import { type Protocol, productionProtocol } from '../simulation/protocols.js';
import { costOfValue, messageDelayMs } from './cost.js';
import { savings } from './optimisations.js';

/** The number of messages in one broadcast, and in an all-to-all exchange among five nodes. */
const [broadcast, allToAll] = [4, 5 * 4];

describe("the measured savings match the protocol's analysis", () => {
  const [proposer, rejections, phase1, learners, quorums] = savings({ runs: 5 });

  it('a distinguished proposer: ballots do not preempt each other', () => {
    expect(proposer?.with).toEqual({ messages: 3 * broadcast + allToAll, delays: 4 });
    expect(proposer?.without.messages).toBeGreaterThan(3 * broadcast + allToAll);
    expect(proposer?.without.delays).toBeGreaterThan(4);
  });

  it('rejections: a proposer does not wait for a timeout', () => {
    const { retry, tries, backoff } = defaultTiming;
    const retryDelays = backoff.least / messageDelayMs + 4;
    expect(rejections?.with.delays).toBe(2 + retryDelays);
    expect(rejections?.without.delays).toBe((tries * retry) / messageDelayMs + retryDelays);
    // One node is down: it receives messages but sends none.
    const ballotMessages = broadcast + 3 + broadcast + 4 * broadcast;
    expect(rejections?.with.messages).toBe(broadcast + 3 + ballotMessages);
    // The proposer's requests for promises and its learner's requests for votes go unanswered.
    expect(rejections?.without.messages).toBe(2 * tries * broadcast + ballotMessages);
  });

  it('a single phase 1 is amortized over ten commands', () => {
    expect(phase1?.without).toEqual({ messages: 4 * broadcast, delays: 4 });
    expect(phase1?.with).toEqual({
      messages: (2 * broadcast + 10 * 2 * broadcast) / 10,
      delays: (2 + 10 * 2) / 10,
    });
  });

  it('sending votes to all learners saves one message delay and costs more messages', () => {
    expect(learners?.without).toEqual({ messages: 5 * broadcast, delays: 5 });
    expect(learners?.with).toEqual({ messages: 3 * broadcast + allToAll, delays: 4 });
  });

  it('smaller quorums: the leader needs only the vote of the nearby node', () => {
    // Phase 1 and the first command go to all nodes. The three distant nodes are three message delays away.
    const first = 4 * broadcast;
    expect(quorums?.without).toEqual({ messages: (first + 9 * 2 * 2) / 10, delays: (6 + 10 * 6) / 10 });
    expect(quorums?.with).toEqual({ messages: (first + 9 * 2) / 10, delays: (6 + 10 * 2) / 10 });
  });
});

it('measuring a run with a violation throws', () => {
  const cluster = clusterOf(['n1', 'n2', 'n3']);
  const unsafe = { ...cluster, quorums: { type: 'explicit', quorums: [['n1'], ['n2'], ['n3']] } } as const;
  const protocol: Protocol = { ...productionProtocol, node: (id) => productionProtocol.node(id, unsafe) };
  const moves = [{ time: 0, move: { move: 'propose', node: 'n1', value: 'A' } }] as const;
  expect(() => costOfValue({ cluster, protocol, moves }, 0)).toThrow('safety violation in a measured run: ');
});
