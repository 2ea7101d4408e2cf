import type { ReplicaStatus } from '@synod/replica';
import type { Statistics } from '@synod/runtime';
import type { MemberPlace } from './configuration/configuration.js';
import type { LogStore } from './log-store.js';

/** How a member is in one configuration of its log. */
export interface MemberStatus {
  readonly member: string;
  readonly cluster: string;
  /** The number of the configuration of members. */
  readonly configuration: number;
  readonly role: ReplicaStatus['role'];
  /** The member that leads, as far as this one knows. */
  readonly leader: string | undefined;
  readonly ballot: number;
  /** The number of commands that are executed here, and of those that the program has applied. */
  readonly index: number;
  readonly applied: number;
  /** The number of executed slots, and of those that are only in the snapshot. */
  readonly slot: number;
  readonly snapshot: number;
  /** Its heartbeat interval and its minimum election timeout. Earlier versions do not report them. */
  readonly heartbeatIntervalMs?: number;
  readonly electionTimeoutMs?: number;
  /** The members that this one must meet before it takes part, if any. */
  readonly waitsFor?: string;
  /** True while more waits for the program than may: the member takes no part until the program has read on. */
  readonly paused?: true;
  /** True while its disk is nearly full. It takes no part as long as others can go on without it. */
  readonly full?: true;
  /** True while the disks of so many members are nearly full that only room may be made. */
  readonly short?: true;
  /** The latest version of the ledger that all members know, as far as this one has heard: 2 lets members change, 3 lets services upgrade, 4 enables the store's settings. */
  readonly ledger?: number;
  /**
   * Set as long as the member has no state, and takes no part: the bytes of the state that is coming, and those that are
   * here. A node that waits to be added has the configuration 0.
   */
  readonly joining?: { readonly size?: number; readonly here?: number };
}

/** The highest ballot in which a member takes part. Each configuration has ballots of its own. */
export interface LogStanding {
  readonly configuration: number;
  readonly ballot: number;
  /**
   * Whether its program has everything that was acknowledged by now, if another member takes part in no higher ballot of the
   * same configuration: then this one leads. It is never so in a log of more than three members, of which two are no majority.
   */
  readonly isCurrent: boolean;
}

/** How a member of a log is. Members with an older program say nothing of the last fields. */
export interface LogStatus extends MemberStatus {
  /** The identity of this member's disk. */
  readonly disk?: string;
  /** The identity of the cluster, once all members have met. */
  readonly identity?: string;
  /** All members, as their configuration names them. A disk is empty as long as it is not known. */
  readonly members?: Readonly<Record<string, MemberPlace>>;
}

/** Is told what a member of a log measures. */
export interface LogMetrics {
  /** Called once, with the counters of the connections. The object changes as they do. */
  connections(statistics: Statistics): void;
  /** A sync of the disk took so many seconds. */
  synced(seconds: number): void;
  /** A snapshot of so many bytes is durable: of this member's own state, or one that another has sent. */
  snapshot(bytes: number): void;
}

/** A store that tells how long it takes. */
export function measured(store: LogStore, metrics: LogMetrics | undefined): LogStore {
  if (metrics === undefined) return store;
  const made: Pick<LogStore, 'sync' | 'writeSnapshot'> = {
    async sync() {
      const begun = performance.now();
      await store.sync();
      metrics.synced((performance.now() - begun) / 1000);
    },
    async writeSnapshot(place) {
      const writer = await store.writeSnapshot(place);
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
  // Everything else is asked of the store itself: what it has recovered changes.
  return Object.assign(Object.create(store) as LogStore, made);
}
