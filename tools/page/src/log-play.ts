import { batchName } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import {
  type LogMove,
  type LogStory,
  type LogWorld,
  type LogWorldOptions,
  openLogWorld,
} from '@synod/simulator';

/** A cluster that keeps a log, and what has happened in it. */
export interface LogPlace {
  readonly cluster: Cluster;
  readonly timing: LogWorldOptions['timing'];
  readonly limits: LogWorldOptions['limits'];
  readonly moves: readonly LogMove[];
}

/** The command that a member has in a slot. */
export interface SlotEntry {
  readonly command: string;
  readonly ballot: number;
  /** Whether it is chosen, as far as this member knows: it has executed it. */
  readonly isExecuted: boolean;
}

/** The logs of all members, and the store that each of them makes of its own. */
export interface LogBoard {
  readonly slots: readonly number[];
  readonly entries: ReadonlyMap<NodeId, ReadonlyMap<number, SlotEntry>>;
  readonly stores: ReadonlyMap<NodeId, ReadonlyMap<string, string>>;
  readonly leader: NodeId | undefined;
}

/** A cluster after some moves, and the commands that its batches have, by the names that steps have for them. */
export type LogPlay = LogWorld & { readonly commands: ReadonlyMap<string, readonly string[]> };

/** Makes the moves in a new cluster. */
export function playLog({ cluster, timing, limits, moves }: LogPlace): LogPlay {
  const commands = new Map<string, readonly string[]>();
  const text = new TextDecoder();
  const world = openLogWorld(cluster, {
    timing,
    limits,
    onSent({ message }) {
      if (message.type === '2a')
        commands.set(
          batchName(message.batch),
          message.batch.commands.map((one) => text.decode(one)),
        );
    },
  });
  for (const move of moves) world.apply(move);
  return { ...world, commands };
}

/** Makes a move, and lets the disks write what follows from it at once. */
export function withLogSyncs(place: LogPlace, ...more: readonly LogMove[]): LogPlace {
  const world = playLog(place);
  const moves = [...place.moves];
  const make = (move: LogMove): void => {
    if (world.apply(move)) moves.push(move);
  };
  for (const move of more) {
    make(move);
    for (const node of place.cluster.acceptors) if (world.node(node).isDirty) make({ move: 'sync', node });
  }
  return { ...place, moves };
}

/** Lets time go by until somebody sends something, or for twenty ticks. */
export function withTime(place: LogPlace): LogPlace {
  const { acceptors } = place.cluster;
  let next = place;
  for (let tick = 0; tick < 20; tick++) {
    const sent = playLog(next).network.flights.length;
    // Members lose their patience at different times, as they do by chance.
    next = withLogSyncs(
      next,
      ...acceptors.map((node, index): LogMove => ({ move: 'tick', node, chance: index / acceptors.length })),
    );
    if (playLog(next).network.flights.length > sent) return next;
  }
  return next;
}

/** Delivers what is on its way, and what is sent because of it. Messages from and to those that are cut off wait. */
export function withAllDelivered(place: LogPlace, cut: readonly NodeId[] = []): LogPlace {
  let next = place;
  for (let count = 0; count < 200; count++) {
    const world = playLog(next);
    const flight = world.network.flights.find(
      ({ from, to }) => world.node(to).up && !cut.includes(from) && !cut.includes(to),
    );
    if (flight === undefined) return next;
    next = withLogSyncs(next, { move: 'deliver', ...world.network.nameOf(flight) });
  }
  return next;
}

/** The logs of all members, read from the steps that they took. */
export function logBoardOf(world: LogPlay): LogBoard {
  const { events } = world.run();
  const { acceptors } = world.cluster;
  const entries = new Map(acceptors.map((node) => [node, new Map<number, SlotEntry>()]));
  const stores = new Map(acceptors.map((node) => [node, new Map<string, string>()]));
  let leader: NodeId | undefined;
  for (const { action, params, process } of events) {
    const { s, v = '', b = -1 } = params as { readonly s?: number; readonly v?: string; readonly b?: number };
    const commands = world.commands.get(v) ?? [];
    const command = commands.length === 0 ? 'no-op' : commands.join(', ');
    if (action === 'Phase1a') leader = process;
    if (s === undefined) continue;
    const own = entries.get(process);
    if (action === 'Phase2b') own?.set(s, { command, ballot: b, isExecuted: false });
    if (action !== 'Execute') continue;
    own?.set(s, { command, ballot: own.get(s)?.ballot ?? b, isExecuted: true });
    for (const one of commands) {
      const [name, value] = one.split('=');
      if (name !== undefined && value !== undefined) stores.get(process)?.set(name, value);
    }
  }
  const slots = new Set([...entries.values()].flatMap((own) => [...own.keys()]));
  return { slots: [...slots].toSorted((one, other) => one - other), entries, stores, leader };
}

/** The sentences of a story of the log, each with the moves that lead to it. */
export function logStoryItems(
  story: LogStory,
): readonly { readonly text: string; readonly place: LogPlace }[] {
  const { cluster, timing, limits, parts } = story;
  const world = openLogWorld(cluster, { timing, limits });
  return parts.flatMap((part) => {
    if (part.type === 'scene') part.play(world);
    if (part.type !== 'claim') return [];
    return [{ text: part.text, place: { cluster, timing, limits, moves: world.run().schedule.moves } }];
  });
}
