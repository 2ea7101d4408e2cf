import { batchId } from '@synod/replica/internal';
import type { Cluster, NodeId } from '@synod/roles';
import {
  type LogMove,
  type LogStory,
  type LogWorld,
  type LogWorldOptions,
  openLogWorld,
} from '@synod/simulator';

/** A replicated-log cluster and its schedule of moves (simulator inputs such as deliveries, ticks and crashes). */
export interface LogScenario {
  readonly cluster: Cluster;
  readonly timing: LogWorldOptions['timing'];
  readonly limits: LogWorldOptions['limits'];
  readonly moves: readonly LogMove[];
}

/** A member's entry for one slot. */
export interface SlotEntry {
  readonly command: string;
  readonly ballot: number;
  /** Whether the member has executed the entry, and therefore knows that it is chosen. */
  readonly isExecuted: boolean;
}

/** Each member's log, and the key-value state that results from executing it. */
export interface MemberLogs {
  readonly slots: readonly number[];
  readonly entries: ReadonlyMap<NodeId, ReadonlyMap<number, SlotEntry>>;
  readonly stores: ReadonlyMap<NodeId, ReadonlyMap<string, string>>;
  readonly leader: NodeId | undefined;
}

/** A cluster after a sequence of moves. `commands` maps the batch ids that appear in trace events to their commands. */
export type LogSimulation = LogWorld & { readonly commands: ReadonlyMap<string, readonly string[]> };

/** Replays the moves in a new cluster. */
export function simulateLog({ cluster, timing, limits, moves }: LogScenario): LogSimulation {
  const commands = new Map<string, readonly string[]>();
  const decoder = new TextDecoder();
  const world = openLogWorld(cluster, {
    timing,
    limits,
    onSent({ message }) {
      if (message.type === '2a')
        commands.set(
          batchId(message.batch),
          message.batch.commands.map((bytes) => decoder.decode(bytes)),
        );
    },
  });
  for (const move of moves) world.apply(move);
  return { ...world, commands };
}

/** Appends moves to the schedule. After each move, every disk with pending writes is synced. */
export function appendLogMoves(scenario: LogScenario, ...newMoves: readonly LogMove[]): LogScenario {
  const world = simulateLog(scenario);
  const moves = [...scenario.moves];
  const apply = (move: LogMove): void => {
    if (world.apply(move)) moves.push(move);
  };
  for (const move of newMoves) {
    apply(move);
    for (const node of scenario.cluster.acceptors)
      if (world.node(node).isDirty) apply({ move: 'sync', node });
  }
  return { ...scenario, moves };
}

/** The numbers of moves at which a player stops. Syncs belong to the move before them, and so do further ticks. */
export function logStops({ moves }: LogScenario): readonly number[] {
  let previous = '';
  const starts = moves.flatMap(({ move }, index) => {
    const isPart = move === 'sync' || (move === 'tick' && previous === 'tick');
    if (move !== 'sync') previous = move;
    return isPart && index > 0 ? [] : [index];
  });
  return [...starts, moves.length];
}

/** Advances the clock until a member sends a message or 20 ticks have passed. */
export function advanceTime(scenario: LogScenario): LogScenario {
  const { acceptors } = scenario.cluster;
  let next = scenario;
  for (let tick = 0; tick < 20; tick++) {
    const sent = simulateLog(next).network.flights.length;
    // Give each member a different election timeout, as randomization would.
    next = appendLogMoves(
      next,
      ...acceptors.map((node, index): LogMove => ({ move: 'tick', node, chance: index / acceptors.length })),
    );
    if (simulateLog(next).network.flights.length > sent) return next;
  }
  return next;
}

/** Delivers all in-flight messages and any that they trigger, except those from or to partitioned members. */
export function deliverAll(scenario: LogScenario, partitioned: readonly NodeId[] = []): LogScenario {
  let next = scenario;
  for (let count = 0; count < 200; count++) {
    const world = simulateLog(next);
    const packet = world.network.flights.find(
      ({ from, to }) => world.node(to).up && !partitioned.includes(from) && !partitioned.includes(to),
    );
    if (packet === undefined) return next;
    next = appendLogMoves(next, { move: 'deliver', ...world.network.nameOf(packet) });
  }
  return next;
}

/** Reconstructs each member's log from the trace events. */
export function toMemberLogs(world: LogSimulation): MemberLogs {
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
    const memberLog = entries.get(process);
    if (action === 'Phase2b') memberLog?.set(s, { command, ballot: b, isExecuted: false });
    if (action !== 'Execute') continue;
    memberLog?.set(s, { command, ballot: memberLog.get(s)?.ballot ?? b, isExecuted: true });
    for (const assignment of commands) {
      const [name, value] = assignment.split(/=(.*)/s);
      if (name !== undefined && value !== undefined) stores.get(process)?.set(name, value);
    }
  }
  const slots = new Set([...entries.values()].flatMap((memberLog) => [...memberLog.keys()]));
  return { slots: [...slots].toSorted((a, b) => a - b), entries, stores, leader };
}

/** The narration of a story (a scripted scenario), each sentence paired with the moves that precede it. */
export function logStoryItems(
  story: LogStory,
): readonly { readonly text: string; readonly scenario: LogScenario }[] {
  const { cluster, timing, limits, parts } = story;
  const world = openLogWorld(cluster, { timing, limits });
  return parts.flatMap((part) => {
    if (part.type === 'scene') part.play(world);
    if (part.type !== 'claim') return [];
    return [{ text: part.text, scenario: { cluster, timing, limits, moves: world.run().schedule.moves } }];
  });
}
