import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { freePorts } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { main, root } from '../synod.js';

interface Block {
  readonly commands: string;
  readonly shown: string;
}

const read = (page: string): string => readFileSync(join(root, page), 'utf8');

/** The shell blocks of a page. A `console` block also shows the output of its commands. */
function blocksOf(text: string): readonly Block[] {
  return Array.from(text.matchAll(/^```(sh|console)\n(.*?)^```/gms), ([, language, block = '']) => {
    if (language === 'sh') return { commands: block, shown: '' };
    return {
      commands: Array.from(block.matchAll(/^\$ (.*)/gm), ([, command = '']) => command).join('\n'),
      shown: block.replaceAll(/^\$ .*\n/gm, ''),
    };
  });
}

/** An otherwise empty directory in which `synod` is installed, but is not on the PATH. */
function createProject(): string {
  const dir = mkdtempSync(join(tmpdir(), 'synod-quick-start-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  mkdirSync(join(dir, 'node_modules/.bin'), { recursive: true });
  symlinkSync(join(dirname(main), 'synod.cjs'), join(dir, 'node_modules/.bin/synod'));
  return dir;
}

/** Another test may hold the default ports. The cluster then has others, and its commands have `--config`. */
const normalize = (text: string): string =>
  text.replaceAll(/ --config \S+/g, '').replaceAll(/\b\d{2,}\b/g, 'N');

interface DevCluster {
  readonly banner: string;
  /** Runs commands in a second terminal. It rejects if one of them fails. */
  run(commands: string | undefined): Promise<string>;
  stop(): Promise<void>;
}

/** Runs a block that ends with `synod serve --dev`. Only the quick start puts `synod` on the PATH itself. */
async function startCluster(block: Block | undefined, { isOnPath = true } = {}): Promise<DevCluster> {
  const cwd = createProject();
  const systemPath = `${dirname(process.execPath)}:/usr/bin:/bin`;
  const env = { PATH: isOnPath ? `${cwd}/node_modules/.bin:${systemPath}` : systemPath, NO_COLOR: '1' };
  // With `exec`, the signal that stands for Ctrl-C reaches the server instead of the shell.
  const server = spawn('sh', ['-ec', block?.commands.replace(/^synod/m, 'exec synod') ?? ''], { cwd, env });
  const closed = once(server, 'close');
  const stop = async (): Promise<void> => {
    server.kill('SIGINT');
    await closed;
  };
  onTestFinished(stop);
  let banner = '';
  for await (const line of createInterface(server.stdout)) {
    if (!line.endsWith('is the leader.')) banner += `${line}\n`;
    if (line.includes('Ctrl-C')) break;
  }
  server.stdout.resume();
  const endpoints = banner.match(/(?<= at )127\.0\.0\.1:\d+/g) ?? [];
  expect(endpoints).toHaveLength(3);
  const options = { cwd, env: { ...env, SYNOD_ENDPOINTS: endpoints.join(',') } };
  const run = async (commands = 'false'): Promise<string> =>
    (await promisify(execFile)('sh', ['-ec', commands], options)).stdout;
  return { banner, run, stop };
}

it('the quick start writes a key, and reads it after a member is killed', async () => {
  const [first, second] = blocksOf(read('docs/store/deployment.md'));
  const cluster = await startCluster(first, { isOnPath: false });
  expect(normalize(cluster.banner)).toBe(normalize(first?.shown ?? ''));
  const [kill = 'false'] = /kill -9 \d+/.exec(cluster.banner) ?? [];
  expect(await cluster.run(second?.commands.replace(/kill -9 \d+/, kill))).toBe(second?.shown);
  expect(second?.shown).toContain('hello');
});

it('the etcd guide writes a key through the gateway, and reads it with the native client', async () => {
  const [port] = await freePorts(1, [1, 2]);
  const [serve, client] = blocksOf(read('docs/store/etcd.md').replaceAll(':2379', `:${port}`));
  const cluster = await startCluster(serve);
  // Unlike the gateway, the native client waits out a slow first election.
  await cluster.run('synod kv range');
  expect(await cluster.run(client?.commands)).toBe(client?.shown);
});

it('the tracing guide records traces that conform', async () => {
  const [serve, client, validate] = blocksOf(read('docs/store/tracing.md'));
  const cluster = await startCluster(serve);
  expect(await cluster.run(client?.commands)).toBe(client?.shown);
  await cluster.stop();
  expect(await cluster.run(validate?.commands)).toMatch(/covered +slots 1 to \d+/);
});
