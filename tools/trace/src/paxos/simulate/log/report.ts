import { Checklist, type Conclusion } from '@synod/checklist/internal';
import type { LogRun, LogSchedule } from '@synod/simulator';
import { thousands } from '@synod/tla/internal';
import { conclusionJson } from '../../../terminal/conclusion.js';
import { type Colours, wrapToTerminal } from '../../../terminal/display.js';
import type { ShrunkRun } from '../batch.js';
import type { SimulateOptions } from '../options.js';
import { printReplay, shrunkText, verdictName, violationLines } from '../replay-report.js';
import { faultCountsText, faultNamesText, shardLines, stoppedText, tableText, timeText } from '../report.js';
import type { TimedOutcome } from '../seeds.js';
import { checkLogRun, type LogPlan, type LogTally, rejectedStepLines } from './batch.js';

/** A failed run that has been shrunk and saved. */
export interface LogFailure extends ShrunkRun<LogRun> {
  readonly file: string;
}

interface LogSimulationResult extends TimedOutcome<LogTally> {
  readonly plan: LogPlan;
  readonly failure: LogFailure | undefined;
  readonly conclusion: Conclusion;
}

export function printLogResult(
  result: LogSimulationResult,
  options: Pick<SimulateOptions, 'json'>,
  colours: Colours,
): void {
  console.log(options.json === true ? jsonText(result) : plainText(result, colours));
}

function plainText(result: LogSimulationResult, colours: Colours): string {
  const { plan, outcome, failure, seeds, conclusion } = result;
  const verdict =
    conclusion.verdict === 'passed' ? verdictText(colours) : stoppedText(outcome.tally, seeds, colours);
  return [
    tallyText(plan, outcome.tally),
    timeText(result),
    ...shardLines(result),
    failure === undefined ? verdict : `\n${failureText(failure, plan, colours)}`,
  ].join('\n');
}

function tallyText(plan: LogPlan, tally: LogTally): string {
  const {
    runs,
    moves,
    events,
    commands,
    snapshots,
    installed,
    ballots,
    highest: maxBallot,
    answers: responses,
    faults,
  } = tally;
  const runsSummary = `${thousands(runs)}, replicated log with ${plan.cluster.acceptors.length} nodes`;
  const { executed, unknown, none } = responses;
  const outcomes = `${thousands(executed)} executed, ${thousands(responses['not-executed'])} not executed`;
  return tableText([
    ['runs', `${runsSummary}; faults: ${faultNamesText(plan)}`],
    ['moves', thousands(moves)],
    ['events', `${thousands(events)}, each run checked against ReplicatedLog`],
    [
      'log',
      `${thousands(commands)} commands; ${thousands(snapshots)} snapshots taken, ${thousands(installed)} installed`,
    ],
    ['clients', `${outcomes}, ${thousands(unknown)} unknown, ${thousands(none)} unanswered after a crash`],
    ['ballots', ballots === 0 ? 'none' : `${thousands(ballots)} started, highest ${thousands(maxBallot)}`],
    ['faults', faultCountsText(faults)],
  ]);
}

function verdictText(colours: Colours): string {
  return wrapToTerminal(
    `${colours.green('conforms')}: every run is a behaviour of ReplicatedLog; all nodes executed the same log, and every client response was correct.`,
  );
}

function failureText(shrunk: LogFailure, plan: LogPlan, colours: Colours): string {
  const { seed, failure, run, file } = shrunk;
  const nodes = plan.cluster.acceptors.length;
  const options = `${nodes === 3 ? '' : ` --nodes ${nodes}`}${faultNamesText(plan) === 'all' ? '' : ` --faults ${plan.faults.join(',') || 'none'}`}`;
  const rerunHint = `To repeat the full run: synod simulate --log --seeds ${seed}${options}`;
  const lines = outcomeLines(run, colours);
  if (failure === 'progress')
    return [colours.bold(`seed ${seed} failed.`), ...lines, '', rerunHint].join('\n');
  return [
    shrunkText(shrunk, lines, colours),
    '',
    `Saved the schedule to ${file}. To replay it: synod simulate --log --replay ${file}`,
    rerunHint,
  ].join('\n');
}

function outcomeLines(run: LogRun, colours: Colours): readonly string[] {
  const { refused: rejectedStep } = checkLogRun(run);
  return [
    ...violationLines(run.violations, colours),
    ...(rejectedStep === undefined ? [] : rejectedStepLines(rejectedStep)),
  ];
}

/** Prints the result of replaying a saved schedule. */
export function printLogReplay(
  schedule: LogSchedule,
  run: LogRun,
  options: Pick<SimulateOptions, 'json' | 'color'>,
): Conclusion {
  const { failure, refused: rejectedStep } = checkLogRun(run);
  const { log, answers: responses, violations } = run;
  return printReplay(new Checklist(), schedule, run, options, {
    failure,
    json: { log, answers: responses, violations, refused: rejectedStep },
    lines: (colours) => outcomeLines(run, colours),
    specification: 'ReplicatedLog',
  });
}

function jsonText({
  seeds,
  shard,
  plan,
  outcome,
  seconds,
  workers,
  failure,
  conclusion,
}: LogSimulationResult): string {
  const { cluster, faults } = plan;
  return conclusionJson(conclusion, {
    verdict: verdictName(conclusion, outcome.stopped),
    spec: 'ReplicatedLog',
    seeds,
    shard,
    cluster,
    faults,
    tally: outcome.tally,
    failure: failure && failureJson(failure),
    seconds,
    workers,
  });
}

function failureJson({ seed, failure, moves, replays, file, run }: LogFailure): object {
  const { schedule, violations } = run;
  return { seed, failure, moves, replays, file, schedule, violations, refused: checkLogRun(run).refused };
}
