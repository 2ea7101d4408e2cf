import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TraceReport } from '@synod/conformance';
import { connectStore } from '@synod/services';
import { describe, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../src/cluster/local/ports.js';

const dist = join(import.meta.dirname, '../../../dist');
const ids = ['a1', 'a2', 'a3'];

/** A text replacement that seeds a bug in a compiled module. */
interface Patch {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

interface Store {
  start(id: string, patch?: Patch): Promise<void>;
  kill(id: string): Promise<void>;
  /** Writes and reads some keys. */
  use(): Promise<void>;
  synod(...args: string[]): Promise<{ readonly code: number; readonly stdout: string }>;
}

/** Three `synod serve` processes that record traces. */
async function tracedStore(): Promise<Store> {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-served-'));
  const free = (await freePorts(2 * ids.length)).map((port) => `127.0.0.1:${port}`);
  const addresses = free.slice(0, ids.length);
  const members = Object.fromEntries(ids.map((id, i) => [id, addresses[i]]));
  for (const [i, id] of ids.entries()) {
    const configuration = {
      cluster: 'traced',
      members,
      data: id,
      http: free[ids.length + i],
      trace: 'traces',
    };
    writeFileSync(join(cwd, `${id}.json`), JSON.stringify(configuration));
  }
  const children = new Map<string, ChildProcess>();
  const kill = async (id: string): Promise<void> => {
    const child = children.get(id);
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  };
  onTestFinished(async () => {
    await Promise.all(ids.map(kill));
    rmSync(cwd, { recursive: true, force: true });
  });
  return {
    kill,
    async start(id, patch) {
      const preload =
        patch === undefined ? [] : ['--import', new URL('seeded-bug-loader.mjs', import.meta.url).href];
      const args = [
        ...preload,
        join(dist, 'main.js'),
        'serve',
        '--config',
        `${id}.json`,
        '--id',
        id,
        '--log-level',
        'error',
      ];
      const env = { ...process.env, SYNOD_PATCH: JSON.stringify(patch) };
      const child = spawn(process.execPath, args, { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
      children.set(id, child);
      const [ready] = (await Promise.race([once(child.stdout, 'data'), once(child, 'exit')])) as [unknown];
      expect(String(ready)).toContain('is ready');
    },
    async use() {
      const client = await connectStore(addresses, { cluster: 'traced' });
      for (let i = 0; i < 20; i += 1) {
        await client.put(`key-${i}`, 'private value');
        await client.get(`key-${i}`);
      }
      await client.close();
    },
    synod: (...args) =>
      new Promise((resolve) => {
        execFile(process.execPath, [join(dist, 'bundle/main.js'), ...args], { cwd }, (error, stdout) =>
          resolve({ code: Number(error?.code ?? 0), stdout }),
        );
      }),
  };
}

// Each test starts several processes, so they run in `npm run trials`.
describe.runIf(process.env['SYNOD_SERVED_TRACES'] === '1')(
  'traces of synod serve processes',
  { timeout: 600_000 },
  () => {
    test('conform across crashes and a membership change, and their state digests are compared', async () => {
      const store = await tracedStore();
      await Promise.all(ids.map((id) => store.start(id)));
      for (const id of ids) {
        await store.use();
        await store.kill(id);
        await store.use();
        await store.start(id);
      }
      while (!/[1-9]\d* state digest/.test((await store.synod('validate', '--together', 'traces')).stdout)) {
        await store.use();
        await sleep(3000);
      }
      expect(await store.synod('member', 'remove', 'a3', '--config', 'a1.json')).toMatchObject({
        code: 0,
      });
      await store.use();
      const { code, stdout } = await store.synod('validate', '--together', 'traces', '--json');
      const { executions } = JSON.parse(stdout) as { readonly executions: readonly TraceReport[] };
      expect(executions.map(({ spec, verdict, reason }) => [spec, reason ?? verdict])).toEqual([
        ['ReplicatedLog', 'conforms'],
        ['ReplicatedLog', 'conforms'],
        ['Members', 'conforms'],
      ]);
      expect(executions[0]?.covered).toMatchObject({ slots: { from: 1 }, assumedEvents: 0 });
      expect(executions[0]?.covered?.checked.reads).toBeGreaterThan(0);
      expect(code).toBe(0);
    });

    test.each<[string, Patch, RegExp]>([
      [
        'a promise that is lost on restart',
        {
          file: 'replica/dist/recovery.js',
          find: 'markChosen(maxChosen);',
          replace: 'markChosen(maxChosen); state.maxBal = -1;',
        },
        /traces\/a2\.c1\.000002\.ndjson:1: Start\(a2\)[^]*false: b > maxBal\[a\] .*a2 has lost a promise.*ReplicatedLog\.tla:\d+/,
      ],
      [
        'a vote that is sent before it is durable',
        {
          file: 'replica/dist/acceptor.js',
          find: "sendDurably(core, from, { type: '2b'",
          replace: "send(core, from, { type: '2b'",
        },
        /traces\/a\d\.c1\.000001\.ndjson:\d+: .* Execute\(a\d[^]*false: v \\in Chosen\(s\) .*vote of a\d.*ReplicatedLog\.tla:\d+/,
      ],
      [
        'a read that is served without confirming leadership',
        {
          file: 'replica/dist/read-index.js',
          find: '= quorumConfirmedRound(core, leader);',
          replace: '= Infinity;',
        },
        /traces\/a\d\.c1\.000001\.ndjson:\d+: .* Answer\(a\d[^]*false: Confirmed .*Reads\.tla:\d+/,
      ],
      [
        'a nondeterministic state machine',
        {
          file: 'services/dist/store/run-operation.js',
          find: 'writeRevision: revision + 1,',
          replace: 'writeRevision: revision + 1 + Math.floor(Math.random() * 2),',
        },
        /traces\/a\d\.c1\.000001\.ndjson:\d+: Applied\(a\d[^]*SameResults is violated[^]*on a\d, but \d+ on a\d/,
      ],
    ])('reveal %s', async (_, patch, report) => {
      const store = await tracedStore();
      await Promise.all(ids.map((id) => store.start(id, patch)));
      await store.use();
      await store.kill('a2');
      await store.start('a2', patch);
      const { code, stdout } = await store.synod('validate', '--together', 'traces');
      expect(stdout).toMatch(report);
      expect(code).toBe(1);
    });
  },
);
