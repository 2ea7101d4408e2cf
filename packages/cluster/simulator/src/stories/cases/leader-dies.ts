import type { NodeId } from '@synod/roles';
import { safeValue } from '@synod/roles/internal';
import { crash, deliverRequests, deliverResponses, lose, prepare, propose, storyCluster } from '../script.js';
import { claim, moves, type Part, prose, type Story } from '../story.js';

const acceptors = ['a1', 'a2', 'a3', 'a4', 'a5'];

/**
 * An alternative continuation of the scenario, in which the leader crashes after its 2a has reached the acceptors in
 * `reached`. The new leader then runs phases 1 and 2 with `quorum`, and `val` is chosen.
 */
function crashBranch(
  name: string,
  title: string,
  reached: readonly NodeId[],
  quorum: readonly NodeId[],
  val: string,
  explanation: string,
): Part {
  const rest = acceptors.filter((acceptor) => !reached.includes(acceptor));
  return {
    type: 'branch',
    name,
    title,
    parts: [
      moves(deliverRequests('2a', 0, 'p0', reached), lose('2a', 0, ['p0'], rest), crash('p0')),
      moves(propose('p1', 'M'), prepare(1, 'p1', quorum)),
      moves(deliverRequests('2a', 1, 'p1', quorum), deliverResponses('2b', 1, quorum, 'l')),
      claim(
        `${explanation} Only ${val} is chosen.`,
        ({ chosen, knows: learned }) => chosen.join() === val && learned('l') === val,
      ),
    ],
  };
}

export const leaderDies: Story = {
  name: 'leader-dies',
  title: 'The leader crashes',
  summary: 'a leader crashes after its 2a reaches 0, 1 or 2 acceptors, or once K is chosen',
  cluster: storyCluster(5, 2),
  words: 'paxos',
  parts: [
    prose(
      'There are five acceptors, so a majority is three. p0 leads ballot 0, and sends a 2a for K to all five.',
    ),
    moves(propose('p0', 'K'), prepare(0, 'p0', ['a1', 'a2', 'a3'])),
    prose(
      'p0 is about to crash. p1, whose client submits M, will take over with ballot 1. The outcome depends on how far p0 got.',
    ),
    crashBranch(
      'nobody',
      'The 2a reached no acceptor',
      [],
      ['a1', 'a2', 'a3'],
      'M',
      'No acceptor voted for K, so p1 may propose any value.',
    ),
    crashBranch(
      'one-met',
      "The 2a reached one acceptor, which is in p1's quorum",
      ['a1'],
      ['a1', 'a2', 'a3'],
      'K',
      'One vote was not enough to choose K, but p1 cannot rule out that the remaining acceptors voted too.',
    ),
    crashBranch(
      'one-missed',
      "The 2a reached one acceptor, which is outside p1's quorum",
      ['a1'],
      ['a2', 'a3', 'a4'],
      'M',
      "Ballot 0 has a1's vote and could still get a5's, but two votes are not a majority.",
    ),
    crashBranch(
      'two-met',
      "The 2a reached two acceptors, and one is in p1's quorum",
      ['a1', 'a2'],
      ['a2', 'a3', 'a4'],
      'K',
      'A single reported vote is enough to make p1 adopt K.',
    ),
    crashBranch(
      'two-missed',
      "The 2a reached two acceptors, both outside p1's quorum",
      ['a1', 'a2'],
      ['a3', 'a4', 'a5'],
      'M',
      'K was one vote short, and the other three acceptors have promised not to vote in ballot 0.',
    ),
    {
      type: 'branch',
      name: 'chosen',
      title: 'K was chosen, but not yet learned',
      parts: [
        moves(
          deliverRequests('2a', 0, 'p0', ['a1', 'a2', 'a3']),
          lose('2b', 0, ['a1', 'a2', 'a3'], ['l']),
          crash('p0'),
        ),
        claim(
          'K is chosen, but no node has learned it. Any three acceptors that respond to p1 include at least one that voted for K.',
          ({ chosen, quorums, vote, knows: learned }) =>
            chosen.join() === 'K' &&
            learned('l') === undefined &&
            quorums.length === 10 &&
            quorums.every(
              (quorum) =>
                safeValue(
                  quorum.map((acceptor) => ({ mbal: vote(acceptor)?.bal ?? -1, mval: vote(acceptor)?.val })),
                  undefined,
                ) === 'K',
            ),
        ),
        moves(propose('p1', 'M'), prepare(1, 'p1', ['a3', 'a4', 'a5'])),
        moves(
          deliverRequests('2a', 1, 'p1', ['a3', 'a4', 'a5']),
          deliverResponses('2b', 1, ['a3', 'a4', 'a5'], 'l'),
        ),
        claim(
          'K remains chosen, and has now been learned.',
          ({ chosen, knows: learned }) => chosen.join() === 'K' && learned('l') === 'K',
        ),
      ],
    },
  ],
};
