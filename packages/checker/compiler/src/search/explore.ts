import { InputError } from '@synod/tla';
import { isOutOfMemory } from '@synod/tla/internal';
import { AdaptiveSearch } from '../deltas/adaptive-search.js';
import { Bailout } from '../deltas/bailout.js';
import { modelForDeltas } from '../deltas/eligibility.js';
import { EvidencePolicy, forcedPolicy } from '../deltas/policy.js';
import { type Engine, RestartSearch } from '../engine.js';
import { isStressTest } from '../platform.js';
import { collectWarnings, type InContext } from '../values/context.js';
import { charged } from './beside-walks.js';
import { BreadthFirstSearch } from './breadth-first.js';
import { runTimeSliced, withTimeLimit } from './deadline.js';
import { DepthFirstSearch } from './depth-first.js';
import { checkAssumptions, outOfMemory } from './failure.js';
import { reductionsOf, withReductionsOf } from './state-keys.js';
import type { SearchEnd, StateSearch } from './state-search.js';
import { TlcRuntime } from './tlc-runtime.js';
import type { Ending, EngineExploration, EngineExploreOptions } from './types.js';

/**
 * Model-checks a compiled model by breadth-first search, as TLC does. It checks assumptions, the initial conditions of
 * properties, invariants in every new state (even outside CONSTRAINT), action properties over every step, and deadlock.
 * It stops at the first violation, with a shortest counterexample unless `depthFirst` is set. It does not check liveness or postconditions, and `_POSSIBLE` does not affect `ending`; `checkModel`
 * in `@synod/explorer` does.
 *
 * The result is the same with any number of threads, because new states are numbered in single-threaded order.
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
    const model = modelForDeltas(engine, options);
    const forced = model && forcedPolicy();
    const smallLimit = forced === undefined ? smallModelStates : 0;
    const smallRun = await search(
      engine,
      { ...singleThreaded, limit: Math.min(limit, smallLimit) },
      inContext,
      tlcRuntime,
    );
    if (smallRun.ending.type !== 'limit' || limit <= smallLimit) return smallRun;
    const adaptive =
      model &&
      new AdaptiveSearch({
        ...model,
        options,
        tlcRuntime,
        policy: forced ?? new EvidencePolicy(options.threads?.count ?? 1),
      });
    // Not async: a suspended function would keep the engine alive after the search has replaced it.
    const searchWithNew = (createEngine: () => Engine): Promise<EngineExploration> | undefined => {
      const created = inContext(() => inTime(createEngine))?.value;
      return (
        created &&
        search(withReductionsOf(reductionsOf(engine), created), options, inContext, tlcRuntime, adaptive)
      );
    };
    try {
      for (let createEngine = engine.forSearch; ;) {
        try {
          return withFurthestCounts(
            (await searchWithNew(createEngine)) ?? { ...smallRun, ending: cancelled },
            adaptive,
          );
        } catch (error) {
          if (error instanceof RestartSearch) createEngine = error.engine;
          else if (error instanceof Bailout) inContext(() => adaptive?.bailOut(error));
          else throw error;
        }
      }
    } finally {
      await adaptive?.endWorkers();
    }
  });
}

/** A search that is cut short reports the engine that got further. */
function withFurthestCounts(
  result: EngineExploration,
  adaptive: AdaptiveSearch | undefined,
): EngineExploration {
  const { type } = result.ending;
  const furthest = adaptive?.furthest;
  if (
    (type !== 'cancelled' && type !== 'memory') ||
    furthest === undefined ||
    furthest.generated <= result.generated
  )
    return result;
  const { queue: _, actionSteps, ...counts } = furthest;
  return {
    ...result,
    ...counts,
    ...(result.actionSteps && { actionSteps: Array.from(actionSteps) }),
    usedLearnedDeltas: true,
  };
}

const cancelled: Ending = { type: 'cancelled' };

function withoutStates(ending: Ending): EngineExploration {
  return { ending, distinct: 0, generated: 0, depth: 0, threads: 1, bytes: 0 };
}

/** Above this many states, memoization saves more time than it takes to set up. */
const smallModelStates = isStressTest ? 0 : 300;

/** A chunk takes about a millisecond, unless one evaluation is slow. */
const drainAfterCancelMs = 200;

/** Whether the search found something wrong with the model, and so returns no graph. */
function isFailure(end: SearchEnd): boolean {
  return typeof end !== 'string' && end.reason.type !== 'limit' && end.reason.type !== 'memory';
}

/** Runs outside the context of the search, so that a probe adds no warning. */
async function findWitnesses(
  run: StateSearch,
  possible: Map<string, boolean | string>,
  options: EngineExploreOptions,
): Promise<ReadonlySet<string> | 'cancelled' | undefined> {
  const repeat = <Result>(step: () => Result | undefined): Promise<Result | 'cancelled'> =>
    runTimeSliced(options, (work) => work(), step);
  const { witnesses } = run;
  const possibilities = run.seekPossibilities(possible);
  if (possibilities && (await repeat(() => possibilities.next().value)) === 'cancelled') return 'cancelled';
  return witnesses && repeat(() => witnesses.step());
}

function search(
  engine: Engine,
  options: EngineExploreOptions,
  inContext: InContext,
  tlcRuntime: TlcRuntime,
  adaptive?: AdaptiveSearch,
): Promise<EngineExploration> {
  const Search = options.depthFirst === true ? DepthFirstSearch : BreadthFirstSearch;
  return runSearch(new Search(engine, options, tlcRuntime), options, inContext, adaptive);
}

async function runSearch(
  run: StateSearch,
  options: EngineExploreOptions,
  inContext: InContext,
  adaptive: AdaptiveSearch | undefined,
): Promise<EngineExploration> {
  const parallel = run instanceof BreadthFirstSearch ? run : undefined;
  const afterSlice = (): void => {
    const furthest = adaptive?.furthest;
    const {
      distinct,
      generated,
      depth,
      queue,
      threads = 1,
      bytes = 0,
    } = furthest !== undefined && furthest.generated > run.generated ? furthest : run.progress;
    if (depth > 0) options.onProgress?.({ distinct, generated, depth, queue, threads, bytes });
  };
  try {
    const step = (): SearchEnd | undefined =>
      adaptive && parallel
        ? adaptive.step(parallel)
        : charged(options, run, () => run.step() ?? run.limitMemory());
    const end = await runTimeSliced(options, inContext, step, afterSlice);
    const finished = adaptive?.finished ?? run;
    const possible = new Map<string, boolean | string>();
    const witnessed = end === 'complete' ? await findWitnesses(finished, possible, options) : undefined;
    const result = (last: SearchEnd): EngineExploration => ({
      ...finished.result(last),
      ...(finished !== run && { usedLearnedDeltas: true }),
      ...(typeof witnessed === 'object' && { witnessed }),
      ...(possible.size > 0 && { possible }),
    });
    if (options.steps !== true || isFailure(end)) return result(end);
    // Let the workers finish: the returned state graph still uses the engine, and a worker that is terminated
    // in a chunk could leave the engine locked.
    const isDrained = await parallel?.pool?.drain(
      end === 'cancelled' ? { deadline: performance.now() + drainAfterCancelMs } : options,
    );
    return result(
      end === 'complete' && (isDrained === false || witnessed === 'cancelled') ? 'cancelled' : end,
    );
  } catch (error) {
    if (!isOutOfMemory(error)) throw error;
    return run.result(outOfMemory({ kind: 'allocation' }));
  } finally {
    await parallel?.pool?.terminate();
  }
}
