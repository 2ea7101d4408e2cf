import { type FalseGuard, newWindow, type Problem } from '@synod/multipaxos';
import { quorumSystem } from '@synod/roles';
import {
  allFaults,
  type FaultName,
  type LogProtocol,
  type LogRun,
  type LogViolation,
  type Protocol,
  simulate,
  simulateLog,
  type Violation,
} from '@synod/simulator';
import { type Disagreement, type GuardsOf, specificationOf } from './paxos-disagreement.js';
import type { Scenario } from './scenario.js';

/** The first run that something was found in. */
export interface Found {
  /** Its seed: runs have the seeds 1, 2, … */
  readonly seed: number;
  /** One sentence. */
  readonly sentence: string;
}

/** The findings in the runs of a protocol. */
export interface Trial {
  /** How many runs there were. */
  readonly runs: number;
  /** The trace is not a behaviour of the specification. */
  readonly validation?: Found & Omit<Disagreement, 'sentence'>;
  /** The violations that the simulator itself finds, by type. */
  readonly violations: { readonly [type in ViolationType]?: Found };
}

type ViolationType = Violation['type'] | LogViolation['type'];

/** One run, and the way to hold its trace against the specification. */
export interface TriedRun {
  readonly violations: readonly { readonly type: ViolationType; readonly message: string }[];
  disagreement(): Disagreement | undefined;
}

/** How long it is tried. */
export interface Bounds {
  /** The most runs. */
  readonly seeds: number;
  /** For so many runs it goes on after validation, to see whether the agreement check alone would have done. */
  readonly alone: number;
}

/** Whether a mistake counts as caught: validation must find it, or something that clients or programs notice. */
export function isCaught({ validation, violations }: Trial): boolean {
  return validation !== undefined || violates(violations);
}

function violates(violations: Trial['violations']): boolean {
  const { agreement, validity, execution, answer, progress } = violations;
  return (agreement ?? validity ?? execution ?? answer ?? progress) !== undefined;
}

/** Runs a protocol with the seeds 1, 2, … until it is caught. */
export function tryProtocol(
  protocol: Protocol,
  scenario: Scenario,
  bounds: Bounds,
  guards?: GuardsOf,
): Trial {
  const { cluster, values, faults = allFaults } = scenario;
  const disagreement = specificationOf(scenario, guards);
  return tryRuns(bounds, (seed) => {
    const run = simulate(seed, { cluster, values, faults: new Set<FaultName>(faults), protocol });
    return { violations: run.violations, disagreement: () => disagreement(run) };
  });
}

/** Makes runs with the seeds 1, 2, … until a mistake is caught. */
function tryRuns({ seeds, alone }: Bounds, runOf: (seed: number) => TriedRun): Trial {
  const violations: { [type in ViolationType]?: Found } = {};
  let validation: Trial['validation'];
  let runs = 0;
  const isDone = (): boolean => {
    const [byTrace, byAgreement] = [validation !== undefined, violates(violations)];
    return (byTrace && byAgreement) || ((byTrace || byAgreement) && runs >= alone);
  };
  while (runs < seeds && !isDone()) {
    const seed = ++runs;
    const run = runOf(seed);
    for (const { type, message } of run.violations) violations[type] ??= { seed, sentence: message };
    if (validation !== undefined) continue;
    const found = run.disagreement();
    if (found !== undefined) validation = { seed, ...found };
  }
  return { runs, violations, ...(validation === undefined ? {} : { validation }) };
}

/** Runs clusters that keep a log with the seeds 1, 2, … until a mistake is caught. */
export function tryLog(protocol: LogProtocol, scenario: Scenario, bounds: Bounds): Trial {
  const { cluster, faults = allFaults } = scenario;
  return tryRuns(bounds, (seed) => {
    const run = simulateLog(seed, { cluster, faults: new Set<FaultName>(faults), protocol });
    return { violations: run.violations, disagreement: () => refusal(run) };
  });
}

/** Holds a run against ReplicatedLog.tla. */
function refusal({ events, schedule }: LogRun): Disagreement | undefined {
  const { acceptors, quorums } = schedule.cluster;
  const window = newWindow({ acceptors, quorums: quorumSystem(quorums, acceptors).smallest() });
  for (const [at, event] of events.entries()) {
    const problem = window.take(event);
    if (problem === undefined) continue;
    const text = `${event.action}(${Object.values(event.params).join(', ')})`;
    return { kind: 'action', sentence: `event ${at + 1}, ${text}: ${sentence(problem)}`, decides: [] };
  }
  return undefined;
}

function sentence(problem: Problem): string {
  if (problem.type === 'refused')
    return problem.guards.map(({ guard, because }: FalseGuard) => `${guard} is false: ${because}`).join('; ');
  return problem.type === 'violated'
    ? `${problem.invariant} is violated: ${problem.because}`
    : problem.because;
}
