import { randomInt } from 'node:crypto';
import { type LogStep, openReplica, type Replica } from '@synod/replica';
import { defaultReplicaLimits } from '@synod/replica/internal';
import { quorumSystem } from '@synod/roles/internal';
import type { LogSource } from '../apply/queue.js';
import { skippedIndexCount } from '../configuration/configuration.js';
import { clusterIdentity } from '../configuration/probe-peers.js';
import { SnapshotManager } from '../snapshots/manager.js';
import { commandBytesOf, marginOf, noSpaceError } from '../snapshots/space.js';
import { logDirectoryOf } from '../storage/member-disk.js';
import { isSyncSource } from '../storage/sync-report.js';
import type { LogStore } from '../store.js';
import { type MemberTrace, RotatingTrace } from '../trace/rotating-trace.js';
import { createDiskSpaceMonitor, type DiskSpaceMonitor } from './disk-space.js';
import { FormatVersion } from './format.js';
import { type ExternalEffect, Host } from './host.js';
import { createInputFilter, type InputFilter } from './input-filter.js';
import type { MemberOptions } from './options.js';
import { createPeers, type Peers } from './peers.js';
import { maySendSnapshot } from './quarantine.js';
import { createPendingRequests, type PendingRequests } from './requests.js';
import { noTrace, type OpenedTrace, openTrace } from './trace.js';
import { createVersionTracker, type VersionTracker } from './versions.js';

const defaults = { snapshotEveryBytes: 16_777_216, reserveBytes: 268_435_456 };

export interface Components {
  readonly recorder: MemberTrace;
  readonly replica: Pick<Replica, 'status' | 'checkpoint'>;
  readonly format: FormatVersion;
  readonly host: Host;
  readonly peers: Peers;
  readonly versions: VersionTracker;
  readonly diskSpace: DiskSpaceMonitor;
  readonly requests: PendingRequests;
  readonly source: LogSource;
  readonly snapshots: SnapshotManager;
  readonly filter: InputFilter;
}

/** Whether the member has the application state at the start of its log. A new member must first receive a snapshot. */
export function hasState({ replica }: Pick<Components, 'replica'>): boolean {
  return replica.status.slot >= 0;
}

/** The number of commands in earlier configurations, if this member has executed the previous configuration's log. */
function commandsBefore({ beginning: logStart }: LogStore): number | undefined {
  // Without the previous log, the member has no state until it gets a snapshot.
  return logStart?.earlier === undefined ? undefined : logStart.index;
}

/** Resumes the application and the replica from the recovered state. */
export function resume(
  { store, applyStream }: MemberOptions,
  { replica, source, host }: Components,
  start: LogStep,
): void {
  // If a snapshot exists or must be fetched, the apply stream starts from that snapshot, so `begin` is not called.
  if (hasState({ replica }) && store.recovered.snapshot === undefined)
    applyStream.begin(source, commandsBefore(store) ?? 0, skippedIndexCount(store.beginning));
  host.start(start);
}

function recoverReplica({
  cluster,
  configuration,
  options,
  store,
  handshake,
  log,
  traceQueue,
}: MemberOptions): Pick<Components, 'recorder'> & ReturnType<typeof openReplica> {
  const { id, trace, rotatingTrace, limits, timing } = options;
  const { recovered, beginning: logStart } = store;
  const priorCommands = commandsBefore(store);
  const base = recovered.snapshot?.slot ?? 0;
  // A rotating trace starts from a checkpoint at the snapshot, and records the later slots again.
  const { recorder, ...traced }: OpenedTrace =
    trace === undefined
      ? { recorder: noTrace, traced: base, tracedBase: base }
      : openTrace(logDirectoryOf(trace, configuration), {
          id,
          cluster,
          configuration,
          priorCommands,
          recovered,
        });
  const incarnation = randomInt(2 ** 48 - 1);
  const opened = openReplica(
    {
      id,
      cluster,
      life: incarnation,
      isLater: logStart !== undefined,
      ...(timing && { timing }),
      ...(limits && { limits }),
    },
    { ...recovered, ...traced, before: priorCommands },
  );
  if (rotatingTrace === undefined || traceQueue === undefined) return { recorder, ...opened };
  const { replica } = opened;
  const dataDirectoryId = store.origin.identity;
  const dataDirectoryIdOf = (member: string): string =>
    member === id ? dataDirectoryId : (handshake.identityOf(member) ?? '');
  const isEmpty = logStart === undefined && replica.status.ballot < 0 && replica.status.slot === 0;
  const state = {
    disk: dataDirectoryId,
    identity: () =>
      logStart?.configuration.identity ?? clusterIdentity(cluster.acceptors.map(dataDirectoryIdOf)),
    isMember: () => !isEmpty || handshake.isParticipating,
    base,
    executed: replica.status.slot,
    maxBal: replica.status.ballot,
    records: replica.checkpoint(),
    syncs: isSyncSource(store) ? store : undefined,
  };
  const channel = traceQueue.channel(configuration);
  const context = { id, cluster, configuration, priorCommands, channel, log, ...state };
  return { recorder: new RotatingTrace(rotatingTrace, context, options.applicationRecords), ...opened };
}

function monitorDiskSpace(
  { cluster, options, freeBytes, log, applyStream }: MemberOptions,
  { versions, snapshots }: Pick<Components, 'versions' | 'snapshots'>,
): DiskSpaceMonitor {
  const point = options.recoveryPoint;
  return createDiskSpaceMonitor({
    id: options.id,
    freeBytes: freeBytes,
    // The next snapshot is written while the previous one still exists.
    reserveBytes: () => (options.reserve ?? defaults.reserveBytes) + snapshots.nextSize,
    makeRoom: point && ((missingBytes) => point.makeRoom(missingBytes, () => applyStream.takeSnapshot())),
    peerDisks: () => versions.diskFullByPeer,
    isQuorum: (members) => quorumSystem(cluster.quorums, cluster.acceptors).isQuorum(members),
    log,
  });
}

function freeBytesOf({ freeBytes }: MemberOptions): Promise<number> {
  return freeBytes().then(
    (bytes) => bytes ?? Infinity,
    () => Infinity,
  );
}

/** The disk is measured only periodically, and the files of a recovery point give way to a snapshot. */
async function makeRoomFor(context: MemberOptions, bytes: number): Promise<void> {
  const point = context.options.recoveryPoint;
  if (point === undefined) return;
  const free = await freeBytesOf(context);
  const missingBytes = bytes + marginOf(free) - free;
  if (missingBytes > 0) await point.makeRoom(missingBytes, () => {});
}

function createSnapshotManager(
  context: MemberOptions,
  {
    recorder,
    replica,
    host,
    peers,
    format,
  }: Pick<Components, 'recorder' | 'replica' | 'host' | 'peers' | 'format'>,
  isPausedForSpace: () => boolean,
): SnapshotManager {
  const { cluster, options, store, fail } = context;
  const { id, snapshot, snapshotEvery = defaults.snapshotEveryBytes } = options;
  const recoveredIndex = replica.status.index;
  return new SnapshotManager({
    store,
    host,
    recovery: { point: options.recoveryPoint, configuration: context.configuration },
    serialize: snapshot,
    isConcurrent: options.snapshotAside === true,
    thresholdBytes: snapshotEvery,
    logAllowanceBytes: (options.limits?.behindBytes ?? defaultReplicaLimits.behindBytes) / 4,
    staggerFactor: 1 + cluster.acceptors.indexOf(id) / cluster.acceptors.length,
    send: (member, message) => peers.send(member, message),
    maySend: () => maySendSnapshot(context, recoveredIndex),
    flushTrace: () => recorder.flush(),
    executed: () => replica.status.slot,
    freeBytes: () => freeBytesOf(context),
    isPausedForSpace,
    checkpointBytes: () => commandBytesOf(replica.checkpoint()),
    onPostponed: () =>
      context.log({
        level: 'warn',
        event: 'snapshot-postponed',
        fields: {},
        message: noSpaceError().message,
      }),
    onCommit: (slot) => format.onSnapshot(slot),
    makeRoomFor: (bytes) => makeRoomFor(context, bytes),
    onIdle: () => context.applyStream.retrySnapshot(),
    fail,
  });
}

/**
 * Creates and connects the components of a member.
 *
 * @param perform runs an effect of the replica
 * @returns the components, and the replica's first step. That step holds the whole recovered log, so do not retain it
 */
export function createComponents(
  context: MemberOptions,
  perform: (effect: ExternalEffect) => void,
): readonly [Components, LogStep] {
  const { cluster, options, store, handshake, log, fail } = context;
  const { id } = options;
  const { recorder, replica, start } = recoverReplica(context);
  const format = new FormatVersion(options.format, store, log);
  const versions = createVersionTracker(
    cluster.acceptors.filter((other) => other !== id),
    (other, message) => peers.send(other, message),
  );
  const peers: Peers = createPeers(context, recorder, versions, format);
  const requests = createPendingRequests();
  const beforeSync = (): void => {
    // A rotating trace may lag behind the WAL by at most the promises and votes that one fsync writes.
    if (options.rotatingTrace !== undefined) recorder.flush();
    handshake.persistPositionsIfDue();
  };
  const beforeAppend = format.beforeAppend.bind(format);
  const host = new Host({ id, replica, store, recorder, perform, fail, beforeAppend, beforeSync });
  const snapshots = createSnapshotManager(
    context,
    { recorder, replica, host, peers, format },
    () => diskSpace.isPausedForSpace,
  );
  const source: LogSource = {
    open: () => snapshots.open(),
    onSlotApplied(meta, bytes) {
      recorder.onApplied?.(meta.slot);
      format.onApplied(meta.slot);
      return snapshots.maybeSnapshot(meta, bytes);
    },
  };
  const diskSpace: DiskSpaceMonitor = monitorDiskSpace(context, { versions, snapshots });
  const filter = createInputFilter(context, host, requests, diskSpace, {
    // A leader that is low on disk space pauses only after it has transferred leadership.
    isPausedForSpace: () => diskSpace.isPausedForSpace && replica.status.role !== 'leading',
    hasState: () => hasState({ replica }),
  });
  const components = {
    recorder,
    replica,
    format,
    host,
    peers,
    versions,
    diskSpace,
    requests,
    source,
    snapshots,
    filter,
  };
  return [components, start];
}
