import { createDigestHistory, type DigestHistory, type DigestSeries, findOnset } from './digest-history.js';
import { type DivergenceRecord, earlierOnset } from './divergence-record.js';
import { hasMismatch, majorityDigest, type Witness } from './witnesses.js';

/** The entries after one checkpoint, up to the next. */
export interface Interval {
  readonly previous: number;
  readonly index: number;
}

/** Records different results, and finds the first command affected from the members' digests after each entry. */
export class ResultComparison {
  readonly history: DigestHistory;
  readonly #record: DivergenceRecord;
  /** The checkpoint at which the recorded difference was found. */
  #checkpoint = 0;
  readonly #histories = new Map<number, DigestSeries>();

  constructor(record: DivergenceRecord, retainedDigests: number) {
    this.#record = record;
    this.history = createDigestHistory(retainedDigests);
  }

  /** @returns whether the results differ, and if so, whether that continues a known difference */
  compare(checkpoint: number, results: readonly Witness[]): 'equal' | 'new' | 'known' {
    const record = this.#record;
    if (!hasMismatch(record.trusted(results))) return 'equal';
    const majority = majorityDigest(record.trusted(results));
    const replicas = record
      .trusted(results)
      .filter(({ digest }) => digest !== undefined && digest !== majority)
      .map(({ replica }) => replica);
    const known = record.resultDifference;
    const found = { replicas, isDisputed: majority === undefined };
    if (known?.replicas.some((replica) => !record.quarantined.has(replica)) === true) {
      const isBetterKnown = majority !== undefined || checkpoint === this.#checkpoint;
      record.resultDifference = { ...known, ...(isBetterKnown && found) };
      return 'known';
    }
    record.resultDifference = { ...found, onset: { in: 'answers', index: checkpoint, isFirst: false } };
    this.#checkpoint = checkpoint;
    this.#histories.clear();
    return 'new';
  }

  /** This member's digests in an interval. They start from 0, which shows that a difference began within it. */
  seriesOf({ previous, index }: Interval): DigestSeries {
    const { from, digests } = this.history.since(previous + 1);
    const within = digests.slice(0, Math.max(0, index + 1 - from));
    return from === previous + 1 ? { from: previous, digests: [0, ...within] } : { from, digests: within };
  }

  /** Moves the onset of the difference back to the first entry at which the members' digests differ. */
  locate(sender: number, series: DigestSeries): void {
    const record = this.#record;
    const difference = record.resultDifference;
    if (difference === undefined || series.from + series.digests.length !== this.#checkpoint + 1) return;
    const onset = findOnset([...this.#histories.set(sender, series).values()]);
    if (onset === undefined) return;
    record.resultDifference = { ...difference, onset: earlierOnset(difference.onset, onset) };
    for (const replica of difference.replicas)
      if (record.quarantined.has(replica)) record.quarantine(replica, onset);
    if (record.dispute !== undefined) record.addDispute([], onset);
  }
}
