import { crash, deliverRequests, deliverResponses, lose, prepare, propose, storyCluster } from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

const proposesK = claim(
  'p3 proposes K, although A has two votes and K only one. The number of votes does not matter.',
  ({ facts: events }) =>
    events.some(
      (event) =>
        event.type === 'proposes' &&
        event.who === 'p3' &&
        event.val === 'K' &&
        event.answers.filter(({ vote }) => vote?.val === 'A').length === 2,
    ),
);

export const highestBallot: Story = {
  name: 'highest-ballot',
  title: 'The highest ballot wins, not the most votes',
  summary: 'a quorum reports (1,A), (1,A) and (2,K): why K must be proposed',
  cluster: storyCluster(5, 4),
  words: 'paxos',
  parts: [
    prose(
      'There are five acceptors, so a majority is three. Ballot 1 gets two votes for A, and ballot 2 gets one vote for K.',
    ),
    moves(
      propose('p1', 'A'),
      prepare(1, 'p1', ['a1', 'a2', 'a3']),
      deliverRequests('2a', 1, 'p1', ['a1', 'a2']),
    ),
    moves(lose('2a', 1, ['p1'], ['a3', 'a4', 'a5'])),
    moves(propose('p2', 'K'), prepare(2, 'p2', ['a3', 'a4', 'a5']), deliverRequests('2a', 2, 'p2', ['a3'])),
    // A table of the acceptors' promises and votes.
    { type: 'holdings' },
    claim(
      'No value is chosen yet. A client submits M to p3, which runs phase 1 with a1, a2 and a3.',
      ({ chosen }) => chosen.length === 0,
    ),
    {
      type: 'branch',
      name: 'nothing-chosen',
      title: 'Case 1: no value was chosen',
      parts: [
        moves(propose('p3', 'M'), prepare(3, 'p3', ['a1', 'a2', 'a3'])),
        proposesK,
        prose(
          'K could be proposed in ballot 2 only because a majority had promised that ballot without having voted. The vote for K therefore proves that A was not chosen in ballot 1, and never will be. The two votes for A prove nothing about ballot 2.',
        ),
        moves(
          deliverRequests('2a', 3, 'p3', ['a1', 'a2', 'a3']),
          deliverResponses('2b', 3, ['a1', 'a2', 'a3'], 'l'),
        ),
        claim('K is chosen.', ({ chosen }) => chosen.join() === 'K'),
      ],
    },
    {
      type: 'branch',
      name: 'chosen',
      title: 'Case 2: K was already chosen',
      parts: [
        prose('This time, a4 and a5 first receive the 2a of ballot 2, vote, and crash.'),
        moves(deliverRequests('2a', 2, 'p2', ['a4', 'a5']), crash('a4', 'a5')),
        claim(
          'K is now chosen. p3 runs phase 1 with the three remaining acceptors, and gets the same responses as in case 1.',
          ({ chosen }) => chosen.join() === 'K',
        ),
        moves(propose('p3', 'M'), prepare(3, 'p3', ['a1', 'a2', 'a3'])),
        proposesK,
        prose('Proposing A would have been unsafe here: a second value would have been chosen.'),
      ],
    },
  ],
};
