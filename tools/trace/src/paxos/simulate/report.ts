import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import type { CoverageReport, TraceReport } from '@synod/conformance';
import { divergenceText } from '@synod/conformance/text';
import type { Cluster } from '@synod/roles';
import { allFaults, type Run, scheduleText } from '@synod/simulator';
import type { FaultName } from '@synod/simulator/internal';
import { counted, thousands } from '@synod/tla/internal';
import { percentText } from '../../checker/coverage/summary.js';
import { conclusionJson } from '../../terminal/conclusion.js';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import { shardText } from '../../terminal/shard.js';
import { type Failure, saveSchedule, type Tally } from './batch.js';
import type { Seeds, SelectedSeeds, SimulateOptions, SimulationPlan } from './options.js';
import { shrunkText, verdictName, violationLines } from './replay-report.js';
import type { TimedOutcome } from './seeds.js';

interface SimulationResult extends TimedOutcome {
  readonly plan: SimulationPlan;
  readonly failure: Failure | undefined;
  readonly coverage: CoverageReport | undefined;
  readonly conclusion: Conclusion;
}

/** Prints the simulation result, and saves the schedule if a run failed. */
export function printOutcome(result: SimulationResult, options: SimulateOptions, colours: Colours): void {
  const { failure } = result;
  const file =
    failure === undefined ? undefined : (options.save ?? `simulate-${failure.seed}.schedule.ndjson`);
  if (failure !== undefined && file !== undefined) saveSchedule(scheduleText(failure.schedule), file);
  const print = options.json === true ? jsonText : plainText;
  console.log(print(result, file, colours));
}

function plainText(result: SimulationResult, file: string | undefined, colours: Colours): string {
  const { plan, outcome, coverage, failure } = result;
  return [
    tallyText(plan, outcome.tally),
    ...(coverage === undefined ? [] : [coverageText(coverage)]),
    timeText(result),
    ...shardLines(result),
    ...(failure === undefined || file === undefined
      ? verdictLines(result, colours)
      : [
          '',
          shrunkText(failure, outcomeLines(failure.run, failure.report, colours), colours),
          '',
          replayHint(plan, file),
        ]),
  ].join('\n');
}

export function timeText({
  seconds,
  workers,
  outcome: { tally },
}: TimedOutcome<{ readonly runs: number }>): string {
  const rate = thousands(Math.round(tally.runs / Math.max(seconds, 0.001)));
  const threads = `${workers} ${workers === 1 ? 'thread' : 'threads'}`;
  return `${'time'.padEnd(9)}${seconds.toFixed(1)} s with ${threads}, ${rate} runs/s`;
}

export function shardLines({ seeds, shard }: SelectedSeeds): readonly string[] {
  return shard === undefined ? [] : [`${shardText(shard, 'seeds')}: ${seeds.from}..${seeds.to}`];
}

function verdictLines(
  { plan, outcome, seeds, conclusion }: SimulationResult,
  colours: Colours,
): readonly string[] {
  if (outcome.stopped) return [stoppedText(outcome.tally, seeds, colours)];
  const claim = plan.observe === 'all' ? 'every run maps to a behaviour' : 'every run is a behaviour';
  const verdict = {
    passed: colours.green('conforms'),
    violated: `${colours.red('coverage is too low')}, but the code conforms`,
    inconclusive: colours.yellow('inconclusive'),
  }[conclusion.verdict];
  return [
    ...uncheckedLines(conclusion.unchecked),
    `${verdict}: ${claim} of ${plan.model ?? 'Paxos'}; agreement and validity hold.`,
  ].map((line) => wrapToTerminal(line));
}

export function stoppedText({ runs }: { readonly runs: number }, seeds: Seeds, colours: Colours): string {
  const all = thousands(seeds.to - seeds.from + 1);
  return `${colours.yellow('stopped')}: ${thousands(runs)} of ${all} runs completed, and none failed.`;
}

function replayHint({ model, observe }: SimulationPlan, file: string): string {
  const flags = `${model === undefined ? '' : ` --model ${model}`}${observe === 'all' ? ' --mapping' : ''}`;
  return `Saved the schedule to ${file}. To replay it: synod simulate --replay ${file}${flags}`;
}

function jsonText(result: SimulationResult, file: string | undefined): string {
  const { seeds, plan, outcome, seconds, workers, failure, coverage, conclusion } = result;
  const { cluster, faults, observe, model = null } = plan;
  return conclusionJson(conclusion, {
    verdict: verdictName(conclusion, outcome.stopped),
    seeds,
    shard: result.shard,
    cluster,
    faults,
    observe,
    model,
    tally: outcome.tally,
    coverage: coverage && { states: coverage.states, steps: coverage.steps },
    failure: failure && { ...failure, run: undefined, file, violations: failure.run.violations },
    seconds,
    workers,
  });
}

/** The singular and plural label of each fault. */
const faultLabels: Readonly<Record<FaultName, readonly [singular: string, plural: string]>> = {
  loss: ['message lost', 'messages lost'],
  duplication: ['message duplicated', 'messages duplicated'],
  delay: ['message delayed', 'messages delayed'],
  reordering: ['message reordered', 'messages reordered'],
  partition: ['message dropped by a partition', 'messages dropped by partitions'],
  'one-way': ['message dropped by a one-way partition', 'messages dropped by one-way partitions'],
  crash: ['crash', 'crashes'],
  torn: ['torn write', 'torn writes'],
  'slow-disk': ['slow write', 'slow writes'],
  'failed-sync': ['failed sync', 'failed syncs'],
  skew: ['skewed timer', 'skewed timers'],
  'lost-ledger': ['lost WAL', 'lost WALs'],
};

/** Formats the statistics of the runs as a table. */
function tallyText(plan: SimulationPlan, tally: Tally): string {
  const { runs, moves, events, learned, ballots, highest: maxBallot, faults } = tally;
  return tableText([
    ['runs', `${thousands(runs)} with ${clusterText(plan.cluster)}; faults: ${faultNamesText(plan)}`],
    ['moves', thousands(moves)],
    ['events', `${thousands(events)}, each run checked against ${plan.model ?? 'the Paxos transcription'}`],
    ['learned', `a chosen value in ${counted(learned, 'run')}`],
    ['ballots', ballots === 0 ? 'none' : `${thousands(ballots)} started, highest ${thousands(maxBallot)}`],
    ['faults', faultCountsText(faults)],
  ]);
}

export function tableText(lines: readonly (readonly [name: string, text: string])[]): string {
  return wrapToTerminal(lines.map(([name, text]) => `${name.padEnd(9)}${text}`).join('\n'));
}

export function faultNamesText({ faults }: Pick<SimulationPlan, 'faults'>): string {
  return faults.length === allFaults.size ? 'all' : faults.join(', ') || 'none';
}

/** Formats one line per kind of fault, most frequent first. */
export function faultCountsText(faults: Tally['faults']): string {
  const counts = (Object.entries(faults) as [FaultName, number][]).toSorted(([, a], [, b]) => b - a);
  const width = thousands(counts[0]?.[1] ?? 0).length;
  return (
    counts
      .map(([name, count]) => `${thousands(count).padStart(width)} ${faultLabels[name][count === 1 ? 0 : 1]}`)
      .join(`\n${' '.repeat(9)}`) || 'none'
  );
}

function clusterText({ acceptors, proposers, learners, quorums, learning }: Cluster): string {
  const rolesColocated = proposers.every((node) => acceptors.includes(node));
  const nodes = rolesColocated
    ? `${acceptors.length} nodes`
    : `${acceptors.length} acceptors, ${proposers.length} proposers, ${learners.length} learners`;
  const kind = quorums.type === 'explicit' ? `${quorums.quorums.length} explicit` : quorums.type;
  return `${nodes}; quorums: ${kind}; learning: ${learning.type}`;
}

function coveredText(count: CoverageReport['states']): string {
  return `${thousands(count.taken)} of ${thousands(count.total)} (${percentText(count)}%)`;
}

/** Formats the runs' coverage of the model's graph. */
function coverageText({ against, states, steps }: CoverageReport): string {
  return tableText([
    ['coverage', `${against}: ${coveredText(states)} states, ${coveredText(steps)} transitions`],
  ]);
}

/** Formats a run's violations and the divergence of its trace. */
export function outcomeLines(
  { violations }: Pick<Run, 'violations'>,
  report: TraceReport | undefined,
  colours: Colours,
): readonly string[] {
  const divergence = report === undefined ? undefined : divergenceText(report, colours);
  return [
    ...violationLines(violations, colours),
    ...(divergence === undefined ? [] : [divergence]),
    ...(report?.verdict === 'could not tell' ? [`inconclusive: ${report.reason ?? ''}`] : []),
  ];
}
