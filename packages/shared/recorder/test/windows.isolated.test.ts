import { mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openRecorder } from '../src/index.js';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const openPaths = new Map<number, string>();
  return {
    ...fs,
    openSync(path: string, flags: string): number {
      const descriptor = fs.openSync(path, flags);
      openPaths.set(descriptor, path);
      return descriptor;
    },
    closeSync(descriptor: number): void {
      openPaths.delete(descriptor);
      fs.closeSync(descriptor);
    },
    renameSync(from: string, to: string): void {
      if ([...openPaths.values()].some((path) => path === from || path === to)) throw new Error('EPERM');
      fs.renameSync(from, to);
    },
  };
});

it('resumes a synced trace on a system that refuses to replace an open file', () => {
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'recorder-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, 'n1.ndjson');
  for (const action of ['Increment', 'Reset']) {
    const { recorder } = openRecorder(path, {
      process: 'n1',
      header: { trace: 1, spec: 'Counter' },
      sync: true,
    });
    recorder.record({ action });
    recorder.close();
  }
  expect(readFileSync(path, 'utf8')).toMatch(/Increment.*\n.*Reset/);
  expect(readdirSync(dir)).toEqual(['n1.ndjson']);
});
