import { crc32 } from 'node:zlib';
import { type LogStatus, type ReplicatedLog, throttleChunks } from '@synod/log';
import { decodeEntryOf, type Entry, encodeEntry } from '../protocol/entry.js';
import {
  type ConsistencyCheck,
  createConsistencyCheck,
  maxEntriesBetweenChecks,
} from '../state/consistency-check.js';
import { createLeaseExpiry, type LeaseExpiry } from '../state/lease-expiry.js';
import { restoreMachine, type SessionStateMachine } from '../state/machine.js';
import { deriveTimeouts } from './election-timing.js';
import type { EventReporter } from './event-reporter.js';
import type { LeaseRecorder } from './lease-recorder.js';
import type { ReplicateOptions } from './options.js';
import type { Service } from './service.js';
import type { TraceRecords } from './trace-records.js';

export interface ApplyLoopOptions {
  readonly state: SessionStateMachine;
  readonly log: ReplicatedLog;
  readonly reporter: EventReporter;
  readonly send: Service['send'];
  readonly options: ReplicateOptions;
  readonly leaseRecorder?: LeaseRecorder | undefined;
  /** Undefined if tracing is off. */
  readonly trace?: TraceRecords | undefined;
  readonly onStateDigest?: (index: number, digest: number) => void;
  /** Called after each restore, before the next entry is applied. */
  readonly onRestored?: () => Promise<void>;
}

/** The loop that applies the log to the state machine. */
export interface ApplyLoop {
  stop(): Promise<void>;
  /** Rejects if the log fails or an entry cannot be applied. */
  readonly stopped: Promise<void>;
}

const tickMs = 100;

/**
 * Every 60th consistency check also compares state digests; while a trace is recorded, every check does. State digests
 * are computed less often if they would otherwise take more than 1/1000 of the elapsed time.
 */
const checksPerStateDigest = 60;
const stateDigestCostFactor = 1000;

/** Applies the log and runs the periodic tasks. If an entry or snapshot cannot be applied, the member stops. */
export function startApplyLoop(context: ApplyLoopOptions): ApplyLoop {
  const { state, log, send, options } = context;
  const { sessionRetentionMs } = options;
  const propose = (entry: Entry): Promise<unknown> => send(encodeEntry(entry));
  const check = scheduleConsistencyChecks(context, propose);
  /** Refreshed once per tick, because `log.status()` costs more than applying a small command. */
  let status = log.status();
  const leases = createLeaseExpiry({
    sessions: state.sessions,
    ended: state.ended,
    isLeading: () => status.role === 'leading',
    hasLeader: () => status.leader !== undefined,
    election: () => `${status.configuration} ${status.ballot} ${status.leader}`,
    snapshot: () => status.snapshot,
    graceMs: () => deriveTimeouts(status).leaseGraceMs,
    propose,
    tickMs,
    ...(sessionRetentionMs !== undefined && { endedRetentionMs: sessionRetentionMs }),
  });
  state.timeToLive = (session) => leases.remainingMs(session);
  let isProposing = false;
  /** Low-disk mode is switched on and off by a log entry, because all members must reject the same commands. */
  const updateLowDiskMode = (): void => {
    const { role, short: isLowDisk = false, ledger: formatVersion = 1 } = status;
    if (role !== 'leading' || isLowDisk === state.isLowDisk || isProposing) return;
    // Earlier versions ignore the entry. That is harmless only if the entry turns the mode off.
    if (isLowDisk && formatVersion < 2) return;
    isProposing = true;
    void propose({ type: 'low-disk', isLowDisk }).finally(() => {
      isProposing = false;
    });
  };
  const timer = setInterval(() => {
    status = log.status();
    leases.tick();
    updateLowDiskMode();
    check.tick(status);
  }, tickMs).unref();

  let failure: { readonly error: unknown } | undefined;
  const applying = applyAll(context, check, leases).catch((error: unknown) => {
    failure = { error };
    return log.stop().catch(() => {});
  });
  const end = async (): Promise<void> => {
    try {
      await log.stopped;
      await applying;
    } finally {
      clearInterval(timer);
    }
    if (failure !== undefined) throw failure.error;
  };
  const stopped = end();
  stopped.catch(() => {});
  return {
    async stop() {
      await log.stop();
      await applying;
    },
    stopped,
  };
}

async function applyAll(
  { state, log, onRestored, leaseRecorder }: ApplyLoopOptions,
  check: ConsistencyCheck,
  leases: LeaseExpiry,
): Promise<void> {
  for await (const entry of log.entries({ skipped: (count) => skip(state, check, count) })) {
    if (entry.type === 'command') {
      const { isUpgraded } = state;
      const recordExpiry = leaseRecorder?.beforeApply(entry.index, entry.command);
      try {
        state.apply(entry.index, entry.command);
      } catch (error) {
        // Stop before leaving the loop, which would count the entry as applied.
        await log.stop().catch(() => {});
        throw error;
      }
      // Take a snapshot right after an upgrade entry. Earlier versions reject that snapshot, which stops them from
      // replaying later commands with different results.
      if (state.isUpgraded !== isUpgraded) log.takeSnapshot();
      recordExpiry?.();
      const checkpoint = decodeEntryOf('lease-checkpoint', entry.command);
      if (checkpoint !== undefined) leases.onCheckpoint(checkpoint);
      check.onApplied(entry.index, state.digest, entry.command);
    } else {
      await restoreMachine(state, entry.chunks, entry.index);
      check.restart(entry.index, state.digest);
      await onRestored?.();
    }
  }
}

/**
 * Advances the applied index and the application's counters, such as revisions, after a forced recovery from one
 * surviving member (`synod member force`).
 */
function skip(state: SessionStateMachine, check: ConsistencyCheck, count: number): void {
  state.skip(count, 'force');
  check.restart(state.index ?? 0, state.digest);
}

/** Creates the consistency check. Call `tick` every `tickMs`: on the leader, it starts a check when one is due. */
function scheduleConsistencyChecks(
  { state, log, reporter, options, onStateDigest }: ApplyLoopOptions,
  propose: (entry: Entry) => Promise<unknown>,
): ConsistencyCheck & { readonly tick: (status: LogStatus) => void } {
  const { id, compareEvery = 10_000 } = options;
  const minStateDigestIntervalMs =
    (options.rotatingTrace === undefined ? checksPerStateDigest : 1) * compareEvery;
  /** How long the last state digest took to compute. */
  let stateDigestMs = 0;
  /** The time since the last comparison of command results, and the time since the last comparison of the full state. */
  let elapsedMs = { results: 0, state: 0 };
  let { digest } = state;
  let lastStatus = log.status();
  /** The applied index when this member last started a check. */
  let checkedAt = lastStatus.applied;
  const check = createConsistencyCheck({
    id,
    members: () => Object.keys(log.status().members ?? {}).toSorted(),
    propose: (entry) => void propose(entry),
    async stateDigest() {
      const startedAt = performance.now();
      const { index = 0 } = state;
      const checksum = await computeDigest(state.snapshot());
      onStateDigest?.(index, checksum);
      stateDigestMs = performance.now() - startedAt;
      return checksum;
    },
    onDivergence: reporter.onDivergence,
  });
  const handleReconfiguration = (status: LogStatus): void => {
    const previous = lastStatus;
    lastStatus = status;
    if (lastStatus.configuration === previous.configuration) return;
    check.reset();
    const wasReplaced = (member: string): boolean =>
      lastStatus.members?.[member]?.disk !== previous.members?.[member]?.disk;
    if (reporter.divergence?.members.every(wasReplaced) === true) reporter.divergence = undefined;
  };
  return {
    ...check,
    tick(status) {
      handleReconfiguration(status);
      elapsedMs = { results: elapsedMs.results + tickMs, state: elapsedMs.state + tickMs };
      const isDue =
        elapsedMs.results >= compareEvery || status.applied - checkedAt >= maxEntriesBetweenChecks;
      if (!isDue || status.role !== 'leading' || digest === state.digest) return;
      digest = state.digest;
      checkedAt = status.applied;
      const isStateDue =
        elapsedMs.state >= Math.max(minStateDigestIntervalMs, stateDigestCostFactor * stateDigestMs);
      elapsedMs = { results: 0, state: isStateDue ? 0 : elapsedMs.state };
      void propose({ type: 'compare', state: isStateDue });
    },
  };
}

async function computeDigest(chunks: AsyncIterable<Uint8Array | string>): Promise<number> {
  let digest = 0;
  for await (const chunk of throttleChunks(chunks, { areCopied: true })) digest = crc32(chunk, digest);
  return digest;
}
