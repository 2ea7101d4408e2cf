import { clusterOf } from '@synod/roles';
import { type DeliveryOptions, deliverAll } from '../../log/deliver-all.js';
import type { LogWorld } from '../../log/world.js';
import { type LogStory, type LogStoryPart, type LogStoryState } from '../log-story.js';

const acceptors = ['a1', 'a2', 'a3'];
const quorums = [
  ['a1', 'a2'],
  ['a1', 'a3'],
  ['a2', 'a3'],
];

/** For slots 11 and up: the acceptors that receive ballot 0's 2a. The 2a for an unlisted slot reaches no acceptor. */
const receivers: Readonly<Record<number, readonly string[]>> = {
  13: ['a1', 'a2'],
  14: ['a3'],
  15: ['a1', 'a2'],
  16: ['a3'],
};

/** A sentence of the narration, with a predicate that checks it against the run. */
const claim = (text: string, holds: (state: LogStoryState) => boolean): LogStoryPart => ({
  type: 'claim',
  text,
  holds,
});
/** A scripted step of the story. */
const scene = (play: (world: LogWorld) => void): LogStoryPart => ({ type: 'scene', play });
const sameList = (actual: readonly (number | string)[], expected: readonly (number | string)[]): boolean =>
  actual.join() === expected.join();
const slots = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** @param chance the random number that the node draws on each tick, for its election timeout */
function tick(world: LogWorld, node: string, times: number, chance: number): void {
  for (let remaining = times; remaining > 0; remaining -= 1) world.apply({ move: 'tick', node, chance });
}

/** Ticks p until it is the leader (or, if `isLeader` is false, until it is not). */
function tickUntil(world: LogWorld, isLeader: boolean, options: DeliveryOptions = {}): void {
  const isDone = (): boolean => (world.node('p').replica.status.role === 'leading') === isLeader;
  for (let ticks = 0; ticks < 50 && !isDone(); ticks += 1) {
    tick(world, 'p', 1, 0);
    deliverAll(world, options);
  }
}

function propose(world: LogWorld, from: number, to: number): void {
  for (const slot of slots(from, to)) {
    world.apply({ move: 'propose', node: 'p', commands: [`c${slot}`] });
  }
}

const proposedCommand = (state: LogStoryState, bal: number, slot: number): string | undefined =>
  state.named(bal, slot);

const learnedSlots = (state: LogStoryState, node: string, bal: number): readonly number[] =>
  state.knows(node, bal);

const allExecuted = ({ world }: LogStoryState, slot: number): boolean =>
  world.cluster.acceptors.every((node) => world.node(node).program.slot === slot);

/** The example in section 3 of "Paxos Made Simple" (Lamport, 2001), with smaller slot numbers. */
const newLeader: LogStory = {
  name: 'new-leader',
  title: 'A new leader fills the gaps in the log',
  summary: 'a new leader re-proposes the reported commands and fills log gaps with no-ops',
  cluster: clusterOf(['p', ...acceptors], { name: 'story', quorums: { type: 'explicit', quorums } }),
  timing: { patience: { least: 2, most: 12 } },
  // As in the paper, every 2a goes to all acceptors.
  limits: { inFlight: 16, spare: 3 },
  parts: [
    claim(
      'The members of a replicated log agree on one command per slot. p is the leader. A quorum is any two of a1, a2 and a3.',
      ({ world }) => sameList(world.cluster.acceptors, ['p', ...acceptors]),
    ),
    scene((world) => {
      for (const node of acceptors) tick(world, node, 3, 0.99);
      tickUntil(world, true);
      propose(world, 1, 10);
      deliverAll(world);
      tick(world, 'p', 1, 0);
      deliverAll(world);
    }),
    claim(
      'p has run phase 1 of ballot 0 once for all slots, so each command needs only phase 2. Commands c1 to c10 are chosen in slots 1 to 10, and every member has executed them.',
      (state) =>
        sameList(state.chosen(0), slots(1, 10)) &&
        allExecuted(state, 10) &&
        state.reported('p', 0).length === 0,
    ),
    scene((world) => {
      propose(world, 11, 16);
      deliverAll(world, {
        outcome: ({ to, message }) =>
          message.type === '2a' && receivers[message.slot]?.includes(to) !== true ? 'drop' : 'deliver',
      });
    }),
    claim(
      'The leader can propose in a slot before the previous one is chosen. It sends 2a messages for c11 to c16, and most of them are lost.',
      (state) => slots(11, 16).every((slot) => proposedCommand(state, 0, slot) === `c${slot}`),
    ),
    { type: 'table', rows: (state) => votesTable(state, 0) },
    claim(
      'p has received a quorum of votes for slots 13 and 15. It has learned commands 1 to 10, 13 and 15, but cannot execute the last two because of the gaps before them.',
      (state) => sameList(learnedSlots(state, 'p', 0), [...slots(1, 10), 13, 15]) && allExecuted(state, 10),
    ),
    scene((world) => {
      tickUntil(world, false, { outcome: () => 'drop' });
      for (const node of acceptors) tick(world, node, 3, 0.99);
      // Hold back p's new proposals until the next scene.
      tickUntil(world, true, {
        outcome: ({ from, to, message }) =>
          message.type === '2a' ? 'hold' : from === 'a2' || to === 'a2' ? 'drop' : 'deliver',
      });
    }),
    claim(
      'p is then partitioned from the others, and steps down. When it can reach a1 and a3 again, it becomes the new leader in ballot 4. It runs phase 1 once for all slots after slot 10, the last that it executed. a1 and a3 promise, and report their votes.',
      (state) =>
        sameList(state.promised('p', 4), ['a1', 'a3']) && proposedCommand(state, 4, 11) !== undefined,
    ),
    claim(
      'The reported votes are for slots 13 to 16. p must propose c14 and c16 again, because they may have been chosen. The votes for slots 13 and 15 confirm what p has learned. No votes are reported for slots 11 and 12.',
      (state) =>
        sameList(state.reported('p', 4), [13, 14, 15, 16]) &&
        slots(13, 16).every((slot) => proposedCommand(state, 4, slot) === `c${slot}`),
    ),
    claim(
      'p could put new commands in those two slots, but they would then be ordered before commands that were proposed earlier. Instead, it immediately fills the gap with no-ops.',
      (state) =>
        sameList(
          [11, 12].map((slot) => proposedCommand(state, 4, slot) ?? ''),
          ['no-op', 'no-op'],
        ),
    ),
    scene((world) => {
      deliverAll(world);
      tick(world, 'p', 1, 0);
      deliverAll(world);
    }),
    { type: 'table', rows: (state) => votesTable(state, 4) },
    claim(
      'All slots are now chosen, and every member executes the log up to slot 16.',
      (state) => sameList(state.chosen(4), slots(11, 16)) && allExecuted(state, 16),
    ),
    claim(
      'The clients of c11 and c12 are notified that their commands were not executed and never will be, so it is safe to retry them.',
      ({ world }) => {
        const notExecuted = world.journal.requests.filter(({ outcome }) => outcome?.type === 'not-executed');
        return sameList(
          notExecuted.map(({ command = '' }) => command),
          ['c11', 'c12'],
        );
      },
    ),
    scene((world) => {
      propose(world, 17, 17);
      deliverAll(world);
    }),
    claim(
      'The next command, c17, again needs only phase 2.',
      (state) =>
        sameList(state.chosen(4), slots(11, 17)) &&
        state.world.journal.events.filter(({ action }) => action === 'Phase1a').length === 2,
    ),
  ],
};

function votesTable(state: LogStoryState, bal: number): readonly (readonly string[])[] {
  return [
    ['slot', `proposed in ballot ${bal}`, 'votes'],
    ...slots(11, 16).map((slot) => {
      const voters = acceptors.filter((acceptor) => state.votes(acceptor, bal).includes(slot));
      const chosen = state.chosen(bal).includes(slot) ? ' (chosen)' : '';
      return [`${slot}`, proposedCommand(state, bal, slot) ?? '', `${voters.join(', ') || 'none'}${chosen}`];
    }),
  ];
}

/** The narrated scenarios of the replicated log. */
export const logStories: readonly LogStory[] = [newLeader];
