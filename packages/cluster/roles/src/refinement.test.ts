import { describe, expect, it } from 'vitest';
import { newAcceptor } from './acceptor.js';
import { clusterOf } from './cluster.js';
import type { PaxosMessage } from './message.js';
import {
  actionEvent,
  addSentMessage,
  learnedEvent,
  noMessages,
  paxosState,
  type SentMessages,
  traceHeader,
} from './refinement.js';

const promise: PaxosMessage = { type: '1b', acc: 'a1', bal: 4, mbal: -1, mval: undefined };
const Phase1b = { action: 'Phase1b', params: { a: 'a1' }, sent: promise } as const;

describe('the trace event for an action', () => {
  it.each([
    [
      { action: 'Phase1a', params: { b: 4 }, sent: { type: '1a', bal: 4 } },
      { msgs: { '#contains': [{ type: '1a', bal: 4 }] } },
    ],
    [
      Phase1b,
      {
        maxBal: { a1: 4 },
        maxVBal: { a1: -1 },
        maxVal: { a1: 'None' },
        msgs: { '#contains': [{ ...promise, mval: 'None' }] },
      },
    ],
    [
      { action: 'Phase2a', params: { b: 4, v: 'K' }, sent: { type: '2a', bal: 4, val: 'K' } },
      { msgs: { '#contains': [{ type: '2a', bal: 4, val: 'K' }] } },
    ],
    [
      { action: 'Phase2b', params: { a: 'a1' }, sent: { type: '2b', acc: 'a1', bal: 4, val: 'K' } },
      {
        maxBal: { a1: 4 },
        maxVBal: { a1: 4 },
        maxVal: { a1: 'K' },
        msgs: { '#contains': [{ type: '2b', acc: 'a1', bal: 4, val: 'K' }] },
      },
    ],
  ] as const)('%j', (action, state) => {
    expect(actionEvent(action)).toEqual({ action: action.action, params: action.params, state });
  });
});

it('a learned value is an event without an action', () => {
  expect(learnedEvent('K')).toEqual({ step: false, derived: { chosen: { '#contains': ['K'] } } });
});

describe('the refinement mapping', () => {
  it('maps a missing value to None, and lists each message once', () => {
    const sentTwice: SentMessages = addSentMessage(addSentMessage(noMessages, Phase1b), {
      ...Phase1b,
      sent: { ...promise },
    });
    const acceptors = new Map([
      ['a1', { ...newAcceptor, maxBal: 4 }],
      ['a2', { maxBal: 3, maxVBal: 2, maxVal: 'A' }],
    ]);
    expect(paxosState(acceptors, sentTwice)).toEqual({
      maxBal: { a1: 4, a2: 3 },
      maxVBal: { a1: -1, a2: 2 },
      maxVal: { a1: 'None', a2: 'A' },
      msgs: { '#set': [{ ...promise, mval: 'None' }] },
    });
  });

  it('does not mutate the message set when a message is added', () => {
    const before = addSentMessage(noMessages, Phase1b);
    expect(addSentMessage(before, Phase1b)).toBe(before);
    expect(noMessages.size).toBe(0);
  });
});

describe('the trace header', () => {
  const cluster = clusterOf(['a1', 'a2', 'a3']);

  it('lists acceptors, quorums and values', () => {
    expect(traceHeader(cluster, ['A', 'K'])).toEqual({
      trace: 1,
      spec: 'Paxos',
      constants: {
        Acceptor: ['a1', 'a2', 'a3'],
        Value: ['A', 'K'],
        Quorum: [
          ['a1', 'a2'],
          ['a1', 'a3'],
          ['a2', 'a3'],
        ],
      },
    });
  });

  it('omits the values if they are unknown', () => {
    expect(traceHeader(cluster).constants).not.toHaveProperty('Value');
  });
});
