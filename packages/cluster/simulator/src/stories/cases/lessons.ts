import type { Cluster } from '@synod/roles';
import { type Protocol, productionProtocol } from '../../simulation/protocols.js';
import {
  crash,
  deliverRequests,
  deliverResponses,
  fireTimer,
  lose,
  prepare,
  propose,
  storyCluster,
} from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

/** Three acceptors that send their votes straight to the proposers, so that a lesson needs no separate learner. */
function lessonCluster(proposerCount: number): Cluster {
  const cluster = storyCluster(3, proposerCount);
  return { ...cluster, learners: cluster.proposers, learning: { type: 'all' } };
}

export const oneProposer: Story = {
  name: 'one-proposer',
  title: 'Lesson 1: one proposer, one value',
  summary: 'start here: what proposers, acceptors, ballots, promises and votes are',
  cluster: lessonCluster(1),
  words: 'paxos',
  parts: [
    prose(
      'Several machines must agree on one value, although messages can be lost and machines can crash. Here p0 is a proposer: a machine that suggests a value. a1, a2 and a3 are acceptors: machines that vote.',
    ),
    prose(
      'p0 is asked to propose the value A. It starts a ballot, which is a numbered attempt to choose a value. Its first message, "prepare", asks each acceptor for a promise.',
    ),
    moves(propose('p0', 'A')),
    prose(
      'An acceptor replies with a promise: from now on, it will not vote in any ballot with a lower number.',
    ),
    moves(deliverRequests('1a', 0, 'p0', ['a1', 'a2'])),
    prose(
      'p0 does not wait for a3, which may have crashed. It needs only a quorum: a majority of the acceptors, here two of three. With a quorum of promises, it sends its proposal, which asks the acceptors to vote for A.',
    ),
    moves(deliverResponses('1b', 0, ['a1', 'a2'], 'p0'), deliverRequests('2a', 0, 'p0', ['a1', 'a2'])),
    claim(
      'A value is chosen when a quorum has voted for it in the same ballot. So A is now chosen, although p0 does not know it until the votes arrive.',
      ({ chosen, knows: learned }) => chosen.join() === 'A' && learned('p0') === undefined,
    ),
    moves(deliverResponses('2b', 0, ['a1', 'a2'], 'p0')),
    claim(
      'p0 has learned that A is chosen, without any help from a3. With one proposer, the promises made no difference. They matter when a second proposer competes.',
      ({ knows: learned, maxBal }) => learned('p0') === 'A' && maxBal('a3') === -1,
    ),
  ],
};

export const twoProposers: Story = {
  name: 'two-proposers',
  title: 'Lesson 2: a competing proposer',
  summary: 'how promises keep two proposers from choosing different values',
  cluster: lessonCluster(2),
  words: 'paxos',
  parts: [
    prose(
      "We start again, with two proposers: p0's value is A, and p1's is B. They never share a ballot, because p0 uses even numbers and p1 odd ones. p0 goes first, and gets promises from a1 and a2.",
    ),
    moves(propose('p0', 'A'), prepare(0, 'p0', ['a1', 'a2']), lose('1a', 0, ['p0'], ['a3'])),
    prose(
      "p0's proposal is delayed in the network. Meanwhile, p1 starts ballot 1 and gets promises from a2 and a3.",
    ),
    moves(propose('p1', 'B'), prepare(1, 'p1', ['a2', 'a3'])),
    prose(
      "Now p0's proposal arrives. a1 votes for it. But a2 has promised ballot 1, so it rejects ballot 0.",
    ),
    moves(deliverRequests('2a', 0, 'p0', ['a1', 'a2'])),
    claim(
      "A has one vote, which is not a quorum. Any two quorums share an acceptor, here a2, and its promise has stopped the older ballot. p1's proposal arrives next.",
      ({ vote, chosen }) => vote('a1')?.val === 'A' && vote('a2') === undefined && chosen.length === 0,
    ),
    moves(deliverRequests('2a', 1, 'p1', ['a2', 'a3'])),
    claim(
      "B is chosen, but p0 does not know that, and tries again with ballot 2. One more rule protects B: a promise reports the acceptor's last vote, and the proposer must adopt the reported value with the highest ballot.",
      ({ chosen, knows: learned }) => chosen.join() === 'B' && learned('p0') === undefined,
    ),
    moves(
      [{ move: 'deliver', from: 'a2', to: 'p0', type: 'rejected' }],
      fireTimer('p0'),
      prepare(2, 'p0', ['a1', 'a2']),
      deliverRequests('2a', 2, 'p0', ['a1', 'a2']),
    ),
    claim(
      'a1 reported A from ballot 0 and a2 reported B from ballot 1, so p0 proposed B instead of its own value. Once a value is chosen, every later ballot proposes that value.',
      ({ chosen, vote }) => chosen.join() === 'B' && vote('a1')?.bal === 2 && vote('a1')?.val === 'B',
    ),
  ],
};

/** The production code with one seeded bug: an acceptor does not write its promises to disk. */
const volatilePromises: Protocol = {
  ...productionProtocol,
  node(id, cluster) {
    const role = productionProtocol.node(id, cluster);
    return {
      ...role,
      step(before, input) {
        const { state, effects } = role.step(before, input);
        return {
          state,
          effects: effects.filter((effect) => effect.type !== 'persist' || effect.record.type !== 'promise'),
        };
      },
    };
  },
};

export const forgottenPromise: Story = {
  name: 'forgotten-promise',
  title: 'Lesson 3: a forgotten promise lets two values be chosen',
  summary: 'an acceptor with a bug restarts without its promise, and two values are chosen',
  cluster: lessonCluster(2),
  protocol: volatilePromises,
  words: 'paxos',
  parts: [
    prose(
      'The same race, but this time the acceptors have a bug: they keep their promises in memory, and do not write them to disk. As before, p0 gets promises from a1 and a2, and its proposal is delayed.',
    ),
    moves(propose('p0', 'A'), prepare(0, 'p0', ['a1', 'a2']), lose('1a', 0, ['p0'], ['a3'])),
    prose('p1 gets promises from a2 and a3. Neither reports a vote, so p1 proposes its own value, B.'),
    moves(propose('p1', 'B'), prepare(1, 'p1', ['a2', 'a3'])),
    claim(
      "Only a2's promise of ballot 1 now keeps A from being chosen. Then a2 crashes and restarts.",
      ({ maxBal }) => maxBal('a2') === 1,
    ),
    moves(crash('a2'), [{ move: 'restart', node: 'a2' }]),
    claim(
      "a2 has forgotten its promise. When p0's delayed proposal arrives, a2 does not reject it.",
      ({ maxBal }) => maxBal('a2') === -1,
    ),
    moves(deliverRequests('2a', 0, 'p0', ['a1', 'a2']), deliverResponses('2b', 0, ['a1', 'a2'], 'p0')),
    claim(
      "A is chosen. But p1 relied on a2's promise, and its proposal of B is already on its way.",
      ({ chosen }) => chosen.join() === 'A',
    ),
    moves(deliverRequests('2a', 1, 'p1', ['a2', 'a3']), deliverResponses('2b', 1, ['a2', 'a3'], 'p1')),
    claim(
      "Two values are chosen: p0 has learned A, and p1 has learned B. This is why an acceptor must write its promise to disk before it replies. Checking a trace against the specification finds this bug at a2's vote in ballot 0, even in runs where it does no harm.",
      ({ chosen, knows: learned }) => chosen.length === 2 && learned('p0') === 'A' && learned('p1') === 'B',
    ),
  ],
};
