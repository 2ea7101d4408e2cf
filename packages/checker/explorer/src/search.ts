import type { Formula } from '@synod/compiler';
import {
  type CheckOptions,
  type CompiledModel,
  type EngineExploration,
  type EngineExploreOptions,
  exploreEngine,
} from '@synod/compiler/explore/internal';
import {
  evaluatedFormulas,
  findImpurity,
  isRecordSource,
  machineMemory,
  placeOf,
  type SharedSearchOptions,
  type TlcValues,
  takeWalks,
  type WalkOptions,
} from '@synod/compiler/internal';
import { rejectOptions } from '@synod/tla/internal';
import type { Job } from './job.js';
import type { AtomCache } from './liveness/atoms.js';
import type { LivenessResult } from './liveness/check.js';
import type { Confirmable } from './reduction.js';
import type { Stats } from './result.js';
import type { TimedOptions } from './simulation/timed.js';

/** The result of an exhaustive search or a simulation. In a simulation, `distinct` is the total length of the walks. */
export interface Search extends Confirmable {
  readonly walks?: number;
  /** Present after a simulation with a duration. */
  readonly timed?: Omit<NonNullable<Stats['simulation']>, 'neverTaken'>;
  /** Present after a simulation. */
  readonly tlc?: TlcValues;
  /** Present if the temporal properties were already decided during the search. */
  readonly liveness?: LivenessResult | undefined;
  /** With `conditions`: the graph of a complete search. Unlike `graph`, it may be reduced by VIEW or SYMMETRY. */
  readonly explored?: EngineExploration['graph'];
  /** Present if temporal properties were checked on a partial graph. */
  readonly atomCache?: AtomCache | undefined;
}

type StopConditions = Pick<EngineExploreOptions, 'deadline' | 'signal' | 'onInterrupt'>;

export type SearchLimits = StopConditions & Pick<SharedSearchOptions, 'turn' | 'memory' | 'maxDepth'>;

const maxWorkers = 64;
/** A worker and its caches take up to 200 MB, and all workers get a quarter of the memory. */
const memoryPerWorker = 800 * 2 ** 20;

/** A search that is stopped before it has generated a state. */
export const notStarted: Search = {
  ending: { type: 'cancelled' },
  distinct: 0,
  generated: 0,
  depth: 0,
  threads: 1,
  bytes: 0,
};

/**
 * Explores the states of the model, or simulates it, and checks assumptions, safety properties and deadlock.
 *
 * @param onProgress receives what the search would return if it were cancelled at that moment
 */
export function searchStates(job: Job, onProgress: (search: Search) => void): Promise<Search> {
  const { deadline, options, host } = job;
  const { signal, simulate } = options;
  return host.aroundSearch((onInterrupt) => {
    const stop = { deadline, onInterrupt, ...(signal === undefined ? {} : { signal }) };
    return simulate === undefined ? explore(job, stop, onProgress) : runSimulation(job, stop, onProgress);
  });
}

async function explore(
  job: Job,
  { maxDepth, ...stop }: SearchLimits,
  onSearch: (search: Search) => void,
): Promise<Search> {
  const { model, options } = job;
  const { depthFirst = false, onProgress, onPrint } = options;
  const recordsGraph = hasTemporalProperties(model) && !isReduced(model) && !depthFirst;
  // The `alwaysPossible` check (AG EF) needs all states, so an early liveness violation must not end the search.
  const partialChecker =
    recordsGraph && options.alwaysPossible === undefined
      ? (await import('./liveness/check.js')).partialGraphChecker()
      : undefined;
  const { graph, partialGraph, ...found } = await exploreEngine(model.engine, {
    ...searchOptions(job),
    ...stop,
    ...(onPrint === undefined ? {} : { onPrint }),
    ...(maxDepth !== undefined && { maxDepth }),
    depthFirst,
    steps: recordsGraph || options.conditions === true,
    keepStates: recordSources(job).length > 0,
    onPartialGraph: partialChecker?.onPartialGraph,
    onProgress: ({ queue, ...counts }) => {
      onProgress?.({ states: counts.distinct, depth: counts.depth, queued: queue });
      onSearch({ ...notStarted, ...counts });
    },
  });
  const search: Search = {
    ...found,
    ...(recordsGraph && graph && { graph }),
    ...(recordsGraph && partialGraph && { partialGraph }),
    ...(options.conditions === true && { explored: graph }),
  };
  // `judged` lists the temporal properties that the search has already decided.
  const needsGraph = model.unchecked.some(({ name }) => search.judged?.includes(name) !== true);
  if (!needsGraph || recordsGraph || search.ending.type !== 'complete' || search.left !== undefined)
    return { ...search, liveness: partialChecker?.violation(), atomCache: partialChecker?.atomCache };
  // A depth-first search records no graph either.
  return searchAgain(job, search, { ...stop, steps: true });
}

/** Confirms a complete search that has not been confirmed yet. It may be that of another engine. */
export function confirmSearch(job: Job, search: Search): Promise<Search> {
  const { deadline, options, host } = job;
  return host.aroundSearch((onInterrupt) =>
    searchAgain(job, search, { deadline, onInterrupt, ...(options.signal && { signal: options.signal }) }),
  );
}

async function searchAgain(job: Job, search: Search, limits: EngineExploreOptions): Promise<Search> {
  const { searchUnreduced } = await import('./reduction.js');
  return searchUnreduced(job, search, { ...searchOptions(job), ...limits });
}

function searchOptions(job: Job): EngineExploreOptions {
  const { maxStates: limit = Number.POSITIVE_INFINITY, memoryPercent = 50 } = job.options;
  const memory = Math.floor((machineMemory() * memoryPercent) / 100);
  return { limit, memory, check: engineChecks(job), ...threadOptions(job) };
}

async function runSimulation(
  job: Job,
  stop: StopConditions,
  onSearch: (search: Search) => void,
): Promise<Search> {
  const { model, host, options } = job;
  const { simulate, onProgress, onPrint } = options;
  requireSimulatable(job);
  const depthOption = host.optionName('simulate.depth');
  const readsLog = recordSources(job).some(({ op }) => op !== 'tuple');
  const { onWalk, furthest } = readsLog ? (await import('./log-match.js')).furthestWalk(job) : {};
  const settings = {
    ...stop,
    ...simulate,
    onWalk,
    ...(onPrint === undefined ? {} : { onPrint }),
    check: engineChecks(job),
    onProgress: ({ states: distinct, walks, generated = 0, depth = 0 }) => {
      onProgress?.({ states: distinct, walks });
      onSearch({ ...notStarted, distinct, walks, generated, depth });
    },
  } satisfies WalkOptions;
  const durationMs = simulate?.durationMs;
  const followed = furthest && { furthest };
  if (durationMs !== undefined)
    return { ...followed, ...(await runTimed(job, stop, { ...settings, durationMs, depthOption })) };
  const checker = hasTemporalProperties(model)
    ? (await import('./liveness/check.js')).walkChecker(model, depthOption)
    : undefined;
  const { states, ...simulation } = await takeWalks(model.engine, {
    ...settings,
    onWalks: checker?.onWalks,
  });
  return { ...simulation, ...followed, distinct: states, threads: 1, bytes: 0, liveness: checker?.result() };
}

async function runTimed(
  job: Job,
  stop: StopConditions,
  settings: Omit<TimedOptions, 'threads' | 'isGuided'>,
): Promise<Search> {
  const { model, config, options, processors } = job;
  const { simulateTimed } = await import('./simulation/timed.js');
  const threads = options.memoize === false ? 1 : Math.min(options.workers ?? processors, maxWorkers);
  const impurity = findImpurity(model, options.until, config.postconditions ?? []);
  const isGuided = impurity === undefined;
  const unguided = impurity && { unguided: { operator: impurity.name, place: placeOf(impurity.span) } };
  const walk = async (sharing?: Pick<TimedOptions, 'signal' | 'turn'>): Promise<Search> => {
    const simulation = await simulateTimed(model, { ...settings, ...sharing, threads, isGuided });
    const { states, steps = 0, seed, ...rest } = simulation;
    return { ...rest, distinct: states, bytes: 0, timed: { steps, seed, states, ...unguided } };
  };
  if (!isGuided) return walk();
  return (await import('./simulation/with-search.js')).searchAndWalk(job, {
    threads,
    explore: (own, limits, onProgress) => explore(own, { ...stop, ...limits }, onProgress),
    walk,
  });
}

/** @throws InputError `options` if the cfg file lists a check that this simulation cannot perform */
function requireSimulatable({ model, options, host: { optionName } }: Job): void {
  const actionProperty = model.engine.properties.find(({ step }) => step !== undefined);
  if (options.simulate?.depth === 1 && actionProperty !== undefined)
    rejectOptions(
      `${optionName('simulate')} cannot check property ${actionProperty.name} with ${optionName('simulate.depth')} 1, because a walk of that depth takes no step`,
    );
}

/** Checks all invariants and properties, because the compiled model contains only the enabled ones. */
function engineChecks({ config, options }: Job): CheckOptions {
  return { invariants: true, properties: true, deadlock: config.checkDeadlock, until: options.until };
}

/**
 * Explicitly requested workers are spawned immediately, without blocking the search. By default, workers are spawned only if the search
 * turns out to be long.
 */
function threadOptions({
  model,
  processors,
  options: { workers },
}: Job): Pick<EngineExploreOptions, 'threads'> {
  const affordable = 1 + Math.floor(machineMemory() / memoryPerWorker);
  const count = Math.min(workers ?? Math.min(processors, affordable), maxWorkers);
  if (count === 1) return {};
  const threads = model.threads(count);
  // `worth` is the number of states at which the workers start.
  return { threads: workers === undefined ? threads : { ...threads, worth: 1 } };
}

/** The formulas from which a trace specification could take its log. */
export function recordSources({ model }: Job): readonly Formula[] {
  return evaluatedFormulas(model.lowered).filter(isRecordSource);
}

/** Whether some property cannot be decided from single states and steps. */
export function hasTemporalProperties(model: CompiledModel): boolean {
  return model.unchecked.length > 0;
}

export function isReduced({ engine }: CompiledModel): boolean {
  return engine.view !== undefined || engine.representative !== undefined;
}
