import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CoverageSuite, coverageSuite, reportTrace, type TraceReport } from '@synod/conformance';
import { openBundled, typeScriptTarget } from '@synod/models/internal';
import { type Protocol, type Run, type Schedule, shrinkSchedule, simulate } from '@synod/simulator';
import type { FaultName } from '@synod/simulator/internal';
import { InputError } from '@synod/tla';
import { staleExportHook } from '../../checker/open/specification.js';
import { openRunChecker, type RunChecker, serializeTrace, traceForValidation } from './conformance.js';
import type { Seeds, SimulationPlan } from './options.js';

/** Everything needed to simulate and check runs. */
export interface RunContext {
  readonly plan: SimulationPlan;
  readonly check: RunChecker;
  /** Collects coverage, if it was requested. */
  readonly suite: CoverageSuite | undefined;
  /** Tests inject a faulty protocol to verify that its bugs are detected. */
  readonly protocol?: Protocol | undefined;
}

/** Simulates and checks a range of seeds, and stops at the first failure. */
export function runBatch(context: RunContext, seeds: Seeds): BatchResult {
  let tally = emptyTally;
  for (let seed = seeds.from; seed <= seeds.to; seed += 1) {
    const faults: Partial<Record<FaultName, number>> = {};
    const run = simulateSeed(context, seed, (fault) => {
      faults[fault] = (faults[fault] ?? 0) + 1;
    });
    tally = addTallies(tally, tallyRun(run, faults));
    if (context.plan.record !== undefined && run.events.length > 0)
      writeTrace(context.plan.record, seed, serializeTrace(run, context.plan));
    const { failure, validation } = context.check(run);
    if (failure !== undefined) return { seeds, tally, failedSeed: seed };
    if (validation !== undefined) context.suite?.add([`seed ${seed}`], { type: 'judged', validation });
  }
  return { seeds, tally, failedSeed: undefined };
}

/** @param onFault called for each injected fault */
function simulateSeed(
  { plan, protocol }: Pick<RunContext, 'plan' | 'protocol'>,
  seed: number,
  onFault?: (fault: FaultName) => void,
): Run {
  const { cluster, values, faults, observe, moves } = plan;
  return simulate(seed, {
    cluster,
    values,
    faults: new Set(faults),
    observe,
    moves,
    protocol,
    count: onFault,
  });
}

/** Writes a run's trace to a directory. Callers skip runs without events, because readers reject an empty trace. */
export function writeTrace(dir: string, seed: number, text: string): void {
  const file = join(dir, `seed-${seed}.ndjson`);
  try {
    writeFileSync(file, text);
  } catch (cause) {
    const message = `cannot write the trace: ${(cause as Error).message}`;
    throw new InputError('record', message, { file }, { cause });
  }
}

/** Opens the checker and the coverage suite for a plan. */
export async function openRunContext(plan: SimulationPlan, protocol?: Protocol): Promise<RunContext> {
  return { plan, check: await openRunChecker(plan), suite: await openCoverageSuite(plan), protocol };
}

/** Opens a suite that counts the covered states and transitions of the plan's model, if coverage was requested. */
export async function openCoverageSuite(plan: SimulationPlan): Promise<RunContext['suite']> {
  if (!plan.coverage || plan.model === undefined) return undefined;
  const { graph, spec, name } = await openBundled(plan.project, plan.model, staleExportHook);
  return coverageSuite({ graph: graph(), spec, against: name });
}

/** Statistics of a set of runs. */
export interface Tally {
  readonly runs: number;
  /** The number of simulator steps, such as message deliveries, timeouts and crashes. */
  readonly moves: number;
  readonly events: number;
  /** The number of runs in which a learner learned a value. */
  readonly learned: number;
  /** The number of ballots started. */
  readonly ballots: number;
  /** The highest ballot started, or -1 if there was none. */
  readonly highest: number;
  /** The number of injected faults of each kind. */
  readonly faults: Readonly<Partial<Record<FaultName, number>>>;
}

/** The result of a range of seeds. */
export interface BatchResult<T = Tally> {
  readonly seeds: Seeds;
  /** Statistics of the runs up to and including the first failure. */
  readonly tally: T;
  /** The seed of the first failed run. */
  readonly failedSeed: number | undefined;
}

export const emptyTally: Tally = {
  runs: 0,
  moves: 0,
  events: 0,
  learned: 0,
  ballots: 0,
  highest: -1,
  faults: {},
};

/** @param faults the faults injected in the run */
function tallyRun(run: Run, faults: Tally['faults']): Tally {
  const ballots = run.events
    .filter(({ action }) => action === 'Phase1a')
    .map(({ params }) => Number(params?.['b']));
  return {
    runs: 1,
    moves: run.schedule.moves.length,
    events: run.events.length,
    learned: run.learned.length > 0 ? 1 : 0,
    ballots: ballots.length,
    highest: Math.max(-1, ...ballots),
    faults,
  };
}

/** Sums two tallies recursively, except for `highest`, which takes the maximum. */
export function addTallies<T extends object>(a: T, b: T): T {
  const sums = { ...a } as Record<string, unknown>;
  for (const [name, count] of Object.entries(b) as [string, number | object][]) {
    const before = sums[name] as typeof count | undefined;
    if (typeof count === 'object') sums[name] = addTallies((before ?? {}) as object, count);
    else if (name === 'highest') sums[name] = Math.max((before ?? -1) as number, count);
    else sums[name] = ((before ?? 0) as number) + count;
  }
  return sums as T;
}

/** A failed run after shrinking. */
export interface ShrunkRun<R> {
  readonly seed: number;
  /** The kind of failure. */
  readonly failure: string;
  /** The number of moves before shrinking. */
  readonly moves: number;
  /** The number of candidate schedules replayed during shrinking. */
  readonly replays: number;
  readonly run: R;
}

export interface Failure extends ShrunkRun<Run> {
  readonly schedule: Schedule;
  /** The validation report of the shrunk trace, or undefined if it has no events. */
  readonly report: TraceReport | undefined;
}

/** Shrinks a failing run and explains the failure. */
export async function shrinkFailure(context: RunContext, seed: number): Promise<Failure> {
  const { plan, protocol, check } = context;
  const run = simulateSeed(context, seed);
  const { failure } = check(run);
  if (failure === undefined) throw new Error(`the failure of seed ${seed} is not reproducible`);
  // A candidate that cannot be checked does not count as the same failure.
  const fails = (candidate: Run): boolean => {
    try {
      return check(candidate).failure === failure;
    } catch (error) {
      if (error instanceof InputError) return false;
      throw error;
    }
  };
  const shrunk = shrinkSchedule(run, fails, { observe: plan.observe, protocol });
  return {
    seed,
    failure,
    moves: run.schedule.moves.length,
    schedule: { ...shrunk.schedule, seed },
    replays: shrunk.replays,
    run: shrunk.run,
    report: await explainRun(shrunk.run, plan, `seed ${seed}`),
  };
}

/** Validates a run's trace against the specification, and reports it as `synod validate` would. */
export async function explainRun(
  run: Run,
  plan: SimulationPlan,
  file: string,
): Promise<TraceReport | undefined> {
  const trace = traceForValidation(run, plan, file);
  if (trace === undefined) return undefined;
  const { project, model } = plan;
  const target =
    model === undefined
      ? await typeScriptTarget(project, 'Paxos', undefined, undefined)
      : await openBundled(project, model, staleExportHook);
  const engine = model === undefined ? 'model' : 'graph';
  return reportTrace(trace, target, [file], { engine });
}

/** Writes a schedule file. @throws InputError if it cannot be written */
export function saveSchedule(text: string, file: string): void {
  try {
    writeFileSync(file, text);
  } catch (cause) {
    const message = `cannot write the schedule: ${(cause as Error).message}`;
    throw new InputError('save', message, { file }, { cause });
  }
}
