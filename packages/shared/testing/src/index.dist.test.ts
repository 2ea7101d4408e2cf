import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, assert, describe, expect, it, onTestFinished } from 'vitest';
import { freePorts, startProcess, suiteScope, temporaryDir, writeFiles } from './index.js';

it('kills processes and removes directories when the test finishes', async () => {
  // Registered first, so it runs last.
  onTestFinished(() => expect([child.signalCode, existsSync(cwd)]).toEqual(['SIGKILL', false]));
  const cwd = writeFiles({ 'bin/server.cjs': 'console.log("ready\\nmore"); setInterval(() => {}, 1000);' });
  const { child, firstLine } = startProcess(process.execPath, ['bin/server.cjs'], { cwd });
  expect(await firstLine).toBe('ready');
});

it('reports why a process printed no line', async () => {
  const script = 'console.error(process.env.REASON); process.exitCode = 3';
  const failed = startProcess(process.execPath, ['-e', script], { env: { REASON: 'full' } });
  expect(await failed.firstLine).toBe('');
  expect(await failed.stop()).toEqual({ status: 3, stdout: '', stderr: 'full\n' });
  const missing = startProcess(join(temporaryDir(), 'missing'), []);
  expect((await missing.exited).stderr).toContain('ENOENT');
});

describe('a suite scope', () => {
  const events: string[] = [];
  afterAll(() => assert.deepEqual(events, ['test', 'second', 'first']));
  const scope = suiteScope();

  it('outlasts the test, and cleans up in reverse order', () => {
    onTestFinished(() => void events.push('test'));
    for (const name of ['first', 'second']) scope(() => void events.push(name));
    expect(events).toEqual([]);
  });
});

it('skips ports that are in use, also at an offset', async () => {
  const [busy = 0] = await freePorts(1);
  const server = createServer().listen(busy, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  // Enough rounds to go through the whole range.
  for (let round = 0; round < 30; round += 1) {
    const ports = (await freePorts(10, [1])).flatMap((port) => [port, port + 1]);
    expect(new Set(ports).size).toBe(20);
    expect(ports).not.toContain(busy);
  }
});
