import type { LogMessage } from '@synod/replica';
import type { ReplicaLimits } from '@synod/replica/internal';
import { drawFaultRates, type FaultRates, type Faults } from '../simulation/fault-rates.js';
import type { Random } from '../simulation/random.js';
import type { ReplicaTiming } from './timing.js';

/** The tick interval in production. */
export const productionTickMs = 50;

/** The fault rates of one run, and the timing and limits of its replicas. */
export interface LogFaultRates extends FaultRates {
  readonly timing: ReplicaTiming;
  readonly limits: Partial<ReplicaLimits>;
  /** The mean tick interval while faults are injected. */
  readonly tickMs: number;
  /** The number of times that clients submit commands. */
  readonly submissions: number;
  /** The number of snapshots to take. */
  readonly snapshots: number;
  /** The number of process pauses to inject. */
  readonly pauses: number;
}

const messageTypes: readonly (LogMessage['type'] | 'state')[] = [
  '1a',
  '1b',
  '2a',
  '2b',
  'rejected',
  'heartbeat',
  'alive', // heartbeat response
  'ask', // pre-vote request
  'consent', // pre-vote response
  'fetch',
  'chosen',
  'request',
  'answer', // response to a forwarded request
  'state', // snapshot transfer
];

/** Draws the parameters of a run at random. Rates, including the arguments of `bernoulli`, are out of 1024. */
export function drawLogFaultRates(random: Random, faults: Faults, nodes: number): LogFaultRates {
  const rates = drawFaultRates(random, faults, nodes, false, messageTypes);
  const { isChaotic, latencyMs, timerSlowdown } = rates;
  const tickMs = (isChaotic ? latencyMs : productionTickMs) * 2 ** timerSlowdown;
  const minTimeout = 3 + random.below(4);
  // Usually cap the loss rates. With so many message types, most runs would otherwise lose nearly all messages of some
  // type and execute almost nothing.
  const maxLossRate = random.bernoulli(768) ? 64 : 1024;
  const loss = Object.entries(rates.loss).map(([type, rate]) => [type, Math.min(rate, maxLossRate)] as const);
  return {
    ...rates,
    loss: Object.fromEntries(loss),
    tickMs,
    timing: {
      heartbeat: 1 + random.below(2),
      patience: { least: minTimeout, most: minTimeout + 2 + random.below(6) }, // election timeout
      resend: 2 + random.below(3),
      outcome: 20 + random.below(80), // request timeout
    },
    limits: {
      inFlight: 1 << random.below(4),
      batchBytes: 4 << random.below(6),
      waitingBytes: random.bernoulli(128) ? 64 : 65_536,
      kept: random.bernoulli(512) ? 0 : random.below(12), // batches retained after a snapshot
      keptBytes: random.bernoulli(256) ? 128 : 65_536,
      behindBytes: random.bernoulli(256) ? 256 : 65_536, // backlog limit
    },
    faultsEndMs: faults.size === 0 ? 0 : tickMs * (20 + random.below(300)),
    submissions: 1 << random.below(7),
    snapshots: random.below(1 << random.below(7)),
    pauses: faults.has('skew') && random.bernoulli(384) ? 1 + random.below(3) : 0,
    hangs: {
      rate: faults.has('slow-disk') && random.bernoulli(256) ? 8 << random.below(4) : 0,
      unitMs: tickMs,
    },
  };
}
