import { InputError } from '@synod/tla';
import { type Engine, RestartSearch } from '../engine.js';
import { collectWarnings, type InContext } from '../values/context.js';
import { BreadthFirstSearch } from './breadth-first.js';
import { runTimeSliced, waitUntil, withTimeLimit } from './deadline.js';
import { DepthFirstSearch } from './depth-first.js';
import { checkAssumptions } from './failure.js';
import { reductionsOf, withReductionsOf } from './state-keys.js';
import { TlcRuntime } from './tlc-runtime.js';
import type { Ending, EngineExploration, EngineExploreOptions } from './types.js';

/**
 * Model-checks a compiled model by breadth-first search, as TLC does. It checks assumptions, the initial conditions of
 * properties, invariants in every new state (even outside CONSTRAINT), action properties over every step, and deadlock.
 * It stops at the first violation, with a shortest counterexample unless `depthFirst` is set. It does not check liveness or postconditions; `checkModel`
 * in `@synod/explorer` does.
 *
 * The result is the same with any number of threads, because the main thread merges the workers' results in single-threaded
 * order.
 *
 * @throws any exception other than an evaluation error, which is reported in `ending`
 */
export async function exploreEngine(
  engine: Engine,
  options: EngineExploreOptions = {},
): Promise<EngineExploration> {
  if (options.depthFirst === true && options.steps === true)
    throw new InputError(
      'options',
      'a depth-first search cannot record the state graph: remove depthFirst or steps',
    );
  const inTime = withTimeLimit(options);
  const tlcRuntime = inTime(() => new TlcRuntime(engine))?.value;
  if (tlcRuntime === undefined) return withoutStates(cancelled);
  return collectWarnings({ print: options.onPrint, ...tlcRuntime.context }, async (inContext) => {
    const assumptionCheck = inContext(() => inTime(() => checkAssumptions(engine)));
    const earlyEnding = assumptionCheck === undefined ? cancelled : assumptionCheck.value;
    if (earlyEnding !== undefined) return withoutStates(earlyEnding);
    if (engine.forSearch === undefined) return search(engine, options, inContext, tlcRuntime);
    const { threads: _, limit = Number.POSITIVE_INFINITY, ...singleThreaded } = options;
    const smallRun = await search(
      engine,
      { ...singleThreaded, limit: Math.min(limit, smallModelStates) },
      inContext,
      tlcRuntime,
    );
    if (smallRun.ending.type !== 'limit' || limit <= smallModelStates) return smallRun;
    for (let createEngine = engine.forSearch; ; ) {
      const searchEngine = inContext(() => inTime(createEngine))?.value;
      if (searchEngine === undefined) return { ...smallRun, ending: cancelled };
      try {
        return await search(
          withReductionsOf(reductionsOf(engine), searchEngine),
          options,
          inContext,
          tlcRuntime,
        );
      } catch (error) {
        if (!(error instanceof RestartSearch)) throw error;
        createEngine = error.engine;
      }
    }
  });
}

const cancelled: Ending = { type: 'cancelled' };

function withoutStates(ending: Ending): EngineExploration {
  return { ending, distinct: 0, generated: 0, depth: 0, threads: 1, bytes: 0 };
}

/** Above this many states, memoization saves more time than it takes to set up. */
const smallModelStates = 300;

async function search(
  engine: Engine,
  options: EngineExploreOptions,
  inContext: InContext,
  tlcRuntime: TlcRuntime,
): Promise<EngineExploration> {
  const run = new (options.depthFirst === true ? DepthFirstSearch : BreadthFirstSearch)(
    engine,
    options,
    tlcRuntime,
  );
  const parallel = run instanceof BreadthFirstSearch ? run : undefined;
  const beforeSlice = (): void => {
    const { seen, generated, depth, queue } = run;
    if (depth > 0) options.onProgress?.({ distinct: seen.rows, generated, depth, queue });
    if (parallel?.pool?.failure !== undefined) throw parallel.pool.failure.error;
  };
  try {
    parallel?.startWorkersIfDue();
    let hasStarted = parallel?.pool === undefined;
    void parallel?.pool?.started.then(() => (hasStarted = true));
    if (!(await waitUntil(() => hasStarted, options))) return run.result('cancelled');
    const end = await runTimeSliced(options, inContext, () => run.step(), beforeSlice);
    // Let the workers finish: the returned state graph still uses the engine, and a worker that is terminated
    // mid-task could leave the engine locked.
    const needsDrain = end === 'complete' && options.steps === true;
    return run.result(needsDrain && (await parallel?.pool?.drain(options)) === false ? 'cancelled' : end);
  } finally {
    await parallel?.pool?.terminate();
  }
}
