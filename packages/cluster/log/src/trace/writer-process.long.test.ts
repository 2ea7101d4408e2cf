import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startTraceQueue } from './writer-process.js';

test('writing to a full pipe does not block, and keeps the order of the bytes', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'synod-writer-'));
  const writers: ChildProcess[] = [];
  const onSpawn = (message: unknown): void =>
    void writers.push((message as { process: ChildProcess }).process);
  subscribe('child_process', onSpawn);
  const queue = await startTraceQueue({ directory }, 'a1');
  unsubscribe('child_process', onSpawn);
  onTestFinished(async () => {
    await queue.close();
    rmSync(directory, { recursive: true });
  });
  const channel = queue.channel(1);
  const lines = Array.from({ length: 2000 }, (_, i) => `${i} ${'é'.repeat(i === 3 ? 400_000 : i % 50)}\n`);
  writers[0]?.kill('SIGSTOP');
  channel.open('open', '{"segment":1}\n');
  for (const line of lines) channel.write(line);
  writers[0]?.kill('SIGCONT');
  const expected = `{"segment":1,"previousBytes":0}\n${lines.join('')}`;
  const isWritten = (): boolean => readFileSync(join(directory, 'a1.c1.000001.ndjson'), 'utf8') === expected;
  await vi.waitFor(() => expect(isWritten()).toBe(true), { timeout: 120_000 });
});
