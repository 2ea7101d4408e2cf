import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** A server process and its client address. */
export interface Server {
  readonly process: ChildProcess;
  /** The file that receives its output. */
  readonly logFile: string;
  readonly address: string;
}

/** A running cluster of three servers. */
export interface RunningCluster {
  readonly servers: readonly Server[];
  readonly leader: Server;
}

/** A system under test: its servers and its load generator. */
export interface BenchmarkTarget {
  /** `synod-etcd` is Synod's store accessed through the etcd v3 API. */
  readonly name: 'synod' | 'etcd' | 'synod-etcd';
  /** Starts three servers with their data in this directory. */
  start(dir: string): readonly Server[] | Promise<readonly Server[]>;
  isLeader(server: Server): Promise<boolean>;
  /** The load generator's command and its leading arguments. */
  readonly loadCommand: readonly [string, ...string[]];
}

/** Starts a cluster and waits until it has a leader. */
export async function startCluster(
  target: BenchmarkTarget,
  dir: string,
  signal: AbortSignal,
): Promise<RunningCluster> {
  const servers = await target.start(dir);
  const deadline = Date.now() + 30_000;
  for (;;) {
    for (const server of servers) {
      if (await target.isLeader(server).catch(() => false)) return { servers, leader: server };
      if (server.process.exitCode !== null) {
        await stopCluster({ servers });
        const last = readFileSync(server.logFile, 'utf8').trim().split('\n').slice(-5).join('\n');
        throw new Error(`${target.name}: a server exited:\n${last}`);
      }
    }
    if (Date.now() > deadline || signal.aborted) {
      await stopCluster({ servers });
      const reason = signal.aborted
        ? 'interrupted while waiting for a leader'
        : 'no leader was elected within 30 s';
      throw new Error(`${target.name}: ${reason}`);
    }
    await sleep(50);
  }
}

export async function stopCluster({ servers }: Pick<RunningCluster, 'servers'>): Promise<void> {
  await Promise.all(
    servers.map(async ({ process: server }) => {
      if (server.exitCode !== null || server.signalCode !== null) return;
      const ended = once(server, 'exit');
      server.kill('SIGKILL');
      await ended;
    }),
  );
}

/** Starts a server with its output redirected to a file. */
export function startServer(log: string, command: string, ...args: readonly string[]): ChildProcess {
  const file = openSync(log, 'a');
  try {
    return spawn(command, [...args], { stdio: ['ignore', file, file] });
  } finally {
    closeSync(file);
  }
}

/** Finds ports that are currently unused on this machine. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer().listen(0, '127.0.0.1');
      await once(server, 'listening');
      return server;
    }),
  );
  return servers.map((server) => {
    const address = server.address();
    server.close();
    return typeof address === 'object' && address !== null ? address.port : 0;
  });
}
