import { newWindow, type Problem } from '@synod/multipaxos';
import { type Cluster, quorumSystem } from '@synod/roles';
import { type FaultName, type LogEvent, type LogProtocol, type LogRun, simulateLog } from '@synod/simulator';
import { addTallies, type BatchResult, type Tally, writeTrace } from '../batch.js';
import type { Seeds } from '../options.js';

/** The cluster to simulate: everything that a worker must know. */
export interface LogPlan {
  readonly keepsLog: true;
  readonly cluster: Cluster;
  readonly faults: readonly FaultName[];
  /** The folder that each run's trace is written to. */
  readonly record: string | undefined;
}

/** The events in some runs, counted. */
export interface LogTally extends Omit<Tally, 'learned'> {
  readonly commands: number;
  /** How often a node forgot what its snapshot covers, and took over that of another one. */
  readonly snapshots: number;
  readonly installed: number;
  readonly answers: LogRun['answers'];
}

export const noLogs: LogTally = {
  runs: 0,
  moves: 0,
  events: 0,
  ballots: 0,
  highest: -1,
  commands: 0,
  snapshots: 0,
  installed: 0,
  answers: { executed: 0, 'not-executed': 0, unknown: 0, none: 0 },
  faults: {},
};

/** Makes and judges the runs of some seeds, until one fails. */
export function runLogBatch(plan: LogPlan, seeds: Seeds, protocol?: LogProtocol): BatchResult<LogTally> {
  let tally = noLogs;
  for (let seed = seeds.from; seed <= seeds.to; seed += 1) {
    const faults: Partial<Record<FaultName, number>> = {};
    const run = simulateLog(seed, {
      cluster: plan.cluster,
      faults: new Set(plan.faults),
      protocol,
      count(fault) {
        faults[fault] = (faults[fault] ?? 0) + 1;
      },
    });
    tally = addTallies(tally, tallyOf(run, faults));
    if (plan.record !== undefined && run.events.length > 0) writeTrace(plan.record, seed, traceText(run));
    if (judgeLog(run).failure !== undefined) return { seeds, tally, failed: seed };
  }
  return { seeds, tally, failed: undefined };
}

function tallyOf({ schedule, events, log, answers }: LogRun, faults: LogTally['faults']): LogTally {
  const counts = { Phase1a: 0, Phase1b: 0, Phase2a: 0, Phase2b: 0, Execute: 0, Snapshot: 0, Install: 0 };
  let highest = -1;
  for (const { action, params } of events) {
    counts[action] += 1;
    if (action === 'Phase1a') highest = Math.max(highest, params.b);
  }
  return {
    runs: 1,
    moves: schedule.moves.length,
    events: events.length,
    ballots: counts.Phase1a,
    highest,
    commands: log.length,
    snapshots: counts.Snapshot,
    installed: counts.Install,
    answers,
    faults,
  };
}

/** The trace of a run (docs/trace-format.md), in the order in which things happened. */
function traceText({ schedule: { cluster }, events }: LogRun): string {
  const { acceptors, quorums } = cluster;
  const constants = { Acceptor: acceptors, Quorum: quorumSystem(quorums, acceptors).smallest() };
  const header = { trace: 1, spec: 'ReplicatedLog', constants, meta: { configuration: 1 } };
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** The verdict on a run of a cluster that keeps a log. */
interface JudgedLog {
  /** In what it failed: the type of its first violation, or the first step that ReplicatedLog.tla refuses. */
  readonly failure: string | undefined;
  /** That step, its place among the events from 1 on, and why it is refused. */
  readonly refused: { readonly at: number; readonly event: LogEvent; readonly problem: Problem } | undefined;
}

/** Holds the steps of a run against ReplicatedLog.tla, and looks at the rules that it has broken. */
export function judgeLog({ schedule: { cluster }, events, violations }: LogRun): JudgedLog {
  const { acceptors } = cluster;
  const quorums = quorumSystem(cluster.quorums, acceptors).smallest();
  const window = newWindow({ acceptors, quorums });
  let refused: JudgedLog['refused'];
  for (const [place, event] of events.entries()) {
    const problem = window.take(event);
    if (problem === undefined) continue;
    refused = { at: place + 1, event, problem };
    break;
  }
  const [violation] = violations;
  const step = refused === undefined ? undefined : `diverges at ${refused.event.action}`;
  return { failure: violation?.type ?? step, refused };
}

/** The step that is refused, and why, in the words of the module. */
export function refusedText({ at, event, problem }: NonNullable<JudgedLog['refused']>): readonly string[] {
  const step = `${event.action}(${Object.values(event.params).join(', ')})`;
  const where = `event ${at}, of ${event.process}: `;
  if (problem.type === 'unjudged')
    return [`${where}could not tell whether ${step} is allowed: ${problem.because}`];
  if (problem.type === 'violated')
    return [`${where}${step} breaks ${problem.invariant} of ReplicatedLog: ${problem.because}`];
  return [
    `${where}ReplicatedLog does not allow ${step} here`,
    ...problem.guards.flatMap(({ guard, because }) => [`  false: ${guard}`, `      ${because}`]),
  ];
}
