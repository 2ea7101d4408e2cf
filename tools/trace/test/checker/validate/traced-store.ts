import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectStore } from '@synod/services';
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../../../src/cluster/local/ports.js';

const dist = join(import.meta.dirname, '../../../dist');

/** A text replacement that seeds a bug in a compiled module. */
export interface Patch {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export type StoreClient = Awaited<ReturnType<typeof connectStore>>;

export interface TracedStore {
  start(id: string, ...patches: readonly Patch[]): Promise<void>;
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
  const cwd = mkdtempSync(join(tmpdir(), 'synod-served-'));
  const free = (await freePorts(3 * ids.length)).map((port) => `127.0.0.1:${port}`);
  const addressOf = (id: string, port: 0 | 1 | 2): string => free[3 * ids.indexOf(id) + port] as string;
  const members = Object.fromEntries(ids.map((id) => [id, addressOf(id, 0)]));
  for (const id of ids) {
    const ports = { http: addressOf(id, 1), etcd: addressOf(id, 2) };
    const configuration = { cluster: 'traced', members, data: id, ...ports, trace: 'traces' };
    writeFileSync(join(cwd, `${id}.json`), JSON.stringify(configuration));
  }
  const children = new Map<string, ChildProcess>();
  const kill = async (id: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> => {
    const child = children.get(id);
    if (child?.kill(signal) === true) await once(child, 'exit');
  };
  onTestFinished(async () => {
    await Promise.all(ids.map((id) => kill(id)));
    rmSync(cwd, { recursive: true, force: true });
  });
  const connect = (): Promise<StoreClient> => connectStore(Object.values(members), { cluster: 'traced' });
  return {
    kill,
    async killWithWriter(id) {
      const writer = Number(
        execFileSync('pgrep', ['-P', String(children.get(id)?.pid)], { encoding: 'utf8' }),
      );
      const exited = kill(id);
      process.kill(writer, 'SIGKILL');
      await exited;
    },
    connect,
    async exitCode(id) {
      const child = children.get(id) as ChildProcess;
      if (child.exitCode === null) await once(child, 'exit');
      return child.exitCode;
    },
    async start(id, ...patches) {
      const loader = ['--import', new URL('seeded-bug-loader.mjs', import.meta.url).href];
      const program =
        patches.length === 0 ? [join(dist, 'bundle/main.js')] : [...loader, join(dist, 'main.js')];
      const args = [...program, 'serve', '--config', `${id}.json`, '--id', id, '--log-level', 'error'];
      const env = { ...process.env, SYNOD_PATCHES: JSON.stringify(patches) };
      const child = spawn(process.execPath, args, { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
      children.set(id, child);
      const [ready] = (await Promise.race([once(child.stdout, 'data'), once(child, 'exit')])) as [unknown];
      expect(String(ready)).toContain('is ready');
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
    synod: (...args) =>
      new Promise((resolve) => {
        execFile(process.execPath, [join(dist, 'bundle/main.js'), ...args], { cwd }, (error, stdout) =>
          resolve({ code: Number(error?.code ?? 0), stdout }),
        );
      }),
  };
}
