import type { Entry } from '../protocol/entry.js';
import type { DivergenceRecord } from './divergence-record.js';
import {
  areEquivalent,
  comparableResults,
  comparableState,
  differInKeyOrder,
  isComparable,
  maxCheckpoints,
  memberNumber,
  type Report,
  reportIn,
  toLegacyEntry,
} from './reports.js';
import { type Interval, ResultComparison } from './result-comparison.js';
import type { ResultDigests, SessionState } from './sessions.js';
import type { StateDigests } from './state-digest.js';
import { majorityState, updateQuarantines } from './state-verdict.js';
import { hasMismatch, type Witness } from './witnesses.js';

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
  /** The highest version of the state machine that this member is ready to switch to. */
  readonly supported: () => number;
  /** Whether every release of the state machine words its rejections alike, as the key-value store does. */
  readonly hasFixedWording: boolean;
  readonly propose: (entry: Entry) => void;
  readonly stateDigests: () => Promise<StateDigests>;
  /** Called after an entry that may have changed the record. */
  readonly onChange: () => void;
  /** Called if two members' states at a checkpoint differ only in the order of keys. */
  readonly onKeyOrder?: (checkpoint: number) => void;
  /** The number of recent entries whose digests are retained (default 65536). */
  readonly retainedDigests?: number;
}

/** How this member's state compares with that of the others at a checkpoint. */
export interface Agreement {
  /** Whether all members that could decide the matter have reported. */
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

interface Checkpoint extends Interval, Pick<Report, 'unordered'> {
  /** The version in force, and this member's digest of results. */
  readonly version: number;
  readonly results: number | undefined;
  /** By replica. */
  readonly reports: Map<number, Report>;
  hasEchoed?: true;
}

type AppliedState = ResultDigests & Pick<SessionState, 'version'>;

/**
 * Detects divergence between replicas through the log. A `compare` entry marks a checkpoint, and each member reports
 * a digest of the results since the previous one and, on request, a digest of its state. Only states decide a quarantine.
 * Different results are a reason to compare them.
 */
export class ConsistencyCheck {
  /**
   * The entries up to this index were chosen before this member started. It reports only at later checkpoints, because
   * the other reports at earlier ones may come from code that no member runs any more.
   */
  freshAfter: number = Infinity;
  /** The index of the last different results or recovery, or 0 if this member's state has been confirmed since. */
  doubtfulIndex = 0;
  /** How often results have begun to differ. */
  differences = 0;
  readonly #options: ConsistencyCheckOptions;
  readonly #results: ResultComparison;
  readonly #checkpoints = new Map<number, Checkpoint>();
  #lastCheckpoint = 0;
  #isComputing = false;

  constructor(options: ConsistencyCheckOptions) {
    this.#options = options;
    this.#results = new ResultComparison(options.record, options.retainedDigests ?? 65_536);
  }

  /** Whether a digest of the state is being computed. */
  get isComputing(): boolean {
    return this.#isComputing;
  }

  /** Call it after each applied entry. @param entry the result of `decodeCheckEntry` */
  onApplied(index: number, entry: Entry | undefined, state: AppliedState): void {
    this.#results.history.add(index, state.recentDigest ?? 0);
    if (entry === undefined) return;
    if (entry.type === 'compare') return this.#onCheckpoint(index, entry.state, state);
    if (entry.type === 'quarantine') this.#onAnnouncement(entry);
    else if ('member' in entry) {
      const sender = this.#senderOf(entry.member, index);
      if (sender === undefined) return;
      if (entry.type === 'digests') this.#results.locate(sender, entry);
      else if (entry.type !== 'unordered-digests') this.#onReport(sender, reportIn(entry) as Report);
    } else return;
    this.#options.onChange();
  }

  /** Call it when a snapshot at this index has replaced the state. Earlier checkpoints say nothing about the new one. */
  restart(index: number, { recentDigest = 0 }: ResultDigests): void {
    this.#results.history.restart(index, recentDigest);
    this.#checkpoints.clear();
  }

  agreementAt(checkpoint: number): Agreement {
    const { record, self } = this.#options;
    const states = this.#witnesses(checkpoint, 'state');
    const results = this.#witnesses(checkpoint, 'results');
    const trusted = record.trusted(states);
    const own = states.find(({ replica }) => replica === self)?.digest;
    const agreeing = own === undefined ? 0 : trusted.filter(({ digest }) => digest === own).length;
    const awaited = hasMismatch(trusted) ? results : record.trusted(results);
    return {
      isComplete: awaited.every(({ digest }) => digest !== undefined),
      isConfirmed: agreeing > 0 && (agreeing === trusted.length || majorityState(record, states) === own),
      hasMismatch: hasMismatch(trusted),
      agreeing,
    };
  }

  /** The highest version that all members supported at a checkpoint, or 0 if one has not reported. */
  commonVersionAt(checkpoint: number): number {
    const reports = this.#checkpoints.get(checkpoint)?.reports;
    const replicas = [...this.#options.membership().replicas.values()];
    return Math.min(
      this.#options.supported(),
      ...replicas.map((replica) => reports?.get(replica)?.supported ?? 0),
    );
  }

  #onCheckpoint(index: number, wantsState: boolean, state: AppliedState): void {
    const { version, recentDigest: results } = state;
    this.#checkpoints.set(index, {
      index,
      previous: this.#lastCheckpoint,
      version,
      results,
      unordered: state.unordered,
      reports: new Map(),
    });
    this.#lastCheckpoint = index;
    const [oldest = 0] = this.#checkpoints.size > maxCheckpoints ? this.#checkpoints.keys() : [];
    this.#checkpoints.delete(oldest);
    if (index > this.freshAfter) void this.#report(index, wantsState, state);
  }

  /** Proposes this member's digests at a checkpoint. Omits those of the state if earlier ones are still being computed. */
  async #report(
    checkpoint: number,
    wantsState: boolean,
    { version, recentDigest: results, digest: legacyResults, unordered }: AppliedState,
  ): Promise<void> {
    const { id, record, propose, stateDigests } = this.#options;
    const supported = this.#options.supported();
    // Read the origins first: a snapshot may replace the state while its digest is computed.
    const { origins } = record;
    let digests: StateDigests | undefined;
    if (wantsState && !this.#isComputing) {
      this.#isComputing = true;
      // Ignore serialization errors here: they are reported when a snapshot is taken.
      digests = await stateDigests().catch(() => undefined);
      this.#isComputing = false;
    }
    const member = memberNumber(id);
    const report = {
      member,
      checkpoint,
      version,
      supported,
      results,
      legacyResults,
      unordered,
      ...digests,
      origins,
    };
    const { content } = report;
    propose(content ? { ...report, content, type: 'content-report' } : { ...report, type: 'report' });
  }

  /** The replica that proposed the entry at `index`, if it is a member of the current configuration. */
  #senderOf(member: number, index: number): number | undefined {
    const { startIndex, replicas } = this.#options.membership();
    if (index <= startIndex) return undefined;
    return [...replicas].find(([id], i) => member === memberNumber(id) || member === i)?.[1];
  }

  /** All members, with what they have reported at a checkpoint. */
  #witnesses(checkpoint: number, kind: 'results' | 'state'): readonly Witness[] {
    const { membership, hasFixedWording } = this.#options;
    const reports = this.#checkpoints.get(checkpoint)?.reports;
    const all = [...(reports?.values() ?? [])];
    const digestOf = kind === 'results' ? comparableResults : comparableState;
    return [...membership().replicas.values()].map((replica) => {
      const report = reports?.get(replica);
      return {
        replica,
        origins: report?.origins ?? [],
        digest: report && digestOf(report, all, hasFixedWording),
      };
    });
  }

  #onReport(sender: number, report: Report): void {
    const { record } = this.#options;
    const checkpoint = this.#checkpoints.get(report.checkpoint);
    // A second report is an echo, or comes from a replay in an earlier release.
    if (checkpoint === undefined || checkpoint.reports.has(sender)) return;
    const { index } = checkpoint;
    checkpoint.reports.set(sender, report);
    this.#compareResults(checkpoint, sender, report);
    const states = this.#witnesses(index, 'state');
    const blamed = updateQuarantines(record, index, states);
    if (index <= this.freshAfter) return;
    const isReordered = [...checkpoint.reports.values()].some((other) => differInKeyOrder(report, other));
    if (isReordered) this.#options.onKeyOrder?.(index);
    // In earlier releases a quarantined member stops reporting, so this one has not heard of its quarantine.
    for (const replica of new Set(report.isLegacy ? [sender, ...blamed] : blamed)) this.#announce(replica);
    this.#echo(checkpoint);
    if (!this.agreementAt(index).isConfirmed) return;
    // The others have confirmed this member's state. If it was a copy, it is an independent witness from now on.
    if (record.origins.length > 0) record.origins = [];
    if (index >= this.doubtfulIndex) this.doubtfulIndex = 0;
  }

  #compareResults(checkpoint: Checkpoint, sender: number, report: Report): void {
    const { id, record, propose } = this.#options;
    const { index, version, results, reports } = checkpoint;
    const outcome =
      index > this.freshAfter ? this.#results.compare(index, this.#witnesses(index, 'results')) : 'equal';
    if (outcome === 'new') {
      this.differences += 1;
      if ([...reports.values()].every((other) => other.results !== undefined))
        propose({ type: 'digests', member: memberNumber(id), ...this.#results.seriesOf(checkpoint) });
    }
    // This member's own report is missing if it was down at that time, or if the report was lost.
    const differsFromOwn =
      report.version !== version ||
      (results !== undefined &&
        (report.results ?? results) !== results &&
        !areEquivalent(checkpoint, report));
    if (outcome !== 'equal' || (differsFromOwn && !record.quarantined.has(sender)))
      this.doubtfulIndex = Math.max(this.doubtfulIndex, index);
  }

  /**
   * Repeats this member's report for a member of an earlier release, which needs witnesses for its backups. Only a report
   * that agrees is repeated, because that member would take another wording of an error, or order of keys, for corruption.
   */
  #echo(checkpoint: Checkpoint): void {
    const own = checkpoint.reports.get(this.#options.self);
    if (own === undefined || checkpoint.hasEchoed) return;
    const agrees = ({ isLegacy, legacyResults, legacyState }: Report): boolean =>
      isLegacy &&
      legacyResults === own.legacyResults &&
      (legacyState === undefined || (own.legacyState ?? legacyState) === legacyState);
    const reports = [...checkpoint.reports.values()];
    const older = own.content ? reports.filter(({ state, content }) => state !== undefined && !content) : [];
    if (reports.some(agrees)) this.#options.propose(toLegacyEntry(own));
    else if (older.some((other) => isComparable(own, other)))
      this.#options.propose({ ...own, type: 'report' });
    else return;
    checkpoint.hasEchoed = true;
  }

  /** Replicates a quarantine, for members that have missed the reports that led to it. */
  #announce(replica: number): void {
    const onset = this.#options.record.quarantined.get(replica);
    if (onset === undefined) return;
    const { index, isFirst = true } = onset;
    this.#options.propose({ type: 'quarantine', replica, index, isFirst, isStateOnly: onset.in === 'state' });
  }

  #onAnnouncement({ replica, index, isFirst, isStateOnly }: Entry & { readonly type: 'quarantine' }): void {
    const { record } = this.#options;
    const hasAgreedSince =
      !record.quarantined.has(replica) && (record.lastComparedAt.get(replica) ?? -1) >= index;
    if (!hasAgreedSince)
      record.quarantine(replica, {
        in: isStateOnly ? 'state' : 'answers',
        index,
        ...(!isFirst && { isFirst }),
      });
  }
}
