import { availableParallelism } from 'node:os';
import { InputError } from '@synod/tla';
import { jobPool } from '@synod/tla/node';
import { terminalProgress } from '../../terminal/progress.js';
import { onStopRequest } from '../../terminal/stop-request.js';
import { addTallies, type BatchResult, type RunContext, runBatch, type Tally } from './batch.js';
import type { LogPlan } from './log/batch.js';
import type { Seeds, SelectedSeeds, SimulateOptions, SimulationPlan } from './options.js';
import type { SimulateJob } from './worker.js';

/** The number of seeds sent to a worker at a time. */
const batchSize = 50;

/** The combined result of all seeds. */
export interface Outcome<T = Tally> {
  /** Statistics of the runs up to and including the first failure. */
  readonly tally: T;
  /** The lowest seed that failed. */
  readonly failedSeed: number | undefined;
  /** Whether the simulation was interrupted before all runs finished. */
  readonly stopped: boolean;
  /** The coverage of each worker's runs. */
  readonly coverageReports: readonly unknown[];
}

interface RunSeedsOptions {
  /** Whether a stop was requested. */
  readonly stopped: () => boolean;
  /** Called with the number of runs finished so far. */
  readonly onRuns: (runs: number) => void;
}

/**
 * Runs a range of seeds on a pool. The result does not depend on the pool size: if several runs fail, the lowest seed
 * is reported and later runs are not counted.
 */
export async function runSeeds<T extends { readonly runs: number }>(
  { from, to }: Seeds,
  pool: RunPool<T>,
  { stopped, onRuns }: RunSeedsOptions,
  emptyTally: T,
): Promise<Outcome<T>> {
  const results: BatchResult<T>[] = [];
  let next = from;
  let failedSeed: number | undefined;
  let runs = 0;
  const hasWork = (): boolean => next <= to && (failedSeed === undefined || next < failedSeed) && !stopped();
  const work = async (): Promise<void> => {
    while (hasWork()) {
      const seeds = { from: next, to: Math.min(to, next + batchSize - 1) };
      next = seeds.to + 1;
      const result = await pool.run(seeds);
      results.push(result);
      runs += result.tally.runs;
      onRuns(runs);
      if (result.failedSeed !== undefined)
        failedSeed = Math.min(failedSeed ?? result.failedSeed, result.failedSeed);
    }
  };
  await Promise.all(Array.from({ length: pool.size }, work));
  const counted = results.filter(({ seeds }) => failedSeed === undefined || seeds.from <= failedSeed);
  return {
    tally: counted.reduce((sum, { tally }) => addTallies(sum, tally), emptyTally),
    failedSeed,
    stopped: failedSeed === undefined && next <= to,
    coverageReports: await pool.coverageReports(),
  };
}

/** Simulates and checks runs, in worker threads or in this thread. */
export interface RunPool<T = Tally> {
  /** The number of batches that the pool runs concurrently. */
  readonly size: number;
  run(seeds: Seeds): Promise<BatchResult<T>>;
  /** Collects each worker's coverage report, which is undefined if coverage was not requested. */
  coverageReports(): Promise<readonly unknown[]>;
  readonly end: () => Promise<void>;
}

/** A {@link localPool} for single-decree Paxos simulations. */
export function singleThreadPool(context: RunContext): RunPool {
  return localPool(
    (seeds) => runBatch(context, seeds),
    () => context.suite?.report(),
  );
}

/** A pool that runs in this thread and yields to the event loop between batches. */
export function localPool<T>(
  run: (seeds: Seeds) => BatchResult<T>,
  coverageReport: () => unknown = () => undefined,
): RunPool<T> {
  return {
    size: 1,
    run: (seeds) =>
      new Promise((resolve, reject) => {
        setImmediate(() => {
          try {
            resolve(run(seeds));
          } catch (error) {
            reject(error);
          }
        });
      }),
    coverageReports: async () => [coverageReport()],
    end: async () => {},
  };
}

export function threadPool<T = Tally>(plan: SimulationPlan | LogPlan, size: number): RunPool<T> {
  const threads = jobPool<SimulateJob, unknown>({
    worker: new URL('./worker.js', import.meta.url),
    data: plan,
    most: size,
    nursery: 64, // V8 young generation size, in MB
  });
  return {
    size,
    run: async (seeds) => (await threads.run({ type: 'seeds', seeds })) as BatchResult<T>,
    coverageReports: () => threads.each({ type: 'coverage' }),
    end: threads.end,
  };
}

/** The number of workers, which is at most the number of batches. */
export function workerCount({ workers }: Pick<SimulateOptions, 'workers'>, runs: number): number {
  if (workers === 0) throw new InputError('options', '--workers must be at least 1.');
  return Math.min(workers ?? availableParallelism(), 64, Math.ceil(runs / 50));
}

/** The combined result of all seeds, with the elapsed time and the number of workers used. */
export interface TimedOutcome<T = Tally> extends SelectedSeeds {
  readonly outcome: Outcome<T>;
  readonly seconds: number;
  readonly workers: number;
}

/** Runs all seeds and shows progress. Ctrl-C stops early with partial results. */
export async function simulateSeeds<T extends { readonly runs: number }>(
  selected: SelectedSeeds,
  workers: number,
  openPool: () => Promise<RunPool<T>>,
  emptyTally: T,
): Promise<TimedOutcome<T>> {
  const { seeds } = selected;
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  const total = seeds.to - seeds.from + 1;
  const progress = terminalProgress();
  const onRuns = (runs: number): void =>
    progress(`${runs} of ${total} runs, ${Math.round(runs / seconds())} runs/s`);
  const outcome = await withInterrupt(async (stopped) => {
    const pool = await openPool();
    return runSeeds(seeds, pool, { stopped, onRuns }, emptyTally).finally(pool.end);
  }).finally(() => progress.done());
  return { ...selected, outcome, seconds: seconds(), workers };
}

/** Runs a callback that can poll for Ctrl-C or SIGTERM. A second Ctrl-C terminates the process. */
async function withInterrupt<T>(action: (stopped: () => boolean) => Promise<T>): Promise<T> {
  let interrupted = false;
  const removeHandler = onStopRequest(() => {
    interrupted = true;
  });
  try {
    return await action(() => interrupted);
  } finally {
    removeHandler();
  }
}
