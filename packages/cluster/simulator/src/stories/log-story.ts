import type { LogAction } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import { quorumSystem } from '@synod/roles/internal';
import type { InFlightPacket } from '../log/network.js';
import type { LogSchedule } from '../log/run.js';
import { type LogWorld, type LogWorldOptions, openLogWorld } from '../log/world.js';
import type { LogProtocol } from '../simulation/protocols.js';
import { table, wrap } from './layout.js';

/** A narrated scenario of the replicated log. Real replicas run its scenes (scripted steps), and each claim is checked against the resulting state. */
export interface LogStory {
  readonly name: string;
  readonly title: string;
  /** A one-line summary. */
  readonly summary: string;
  readonly cluster: Cluster;
  readonly timing: LogWorldOptions['timing'];
  readonly limits: LogWorldOptions['limits'];
  readonly parts: readonly LogStoryPart[];
}

export type LogStoryPart =
  | { readonly type: 'scene'; readonly play: (world: LogWorld) => void }
  /** A sentence that is checked against the run. Narration throws if it is false. */
  | { readonly type: 'claim'; readonly text: string; readonly holds: (state: LogStoryState) => boolean }
  | { readonly type: 'table'; readonly rows: (state: LogStoryState) => readonly (readonly string[])[] };

const width = 96;

/**
 * Runs a scenario of the replicated log, and returns its narration.
 *
 * @throws Error naming the story and the claim, if a claim is false
 */
export function narrateLogStory(
  story: LogStory,
  { protocol }: { readonly protocol?: LogProtocol | undefined } = {},
): string {
  const { title, name } = story;
  const blocks = [`${title}\n${'='.repeat(title.length)}`];
  play(story, protocol, (part, state) => {
    if (part.type === 'table') blocks.push(table(part.rows(state)));
    if (part.type !== 'claim') return;
    if (!part.holds(state)) throw new Error(`false claim in story ${name}: ${part.text}`);
    blocks.push(wrap(part.text, width));
  });
  return `${blocks.join('\n\n')}\n`;
}

/** The schedule of a story, which can be replayed or modified. */
export function logStorySchedule(story: LogStory): LogSchedule {
  return play(story, undefined, () => {}).run().schedule;
}

function play(
  { cluster, timing, limits, parts }: LogStory,
  protocol: LogProtocol | undefined,
  onPart: (part: LogStoryPart, state: LogStoryState) => void,
): LogWorld {
  const received: InFlightPacket[] = [];
  const world = openLogWorld(cluster, {
    timing,
    limits,
    protocol,
    onReceived: (packet) => void received.push(packet),
  });
  for (const part of parts) {
    if (part.type === 'scene') part.play(world);
    onPart(part, logStoryState(world, received));
  }
  return world;
}

/** Queries on the current state of a story, for its claims and tables. Slot lists are sorted. */
export interface LogStoryState {
  readonly world: LogWorld;
  /** The command that was proposed for a slot in a ballot, or `no-op`. */
  readonly named: (bal: number, slot: number) => string | undefined;
  /** The slots in which an acceptor has voted in a ballot. */
  readonly votes: (acceptor: NodeId, bal: number) => readonly number[];
  /** The slots in which a quorum has voted in a ballot. */
  readonly chosen: (bal: number) => readonly number[];
  /** The slots for which a node has received the votes of a quorum in a ballot. */
  readonly knows: (node: NodeId, bal: number) => readonly number[];
  /** The acceptors from which a node has received a promise for a ballot. */
  readonly promised: (node: NodeId, bal: number) => readonly NodeId[];
  /** The slots for which the promises that a node received in a ballot report a vote. */
  readonly reported: (node: NodeId, bal: number) => readonly number[];
}

/** @param received all packets delivered so far */
function logStoryState(world: LogWorld, received: readonly InFlightPacket[]): LogStoryState {
  const { cluster, journal: checker } = world;
  const quorums = quorumSystem(cluster.quorums, cluster.acceptors);
  const actionsNamed = <N extends LogAction['action']>(name: N): readonly (LogAction & { action: N })[] =>
    checker.events.filter((event): event is typeof event & { action: N } => event.action === name);
  const byQuorum = (votes: readonly { readonly slot: number; readonly voter: NodeId }[]): readonly number[] =>
    sorted(votes.map(({ slot }) => slot)).filter((slot) =>
      quorums.isQuorum(new Set(votes.filter((vote) => vote.slot === slot).map(({ voter }) => voter))),
    );
  const promises = (node: NodeId, bal: number) =>
    received.flatMap(({ from, to, message }) =>
      to === node && message.type === '1b' && message.bal === bal ? [{ from, message }] : [],
    );
  return {
    world,
    named(bal, slot) {
      const proposal = actionsNamed('Phase2a').find(({ params }) => params.b === bal && params.s === slot);
      return proposal === undefined ? undefined : commandOf(world, proposal.params.v);
    },
    votes: (acceptor, bal) =>
      sorted(
        actionsNamed('Phase2b').flatMap(({ params }) =>
          params.a === acceptor && params.b === bal ? [params.s] : [],
        ),
      ),
    chosen: (bal) =>
      byQuorum(
        actionsNamed('Phase2b').flatMap(({ params }) =>
          params.b === bal ? [{ slot: params.s, voter: params.a }] : [],
        ),
      ),
    knows: (node, bal) =>
      byQuorum(
        received.flatMap(({ from, to, message }) =>
          to === node && message.type === '2b' && message.bal === bal
            ? [{ slot: message.slot, voter: from }]
            : [],
        ),
      ),
    promised: (node, bal) => [...new Set(promises(node, bal).map(({ from }) => from))].toSorted(),
    reported: (node, bal) =>
      sorted(promises(node, bal).flatMap(({ message }) => message.votes.map(({ slot }) => slot))),
  };
}

function sorted(slots: readonly number[]): readonly number[] {
  return [...new Set(slots)].toSorted((a, b) => a - b);
}

/** Returns the command in the batch with this ID. In a story, each batch has one command, and commands are proposed in slot order. */
function commandOf({ journal: checker }: LogWorld, batchId: string): string {
  if (batchId === 'noop') return 'no-op';
  const slot = Number(batchId.split('.')[1]);
  return checker.requests.filter(({ command }) => command !== undefined)[slot - 1]?.command ?? batchId;
}
