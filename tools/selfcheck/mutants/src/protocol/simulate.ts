import { type FalseGuard, newWindow, type Problem } from '@synod/multipaxos';
import { quorumSystem } from '@synod/roles/internal';
import {
  allFaults,
  type LogProtocol,
  type LogRun,
  type LogViolation,
  type Protocol,
  simulate,
  simulateLog,
  type Violation,
} from '@synod/simulator';
import type { FaultName } from '@synod/simulator/internal';
import type { Scenario } from './scenario.js';
import { createPaxosValidator, type GuardsOf, type TraceMismatch } from './validate-paxos.js';

/** The first run in which a check failed. */
export interface Detection {
  /** The run's seed. Seeds start at 1. */
  readonly seed: number;
  /** The failure message. */
  readonly sentence: string;
}

/** The results of simulating a protocol with consecutive seeds. */
export interface SimulationResult {
  /** The number of runs. */
  readonly runs: number;
  /** Set if a trace is not a behaviour of the specification. */
  readonly validation?: Detection & Omit<TraceMismatch, 'sentence'>;
  /** The violations that the simulator's own checks found, by type. */
  readonly violations: { readonly [type in ViolationType]?: Detection };
}

type ViolationType = Violation['type'] | LogViolation['type'];

/** One run, and a function that validates its trace. */
export interface SimulatedRun {
  readonly violations: readonly { readonly type: ViolationType; readonly message: string }[];
  validate(): TraceMismatch | undefined;
}

/** Limits on the number of runs. */
export interface RunLimits {
  /** The maximum number of runs. */
  readonly seeds: number;
  /**
   * If either trace validation or the simulator's checks detect the bug, but not both, simulation continues up to this
   * many runs to see whether the other detects it too.
   */
  readonly crossCheckRuns: number;
}

/** Whether a bug is killed: by trace validation, or by a violation that a client or an application could observe. */
export function isKilled({ validation, violations }: SimulationResult): boolean {
  return validation !== undefined || hasObservableViolation(violations);
}

function hasObservableViolation(violations: SimulationResult['violations']): boolean {
  const { agreement, validity, execution, answer, progress } = violations;
  return (agreement ?? validity ?? execution ?? answer ?? progress) !== undefined;
}

/** Simulates single-decree Paxos with the seeds 1, 2, … until a check fails. */
export function testPaxos(
  protocol: Protocol,
  scenario: Scenario,
  limits: RunLimits,
  guards?: GuardsOf,
): SimulationResult {
  const { cluster, values, faults = allFaults } = scenario;
  const validate = createPaxosValidator(scenario, guards);
  return runSeeds(limits, (seed) => {
    const run = simulate(seed, { cluster, values, faults: new Set<FaultName>(faults), protocol });
    return { violations: run.violations, validate: () => validate(run) };
  });
}

/** Runs the seeds 1, 2, … until a check fails or the limits are reached. */
function runSeeds(
  { seeds, crossCheckRuns }: RunLimits,
  simulateSeed: (seed: number) => SimulatedRun,
): SimulationResult {
  const violations: { [type in ViolationType]?: Detection } = {};
  let validation: SimulationResult['validation'];
  let runs = 0;
  const isDone = (): boolean => {
    const [killedByValidation, killedByViolation] = [
      validation !== undefined,
      hasObservableViolation(violations),
    ];
    return (
      (killedByValidation && killedByViolation) ||
      ((killedByValidation || killedByViolation) && runs >= crossCheckRuns)
    );
  };
  while (runs < seeds && !isDone()) {
    const seed = ++runs;
    const run = simulateSeed(seed);
    for (const { type, message } of run.violations) violations[type] ??= { seed, sentence: message };
    if (validation !== undefined) continue;
    const mismatch = run.validate();
    if (mismatch !== undefined) validation = { seed, ...mismatch };
  }
  return { runs, violations, ...(validation === undefined ? {} : { validation }) };
}

/** Simulates a replicated log with the seeds 1, 2, … until a check fails. */
export function testLog(protocol: LogProtocol, scenario: Scenario, limits: RunLimits): SimulationResult {
  const { cluster, faults = allFaults } = scenario;
  return runSeeds(limits, (seed) => {
    const run = simulateLog(seed, { cluster, faults: new Set<FaultName>(faults), protocol });
    return { violations: run.violations, validate: () => validateLogRun(run) };
  });
}

/** Validates a run against ReplicatedLog.tla, using the sliding-window trace validator. */
function validateLogRun({ events, schedule }: LogRun): TraceMismatch | undefined {
  const { acceptors, quorums } = schedule.cluster;
  const validator = newWindow({ acceptors, quorums: quorumSystem(quorums, acceptors).smallest() });
  for (const [i, event] of events.entries()) {
    const problem = validator.take(event);
    if (problem === undefined) continue;
    const text = `${event.action}(${Object.values(event.params).join(', ')})`;
    return { kind: 'action', sentence: `event ${i + 1}, ${text}: ${problemText(problem)}`, decides: [] };
  }
  return undefined;
}

function problemText(problem: Problem): string {
  if (problem.type === 'refused')
    return problem.guards.map(({ guard, because }: FalseGuard) => `${guard} is false: ${because}`).join('; ');
  return problem.type === 'violated'
    ? `${problem.invariant} is violated: ${problem.because}`
    : problem.because;
}
