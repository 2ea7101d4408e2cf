import { type CoverageReport, missedThresholds } from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { type Protocol, replay } from '@synod/simulator';
import { colours } from '../../terminal/display.js';
import { readScheduleFile } from '../schedule-file.js';
import { explainRun, noRuns, openRunContext, openSuite, shrunkFailure } from './batch.js';
import { openJudge } from './conformance.js';
import { simulateLogCommand } from './log/handler.js';
import { type Plan, readPlan, readSeeds, type SimulateOptions } from './options.js';
import { printReplay } from './replay-report.js';
import { outcomeLines, printOutcome } from './report.js';
import { contextPool, type Outcome, type RunPool, simulateSeeds, threadPool, workersFor } from './seeds.js';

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
