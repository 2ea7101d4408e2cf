import { resolveTiming } from '@synod/replica/internal';
import type { LogOptions } from './options.js';

/** The timing options of a member, with their defaults. */
export interface LogTiming {
  readonly tickMs: number;
  readonly heartbeatIntervalMs: number;
  /** The minimum of the randomized election timeout. */
  readonly electionTimeoutMs: number;
  /** A leader considers a member reachable if it has replied within this many ticks. */
  readonly reachableTicks: number;
}

export function timingOf({ tick = 50, timing }: Pick<LogOptions, 'tick' | 'timing'>): LogTiming {
  const { heartbeat, electionTimeout } = resolveTiming(timing);
  return {
    tickMs: tick,
    heartbeatIntervalMs: heartbeat * tick,
    electionTimeoutMs: electionTimeout.min * tick,
    reachableTicks: heartbeat + 3,
  };
}
