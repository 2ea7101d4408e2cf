import { deliverRequests, deliverResponses, prepare, propose, storyCluster } from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

export const freeChoice: Story = {
  name: 'free-choice',
  title: 'A quorum without votes allows any value',
  summary: 'why a proposer may use its own value although another acceptor has voted',
  cluster: storyCluster(3, 3),
  words: 'paxos',
  parts: [
    prose('p1 gets only one vote for A, from a1. Its 2a messages to a2 and a3 are delayed.'),
    moves(propose('p1', 'A'), prepare(1, 'p1', ['a1', 'a2']), deliverRequests('2a', 1, 'p1', ['a1'])),
    prose('A client submits K to p2, which runs phase 1 with a2 and a3. Neither has voted.'),
    moves(propose('p2', 'K'), prepare(2, 'p2', ['a2', 'a3'])),
    claim(
      'Why is K safe, although a1 has voted for A? To choose A, ballot 1 needs a vote from a2 or a3. They had not voted when they promised ballot 2, and that promise prevents them from voting in ballot 1.',
      ({ vote, chosen }) => vote('a1')?.val === 'A' && vote('a2') === undefined && chosen.length === 0,
    ),
    prose('Now the delayed messages of ballot 1 arrive:'),
    moves(deliverRequests('2a', 1, 'p1', ['a2', 'a3'])),
    prose(
      'Ballot 2 continues, and a1 can vote in it too: an earlier vote does not restrict how an acceptor votes in a higher ballot.',
    ),
    moves(deliverRequests('2a', 2, 'p2', ['a2', 'a3', 'a1']), deliverResponses('2b', 2, ['a2', 'a3'], 'l')),
    { type: 'holdings' },
    claim(
      'K is chosen, and A never was.',
      ({ chosen, knows: learned }) => chosen.join() === 'K' && learned('l') === 'K',
    ),
  ],
};
