import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JobPool, jobPool } from '@synod/tla/node';
import type { WorkerData } from '../worker.js';
import type { SeededBug, UndetectableBug } from './bug.js';
import type { BugEvaluation, Task } from './evaluate.js';
import type { Scenario } from './scenario.js';
import { isKilled, type RunLimits, type SimulationResult } from './simulate.js';

type Pool = JobPool<Task, BugEvaluation>;

/** The result for one seeded bug. */
export interface ProtocolResult extends BugEvaluation {
  /** The seeded bug. */
  readonly mistake: SeededBug | UndetectableBug;
  /**
   * For a detectable bug: `caught` (killed) or `survived`.
   *
   * An undetectable bug (an equivalent mutant) comes with a proof that no check can kill it. Its outcome is `hidden` if
   * it survived as expected, `stale` if it was killed, or `refuted` if a direct comparison of the patched and the
   * production code found a difference that the proof rules out.
   */
  readonly outcome: 'caught' | 'survived' | 'hidden' | 'stale' | 'refuted';
}

/** The control run for one scenario: the unmodified production code, with the same seeds as the seeded bugs. */
export interface DeployedResult {
  readonly scenario: Scenario;
  /** The result of simulating the scenario. */
  readonly trial: SimulationResult;
  /** Whether all runs passed. */
  readonly isAccepted: boolean;
}

export interface ProtocolReport {
  readonly results: readonly ProtocolResult[];
  /** The control runs. */
  readonly deployed: readonly DeployedResult[];
  readonly seconds: number;
}

export interface ProtocolRunOptions {
  /** The seeded bugs that must be detected. */
  readonly mistakes: readonly SeededBug[];
  /** The seeded bugs that must remain undetected. */
  readonly hidden: readonly UndetectableBug[];
  /** The maximum number of runs per bug. Defaults to 2,000. */
  readonly seeds?: number | undefined;
  /** The project's root directory. */
  readonly project: string;
  /** The number of worker threads. Defaults to the number of cores, up to 4. It does not affect the results. */
  readonly workers?: number | undefined;
  readonly onResult?: (result: ProtocolResult, done: number) => void;
}

/**
 * If only one of trace validation and the simulator's checks (such as agreement) has killed a bug, simulation continues
 * up to this many runs, to show whether the other kills it too.
 */
const crossCheckRuns = 100;

/** The number of runs for an undetectable bug. */
const undetectableRuns = 100;

/**
 * Tests seeded bugs, each in its own copy of the compiled code, in simulated clusters.
 *
 * @throws InputError if a patch does not apply to the built code
 */
export async function runProtocolMutants(options: ProtocolRunOptions): Promise<ProtocolReport> {
  const start = performance.now();
  const scratch = await mkdtemp(join(tmpdir(), 'synod-protocol-mutants-'));
  const data: WorkerData = { project: options.project, scratch };
  const pool: Pool = jobPool({
    worker: new URL('./worker.js', import.meta.url),
    data,
    most: options.workers ?? Math.min(4, availableParallelism()),
  });
  try {
    const results = await evaluateAll(pool, options);
    const controls = await runControls(pool, results);
    return { results, deployed: controls, seconds: (performance.now() - start) / 1000 };
  } finally {
    await pool.end();
    await rm(scratch, { recursive: true, force: true });
  }
}

async function evaluateAll(pool: Pool, options: ProtocolRunOptions): Promise<readonly ProtocolResult[]> {
  const { mistakes: detectable, hidden: undetectable, seeds = 2000, onResult } = options;
  let done = 0;
  const evaluate = async (bug: SeededBug | UndetectableBug, limits: RunLimits): Promise<ProtocolResult> => {
    const evaluation = await pool.run({ bug, limits });
    const result = { ...evaluation, mistake: bug, outcome: outcomeOf(bug, evaluation) };
    onResult?.(result, ++done);
    return result;
  };
  return Promise.all([
    ...detectable.map((bug) => evaluate(bug, { seeds, crossCheckRuns })),
    ...undetectable.map((bug) =>
      evaluate(bug, { seeds: Math.min(seeds, undetectableRuns), crossCheckRuns: 0 }),
    ),
  ]);
}

function outcomeOf(
  bug: SeededBug | UndetectableBug,
  { trial: result, witness: equivalenceCheck }: BugEvaluation,
): ProtocolResult['outcome'] {
  if (!('proof' in bug)) return isKilled(result) ? 'caught' : 'survived';
  if (isKilled(result)) return 'stale';
  return equivalenceCheck?.difference === undefined ? 'hidden' : 'refuted';
}

/**
 * Runs the unmodified code in each scenario, with as many seeds as trace validation needed to kill that scenario's bugs.
 * For a bug that it did not kill, the bug's number of runs is used, up to `undetectableRuns`.
 */
async function runControls(
  pool: Pool,
  results: readonly ProtocolResult[],
): Promise<readonly DeployedResult[]> {
  const runs = new Map<string, { readonly scenario: Scenario; readonly seeds: number }>();
  for (const { mistake: bug, trial: result } of results) {
    const { scenario } = bug;
    const seeds = result.validation?.seed ?? Math.min(result.runs, undetectableRuns);
    const previousSeeds = runs.get(scenario.name)?.seeds ?? 0;
    runs.set(scenario.name, { scenario, seeds: Math.max(seeds, previousSeeds) });
  }
  return Promise.all(
    Array.from(runs.values(), async ({ scenario, seeds }) => {
      const { trial: result } = await pool.run({
        bug: { id: 'none', patches: [], scenario },
        limits: { seeds, crossCheckRuns: 0 },
      });
      const isAccepted = result.validation === undefined && Object.keys(result.violations).length === 0;
      return { scenario, trial: result, isAccepted };
    }),
  );
}

/** Returns 1 if a seeded bug survived, an equivalence proof is wrong, or a control run failed. Otherwise returns 0. */
export function protocolExitCode({ results, deployed: controls }: ProtocolReport): 0 | 1 {
  const allAsExpected = results.every(({ outcome }) => outcome === 'caught' || outcome === 'hidden');
  return allAsExpected && controls.every(({ isAccepted }) => isAccepted) ? 0 : 1;
}
