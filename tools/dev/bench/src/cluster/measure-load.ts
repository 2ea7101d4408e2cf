import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { BenchmarkTarget, RunningCluster } from './target.js';

/** The statistics of one run of a workload. */
export interface LoadStats {
  readonly opsPerSecond: number;
  /** Latency percentiles. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** CPU time per operation, in microseconds: summed over the servers, and for the load generator. */
  readonly serverCpuUs: number;
  readonly clientCpuUs: number;
}

export interface LoadOptions {
  readonly clients: number;
  /** Defaults to `put`. */
  readonly operation?: 'put' | 'get' | undefined;
  readonly seconds: number;
  readonly warmUp: number;
  readonly signal: AbortSignal;
}

/** Applications typically share one or a few connections among many concurrent requests. */
const clientsPerConnection = 16;

/** Runs closed-loop clients against the leader: each waits for a response before it sends its next request. */
export async function measureLoad(
  { loadCommand }: BenchmarkTarget,
  { servers, leader }: RunningCluster,
  { clients, operation, seconds, warmUp, signal }: LoadOptions,
): Promise<LoadStats> {
  const process = startLoad(loadCommand, signal, {
    endpoints: leader.address,
    clients,
    connections: Math.ceil(clients / clientsPerConnection),
    seconds,
    'warm-up': warmUp,
    ...(operation && { operation }),
  });
  const cpuTimes = (): readonly [number, number] => [
    servers.reduce((sum, server) => sum + cpuSeconds(server.process.pid), 0),
    cpuSeconds(process.pid),
  ];
  let before = cpuTimes();
  let after = before;
  for await (const line of createInterface({ input: process.stdout })) {
    if (line === 'begin') before = cpuTimes();
    else if (line === 'end') after = cpuTimes();
    else {
      const { commands, failed, p50Ms, p99Ms } = JSON.parse(line) as Record<
        'commands' | 'failed' | 'p50Ms' | 'p99Ms',
        number
      >;
      // Tolerate a few failures, because the leader may change on a busy machine.
      if (failed > commands / 100)
        throw new Error(`too many failures: ${failed} commands failed and ${commands} succeeded`);
      const [serverCpuUs, clientCpuUs] = [0, 1].map(
        (i) => (((after[i] ?? 0) - (before[i] ?? 0)) * 1e6) / commands,
      ) as [number, number];
      return {
        opsPerSecond: commands / seconds,
        p50Ms,
        p99Ms,
        serverCpuUs,
        clientCpuUs,
      };
    }
  }
  throw new Error('the load generator exited without results; see its output above');
}

/**
 * Kills the leader while a client sends a put to each follower every 10 ms.
 *
 * @returns the seconds until a write that started after the kill succeeds
 */
export async function measureOutage(
  { loadCommand }: BenchmarkTarget,
  { servers, leader }: RunningCluster,
  signal: AbortSignal,
): Promise<number> {
  const followers = servers.filter((server) => server !== leader);
  const process = startLoad(loadCommand, signal, {
    endpoints: followers.map(({ address }) => address).join(','),
    interval: 0.01,
    seconds: 20,
  });
  try {
    let killedAt: number | undefined;
    let acknowledgements = 0;
    for await (const line of createInterface({ input: process.stdout })) {
      const [, startedAt = 0, acknowledgedAt = 0] = line.split(' ').map(Number);
      if (killedAt !== undefined && startedAt > killedAt) return (acknowledgedAt - killedAt) / 1000;
      acknowledgements += 1;
      if (acknowledgements < 100 || killedAt !== undefined) continue;
      const ended = once(leader.process, 'exit');
      leader.process.kill('SIGKILL');
      killedAt = Date.now();
      await ended;
    }
  } finally {
    process.kill('SIGKILL');
  }
  throw new Error('no write succeeded within 20 s after the leader was killed');
}

/** Starts the load generator. Aborting the signal kills the generator before it prints statistics. */
export function startLoad(
  [command, ...leadingArgs]: BenchmarkTarget['loadCommand'],
  signal: AbortSignal,
  options: Readonly<Record<string, string | number>>,
): ChildProcessByStdio<null, Readable, null> {
  signal.throwIfAborted();
  const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  const process = spawn(command, [...leadingArgs, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  signal.addEventListener('abort', () => process.kill('SIGKILL'), { once: true });
  return process;
}

/**
 * The CPU time that a process and its running children, such as a member's trace writer, have used. Linux reports it in
 * hundredths of a second; other systems yield NaN.
 */
function cpuSeconds(pid: number | undefined): number {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The second field is the command name in parentheses, which may contain spaces.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    const own = (Number(fields[11]) + Number(fields[12])) / 100;
    return Array.from(children, Number).reduce((sum, child) => sum + cpuSeconds(child), own);
  } catch {
    return Number.NaN;
  }
}
