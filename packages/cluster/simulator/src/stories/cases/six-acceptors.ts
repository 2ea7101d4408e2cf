import { deliverRequests, deliverResponses, lose, prepare, propose, storyCluster } from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

const acceptors = ['a1', 'a2', 'a3', 'a4', 'a5', 'a6'];

export const sixAcceptors: Story = {
  name: 'six-acceptors',
  title: 'Six acceptors: a quorum misses the highest vote',
  summary: 'the highest reported vote determines the value, even if a higher one exists',
  cluster: storyCluster(6, 5),
  words: 'paxos',
  parts: [
    prose('There are six acceptors, so a majority is four. Three ballots get one or two votes each.'),
    moves(
      propose('p1', 'A'),
      prepare(1, 'p1', ['a1', 'a2', 'a3', 'a4']),
      deliverRequests('2a', 1, 'p1', ['a1', 'a2']),
    ),
    moves(lose('2a', 1, ['p1'], ['a3', 'a4', 'a5', 'a6'])),
    moves(
      propose('p2', 'K'),
      prepare(2, 'p2', ['a3', 'a4', 'a5', 'a6']),
      deliverRequests('2a', 2, 'p2', ['a3']),
    ),
    moves(lose('2a', 2, ['p2'], ['a1', 'a2', 'a4', 'a5', 'a6'])),
    moves(
      propose('p3', 'L'),
      prepare(3, 'p3', ['a1', 'a4', 'a5', 'a6']),
      deliverRequests('2a', 3, 'p3', ['a6']),
    ),
    // Show a table of the acceptors' promises and votes.
    { type: 'holdings' },
    claim(
      "The highest vote is a6's, for A in ballot 3. A also has the most votes.",
      ({ vote, chosen }) => vote('a6')?.bal === 3 && vote('a6')?.val === 'A' && chosen.length === 0,
    ),
    prose("p4 runs phase 1 with a1, a2, a3 and a4, so it does not see a6's vote."),
    moves(propose('p4', 'M'), prepare(4, 'p4', ['a1', 'a2', 'a3', 'a4'])),
    claim(
      "p4 proposes K, which is safe although it missed a6's vote. To choose A, ballot 3 needs three more votes, but only a5 can still vote in it. The other four have promised ballot 4, and will never vote in ballot 3.",
      ({ facts: events, maxBal }) =>
        events.some((event) => event.type === 'proposes' && event.who === 'p4' && event.val === 'K') &&
        ['a1', 'a2', 'a3', 'a4'].every((acceptor) => maxBal(acceptor) === 4) &&
        maxBal('a5') === 3,
    ),
    prose('The remaining 2a messages of ballot 3 arrive too late:'),
    moves(deliverRequests('2a', 3, 'p3', ['a1', 'a2', 'a3', 'a4', 'a5'])),
    moves(
      deliverRequests('2a', 4, 'p4', acceptors),
      deliverResponses('2b', 4, ['a1', 'a2', 'a3', 'a4'], 'l'),
    ),
    claim('K is chosen.', ({ chosen, knows: learned }) => chosen.join() === 'K' && learned('l') === 'K'),
  ],
};
