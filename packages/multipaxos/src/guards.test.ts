import { instantiate, type Specification } from '@synod/spec';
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

/** Counts the successors of a state under an action call such as `Phase1b(a1, 1)`. */
function countSuccessors(
  specification: Specification,
  call: string,
  variables: Variables,
  overrides?: { readonly [constant: string]: string },
): number {
  const [, action = '', text = ''] = /^(\w+)\((.*)\)$/.exec(call) ?? [];
  const parameters = parseValue(`<<${text}>>`);
  const system = instantiate(specification, constantsFor(specification.constantNames, overrides));
  return [...system.perform(state(variables), action, isTuple(parameters) ? parameters : [])].length;
}

/** A conjunct, its action, a state in which the action is enabled, and a state in which only that conjunct is false. */
type Row = readonly [conjunct: string, call: string, enabled: Variables, disabled: Variables];

const promises = [m1b('a1', 1), m1b('a2', 1)];
const voted = [m1b('a1', 2, [vote(0, 'v1'), none]), m1b('a2', 2, [vote(1, 'v2'), none])];
const chosen = [m2b('a1', 0, 1, 'v1'), m2b('a2', 0, 1, 'v1')];

const phaseRows: readonly Row[] = [
  ['[type |-> "1a", bal |-> b] \\in msgs', 'Phase1b(a1, 1)', { msgs: [m1a(1)] }, { msgs: [m1a(0)] }],
  ['b > maxBal[a]', 'Phase1b(a1, 1)', { msgs: [m1a(1)] }, { maxBal: [1, -1], msgs: [m1a(1)] }],
  [
    '[type |-> "2a", …] \\in msgs',
    'Phase2b(a1, 1, 1, v1)',
    { msgs: [m2a(1, 1, 'v1')] },
    { msgs: [m2a(1, 2, 'v1'), m2a(1, 1, 'v2'), m2a(0, 1, 'v1'), m2b('a2', 1, 1, 'v1')] },
  ],
  [
    'b >= maxBal[a]',
    'Phase2b(a1, 1, 1, v1)',
    { maxBal: [1, 2], msgs: [m2a(1, 1, 'v1')] },
    { maxBal: [2, 1], msgs: [m2a(1, 1, 'v1')] },
  ],
];

const proposalRows: readonly Row[] = [
  ['~ Named(b, s)', 'Phase2a(1, 1, v1)', { msgs: promises }, { msgs: [...promises, m2a(1, 1, 'v2')] }],
  ['Answered(b, Q)', 'Phase2a(1, 1, v1)', { msgs: promises }, { msgs: [m1b('a1', 1), m1b('a2', 2)] }],
  [
    'r.val = v',
    'Phase2a(2, 1, v2)',
    { msgs: voted },
    { msgs: [m1b('a1', 2), m1b('a2', 2, [vote(1, 'v1'), none])] },
  ],
  [
    '\\A q \\in R : r.bal >= q.bal',
    'Phase2a(2, 1, v2)',
    { msgs: voted },
    { msgs: [m1b('a1', 2, [vote(1, 'v1'), none]), m1b('a2', 2, [vote(0, 'v2'), none])] },
  ],
];

const slotOrderRows: readonly Row[] = [
  [
    'v # Noop',
    'Phase2a(1, 1, noop)',
    { msgs: [m1b('a1', 1), m1b('a2', 1, [none, vote(0, 'v1')])] },
    { msgs: promises },
  ],
  [
    'v = Noop',
    'Phase2a(1, 1, v1)',
    { msgs: promises },
    { msgs: [m1b('a1', 1), m1b('a2', 1, [none, vote(0, 'v1')])] },
  ],
  [
    'Named(b, t)',
    'Phase2a(1, 2, v1)',
    { msgs: [...promises, m2a(1, 1, 'v1')] },
    { msgs: [...promises, m2a(0, 1, 'v1')] },
  ],
];

const executionRows: readonly Row[] = [
  [
    '~ Forgotten(b, Q, s)',
    'Phase2a(1, 1, v1)',
    { msgs: promises },
    { msgs: [m1b('a1', 1), m1b('a2', 1, [none, none], 1)] },
  ],
  [
    's > base[a]',
    'Phase2b(a1, 1, 1, v1)',
    { msgs: [m2a(1, 1, 'v1')] },
    { base: [1, 0], msgs: [m2a(1, 1, 'v1')] },
  ],
  [
    's = Len(done[a]) + 1',
    'Execute(a1, 1, v1)',
    { msgs: chosen },
    { done: ['<<v1>>', '<<>>'], msgs: chosen },
  ],
  ['v \\in Chosen(s)', 'Execute(a1, 1, v1)', { msgs: chosen }, { msgs: chosen.slice(1) }],
  [
    's > base[a]',
    'Snapshot(a1, 1)',
    { done: ['<<v1>>', '<<>>'] },
    { done: ['<<v1>>', '<<>>'], base: [1, 0] },
  ],
  ['s <= Len(done[a])', 'Snapshot(a1, 1)', { done: ['<<v1>>', '<<>>'] }, { done: ['<<>>', '<<v1>>'] }],
  [
    's > Len(done[a])',
    'Install(a2, 1)',
    { done: ['<<v1>>', '<<>>'], msgs: [snapshot('<<v1>>')] },
    { done: ['<<>>', '<<v1>>'], msgs: [snapshot('<<v1>>')] },
  ],
  [
    'm.type = "snapshot" /\\ Len(m.log) = s',
    'Install(a2, 1)',
    { msgs: [snapshot('<<v1>>')] },
    { msgs: [snapshot('<<v1, v2>>'), m1a(0)] },
  ],
];

describe.each([
  ['MultiPaxos', MultiPaxos, [...phaseRows, ...proposalRows]],
  ['MultiPaxosLeader', MultiPaxosLeader, [...phaseRows, ...proposalRows, ...slotOrderRows]],
  ['ReplicatedLog', ReplicatedLog, [...phaseRows, ...proposalRows, ...slotOrderRows, ...executionRows]],
] as const)('each guard of %s alone disables its action', (_, specification: Specification, rows) => {
  it.each(rows)('%s: %s', (_conjunct, call, enabled, disabled) => {
    expect([
      countSuccessors(specification, call, enabled),
      countSuccessors(specification, call, disabled),
    ]).toEqual([1, 0]);
  });
});

it('Phase2a: only one of two quorums has promised', () => {
  const overrides = { Quorum: '{{a1}, {a1, a2}}' };
  expect(countSuccessors(ReplicatedLog, 'Phase2a(1, 1, v1)', { msgs: [m1b('a1', 1)] }, overrides)).toBe(1);
});

it('Phase2a: the second of two earlier slots has no proposal', () => {
  const three = [none, `${none}, ${none}`] as const;
  const msgs = [m1b('a1', 1, three), m1b('a2', 1, three), m2a(1, 1, 'v1')];
  expect(countSuccessors(ReplicatedLog, 'Phase2a(1, 3, v1)', { msgs }, { Slot: '{1, 2, 3}' })).toBe(0);
});
