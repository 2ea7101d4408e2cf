import { type ChildProcess, type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Contestant, RunningCluster } from './contestant.js';

/** The figures of one run with so many clients. */
export interface LoadFigures {
  readonly commandsASecond: number;
  /** In milliseconds: half of the commands took at most so long, and 99 of 100. */
  readonly median: number;
  readonly late: number;
  /** Processor time a command, in microseconds: of all servers together, and of the clients. */
  readonly servers: number;
  readonly clients: number;
}

export interface LoadOptions {
  readonly clients: number;
  /** Without it, the clients put keys. */
  readonly operation?: 'put' | 'get' | undefined;
  readonly seconds: number;
  readonly warmUp: number;
  readonly signal: AbortSignal;
}

/** Clients on one connection; a program that uses etcd or a log has one or a few, however many ask it. */
const clientsOnConnection = 16;

/** Lets clients put keys on the leader. Each of them waits for its answer before it goes on. */
export async function measureLoad(
  { load }: Contestant,
  { servers, leader }: RunningCluster,
  { clients, operation, seconds, warmUp, signal }: LoadOptions,
): Promise<LoadFigures> {
  const process = startLoad(load, signal, {
    endpoints: leader.address,
    clients,
    connections: Math.ceil(clients / clientsOnConnection),
    seconds,
    'warm-up': warmUp,
    ...(operation && { operation }),
  });
  const used = (): readonly [number, number] => [
    servers.reduce((sum, server) => sum + processorSeconds(server.process), 0),
    processorSeconds(process),
  ];
  let before = used();
  let after = before;
  for await (const line of createInterface({ input: process.stdout })) {
    if (line === 'begin') before = used();
    else if (line === 'end') after = used();
    else {
      const { commands, failed, median, late } = JSON.parse(line) as Record<
        'commands' | 'failed' | 'median' | 'late',
        number
      >;
      // The leader may have changed meanwhile, on a machine that is busy with other things.
      if (failed > commands / 100)
        throw new Error(`${failed} commands have failed, and ${commands} were executed`);
      const [ofServers, ofClients] = [0, 1].map(
        (at) => (((after[at] ?? 0) - (before[at] ?? 0)) * 1e6) / commands,
      ) as [number, number];
      return { commandsASecond: commands / seconds, median, late, servers: ofServers, clients: ofClients };
    }
  }
  throw new Error(`the clients have ended without figures; what they wrote is above`);
}

/**
 * Kills the leader while clients put a key every 10 ms on each of the other servers.
 *
 * @returns the seconds until one of them has written a key that it had not begun with before
 */
export async function measureOutage(
  { load }: Contestant,
  { servers, leader }: RunningCluster,
  signal: AbortSignal,
): Promise<number> {
  const others = servers.filter((server) => server !== leader);
  const process = startLoad(load, signal, {
    endpoints: others.map(({ address }) => address).join(','),
    interval: 0.01,
    seconds: 20,
  });
  try {
    let killed: number | undefined;
    let answers = 0;
    for await (const line of createInterface({ input: process.stdout })) {
      const [, begun = 0, answered = 0] = line.split(' ').map(Number);
      if (killed !== undefined && begun > killed) return (answered - killed) / 1000;
      answers += 1;
      if (answers < 100 || killed !== undefined) continue;
      const ended = once(leader.process, 'exit');
      leader.process.kill('SIGKILL');
      killed = Date.now();
      await ended;
    }
  } finally {
    process.kill('SIGKILL');
  }
  throw new Error('nobody could write within 20 s of the death of the leader');
}

/** Starts clients. If the signal is aborted, they end without figures. */
export function startLoad(
  [command, ...first]: Contestant['load'],
  signal: AbortSignal,
  options: Readonly<Record<string, string | number>>,
): ChildProcessByStdio<null, Readable, null> {
  signal.throwIfAborted();
  const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  const process = spawn(command, [...first, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  signal.addEventListener('abort', () => process.kill('SIGKILL'), { once: true });
  return process;
}

/** The processor time that a process has used so far, where Linux tells it: in hundredths of a second. */
function processorSeconds({ pid }: ChildProcess): number {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The name of the program comes second, in brackets, and may have spaces.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[11]) + Number(fields[12])) / 100;
  } catch {
    return Number.NaN;
  }
}
