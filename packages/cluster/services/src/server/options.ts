import type { LogOptions } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import {
  checkOptions,
  formatValue,
  namesOf,
  rejectUnknownOptions,
  requireOptions,
} from '@synod/runtime/internal';
import type { Divergence } from '../protocol/status.js';
import { checkLimit } from './client-limits.js';
import type { Gauges } from './metrics.js';

/** A member's options. They include all log options that `replicate` does not set itself. */
export interface ReplicateOptions
  extends Omit<
    LogOptions,
    'snapshot' | 'snapshotAside' | 'snapshotOnStop' | 'onRequest' | 'onLeader' | 'quarantined' | 'metrics'
  > {
  /** The version of the program. `status()` reports it, which shows the progress of a rolling upgrade. */
  readonly program?: string;
  /**
   * The command timeout in milliseconds. When it expires, a command that was already sent fails with `outcome-unknown`
   * (default 30000). It also limits how long a read, or a remote client's command, waits for this member to catch up.
   */
  readonly timeout?: number;
  /** The `HOST:PORT` of the HTTP server for health, readiness and metrics (default: none). */
  readonly http?: string;
  /** Returns application-defined gauges for the metrics: `{ bytes: 7 }` becomes `synod_state_bytes`. */
  readonly gauges?: () => Gauges;
  /**
   * Enables the determinism check (default: true unless `NODE_ENV` is `production`). Each command is replayed on a
   * shadow instance from `create` and must return the same result. The shadow is periodically restored from a snapshot.
   * The check takes twice the time and three times the memory, and stops once the state exceeds 16 MiB.
   */
  readonly check?: boolean;
  /**
   * If true, the member stops when `apply` throws anything but a `CommandRejectedError`, or when `ended` throws, so that
   * no client sees half a command. If false, such an exception rejects the command, whatever it has already changed. By
   * default, only a failed memory allocation stops the member. The key-value store always stops after its own faults.
   */
  readonly stopOnError?: boolean;
  /**
   * The interval between consistency checks, in milliseconds (default 1000, or 10000 without `checkReplay`). Members
   * compare checksums of their command results, unless no command has run since the last check. They compare checksums
   * of their entire state at 60 times this interval (default: ten minutes).
   */
  readonly compareEvery?: number;
  /** Whether `stop` takes a snapshot, so that code with other rules leaves the earlier commands alone (default true). */
  readonly snapshotOnStop?: boolean;
  /**
   * Overrides how the member gets its state. `log` rolls a deployment back: it replays the commands from before it, and
   * ignores later snapshots and recorded results. An index does so from the last kept snapshot up to that index. Set
   * these for one start. `snapshot` accepts the latest snapshot without a replay, even if `restore` drops its data.
   */
  readonly startFrom?: 'log' | 'snapshot' | number | undefined;
  /**
   * Whether the member stops with `replay-mismatch` if replayed commands give other results than it recorded before its
   * restart (default true). With false, it accepts the new results and the state that comes with them.
   */
  readonly checkReplay?: boolean;
  /** How long the last sequence number of an ended session is retained, in milliseconds (default: one hour). */
  readonly sessionRetentionMs?: number;
  /** The maximum number of watches that clients have open on this member (default 200000). */
  readonly maxWatches?: number | undefined;
}

/** The log's `snapshotOnStop` is a function. */
type SharedName = Exclude<keyof ReplicateOptions & keyof LogOptions, 'snapshotOnStop'>;

/** The options that are passed to the log, and those that only `replicate` has. */
const logOptionNames = namesOf<Pick<ReplicateOptions, SharedName>>()(
  'id members cluster data snapshotEvery unread reserve maxCommandBytes listen tls insecure trace rotatingTrace transport tick timing limits log',
);
const serviceOptionNames = namesOf<Omit<ReplicateOptions, SharedName>>()(
  'program timeout http gauges check stopOnError compareEvery snapshotOnStop startFrom checkReplay sessionRetentionMs maxWatches',
);

/** Validates the options and extracts the log options. @throws RuntimeError `unknown-option` or `bad-option` */
export function toLogOptions(options: ReplicateOptions): LogOptions {
  requireOptions(options, 'replicate');
  rejectUnknownOptions(options, { ...logOptionNames, ...serviceOptionNames }, 'replicate');
  const { snapshotOnStop, checkReplay } = options;
  checkOptions(
    { snapshotOnStop, checkReplay },
    { snapshotOnStop: 'boolean', checkReplay: 'boolean' },
    'replicate',
  );
  const { startFrom = 0 } = options;
  if (startFrom !== 'log' && startFrom !== 'snapshot' && !(Number.isSafeInteger(startFrom) && startFrom >= 0))
    throw new RuntimeError(
      'bad-option',
      `"startFrom" must be "log", "snapshot" or an index, got ${formatValue(startFrom)}.`,
    );
  if (options.maxWatches !== undefined) checkLimit('maxWatches', options.maxWatches, 10_000_000);
  return Object.fromEntries(
    Object.entries(options).filter(([name]) => !Object.hasOwn(serviceOptionNames, name)),
  ) as unknown as LogOptions;
}

/** The events of a member, with their listener arguments. */
export interface ServiceEvents {
  /** The leader has changed. `leader` is undefined if this member knows of no leader. */
  leader: [leader: string | undefined];
  /** A session was closed by its client, or has expired. */
  ended: [session: number];
  /** Replicas have diverged, or have returned different results. */
  different: [divergence: Divergence];
}
