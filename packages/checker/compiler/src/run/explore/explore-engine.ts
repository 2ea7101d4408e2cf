import { node } from '../../values/files.js';
import { type Engine, SearchAgain } from '../engine.js';
import type { EngineExploration, EngineExploreOptions } from './exploration.js';
import { type During, inSlices, inTime, warned } from './in-time.js';
import { Moment } from './moment.js';
import { falseAssumption } from './problem.js';
import { Search } from './search.js';
import { Team } from './team.js';

/** A search that has used so much time of a processor is worth other threads, each of which learns for itself. Microseconds. */
const worthThreads = 3_000_000;

/**
 * Explores a compiled model breadth first, and checks it as TLC does: assumptions; initial states against what properties say of
 * them; new states against invariants, those outside CONSTRAINT too; every step against action properties; states without a step.
 * The first that is wrong ends it, with a shortest path.
 *
 * The result is the same with any number of threads: one of them puts all results in the order in which it would have found them.
 *
 * @throws what is not a mistake of the specification
 */
export async function exploreEngine(
  engine: Engine,
  options: EngineExploreOptions = {},
): Promise<EngineExploration> {
  const moment = new Moment(engine);
  return warned({ print: options.onPrint, ...moment.surroundings }, async (during) => {
    const assumed = during(() => inTime(options)(() => falseAssumption(engine)));
    const unmet = assumed === undefined ? ({ type: 'cancelled' } as const) : assumed.value;
    if (unmet !== undefined) {
      return { ending: unmet, distinct: 0, generated: 0, depth: 0, threads: 1, bytes: 0 };
    }
    if (engine.forSearch === undefined) return search(engine, options, during, moment);
    const { threads: _, limit = Number.POSITIVE_INFINITY, ...alone } = options;
    const few = await search(engine, { ...alone, limit: Math.min(limit, fewStates) }, during, moment);
    if (few.ending.type !== 'limit' || limit <= fewStates) return few;
    for (let faster = during(engine.forSearch); ; ) {
      try {
        return await search(faster, options, during, moment);
      } catch (error) {
        if (!(error instanceof SearchAgain)) throw error;
        faster = during(error.engine);
      }
    }
  });
}

/** With more states than this, an engine that remembers what it has found is worth its start. */
const fewStates = 300;

async function search(
  engine: Engine,
  options: EngineExploreOptions,
  during: During,
  moment: Moment,
): Promise<EngineExploration> {
  const began = node?.cpuUsage();
  const run = new Search(engine, options, moment);
  const before = async (): Promise<void> => {
    const { table, generated, depth, queue } = run;
    if (depth > 0) options.onProgress?.({ distinct: table.rows, generated, depth, queue });
    if (node !== undefined) run.team ??= await teamFor(run, engine, options, node.cpuUsage(began).user);
    if (run.team?.failure !== undefined) throw run.team.failure.error;
  };
  try {
    return run.result(await inSlices(options, during, () => run.step(), before));
  } finally {
    await run.team?.end();
  }
}

/** Other threads, as soon as they are worth it. */
async function teamFor(
  run: Search,
  { view, share, hasEffects = false }: Engine,
  { threads, check, steps = false }: EngineExploreOptions,
  used: number,
): Promise<Team | undefined> {
  // The values of a VIEW have numbers of their own in each thread.
  if (threads === undefined || threads.count < 2 || view !== undefined || hasEffects) return undefined;
  const { worth } = threads;
  if (worth === undefined ? used < worthThreads : run.table.rows < worth) return undefined;
  const from = share === undefined ? threads.from : { ...(threads.from as object), joined: share() };
  const team = new Team({ ...threads, from }, { check, steps }, run.table);
  if (worth === 0) await team.start;
  return team;
}
