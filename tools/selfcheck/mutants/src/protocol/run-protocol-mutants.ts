import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JobPool, jobPool } from '@synod/tla/node';
import type { WorkerData } from '../mutant-worker.js';
import type { Judgement, Task } from './judge-mistake.js';
import type { HiddenMistake, Mistake } from './mistake.js';
import type { Scenario } from './scenario.js';
import { type Bounds, isCaught, type Trial } from './try-protocol.js';

type Pool = JobPool<Task, Judgement>;

/** A mistake, and what came of it. */
export interface ProtocolResult extends Judgement {
  readonly mistake: Mistake | HiddenMistake;
  /**
   * `hidden`: as its proof says, it is not caught. `stale`: it is caught, though there is a proof that it is not. `refuted`: its
   * witness shows a difference that its proof denies.
   */
  readonly outcome: 'caught' | 'survived' | 'hidden' | 'stale' | 'refuted';
}

/** The protocol without mistakes, in the scenario and with the seeds that mistakes were tried with. */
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
  /** The most runs of a mistake: 2,000 unless given. */
  readonly seeds?: number | undefined;
  /** The URL of a module that exports a `ProtocolHost`. */
  readonly host: string;
  readonly project: string;
  /** As many as there are cores, and no more than 4, unless given. The result does not depend on it. */
  readonly workers?: number | undefined;
  readonly onResult?: (result: ProtocolResult, done: number) => void;
}

/** So many runs of a mistake show that agreement alone would have caught it, or that it is slow to. */
const alone = 100;

/** So many runs of a mistake that cannot be caught. */
const hiddenSeeds = 100;

/**
 * Tries mistakes in the protocol, each in a copy of the compiled roles, in simulated clusters.
 *
 * @throws InputError if a patch does not fit the roles as they are built
 */
export async function runProtocolMutants(options: ProtocolRunOptions): Promise<ProtocolReport> {
  const start = performance.now();
  const { host, project } = options;
  const scratch = await mkdtemp(join(tmpdir(), 'synod-protocol-mutants-'));
  const data: WorkerData = { host, project, scratch };
  const pool: Pool = jobPool({
    worker: new URL('./mistake-worker.js', import.meta.url),
    data,
    most: options.workers ?? Math.min(4, availableParallelism()),
  });
  try {
    const results = await tryAll(pool, options);
    const deployed = await tryDeployed(pool, results);
    return { results, deployed, seconds: (performance.now() - start) / 1000 };
  } finally {
    await pool.end();
    await rm(scratch, { recursive: true, force: true });
  }
}

async function tryAll(pool: Pool, options: ProtocolRunOptions): Promise<readonly ProtocolResult[]> {
  const { mistakes, hidden, seeds = 2000, onResult } = options;
  let done = 0;
  const tryOne = async (mistake: Mistake | HiddenMistake, bounds: Bounds): Promise<ProtocolResult> => {
    const judgement = await pool.run({ mistake, bounds });
    const result = { ...judgement, mistake, outcome: outcomeOf(mistake, judgement) };
    onResult?.(result, ++done);
    return result;
  };
  return Promise.all([
    ...mistakes.map((mistake) => tryOne(mistake, { seeds, alone })),
    ...hidden.map((mistake) => tryOne(mistake, { seeds: Math.min(seeds, hiddenSeeds), alone: 0 })),
  ]);
}

function outcomeOf(
  mistake: Mistake | HiddenMistake,
  { trial, witness }: Judgement,
): ProtocolResult['outcome'] {
  if (!('proof' in mistake)) return isCaught(trial) ? 'caught' : 'survived';
  if (isCaught(trial)) return 'stale';
  return witness?.difference === undefined ? 'hidden' : 'refuted';
}

/** With each scenario, as many runs as the mistake there took that was hardest to catch. */
async function tryDeployed(
  pool: Pool,
  results: readonly ProtocolResult[],
): Promise<readonly DeployedResult[]> {
  const runs = new Map<string, { readonly scenario: Scenario; readonly seeds: number }>();
  for (const { mistake, trial } of results) {
    const { scenario } = mistake;
    const seeds = trial.validation?.seed ?? Math.min(trial.runs, hiddenSeeds);
    const before = runs.get(scenario.name)?.seeds ?? 0;
    runs.set(scenario.name, { scenario, seeds: Math.max(seeds, before) });
  }
  return Promise.all(
    Array.from(runs.values(), async ({ scenario, seeds }) => {
      const { trial } = await pool.run({
        mistake: { id: 'none', patches: [], scenario },
        bounds: { seeds, alone: 0 },
      });
      const isAccepted = trial.validation === undefined && Object.keys(trial.violations).length === 0;
      return { scenario, trial, isAccepted };
    }),
  );
}

/** The exit code: 1 if a mistake survives, a proof is wrong, or the protocol as it is deployed is not accepted. */
export function protocolExitCode({ results, deployed }: ProtocolReport): 0 | 1 {
  const good = results.every(({ outcome }) => outcome === 'caught' || outcome === 'hidden');
  return good && deployed.every(({ isAccepted }) => isAccepted) ? 0 : 1;
}
