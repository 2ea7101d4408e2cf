import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JobPool, jobPool } from '@synod/tla/node';
import type { WorkerData } from '../worker.js';
import type { HiddenMistake, Mistake } from './bug.js';
import type { BugEvaluation, Task } from './evaluate.js';
import type { Scenario } from './scenario.js';
import { type Bounds, isKilled, type Trial } from './simulate.js';

type Pool = JobPool<Task, BugEvaluation>;

/** The result for one seeded bug. */
export interface ProtocolResult extends BugEvaluation {
  readonly mistake: Mistake | HiddenMistake;
  /**
   * `caught`: killed. `hidden`: undetected, as its proof claims. `stale`: killed despite a proof that it cannot be.
   * `refuted`: its witness found a difference that the proof rules out.
   */
  readonly outcome: 'caught' | 'survived' | 'hidden' | 'stale' | 'refuted';
}

/** The control run for one scenario: the unmodified production code, with the same seeds as the seeded bugs. */
export interface DeployedResult {
  readonly scenario: Scenario;
  readonly trial: Trial;
  readonly isAccepted: boolean;
}

export interface ProtocolReport {
  readonly results: readonly ProtocolResult[];
  readonly deployed: readonly DeployedResult[];
  readonly seconds: number;
}

export interface ProtocolRunOptions {
  readonly mistakes: readonly Mistake[];
  readonly hidden: readonly HiddenMistake[];
  /** The maximum number of runs per bug. Defaults to 2,000. */
  readonly seeds?: number | undefined;
  /** The URL of a module that exports a `ProtocolHost`. */
  readonly host: string;
  readonly project: string;
  /** The number of worker threads. Defaults to the number of cores, up to 4. It does not affect the results. */
  readonly workers?: number | undefined;
  readonly onResult?: (result: ProtocolResult, done: number) => void;
}

/**
 * The number of runs for which a killed bug keeps running, to find out whether the agreement check alone would kill it.
 */
const agreementRuns = 100;

/** The number of runs for an undetectable bug. */
const undetectableRuns = 100;

/**
 * Tests seeded bugs, each in its own copy of the compiled code, in simulated clusters.
 *
 * @throws InputError if a patch does not apply to the built code
 */
export async function runProtocolMutants(options: ProtocolRunOptions): Promise<ProtocolReport> {
  const start = performance.now();
  const { host, project } = options;
  const scratch = await mkdtemp(join(tmpdir(), 'synod-protocol-mutants-'));
  const data: WorkerData = { host, project, scratch };
  const pool: Pool = jobPool({
    worker: new URL('./worker.js', import.meta.url),
    data,
    most: options.workers ?? Math.min(4, availableParallelism()),
  });
  try {
    const results = await evaluateAll(pool, options);
    const deployed = await runControls(pool, results);
    return { results, deployed, seconds: (performance.now() - start) / 1000 };
  } finally {
    await pool.end();
    await rm(scratch, { recursive: true, force: true });
  }
}

async function evaluateAll(pool: Pool, options: ProtocolRunOptions): Promise<readonly ProtocolResult[]> {
  const { mistakes, hidden, seeds = 2000, onResult } = options;
  let done = 0;
  const evaluate = async (bug: Mistake | HiddenMistake, bounds: Bounds): Promise<ProtocolResult> => {
    const evaluation = await pool.run({ bug, bounds });
    const result = { ...evaluation, mistake: bug, outcome: outcomeOf(bug, evaluation) };
    onResult?.(result, ++done);
    return result;
  };
  return Promise.all([
    ...mistakes.map((mistake) => evaluate(mistake, { seeds, agreementRuns })),
    ...hidden.map((mistake) =>
      evaluate(mistake, { seeds: Math.min(seeds, undetectableRuns), agreementRuns: 0 }),
    ),
  ]);
}

function outcomeOf(
  bug: Mistake | HiddenMistake,
  { trial, witness }: BugEvaluation,
): ProtocolResult['outcome'] {
  if (!('proof' in bug)) return isKilled(trial) ? 'caught' : 'survived';
  if (isKilled(trial)) return 'stale';
  return witness?.difference === undefined ? 'hidden' : 'refuted';
}

/** Runs the unmodified code in each scenario, for as many runs as the scenario's hardest bug needed. */
async function runControls(
  pool: Pool,
  results: readonly ProtocolResult[],
): Promise<readonly DeployedResult[]> {
  const runs = new Map<string, { readonly scenario: Scenario; readonly seeds: number }>();
  for (const { mistake, trial } of results) {
    const { scenario } = mistake;
    const seeds = trial.validation?.seed ?? Math.min(trial.runs, undetectableRuns);
    const before = runs.get(scenario.name)?.seeds ?? 0;
    runs.set(scenario.name, { scenario, seeds: Math.max(seeds, before) });
  }
  return Promise.all(
    Array.from(runs.values(), async ({ scenario, seeds }) => {
      const { trial } = await pool.run({
        bug: { id: 'none', patches: [], scenario },
        bounds: { seeds, agreementRuns: 0 },
      });
      const isAccepted = trial.validation === undefined && Object.keys(trial.violations).length === 0;
      return { scenario, trial, isAccepted };
    }),
  );
}

/** Returns 1 if a seeded bug survived, a proof is wrong, or the unmodified code was rejected. Otherwise returns 0. */
export function protocolExitCode({ results, deployed }: ProtocolReport): 0 | 1 {
  const allKilled = results.every(({ outcome }) => outcome === 'caught' || outcome === 'hidden');
  return allKilled && deployed.every(({ isAccepted }) => isAccepted) ? 0 : 1;
}
