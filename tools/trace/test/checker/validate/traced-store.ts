import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectStore } from '@synod/services';
import { freePorts, settled, startProcess, type TestProcess, temporaryDir } from '@synod/testing';
import { expect } from 'vitest';
import { memberAt, start } from '../../cluster/nodes.js';

const dist = join(import.meta.dirname, '../../../dist');

/** A text replacement that seeds a bug in a compiled module. */
export interface Patch {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export type StoreClient = Awaited<ReturnType<typeof connectStore>>;

export interface TracedStore {
  /** Starts all members, and waits until they have settled. */
  start(...patches: readonly Patch[]): Promise<void>;
  /** Starts a member amid faults or load, and waits only until it listens. */
  launch(id: string, ...patches: readonly Patch[]): Promise<void>;
  /** Stops all members gracefully, once they have settled. */
  stop(): Promise<void>;
  kill(id: string, signal?: NodeJS.Signals): Promise<void>;
  /** Kills a member together with its trace writer, as the end of a container does. */
  killWithWriter(id: string): Promise<void>;
  /** Waits until a member exits by itself. */
  exitCode(id: string): Promise<number | null>;
  /** Opens a native client. The caller closes it. */
  connect(): Promise<StoreClient>;
  /** Writes and reads some keys. */
  use(): Promise<void>;
  /** Calls a member's etcd API through the JSON gateway, such as `kv/range`. */
  etcd(id: string, path: string, request?: object): Promise<Record<string, unknown>>;
  etcdUrl(id: string): string;
  /** The contents of all trace files. */
  traces(): string;
  synod(...args: string[]): Promise<{ readonly code: number; readonly stdout: string }>;
}

/** `synod serve` processes that record traces in the directory `traces`. */
export async function tracedStore(ids: readonly string[]): Promise<TracedStore> {
  const cwd = temporaryDir();
  const free = (await freePorts(3 * ids.length)).map((port) => `127.0.0.1:${port}`);
  const addressOf = (id: string, port: 0 | 1 | 2): string => free[3 * ids.indexOf(id) + port] as string;
  const members = Object.fromEntries(ids.map((id) => [id, addressOf(id, 0)]));
  for (const id of ids) {
    const ports = { http: addressOf(id, 1), etcd: addressOf(id, 2) };
    const configuration = { cluster: 'traced', members, data: id, ...ports, trace: 'traces' };
    writeFileSync(join(cwd, `${id}.json`), JSON.stringify(configuration));
  }
  const remotes = ids.map((id) => memberAt(addressOf(id, 0)));
  const running = new Map<string, TestProcess>();
  const kill = async (id: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> => {
    const child = running.get(id)?.child;
    // Like a supervisor, this does not wait for the member's trace writer.
    if (child?.kill(signal) === true) await once(child, 'exit');
  };
  const connect = (): Promise<StoreClient> => connectStore(Object.values(members), { cluster: 'traced' });
  const store: TracedStore = {
    kill,
    async killWithWriter(id) {
      const writer = Number(
        execFileSync('pgrep', ['-P', String(running.get(id)?.child.pid)], { encoding: 'utf8' }),
      );
      const exited = kill(id);
      process.kill(writer, 'SIGKILL');
      await exited;
    },
    connect,
    exitCode: async (id) => (await (running.get(id) as TestProcess).exited).status,
    async start(...patches) {
      await Promise.all(ids.map((id) => store.launch(id, ...patches)));
      await settled(remotes);
    },
    async stop() {
      await settled(remotes);
      for (const id of ids) await kill(id, 'SIGTERM');
    },
    async launch(id, ...patches) {
      const loader = ['--import', new URL('seeded-bug-loader.mjs', import.meta.url).href];
      const program =
        patches.length === 0 ? [join(dist, 'bundle/main.js')] : [...loader, join(dist, 'main.js')];
      const args = [...program, 'serve', '--config', `${id}.json`, '--id', id, '--log-level', 'error'];
      const env = { SYNOD_PATCHES: JSON.stringify(patches) };
      const member = startProcess(process.execPath, args, { cwd, env });
      running.set(id, member);
      expect((await member.firstLine) || (await member.exited).stderr).toContain('is ready');
    },
    async use() {
      const client = await connect();
      for (let i = 0; i < 20; i += 1) {
        await client.put(`private-key-${i}`, 'private value');
        await client.get(`private-key-${i}`);
      }
      await client.close();
    },
    async etcd(id, path, request = {}) {
      const options = { method: 'POST', body: JSON.stringify(request) };
      const response = await fetch(`http://${addressOf(id, 2)}/v3/${path}`, options);
      expect(response.status).toBe(200);
      return (await response.json()) as Record<string, unknown>;
    },
    etcdUrl: (id) => `http://${addressOf(id, 2)}`,
    traces: () =>
      readdirSync(join(cwd, 'traces'))
        .map((name) => readFileSync(join(cwd, 'traces', name), 'utf8'))
        .join(''),
    async synod(...args) {
      const { status, stdout } = await start(args, { cwd }).exited;
      return { code: status ?? -1, stdout };
    },
  };
  return store;
}
