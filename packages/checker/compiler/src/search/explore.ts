import { type Engine, RestartSearch } from '../engine.js';
import { nodeProcess } from '../platform.js';
import { collectWarnings, type InContext } from '../values/context.js';
import { BreadthFirstSearch } from './breadth-first.js';
import { inTime, runTimeSliced } from './deadline.js';
import { checkAssumptions } from './failure.js';
import { TlcRuntime } from './tlc-runtime.js';
import type { EngineExploration, EngineExploreOptions } from './types.js';
import { WorkerPool } from './worker-pool.js';

/**
 * Workers start after this much CPU time. Starting earlier does not pay off, because each must fill its own memo
 * tables.
 */
const workerStartCpuMicros = 3_000_000;

/**
 * Model-checks a compiled model by breadth-first search, as TLC does. It checks assumptions, the initial conditions of
 * properties, invariants in every new state (even outside CONSTRAINT), action properties over every step, and deadlock.
 * It stops at the first violation, with a shortest counterexample. It does not check liveness or postconditions; `checkModel`
 * in `@synod/explorer` does.
 *
 * The result is the same with any number of threads, because the main thread merges their results in single-threaded
 * order.
 *
 * @throws any exception other than an evaluation error, which is reported in `ending`
 */
export async function exploreEngine(
  engine: Engine,
  options: EngineExploreOptions = {},
): Promise<EngineExploration> {
  const tlcRuntime = new TlcRuntime(engine);
  return collectWarnings({ print: options.onPrint, ...tlcRuntime.context }, async (inContext) => {
    const assumed = inContext(() => inTime(options)(() => checkAssumptions(engine)));
    const earlyEnding = assumed === undefined ? ({ type: 'cancelled' } as const) : assumed.value;
    if (earlyEnding !== undefined) {
      return { ending: earlyEnding, distinct: 0, generated: 0, depth: 0, threads: 1, bytes: 0 };
    }
    if (engine.forSearch === undefined) return search(engine, options, inContext, tlcRuntime);
    const { threads: _, limit = Number.POSITIVE_INFINITY, ...singleThreaded } = options;
    const small = await search(
      engine,
      { ...singleThreaded, limit: Math.min(limit, smallModelStates) },
      inContext,
      tlcRuntime,
    );
    if (small.ending.type !== 'limit' || limit <= smallModelStates) return small;
    for (let memoizing = inContext(engine.forSearch); ; ) {
      try {
        return await search(memoizing, options, inContext, tlcRuntime);
      } catch (error) {
        if (!(error instanceof RestartSearch)) throw error;
        memoizing = inContext(error.engine);
      }
    }
  });
}

/** Above this many states, the memoizing engine is worth its start-up cost. */
const smallModelStates = 300;

async function search(
  engine: Engine,
  options: EngineExploreOptions,
  inContext: InContext,
  tlcRuntime: TlcRuntime,
): Promise<EngineExploration> {
  const startUsage = nodeProcess?.cpuUsage();
  const run = new BreadthFirstSearch(engine, options, tlcRuntime);
  const beforeSlice = async (): Promise<void> => {
    const { seen, generated, depth, queue } = run;
    if (depth > 0) options.onProgress?.({ distinct: seen.rows, generated, depth, queue });
    if (nodeProcess !== undefined)
      run.pool ??= await maybeStartWorkers(run, engine, options, nodeProcess.cpuUsage(startUsage).user);
    if (run.pool?.failure !== undefined) throw run.pool.failure.error;
  };
  try {
    return run.result(await runTimeSliced(options, inContext, () => run.step(), beforeSlice));
  } finally {
    await run.pool?.end();
  }
}

/** Starts the worker pool once the search is large enough. */
async function maybeStartWorkers(
  run: BreadthFirstSearch,
  { view, share, hasEffects = false }: Engine,
  { threads, check, steps = false }: EngineExploreOptions,
  cpuMicros: number,
): Promise<WorkerPool | undefined> {
  // Each thread numbers the values of a VIEW differently.
  if (threads === undefined || threads.count < 2 || view !== undefined || hasEffects) return undefined;
  const { worth } = threads;
  if (worth === undefined ? cpuMicros < workerStartCpuMicros : run.seen.rows < worth) return undefined;
  const from = share === undefined ? threads.from : { ...(threads.from as object), joined: share() };
  const pool = new WorkerPool({ ...threads, from }, { check, steps }, run.seen);
  if (worth === 0) await pool.started;
  return pool;
}
