import type { LogAction } from '@synod/replica';
import { type Cluster, type NodeId, quorumSystem } from '@synod/roles';
import type { LogFlight, LogSchedule } from '../log/log-run.js';
import { type LogWorld, type LogWorldOptions, openLogWorld } from '../log/log-world.js';
import type { LogProtocol } from '../simulation/deployed-protocols.js';
import { table, wrap } from './sentences.js';

/** A story of the log. Its scenes are played by real members, and each of its sentences is compared with them. */
export interface LogStory {
  readonly name: string;
  readonly title: string;
  /** The lesson in one line. */
  readonly summary: string;
  readonly cluster: Cluster;
  readonly timing: LogWorldOptions['timing'];
  readonly limits: LogWorldOptions['limits'];
  readonly parts: readonly LogStoryPart[];
}

export type LogStoryPart =
  | { readonly type: 'scene'; readonly play: (world: LogWorld) => void }
  /** A sentence that is compared with the run. If it is false, the story is not told. */
  | { readonly type: 'claim'; readonly text: string; readonly holds: (now: LogStoryState) => boolean }
  | { readonly type: 'table'; readonly rows: (now: LogStoryState) => readonly (readonly string[])[] };

const width = 96;

/**
 * Plays a story, and tells it.
 *
 * @throws an Error that names the story and the sentence, if a claim is false
 */
export function tellLogStory(
  story: LogStory,
  { protocol }: { readonly protocol?: LogProtocol | undefined } = {},
): string {
  const { title, name } = story;
  const blocks = [`${title}\n${'='.repeat(title.length)}`];
  play(story, protocol, (part, now) => {
    if (part.type === 'table') blocks.push(table(part.rows(now)));
    if (part.type !== 'claim') return;
    if (!part.holds(now)) throw new Error(`the story ${name} claims what is not so: ${part.text}`);
    blocks.push(wrap(part.text, width));
  });
  return `${blocks.join('\n\n')}\n`;
}

/** The schedule of a story. It can be replayed, or changed to see the difference. */
export function logStorySchedule(story: LogStory): LogSchedule {
  return play(story, undefined, () => {}).run().schedule;
}

function play(
  { cluster, timing, limits, parts }: LogStory,
  protocol: LogProtocol | undefined,
  tell: (part: LogStoryPart, now: LogStoryState) => void,
): LogWorld {
  const received: LogFlight[] = [];
  const world = openLogWorld(cluster, {
    timing,
    limits,
    protocol,
    onReceived: (flight) => void received.push(flight),
  });
  for (const part of parts) {
    if (part.type === 'scene') part.play(world);
    tell(part, logStoryState(world, received));
  }
  return world;
}

/** The situation at one point of a story of the log, for its claims and tables. Slots are in their order. */
export interface LogStoryState {
  readonly world: LogWorld;
  /** The command that a ballot has named for a slot; `no-op` for the one that does nothing. */
  readonly named: (bal: number, slot: number) => string | undefined;
  /** The slots for which an acceptor has voted in a ballot, and those for which a quorum has. */
  readonly votes: (acceptor: NodeId, bal: number) => readonly number[];
  readonly chosen: (bal: number) => readonly number[];
  /** The slots for which a node has received the votes of a quorum in a ballot. */
  readonly knows: (node: NodeId, bal: number) => readonly number[];
  /** The acceptors whose promises of a ballot a node has received, and the slots for which they report votes. */
  readonly promised: (node: NodeId, bal: number) => readonly NodeId[];
  readonly reported: (node: NodeId, bal: number) => readonly number[];
}

/** @param received all messages that have arrived so far */
function logStoryState(world: LogWorld, received: readonly LogFlight[]): LogStoryState {
  const { cluster, journal } = world;
  const quorums = quorumSystem(cluster.quorums, cluster.acceptors);
  const taken = <N extends LogAction['action']>(name: N): readonly (LogAction & { action: N })[] =>
    journal.events.filter((event): event is typeof event & { action: N } => event.action === name);
  const byQuorum = (votes: readonly { readonly slot: number; readonly by: NodeId }[]): readonly number[] =>
    sorted(votes.map(({ slot }) => slot)).filter((slot) =>
      quorums.isQuorum(new Set(votes.filter((vote) => vote.slot === slot).map(({ by }) => by))),
    );
  const promises = (node: NodeId, bal: number) =>
    received.flatMap(({ from, to, message }) =>
      to === node && message.type === '1b' && message.bal === bal ? [{ from, message }] : [],
    );
  return {
    world,
    named(bal, slot) {
      const found = taken('Phase2a').find(({ params }) => params.b === bal && params.s === slot);
      return found === undefined ? undefined : commandOf(world, found.params.v);
    },
    votes: (acceptor, bal) =>
      sorted(
        taken('Phase2b').flatMap(({ params }) =>
          params.a === acceptor && params.b === bal ? [params.s] : [],
        ),
      ),
    chosen: (bal) =>
      byQuorum(
        taken('Phase2b').flatMap(({ params }) =>
          params.b === bal ? [{ slot: params.s, by: params.a }] : [],
        ),
      ),
    knows: (node, bal) =>
      byQuorum(
        received.flatMap(({ from, to, message }) =>
          to === node && message.type === '2b' && message.bal === bal
            ? [{ slot: message.slot, by: from }]
            : [],
        ),
      ),
    promised: (node, bal) => [...new Set(promises(node, bal).map(({ from }) => from))].toSorted(),
    reported: (node, bal) =>
      sorted(promises(node, bal).flatMap(({ message }) => message.votes.map(({ slot }) => slot))),
  };
}

function sorted(slots: readonly number[]): readonly number[] {
  return [...new Set(slots)].toSorted((one, other) => one - other);
}

/** In a story each batch has one command, and the commands are proposed in the order of their slots. */
function commandOf({ journal }: LogWorld, name: string): string {
  if (name === 'noop') return 'no-op';
  const slot = Number(name.split('.')[1]);
  return journal.requests.filter(({ command }) => command !== undefined)[slot - 1]?.command ?? name;
}

/** Everything that may happen to a message: it comes, it is lost, or it stays on its way. */
type Fate = 'comes' | 'lost' | 'stays';

export interface DeliveryOptions {
  /** By default all messages come. Those to a node that is down are lost. */
  readonly fate?: (flight: LogFlight) => Fate;
  /** Whether a node's disk writes. By default all do. */
  readonly writes?: (node: NodeId) => boolean;
}

/** Delivers messages and lets disks write, until there is nothing left to do. Time stands still meanwhile. */
export function deliverAll(world: LogWorld, options: DeliveryOptions = {}): void {
  const { fate = () => 'comes', writes = () => true } = options;
  for (let moved = true; moved; ) {
    moved = false;
    for (const flight of world.network.flights) {
      const meets = world.node(flight.to).up ? fate(flight) : 'lost';
      if (meets === 'stays') continue;
      const move = meets === 'lost' ? 'lose' : 'deliver';
      moved = world.apply({ move, ...world.network.nameOf(flight) }) || moved;
    }
    if (moved) continue;
    for (const node of world.cluster.acceptors) {
      if (writes(node)) moved = world.apply({ move: 'sync', node }) || moved;
    }
  }
}
