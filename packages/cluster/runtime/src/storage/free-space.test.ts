// @module-tag linux
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { diskSpaceOf } from './free-space.js';

/** The statfs result for a host directory that is mounted into a container, where `bsize` can be very large. */
const statHostMount = async () => ({ bavail: 1000, blocks: 5000, bsize: 1_048_576 });

it("counts in the file system's fragment size, which may differ from its optimal block size", async () => {
  expect(await diskSpaceOf('data', statHostMount, async () => 4096)).toEqual({
    free: 4_096_000,
    total: 20_480_000,
  });
  const statWithFrsize = async () => ({ ...(await statHostMount()), frsize: 512 });
  const failLookup = () => Promise.reject(new Error('unexpected lookup'));
  expect(await diskSpaceOf('data', statWithFrsize, failLookup)).toEqual({ free: 512_000, total: 2_560_000 });
  expect(await diskSpaceOf('data', statHostMount, async () => undefined)).toMatchObject({
    free: 1000 * 1_048_576,
  });
});

it.skipIf(process.platform !== 'linux')('reports the same size as df', async () => {
  const lines = execFileSync('df', ['-P', '-k', import.meta.dirname], { encoding: 'utf8' })
    .trim()
    .split('\n');
  const kilobytes = Number(lines.at(-1)?.split(/\s+/)[1]);
  expect(Math.floor((await diskSpaceOf(import.meta.dirname)).total / 1024)).toBe(kilobytes);
});

it.skipIf(process.platform !== 'linux')(
  'retries the lookup of the fragment size after a failure',
  async () => {
    const dir = mkdtempSync(join(tmpdir(), 'synod-unit-'));
    onTestFinished(() => {
      vi.unstubAllEnvs();
      rmSync(dir, { recursive: true });
    });
    vi.stubEnv('PATH', dir);
    expect(await diskSpaceOf(dir, statHostMount)).toMatchObject({ free: 1000 * 1_048_576 });
    writeFileSync(join(dir, 'stat'), '#!/bin/sh\necho 4096\n', { mode: 0o755 });
    expect(await diskSpaceOf(dir, statHostMount)).toMatchObject({ free: 4_096_000 });
  },
);
