import { createHash } from 'node:crypto';
import { decodeCheckEntry, type Entry } from '../protocol/entry.js';
import { createDigestHistory, type DigestHistory, type DigestSeries, findOnset } from './digest-history.js';
import { type DivergenceRecord, earlierOnset, type Onset } from './divergence-record.js';
import { majorityDigest, type Witness } from './witnesses.js';

/** The members of the current configuration. */
export interface Membership {
  readonly configuration: number;
  /** Entries up to this index belong to earlier configurations, whose members may have been replaced since. */
  readonly startIndex: number;
  /** Each member's `replicaNumber`, by id, sorted. */
  readonly replicas: ReadonlyMap<string, number>;
}

export interface ConsistencyCheckOptions {
  readonly id: string;
  /** This member's `replicaNumber`. */
  readonly self: number;
  readonly membership: () => Membership;
  /** Receives the findings. */
  readonly record: DivergenceRecord;
  readonly propose: (entry: Entry) => void;
  /** Computes the checksum of the current state. It may take a while, and commands continue meanwhile. */
  readonly stateDigest: () => Promise<number>;
  /** Called after an entry that may have changed the record. */
  readonly onChange: () => void;
  /** The number of recent entries whose digests are retained (default 65536). */
  readonly retainedDigests?: number;
}

/** How this member's state compares with that of the others at a checkpoint. */
export interface Agreement {
  /** Whether all members that are not quarantined have reported. */
  readonly isComplete: boolean;
  /** Whether a clear majority, or every member, has this member's state. */
  readonly isConfirmed: boolean;
  readonly hasMismatch: boolean;
  /** The number of members that have reported this member's state, including itself. */
  readonly agreeing: number;
}

/**
 * Members should compare digests after at most this many entries, so that the digests since the last check are still
 * retained.
 */
export const maxEntriesBetweenChecks = 30_000;

/**
 * The number of checkpoints to retain. Under heavy load, many checkpoints pass while the digest of a large state is
 * computed.
 */
const maxCheckpoints = 64;

type Report = Entry & { readonly type: 'digest' | 'copy-digest' };

/**
 * Detects divergence between replicas through the log. A `compare` entry marks a checkpoint, and each member proposes
 * a digest of all command results up to that index and, on request, a digest of its state there. A member that differs
 * from a clear majority is quarantined. If the result digests differ, each member also proposes its digest history (one
 * digest per recent entry), which locates the first entry that diverged.
 */
export class ConsistencyCheck {
  readonly #options: ConsistencyCheckOptions;
  readonly #history: DigestHistory;
  /** The reports at each checkpoint, and the digest histories, by replica. */
  readonly #checkpoints = new Map<number, Map<number, Report>>();
  readonly #histories = new Map<number, DigestSeries>();
  #configuration: number | undefined;
  /** The last checkpoint at which all members agreed. */
  #lastAgreedIndex = 0;
  #hasSentHistory = false;
  #isComputing = false;
  /** The last digest of the current state. A report of this member in the log may describe one that it has replaced. */
  #computed: { readonly checkpoint: number; readonly state: number | undefined } | undefined;
  #restoredIndex = 0;

  constructor(options: ConsistencyCheckOptions) {
    this.#options = options;
    this.#history = createDigestHistory(options.retainedDigests ?? 65_536);
  }

  /** Whether a digest of the state is being computed. */
  get isComputing(): boolean {
    return this.#isComputing;
  }

  /** Call it after each applied entry, with the running digest of all results. */
  onApplied(index: number, digest: number, bytes: Uint8Array): void {
    this.#history.add(index, digest);
    const entry = decodeCheckEntry(bytes);
    if (entry === undefined) return;
    if (entry.type === 'compare') return void this.#report(index, digest, entry.state);
    if (entry.type === 'quarantine') {
      const { replica, isStateOnly, isFirst } = entry;
      const onset = { index: entry.index, ...(!isFirst && { isFirst }) };
      this.#quarantine(replica, { in: isStateOnly ? 'state' : 'answers', ...onset });
    } else if (entry.type === 'digest' || entry.type === 'copy-digest' || entry.type === 'digests') {
      const replica = this.#senderOf(entry.member, index);
      if (replica === undefined) return;
      if (entry.type === 'digests') this.#locate(replica, entry);
      else this.#compare(replica, entry);
    } else return;
    this.#options.onChange();
  }

  /** Call it when a snapshot at this index has replaced the state. Earlier digests are unknown from then on. */
  restart(index: number, digest: number): void {
    this.#history.restart(index, digest);
    this.#restoredIndex = index;
  }

  agreementAt(checkpoint: number): Agreement {
    const states = this.#witnesses(checkpoint, 'state');
    const results = this.#witnesses(checkpoint, 'results');
    const own = states.find(({ replica }) => replica === this.#options.self)?.digest;
    const agreeing = own === undefined ? 0 : states.filter(({ digest }) => digest === own).length;
    return {
      isComplete: results.every(({ digest }) => digest !== undefined),
      isConfirmed: agreeing > 0 && (agreeing === states.length || majorityDigest(states) === own),
      hasMismatch: hasMismatch(results) || hasMismatch(states),
      agreeing,
    };
  }

  /** Proposes this member's digests at a checkpoint. Omits the state digest if an earlier one is still being computed. */
  async #report(checkpoint: number, results: number, wantsState: boolean): Promise<void> {
    const { id, self, record, propose, stateDigest } = this.#options;
    if (record.quarantined.has(self)) return;
    // Read the origins first: a snapshot may replace the state while its digest is computed.
    const { origins } = record;
    let state: number | undefined;
    if (wantsState && !this.#isComputing) {
      this.#isComputing = true;
      // Ignore serialization errors here: they are reported when a snapshot is taken.
      state = await stateDigest().catch(() => undefined);
      this.#isComputing = false;
      this.#computed = { checkpoint, state };
    }
    const report = { member: memberNumber(id), checkpoint, results, state };
    propose(
      origins.length === 0 ? { type: 'digest', ...report } : { type: 'copy-digest', ...report, origins },
    );
  }

  /** The replica that proposed the entry at `index`, if it is a member of the current configuration. */
  #senderOf(member: number, index: number): number | undefined {
    const { configuration, startIndex, replicas } = this.#options.membership();
    if (configuration !== this.#configuration) {
      this.#configuration = configuration;
      this.#histories.clear();
      this.#hasSentHistory = false;
    }
    if (index <= startIndex) return undefined;
    return [...replicas].find(([id], i) => member === memberNumber(id) || member === i)?.[1];
  }

  /** The members that are not quarantined, with what they have reported at a checkpoint. */
  #witnesses(checkpoint: number, kind: 'results' | 'state'): readonly Witness[] {
    const { membership, record } = this.#options;
    return [...membership().replicas.values()]
      .filter((replica) => !record.quarantined.has(replica))
      .map((replica) => {
        const report = this.#checkpoints.get(checkpoint)?.get(replica);
        return {
          replica,
          origins: report?.type === 'copy-digest' ? report.origins : [],
          digest: report?.[kind],
        };
      });
  }

  #compare(sender: number, report: Report): void {
    const { record } = this.#options;
    const { checkpoint } = report;
    // A quarantined member stops reporting, so this one has not heard of its quarantine.
    if (record.quarantined.has(sender)) return this.#announce(sender);
    const reports = this.#checkpoints.get(checkpoint) ?? new Map<number, Report>();
    this.#checkpoints.set(checkpoint, reports.set(sender, report));
    for (const old of this.#checkpoints.keys())
      if (this.#checkpoints.size > maxCheckpoints) this.#checkpoints.delete(old);
    const results = this.#witnesses(checkpoint, 'results');
    const states = this.#witnesses(checkpoint, 'state');
    if (hasMismatch(results)) {
      this.#assignBlame(results, { in: 'answers', index: checkpoint, isFirst: false });
      this.#proposeHistory();
    } else if (hasMismatch(states))
      this.#assignBlame(states, { in: 'state', index: checkpoint, isFirst: false });
    else if (results.every(({ digest }) => digest !== undefined)) {
      this.#lastAgreedIndex = Math.max(this.#lastAgreedIndex, checkpoint);
      const hasAllStates = states.every(({ digest }) => digest !== undefined);
      if (hasAllStates && checkpoint > (record.dispute?.onset.index ?? Infinity)) record.dispute = undefined;
    }
    this.#confirmCopy(checkpoint, states);
  }

  /** Makes this member an independent witness once the others have confirmed the state that it copied. */
  #confirmCopy(checkpoint: number, states: readonly Witness[]): void {
    const { record, self } = this.#options;
    const own = states.find(({ replica }) => replica === self)?.digest;
    const isCurrent =
      checkpoint > this.#restoredIndex &&
      this.#computed?.checkpoint === checkpoint &&
      this.#computed.state === own;
    if (record.origins.length > 0 && isCurrent && this.agreementAt(checkpoint).isConfirmed)
      record.origins = [];
  }

  #assignBlame(witnesses: readonly Witness[], onset: Onset): void {
    const { record } = this.#options;
    const majority = majorityDigest(witnesses);
    const dissenters = witnesses.filter(({ digest }) => digest !== undefined && digest !== majority);
    const replicas = dissenters.map(({ replica }) => replica);
    if (majority === undefined) {
      const known = record.dispute;
      record.dispute = {
        onset: earlierOnset(known?.onset, onset),
        replicas: [...new Set([...(known?.replicas ?? []), ...replicas])],
      };
      return;
    }
    for (const replica of replicas) {
      this.#quarantine(replica, onset);
      this.#announce(replica);
    }
  }

  /** Quarantines a replica, which settles a dispute that it was part of. */
  #quarantine(replica: number, onset: Onset): void {
    const { record } = this.#options;
    const { dispute } = record;
    const settles = dispute?.replicas.includes(replica) === true;
    record.quarantine(
      replica,
      settles && dispute.onset.in === onset.in ? earlierOnset(dispute.onset, onset) : onset,
    );
    if (settles) record.dispute = undefined;
  }

  /** Replicates a quarantine, for members that have missed the reports that led to it. */
  #announce(replica: number): void {
    const onset = this.#options.record.quarantined.get(replica);
    if (onset === undefined) return;
    const { index, isFirst = true } = onset;
    this.#options.propose({ type: 'quarantine', replica, index, isFirst, isStateOnly: onset.in === 'state' });
  }

  #proposeHistory(): void {
    if (this.#hasSentHistory) return;
    this.#hasSentHistory = true;
    const { id, propose } = this.#options;
    // Include the last agreed checkpoint, which shows that the divergence started after it.
    propose({ type: 'digests', member: memberNumber(id), ...this.#history.since(this.#lastAgreedIndex) });
  }

  /** Moves the onset of each finding back to the first entry at which the digest histories differ. */
  #locate(sender: number, history: DigestSeries): void {
    const { record } = this.#options;
    this.#proposeHistory();
    // Keep a member's first history: a second one comes after a restart, and is shorter.
    if (!this.#histories.has(sender)) this.#histories.set(sender, history);
    const onsetWith = (quarantined: number | undefined): Onset | undefined =>
      findOnset(
        [...this.#histories]
          .filter(([replica]) => replica === quarantined || !record.quarantined.has(replica))
          .map(([, series]) => series),
      );
    for (const replica of record.quarantined.keys()) {
      const onset = this.#histories.has(replica) ? onsetWith(replica) : undefined;
      if (onset !== undefined) record.quarantine(replica, onset);
    }
    const onset = onsetWith(undefined);
    if (record.dispute !== undefined && onset !== undefined)
      record.dispute = { ...record.dispute, onset: earlierOnset(record.dispute.onset, onset) };
  }
}

/**
 * The number that identifies a member in entries. It depends only on the id, because the membership may change after an
 * entry is proposed. Earlier releases use the member's index in the sorted ids, which is always below
 * `minMemberNumber`.
 */
function memberNumber(id: string): number {
  return minMemberNumber + (createHash('sha256').update(id).digest().readUIntBE(0, 6) % minMemberNumber);
}

const minMemberNumber = 2 ** 47;

function hasMismatch(witnesses: readonly Witness[]): boolean {
  return new Set(witnesses.flatMap(({ digest }) => digest ?? [])).size > 1;
}
