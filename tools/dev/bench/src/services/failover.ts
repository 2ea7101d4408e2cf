import { once } from 'node:events';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { thousands } from '@synod/tla/internal';
import { startLoad } from '../cluster/measure-load.js';
import type { GoalResult } from '../cluster/table.js';
import {
  type BenchmarkTarget,
  type Server,
  startCluster,
  startServer,
  stopCluster,
} from '../cluster/target.js';
import { summarize } from '../measure/summary.js';
import { type Cells, verdict } from '../output/tables.js';

/**
 * The maximum write latency, in milliseconds, during each graceful shutdown of the leader (`stopped`, by SIGTERM) and
 * each pause (`paused`, by SIGSTOP).
 */
export interface FailoverStats {
  readonly stopped: readonly number[];
  readonly paused: readonly number[];
}

/** The times at which a write started and was acknowledged, in milliseconds. */
export interface Write {
  readonly startedAt: number;
  readonly acknowledgedAt: number;
}

export interface FailoverPlan {
  readonly rounds: number;
  readonly dir: string;
  readonly signal: AbortSignal;
}

/** The goals for the maximum write latency. */
const maxLatencyGoalsMs = { stopped: 100, paused: 1000 };

/** A write is attributed to a fault if it was pending when the fault was injected, or started within this window. */
const windowMs = 500;
/** The time that the cluster gets to settle before and after each fault. */
const settleMs = 1500;

/** Repeatedly shuts down the leader and then pauses its successor, while a client puts a key every 5 ms. */
export async function measureFailover(
  synod: BenchmarkTarget,
  { rounds, dir, signal }: FailoverPlan,
  onProgress: (text: string) => void,
): Promise<FailoverStats> {
  const cluster = await startCluster(synod, await mkdtemp(join(dir, 'failover-')), signal);
  const servers = [...cluster.servers];
  const load = startLoad(synod.loadCommand, signal, {
    endpoints: cluster.leader.address,
    interval: 0.005,
    seconds: 86_400,
  });
  const writes: Write[] = [];
  createInterface({ input: load.stdout }).on('line', (line) => {
    const [, startedAt = 0, acknowledgedAt = 0] = line.split(' ').map(Number);
    writes.push({ startedAt, acknowledgedAt });
  });
  /**
   * Waits for a write that started after the given time.
   *
   * @throws Error if the load generator has exited
   */
  const awaitWrite = async (after: number): Promise<void> => {
    while (!writes.some(({ startedAt }) => startedAt > after)) {
      if (load.exitCode !== null) throw new Error('the load generator exited; see its output above');
      await sleep(50, undefined, { signal });
    }
  };
  const failOver = async (faultSignal: 'SIGTERM' | 'SIGSTOP'): Promise<number> => {
    await sleep(settleMs);
    const index = await findLeader(servers, synod, signal);
    const { process: leader, logFile, address } = servers[index] as Server;
    const exited = faultSignal === 'SIGTERM' ? once(leader, 'exit') : undefined;
    const startedAt = Date.now();
    leader.kill(faultSignal);
    await awaitWrite(startedAt + windowMs);
    await sleep(settleMs);
    if (faultSignal === 'SIGSTOP') leader.kill('SIGCONT');
    else {
      await exited;
      const [program = '', ...args] = leader.spawnargs;
      const restarted = { address, logFile, process: startServer(logFile, program, ...args) };
      servers[index] = restarted;
      // Wait for the restart, or the next fault would leave no majority.
      while (!(await isReachable(restarted, synod))) await sleep(50, undefined, { signal });
    }
    return maxLatencyAt(startedAt, writes.splice(0));
  };
  const stats = { stopped: [] as number[], paused: [] as number[] };
  try {
    await awaitWrite(0);
    for (let round = 1; round <= rounds; round += 1) {
      onProgress(`synod: shutting down and pausing the leader, round ${round}`);
      stats.stopped.push(await failOver('SIGTERM'));
      stats.paused.push(await failOver('SIGSTOP'));
    }
    return stats;
  } finally {
    load.kill('SIGKILL');
    await stopCluster({ servers });
  }
}

function isReachable(server: Server, target: BenchmarkTarget): Promise<boolean> {
  return target.isLeader(server).then(
    () => true,
    () => false,
  );
}

async function findLeader(
  servers: readonly Server[],
  target: BenchmarkTarget,
  signal: AbortSignal,
): Promise<number> {
  for (;;) {
    for (const [index, server] of servers.entries())
      if (await target.isLeader(server).catch(() => false)) return index;
    await sleep(50, undefined, { signal });
  }
}

/** The maximum latency of the writes that were pending at `time` or started soon after it. */
export function maxLatencyAt(time: number, writes: readonly Write[]): number {
  const affected = writes.filter(
    ({ startedAt, acknowledgedAt }) => acknowledgedAt >= time && startedAt < time + windowMs,
  );
  return Math.max(0, ...affected.map(({ startedAt, acknowledgedAt }) => acknowledgedAt - startedAt));
}

/** Reports the write latency during failover. */
export function failoverText({ stopped, paused }: FailoverStats): GoalResult {
  const [stop, pause] = [summarize(stopped), summarize(paused)];
  const met = stop.median < maxLatencyGoalsMs.stopped && pause.median < maxLatencyGoalsMs.paused;
  return {
    met,
    text: `Slowest write: ${latencyText(stopped)} during a graceful leader shutdown, and ${latencyText(paused)} during a leader pause. Goal: under ${maxLatencyGoalsMs.stopped} ms and under ${maxLatencyGoalsMs.paused} ms, ${verdict(met)}.`,
  };
}

/** Formats the failover latencies as rows of the event table in tools/dev/bench/results.md. */
export function failoverRows({ stopped, paused }: FailoverStats): readonly Cells[] {
  return [
    ['Leader shut down gracefully', 'Slowest write', latencyText(stopped)],
    ['Leader paused', 'Slowest write', latencyText(paused)],
  ];
}

const rounded = (ms: number): string => thousands(Math.round(ms));

function latencyText(latenciesMs: readonly number[]): string {
  const { median, min, max } = summarize(latenciesMs);
  return `${rounded(median)} ms (${rounded(min)}–${rounded(max)})`;
}
