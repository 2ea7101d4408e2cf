import { availableParallelism } from 'node:os';
import { InputError } from '@synod/tla';
import { jobPool } from '@synod/tla/node';
import { terminalProgress } from '../../terminal/display.js';
import { addTallies, type BatchResult, type RunContext, runBatch, type Tally } from './batch.js';
import type { LogPlan } from './log/batch.js';
import type { Plan, Seeds, SimulateOptions } from './options.js';
import type { SimulateJob } from './worker.js';

/** How many seeds are given to a thread at a time. */
const batchSize = 50;

/** The result of all seeds. */
export interface Outcome<T = Tally> {
  /** Of the runs up to the first that failed, which is among them. */
  readonly tally: T;
  /** The least seed of a run that failed. */
  readonly failed: number | undefined;
  /** Whether it was stopped before all runs were made. */
  readonly stopped: boolean;
  /** The coverage of each worker's runs. */
  readonly exercised: readonly unknown[];
}

interface RunSeedsOptions {
  /** Whether somebody has asked to stop. */
  readonly stopped: () => boolean;
  /** Told of the runs that were made so far. */
  readonly onRuns: (runs: number) => void;
}

/**
 * Has a pool make and judge the runs of some seeds. What it says does not depend on its size: if runs fail, it is
 * the one with the least seed that counts, and none after it.
 */
export async function runSeeds<T extends { readonly runs: number }>(
  { from, to }: Seeds,
  pool: RunPool<T>,
  { stopped, onRuns }: RunSeedsOptions,
  none: T,
): Promise<Outcome<T>> {
  const results: BatchResult<T>[] = [];
  let next = from;
  let failed: number | undefined;
  let runs = 0;
  const goesOn = (): boolean => next <= to && (failed === undefined || next < failed) && !stopped();
  const work = async (): Promise<void> => {
    while (goesOn()) {
      const seeds = { from: next, to: Math.min(to, next + batchSize - 1) };
      next = seeds.to + 1;
      const result = await pool.run(seeds);
      results.push(result);
      runs += result.tally.runs;
      onRuns(runs);
      if (result.failed !== undefined) failed = Math.min(failed ?? result.failed, result.failed);
    }
  };
  await Promise.all(Array.from({ length: pool.size }, work));
  const counted = results.filter(({ seeds }) => failed === undefined || seeds.from <= failed);
  return {
    tally: counted.reduce((sum, { tally }) => addTallies(sum, tally), none),
    failed,
    stopped: failed === undefined && next <= to,
    exercised: await pool.exercised(),
  };
}

/** Makes and judges runs, in threads of its own or here. */
export interface RunPool<T = Tally> {
  /** How many batches of seeds it works on at once. */
  readonly size: number;
  run(seeds: Seeds): Promise<BatchResult<T>>;
  /** Has each worker say what its runs exercise; nothing, if that was not asked for. */
  exercised(): Promise<readonly unknown[]>;
  readonly end: () => Promise<void>;
}

/** Works in this thread, and lets others have it between two batches. */
export function contextPool(context: RunContext): RunPool {
  return localPool(
    (seeds) => runBatch(context, seeds),
    () => context.suite?.report(),
  );
}

export function localPool<T>(
  run: (seeds: Seeds) => BatchResult<T>,
  exercised: () => unknown = () => undefined,
): RunPool<T> {
  return {
    size: 1,
    run: (seeds) =>
      new Promise((done, failed) => {
        setImmediate(() => {
          try {
            done(run(seeds));
          } catch (error) {
            failed(error);
          }
        });
      }),
    exercised: async () => [exercised()],
    end: async () => {},
  };
}

export function threadPool<T = Tally>(plan: Plan | LogPlan, size: number): RunPool<T> {
  const threads = jobPool<SimulateJob, unknown>({
    worker: new URL('./worker.js', import.meta.url),
    data: plan,
    most: size,
    nursery: 64,
  });
  return {
    size,
    run: async (seeds) => (await threads.run({ type: 'seeds', seeds })) as BatchResult<T>,
    exercised: () => threads.each({ type: 'exercised' }),
    end: threads.end,
  };
}

/** More threads than batches have nothing to do. */
export function workersFor({ workers }: Pick<SimulateOptions, 'workers'>, runs: number): number {
  if (workers === 0) throw new InputError('options', '--workers must be at least 1.');
  return Math.min(workers ?? availableParallelism(), 64, Math.ceil(runs / 50));
}

/** The result of all seeds, with what it took. */
export interface Simulated<T = Tally> {
  readonly seeds: Seeds;
  readonly outcome: Outcome<T>;
  readonly seconds: number;
  readonly workers: number;
}

/** Makes the runs of all seeds, and shows how far they are. Ctrl-C stops it with what it has. */
export async function simulateSeeds<T extends { readonly runs: number }>(
  seeds: Seeds,
  workers: number,
  openPool: () => Promise<RunPool<T>>,
  none: T,
): Promise<Simulated<T>> {
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  const total = seeds.to - seeds.from + 1;
  const progress = terminalProgress();
  const onRuns = (runs: number): void =>
    progress(`${runs} of ${total} runs, ${Math.round(runs / seconds())} a second`);
  const outcome = await withInterrupt(async (stopped) => {
    const pool = await openPool();
    return runSeeds(seeds, pool, { stopped, onRuns }, none).finally(pool.end);
  }).finally(() => progress.done());
  return { seeds, outcome, seconds: seconds(), workers };
}

/** While it works, Ctrl-C asks it to stop; a second one ends the program. */
async function withInterrupt<T>(work: (stopped: () => boolean) => Promise<T>): Promise<T> {
  let interrupted = false;
  const interrupt = (): void => {
    interrupted = true;
  };
  process.once('SIGINT', interrupt);
  try {
    return await work(() => interrupted);
  } finally {
    process.off('SIGINT', interrupt);
  }
}
