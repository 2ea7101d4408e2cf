import type { NodeId } from '@synod/roles';
import { type ByteRequestHandler, type NodeLog, RuntimeError } from '@synod/runtime';
import type { ApplyStream } from '../apply/stream.js';
import type { Members } from '../options.js';
import type { ServiceLogOptions } from '../service-options.js';
import type { LogStatus } from '../status.js';
import type { MemberDisk } from '../storage/member-disk.js';
import type { TraceQueue } from '../trace/trace-queue.js';
import type { Configuration, ConfigurationStart } from './configuration.js';
import { clusterIdentity } from './probe-peers.js';
import type { SealedLog } from './replay.js';
import type { RunningMember } from './run.js';

export interface ReconfigurableLogOptions {
  readonly options: ServiceLogOptions;
  readonly members: Members;
  /** The transport for the first configuration. It is never started if the node begins in a later one. */
  readonly transport: NonNullable<ServiceLogOptions['transport']>;
  readonly disk: MemberDisk;
  readonly logStart: ConfigurationStart | undefined;
  readonly applyStream: ApplyStream;
  readonly log: NodeLog;
  readonly traceQueue: TraceQueue | undefined;
  readonly onRequest: ByteRequestHandler;
  readonly fail: (error: unknown) => void;
}

/** The replica that this node runs for one configuration. A membership change starts a new instance. */
export interface MemberInstance extends RunningMember {
  /** Resolves with the next configuration's instance, or with undefined if there is none. */
  readonly next: Promise<MemberInstance | undefined>;
  readonly resolveNext: (next: MemberInstance | undefined) => void;
}

export interface ReconfigurationState extends ReconfigurableLogOptions {
  current: MemberInstance;
  /** The instances of earlier configurations, kept while other members may still need them. */
  retiring: MemberInstance[];
  /** Sealed logs that were replayed from disk. They are needed until the current configuration has a snapshot. */
  replayed: SealedLog[];
  /** Settles when the last configuration switch has finished. Switches run one at a time. */
  pendingSwitch: Promise<void>;
  /** The number of periodic checks since the current instance started. */
  checks: number;
  /** The number of consecutive checks that found no leader. */
  leaderlessChecks: number;
  /** Whether the logs of earlier configurations have been removed. */
  hasPurged: boolean;
  /** Settles when the removal of the earlier logs has finished. */
  pendingPurge: Promise<void>;
  /** The peers that were found at their configured address instead of their stored one. */
  readonly moved: Map<NodeId, { readonly from: string; readonly to: string }>;
  isStopped: boolean;
  /** Whether the next configuration excludes this node. */
  isRemoved: boolean;
  /** Whether this node has an empty data directory and is waiting to be added to the cluster. */
  isWaitingToJoin: boolean;
}

/** The current configuration. The first one is not stored, so it is derived from the options and the handshake. */
export function currentConfiguration({
  current: { store, handshake },
  options,
  members,
}: ReconfigurationState): Configuration {
  if (store.beginning !== undefined) return store.beginning.configuration;
  const configured = options.members;
  const entries = Object.fromEntries(
    members.cluster.acceptors.map((id) => {
      const disk = id === options.id ? store.origin.identity : (handshake.identityOf(id) ?? '');
      const address = Array.isArray(configured) ? '' : (configured as Readonly<Record<string, string>>)[id];
      return [id, { address: address ?? '', disk }];
    }),
  );
  return {
    number: 1,
    identity: clusterIdentity(Object.values(entries).map(({ disk }) => disk)),
    members: entries,
  };
}

export function statusOf(state: ReconfigurationState): LogStatus {
  const { member, store } = state.current;
  const disk = store.origin.identity;
  if (state.isWaitingToJoin) return waitingStatus(state.options, state.members.cluster.name, disk);
  const { identity, members } = currentConfiguration(state);
  const startIndex = store.beginning?.index ?? 0;
  return { ...member.status, disk, startIndex, ...(identity !== '' && { identity }), members };
}

export function waitingStatus(options: ServiceLogOptions, cluster: string, disk: string): LogStatus {
  const progress = { ballot: -1, index: 0, applied: 0, slot: 0, snapshot: 0 };
  const role = { role: 'follower', leader: undefined, joining: {} } as const;
  const guard = options.joinGuard;
  const version = guard && { supportedMachineVersion: guard.version };
  return { member: options.id, cluster, configuration: 0, disk, ...progress, ...role, ...version };
}

/** Logs the command that adds this waiting node to the cluster. */
export function logWaitingToJoin(
  log: NodeLog,
  id: NodeId,
  address: string,
  { members }: Configuration,
): void {
  const knownAddress = members[id]?.address;
  const change =
    knownAddress === undefined
      ? `add ${id} ${address}`
      : `replace ${id}${knownAddress === address ? '' : ` ${address}`}`;
  const message = `${id} is waiting to be added to the cluster. Run: synod member ${change}`;
  log({ level: 'warn', event: 'joining', fields: { node: id }, message });
}

export function removedError(
  { options: { id }, members }: ReconfigurationState,
  number: number,
): RuntimeError {
  return new RuntimeError(
    'removed',
    `${id} was removed from cluster ${members.cluster.name} in configuration ${number}. ` +
      `Its data is no longer needed. To rejoin, start ${id} with an empty data directory and add it again.`,
  );
}
