import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** A server of a cluster. Clients reach it at its address. */
export interface Server {
  readonly process: ChildProcess;
  /** The file with whatever it writes. */
  readonly log: string;
  readonly address: string;
}

/** A cluster of three servers that runs. */
export interface RunningCluster {
  readonly servers: readonly Server[];
  readonly leader: Server;
}

/** A program that keeps a replicated log, and one that puts load on it. */
export interface Contestant {
  /** `synod-etcd` is the store through etcd's protocol. */
  readonly name: 'synod' | 'etcd' | 'synod-etcd';
  /** Starts three servers with their disks in this folder. */
  start(folder: string): readonly Server[] | Promise<readonly Server[]>;
  /** Whether this server leads. */
  leads(server: Server): Promise<boolean>;
  /** The program that puts load on the servers, with its first arguments. */
  readonly load: readonly [string, ...string[]];
}

/** Starts a cluster, and waits until one of its servers leads. */
export async function startCluster(
  contestant: Contestant,
  folder: string,
  signal: AbortSignal,
): Promise<RunningCluster> {
  const servers = await contestant.start(folder);
  const end = Date.now() + 30_000;
  for (;;) {
    for (const server of servers) {
      if (await contestant.leads(server).catch(() => false)) return { servers, leader: server };
      if (server.process.exitCode !== null) {
        await stopCluster({ servers });
        const last = readFileSync(server.log, 'utf8').trim().split('\n').slice(-5).join('\n');
        throw new Error(`a server of ${contestant.name} has ended:\n${last}`);
      }
    }
    if (Date.now() > end || signal.aborted) {
      await stopCluster({ servers });
      throw new Error(`no server of ${contestant.name} leads after 30 s`);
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

/** Starts a server. Whatever it writes goes to a file. */
export function startServer(log: string, command: string, ...args: readonly string[]): ChildProcess {
  const file = openSync(log, 'a');
  try {
    return spawn(command, [...args], { stdio: ['ignore', file, file] });
  } finally {
    closeSync(file);
  }
}

/** Ports of this machine that nobody uses now. */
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
