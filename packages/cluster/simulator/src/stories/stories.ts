import { defaultTiming } from '@synod/roles';
import type { Move } from '../paxos/paxos-run.js';
import { leaderDies } from './cases/leader-dies.js';
import { parliament } from './cases/parliament.js';
import { threeAcceptors } from './cases/three-acceptors.js';
import {
  crash,
  deliver,
  deliverRequests,
  deliverResponses,
  fireTimer,
  lose,
  prepare,
  propose,
  storyCluster,
} from './story-moves.js';
import { claim, moves, prose, type Story } from './tell-story.js';

const freeChoice: Story = {
  name: 'free-choice',
  title: 'A quorum in which nobody has voted leaves the choice free',
  summary: 'why a proposer may take its own value although another acceptor has voted',
  cluster: storyCluster(3, 3),
  words: 'paxos',
  parts: [
    prose('p1 gets as far as one vote: A has a1, and its messages to a2 and a3 are slow.'),
    moves(propose('p1', 'A'), prepare(1, 'p1', ['a1', 'a2']), deliverRequests('2a', 1, 'p1', ['a1'])),
    prose('p2, whose client wants K, asks the two others. Neither has voted.'),
    moves(propose('p2', 'K'), prepare(2, 'p2', ['a2', 'a3'])),
    claim(
      'a1 has voted for A all the same. Why is K safe? For A, ballot 1 would need a vote of a2 or a3. They had not voted when they promised ballot 2, and after that they do not vote in ballot 1.',
      ({ vote, chosen }) => vote('a1')?.val === 'A' && vote('a2') === undefined && chosen.length === 0,
    ),
    prose('See what becomes of the slow messages of ballot 1:'),
    moves(deliverRequests('2a', 1, 'p1', ['a2', 'a3'])),
    prose(
      'Ballot 2 goes on, and it may have the vote of a1, too: a vote in one ballot does not bind it in a higher one.',
    ),
    moves(deliverRequests('2a', 2, 'p2', ['a2', 'a3', 'a1']), deliverResponses('2b', 2, ['a2', 'a3'], 'l')),
    { type: 'holdings' },
    claim(
      'K is chosen, and A never was.',
      ({ chosen, knows }) => chosen.join() === 'K' && knows('l') === 'K',
    ),
  ],
};

const proposesK = claim(
  'A has two votes and K one, and K it is: how many voted for a value does not matter.',
  ({ facts }) =>
    facts.some(
      (fact) =>
        fact.type === 'proposes' &&
        fact.who === 'p3' &&
        fact.val === 'K' &&
        fact.answers.filter(({ vote }) => vote?.val === 'A').length === 2,
    ),
);

const highestBallot: Story = {
  name: 'highest-ballot',
  title: 'The highest ballot counts, not the most votes',
  summary: 'a quorum reports (1,A), (1,A), (2,K): K must be proposed, and here is why',
  cluster: storyCluster(5, 4),
  words: 'paxos',
  parts: [
    prose('Three of five acceptors are a majority. Ballot 1 gets two votes for A, ballot 2 one for K.'),
    moves(
      propose('p1', 'A'),
      prepare(1, 'p1', ['a1', 'a2', 'a3']),
      deliverRequests('2a', 1, 'p1', ['a1', 'a2']),
    ),
    moves(lose('2a', 1, ['p1'], ['a3', 'a4', 'a5'])),
    moves(propose('p2', 'K'), prepare(2, 'p2', ['a3', 'a4', 'a5']), deliverRequests('2a', 2, 'p2', ['a3'])),
    { type: 'holdings' },
    claim(
      'Nothing is chosen yet. p3 asks a1, a2 and a3, with M in mind.',
      ({ chosen }) => chosen.length === 0,
    ),
    {
      type: 'branch',
      name: 'nothing-chosen',
      title: 'Where nothing was chosen',
      parts: [
        moves(propose('p3', 'M'), prepare(3, 'p3', ['a1', 'a2', 'a3'])),
        proposesK,
        prose(
          'When K was proposed in ballot 2, a majority had promised ballot 2 without having voted: so A was not chosen in ballot 1, and cannot be any more. The vote for K says as much. Two votes for A say nothing of the kind about ballot 2.',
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
      title: 'Where K had been chosen',
      parts: [
        prose('The same again, but this time a4 and a5 get the message of ballot 2, vote, and crash.'),
        moves(deliverRequests('2a', 2, 'p2', ['a4', 'a5']), crash('a4', 'a5')),
        claim(
          'K is chosen now. p3 asks the three that are left, and they tell it what they told it above.',
          ({ chosen }) => chosen.join() === 'K',
        ),
        moves(propose('p3', 'M'), prepare(3, 'p3', ['a1', 'a2', 'a3'])),
        proposesK,
        prose('Here A would have been wrong: a second value would have been chosen.'),
      ],
    },
  ],
};

const all = ['a1', 'a2', 'a3', 'a4', 'a5', 'a6'];

const sixAcceptors: Story = {
  name: 'six-acceptors',
  title: 'Six acceptors, and a quorum that misses the highest vote of all',
  summary: 'the highest vote that is reported decides, though there is a higher one',
  cluster: storyCluster(6, 5),
  words: 'paxos',
  parts: [
    prose('Of six acceptors it takes four. Three ballots get one or two votes each.'),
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
    { type: 'holdings' },
    claim(
      'The highest vote of all is that of a6, for A in ballot 3; and most votes are for A, too.',
      ({ vote, chosen }) => vote('a6')?.bal === 3 && vote('a6')?.val === 'A' && chosen.length === 0,
    ),
    prose('p4 asks a1, a2, a3 and a4. It does not hear of a6.'),
    moves(propose('p4', 'M'), prepare(4, 'p4', ['a1', 'a2', 'a3', 'a4'])),
    claim(
      'K, and rightly. That p4 missed the vote of a6 does no harm: for A, ballot 3 would need three votes more, but only a5 can still vote there. The four who were asked take part in ballot 4 and never vote in ballot 3 again.',
      ({ facts, maxBal }) =>
        facts.some((fact) => fact.type === 'proposes' && fact.who === 'p4' && fact.val === 'K') &&
        ['a1', 'a2', 'a3', 'a4'].every((acceptor) => maxBal(acceptor) === 4) &&
        maxBal('a5') === 3,
    ),
    prose('The rest of ballot 3 comes too late:'),
    moves(deliverRequests('2a', 3, 'p3', ['a1', 'a2', 'a3', 'a4', 'a5'])),
    moves(deliverRequests('2a', 4, 'p4', all), deliverResponses('2b', 4, ['a1', 'a2', 'a3', 'a4'], 'l')),
    claim('K is chosen.', ({ chosen, knows }) => chosen.join() === 'K' && knows('l') === 'K'),
  ],
};

const chosenBeforeKnown: Story = {
  name: 'chosen-before-known',
  title: 'Chosen, and nobody knows',
  summary: '(4,K) is chosen but no learner knows; a new ballot 7 with M in mind ends with K',
  cluster: storyCluster(3, 5),
  words: 'paxos',
  parts: [
    prose(
      'There are five proposers: p4 has the ballots 4, 9, 14 and so on, p2 has 2, 7, 12. p4 proposes K in ballot 4.',
    ),
    moves(propose('p4', 'K'), prepare(4, 'p4', ['a1', 'a2']), deliverRequests('2a', 4, 'p4', ['a1', 'a2'])),
    prose('Both tell the learner of their votes. Neither message arrives.'),
    moves(lose('2b', 4, ['a1', 'a2'], ['l'])),
    { type: 'holdings' },
    claim(
      'K is chosen: a value is chosen when a quorum has voted for it in one ballot, whether anybody knows or not. Nobody does.',
      ({ chosen, knows }) =>
        chosen.join() === 'K' && ['l', 'p2', 'p4'].every((node) => knows(node) === undefined),
    ),
    prose('Now a client wants M of p2. Its first ballot is 2, and too low:'),
    moves(propose('p2', 'M'), deliver('1a', 2, 'p2', 'a2'), deliver('rejected', 2, 'a2', 'p2')),
    moves(fireTimer('p2')),
    prose('p2 asks a2 and a3. a3 knows of nothing, but any two of three include a1 or a2.'),
    moves(prepare(7, 'p2', ['a2', 'a3'])),
    moves(
      deliverRequests('2a', 7, 'p2', ['a2', 'a3']),
      deliverResponses('2b', 7, ['a2', 'a3'], 'l'),
      deliver('chosen', 7, 'l', 'p2'),
    ),
    claim(
      'Ballot 7 began with M in mind and ended with K. The votes of ballot 4 were not wasted: what a majority has voted for is what every later majority reports.',
      ({ chosen, knows }) => chosen.join() === 'K' && knows('l') === 'K' && knows('p2') === 'K',
    ),
  ],
};

const two = ['a1', 'a2'];

/** A proposer's 2a messages are rejected. It backs off, and its next ballot preempts the other proposer's. */
function preempt(proposer: string, old: number, next: number, chance = 0): readonly Move[] {
  const rejected = [
    ...deliverRequests('2a', old, proposer, two),
    ...deliverResponses('rejected', old, two, proposer),
  ];
  const withChance = rejected.map(
    (move): Move => (move.move === 'deliver' && chance > 0 ? { ...move, chance } : move),
  );
  return [...withChance, ...fireTimer(proposer), ...prepare(next, proposer, two)];
}

/** Both proposers have started, and p1's ballot 1 has preempted p0's ballot 0. */
const opening: readonly Move[] = [
  ...crash('a3'),
  ...propose('p0', 'A'),
  ...prepare(0, 'p0', two),
  ...propose('p1', 'B'),
  ...prepare(1, 'p1', two),
];

const duel: Story = {
  name: 'duel',
  title: 'Two proposers duel for ever',
  summary: 'each overtakes the other, and the states repeat up to ballot numbers',
  cluster: storyCluster(3, 2, { timing: { ...defaultTiming, backoff: { least: 50, most: 50 } } }),
  words: 'paxos',
  parts: [
    prose(
      'p0 wants A, p1 wants B. p0 has the even ballots, p1 the odd ones. a3 is down; a1 and a2 are a majority. A message 2a takes 60 ms, any other 5 ms, and a proposer waits 50 ms when it was refused. So the first message of its next ballot is there 60 ms after the refusal was sent, just before the votes of the other can be cast.',
    ),
    moves(opening),
    moves(preempt('p0', 0, 2), preempt('p1', 1, 3), preempt('p0', 2, 4)),
    prose('By now each has heard of the other. Keep in mind how things are here, and see what comes next.'),
    { type: 'remember', name: 'round' },
    moves(preempt('p1', 3, 5), preempt('p0', 4, 6)),
    claim(
      'Now everything is as it was before these last steps: what a1, a2, p0 and p1 hold, and what is on its way between them. Only every ballot number is higher by 2; and so is the count of failures, by 1, which makes no difference while the waiting is always the same.',
      ({ everything, remembered }) => everything(2) === remembered('round'),
    ),
    claim(
      'So the same steps can follow, and again, for ever. Nobody has voted, no rule was broken, and nothing is ever chosen. Paxos never chooses two values, but it may choose none: where messages may take any time, no algorithm can promise both.',
      ({ chosen, vote }) => chosen.length === 0 && two.every((acceptor) => vote(acceptor) === undefined),
    ),
  ],
};

const backOff: Story = {
  name: 'back-off',
  title: 'Two proposers, and a duel that ends',
  summary: 'begins like the duel; waiting grows, by chance, and one gets through',
  cluster: storyCluster(3, 2),
  words: 'paxos',
  parts: [
    prose(
      'The beginning is that of the story "duel", with messages as slow. But now a proposer waits a time by chance: 50 ms after its first failure, 50 to 100 ms after the second, 50 to 200 ms after the third, and so on up to 2 s.',
    ),
    moves(opening),
    moves(preempt('p0', 0, 2), preempt('p1', 1, 3), preempt('p0', 2, 4, 0.04)),
    prose('Now p1 is overtaken for the second time, and chance has it wait for long:'),
    moves(deliverRequests('2a', 3, 'p1', ['a1', 'a2']), deliver('rejected', 3, 'a1', 'p1', 0.9)),
    claim(
      "p0's messages 2a take 60 ms. p1's next message 1a would be there 10 ms after its waiting: it cannot be in time any more.",
      ({ facts }) => {
        const last = facts.findLast((fact) => fact.type === 'waits');
        return last?.type === 'waits' && last.who === 'p1' && last.delay + 10 > 65;
      },
    ),
    moves(deliverRequests('2a', 4, 'p0', ['a1', 'a2']), deliverResponses('2b', 4, ['a1', 'a2'], 'l')),
    moves(deliver('chosen', 4, 'l', 'p1')),
    claim(
      'A is chosen, in ballot 4, and p1 knows it before its waiting is over: it begins no other ballot. The times from which chance chooses become longer with every failure, up to 2 s: so where messages take less than that, one of the two gets through sooner or later.',
      ({ chosen, knows }) => chosen.join() === 'A' && knows('p1') === 'A',
    ),
  ],
};

/** The narrated scenarios of single-decree Paxos, in the recommended reading order. */
export const stories: readonly Story[] = [
  threeAcceptors,
  freeChoice,
  highestBallot,
  sixAcceptors,
  chosenBeforeKnown,
  duel,
  backOff,
  leaderDies,
  parliament,
];
