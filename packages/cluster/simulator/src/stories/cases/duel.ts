import { defaultTiming } from '@synod/roles/internal';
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

const quorum = ['a1', 'a2'];

/**
 * A proposer's 2a messages are rejected. It backs off, and its next ballot preempts the other proposer's.
 *
 * @param jitter the random number in [0, 1) that determines the backoff
 */
function preempt(proposer: string, rejectedBallot: number, nextBallot: number, jitter = 0): readonly Move[] {
  const rejected = [
    ...deliverRequests('2a', rejectedBallot, proposer, quorum),
    ...deliverResponses('rejected', rejectedBallot, quorum, proposer),
  ];
  const withJitter = rejected.map(
    (move): Move => (move.move === 'deliver' && jitter > 0 ? { ...move, chance: jitter } : move),
  );
  return [...withJitter, ...fireTimer(proposer), ...prepare(nextBallot, proposer, quorum)];
}

/** Both proposers have started, and p1's ballot 1 has preempted p0's ballot 0. */
const opening: readonly Move[] = [
  ...crash('a3'),
  ...propose('p0', 'A'),
  ...prepare(0, 'p0', quorum),
  ...propose('p1', 'B'),
  ...prepare(1, 'p1', quorum),
];

export const duel: Story = {
  name: 'duel',
  title: 'Duelling proposers livelock',
  summary: 'livelock: two proposers keep preempting each other with higher ballots',
  cluster: storyCluster(3, 2, { timing: { ...defaultTiming, backoff: { least: 50, most: 50 } } }),
  words: 'paxos',
  parts: [
    prose(
      'p0 tries to get A chosen, and p1 tries B. p0 owns the even ballots and p1 the odd ones. a3 is down, so the only majority is a1 and a2. A 2a message takes 60 ms and every other message 5 ms. After a rejection, a proposer backs off for 50 ms. Its next 1a therefore arrives 60 ms after the rejection was sent, just ahead of the 2a from the other proposer.',
    ),
    moves(opening),
    moves(preempt('p0', 0, 2), preempt('p1', 1, 3), preempt('p0', 2, 4)),
    prose(
      'Each proposer has now been preempted by the other. Compare this state with the state after the next round.',
    ),
    { type: 'remember', name: 'round' },
    moves(preempt('p1', 3, 5), preempt('p0', 4, 6)),
    claim(
      'The state has repeated: a1, a2, p0, p1 and the messages in flight between them are the same as before this round, except that every ballot number is higher by 2. Each failure count is also higher by 1, which has no effect because the backoff is constant.',
      ({ everything: serialize, remembered: saved }) => serialize(2) === saved('round'),
    ),
    claim(
      'The same steps can therefore repeat forever. Every step follows the protocol, but no acceptor votes and no value is ever chosen. Paxos never chooses two values, but it may choose none: with unbounded message delays, no algorithm can guarantee both safety and termination.',
      ({ chosen, vote }) => chosen.length === 0 && quorum.every((acceptor) => vote(acceptor) === undefined),
    ),
  ],
};

export const backOff: Story = {
  name: 'back-off',
  title: 'Randomized backoff ends the duel',
  summary: 'starts like the duel, but the backoff grows and is random, so one proposer wins',
  cluster: storyCluster(3, 2),
  words: 'paxos',
  parts: [
    prose(
      'This scenario starts like "duel", with the same message delays. This time the backoff is randomized and exponential: 50 ms after the first failure, 50 to 100 ms after the second, 50 to 200 ms after the third, and so on up to 2 s.',
    ),
    moves(opening),
    moves(preempt('p0', 0, 2), preempt('p1', 1, 3), preempt('p0', 2, 4, 0.04)),
    prose('Now p1 is preempted for the second time, and draws a long backoff:'),
    moves(deliverRequests('2a', 3, 'p1', ['a1', 'a2']), deliver('rejected', 3, 'a1', 'p1', 0.9)),
    claim(
      "p0's 2a messages take 60 ms. p1's next 1a would arrive only after its backoff and 10 ms of message delays, too late to preempt them.",
      ({ facts: events }) => {
        const last = events.findLast((event) => event.type === 'waits');
        return last?.type === 'waits' && last.who === 'p1' && last.delay + 10 > 65;
      },
    ),
    moves(deliverRequests('2a', 4, 'p0', ['a1', 'a2']), deliverResponses('2b', 4, ['a1', 'a2'], 'l')),
    moves(deliver('chosen', 4, 'l', 'p1')),
    claim(
      'A is chosen in ballot 4. p1 learns this before its backoff expires, so it does not start another ballot. The backoff range grows with every failure, up to 2 s, so one proposer eventually succeeds as long as message delays are shorter than that.',
      ({ chosen, knows: learned }) => chosen.join() === 'A' && learned('p1') === 'A',
    ),
  ],
};
