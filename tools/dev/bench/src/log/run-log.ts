import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { type Contestant, type RunningCluster, startCluster, stopCluster } from './contestant.js';
import { type LoadFigures, type LoadOptions, measureLoad, measureOutage } from './measure-load.js';

/** Load that is measured, with a row of its own. */
export interface Work extends Pick<LoadOptions, 'clients' | 'operation'> {
  readonly name: string;
}

export interface LogPlan {
  readonly works: readonly Work[];
  readonly runs: number;
  /** The time that counts, of each load in each run. */
  readonly seconds: number;
  readonly warmUp: number;
  readonly folder: string;
  /** Ends everything before its time. */
  readonly signal: AbortSignal;
}

/** Everything that was measured of one contestant. */
export interface LogRuns {
  readonly name: Contestant['name'];
  /** For each load, by its name, the figures of each run. */
  readonly loads: ReadonlyMap<string, readonly LoadFigures[]>;
  /** For each run, the seconds without writes after the leader was killed. */
  readonly outages: readonly number[];
}

/** A contestant that is being measured, and its cluster. */
interface Measured extends LogRuns {
  readonly contestant: Contestant;
  readonly loads: ReadonlyMap<string, LoadFigures[]>;
  readonly outages: number[];
  cluster: RunningCluster | undefined;
}

/**
 * Servers are measured as those are that have run for a while: their code is compiled once it was used some
 * thousand times. Until then a member of ours needs two to three times as much of a processor for a command. One client
 * lets them do the most for a command.
 */
const warmingUp = [
  { clients: 64, times: 1 },
  { clients: 1, times: 4 },
];

/**
 * Measures all contestants turn about. Their clusters run side by side, and only one of them is under load, so both
 * meet whatever else the machine does.
 *
 * @param tell hears what is measured next
 */
export async function runLog(
  contestants: readonly Contestant[],
  plan: LogPlan,
  tell: (text: string) => void,
): Promise<readonly LogRuns[]> {
  const { works, runs, seconds, warmUp, signal } = plan;
  const all = contestants.map(
    (contestant): Measured => ({
      contestant,
      name: contestant.name,
      loads: new Map(works.map(({ name }) => [name, []])),
      outages: [],
      cluster: undefined,
    }),
  );
  try {
    for (const measured of all) {
      tell(`${measured.name}: starts and warms up`);
      const cluster = await running(measured, plan);
      for (const { clients: count, times } of warmingUp) {
        const load = { clients: count, seconds: times * warmUp, warmUp: 0.1, signal };
        await measureLoad(measured.contestant, cluster, load);
      }
    }
    for (let run = 1; run <= runs; run += 1) {
      // Whoever was last begins.
      all.reverse();
      for (const { name, clients, operation } of works) {
        for (const measured of all) {
          tell(`${measured.name}: ${operation ?? 'put'}, ${clients} clients, run ${run}`);
          const load = { clients, operation, seconds, warmUp, signal };
          const cluster = await running(measured, plan);
          measured.loads.get(name)?.push(await measureLoad(measured.contestant, cluster, load));
        }
      }
    }
    for (let run = 1; run <= runs; run += 1) {
      for (const measured of all) {
        tell(`${measured.name}: the leader is killed, run ${run}`);
        const cluster = await running(measured, plan);
        measured.outages.push(await measureOutage(measured.contestant, cluster, signal));
        measured.cluster = undefined;
        await stopCluster(cluster);
      }
    }
    return all;
  } finally {
    await Promise.all(all.map(async ({ cluster }) => cluster && stopCluster(cluster)));
  }
}

/** The cluster of a contestant: a new one, if there is none. */
async function running(measured: Measured, { folder, signal }: LogPlan): Promise<RunningCluster> {
  measured.cluster ??= await startCluster(
    measured.contestant,
    await mkdtemp(join(folder, `${measured.name}-`)),
    signal,
  );
  return measured.cluster;
}
