import { type CoverageReport, missedThresholds } from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import {
  type LogProtocol,
  logScheduleText,
  type Protocol,
  replay,
  replayLog,
  shrinkLog,
  simulateLog,
} from '@synod/simulator';
import { colours } from '../../terminal/terminal.js';
import { readLogScheduleFile, readScheduleFile } from '../read-schedule-file.js';
import { openJudge } from './judge-simulated.js';
import { printReplay } from './replay-report.js';
import { explainRun, noRuns, openRunContext, openSuite, saveSchedule, shrunkFailure } from './run-batch.js';
import {
  contextPool,
  localPool,
  type Outcome,
  type RunPool,
  simulateSeeds,
  threadPool,
  workersFor,
} from './run-seeds.js';
import { judgeLog, type LogPlan, type LogTally, noLogs, runLogBatch } from './simulate-log-batch.js';
import { type LogFailure, printLogReplay, printLogs } from './simulate-log-report.js';
import {
  clusterFrom,
  type Plan,
  readFaults,
  readPlan,
  readSeeds,
  recordFolder,
  refuse,
  type SimulateOptions,
} from './simulate-options.js';
import { outcomeLines, printOutcome } from './simulate-report.js';

/**
 * `synod simulate`: makes runs, each from its seed, and holds every one against the specification.
 *
 * @param protocol for tests: another one, in this thread only
 * @returns the exit code: 1 if a run fails, 2 if it was stopped before all were made, else 0
 */
export async function simulateCommand(
  openProject: () => Promise<Project>,
  options: SimulateOptions,
  protocol?: Protocol,
): Promise<number> {
  if (options.log === true) return simulateLogCommand(options);
  if (options.replay !== undefined) return replayCommand(openProject, options, options.replay, protocol);
  const seeds = readSeeds(options.seeds);
  const plan = await readPlan(await openProject(), options);
  const workers = protocol === undefined ? workersFor(options, seeds.to - seeds.from + 1) : 1;
  const openPool = async (): Promise<RunPool> =>
    workers === 1 ? contextPool(await openRunContext(plan, protocol)) : threadPool(plan, workers);
  const simulated = await simulateSeeds(seeds, workers, openPool, noRuns);
  const { outcome } = simulated;
  const failure =
    outcome.failed === undefined
      ? undefined
      : await shrunkFailure(
          await openRunContext({ ...plan, coverage: false, record: undefined }, protocol),
          outcome.failed,
        );
  const coverage = failure === undefined ? await coverageOf(plan, outcome) : undefined;
  const missed =
    coverage === undefined || outcome.stopped
      ? []
      : missedThresholds(coverage, { states: options.minStates });
  const result = { ...simulated, plan, failure, coverage, missed };
  const exitCode = printOutcome(result, options, colours(options.color));
  for (const sentence of missed) console.error(`synod: ${sentence}`);
  return exitCode;
}

/** Merges the coverage of all threads. */
async function coverageOf(plan: Plan, { exercised }: Outcome): Promise<CoverageReport | undefined> {
  const suite = await openSuite(plan);
  for (const report of exercised) suite?.merge(report);
  return suite?.report();
}

/**
 * `synod simulate --replay FILE`: what comes of a saved schedule.
 *
 * @returns the exit code: 1 if it fails
 */
async function replayCommand(
  openProject: () => Promise<Project>,
  options: SimulateOptions,
  file: string,
  protocol?: Protocol,
): Promise<number> {
  const schedule = readScheduleFile(file);
  const { cluster } = schedule;
  const values = [
    ...new Set(schedule.moves.flatMap((move) => (move.move === 'propose' ? [move.value] : []))),
  ];
  const planned = await readPlan(await openProject(), { ...options, coverage: false });
  // Within a model, values are those of the model.
  const plan: Plan = { ...planned, cluster, ...(options.model === undefined ? { values } : {}) };
  const run = replay(schedule, { observe: plan.observe, protocol });
  const { failure } = (await openJudge(plan))(run);
  const report = await explainRun(run, plan, file);
  const { violations, learned } = run;
  return printReplay(schedule, run, options, {
    failure,
    json: { learned, violations, report },
    lines: (paint) => outcomeLines(run, report, paint),
    specification: plan.model ?? 'Paxos',
  });
}

/** Options that are about Paxos for single values, and why the log has no use for them. */
const others = {
  learning: 'the leader counts the votes of a log',
  model: 'runs of a log are checked without a model',
  coverage: 'it counts in the graph of a model, and a log has none',
  minStates: 'it is about what --coverage counts',
  mapping: 'every step of a log is compared with the specification anyway',
} as const satisfies Partial<Record<keyof SimulateOptions, string>>;

/**
 * `synod simulate --log`: the same for clusters that keep a log.
 *
 * @param protocol for tests: another one, in this thread only
 * @returns the exit code: 1 if a run fails, 2 if it was stopped before all were made, else 0
 */
export async function simulateLogCommand(
  options: SimulateOptions,
  protocol?: LogProtocol,
): Promise<0 | 1 | 2> {
  refuseOthers(options);
  if (options.replay !== undefined) {
    const schedule = readLogScheduleFile(options.replay);
    return printLogReplay(schedule, replayLog(schedule, { protocol }), options);
  }
  const seeds = readSeeds(options.seeds);
  const plan: LogPlan = {
    keepsLog: true,
    cluster: clusterFrom(options.nodes ?? 3, 'all'),
    faults: readFaults(options.faults),
    record: recordFolder(options.record),
  };
  const workers = protocol === undefined ? workersFor(options, seeds.to - seeds.from + 1) : 1;
  const openPool = async (): Promise<RunPool<LogTally>> =>
    workers === 1 ? localPool((some) => runLogBatch(plan, some, protocol)) : threadPool(plan, workers);
  const simulated = await simulateSeeds(seeds, workers, openPool, noLogs);
  const { failed } = simulated.outcome;
  const failure = failed === undefined ? undefined : shortened(plan, failed, options.save, protocol);
  return printLogs({ ...simulated, plan, failure }, options, colours(options.color));
}

function refuseOthers(options: SimulateOptions): void {
  for (const [name, why] of Object.entries(others)) {
    const given = options[name as keyof typeof others];
    if (given === undefined || given === false) continue;
    refuse(`--${name === 'minStates' ? 'min-states' : name} is not for --log: ${why}`);
  }
}

/** Makes a failing run short, and saves its schedule. */
function shortened(
  { cluster, faults }: LogPlan,
  seed: number,
  save: string | undefined,
  protocol: LogProtocol | undefined,
): LogFailure {
  const run = simulateLog(seed, { cluster, faults: new Set(faults), protocol });
  const { failure } = judgeLog(run);
  if (failure === undefined) throw new Error(`seed ${seed} failed, and does not fail again`);
  // Only the whole run shows that somebody does not get on.
  const shrunk =
    failure === 'progress'
      ? { run, replays: 0 }
      : shrinkLog(run, (candidate) => judgeLog(candidate).failure === failure, { protocol });
  const file = save ?? `simulate-${seed}.schedule.ndjson`;
  saveSchedule(logScheduleText({ ...shrunk.run.schedule, seed }), file);
  return { seed, failure, file, moves: run.schedule.moves.length, ...shrunk };
}
