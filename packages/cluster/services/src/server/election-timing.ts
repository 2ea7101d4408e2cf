import type { LogOptions, LogStatus } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import { formatValue } from '@synod/runtime/internal';

/** Failure detection settings, in milliseconds. Use the same values on all members. */
export interface ElectionSettings {
  /** The interval between the leader's heartbeats: 50 to 2000, rounded down to a multiple of 50 (default 50). */
  readonly heartbeatIntervalMs?: number | undefined;
  /**
   * The election timeout. A follower that receives no heartbeat starts an election after a random delay of one to two
   * timeouts. The value ranges from five heartbeat intervals to 50000, and is rounded up to a multiple of 50 (default:
   * six heartbeat intervals, which is 300 at the default interval).
   */
  readonly electionTimeoutMs?: number | undefined;
}

/** The tick stays fixed, because it also paces retransmissions, snapshot transfers and version announcements. */
const tickMs = 50;
const heartbeatsPerTimeout = { default: 6, min: 5 };
const maxHeartbeatIntervalMs = 2000;
const maxElectionTimeoutMs = 50_000;

/** Converts the settings to log options. @throws RuntimeError `bad-option` */
export function electionOptions({
  heartbeatIntervalMs = tickMs,
  electionTimeoutMs = heartbeatsPerTimeout.default * heartbeatIntervalMs,
}: ElectionSettings): Required<Pick<LogOptions, 'tick' | 'timing'>> {
  checkRange('heartbeatIntervalMs', heartbeatIntervalMs, tickMs, maxHeartbeatIntervalMs);
  const min = heartbeatsPerTimeout.min * heartbeatIntervalMs;
  checkRange(
    'electionTimeoutMs',
    electionTimeoutMs,
    min,
    maxElectionTimeoutMs,
    ' (five heartbeat intervals)',
  );
  const heartbeat = Math.floor(heartbeatIntervalMs / tickMs);
  const electionTicks = Math.ceil(electionTimeoutMs / tickMs);
  return {
    tick: tickMs,
    timing: {
      heartbeat,
      electionTimeout: { min: electionTicks, max: 2 * electionTicks },
      startup: Math.min(electionTicks, heartbeatsPerTimeout.default * heartbeat),
      // Requests must outlast a failover. With the default election timeout, this is the log's default of 100 ticks.
      requestTimeout: 88 + 2 * electionTicks,
    },
  };
}

function checkRange(name: string, value: number, min: number, max: number, minNote: string = ''): void {
  if (Number.isInteger(value) && value >= min && value <= max) return;
  const range = `an integer from ${min}${minNote} to ${max}`;
  throw new RuntimeError('bad-option', `${name} must be ${range}, got ${formatValue(value)}.`);
}

/** Timeouts that must be long enough to cover an election. */
export interface Timeouts {
  /** A request on the etcd port fails after this long. */
  readonly requestMs: number;
  /** A health check waits this long for a linearizable read. */
  readonly healthCheckMs: number;
  /** A member that has had no leader for this long closes the streams that require a leader. */
  readonly leaderlessMs: number;
  /** A member that has just started waits this long for a leader before it serves its local state. */
  readonly startupMs: number;
  readonly minLeaseTtlMs: number;
  /** The grace period of leases after an election. It covers the detection of a failed leader, and a reconnection. */
  readonly leaseGraceMs: number;
}

/** Derives a member's timeouts, using etcd's formulas where they exist. Each timeout has a fixed minimum. */
export function deriveTimeouts({
  heartbeatIntervalMs = 0,
  electionTimeoutMs = 0,
}: Pick<LogStatus, 'heartbeatIntervalMs' | 'electionTimeoutMs'>): Timeouts {
  return {
    requestMs: Math.max(7000, 5000 + 2 * electionTimeoutMs),
    healthCheckMs: Math.max(1000, electionTimeoutMs),
    leaderlessMs: Math.max(1000, 3 * electionTimeoutMs),
    startupMs: Math.max(1000, Math.min(3 * electionTimeoutMs, 20 * heartbeatIntervalMs)),
    minLeaseTtlMs: Math.max(2000, 1.5 * electionTimeoutMs),
    leaseGraceMs: Math.max(3000, 2000 + 2 * electionTimeoutMs),
  };
}
