import { defaultTiming } from '@synod/roles';
import type { Move } from '../../paxos/run.js';
import {
  crash,
  deliver,
  deliverRequests,
  deliverResponses,
  fireTimer,
  prepare,
  propose,
  storyCluster,
} from '../script.js';
import { claim, moves, prose, type Story } from '../story.js';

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

export const duel: Story = {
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

export const backOff: Story = {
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
