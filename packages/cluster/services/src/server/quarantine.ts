import type { ReplicatedLog } from '@synod/log';
import type { Divergence } from '../protocol/status.js';
import type { Membership } from '../state/consistency-check.js';
import {
  DivergenceRecord,
  earlierOnset,
  type Onset,
  replicaNumber,
  type StoredDivergenceRecord,
} from '../state/divergence-record.js';

interface Reporter {
  readonly onDivergence: (divergence: Divergence) => void;
  readonly onDifferentResults: (divergence: Divergence) => void;
  readonly report: (level: 'info' | 'error', event: string, detail: string) => void;
}

/**
 * How long a finding must stand before it is reported. Members report one after another, so every divergence starts as
 * a dispute between the first two, and its exact onset is found last.
 */
const settleMs = { onset: 1000, dispute: 3000 };

/** Different results stay in the status for this long after the last mismatch, so that monitoring sees them. */
const resultsShownMs = 60_000;

/** Applies a member's `DivergenceRecord` to the current membership: who is quarantined, and what is reported. */
export class Quarantine {
  readonly record: DivergenceRecord = new DivergenceRecord();
  /** This member's `replicaNumber`. */
  readonly self: number;
  /** Set while a replay is in doubt. The member then serves nothing, as if it were quarantined. */
  isWithheld = false;
  readonly #log: Pick<ReplicatedLog, 'status' | 'takeSnapshot'>;
  readonly #reporter: Reporter;
  readonly #listeners: (() => void)[] = [];
  readonly #endListeners: (() => void)[] = [];
  /** The index of the state that this member found on its own disk. A later snapshot comes from another member. */
  readonly #recoveredIndex: number;
  #membership: Membership | undefined;
  #wasActive = false;
  /** The quarantined replicas at the last change of the record. */
  #known: readonly number[] = [];
  #lastDifference: DivergenceRecord['resultDifference'];
  readonly #ageMs = { onset: 0, dispute: 0, results: 0, lastMismatch: 0 };

  constructor(log: Pick<ReplicatedLog, 'status' | 'takeSnapshot'>, reporter: Reporter) {
    const { member, disk = '', joining, index } = log.status();
    this.#log = log;
    this.#reporter = reporter;
    this.self = replicaNumber(member, disk);
    this.#recoveredIndex = joining === undefined ? index : -1;
  }

  /** Whether this member must not serve its state. */
  get isActive(): boolean {
    return this.isWithheld || this.record.quarantined.has(this.self);
  }

  get isDisputed(): boolean {
    return this.#disputants().length > 0;
  }

  /** The quarantined members. */
  members(): readonly string[] {
    const { quarantined } = this.record;
    return quarantined.size === 0 ? [] : this.#namesOf((replica) => quarantined.has(replica));
  }

  membership(): Membership {
    const { configuration, startIndex = 0, members = {}, joining } = this.#log.status();
    if (this.#membership?.configuration === configuration) return this.#membership;
    const sorted = Object.entries(members).toSorted(([a], [b]) => (a < b ? -1 : 1));
    const replicas = new Map(sorted.map(([id, { disk }]) => [id, replicaNumber(id, disk)]));
    // Until its snapshot arrives, a member that has missed a membership change can only be replaying an earlier log.
    if (joining !== undefined) return { configuration, startIndex: Infinity, replicas };
    const membership = { configuration, startIndex, replicas };
    // The disks of the first configuration become known during the handshake.
    if (sorted.every(([, { disk }]) => disk !== '')) this.#membership = membership;
    return membership;
  }

  /** The divergence among the current members, if any. A dispute takes precedence, because it needs a decision. */
  divergence(): Divergence | undefined {
    const { dispute, quarantined } = this.record;
    if (dispute !== undefined && this.#ageMs.dispute >= settleMs.dispute && this.isDisputed)
      return { ...dispute.onset, members: this.#disputants(), isDisputed: true };
    const members = this.members();
    if (members.length === 0) return undefined;
    const onsets = [...this.membership().replicas.values()].flatMap(
      (replica) => quarantined.get(replica) ?? [],
    );
    return { ...onsets.reduce((a: Onset, b) => earlierOnset(a, b)), members };
  }

  /** Recent different results, unless the states of those members are known to differ too. */
  differentResults(): Divergence | undefined {
    const { resultDifference: difference, quarantined } = this.record;
    if (difference === undefined || this.#ageMs.results < settleMs.onset || this.isDisputed) return undefined;
    const members = this.#namesOf(
      (replica) => difference.replicas.includes(replica) && !quarantined.has(replica),
    );
    if (members.length === 0) return undefined;
    return { ...difference.onset, members, ...(difference.isDisputed && { isDisputed: true }) };
  }

  /** Calls the listener when this member is quarantined, before it applies another entry. */
  onActive(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Calls the listener when this member's quarantine has ended. */
  onEnded(listener: () => void): void {
    this.#endListeners.push(listener);
  }

  /** Call it after the record has changed. */
  onChange(): void {
    const { quarantined } = this.record;
    const released = this.#known.filter((replica) => !quarantined.has(replica));
    const hasChanged = released.length > 0 || quarantined.size !== this.#known.length;
    this.#known = [...quarantined.keys()];
    // The log has the change too, but after a crash the member may not know yet that those entries were chosen. A
    // quarantined member keeps its log instead: a replay, perhaps with the previous code, may give it the right state.
    if (hasChanged && !this.isActive) this.#log.takeSnapshot();
    for (const id of this.#namesOf((replica) => released.includes(replica)))
      this.#reporter.report(
        'info',
        'quarantine-ended',
        `the state of ${id} agrees with that of the majority again`,
      );
    if (this.isActive === this.#wasActive) return;
    this.#wasActive = this.isActive;
    for (const listener of this.isActive ? this.#listeners : this.#endListeners) listener();
  }

  onRestore(stored: StoredDivergenceRecord | undefined, index: number): void {
    this.record.restore(this.self, stored, index > this.#recoveredIndex);
    this.#known = stored?.quarantined.map(([replica]) => replica) ?? [];
    this.onChange();
  }

  /** Lifts the quarantine in a forced new cluster: the operator has chosen this state, and no other is left. */
  onForced(): void {
    const detail =
      'this member was quarantined, and a new cluster was forced from its state, which may be wrong';
    if (this.isActive) this.#reporter.report('error', 'quarantine-lifted', detail);
    this.record.clear();
    this.#known = [];
    this.onChange();
  }

  tick(tickMs: number): void {
    const { onset, dispute } = this.#ageMs;
    const divergence = this.divergence();
    this.#ageMs.onset = divergence === undefined ? 0 : onset + tickMs;
    this.#ageMs.dispute = this.isDisputed ? dispute + tickMs : 0;
    const isLocating = divergence?.in === 'answers' && divergence.isFirst === false && onset < settleMs.onset;
    if (divergence !== undefined && !isLocating) this.#reporter.onDivergence(divergence);
    this.#tickResults(tickMs);
  }

  #tickResults(tickMs: number): void {
    const { resultDifference: difference } = this.record;
    const ageMs = this.#ageMs;
    ageMs.results = difference === undefined ? 0 : ageMs.results + tickMs;
    ageMs.lastMismatch = difference === this.#lastDifference ? ageMs.lastMismatch + tickMs : 0;
    this.#lastDifference = difference;
    if (ageMs.lastMismatch > resultsShownMs) this.record.resultDifference = undefined;
    const different = this.differentResults();
    if (different !== undefined) this.#reporter.onDifferentResults(different);
  }

  /** The members in a dispute. It ends when an operator has removed or replaced all but one. */
  #disputants(): readonly string[] {
    const { dispute, quarantined } = this.record;
    if (dispute === undefined) return [];
    const names = this.#namesOf((replica) => dispute.replicas.includes(replica) && !quarantined.has(replica));
    return names.length > 1 ? names : [];
  }

  #namesOf(matches: (replica: number) => boolean): readonly string[] {
    return [...this.membership().replicas].filter(([, replica]) => matches(replica)).map(([id]) => id);
  }
}
