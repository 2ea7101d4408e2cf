import type { NodeId } from '@synod/roles';
import { type Random, randomFrom } from './seeded-random.js';

const knownFaults = [
  /** Messages are lost. */
  'loss',
  /** Messages come more than once. */
  'duplication',
  /** Some messages take very long. */
  'delay',
  /** Messages overtake each other on the way between two nodes. */
  'reordering',
  /** For a time, some nodes and the others cannot send each other messages. */
  'partition',
  /** For a time, some nodes cannot send messages to the others, but receive theirs. */
  'one-way',
  /** Nodes crash, at the worst moments too, and start again. They lose what was not synced. */
  'crash',
  /** After a crash, a part of the unsynced bytes is on the disk, and may end within a record. */
  'torn',
  /** Some nodes sync very slowly. */
  'slow-disk',
  /**
   * Syncs fail, and the node stops. The written bytes can still be read, but a later crash of the machine
   * takes them.
   */
  'failed-sync',
  /** Time goes faster on some nodes than on others. */
  'skew',
  /** A node loses its ledger, and starts again with a new one. */
  'lost-ledger',
] as const;

/** A fault that can happen in a simulated cluster. */
export type FaultName = (typeof knownFaults)[number];

export type Faults = ReadonlySet<FaultName>;

export const faultNames: readonly FaultName[] = knownFaults;

export const allFaults: Faults = new Set(faultNames);

export const noFaults: Faults = new Set();

/**
 * The rates of all faults in one run. They are drawn once, so that some runs are calm, and some lose nearly
 * everything.
 */
export interface FaultRates {
  /** Whether all pending things are equally likely to happen next, including timers and disks. */
  readonly isChaotic: boolean;
  /** The usual time of a message, in milliseconds. */
  readonly latency: number;
  /** The number of lost messages in 1024, by type. */
  readonly loss: Readonly<Record<string, number>>;
  /** The slowness of messages, by type and by receiving node: they take 2^n times as long as others. */
  readonly slowTypes: Readonly<Record<string, number>>;
  readonly slowNodes: readonly number[];
  /** The numbers of messages in 1024 that are doubled, and that come very late. */
  readonly duplicated: number;
  readonly delayed: number;
  /** Whether messages between two nodes may overtake each other. */
  readonly reorders: boolean;
  /** For each node, the usual time of a sync in milliseconds, and the speed of its timers in percent. */
  readonly disk: readonly number[];
  readonly speed: readonly number[];
  /** The slowness of all timers: they take 2^n times as long as they should. */
  readonly slowTimers: number;
  /** The number of proposers in 1024 that get a value soon after the start. */
  readonly rivals: number;
  /** The numbers of crashes and of partitions. */
  readonly crashes: number;
  readonly partitions: number;
  /** The number of syncs in 1024 at which the node crashes. */
  readonly crashAtSync: number;
  /** If disks can hang: the number of syncs in 1024 at which one does, for up to 200 times `unit` milliseconds. */
  readonly hangs?: { readonly parts: number; readonly unit: number };
  /** The time in milliseconds at which faults end. */
  readonly end: number;
  /** Whether messages still on their way are delivered after every learner knows the value. */
  readonly drains: boolean;
}

const paxosTypes = ['1a', '1b', '2a', '2b', 'rejected', 'chosen', 'ask', 'finish', 'nothing'];

/** The loss of one type of messages: the usual one, all, or another rate. */
function lossOf(random: Random, usual: number): number {
  if (usual === 0 || random.happens(640)) return usual;
  return random.happens(384) ? 1024 : 1 << random.below(10);
}

/**
 * @param nodes the number of nodes
 * @param few whether there are few ballots. Then the things that end a ballot early are rarer, so that
 * ballots overlap in more ways
 * @param types the types of messages
 */
export function drawFaultRates(
  random: Random,
  faults: Faults,
  nodes: number,
  few: boolean,
  types: readonly string[] = paxosTypes,
): FaultRates {
  const eachType = (draw: () => number): Readonly<Record<string, number>> =>
    Object.fromEntries(types.map((type) => [type, draw()]));
  const some = (fault: Parameters<Faults['has']>[0], draw: () => number): number => {
    const drawn = random.happens(640) ? draw() : 0;
    return faults.has(fault) ? drawn : 0;
  };
  const isChaotic = random.happens(few ? 768 : 512) && faults.size > 0;
  const latency = 1 << random.below(7);
  const each = (draw: () => number): readonly number[] => Array.from({ length: nodes }, draw);
  const usual = 1 + random.below(4);
  const usualLoss = some('loss', () => 1 << random.below(few ? 8 : 10));
  const unheard = faults.has('loss') && random.happens(few ? 896 : 512);
  const stable = few && random.happens(832);
  const uneven = faults.has('delay') && random.happens(few ? 832 : 512);
  const slow = (): number => (uneven && random.happens(few ? 384 : 256) ? random.below(6) : 0);
  return {
    isChaotic,
    latency,
    loss: {
      ...eachType(() => lossOf(random, usualLoss)),
      // A proposer that hears of no other one goes on with its ballot. Only then do ballots overlap often.
      ...(unheard ? { rejected: 1024 } : {}),
      // Then some acceptors vote without having promised.
      ...(few && unheard && random.happens(896) ? { '1a': 64 << random.below(4) } : {}),
      ...(unheard && random.happens(few ? 704 : 512) ? { '2b': 1024, chosen: 1024 } : {}),
    },
    slowTimers: isChaotic
      ? (few ? 3 : 1) + random.below(6)
      : faults.has('skew') && random.happens(256)
        ? random.below(4)
        : 0,
    slowTypes: eachType(slow),
    slowNodes: each(slow),
    duplicated: some('duplication', () => 1 << random.below(10)),
    delayed: some('delay', () => 1 << random.below(10)),
    reorders: faults.has('reordering'),
    disk: each(() => usual + some('slow-disk', () => 1 << random.below(9))),
    speed: each(() => 100 + some('skew', () => random.below(200) - 80)),
    rivals: Math.min(1024, 384 * (1 + random.below(4))),
    crashes: stable ? 0 : some('crash', () => 1 + random.below(4)),
    partitions: Math.max(
      some('partition', () => 1 + random.below(3)),
      some('one-way', () => 1 + random.below(3)),
    ),
    crashAtSync: stable ? 0 : some('crash', () => 1 << random.below(8)),
    end: faults.size === 0 ? 0 : random.below(48) * latency + random.below(isChaotic ? 4 * latency : 1000),
    drains: random.happens(256),
  };
}

/** The nodes that are cut off from the others. `oneWay`: they receive messages, but theirs do not arrive. */
export interface Partition {
  readonly side: ReadonlySet<NodeId>;
  readonly oneWay: boolean;
}

export function drawPartition(random: Random, faults: Faults, nodes: readonly NodeId[]): Partition {
  const side = new Set(nodes.filter(() => random.happens(512)));
  const oneWay = faults.has('one-way') && (!faults.has('partition') || random.happens(512));
  return { side, oneWay };
}

/** Whether the network carries no messages from one node to the other. */
export function isCut(partition: Partition | undefined, from: NodeId, to: NodeId): boolean {
  if (partition === undefined || partition.side.has(from) === partition.side.has(to)) return false;
  return !partition.oneWay || partition.side.has(from);
}

/**
 * Decides which syncs fail. It draws from its own random numbers, so that a run stays the same, with and
 * without this fault, until a sync fails.
 */
export function failingDisks(seed: number, faults: Faults): () => boolean {
  const random = randomFrom(2 ** 53 - 1 - seed);
  const parts = random.happens(256) ? 16 << random.below(4) : 0;
  return () => faults.has('failed-sync') && random.happens(parts);
}
