import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { noRecorder, openRecorder, type RecordedHeader, type Recorder } from '@synod/recorder';
import {
  defaultReplicaLimits,
  followLogTrail,
  type LogAction,
  type LogRecord,
  type LogStep,
  newLogTrail,
  openReplica,
  type ReplicaStatus,
  swallowedActions,
} from '@synod/replica';
import { type Cluster, type NodeId, quorumSystem, traceHeader } from '@synod/roles';
import { makeFolder, type NodeLog, RuntimeError } from '@synod/runtime';
import { skippedBefore } from '../configuration/configuration.js';
import type { LogStore } from '../log-store.js';
import type { Source } from '../program/pieces.js';
import { Snapshots } from '../snapshots/snapshots.js';
import { folderOf } from '../storage/member-disk.js';
import { type Gate, gate, type Requests, requests } from './gate.js';
import { Host, type OuterEffect } from './member-host.js';
import type { MemberOptions } from './member-options.js';
import { type OtherMembers, otherMembers, type Peers, peers } from './member-wire.js';

/** The bytes of commands after which a snapshot is taken, and those that should be free on the disk. */
const standard = { every: 16_777_216, reserve: 268_435_456 };

export interface Parts {
  readonly recorder: Recorder;
  readonly replica: { readonly status: ReplicaStatus };
  readonly core: Host;
  readonly peers: Peers;
  readonly versions: OtherMembers;
  readonly room: Room;
  readonly clients: Requests;
  readonly source: Source;
  readonly snapshots: Snapshots;
  readonly door: Gate;
}

/** Whether the member has the state that its log begins with. */
export function hasState({ replica }: Pick<Parts, 'replica'>): boolean {
  return replica.status.slot >= 0;
}

/** The commands before the log, if it goes on with another one and this member has the state there. */
function beforeOf({ beginning }: LogStore): number | undefined {
  // Without what it kept of the log before, it has no state until there is a snapshot.
  return beginning?.earlier === undefined ? undefined : beginning.index;
}

/** Lets the program and the replica go on from what the disk has. */
export function begin(
  { store, program }: MemberOptions,
  { replica, source, core }: Parts,
  start: LogStep,
): void {
  // Otherwise the snapshot is the first that the program gets.
  if (hasState({ replica }) && store.recovered.snapshot === undefined)
    program.begin(source, beforeOf(store) ?? 0, skippedBefore(store.beginning));
  core.begin(start);
}

function replicaOf({
  cluster,
  configuration,
  options,
  store,
}: MemberOptions): Pick<Parts, 'recorder'> & ReturnType<typeof openReplica> {
  const { id, trace, limits, timing } = options;
  const { recovered, beginning } = store;
  const before = beforeOf(store);
  const { recorder, ...traced }: OpenedTrace =
    trace === undefined
      ? { recorder: noRecorder }
      : openTrace(folderOf(trace, configuration), { id, cluster, configuration, before, recovered });
  const life = randomInt(2 ** 48 - 1);
  const opened = openReplica(
    {
      id,
      cluster,
      life,
      isLater: beginning !== undefined,
      ...(timing && { timing }),
      ...(limits && { limits }),
    },
    { ...recovered, ...traced, before },
  );
  return { recorder, ...opened };
}

function roomOf(
  { cluster, options, free, log }: MemberOptions,
  { versions, snapshots: kept }: Pick<Parts, 'versions' | 'snapshots'>,
): Room {
  return room({
    id: options.id,
    free,
    // The next snapshot is written beside the last one.
    reserve: () => (options.reserve ?? standard.reserve) + kept.nextSize,
    others: () => versions.disks,
    isQuorum: (some) => quorumSystem(cluster.quorums, cluster.acceptors).isQuorum(some),
    log,
  });
}

/** Part of the reserve may be used: the quorum may need this member, and the snapshot replaces its log. */
async function hasRoom({ free, options }: MemberOptions, bytes: number): Promise<boolean> {
  const freeBytes = (await free().catch(() => undefined)) ?? Infinity;
  return freeBytes >= bytes + (options.reserve ?? standard.reserve) / 4;
}

/**
 * @param perform lets an effect of the replica take place
 * @returns the parts, and the replica's first step. That holds the whole recovered log, so it must not be kept
 */
export function partsOf(
  given: MemberOptions,
  perform: (effect: OuterEffect) => void,
): readonly [Parts, LogStep] {
  const { cluster, options, store, others, fail } = given;
  const { id, snapshot, snapshotEvery = standard.every } = options;
  const { recorder, replica, start } = replicaOf(given);
  const to = peers(given, recorder);
  const clients = requests();
  const core = new Host({ id, replica, store, recorder, perform, fail, syncing: () => others.note() });
  const kept = new Snapshots({
    store,
    host: core,
    state: snapshot,
    isAside: options.snapshotAside === true,
    every: snapshotEvery,
    maxLeadBytes: (options.limits?.behindBytes ?? defaultReplicaLimits.behindBytes) / 4,
    factor: 1 + cluster.acceptors.indexOf(id) / cluster.acceptors.length,
    send: (member, message) => to.send(member, message),
    flush: () => recorder.flush(),
    executed: () => replica.status.slot,
    hasRoom: (bytes) => hasRoom(given, bytes),
    fail,
  });
  const source: Source = {
    open: () => kept.open(),
    atRest: (place, bytes) => kept.atRest(place, bytes),
  };
  const versions = otherMembers(
    cluster.acceptors.filter((other) => other !== id),
    (other, message) => to.send(other, message),
  );
  const disk = roomOf(given, { versions, snapshots: kept });
  const door = gate(given, core, clients, {
    // A leader hands over first.
    isAside: () => disk.isAside && replica.status.role !== 'leading',
    hasState: () => hasState({ replica }),
  });
  const parts = {
    recorder,
    replica,
    core,
    peers: to,
    versions,
    room: disk,
    clients,
    source,
    snapshots: kept,
    door,
  };
  return [parts, start];
}

interface RoomOptions {
  readonly id: NodeId;
  /** The bytes that are free on this member's disk; undefined if it does not say it. */
  readonly free: () => Promise<number | undefined>;
  readonly reserve: () => number;
  /** The other members that were heard lately, and whether the disk of each is nearly full. */
  readonly others: () => ReadonlyMap<NodeId, boolean>;
  readonly isQuorum: (members: ReadonlySet<NodeId>) => boolean;
  readonly log: NodeLog;
}

/** The room on the disks of all members. */
interface Room {
  /** Looks at the disk. Call it now and then. */
  look(): Promise<void>;
  readonly isFull: boolean;
  /** Whether it should take no part because of that: others that have room are enough. */
  readonly isAside: boolean;
  /** Whether those that have room are too few: then all go on with their reserves, as long as only room is made. */
  readonly isShort: boolean;
}

/** A disk that was full has room again only with a quarter more than the reserve, or so many bytes: not each minute anew. */
const more = 67_108_864;

export function room({ id, free, reserve, others, isQuorum, log }: RoomOptions): Room {
  let isFull = false;
  const withRoom = (): ReadonlySet<NodeId> => {
    const found = [...others()].flatMap(([other, full]) => (full ? [] : [other]));
    return new Set(isFull ? found : [id, ...found]);
  };
  return {
    async look() {
      // A disk that fails shows itself when something is written.
      const bytes = await free().catch(() => undefined);
      if (bytes === undefined) return;
      const needed = reserve();
      const enough = needed + Math.min(needed / 4, more);
      const isNow = bytes < (isFull ? enough : needed);
      if (isNow === isFull) return;
      isFull = isNow;
      const [left, wanted] = [bytes, enough].map((each) => Math.round(each / 2 ** 20));
      const fields = { node: id, free: bytes };
      if (isFull) {
        const message = `the disk of ${id} is nearly full: ${left} MiB are free, and ${id} needs ${wanted} MiB to take part`;
        log({ level: 'error', event: 'disk-full', fields, message });
      } else log({ level: 'info', event: 'disk-free', fields, message: `the disk of ${id} has room again` });
    },
    get isFull() {
      return isFull;
    },
    get isAside() {
      return isFull && isQuorum(withRoom());
    },
    get isShort() {
      const all = others();
      return (
        (isFull || [...all.values()].includes(true)) &&
        !isQuorum(withRoom()) &&
        isQuorum(new Set([id, ...all.keys()]))
      );
    },
  };
}

interface TraceOptions {
  readonly id: string;
  readonly cluster: Cluster;
  readonly configuration: number;
  /** The number of commands before the log, if it goes on with another one that this member has executed. */
  readonly before?: number | undefined;
  readonly recovered: LogStore['recovered'];
}

function logTraceHeader(cluster: Cluster, { configuration, before }: TraceOptions): RecordedHeader {
  const { trace, constants } = traceHeader(cluster);
  return {
    trace,
    spec: 'ReplicatedLog',
    constants: { ...constants, Noop: 'noop' },
    meta: { cluster: cluster.name, configuration, ...(before !== undefined && { before }) },
  };
}

/** The trace of a member, and what it tells of its earlier lives. */
interface OpenedTrace {
  readonly recorder: Recorder;
  /** The last slot whose execution the trace has, and the slots that it has as forgotten. */
  readonly traced?: number;
  readonly tracedBase?: number;
}

/**
 * Opens the trace of a member, `FOLDER/ID.ndjson`, and goes on with it. Steps that its disk has and the trace
 * lacks, because of a crash in between, are written first: before the member sends anything.
 *
 * @throws RuntimeError `lost-data` if the trace has a ballot that the disk does not know
 */
function openTrace(folder: string, options: TraceOptions): OpenedTrace {
  const { id, cluster, recovered } = options;
  makeFolder(folder);
  const trail = newLogTrail();
  const { recorder } = openRecorder(join(folder, `${id}.ndjson`), {
    process: id,
    header: logTraceHeader(cluster, options),
    onEvent: ({ action, params }) => followLogTrail(trail, { action, params } as LogAction),
  });
  refuseLoss(id, trail.maxBal, recovered.records);
  if (ranUntraced(trail, recovered)) recorder.markGap?.();
  for (const { action, params } of swallowedActions(trail, recovered.records, id, cluster))
    recorder.record({ action, params });
  recorder.flush();
  return { recorder, traced: trail.executed, tracedBase: trail.base };
}

/**
 * Whether the member voted or executed in a ballot that its trace never entered. Its promise would have been traced
 * before it was sent, so a crash rarely leaves this state. The proposals of that ballot cannot be restored from the disk.
 */
function ranUntraced(
  { maxBal, executed }: ReturnType<typeof newLogTrail>,
  { records, snapshot }: LogStore['recovered'],
): boolean {
  const isSnapshotAhead = (snapshot?.slot ?? 0) > executed;
  return records.some(
    (record) =>
      record.type !== 'learned' && record.bal > maxBal && (record.type === 'vote' || isSnapshotAhead),
  );
}

/** Refuses to start a member that has forgotten what others rely on. */
function refuseLoss(id: string, traced: number, records: readonly LogRecord[]): void {
  const highest = records.reduce(
    (most, record) => (record.type === 'learned' ? most : Math.max(most, record.bal)),
    -1,
  );
  if (traced <= highest) return;
  throw new RuntimeError(
    'lost-data',
    `the trace of ${id} has ballot ${traced}, and its disk knows of none above ${highest}: data was lost, and ${id} could break what it promised. Give it back its folder, or keep it out of the cluster.`,
  );
}
