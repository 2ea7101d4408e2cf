import type { NodeId } from '@synod/roles';
import { crash, deliverRequests, deliverResponses, lose, prepare, propose, storyCluster } from '../script.js';
import { claim, moves, type Part, prose, type Story } from '../story.js';

/** One alternative continuation of the scenario, in which ballot 3 runs both phases with two acceptors, and the learner receives their votes. */
function quorumBranch(quorum: readonly [NodeId, NodeId], val: string, explanation: string): Part {
  const [first, second] = quorum;
  return {
    type: 'branch',
    name: `${first}-${second}`,
    title: `p3's quorum is ${first} and ${second}`,
    parts: [
      prose(explanation),
      moves(propose('p3', 'M'), prepare(3, 'p3', quorum)),
      moves(deliverRequests('2a', 3, 'p3', quorum), deliverResponses('2b', 3, quorum, 'l')),
      claim(
        `${val} is the only chosen value.`,
        ({ chosen, knows: learned }) => chosen.join() === val && learned('l') === val,
      ),
    ],
  };
}

const samePromisesBranch: Part = {
  type: 'branch',
  name: 'same-answers',
  title: 'Why two promises must determine the value',
  parts: [
    prose(
      'Return to the state in the first table. This time the delayed 2a arrives, so a3 votes for K in ballot 2. Then a3 crashes.',
    ),
    moves(deliverRequests('2a', 2, 'p2', ['a3']), crash('a3')),
    claim(
      'K is chosen, because a2 and a3 are a majority, but no node has learned it.',
      ({ chosen }) => chosen.join() === 'K',
    ),
    moves(propose('p3', 'M'), prepare(3, 'p3', ['a1', 'a2'])),
    claim(
      'a1 and a2 sent p3 exactly the same promises as in the earlier case, where no value had been chosen, so p3 cannot distinguish the two cases. In this one, any value other than K would become a second chosen value. p3 must therefore propose K in both.',
      ({ facts: events, chosen }) => {
        const proposal = events.find((event) => event.type === 'proposes' && event.who === 'p3');
        return (
          proposal?.type === 'proposes' &&
          proposal.val === 'K' &&
          JSON.stringify(proposal.answers) === twoPromises &&
          chosen.join() === 'K'
        );
      },
    ),
  ],
};

const twoPromises = JSON.stringify([
  { acceptor: 'a1', vote: { bal: 1, val: 'A' } },
  { acceptor: 'a2', vote: { bal: 2, val: 'K' } },
]);

export const threeAcceptors: Story = {
  name: 'three-acceptors',
  title: 'Three acceptors: any majority must be enough',
  summary: 'last votes (1,A), (2,K) and none: which value each quorum allows',
  cluster: storyCluster(3, 4),
  words: 'paxos',
  parts: [
    prose(
      'Any two of the acceptors a1, a2 and a3 are a majority. There are four proposers. p1 owns ballots 1, 5, 9 and so on, p2 owns 2, 6, 10, and p3 owns 3, 7, 11. The first two ballots leave the acceptors with different votes.',
    ),
    moves(propose('p1', 'A'), prepare(1, 'p1', ['a1', 'a2']), deliverRequests('2a', 1, 'p1', ['a1'])),
    moves(lose('2a', 1, ['p1'], ['a2', 'a3'])),
    moves(propose('p2', 'K'), prepare(2, 'p2', ['a2', 'a3']), deliverRequests('2a', 2, 'p2', ['a2'])),
    prose("p2's 2a to a3 is still in flight. The acceptors are now in this state:"),
    { type: 'holdings' },
    claim(
      'No value is chosen, because none has two votes in the same ballot.',
      ({ vote, chosen }) =>
        chosen.length === 0 &&
        JSON.stringify(['a1', 'a2', 'a3'].map(vote)) ===
          JSON.stringify([{ bal: 1, val: 'A' }, { bal: 2, val: 'K' }, undefined]),
    ),
    prose(
      'Now a client submits M to p3. The value that p3 may propose depends on which acceptors respond. Each of the following cases starts from this state.',
    ),
    quorumBranch(
      ['a1', 'a2'],
      'K',
      'The vote with the higher ballot determines the value: K, from ballot 2.',
    ),
    quorumBranch(
      ['a1', 'a3'],
      'A',
      "Only a1 reports a vote. p3 does not see a2's vote in a higher ballot, and does not need to.",
    ),
    quorumBranch(['a2', 'a3'], 'K', 'Only a2 reports a vote.'),
    {
      type: 'branch',
      name: 'all-three',
      title: 'p3 reaches all three acceptors',
      parts: [
        moves(propose('p3', 'M'), deliverRequests('1a', 3, 'p3', ['a1', 'a2', 'a3'])),
        { type: 'holdings' },
        claim(
          'All three promises together reveal more. Ballots 1 and 2 have one vote each and cannot get another, because every acceptor has promised ballot 3. No value was or will be chosen below ballot 3, so even M would be safe.',
          ({ chosen, maxBal }) =>
            chosen.length === 0 && ['a1', 'a2', 'a3'].every((acceptor) => maxBal(acceptor) === 3),
        ),
        prose('But p3 must not wait for a third promise, because that acceptor may never recover:'),
        moves(crash('a3'), deliverResponses('1b', 3, ['a1', 'a2'], 'p3')),
        claim(
          'p3 proceeds with two promises and proposes K, which is more conservative than necessary in this case.',
          ({ facts: events }) =>
            events.some((event) => event.type === 'proposes' && event.who === 'p3' && event.val === 'K'),
        ),
      ],
    },
    samePromisesBranch,
  ],
};
