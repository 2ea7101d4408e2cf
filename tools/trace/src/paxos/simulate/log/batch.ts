import { newWindow as createLogValidator, type Problem } from '@synod/multipaxos';
import type { Cluster } from '@synod/roles';
import { quorumSystem } from '@synod/roles/internal';
import { type LogEvent, type LogProtocol, type LogRun, simulateLog } from '@synod/simulator';
import type { FaultName } from '@synod/simulator/internal';
import { addTallies, type BatchResult, type Tally, writeTrace } from '../batch.js';
import type { Seeds } from '../options.js';

/** Everything that a worker needs to simulate a replicated log. */
export interface LogPlan {
  readonly isReplicatedLog: true;
  readonly cluster: Cluster;
  readonly faults: readonly FaultName[];
  /** The directory to which each run's trace is written. */
  readonly record: string | undefined;
}

/** Statistics of a set of runs. */
export interface LogTally extends Omit<Tally, 'learned'> {
  readonly commands: number;
  /** The number of snapshots taken. `installed` counts those installed from another node. */
  readonly snapshots: number;
  readonly installed: number;
  /** The number of client requests with each outcome. */
  readonly answers: LogRun['answers'];
}

export const emptyLogTally: LogTally = {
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

/** Simulates and checks a range of seeds, and stops at the first failure. */
export function runLogBatch(plan: LogPlan, seeds: Seeds, protocol?: LogProtocol): BatchResult<LogTally> {
  let tally = emptyLogTally;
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
    tally = addTallies(tally, tallyRun(run, faults));
    if (plan.record !== undefined && run.events.length > 0) writeTrace(plan.record, seed, traceText(run));
    if (checkLogRun(run).failure !== undefined) return { seeds, tally, failedSeed: seed };
  }
  return { seeds, tally, failedSeed: undefined };
}

function tallyRun(
  { schedule, events, log, answers: responses }: LogRun,
  faults: LogTally['faults'],
): LogTally {
  const counts = { Phase1a: 0, Phase1b: 0, Phase2a: 0, Phase2b: 0, Execute: 0, Snapshot: 0, Install: 0 };
  let maxBallot = -1;
  for (const { action, params } of events) {
    counts[action] += 1;
    if (action === 'Phase1a') maxBallot = Math.max(maxBallot, params.b);
  }
  return {
    runs: 1,
    moves: schedule.moves.length,
    events: events.length,
    ballots: counts.Phase1a,
    highest: maxBallot,
    commands: log.length,
    snapshots: counts.Snapshot,
    installed: counts.Install,
    answers: responses,
    faults,
  };
}

/** Serializes a run's trace (docs/reference/trace-format.md), with the events in the order in which they occurred. */
function traceText({ schedule: { cluster }, events }: LogRun): string {
  const { acceptors, quorums } = cluster;
  const constants = { Acceptor: acceptors, Quorum: quorumSystem(quorums, acceptors).smallest() };
  const header = { trace: 1, spec: 'ReplicatedLog', constants, meta: { configuration: 1 } };
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** The result of checking a run of a replicated log. */
interface LogRunVerdict {
  /** The kind of failure: the type of the first violation, or the first step that ReplicatedLog.tla does not allow. */
  readonly failure: string | undefined;
  /** The first step that ReplicatedLog.tla does not allow, with its 1-based event number and the reason. */
  readonly refused: { readonly at: number; readonly event: LogEvent; readonly problem: Problem } | undefined;
}

/** Validates a run's steps against ReplicatedLog.tla, and checks for violations that the simulator detected. */
export function checkLogRun({ schedule: { cluster }, events, violations }: LogRun): LogRunVerdict {
  const { acceptors } = cluster;
  const quorums = quorumSystem(cluster.quorums, acceptors).smallest();
  const validator = createLogValidator({ acceptors, quorums });
  let rejectedStep: LogRunVerdict['refused'];
  for (const [index, event] of events.entries()) {
    const problem = validator.take(event);
    if (problem === undefined) continue;
    rejectedStep = { at: index + 1, event, problem };
    break;
  }
  const [violation] = violations;
  const step = rejectedStep === undefined ? undefined : `diverges at ${rejectedStep.event.action}`;
  return { failure: violation?.type ?? step, refused: rejectedStep };
}

/** Explains why a step is not allowed, in terms of the guards and invariants of ReplicatedLog.tla. */
export function rejectedStepLines({
  at: position,
  event,
  problem,
}: NonNullable<LogRunVerdict['refused']>): readonly string[] {
  const step = `${event.action}(${Object.values(event.params).join(', ')})`;
  const prefix = `event ${position} (${event.process}): `;
  if (problem.type === 'unjudged')
    return [`${prefix}could not determine whether ${step} is enabled: ${problem.because}`];
  if (problem.type === 'violated')
    return [`${prefix}${step} violates ${problem.invariant} of ReplicatedLog: ${problem.because}`];
  return [
    `${prefix}${step} is not enabled in ReplicatedLog`,
    ...problem.guards.flatMap(({ guard, because: reason }) => [`  false: ${guard}`, `      ${reason}`]),
  ];
}
