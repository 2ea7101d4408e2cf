import { createHash } from 'node:crypto';
import type { Divergence } from '../protocol/status.js';

/** Where a divergence began. */
export interface Onset extends Pick<Divergence, 'index' | 'isFirst'> {
  readonly in: 'answers' | 'state';
}

/** A divergence without a clear majority. */
interface Dispute {
  readonly onset: Onset;
  /** The replicas that were compared. */
  readonly replicas: readonly number[];
}

/** Different results. They are no evidence against a member. */
interface ResultDifference {
  readonly onset: Onset;
  /** The replicas that differ from a clear majority or, if `isDisputed`, all that were compared. */
  readonly replicas: readonly number[];
  readonly isDisputed: boolean;
}

/** A `DivergenceRecord` in a snapshot. Its property names are part of the stored format. */
export interface StoredDivergenceRecord {
  /** The replica that wrote the snapshot, followed by those of which its state was an unverified copy. */
  readonly origins: readonly number[];
  readonly quarantined: readonly (readonly [replica: number, onset: Onset])[];
  readonly dispute?: Dispute;
  /** Set if the writer's state was unconfirmed. So is every copy. */
  readonly isUnconfirmed?: true;
}

/** The origin of a snapshot from an earlier version, which does not name its writer. It may be any member. */
export const unknownOrigin = 0;

/** Identifies a member together with its data directory, so that the replacement of a member is a different replica. */
export function replicaNumber(id: string, disk: string): number {
  return createHash('sha256').update(`${id} ${disk}`).digest().readUIntBE(0, 6);
}

/**
 * What a member knows about divergence. It is stored in the member's snapshots, so it survives restarts and reaches new
 * members. It is not part of the replicated state: digests and backups leave it out, and earlier versions ignore it.
 */
export class DivergenceRecord {
  readonly quarantined: Map<number, Onset> = new Map();
  dispute: Dispute | undefined;
  /** The replicas of which this member's state is a copy, until a comparison of states has confirmed it. */
  origins: readonly number[] = [];
  /** Not stored. It is a new object after every mismatch. */
  resultDifference: ResultDifference | undefined;
  /** Not stored: the last checkpoint at which each replica's state was compared with that of a clear majority. */
  readonly lastComparedAt: Map<number, number> = new Map();

  /** Quarantines a replica, which settles a dispute that it was part of, or moves the onset of its divergence back. */
  quarantine(replica: number, onset: Onset): void {
    const { dispute } = this;
    let known = this.quarantined.get(replica);
    if (known === undefined && dispute?.replicas.includes(replica) === true) {
      if (dispute.onset.in === onset.in) known = dispute.onset;
      this.dispute = undefined;
    }
    this.quarantined.set(replica, earlierOnset(known, onset));
  }

  /** Ends a quarantine that began before this checkpoint. */
  release(replica: number, checkpoint: number): void {
    if (checkpoint <= (this.quarantined.get(replica)?.index ?? Infinity)) return;
    this.quarantined.delete(replica);
    if (this.resultDifference?.replicas.includes(replica) === true) this.resultDifference = undefined;
  }

  addDispute(replicas: readonly number[], onset: Onset): void {
    const known = this.dispute;
    this.dispute = {
      onset: earlierOnset(known?.onset, onset),
      replicas: [...new Set([...(known?.replicas ?? []), ...replicas])],
    };
  }

  /** The witnesses that are not quarantined. */
  trusted<T extends { readonly replica: number }>(witnesses: readonly T[]): readonly T[] {
    return witnesses.filter(({ replica }) => !this.quarantined.has(replica));
  }

  store(self: number): StoredDivergenceRecord {
    const { origins, quarantined, dispute } = this;
    return { origins: [self, ...origins], quarantined: [...quarantined], ...(dispute && { dispute }) };
  }

  /**
   * Adds what a snapshot records. A quarantine is never lifted by a snapshot, whose writer may not have known of it.
   *
   * @param stored undefined for a snapshot of an earlier version, a restored backup or an import
   * @param wasReceived whether the snapshot is known to come from another member
   */
  restore(self: number, stored: StoredDivergenceRecord | undefined, wasReceived: boolean): void {
    const origins = stored?.origins ?? (wasReceived ? [unknownOrigin] : []);
    this.origins = origins.filter((origin) => origin !== self);
    for (const [replica, onset] of stored?.quarantined ?? []) this.quarantine(replica, onset);
    this.dispute ??= stored?.dispute;
  }

  /** Starts afresh, in a cluster that an operator has forced from this member's state. */
  clear(): void {
    this.quarantined.clear();
    this.dispute = undefined;
    this.origins = [];
  }
}

/** The onset with the lower index, or the exact one if the indexes are equal. */
export function earlierOnset(known: Onset | undefined, onset: Onset): Onset {
  if (known === undefined || onset.index < known.index) return onset;
  return onset.index === known.index && onset.isFirst !== false ? onset : known;
}
