// @module-tag linux
import { spawn } from 'node:child_process';
import { expect, it } from 'vitest';
import { fromPs } from './processes.js';

it.runIf(process.platform !== 'win32')('finds the parent of a process with ps', () => {
  const child = spawn('cat', { stdio: ['pipe', 'ignore', 'ignore'] });
  const entry = fromPs(new Set()).find(({ pid }) => pid === child.pid);
  child.stdin.end();
  expect(entry).toEqual({ pid: child.pid, parent: process.pid, isInOtherGroup: false, isMarked: false });
});
