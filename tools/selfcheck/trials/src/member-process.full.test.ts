import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import type { StoreTask } from './cluster.js';

const entry = resolve(import.meta.dirname, '../dist/member-process.js');

test.each(['store', 'faulty store'] as const)('starts and stops a member: %s', async (program) => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-member-'));
  try {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as { readonly port: number };
    server.close();
    const options = { members: { a1: `127.0.0.1:${port}` }, data: join(dir, 'a1'), snapshotEvery: 65_536 };
    const task: StoreTask = { id: 'a1', program, commands: join(dir, 'commands'), options };
    const member = spawn(process.execPath, [entry, JSON.stringify(task)]);
    const output = Promise.all([text(member.stdout), text(member.stderr)]);
    member.stdout.once('data', () => member.stdin.end());
    const [code] = await once(member, 'exit');
    expect([code, ...(await output)]).toEqual([0, `a1 is ready at 127.0.0.1:${port}\n`, '']);
    expect(readFileSync(task.commands, 'utf8')).toBe('');
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
