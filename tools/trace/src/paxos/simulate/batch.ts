import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CoverageSuite, coverageSuite, reportTrace, type TraceReport } from '@synod/conformance';
import {
  type FaultName,
  type Protocol,
  type Run,
  type Schedule,
  shrinkSchedule,
  simulate,
} from '@synod/simulator';
import { InputError } from '@synod/tla';
import { openBundled } from '../../checker/open/specification.js';
import { typeScriptTarget } from '../../checker/open/typescript-target.js';
import { type Judge, judgedTrace, openJudge, recordedText } from './conformance.js';
import type { Plan, Seeds } from './options.js';

/** The data for making and judging runs. */
export interface RunContext {
  readonly plan: Plan;
  readonly judge: Judge;
  /** Counts what the runs exercise, if that is asked for. */
  readonly suite: CoverageSuite | undefined;
  /** Tests give another protocol, to see that its mistakes are found. */
  readonly protocol?: Protocol | undefined;
}

/** Makes and judges the runs of some seeds, until one fails. */
export function runBatch(context: RunContext, seeds: Seeds): BatchResult {
  let tally = noRuns;
  for (let seed = seeds.from; seed <= seeds.to; seed += 1) {
    const faults: Partial<Record<FaultName, number>> = {};
    const run = simulatedRun(context, seed, (fault) => {
      faults[fault] = (faults[fault] ?? 0) + 1;
    });
    tally = addTallies(tally, tallyOf(run, faults));
    if (context.plan.record !== undefined && run.events.length > 0)
      writeTrace(context.plan.record, seed, recordedText(run, context.plan));
    const { failure, validation } = context.judge(run);
    if (failure !== undefined) return { seeds, tally, failed: seed };
    if (validation !== undefined) context.suite?.add([`seed ${seed}`], { type: 'judged', validation });
  }
  return { seeds, tally, failed: undefined };
}

/** @param count is told of all that goes wrong */
function simulatedRun(
  { plan, protocol }: Pick<RunContext, 'plan' | 'protocol'>,
  seed: number,
  count?: (fault: FaultName) => void,
): Run {
  const { cluster, values, faults, observe, moves } = plan;
  return simulate(seed, { cluster, values, faults: new Set(faults), observe, moves, protocol, count });
}

/** Writes the trace of a run into a folder. A trace without events is refused by whoever reads it. */
export function writeTrace(folder: string, seed: number, text: string): void {
  const file = join(folder, `seed-${seed}.ndjson`);
  try {
    writeFileSync(file, text);
  } catch (cause) {
    const message = `the trace cannot be written: ${(cause as Error).message}`;
    throw new InputError('record', message, { file }, { cause });
  }
}

/** Opens what a plan's runs are made and judged with. */
export async function openRunContext(plan: Plan, protocol?: Protocol): Promise<RunContext> {
  return { plan, judge: await openJudge(plan), suite: await openSuite(plan), protocol };
}

/** Opens a suite that counts the steps and states of the plan's model, if coverage is asked for. */
export async function openSuite(plan: Plan): Promise<RunContext['suite']> {
  if (!plan.coverage || plan.model === undefined) return undefined;
  const { graph, spec, name } = await openBundled(plan.project, plan.model);
  return coverageSuite({ graph: graph(), spec, against: name });
}

/** The events in some runs, counted. */
export interface Tally {
  readonly runs: number;
  readonly moves: number;
  readonly events: number;
  /** Runs in which a learner came to know a value. */
  readonly learned: number;
  /** How many ballots were begun, and the highest of all; -1 if there is none. */
  readonly ballots: number;
  readonly highest: number;
  /** How often something went wrong. */
  readonly faults: Readonly<Partial<Record<FaultName, number>>>;
}

/** The result of some seeds. */
export interface BatchResult<T = Tally> {
  readonly seeds: Seeds;
  /** Of the runs up to the first that failed, which is among them. */
  readonly tally: T;
  /** The seed of the first run that failed. */
  readonly failed: number | undefined;
}

export const noRuns: Tally = {
  runs: 0,
  moves: 0,
  events: 0,
  learned: 0,
  ballots: 0,
  highest: -1,
  faults: {},
};

/** @param faults what went wrong in it */
function tallyOf(run: Run, faults: Tally['faults']): Tally {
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

/** Adds counts up, also those within counts; of the highest ballots it takes the higher one. */
export function addTallies<T extends object>(one: T, other: T): T {
  const sums = { ...one } as Record<string, unknown>;
  for (const [name, count] of Object.entries(other) as [string, number | object][]) {
    const before = sums[name] as typeof count | undefined;
    if (typeof count === 'object') sums[name] = addTallies((before ?? {}) as object, count);
    else if (name === 'highest') sums[name] = Math.max((before ?? -1) as number, count);
    else sums[name] = ((before ?? 0) as number) + count;
  }
  return sums as T;
}

/** A run that failed, made as short as it can be. */
export interface ShrunkRun<R> {
  readonly seed: number;
  /** In what it failed. */
  readonly failure: string;
  /** How many moves it had at first, and the number of replays that it took to make it short. */
  readonly moves: number;
  readonly replays: number;
  readonly run: R;
}

export interface Failure extends ShrunkRun<Run> {
  readonly schedule: Schedule;
  /** In what the trace that is left diverges; nothing if it has no events. */
  readonly report: TraceReport | undefined;
}

/** Makes a failing run short, and says in what it fails. */
export async function shrunkFailure(context: RunContext, seed: number): Promise<Failure> {
  const { plan, protocol, judge } = context;
  const run = simulatedRun(context, seed);
  const { failure } = judge(run);
  if (failure === undefined) throw new Error(`seed ${seed} failed, and does not fail again`);
  // A run that cannot be judged does not fail in the same way.
  const fails = (candidate: Run): boolean => {
    try {
      return judge(candidate).failure === failure;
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

/** A run's trace held against the specification, as `synod validate` would report it. */
export async function explainRun(run: Run, plan: Plan, file: string): Promise<TraceReport | undefined> {
  const trace = judgedTrace(run, plan, file);
  if (trace === undefined) return undefined;
  const { project, model } = plan;
  const target =
    model === undefined
      ? await typeScriptTarget(project, 'Paxos', undefined, undefined)
      : await openBundled(project, model);
  const engine = model === undefined ? 'model' : 'graph';
  return reportTrace(trace, target, [file], { engine });
}

/** Saves the text of a schedule. @throws InputError if it cannot be written */
export function saveSchedule(text: string, file: string): void {
  try {
    writeFileSync(file, text);
  } catch (cause) {
    const message = `the schedule cannot be written: ${(cause as Error).message}`;
    throw new InputError('save', message, { file }, { cause });
  }
}
