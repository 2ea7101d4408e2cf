import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { ReplicatedLog } from '@synod/log';
import type { LogMetrics } from '@synod/log/internal';
import type { NodeLog } from '@synod/runtime';
import { diskSpaceOf } from '@synod/runtime/internal';
import type { DiskSpace, HealthWarning, MemberHealth } from '../protocol/status.js';
import { skipWhileRunning } from '../util/async.js';

export interface HealthMonitorOptions {
  readonly id: string;
  readonly program?: string;
  readonly data?: unknown;
  readonly log?: NodeLog;
}

/** Monitors a member, and logs persistent problems: a slow disk and replication lag. */
export interface HealthMonitor {
  readonly health: () => MemberHealth;
  /** Wraps the replicated log's metrics, so that the monitor sees sync durations too. */
  readonly wrapMetrics: (metrics: LogMetrics | undefined) => LogMetrics;
  readonly onLeaderChange: () => void;
  /** Updates `space` now. */
  readonly measureSpace: () => Promise<void>;
  /** Starts the periodic checks, which run until the replicated log stops. */
  start(log: MonitoredLog): void;
}

type MonitoredLog = Pick<ReplicatedLog, 'barrier' | 'status' | 'stopped'>;

const checkIntervalMs = 5000;

/** The results of the latest checks. */
interface HealthState {
  leaderChangedAt?: number;
  lag: number | undefined;
  space: DiskSpace | undefined;
  readonly warnings: Set<HealthWarning>;
}

export function monitorHealth(options: HealthMonitorOptions): HealthMonitor {
  const { program, data } = options;
  const state: HealthState = { lag: undefined, space: undefined, warnings: new Set() };
  const disk = createSlowDiskDetector();
  const measureSpace = async (): Promise<void> => {
    state.space = typeof data === 'string' ? await readDiskSpace(data) : undefined;
  };
  return {
    measureSpace,
    health() {
      const { leaderChangedAt, lag, space, warnings } = state;
      return {
        ...(program !== undefined && { program }),
        ...(leaderChangedAt !== undefined && { since: leaderChangedAt }),
        ...(lag !== undefined && { behind: lag }),
        ...(space && { space }),
        ...(warnings.size > 0 && { troubles: [...warnings] }),
      };
    },
    wrapMetrics: (metrics) => ({
      connections: () => {},
      snapshot: () => {},
      ...metrics,
      synced(seconds) {
        disk.synced(seconds);
        metrics?.synced(seconds);
      },
    }),
    onLeaderChange() {
      state.leaderChangedAt = Date.now();
    },
    start(member) {
      const checkSpace = skipWhileRunning(measureSpace);
      const checkLag = skipWhileRunning(createLagCheck(options, state, member));
      const check = (): void => {
        reportChange(options, state, 'disk-slow', disk.check());
        checkSpace();
        checkLag();
      };
      const timer = setInterval(check, checkIntervalMs).unref();
      const stop = (): void => clearInterval(timer);
      member.stopped.then(stop, stop);
      check();
    },
  };
}

/** Returns a function that measures how far the member is behind the leader. */
function createLagCheck(
  options: HealthMonitorOptions,
  state: HealthState,
  member: MonitoredLog,
): () => Promise<void> {
  const detect = createLagDetector();
  return async () => {
    // The lag is unknown until the leader responds.
    state.lag = undefined;
    // A paused member receives no updates. If its application is too slow, it is certainly behind; if its disk is full,
    // it may not be.
    const { paused, full: isDiskFull } = member.status();
    const isPaused = paused === true && isDiskFull !== true;
    const readIndex = isPaused ? undefined : await member.barrier().catch(() => undefined);
    const { applied } = member.status();
    if (readIndex !== undefined) state.lag = Math.max(0, readIndex - applied);
    const leaderIndex = isPaused ? applied + 1 : readIndex;
    reportChange(options, state, 'far-behind', detect({ leaderIndex, applied, now: performance.now() }));
  };
}

/** Logs a message when a warning is raised or cleared. */
function reportChange(
  { id, log }: HealthMonitorOptions,
  { warnings }: HealthState,
  warning: HealthWarning,
  change: WarningChange,
): void {
  if (change === undefined) return;
  const hasEnded = change === 'cleared';
  if (hasEnded) warnings.delete(warning);
  else warnings.add(warning);
  const message = warningMessages[warning][change](id);
  log?.({
    level: hasEnded ? 'info' : 'warn',
    event: hasEnded ? `${warning}-over` : warning,
    fields: {},
    message,
  });
}

const warningMessages: Readonly<
  Record<HealthWarning, Readonly<Record<'raised' | 'cleared', (id: string) => string>>>
> = {
  'disk-slow': {
    raised: (id) => `${id} has a slow disk: syncs often take longer than 0.1 s`,
    cleared: (id) => `${id}'s disk latency is back to normal`,
  },
  'far-behind': {
    raised: (id) => `${id} is lagging more than 10 s behind the leader`,
    cleared: (id) => `${id} has caught up with the leader`,
  },
};

/** Returns undefined if the disk space cannot be determined. */
async function readDiskSpace(dir: string): Promise<DiskSpace | undefined> {
  try {
    return { ...(await diskSpaceOf(dir)), data: await directorySize(dir) };
  } catch {
    return undefined;
  }
}

async function directorySize(dir: string): Promise<number> {
  const files = (await readdir(dir, { recursive: true, withFileTypes: true })).filter((entry) =>
    entry.isFile(),
  );
  const sizes = await Promise.all(
    files.map(async ({ parentPath, name }) => {
      // The replicated log may have removed the file meanwhile.
      const { size } = await stat(join(parentPath, name)).catch(() => ({ size: 0 }));
      return size;
    }),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** Whether a warning was raised or cleared. Undefined if nothing has changed. */
export type WarningChange = 'raised' | 'cleared' | undefined;

/** A sync that takes longer than this counts as slow, because it delays commands. */
const slowSyncSeconds = 0.1;
/**
 * A disk is slow if at least this many syncs in the window are slow, and they make up at least half of its syncs. A
 * single slow sync is not enough, because a process pause can cause it.
 */
const minSyncs = 5;
/** The length of the sliding window, in checks. */
const windowChecks = 6;

/** Detects a slow disk from the duration of its syncs. */
export interface SlowDiskDetector {
  synced(seconds: number): void;
  /** Call it periodically. */
  check(): WarningChange;
}

export function createSlowDiskDetector(): SlowDiskDetector {
  let latest = { total: 0, slow: 0 };
  let samples: readonly { readonly total: number; readonly slow: number }[] = [];
  let isSlow = false;
  return {
    synced(seconds) {
      latest = { total: latest.total + 1, slow: latest.slow + (seconds > slowSyncSeconds ? 1 : 0) };
    },
    check() {
      samples = [latest, ...samples].slice(0, windowChecks);
      latest = { total: 0, slow: 0 };
      const total = samples.reduce((sum, sample) => sum + sample.total, 0);
      const slowCount = samples.reduce((sum, sample) => sum + sample.slow, 0);
      const wasSlow = isSlow;
      if (slowCount >= minSyncs && 2 * slowCount >= total) isSlow = true;
      // Clear the warning only if there are enough syncs to show a recovery.
      else if (total >= minSyncs && 10 * slowCount <= total) isSlow = false;
      if (isSlow === wasSlow) return undefined;
      return isSlow ? 'raised' : 'cleared';
    },
  };
}

/** A member is lagging if it has not applied a command this long after the command was acknowledged. */
const maxLagMs = 10_000;

/** A member's position at one check. */
export interface LagSample {
  /** The index of the last command that may have been acknowledged; undefined if unknown. */
  readonly leaderIndex: number | undefined;
  /** The index of the last applied command. */
  readonly applied: number;
  /** The time in milliseconds. */
  readonly now: number;
}

/**
 * Measures replication lag as the time that a member takes to reach an earlier commit index of the leader. A lag
 * measured in commands would depend on the load.
 */
export function createLagDetector(): (sample: LagSample) => WarningChange {
  let target: { readonly index: number; readonly since: number } | undefined;
  let isLagging = false;
  return ({ leaderIndex, applied, now }) => {
    const wasLagging = isLagging;
    const isCaughtUp = leaderIndex !== undefined && applied >= leaderIndex;
    if (target !== undefined && applied >= target.index) {
      if (now - target.since < maxLagMs) isLagging = false;
      target = undefined;
    }
    if (isCaughtUp) isLagging = false;
    else if (leaderIndex !== undefined) target ??= { index: leaderIndex, since: now };
    if (target !== undefined && now - target.since >= maxLagMs) isLagging = true;
    if (isLagging === wasLagging) return undefined;
    return isLagging ? 'raised' : 'cleared';
  };
}
