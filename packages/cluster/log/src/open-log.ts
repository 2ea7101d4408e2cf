import {
  createShutdown,
  namesOf,
  prepareDataDirectory,
  rejectExposedPort,
  rejectUnknownOptions,
} from '@synod/runtime/internal';
import { ApplyStream, type EntriesOptions, type LogEntry } from './apply/stream.js';
import { bytesOf } from './bytes.js';
import { handleClientRequest } from './client/handle-request.js';
import { applicationRequestTag } from './client/wire.js';
import type { Configuration, ConfigurationStart, MemberChange } from './configuration/configuration.js';
import { waitToJoin } from './configuration/join.js';
import { openReconfigurableLog, type ReconfigurableLog } from './configuration/reconfigurable-log.js';
import { barrierError, lengthError, outcomeError } from './errors.js';
import { memoryLogDisk } from './memory-store.js';
import { checkLogOptions, type LogOptions, parseMembers } from './options.js';
import type { ApplicationOptions, ServiceLogOptions } from './service-options.js';
import type { BallotPosition, LogStatus } from './status.js';
import { type MemberDisk, memoryMemberDisk, openMemberDisk } from './storage/member-disk.js';
import { logTraceGap, warnOfTraceGap } from './trace/segment-writer.js';
import { startTraceQueue } from './trace/writer-process.js';
import { createTcpTransport, suppressExpectedMismatches } from './transport.js';

/** One member of a replicated log. */
export interface ReplicatedLog {
  /**
   * Proposes a command for all members to execute.
   *
   * @returns its index among all commands, starting at 1
   * @throws LogError `not-executed` if it will never be executed, or `outcome-unknown`
   */
  propose(command: Uint8Array | string): Promise<number>;
  /**
   * Returns the read index for a linearizable read (Raft's ReadIndex). Once the application has applied that index, its
   * state reflects every write acknowledged before the call.
   *
   * @throws LogError if no quorum confirmed the leader; it is safe to retry
   */
  barrier(): Promise<number>;
  /**
   * Iterates over the log: its commands in order, and a snapshot in place of compacted commands. Apply each entry
   * before you request the next. There is one reader at a time, and each entry is delivered once.
   *
   * The iteration ends when the log stops. If the member fails, it throws the error.
   */
  entries(options?: EntriesOptions): AsyncIterableIterator<LogEntry>;
  /** Resolves when the application has applied the command at this index. */
  applied(index: number): Promise<void>;
  /**
   * Takes a snapshot now, even if none is due, for example before you copy the data directory.
   * `status().snapshot` shows when it is complete.
   */
  takeSnapshot(): void;
  status(): LogStatus;
  /** This member's current configuration and ballot, or undefined if it is not participating in consensus. Cheaper than `status`. */
  standing(): BallotPosition | undefined;
  /**
   * Changes the membership while the log stays available. Only the leader accepts this call.
   *
   * @returns the new configuration
   * @throws RuntimeError `members` if the change is rejected, or LogError as for `propose`
   */
  changeMembers(change: MemberChange): Promise<Configuration>;
  /**
   * Transfers leadership if this member is the leader. Resolves when there is a new leader, or after a timeout. This
   * member keeps running and forwards commands, so the application can drain its clients before it stops.
   *
   * @param to the transferee (default: the most up-to-date member)
   */
  transferLeadership(to?: string): Promise<void>;
  /** Shuts down gracefully: transfers leadership, finishes the work in progress, and closes everything. */
  stop(): Promise<void>;
  /** Resolves when the member has stopped. Rejects with the error if it failed. */
  readonly stopped: Promise<void>;
}

const entriesOptionNames = namesOf<EntriesOptions>()('after skipped');

const defaultMaxUnreadBytes = 67_108_864;

/**
 * Opens a log and connects to its other members. The options list the initial members; after a membership change, the
 * configuration on disk takes precedence. If the cluster already exists, a new node with an empty data directory waits
 * until it is added.
 *
 * @throws RuntimeError if the options, the data directory or the address cannot be used
 */
export async function openLog(options: LogOptions): Promise<ReplicatedLog> {
  checkLogOptions(options);
  return startLog(options);
}

/** Like `openLog`, for `replicate`. */
export async function openServiceLog(
  options: LogOptions,
  application: ApplicationOptions,
): Promise<ReplicatedLog> {
  checkLogOptions(options);
  return startLog({ ...options, ...application });
}

async function startLog(options: ServiceLogOptions): Promise<ReplicatedLog> {
  const { unread: maxUnreadBytes = defaultMaxUnreadBytes } = options;
  // Undefined while the node waits to be added.
  let replicatedLog: ReconfigurableLog | undefined;
  const log = suppressExpectedMismatches(
    options.log ?? warnOfTraceGap,
    () => replicatedLog?.status.configuration === 1,
  );
  const disk = openDisk(options);
  const stored = await disk.latest();
  const members = parseMembers(
    stored?.logStart === undefined ? options : { ...options, ...storedMembers(stored.logStart, options) },
  );
  const address = members.listen ?? members.addresses[options.id];
  if (options.transport === undefined && address !== undefined) await rejectExposedPort(address, options);
  // The warning names the member, so it comes after `parseMembers` has rejected a missing or unknown ID.
  warnIfNoStorage(options);
  if (typeof options.data === 'string') await prepareDataDirectory(options.data, log);
  const joined = stored === undefined ? await waitToJoin(options, disk, log) : undefined;
  const transport =
    joined?.transport ?? options.transport ?? createTcpTransport({ ...options, log }, members);
  if (transport.statistics !== undefined) options.metrics?.connections(transport.statistics);
  const applyStream = new ApplyStream(maxUnreadBytes, options.recoveryPoint);
  const traceQueue = options.rotatingTrace && (await startTraceQueue(options.rotatingTrace, options.id));
  const shutdown = createShutdown({
    idle: async () => replicatedLog?.idle(),
    async close(isFailure) {
      const reason = isFailure ? { error: failure } : undefined;
      try {
        await options.recoveryPoint?.close();
        await replicatedLog?.stop(reason);
      } finally {
        const error = await traceQueue?.close();
        if (error !== undefined) logTraceGap(log, error, 'The member stops without waiting for the disk.');
      }
      applyStream.end(reason);
    },
  });
  let failure: unknown;
  const fail = (error: unknown): void => {
    // During a shutdown, the error is reported when the log's storage is closed.
    if (shutdown.hasStarted) return;
    failure = error;
    shutdown.fail(error);
  };
  try {
    replicatedLog = await openReconfigurableLog({
      options,
      members,
      transport,
      disk,
      logStart: joined?.logStart ?? stored?.logStart,
      applyStream,
      log,
      traceQueue,
      fail,
      onRequest(request, respond, disconnected, flow) {
        if (replicatedLog === undefined) return;
        if (request[0] === applicationRequestTag) options.onRequest?.(request, respond, disconnected, flow);
        else handleClientRequest(replicatedLog, request, respond, flow, shutdown.hasStarted);
      },
    });
    await joined?.close();
  } catch (error) {
    fail(error);
    await shutdown.stopped;
  }
  return createLogApi(replicatedLog as ReconfigurableLog, applyStream, shutdown, options.maxCommandBytes);
}

/**
 * The membership stored on disk, converted to `LogOptions` fields. The listen address always comes from the options, because the
 * node may have moved.
 */
function storedMembers(
  { configuration: { members } }: ConfigurationStart,
  { id, members: configured, listen }: LogOptions,
): Pick<LogOptions, 'members' | 'listen'> {
  const all = Object.entries(members);
  const hasNoAddresses = all.some(([, { address }]) => address === '');
  const listenAddress =
    listen ?? (Array.isArray(configured) ? undefined : (configured as Readonly<Record<string, string>>)[id]);
  return {
    members: hasNoAddresses
      ? all.map(([member]) => member)
      : Object.fromEntries(all.map(([member, { address }]) => [member, address])),
    ...(listenAddress !== undefined && { listen: listenAddress }),
  };
}

function warnIfNoStorage({ data, id, transport }: LogOptions): void {
  // Members with a custom transport usually share a process, as in tests, and need no warning.
  if (data === undefined && transport === undefined) {
    const message =
      `${id} has no persistent storage: when its process exits, it loses all data and cannot rejoin. ` +
      'Set "data" to a directory, or to memoryLogDisk() if this is intended.';
    process.emitWarning(message, { type: 'SynodWarning', code: 'no-data' });
  }
}

function openDisk({ data, id, cluster = 'log' }: LogOptions): MemberDisk {
  return typeof data === 'string'
    ? openMemberDisk(data, id, cluster)
    : memoryMemberDisk(data ?? memoryLogDisk());
}

function createLogApi(
  replicatedLog: ReconfigurableLog,
  applyStream: ApplyStream,
  shutdown: ReturnType<typeof createShutdown>,
  maxCommandBytes: number | undefined,
): ReplicatedLog {
  const submit = (proposal?: { readonly command: unknown }): Promise<number> =>
    new Promise((resolve, reject) => {
      // Copy the bytes: they are read later, and the caller may reuse its buffer.
      const command = proposal && new Uint8Array(bytesOf(proposal.command, 'A command'));
      const sizeError = command && lengthError(command, maxCommandBytes);
      const errorFor = command === undefined ? barrierError : outcomeError;
      if (shutdown.hasStarted || sizeError !== undefined)
        return reject(sizeError ?? errorFor(replicatedLog.status.member, 'not-executed'));
      replicatedLog.submit(command, (outcome) => {
        if (outcome.type === 'executed') resolve(outcome.index);
        else reject(errorFor(replicatedLog.status.member, outcome.type));
      });
    });
  let stopping: Promise<void> | undefined;
  const log: ReplicatedLog = {
    propose: (command) => submit({ command }),
    barrier: () => submit(),
    entries(options) {
      rejectUnknownOptions(options, entriesOptionNames, 'entries');
      return applyStream.entries(options);
    },
    applied: (index) => applyStream.applied(index),
    takeSnapshot: () => applyStream.takeSnapshot(),
    status: () =>
      applyStream.isRestoring ? { ...replicatedLog.status, restoring: true } : replicatedLog.status,
    standing: () => replicatedLog.ballotPosition,
    changeMembers: (change) => replicatedLog.changeMembers(change),
    transferLeadership: (to) => replicatedLog.transferLeadership(to),
    stop() {
      stopping ??= shutdown.hasStarted
        ? shutdown.stop()
        : replicatedLog.transferLeadership().then(() => shutdown.stop());
      return stopping;
    },
    stopped: shutdown.stopped,
  };
  reclaimers.set(log, () => applyStream.startSnapshot().then(() => replicatedLog.reclaimed()));
  return log;
}

const reclaimers = new WeakMap<ReplicatedLog, () => Promise<void>>();

/**
 * Takes a snapshot, and resolves when the files that it replaces are gone. It may never settle if the log stops.
 *
 * @throws RuntimeError `disk-full` if the snapshot does not fit
 */
export async function reclaimSpace(log: ReplicatedLog): Promise<void> {
  await reclaimers.get(log)?.();
}
