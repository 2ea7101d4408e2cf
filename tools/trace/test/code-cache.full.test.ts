import { readdirSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { startProcess, temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { baseEnv, main, root, spawnSynod } from './synod.js';

const failingTrace = ['check', 'traces/executions/no-quorum.ndjson'];

const envOf = (cache: string) => ({ SYNOD_CACHE: cache, SUDO_UID: undefined });
const filesIn = (cache: string) => readdirSync(join(cache, 'code')).map((name) => join(cache, 'code', name));

// Both commands set V8's flags, under which V8 would reject the cache.
it.each([
  ['a trace', failingTrace, 2],
  ['a model', ['check', 'specs/MCConsensus.tla'], 3],
])('each thread of a check of %s saves its code once', (_, args, threads) => {
  const cache = temporaryDir();
  const run = () => {
    const { status, stdout } = spawnSynod(args, { env: envOf(cache) });
    return {
      status,
      firstLine: stdout.split('\n')[0],
      inodes: filesIn(cache).map((file) => statSync(file).ino),
    };
  };
  const first = run();
  expect(first.inodes).toHaveLength(threads);
  expect(run()).toEqual(first);
});

it('commands that run at once on a torn cache give the same result, and repair it', {
  timeout: 120_000,
}, async () => {
  const cache = temporaryDir();
  const { status, stdout } = spawnSynod(failingTrace, { env: envOf(cache) });
  const explanation = stdout.split('\n\n')[0];
  const files = filesIn(cache);
  for (const file of files) truncateSync(file, 1000);
  const options = { cwd: root, env: { ...process.env, ...baseEnv, ...envOf(cache) } };
  const runs = Array.from({ length: 4 }, () =>
    startProcess(process.execPath, [main, ...failingTrace], options),
  );
  for (const { exited } of runs)
    expect(await exited).toMatchObject({ status, stdout: expect.stringContaining(explanation) });
  expect(filesIn(cache)).toEqual(files);
  for (const file of files) expect(statSync(file).size).toBeGreaterThan(1000);
});
