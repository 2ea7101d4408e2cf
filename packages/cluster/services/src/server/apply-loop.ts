import type { ReplicatedLog } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import { type Entry, encodeEntry } from '../protocol/entry.js';
import { createLeaseExpiry, type LeaseExpiry } from '../state/lease-expiry.js';
import { restoreMachine, type SessionStateMachine } from '../state/machine.js';
import { ReplayCheck } from '../state/replay-check.js';
import { createCheckDecoder } from '../state/reports.js';
import { startInterval } from '../state/result-digest.js';
import type { ConsistencySchedule } from './consistency-schedule.js';
import { deriveTimeouts } from './election-timing.js';
import type { LeaseRecorder } from './lease-recorder.js';
import type { ReplicateOptions } from './options.js';
import type { Quarantine } from './quarantine.js';
import type { Service } from './service.js';
import type { Confirmation } from './startup/confirmation.js';
import type { Startup } from './startup/startup.js';
import type { TraceRecords } from './trace-records.js';
import type { VersionSupport } from './version-support.js';

export interface ApplyLoopOptions {
  readonly state: SessionStateMachine;
  readonly log: ReplicatedLog;
  readonly quarantine: Quarantine;
  readonly consistency: ConsistencySchedule;
  readonly versions: VersionSupport;
  readonly send: Service['send'];
  readonly options: ReplicateOptions;
  readonly leaseRecorder?: LeaseRecorder | undefined;
  /** Undefined if tracing is off. */
  readonly trace?: TraceRecords | undefined;
  /** Undefined if the member keeps no recovery point. */
  readonly startup?: Startup | undefined;
  readonly confirmation?: Confirmation | undefined;
  /** Called after each restore, before the next entry is applied. */
  readonly onRestored?: () => Promise<void>;
}

/** The loop that applies the log to the state machine. */
export interface ApplyLoop {
  /** Whether a stop should take a snapshot. A state in doubt gets none, so that a replay with the previous code can repair it. */
  wantsFinalSnapshot(readIndex?: number): boolean;
  readonly onLeaderChange: () => void;
  stop(): Promise<void>;
  /** Rejects if the log fails or an entry cannot be applied. */
  readonly stopped: Promise<void>;
}

const tickMs = 100;

/** Applies the log and runs the periodic tasks. If an entry or snapshot cannot be applied, the member stops. */
export function startApplyLoop(context: ApplyLoopOptions): ApplyLoop {
  const { state, log, send, options, quarantine, consistency } = context;
  const { sessionRetentionMs } = options;
  const propose = (entry: Entry): Promise<unknown> => send(encodeEntry(entry));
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
    consistency.tick(status, tickMs);
    quarantine.tick(tickMs);
    if (!consistency.hasReplayed) return;
    context.startup?.onCaughtUp(log);
    if (quarantine.isActive || quarantine.isDisputed) return;
    void context.confirmation?.refresh(log, () => propose({ type: 'forget', sessions: [] }));
  }, tickMs).unref();

  let failure: { readonly error: unknown } | undefined;
  const applying = applyAll(context, leases).catch((error: unknown) => {
    // A stop may close the recovery point while a snapshot is being examined.
    if (!(error instanceof RuntimeError && error.code === 'closed')) failure = { error };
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
    wantsFinalSnapshot: (readIndex) => wantsFinalSnapshot(context, readIndex),
    onLeaderChange: () => queueMicrotask(() => void consistency.findEndOfReplay()),
    async stop() {
      await log.stop();
      await applying;
    },
    stopped,
  };
}

function wantsFinalSnapshot(
  { options, state, consistency, quarantine }: ApplyLoopOptions,
  readIndex?: number,
): boolean {
  if (options.snapshotOnStop === false || options.data === undefined || state.index === undefined)
    return false;
  if (readIndex !== undefined) consistency.onReadIndex(readIndex);
  // A member votes before it knows that it has caught up, so it must find that out while it stops.
  return (
    (readIndex === undefined || consistency.hasReplayed) && !quarantine.isActive && !quarantine.isDisputed
  );
}

async function applyAll(context: ApplyLoopOptions, leases: LeaseExpiry): Promise<void> {
  const { state, log, quarantine, onRestored, consistency, startup } = context;
  const apply = createEntryHandler(context, leases);
  const after = await start(context);
  // The members then compare their states, until a majority has this one.
  if (startup?.isRebuilt === true) consistency.check.doubtfulIndex = after + 1;
  for await (const entry of log.entries({ after, skipped: (count) => skip(context, count) })) {
    if (entry.type === 'command') {
      try {
        const rehearsal = context.versions.beforeApply(
          entry.index,
          entry.command,
          consistency.check.freshAfter,
        );
        if (rehearsal !== undefined) await rehearsal;
        apply(entry.index, entry.command);
      } catch (error) {
        state.abandon(error);
        // Stop before leaving the loop, which would count the entry as applied.
        await log.stop().catch(() => {});
        throw error;
      }
    } else {
      await restoreMachine(state, entry.chunks, entry.index, (stored) => {
        quarantine.onRestore(stored, entry.index);
        context.confirmation?.onReceived(stored);
      });
      await startup?.checkReceived(entry.index);
      consistency.check.restart(entry.index, state);
      await onRestored?.();
    }
  }
}

/** @returns the number of entries that the state then includes */
async function start(context: ApplyLoopOptions): Promise<number> {
  const { startup, state, log, quarantine, consistency, confirmation, onRestored } = context;
  if (startup === undefined) return 0;
  return startup.run(log, async (stored, index) => {
    quarantine.onRestore(stored, index);
    consistency.check.restart(index, state);
    await confirmation?.onStarted(quarantine.self);
    await onRestored?.();
  });
}

/** Returns a function that applies an entry, and throws if the member must stop. */
function createEntryHandler(
  { state, log, quarantine, consistency, leaseRecorder, options, startup }: ApplyLoopOptions,
  leases: LeaseExpiry,
): (index: number, bytes: Uint8Array) => void {
  const replay = new ReplayCheck(options.id, () => quarantine.record.quarantined.has(quarantine.self));
  const decodeCheckEntry = createCheckDecoder();
  return (index, bytes) => {
    const { version } = state;
    const recordExpiry = leaseRecorder?.beforeApply(index, bytes);
    state.apply(index, bytes);
    if (state.version !== version)
      options.log?.({ level: 'info', event: 'machine-version', fields: { index, version: state.version } });
    recordExpiry?.();
    const entry = decodeCheckEntry(bytes);
    if (entry?.type === 'lease-checkpoint') leases.onCheckpoint(entry);
    consistency.check.onApplied(index, entry, state);
    if (entry !== undefined && options.checkReplay !== false && startup?.isRollback !== true)
      replay.onApplied(index, entry, state);
    if (entry?.type === 'compare') startInterval(state);
    const error = replay.hasDoubt && index >= log.status().index ? replay.conclude() : undefined;
    quarantine.isWithheld = replay.hasDoubt;
    if (error !== undefined) throw error;
  };
}

/**
 * Advances the applied index and the application's counters, such as revisions, after a forced recovery from one
 * surviving member (`synod member force`).
 */
function skip({ state, consistency, quarantine }: ApplyLoopOptions, count: number): void {
  state.skip(count, 'force');
  consistency.check.restart(state.index ?? 0, state);
  quarantine.onForced();
}
