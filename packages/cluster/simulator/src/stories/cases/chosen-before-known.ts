import {
  deliver,
  deliverRequests,
  deliverResponses,
  fireTimer,
  lose,
  prepare,
  propose,
  storyCluster,
} from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

export const chosenBeforeKnown: Story = {
  name: 'chosen-before-known',
  title: 'A value is chosen before it is learned',
  summary: 'K is chosen in ballot 4 but not learned; ballot 7 starts with M and adopts K',
  cluster: storyCluster(3, 5),
  words: 'paxos',
  parts: [
    prose(
      'There are five proposers. p4 owns ballots 4, 9, 14 and so on, and p2 owns 2, 7, 12. p4 proposes K in ballot 4.',
    ),
    moves(propose('p4', 'K'), prepare(4, 'p4', ['a1', 'a2']), deliverRequests('2a', 4, 'p4', ['a1', 'a2'])),
    prose('Both acceptors send their votes to the learner, but neither message arrives.'),
    moves(lose('2b', 4, ['a1', 'a2'], ['l'])),
    { type: 'holdings' },
    claim(
      'K is chosen, although no node has learned it. A value is chosen as soon as a quorum has voted for it in one ballot.',
      ({ chosen, knows: learned }) =>
        chosen.join() === 'K' && ['l', 'p2', 'p4'].every((node) => learned(node) === undefined),
    ),
    prose('Now a client submits M to p2. Its first ballot, 2, is too low:'),
    moves(propose('p2', 'M'), deliver('1a', 2, 'p2', 'a2'), deliver('rejected', 2, 'a2', 'p2')),
    moves(fireTimer('p2')),
    prose('p2 runs phase 1 with a2 and a3. a3 has not voted, but every majority includes a1 or a2.'),
    moves(prepare(7, 'p2', ['a2', 'a3'])),
    moves(
      deliverRequests('2a', 7, 'p2', ['a2', 'a3']),
      deliverResponses('2b', 7, ['a2', 'a3'], 'l'),
      deliver('chosen', 7, 'l', 'p2'),
    ),
    claim(
      'Ballot 7 started with M but chose K. The votes of ballot 4 were not wasted: once a majority has voted for a value, every later majority reports it.',
      ({ chosen, knows: learned }) => chosen.join() === 'K' && learned('l') === 'K' && learned('p2') === 'K',
    ),
  ],
};
