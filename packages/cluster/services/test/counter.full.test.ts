import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@synod/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';

const page = readFileSync(new URL('../../../../docs/store/state-machine.md', import.meta.url), 'utf8');
const dir = mkdtempSync(join(tmpdir(), 'synod-counter-'));
const processes = new Map<string, ChildProcess>();

/** Starts a process, and returns the URL of its web server. */
async function start(id: string): Promise<string> {
  const child = spawn(process.execPath, ['counter.mjs', id], {
    cwd: dir,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  processes.set(id, child);
  const [line] = await once(child.stdout, 'data');
  return String(line).split(' ')[0] as string;
}

async function kill(id: string): Promise<void> {
  const child = processes.get(id);
  child?.kill('SIGKILL');
  if (child?.exitCode === null && child.signalCode === null) await once(child, 'exit');
}

beforeAll(async () => {
  const code = /```js\n(.*?import \{ replicate \}.*?)```/su.exec(page)?.[1] ?? '';
  const services = new URL('../dist/index.js', import.meta.url).href;
  const [first, second, third, ...web] = await freePorts(6);
  // The ports in the documentation may be in use.
  const patchedCode = code
    .replace("'synod/services'", `'${services}'`)
    .replace(/8701(.*)8702(.*)8703/, `${first}$1${second}$2${third}`)
    .replace('8710 + Number(id.slice(1))', `[${web.join(', ')}][id.slice(1) - 1]`);
  if (/\b87\d\d\b/.test(patchedCode)) throw new Error('the page uses different ports than this test expects');
  writeFileSync(join(dir, 'counter.mjs'), patchedCode);
});

afterAll(async () => {
  await Promise.all([...processes.keys()].map(kill));
  rmSync(dir, { recursive: true });
});

it('the counter from the documentation keeps working when a process is killed, and that process catches up after a restart', async () => {
  const [first = '', second = '', third = ''] = await Promise.all(['a1', 'a2', 'a3'].map(start));
  const increment = async (url: string): Promise<string> => (await fetch(url, { method: 'POST' })).text();
  expect(await increment(first)).toBe('1\n');
  expect(await increment(second)).toBe('2\n');
  await kill('a1');
  expect(await increment(third)).toBe('3\n');
  await start('a1');
  // On a busy machine, a read may time out before the restarted process has found the leader.
  const read = async (): Promise<string> => (await fetch(first)).text();
  let value = await read();
  while (value.includes('Try again later')) value = await read();
  expect(value).toBe('3\n');
});
