import type { Tlc } from '@synod/tlc';
import { type MeasuredCommand, type Measurement, measure } from '../measure/process.js';
import { type Summary, summarize } from '../measure/summary.js';

/** One implementation of a benchmark's task. */
export interface Variant {
  readonly name: string;
  readonly command: MeasuredCommand;
  /** Limits the number of runs, for a variant that takes minutes. */
  readonly maxRuns?: number;
}

/** A benchmark: a task, and the variants that are compared on it. */
export interface Benchmark {
  readonly id: string;
  readonly group: Group;
  /** The description of the task. */
  readonly task: string;
  /** What the input makes the program do, such as the number of distinct states. */
  readonly work: string;
  /** Writes the input, just before the first run. */
  readonly prepare?: () => void;
  /** The program to measure. */
  readonly subject: Variant;
  /** The program to compare with. It is run alternately with `subject`. */
  readonly baseline?: Variant;
  /** The size of the task, from which throughput is computed. */
  readonly amount?: { readonly unit: 'states' | 'events' | 'MB'; readonly count: number };
  /** The performance goal. */
  readonly goal?: Goal;
}

export const groups = [
  'explore',
  'check',
  'small',
  'read',
  'validate',
  'lengths',
  'public',
  'concurrent',
  'prove',
  'partition',
  'raft',
  'reducer',
  'history',
  'conditions',
  'growth',
] as const;

export type Group = (typeof groups)[number];

/** A performance goal. Speedup and slowdown are relative to the baseline, and throughput is in units per second. */
export type Goal =
  | { readonly type: 'speedup'; readonly min: number; readonly maxPeakBytes?: number }
  | { readonly type: 'slowdown'; readonly max: number }
  // At most `max` times the CPU time or peak RSS of the earlier row `of`, or else of the baseline.
  | {
      readonly type: 'cpu' | 'memory';
      readonly max: number;
      readonly of?: string;
      /** An earlier row with a longer input, whose CPU time and peak RSS this one must not exceed either. */
      readonly longer?: string;
      readonly maxPeakBytes?: number;
    }
  | { readonly type: 'duration'; readonly maxSeconds: number }
  | { readonly type: 'throughput'; readonly min: number };

/** The measurements of one variant. */
export interface VariantResult {
  readonly name: string;
  readonly seconds: Summary;
  /** The median. */
  readonly cpuSeconds: number | undefined;
  readonly peakBytes: number | undefined;
}

/** The measurements of a benchmark. */
export interface BenchmarkResult {
  readonly benchmark: Benchmark;
  readonly subject: VariantResult;
  readonly baseline: VariantResult | undefined;
  /** The baseline's time divided by the subject's. */
  readonly ratio: number | undefined;
  /** Whether the goal is met; undefined if the benchmark has no goal, or what it compares was not measured. */
  readonly met: boolean | undefined;
}

export type Runs = readonly Measurement[];

/** The environment of the benchmarks. */
export interface BenchContext {
  /** The repository root. */
  readonly root: string;
  /** A temporary directory for generated files. */
  readonly scratch: string;
  readonly tlc: Pick<Tlc, 'jar' | 'java'>;
  /** Multiplies the length of the long traces. */
  readonly scale?: number;
  /** A built clone of the release that `lengths` and `public` compare with. By default, it is built on first use. */
  readonly releaseDir?: string | undefined;
  /** The clones that hold the public specifications. */
  readonly publicDir?: string | undefined;
}

/** Summarizes the runs of a benchmark and checks them against its goal. */
export function summarizeBenchmark(
  benchmark: Benchmark,
  runs: Runs,
  baselineRuns: Runs,
  earlier: readonly BenchmarkResult[] = [],
): BenchmarkResult {
  const subject = summarizeVariant(benchmark.subject, runs);
  const baseline = benchmark.baseline && summarizeVariant(benchmark.baseline, baselineRuns);
  const ratio = baseline && baseline.seconds.median / subject.seconds.median;
  const referenceOf = (id: string | undefined): VariantResult | undefined =>
    id === undefined ? baseline : earlier.find((result) => result.benchmark.id === id)?.subject;
  return { benchmark, subject, baseline, ratio, met: isMet(benchmark, subject, ratio, referenceOf) };
}

function summarizeVariant({ name }: Variant, runs: Runs): VariantResult {
  const peaks = runs.flatMap(({ peakBytes }) => (peakBytes === undefined ? [] : [peakBytes]));
  const cpuTimes = runs.flatMap(({ cpuSeconds }) => cpuSeconds ?? []);
  return {
    name,
    seconds: summarize(runs.map(({ seconds }) => seconds)),
    cpuSeconds: cpuTimes.length === 0 ? undefined : summarize(cpuTimes).median,
    peakBytes: peaks.length === 0 ? undefined : Math.max(...peaks),
  };
}

function isMet(
  { goal, amount }: Benchmark,
  subject: VariantResult,
  ratio: number | undefined,
  referenceOf: (id: string | undefined) => VariantResult | undefined,
): boolean | undefined {
  switch (goal?.type) {
    case undefined:
      return undefined;
    case 'speedup':
      return (ratio ?? 0) >= goal.min && isWithin(subject.peakBytes, goal.maxPeakBytes);
    case 'slowdown':
      return 1 / (ratio ?? 0) <= goal.max;
    case 'cpu':
    case 'memory': {
      const field = goal.type === 'cpu' ? 'cpuSeconds' : 'peakBytes';
      const [own, reference] = [subject[field], referenceOf(goal.of)?.[field]];
      const longer = goal.longer === undefined ? undefined : referenceOf(goal.longer);
      if (longer !== undefined && exceeds(subject, longer)) return false;
      if (own === undefined || reference === undefined) return undefined;
      return own <= goal.max * reference && isWithin(subject.peakBytes, goal.maxPeakBytes);
    }
    case 'duration':
      return subject.seconds.median < goal.maxSeconds;
    case 'throughput':
      return (amount?.count ?? 0) / subject.seconds.median >= goal.min;
  }
}

/** Identical runs differ by about this factor. */
const noise = 1.1;

function exceeds(subject: VariantResult, other: VariantResult): boolean {
  const fields = ['cpuSeconds', 'peakBytes'] as const;
  return fields.some((field) => (subject[field] ?? 0) > noise * (other[field] ?? 0));
}

/** Whether the peak memory is below the limit. If there is a limit, an unmeasured peak fails. */
function isWithin(peakBytes: number | undefined, maxBytes: number | undefined): boolean {
  return maxBytes === undefined || (peakBytes !== undefined && peakBytes < maxBytes);
}

/** The runs of both variants of a benchmark. */
interface AlternatingRuns {
  readonly runs: readonly Measurement[];
  readonly baselineRuns: readonly Measurement[];
}

/**
 * Runs both variants alternately, so that background load affects them equally.
 *
 * @param runCount the number of runs of a variant without `maxRuns`
 * @param onRun called before each run
 */
export async function runInterleaved(
  benchmark: Benchmark,
  runCount: number,
  onRun: (variant: string, run: number) => void,
  signal?: AbortSignal,
): Promise<AlternatingRuns> {
  const runs: Measurement[] = [];
  const baselineRuns: Measurement[] = [];
  const runOnce = async (
    variant: Variant | undefined,
    results: Measurement[],
    run: number,
  ): Promise<void> => {
    if (variant === undefined || run > (variant.maxRuns ?? runCount)) return;
    onRun(variant.name, run);
    results.push(await measure(variant.command, signal));
  };
  benchmark.prepare?.();
  for (let run = 1; run <= runCount; run++) {
    await runOnce(benchmark.baseline, baselineRuns, run);
    await runOnce(benchmark.subject, runs, run);
  }
  return { runs, baselineRuns };
}
