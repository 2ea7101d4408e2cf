import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runs } from '../../../../checker/tla/fuzz/random.js';
import {
  type Cluster,
  clusterOf,
  type Input,
  learner,
  type NodeState,
  node,
  type Role,
  validateCluster,
} from '../../src/index.js';
import { choices, run } from './schedule.js';
import type { NodeFactory } from './world.js';

const threeAcceptors = ['a1', 'a2', 'a3'];
const fiveAcceptors = ['a1', 'a2', 'a3', 'a4', 'a5'];
const lastBallot = 11;

const clusters: readonly (readonly [name: string, cluster: Cluster])[] = [
  ['three nodes with majority quorums', clusterOf(threeAcceptors, { lastBallot })],
  [
    'one distinguished learner',
    clusterOf(threeAcceptors, { lastBallot, learning: { type: 'distinguished', learner: 'a1' } }),
  ],
  [
    'five weighted acceptors, two separate proposers, a set of learners',
    clusterOf(fiveAcceptors, {
      lastBallot,
      proposers: ['p1', 'p2'],
      learners: ['p1', 'p2', 'l'],
      quorums: { type: 'weighted', weights: { a1: 3, a2: 1, a3: 1, a4: 1, a5: 1 } },
      learning: { type: 'set', learners: ['l', 'p1'] },
    }),
  ],
  [
    'five acceptors with quorums of different sizes',
    clusterOf(fiveAcceptors, {
      lastBallot,
      proposers: ['a1', 'a4'],
      learners: ['a1', 'a4'],
      quorums: {
        type: 'explicit',
        quorums: [
          ['a1', 'a2'],
          ['a1', 'a3', 'a4'],
          ['a2', 'a3', 'a5'],
          ['a2', 'a4'],
        ],
      },
    }),
  ],
];

describe('every step of the roles is a step of Paxos.tla or a stuttering step', () => {
  it.each(clusters)('%s', async (_, cluster) => {
    expect(validateCluster(cluster)).toEqual([]);
    const seenEvents = new Set<string>();
    await fc.assert(
      fc.property(choices, (schedule) => {
        for (const event of run(cluster, schedule)) seenEvents.add(event);
      }),
      { seed: 6, numRuns: runs(25), endOnFailure: true },
    );
    // The runs must cover at least these events.
    const required = ['Phase1a', 'Phase1b', 'Phase2a', 'Phase2b', 'learned', 'rejected', 'ask', 'finish'];
    expect([...seenEvents]).toEqual(
      expect.arrayContaining([...required, 'crashHost', 'restartHost', 'duplicate']),
    );
  });
});

/** A node with a seeded bug in `step` or `restore`. */
function mutant(
  change: (role: Role<NodeState>, id: string, cluster: Cluster) => Partial<Role<NodeState>>,
): NodeFactory {
  return (id, cluster) => {
    const role = node(id, cluster);
    return { ...role, ...change(role, id, cluster) };
  };
}

const isMessage = (input: Input, type: string): boolean =>
  input.type === 'message' && input.message.type === type;

const dropsOnRestore = (type: 'promise' | 'ballot'): NodeFactory =>
  mutant((role) => ({
    restore: (state, record) => (record.type === type ? state : role.restore(state, record)),
  }));

const repliesBeforePersisting = mutant((role) => ({
  step(state, input) {
    const { state: next, effects } = role.step(state, input);
    return { state: next, effects: effects.toReversed() };
  },
}));

const votesBelowItsPromise = mutant((role) => ({
  step(state, input) {
    const { acceptor } = state;
    const withoutPromise =
      isMessage(input, '2a') && acceptor ? { ...state, acceptor: { ...acceptor, maxBal: -1 } } : state;
    return role.step(withoutPromise, input);
  },
}));

const ignoresVotes = mutant((role) => ({
  step: (state, input) =>
    input.type === 'message' && input.message.type === '1b'
      ? role.step(state, { ...input, message: { ...input.message, mbal: -1, mval: undefined } })
      : role.step(state, input),
}));

const learnsFromOneVote = mutant((role, id, cluster) => {
  const quorums = { type: 'explicit', quorums: cluster.acceptors.map((acceptor) => [acceptor]) } as const;
  const eager = learner(id, { ...cluster, quorums });
  return {
    step(state, input) {
      if (!isMessage(input, '2b') || state.learner === undefined) return role.step(state, input);
      const { state: next, effects } = eager.step(state.learner, input);
      return { state: { ...state, learner: next }, effects };
    },
  };
});

const learnsFromProposals = mutant((role) => ({
  step: (state, input) =>
    input.type === 'message' && input.message.type === '2a'
      ? role.step(role.step(state, input).state, { ...input, message: { ...input.message, type: 'chosen' } })
      : role.step(state, input),
}));

const dropsVotes = mutant((role) => ({
  step: (state, input) =>
    isMessage(input, '2b') && input.type === 'message'
      ? role.step(state, { ...input, message: { type: 'nothing', bal: 99 } })
      : role.step(state, input),
}));

describe('the refinement check detects', () => {
  it.each<[string, NodeFactory, RegExp]>([
    [
      'a forgotten promise',
      dropsOnRestore('promise'),
      /has state that is not in its WAL|is not a step of Paxos.tla/,
    ],
    ['a reused ballot', dropsOnRestore('ballot'), /is not one step|is not a step of Paxos.tla/],
    [
      'a reply sent before its record is durable',
      repliesBeforePersisting,
      /which no action produced|has no matching WAL record/,
    ],
    [
      'a vote below a promise',
      votesBelowItsPromise,
      /has state that is not in its WAL|is not a step of Paxos.tla/,
    ],
    ['a value that is not safe', ignoresVotes, /"action":"Phase2a".* is not a step of Paxos.tla/],
    ['a learner that accepts a single vote', learnsFromOneVote, /reports that \w is chosen/],
    ['a learner that treats a proposal as chosen', learnsFromProposals, /reports that \w is chosen/],
    ['a learner that gives up too soon', dropsVotes, /reports that nothing is chosen below 99/],
  ])('%s', async (_, createNode, message) => {
    const property = fc.property(
      choices,
      (schedule) => void run(clusterOf(threeAcceptors, { lastBallot }), schedule, createNode),
    );
    const running = fc.assert(property, { seed: 6, numRuns: 500, endOnFailure: true });
    await expect(running).rejects.toMatchObject({ cause: { message: expect.stringMatching(message) } });
  });
});
