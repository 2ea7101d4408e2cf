import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runLifecycleTest } from '../../dist/suites/lifecycle.js';

it('contains a diverged leader and a command that fails halfway, under client load', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-lifecycle-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const progress = (): void => {};
  const { text, exitCode } = await runLifecycleTest({
    folder,
    minutes: 0,
    seed: 1,
    signal: new AbortController().signal,
    progress,
    only: /the leader diverges|fails on the leader/,
  });
  expect({ text, exitCode }).toEqual({ text: expect.stringContaining('2 of 2 events'), exitCode: 0 });
}, 600_000);
