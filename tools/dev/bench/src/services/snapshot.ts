import type { ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectLog } from '@synod/log';
import { thousands } from '@synod/tla/internal';
import { startLoad } from '../cluster/measure-load.js';
import type { GoalResult } from '../cluster/table.js';
import { type BenchmarkTarget, type Server, startCluster, stopCluster } from '../cluster/target.js';
import { type Cells, markdownTable, plainTable, verdict } from '../output/tables.js';
import { tlsOptions } from '../programs/tls-options.js';

/** The maximum latencies, in milliseconds, before and during snapshots. */
export interface SnapshotStats {
  readonly keys: number;
  /** The total time for every member to write two snapshots, one snapshot at a time. */
  readonly seconds: number;
  readonly before: MaxLatencies;
  readonly during: MaxLatencies;
}

interface MaxLatencies {
  readonly get: number;
  readonly put: number;
  /** The longest event loop stall on any member. */
  readonly stall: number;
  /** The maximum CPU time used in one stall. The rest of a stall is spent waiting, mostly for a CPU core. */
  readonly stallCpu: number;
  /** The longest event loop stall of the client, during which it cannot measure latency accurately. */
  readonly clientStall: number;
}

/** A timed request or stall. */
interface Sample {
  readonly kind: string;
  readonly startedAt: number;
  readonly durationMs: number;
  /** The CPU time within a stall. */
  readonly cpuMs: number;
}

export interface SnapshotPlan {
  readonly keys: number;
  /**
   * Half the duration of the warm-up, in seconds. The baseline measurement that follows lasts as long as the warm-up.
   */
  readonly warmUp: number;
  readonly dir: string;
  readonly certificates: string | undefined;
  readonly signal: AbortSignal;
}

/** The goal for the maximum request latency during a snapshot. */
const maxLatencyGoalMs = 50;

/** The interval between probes: short enough to detect a stall of `maxLatencyGoalMs`, and long enough not to cause one. */
const probeIntervalSeconds = 0.02;

/** Two snapshots, so that the measurement includes deleting the large file that the second one replaces. */
const snapshotsPerMember = 2;

/** Fills a store, then measures read and write latency while each member takes snapshots. */
export async function measureSnapshot(
  synod: BenchmarkTarget,
  { keys, warmUp, dir, certificates, signal }: SnapshotPlan,
  onProgress: (text: string) => void,
): Promise<SnapshotStats> {
  onProgress(`synod: writing ${thousands(keys)} keys and taking snapshots`);
  const cluster = await startCluster(synod, await mkdtemp(join(dir, 'snapshot-')), signal);
  const { servers, leader } = cluster;
  let probeProcess: ChildProcess | undefined;
  try {
    const fillProcess = startLoad(synod.loadCommand, signal, { endpoints: leader.address, fill: keys });
    for await (const line of createInterface({ input: fillProcess.stdout })) onProgress(line);
    const options = tlsOptions(certificates);
    const probes = startLoad(synod.loadCommand, signal, {
      endpoints: leader.address,
      probe: probeIntervalSeconds,
    });
    probeProcess = probes;
    const samples: Sample[] = [];
    createInterface({ input: probes.stdout }).on('line', (line) => samples.push(parseSample(line)));
    while (samples.length === 0) await sleep(100);
    const baselineMs = 2000 * warmUp;
    await sleep(2 * baselineMs);
    const startedAt = Date.now();
    // Members take snapshots one at a time, as they do in production.
    for (const server of Array.from({ length: snapshotsPerMember }, () => servers).flat()) {
      const previousSlot = await snapshotSlot(server, options);
      server.process.kill('SIGUSR2');
      while ((await snapshotSlot(server, options)) === previousSlot) await sleep(100);
    }
    const writtenAt = Date.now();
    // Include the deletion of the last old snapshot.
    await sleep(1000);
    const endedAt = Date.now();
    // Let the requests that have started complete.
    await sleep(1000);
    const stalls = servers.flatMap(({ logFile }) => readStalls(logFile));
    const before = maxLatenciesBetween(samples, stalls, startedAt - baselineMs, startedAt);
    const during = maxLatenciesBetween(samples, stalls, startedAt, endedAt);
    return { keys, seconds: (writtenAt - startedAt) / 1000, before, during };
  } finally {
    probeProcess?.kill('SIGKILL');
    await stopCluster(cluster);
  }
}

function parseSample(line: string): Sample {
  const [kind = '', startedAt, duration, cpu = 0] = line.split(' ');
  return { kind, startedAt: Number(startedAt), durationMs: Number(duration), cpuMs: Number(cpu) };
}

/** The stalls that a member has reported in its output. */
function readStalls(log: string): readonly Sample[] {
  const lines = readFileSync(log, 'utf8').split('\n');
  return lines.filter((line) => line.startsWith('stall ')).map(parseSample);
}

export function maxLatenciesBetween(
  samples: readonly Sample[],
  stalls: readonly Sample[],
  from: number,
  to: number,
): MaxLatencies {
  const maxDurationMs = (all: readonly Sample[], kind: string): number =>
    all.reduce(
      (max, sample) =>
        sample.kind === kind && sample.startedAt >= from && sample.startedAt < to
          ? Math.max(max, sample.durationMs)
          : max,
      0,
    );
  return {
    get: maxDurationMs(samples, 'get'),
    put: maxDurationMs(samples, 'put'),
    stall: maxDurationMs(stalls, 'stall'),
    stallCpu: maxDurationMs(
      stalls.map((stall) => ({ ...stall, durationMs: stall.cpuMs })),
      'stall',
    ),
    clientStall: maxDurationMs(samples, 'stall'),
  };
}

/** The slot of a member's latest snapshot. */
async function snapshotSlot({ address }: Server, options: ReturnType<typeof tlsOptions>): Promise<number> {
  const client = await connectLog(address, options);
  try {
    return (await client.status()).snapshot;
  } finally {
    await client.close();
  }
}

/** Reports the latency during snapshots. */
export function snapshotText(stats: SnapshotStats): GoalResult {
  const met = Math.max(stats.during.get, stats.during.put) <= maxLatencyGoalMs;
  const goal = `Goal: read and write latency of at most ${maxLatencyGoalMs} ms during the snapshots, ${verdict(met)}.`;
  return { met, text: `${plainTable(...snapshotCells(stats))}\n${goal}` };
}

/** Formats the snapshot latencies as a table for tools/dev/bench/results.md. */
export function snapshotTable(stats: SnapshotStats): string {
  return markdownTable(...snapshotCells(stats));
}

function snapshotCells({ keys, seconds, before, during }: SnapshotStats): [head: Cells, rows: Cells[]] {
  const row = (label: string, field: keyof MaxLatencies): Cells => [
    label,
    ...[before, during].map((latencies) => `${thousands(Math.round(latencies[field]))} ms`),
  ];
  return [
    [
      `Maximum, with ${thousands(keys)} keys`,
      'Before the snapshots',
      `During the snapshots (${seconds.toFixed(1)} s)`,
    ],
    [
      row('Read latency', 'get'),
      row('Write latency', 'put'),
      row('Event loop stall of a member', 'stall'),
      row('CPU time within a stall', 'stallCpu'),
      row('Event loop stall of the client', 'clientStall'),
    ],
  ];
}
