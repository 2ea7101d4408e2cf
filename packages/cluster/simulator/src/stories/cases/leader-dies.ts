import { type NodeId, safeValue } from '@synod/roles';
import { crash, deliverRequests, deliverResponses, lose, prepare, propose, storyCluster } from '../script.js';
import { claim, moves, type Part, prose, type Story } from '../story.js';

const all = ['a1', 'a2', 'a3', 'a4', 'a5'];

/**
 * A branch in which the leader crashes after its 2a has reached the acceptors in `reached`. The new leader then runs
 * both phases with `quorum`.
 */
function crashBranch(
  name: string,
  title: string,
  reached: readonly NodeId[],
  quorum: readonly NodeId[],
  val: string,
  explanation: string,
): Part {
  const rest = all.filter((acceptor) => !reached.includes(acceptor));
  return {
    type: 'branch',
    name,
    title,
    parts: [
      moves(deliverRequests('2a', 0, 'p0', reached), lose('2a', 0, ['p0'], rest), crash('p0')),
      moves(propose('p1', 'M'), prepare(1, 'p1', quorum)),
      moves(deliverRequests('2a', 1, 'p1', quorum), deliverResponses('2b', 1, quorum, 'l')),
      claim(
        `${explanation} ${val} is chosen, and nothing else.`,
        ({ chosen, knows }) => chosen.join() === val && knows('l') === val,
      ),
    ],
  };
}

export const leaderDies: Story = {
  name: 'leader-dies',
  title: 'A leader dies',
  summary: 'after its 2a reached none, one, two; after its value was chosen',
  cluster: storyCluster(5, 2),
  words: 'paxos',
  parts: [
    prose('p0 leads with ballot 0, and has asked all five acceptors for votes for K. Three are a majority.'),
    moves(propose('p0', 'K'), prepare(0, 'p0', ['a1', 'a2', 'a3'])),
    prose(
      'It is going to die. p1, whose client wants M, will take over with ballot 1. What it finds depends on how far p0 came.',
    ),
    crashBranch(
      'nobody',
      'Its 2a reached nobody',
      [],
      ['a1', 'a2', 'a3'],
      'M',
      'K has left no trace, so p1 is free.',
    ),
    crashBranch(
      'one-met',
      'Its 2a reached one acceptor, who is asked',
      ['a1'],
      ['a1', 'a2', 'a3'],
      'K',
      'One vote was not enough to choose K, but p1 cannot know that nobody else has voted.',
    ),
    crashBranch(
      'one-missed',
      'Its 2a reached one acceptor, who is not asked',
      ['a1'],
      ['a2', 'a3', 'a4'],
      'M',
      'Ballot 0 has the vote of a1, and may get that of a5: too few.',
    ),
    crashBranch(
      'two-met',
      'Its 2a reached two acceptors, of whom one is asked',
      ['a1', 'a2'],
      ['a2', 'a3', 'a4'],
      'K',
      'One report is as good as two.',
    ),
    crashBranch(
      'two-missed',
      'Its 2a reached two acceptors, of whom none is asked',
      ['a1', 'a2'],
      ['a3', 'a4', 'a5'],
      'M',
      'K was one vote short, and a majority has promised that it will never have it.',
    ),
    {
      type: 'branch',
      name: 'chosen',
      title: 'After it was chosen, before anyone knew',
      parts: [
        moves(
          deliverRequests('2a', 0, 'p0', ['a1', 'a2', 'a3']),
          lose('2b', 0, ['a1', 'a2', 'a3'], ['l']),
          crash('p0'),
        ),
        claim(
          'K is chosen, and nobody knows. Whichever three acceptors p1 asks, at least one of them has voted for K.',
          ({ chosen, quorums, vote, knows }) =>
            chosen.join() === 'K' &&
            knows('l') === undefined &&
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
          'K stays chosen, and now it is known.',
          ({ chosen, knows }) => chosen.join() === 'K' && knows('l') === 'K',
        ),
      ],
    },
  ],
};
