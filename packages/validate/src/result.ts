import type { TraceReport } from '@synod/trace-validation/internal';

/** The result of `validateTraces`. */
export interface ValidateTracesResult {
  /**
   * `diverges` if any execution does. Otherwise `could not tell` if anything is undecided or there was no event to
   * validate, and `conforms` if not.
   */
  readonly verdict: TraceReport['verdict'];
  /** One report per execution. A store's traces have one per configuration, and one per membership change. */
  readonly executions: readonly TraceReport[];
  /** The files in the input directories that were not validated. */
  readonly skippedFiles: readonly SkippedFile[];
  /** Present if the `shard` option was given. */
  readonly shard?: ShardReport;
  /** What the verdict does not cover, and why. */
  readonly unchecked: NonNullable<TraceReport['unchecked']>;
}

/** One of `count` parts of the input. `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** A shard, with the number of its own files and that of all shards. */
export interface ShardReport extends Shard {
  readonly selected: number;
  readonly total: number;
}

/** A file in an input directory that was not validated. */
export interface SkippedFile {
  readonly file: string;
  /** Why it was skipped, such as `not a trace file name`. */
  readonly reason: string;
}
