import type { NodeId } from '@synod/roles';
import { type Random, seededRandom } from './random.js';

const knownFaults = [
  /** Messages are dropped. */
  'loss',
  /** Messages are duplicated. */
  'duplication',
  /** Some messages are delayed for a long time. */
  'delay',
  /** Messages between two nodes are reordered. */
  'reordering',
  /** The network is temporarily partitioned into two groups. */
  'partition',
  /** An asymmetric partition: one group can receive messages from the other, but cannot send any to it. */
  'one-way',
  /** Nodes crash, sometimes during or just after a sync, and restart. They lose unsynced writes. */
  'crash',
  /** Torn writes: a crash leaves a prefix of the unsynced bytes on disk, which may end inside a record. */
  'torn',
  /** Some nodes sync very slowly. */
  'slow-disk',
  /** A sync fails and the node stops. The unsynced bytes remain readable until the machine crashes. */
  'failed-sync',
  /** Clocks run at different speeds. */
  'skew',
  /** A node loses its write-ahead log and restarts with an empty one. */
  'lost-ledger',
] as const;

/** A fault that the simulator can inject. */
export type FaultName = (typeof knownFaults)[number];

export type Faults = ReadonlySet<FaultName>;

export const faultNames: readonly FaultName[] = knownFaults;

export const allFaults: Faults = new Set(faultNames);

export const noFaults: Faults = new Set();

/**
 * The fault rates of one run. They are drawn at random per run (swarm testing), so some runs are calm and others lose
 * nearly every message. Probabilities are in 1024ths.
 */
export interface FaultRates {
  /**
   * Whether messages, timers and syncs all draw from similar exponential delays, so that any of them may happen next.
   */
  readonly isChaotic: boolean;
  /** The mean message latency. */
  readonly latencyMs: number;
  /** The probability of loss, by message type. */
  readonly loss: Readonly<Record<string, number>>;
  /** Latency exponents by message type: the latency is multiplied by 2^n. */
  readonly slowdownByType: Readonly<Record<string, number>>;
  /** Latency exponents by receiving node. */
  readonly slowdownByNode: readonly number[];
  /** The probability that a message is duplicated. */
  readonly duplicationRate: number;
  /** The probability that a message has a very long delay. */
  readonly delayRate: number;
  /** Whether messages between two nodes can be reordered. */
  readonly reorders: boolean;
  /** Each node's mean sync latency. */
  readonly syncMs: readonly number[];
  /** The speed of each node's timers. */
  readonly clockSpeedPercent: readonly number[];
  /** An exponent for all timers: their durations are multiplied by 2^n. */
  readonly timerSlowdown: number;
  /** The probability that a proposer receives a competing value early in the run. */
  readonly contention: number;
  /** The number of crashes to inject. */
  readonly crashes: number;
  /** The number of partitions to inject. */
  readonly partitions: number;
  /** The probability that a node crashes at a sync. */
  readonly crashAtSync: number;
  /** A sync hangs with probability `rate`, for up to 200 times `unitMs`. */
  readonly hangs?: { readonly rate: number; readonly unitMs: number };
  /** The time at which fault injection stops. */
  readonly faultsEndMs: number;
  /** Whether the run continues after every learner has learned the value, until no messages are in flight. */
  readonly drainsNetwork: boolean;
}

const paxosTypes = ['1a', '1b', '2a', '2b', 'rejected', 'chosen', 'ask', 'finish', 'nothing'];

/** Draws the loss rate of one message type: the base rate, total loss, or an independent rate. */
function drawLossRate(random: Random, baseRate: number): number {
  if (baseRate === 0 || random.bernoulli(640)) return baseRate;
  return random.bernoulli(384) ? 1024 : 1 << random.below(10);
}

/**
 * Draws the fault rates of one run.
 *
 * @param nodes the number of nodes
 * @param hasBoundedBallots whether ballots are bounded. If so, events that end a ballot early are rarer, so that ballots
 * overlap in more ways.
 * @param types the message types
 */
export function drawFaultRates(
  random: Random,
  faults: Faults,
  nodes: number,
  hasBoundedBallots: boolean,
  types: readonly string[] = paxosTypes,
): FaultRates {
  const perType = (draw: () => number): Readonly<Record<string, number>> =>
    Object.fromEntries(types.map((type) => [type, draw()]));
  const drawIfEnabled = (fault: Parameters<Faults['has']>[0], draw: () => number): number => {
    const drawn = random.bernoulli(640) ? draw() : 0;
    return faults.has(fault) ? drawn : 0;
  };
  const isChaotic = random.bernoulli(hasBoundedBallots ? 768 : 512) && faults.size > 0;
  const latencyMs = 1 << random.below(7);
  const perNode = (draw: () => number): readonly number[] => Array.from({ length: nodes }, draw);
  const baseSyncMs = 1 + random.below(4);
  const baseLoss = drawIfEnabled('loss', () => 1 << random.below(hasBoundedBallots ? 8 : 10));
  const dropsRejections = faults.has('loss') && random.bernoulli(hasBoundedBallots ? 896 : 512);
  const noCrashes = hasBoundedBallots && random.bernoulli(832);
  const unevenLatency = faults.has('delay') && random.bernoulli(hasBoundedBallots ? 832 : 512);
  const drawSlowdown = (): number =>
    unevenLatency && random.bernoulli(hasBoundedBallots ? 384 : 256) ? random.below(6) : 0;
  return {
    isChaotic,
    latencyMs,
    loss: {
      ...perType(() => drawLossRate(random, baseLoss)),
      // A proposer that receives no rejection continues its ballot. Only then do ballots overlap often.
      ...(dropsRejections ? { rejected: 1024 } : {}),
      // Dropping 1a messages makes some acceptors vote without having promised.
      ...(hasBoundedBallots && dropsRejections && random.bernoulli(896)
        ? { '1a': 64 << random.below(4) }
        : {}),
      ...(dropsRejections && random.bernoulli(hasBoundedBallots ? 704 : 512)
        ? { '2b': 1024, chosen: 1024 }
        : {}),
    },
    timerSlowdown: isChaotic
      ? (hasBoundedBallots ? 3 : 1) + random.below(6)
      : faults.has('skew') && random.bernoulli(256)
        ? random.below(4)
        : 0,
    slowdownByType: perType(drawSlowdown),
    slowdownByNode: perNode(drawSlowdown),
    duplicationRate: drawIfEnabled('duplication', () => 1 << random.below(10)),
    delayRate: drawIfEnabled('delay', () => 1 << random.below(10)),
    reorders: faults.has('reordering'),
    syncMs: perNode(() => baseSyncMs + drawIfEnabled('slow-disk', () => 1 << random.below(9))),
    clockSpeedPercent: perNode(() => 100 + drawIfEnabled('skew', () => random.below(200) - 80)),
    contention: Math.min(1024, 384 * (1 + random.below(4))),
    crashes: noCrashes ? 0 : drawIfEnabled('crash', () => 1 + random.below(4)),
    partitions: Math.max(
      drawIfEnabled('partition', () => 1 + random.below(3)),
      drawIfEnabled('one-way', () => 1 + random.below(3)),
    ),
    crashAtSync: noCrashes ? 0 : drawIfEnabled('crash', () => 1 << random.below(8)),
    faultsEndMs:
      faults.size === 0 ? 0 : random.below(48) * latencyMs + random.below(isChaotic ? 4 * latencyMs : 1000),
    drainsNetwork: random.bernoulli(256),
  };
}

/**
 * The nodes in `side` are partitioned from the rest. With `oneWay`, they can still receive messages but not send them.
 */
export interface Partition {
  readonly side: ReadonlySet<NodeId>;
  readonly oneWay: boolean;
}

export function drawPartition(random: Random, faults: Faults, nodes: readonly NodeId[]): Partition {
  const side = new Set(nodes.filter(() => random.bernoulli(512)));
  const oneWay = faults.has('one-way') && (!faults.has('partition') || random.bernoulli(512));
  return { side, oneWay };
}

/** Whether the partition blocks messages from `from` to `to`. */
export function isBlocked(partition: Partition | undefined, from: NodeId, to: NodeId): boolean {
  if (partition === undefined || partition.side.has(from) === partition.side.has(to)) return false;
  return !partition.oneWay || partition.side.has(from);
}

/**
 * Returns a function that decides whether a sync fails. It uses a separate random stream, so that enabling this fault
 * does not change a run until a sync fails.
 */
export function syncFailureInjector(seed: number, faults: Faults): () => boolean {
  const random = seededRandom(2 ** 53 - 1 - seed);
  const rate = random.bernoulli(256) ? 16 << random.below(4) : 0;
  return () => faults.has('failed-sync') && random.bernoulli(rate);
}
