import type { Entry } from '../protocol/entry.js';
import { ServiceError } from '../protocol/errors.js';
import { areEquivalent, maxCheckpoints, memberNumber, type Report, reportIn } from './reports.js';
import type { ResultDigests } from './sessions.js';

interface Checkpoint {
  readonly index: number;
  /** What this process has computed. */
  readonly computed: ResultDigests;
  /** What the log has recorded, by member number. */
  readonly reports: Map<number, Report>;
}

/**
 * Compares the results of a replay with those that this member reported before its restart. If they differ, the code has
 * changed the meaning of commands that may have been acknowledged.
 */
export class ReplayCheck {
  readonly #member: number;
  readonly #isQuarantined: () => boolean;
  readonly #checkpoints = new Map<number, Checkpoint>();
  /** Each with a test of whether it still differs, given the reports that have arrived since. */
  readonly #suspects = new Map<Checkpoint, () => boolean>();

  constructor(id: string, isQuarantined: () => boolean) {
    this.#member = memberNumber(id);
    this.#isQuarantined = isQuarantined;
  }

  /** Whether `conclude` has a difference to judge. Until then, the state must not be served. */
  get hasDoubt(): boolean {
    return this.#suspects.size > 0;
  }

  onApplied(index: number, entry: Entry, { digest, recentDigest, unordered }: ResultDigests): void {
    if (entry.type === 'compare') {
      this.#checkpoints.set(index, {
        index,
        computed: { digest, recentDigest, unordered },
        reports: new Map(),
      });
      const [oldest = 0] = this.#checkpoints.size > maxCheckpoints ? this.#checkpoints.keys() : [];
      this.#checkpoints.delete(oldest);
    }
    const report = reportIn(entry);
    const checkpoint = report && this.#checkpoints.get(report.checkpoint);
    if (report === undefined || checkpoint === undefined) return;
    if (checkpoint.reports.get(report.member)?.isLegacy === false) return;
    checkpoint.reports.set(report.member, report);
    if (report.member !== this.#member) return;
    // A legacy digest covers all earlier results, so the latest one says what this member last served.
    if (report.isLegacy) this.#suspects.clear();
    if (contradicts(checkpoint.computed, report)) this.#suspects.set(checkpoint, () => true);
    else if (
      report.legacyResults !== checkpoint.computed.digest &&
      !areEquivalent(checkpoint.computed, report, 'total')
    )
      this.#suspectIfAfterGap(checkpoint);
  }

  /** A gap may still close, because a report with a digest of the state can be overtaken by those of later checkpoints. */
  #suspectIfAfterGap(checkpoint: Checkpoint): void {
    const gaps = [...this.#checkpoints.values()].filter(
      (other) => other.index < checkpoint.index && isGap(other),
    );
    // Only this member's report closes it. Another member may have been running the new rules already.
    const isOpen = ({ computed, reports }: Checkpoint): boolean => {
      const own = reports.get(this.#member);
      return own === undefined || contradicts(computed, own);
    };
    if (gaps.length > 0) this.#suspects.set(checkpoint, () => gaps.some(isOpen));
  }

  /**
   * Call it when all available entries are applied, so that the reports of the other members are known too.
   *
   * @returns the error with which the member must stop, if any
   */
  conclude(): ServiceError | undefined {
    const contradicted = [...this.#suspects].find(
      ([checkpoint, differs]) => differs() && this.#wasAgreed(checkpoint),
    )?.[0];
    this.#suspects.clear();
    // A quarantined member serves nothing until its state agrees with that of the others.
    if (contradicted === undefined || this.#isQuarantined()) return undefined;
    return new ServiceError(
      'replay-mismatch',
      `this code gives other results than the log has recorded for the commands before index ${contradicted.index}, ` +
        'so it would change what clients were told. Nothing is lost: start the previous code, let it serve a read, ' +
        'stop it with stop(), and deploy again. To change the rules of "apply", declare a "machineVersion". ' +
        'To roll back code that has lost data, start once with the option startFrom: "log". ' +
        'If the code is unchanged, "apply" is not deterministic, or "restore" changes the state, for example the order of its items. ' +
        'To accept the new results, start once with "checkReplay: false", let it serve a read, and stop it with stop().',
    );
  }

  /** If the members never agreed on the recorded results, the replay may be the one that is right. */
  #wasAgreed({ reports }: Checkpoint): boolean {
    const own = reports.get(this.#member) as Report;
    const recorded = { digest: own.legacyResults, recentDigest: own.results, unordered: own.unordered };
    const dissenters = [...reports.values()].filter((other) => contradicts(recorded, other));
    return 2 * dissenters.length < reports.size;
  }
}

/** Whether no report confirms the interval before a checkpoint. Only the running digest covers the results in it. */
function isGap({ computed, reports }: Checkpoint): boolean {
  return (
    computed.recentDigest !== 0 && [...reports.values()].every((report) => contradicts(computed, report))
  );
}

function contradicts(computed: ResultDigests, report: Report): boolean {
  if (areEquivalent(computed, report)) return false;
  const [{ digest, recentDigest }, { results, legacyResults }] = [computed, report];
  return results === undefined || recentDigest === undefined
    ? legacyResults !== digest
    : results !== recentDigest;
}
