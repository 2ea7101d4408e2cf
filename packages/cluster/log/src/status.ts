import type { ReplicaStatus } from '@synod/replica';
import type { Statistics } from '@synod/runtime';
import type { MemberInfo } from './configuration/configuration.js';
import type { LogStore } from './store.js';

/** The status of a member in one configuration. */
export interface MemberStatus {
  readonly member: string;
  readonly cluster: string;
  /** The configuration number. */
  readonly configuration: number;
  readonly role: ReplicaStatus['role'];
  /** The leader, as far as this member knows. */
  readonly leader: string | undefined;
  readonly ballot: number;
  /** The number of commands that this member has executed. `applied` counts those that the application has applied. */
  readonly index: number;
  readonly applied: number;
  /** The last executed slot, and the last slot covered by the snapshot. */
  readonly slot: number;
  readonly snapshot: number;
  /** Set while the application has a snapshot to restore. */
  readonly restoring?: true;
  /** The member's heartbeat interval and minimum election timeout. Earlier versions do not report them. */
  readonly heartbeatIntervalMs?: number;
  readonly electionTimeoutMs?: number;
  /** The members, comma-separated, with which the identity handshake must complete before this one participates, if any. */
  readonly waitsFor?: string;
  /** Set while the member is paused, because the application is too far behind or the disk is nearly full. */
  readonly paused?: true;
  /** Set while the member's disk is nearly full. The member does not participate as long as the others form a quorum without it. */
  readonly full?: true;
  /** Set while too few members have free disk space. Only writes that cannot grow the state should be accepted. */
  readonly short?: true;
  /** The other members whose disks are nearly full, if any. */
  readonly fullPeers?: readonly string[];
  /** The format version of the member's log, including a switch that may yet be cancelled. Releases up to 1.5.0 omit it. */
  readonly formatVersion?: number;
  /** The oldest release of Synod that can open the member's data directory, such as `1.5.0`. */
  readonly oldestRelease?: string;
  /** The members that get no entries from this one, because their release cannot read its format, if any. */
  readonly tooOld?: readonly string[];
  /**
   * The highest WAL record version that all members are known to support: 2 enables membership changes, 3 service
   * upgrades, 4 the key-value store's settings, 5 quarantine and the quota on leases and sessions, and 6 a compaction
   * that frees the previous values of its own revision.
   */
  readonly ledger?: number;
  /**
   * Set while the member waits for its initial snapshot and does not participate. `size` is the snapshot's size, and
   * `here` is the number of bytes received so far. A node that is waiting to be added reports configuration 0.
   */
  readonly joining?: { readonly size?: number; readonly here?: number };
}

/** The highest ballot that a member has promised. Ballots start over in each configuration. */
export interface BallotPosition {
  readonly configuration: number;
  readonly ballot: number;
  /**
   * Whether this member is the leader and has applied every acknowledged write, provided that one other member confirms
   * that it has promised no higher ballot in the same configuration. Always false in a cluster of more than three
   * members, where two members are not a majority.
   */
  readonly isCurrent: boolean;
}

/** The status of a member of a log. Older versions omit the fields declared here. */
export interface LogStatus extends MemberStatus {
  /** The unique ID of this member's data directory. */
  readonly disk?: string;
  /** While a node of `replicate` waits to be added: the highest version of the state machine that its code supports. */
  readonly supportedMachineVersion?: number;
  /** The identity of the cluster, once all members have completed the handshake. */
  readonly identity?: string;
  /** The number of commands before this configuration's log. It is 0 on a member that joined from a snapshot. */
  readonly startIndex?: number;
  /** All members of the configuration. A member's `disk` is empty until the ID of its data directory is known. */
  readonly members?: Readonly<Record<string, MemberInfo>>;
}

/** Receives a member's measurements. */
export interface LogMetrics {
  /** Called once with the connection counters. The object is updated in place. */
  connections(statistics: Statistics): void;
  /** Called with the duration of each disk sync. */
  synced(seconds: number): void;
  /** Called with the size of each durable snapshot, when it is taken, received or opened. */
  snapshot(bytes: number): void;
}

/** Wraps a store to report sync times and snapshot sizes. */
export function withMetrics(store: LogStore, metrics: LogMetrics | undefined): LogStore {
  if (metrics === undefined) return store;
  const overrides: Pick<LogStore, 'sync' | 'readSnapshot' | 'writeSnapshot'> = {
    async readSnapshot() {
      const stored = await store.readSnapshot();
      if (stored !== undefined) metrics.snapshot(stored.size);
      return stored;
    },
    async sync() {
      const start = performance.now();
      await store.sync();
      metrics.synced((performance.now() - start) / 1000);
    },
    async writeSnapshot(meta) {
      const writer = await store.writeSnapshot(meta);
      let size = 0;
      return {
        write(chunk, isUrgent) {
          size += chunk.length;
          return writer.write(chunk, isUrgent);
        },
        async commit() {
          await writer.commit();
          metrics.snapshot(size);
        },
        discard: () => writer.discard(),
      };
    },
  };
  // Delegate through the prototype instead of copying, because the store's `recovered` property changes later.
  return Object.assign(Object.create(store) as LogStore, overrides);
}
