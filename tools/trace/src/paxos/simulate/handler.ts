import { type Checklist, type Conclusion, settle } from '@synod/checklist/internal';
import { type CoverageReport, missedThresholds } from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { type Protocol, replay } from '@synod/simulator';
import { colours } from '../../terminal/display.js';
import { readScheduleFile } from '../schedule-file.js';
import { emptyTally, explainRun, openCoverageSuite, openRunContext, shrinkFailure } from './batch.js';
import { concludeRuns, planChecklist } from './checklist.js';
import { openRunChecker } from './conformance.js';
import { simulateLogCommand } from './log/handler.js';
import {
  readPlan,
  rejectOptions,
  type SimulateOptions,
  type SimulationPlan,
  selectSeeds,
} from './options.js';
import { printReplay } from './replay-report.js';
import { outcomeLines, printOutcome } from './report.js';
import {
  type Outcome,
  type RunPool,
  simulateSeeds,
  singleThreadPool,
  threadPool,
  workerCount,
} from './seeds.js';

/**
 * Runs `synod simulate`, which simulates one run per seed and checks each against the specification.
 *
 * @param protocol replaces the production protocol in tests, and forces a single thread
 */
export async function simulateCommand(
  openProject: () => Promise<Project>,
  options: SimulateOptions,
  protocol?: Protocol,
): Promise<Conclusion> {
  if (options.shard !== undefined && options.replay !== undefined)
    rejectOptions('--shard cannot divide the one run that --replay checks');
  if (options.log === true) return simulateLogCommand(options);
  if (options.replay !== undefined) return replayCommand(openProject, options, options.replay, protocol);
  const selected = selectSeeds(options);
  const { seeds } = selected;
  const plan = await readPlan(await openProject(), options);
  const checklist = await planChecklist(plan);
  const workers = protocol === undefined ? workerCount(options, seeds.to - seeds.from + 1) : 1;
  const openPool = async (): Promise<RunPool> =>
    workers === 1 ? singleThreadPool(await openRunContext(plan, protocol)) : threadPool(plan, workers);
  const simulated = await simulateSeeds(selected, workers, openPool, emptyTally);
  const { outcome } = simulated;
  const failure =
    outcome.failedSeed === undefined
      ? undefined
      : await shrinkFailure(
          await openRunContext({ ...plan, coverage: false, record: undefined }, protocol),
          outcome.failedSeed,
        );
  const coverage = failure === undefined ? await mergeCoverage(plan, outcome) : undefined;
  const missed = decideThreshold(checklist, outcome.stopped ? undefined : coverage, options.minStates);
  const conclusion = settle(concludeRuns(checklist, simulated), options);
  printOutcome({ ...simulated, plan, failure, coverage, conclusion }, options, colours(options.color));
  for (const message of missed) console.error(`synod: ${message}`);
  return conclusion;
}

/** Decides `--min-states`, if the runs are complete. Returns a message if the threshold was missed. */
function decideThreshold(
  checklist: Checklist,
  coverage: CoverageReport | undefined,
  states: number | undefined,
): readonly string[] {
  if (states === undefined) return [];
  const check = { kind: 'threshold', name: '--min-states' } as const;
  checklist.add(check);
  if (coverage === undefined) return [];
  const missed = missedThresholds(coverage, { states });
  if (missed.length > 0) checklist.fail(check);
  else checklist.pass(check, { unit: 'states', count: coverage.states.total });
  return missed;
}

/** Merges the coverage of all threads. */
async function mergeCoverage(
  plan: SimulationPlan,
  { coverageReports }: Outcome,
): Promise<CoverageReport | undefined> {
  const suite = await openCoverageSuite(plan);
  for (const report of coverageReports) suite?.merge(report);
  return suite?.report();
}

/** Runs `synod simulate --replay FILE`, which replays and checks a saved schedule. */
async function replayCommand(
  openProject: () => Promise<Project>,
  options: SimulateOptions,
  file: string,
  protocol?: Protocol,
): Promise<Conclusion> {
  const schedule = readScheduleFile(file);
  const { cluster } = schedule;
  const values = [
    ...new Set(schedule.moves.flatMap((move) => (move.move === 'propose' ? [move.value] : []))),
  ];
  const basePlan = await readPlan(await openProject(), { ...options, coverage: false });
  // With --model, the proposable values come from the model. Otherwise they are those that the schedule proposes.
  const plan: SimulationPlan = {
    ...basePlan,
    cluster,
    ...(options.model === undefined ? { values } : {}),
  };
  const run = replay(schedule, { observe: plan.observe, protocol });
  const { failure } = (await openRunChecker(plan))(run);
  const report = await explainRun(run, plan, file);
  const { violations, learned } = run;
  return printReplay(await planChecklist(plan), schedule, run, options, {
    failure,
    json: { learned, violations, report },
    lines: (paint) => outcomeLines(run, report, paint),
    specification: plan.model ?? 'Paxos',
  });
}
