import { instantiate, type Specification, type TransitionSystem } from '@synod/spec';
import { isTuple, parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import {
  constantsFor,
  m1a,
  m1b,
  m2a,
  m2b,
  none,
  snapshot,
  state,
  type Variables,
  vote,
} from '../test/fixtures.js';
import { MultiPaxos } from './MultiPaxos/index.js';
import { MultiPaxosLeader } from './MultiPaxosLeader/index.js';
import { ReplicatedLog } from './ReplicatedLog/index.js';

/** An operator, and a state in which exactly one of its conjuncts is false. */
type Row = readonly [title: string, operator: string, state: Variables];

const commonRows: readonly Row[] = [
  ['a promise for a ballot outside Ballot', 'TypeOK', { maxBal: [-1, 7] }],
  [
    'a last vote in a ballot outside Ballot',
    'TypeOK',
    {
      accepted: [
        [none, none],
        [vote(7, 'v1'), none],
      ],
    },
  ],
  [
    'a last vote for a command outside Command',
    'TypeOK',
    {
      accepted: [
        [none, none],
        [vote(0, 'v9'), none],
      ],
    },
  ],
  [
    'a last vote for None in a ballot',
    'TypeOK',
    {
      accepted: [
        [none, none],
        [vote(0, 'None'), none],
      ],
    },
  ],
  [
    'a last vote for a command in ballot -1',
    'TypeOK',
    {
      accepted: [
        [none, none],
        [vote(-1, 'v1'), none],
      ],
    },
  ],
  ['one valid and one invalid message', 'TypeOK', { msgs: [m1a(0), m1a(7)] }],
  ['a message with an extra field', 'TypeOK', { msgs: ['[type |-> "1a", bal |-> 0, slot |-> 1]'] }],
  [
    'a vote with an extra field',
    'TypeOK',
    { msgs: [m1b('a1', 1, ['[bal |-> 0, val |-> v1, slot |-> 1]', none])] },
  ],
  ['a 1b message from a non-acceptor', 'TypeOK', { msgs: [m1b('a9', 1)] }],
  ['a 1b message with a ballot outside Ballot', 'TypeOK', { msgs: [m1b('a1', 7)] }],
  ['a 1b message with an invalid vote', 'TypeOK', { msgs: [m1b('a1', 1, [vote(7, 'v1'), none])] }],
  ['a 2a message with a ballot outside Ballot', 'TypeOK', { msgs: [m2a(7, 1, 'v1')] }],
  ['a 2a message for a slot outside Slot', 'TypeOK', { msgs: [m2a(0, 7, 'v1')] }],
  ['a 2a message for a command outside Command', 'TypeOK', { msgs: [m2a(0, 1, 'v9')] }],
  ['a 2b message from a non-acceptor', 'TypeOK', { msgs: [m2b('a9', 0, 1, 'v1')] }],
  ['a 2b message with a ballot outside Ballot', 'TypeOK', { msgs: [m2b('a1', 7, 1, 'v1')] }],
  ['a 2b message for a slot outside Slot', 'TypeOK', { msgs: [m2b('a1', 0, 7, 'v1')] }],
  ['a 2b message for a command outside Command', 'TypeOK', { msgs: [m2b('a1', 0, 1, 'v9')] }],
  ['a message of an unknown type', 'TypeOK', { msgs: ['[type |-> "3a", bal |-> 0]'] }],
  [
    'two commands chosen for a slot',
    'Agreement',
    { msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1'), m2b('a1', 1, 1, 'v2'), m2b('a2', 1, 1, 'v2')] },
  ],
  [
    'an unsafe proposal',
    'NamedSafe',
    { msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1'), m1a(0), m2a(1, 1, 'v2')] },
  ],
  [
    'two proposals for a slot in one ballot',
    'OneCommandPerBallot',
    { msgs: [m2a(0, 1, 'v1'), m2a(0, 1, 'v2')] },
  ],
  [
    'two proposals for a slot, and a vote in another slot',
    'OneCommandPerBallot',
    { msgs: [m2b('a1', 0, 2, 'v1'), m2a(0, 1, 'v1'), m2a(0, 1, 'v2')] },
  ],
  ['Inv: a promise for a ballot outside Ballot', 'Inv', { maxBal: [-1, 7] }],
  [
    'Inv: two commands chosen for a slot',
    'Inv',
    {
      accepted: [
        [vote(1, 'v2'), none],
        [vote(1, 'v2'), none],
      ],
      msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1'), m2b('a1', 1, 1, 'v2'), m2b('a2', 1, 1, 'v2')],
    },
  ],
  [
    'Inv: an unsafe proposal',
    'Inv',
    {
      accepted: [
        [vote(0, 'v1'), none],
        [vote(0, 'v1'), none],
      ],
      msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1'), m2a(1, 1, 'v2')],
    },
  ],
  ['Inv: two proposals for a slot in one ballot', 'Inv', { msgs: [m2a(0, 1, 'v1'), m2a(0, 1, 'v2')] }],
];

const replicatedLogRows: readonly Row[] = [
  ['an executed command outside Command', 'TypeOK', { done: ['<<>>', '<<v1, v9>>'] }],
  ['more commands executed than there are slots', 'TypeOK', { done: ['<<>>', '<<v1, v1, v1>>'] }],
  ['a compaction point (base) outside Slot', 'TypeOK', { base: [0, 7] }],
  ['a 1b message with a base outside Slot', 'TypeOK', { msgs: [m1b('a1', 1, [none, none], 7)] }],
  ['a snapshot with a command outside Command', 'TypeOK', { msgs: [snapshot('<<v9>>')] }],
  ['an executed command that is not chosen', 'ExecutedChosen', { done: ['<<>>', '<<v1>>'] }],
  [
    'two executed commands, the second not chosen',
    'ExecutedChosen',
    { done: ['<<>>', '<<v1, v1>>'], msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1')] },
  ],
  ['a compacted slot with no chosen command', 'ForgottenChosen', { base: [0, 1] }],
  [
    'two compacted slots, the second with no chosen command',
    'ForgottenChosen',
    { base: [0, 2], msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1')] },
  ],
  ['a compacted slot that is not executed', 'ForgottenExecuted', { base: [0, 1] }],
  ['a vote that is missing from accepted', 'VotesKept', { msgs: [m2b('a2', 0, 1, 'v1')] }],
  [
    'a stored vote that was never cast',
    'VotesKept',
    {
      accepted: [
        [none, none],
        [vote(0, 'v1'), none],
      ],
    },
  ],
  [
    'a stored vote that is not the last one',
    'VotesKept',
    {
      accepted: [
        [none, none],
        [vote(0, 'v1'), none],
      ],
      msgs: [m2b('a2', 0, 1, 'v1'), m2b('a2', 1, 1, 'v2')],
    },
  ],
  [
    'a stored vote for the wrong command',
    'VotesKept',
    {
      accepted: [
        [none, none],
        [vote(0, 'v2'), none],
      ],
      msgs: [m2b('a2', 0, 1, 'v1')],
    },
  ],
  ['Inv: an executed command that is not chosen', 'Inv', { done: ['<<>>', '<<v1>>'] }],
  ['Inv: a compacted slot with no chosen command', 'Inv', { done: ['<<>>', '<<>>'], base: [0, 1] }],
  [
    'Inv: a compacted slot that is not executed',
    'Inv',
    {
      accepted: [
        [vote(0, 'v1'), none],
        [none, none],
      ],
      base: [0, 1],
      msgs: [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1')],
    },
  ],
  ['Inv: a vote that is missing from accepted', 'Inv', { msgs: [m2b('a2', 0, 1, 'v1')] }],
];

/** Evaluates an operator call such as `Named(0, 1)`. */
function valueOf(system: TransitionSystem, call: string, variables: Variables): unknown {
  const [, name, text = ''] = /^(\w+)(?:\((.*)\))?$/.exec(call) ?? [];
  const parameters = parseValue(`<<${text}>>`);
  const operator = system.operators.find((candidate) => candidate.name === name);
  return operator?.value(state(variables), isTuple(parameters) ? parameters : []);
}

describe.each([
  ['MultiPaxos', MultiPaxos, commonRows],
  ['ReplicatedLog', ReplicatedLog, [...commonRows, ...replicatedLogRows]],
] as const)('an operator of %s is false', (_, specification: Specification, rows) => {
  const system = instantiate(specification, constantsFor(specification.constantNames));

  it.each(rows)('%s: %s', (_title, operator, variables) => {
    expect([valueOf(system, operator, {}), valueOf(system, operator, variables)]).toEqual([true, false]);
  });
});

const evaluations: readonly (readonly [...Row, expected: boolean])[] = [
  [
    'the command of the highest vote is allowed',
    'Allows(2, {a1, a2}, 1, v2)',
    { msgs: [m1b('a1', 2, [vote(0, 'v1'), none]), m1b('a2', 2, [vote(1, 'v2'), none])] },
    true,
  ],
  [
    'the command of a lower vote is not allowed',
    'Allows(2, {a1, a2}, 1, v1)',
    { msgs: [m1b('a1', 2, [vote(0, 'v1'), none]), m1b('a2', 2, [vote(1, 'v2'), none])] },
    false,
  ],
  [
    'a vote for another command is not a second proposal',
    'OneCommandPerBallot',
    { msgs: [m2a(0, 1, 'v1'), m2b('a1', 0, 1, 'v2')] },
    true,
  ],
  ['a vote is not a proposal', 'Named(0, 1)', { msgs: [m2b('a1', 0, 1, 'v1')] }, false],
  [
    'messages of another type do not count as votes',
    'Agreement',
    {
      msgs: [
        m2b('a1', 0, 1, 'v1'),
        m2b('a2', 0, 1, 'v1'),
        m2b('a1', 1, 1, 'v2').replace('2b', '3b'),
        m2b('a2', 1, 1, 'v2').replace('2b', '3b'),
      ],
    },
    true,
  ],
];

it('Forgotten is true even if only the second member of a quorum has compacted the slot', () => {
  const system = instantiate(ReplicatedLog, constantsFor(ReplicatedLog.constantNames));
  const compacted = m1b('a2', 1, [none, none]).replace('base |-> 0', 'base |-> 1');
  const msgs = [m1b('a1', 1, [none, none]), compacted];
  expect(valueOf(system, 'Forgotten(1, {a1, a2}, 1)', { msgs })).toBe(true);
});

describe.each([
  ['MultiPaxos', MultiPaxos],
  ['ReplicatedLog', ReplicatedLog],
] as const)('in %s', (_, specification: Specification) => {
  const system = instantiate(specification, constantsFor(specification.constantNames));

  it.each(evaluations)('%s: %s', (_title, operator, variables, expected) => {
    expect(valueOf(system, operator, variables)).toBe(expected);
  });
});

type InvalidConstants = readonly [title: string, constants: { readonly [name: string]: string }];

const slots: readonly InvalidConstants[] = [
  ['two disjoint quorums', { Quorum: '{{a1}, {a2}}' }],
  ['Slot without slot 1', { Slot: '{2}' }],
  ['a gap in Slot', { Slot: '{1, 3}' }],
  ['slot 0', { Slot: '{0, 1}' }],
  ['None is a command', { None: 'v1' }],
];
const withNoop: readonly InvalidConstants[] = [...slots, ['Noop is not a command', { Noop: 'idle' }]];

describe.each([
  ['MultiPaxos', MultiPaxos, slots],
  ['MultiPaxosLeader', MultiPaxosLeader, withNoop],
  ['ReplicatedLog', ReplicatedLog, withNoop],
] as const)('%s rejects invalid constants', (name, specification: Specification, rows) => {
  it.each(rows)('%s', (_title, overrides) => {
    expect(() => instantiate(specification, constantsFor(specification.constantNames, overrides))).toThrow(
      expect.objectContaining({ code: 'assumption', message: expect.stringContaining(`of ${name}:`) }),
    );
  });
});
