import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { main, root } from '../synod.js';

const page = readFileSync(join(root, 'docs/store/deployment.md'), 'utf8');
const [, quickStart = ''] = /^## Quick start\n(.*?)^## /ms.exec(page) ?? [];
const terminals = Array.from(quickStart.matchAll(/^```console\n(.*?)^```/gms), ([, block = '']) => ({
  commands: Array.from(block.matchAll(/^\$ (.*)/gm), ([, command = '']) => command).join('\n'),
  shown: block.replaceAll(/^\$ .*\n/gm, ''),
}));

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

it('the quick start in docs/store/deployment.md writes a key, and reads it after a member is killed', async () => {
  const [first, second] = terminals;
  const cwd = createProject();
  const env = { PATH: `${dirname(process.execPath)}:/usr/bin:/bin`, NO_COLOR: '1' };
  // With `exec`, the signal that stands for Ctrl-C reaches the server instead of the shell.
  const server = spawn('sh', ['-ec', first?.commands.replace(/^synod/m, 'exec synod') ?? ''], { cwd, env });
  const closed = once(server, 'close');
  onTestFinished(async () => {
    server.kill('SIGINT');
    await closed;
  });
  let banner = '';
  for await (const line of createInterface(server.stdout)) {
    if (!line.endsWith('is the leader.')) banner += `${line}\n`;
    if (line.includes('Ctrl-C')) break;
  }
  server.stdout.resume();
  expect(normalize(banner)).toBe(normalize(first?.shown ?? ''));

  const [kill = 'false'] = /kill -9 \d+/.exec(banner) ?? [];
  const commands = second?.commands.replace(/kill -9 \d+/, kill) ?? '';
  const SYNOD_ENDPOINTS = banner.match(/127\.0\.0\.1:\d+/g)?.join(',');
  const { stdout } = await promisify(execFile)('sh', ['-ec', commands], {
    cwd,
    env: { ...env, SYNOD_ENDPOINTS },
  });
  expect(stdout).toBe(second?.shown);
  expect(stdout).toContain('hello');
});
