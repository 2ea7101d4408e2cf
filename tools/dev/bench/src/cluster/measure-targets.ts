import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { type LoadOptions, type LoadStats, measureLoad, measureOutage } from './measure-load.js';
import { type BenchmarkTarget, type RunningCluster, startCluster, stopCluster } from './target.js';

/** A workload, which gets one row in the table. */
export interface Workload extends Pick<LoadOptions, 'clients' | 'operation'> {
  readonly name: string;
}

export interface BenchmarkPlan {
  readonly workloads: readonly Workload[];
  readonly runs: number;
  /** How long each run is measured, excluding the warm-up. */
  readonly seconds: number;
  /** The warm-up before each measurement, in seconds. */
  readonly warmUp: number;
  readonly dir: string;
  /** Aborts the benchmark. */
  readonly signal: AbortSignal;
}

/** All measurements of one target. */
export interface TargetResults {
  readonly name: BenchmarkTarget['name'];
  /** The statistics of each run, by workload name. */
  readonly loads: ReadonlyMap<string, readonly LoadStats[]>;
  /** For each run, the seconds of write unavailability after the leader was killed. */
  readonly outageSeconds: readonly number[];
}

/** A target that is being measured, with its cluster. */
interface TargetState extends TargetResults {
  readonly target: BenchmarkTarget;
  readonly loads: ReadonlyMap<string, LoadStats[]>;
  readonly outageSeconds: number[];
  cluster: RunningCluster | undefined;
}

/**
 * Servers are measured in their steady state. The JIT compiles code after a few thousand calls, and until then a Synod
 * member needs two to three times the CPU time per command. The work per command is highest with a single client.
 */
const warmUpPhases = [
  { clients: 64, durationFactor: 1 },
  { clients: 1, durationFactor: 4 },
];

/**
 * Measures the targets alternately, so that background load affects them equally. All clusters keep running, but only
 * one is under load at a time.
 */
export async function measureTargets(
  targets: readonly BenchmarkTarget[],
  plan: BenchmarkPlan,
  onProgress: (text: string) => void,
): Promise<readonly TargetResults[]> {
  const { workloads, runs, seconds, warmUp, signal } = plan;
  const states = targets.map(
    (target): TargetState => ({
      target,
      name: target.name,
      loads: new Map(workloads.map(({ name }) => [name, []])),
      outageSeconds: [],
      cluster: undefined,
    }),
  );
  try {
    for (const state of states) {
      onProgress(`${state.name}: starting and warming up`);
      const cluster = await ensureCluster(state, plan);
      for (const { clients: count, durationFactor } of warmUpPhases) {
        const load = { clients: count, seconds: durationFactor * warmUp, warmUp: 0.1, signal };
        await measureLoad(state.target, cluster, load);
      }
    }
    for (let run = 1; run <= runs; run += 1) {
      // Reverse the order in each run.
      states.reverse();
      for (const { name, clients, operation } of workloads) {
        for (const state of states) {
          onProgress(`${state.name}: ${operation ?? 'put'}, ${clients} clients, run ${run}`);
          const load = { clients, operation, seconds, warmUp, signal };
          const cluster = await ensureCluster(state, plan);
          state.loads.get(name)?.push(await measureLoad(state.target, cluster, load));
        }
      }
    }
    for (let run = 1; run <= runs; run += 1) {
      for (const state of states) {
        onProgress(`${state.name}: killing the leader, run ${run}`);
        const cluster = await ensureCluster(state, plan);
        state.outageSeconds.push(await measureOutage(state.target, cluster, signal));
        state.cluster = undefined;
        await stopCluster(cluster);
      }
    }
    return states;
  } finally {
    await Promise.all(states.map(async ({ cluster }) => cluster && stopCluster(cluster)));
  }
}

/** Returns a target's cluster, starting one if necessary. */
async function ensureCluster(state: TargetState, { dir, signal }: BenchmarkPlan): Promise<RunningCluster> {
  state.cluster ??= await startCluster(state.target, await mkdtemp(join(dir, `${state.name}-`)), signal);
  return state.cluster;
}
