import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BuildOptions, buildSync } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';

/** It runs until its trace exists, or until it is warned that the trace cannot be written. */
const program = `
import { existsSync } from 'node:fs';
import { memoryNetwork, openLog } from '../dist/index.js';
const directory = process.argv[2];
let hasFailed = false;
process.on('warning', ({ message }) => { hasFailed ||= !message.includes('has not responded'); });
const transport = memoryNetwork(['a1']).transport('a1');
openLog({ id: 'a1', members: ['a1'], transport, tick: 5, rotatingTrace: { directory } }).then(async (log) => {
  while (!hasFailed && !existsSync(directory + '/a1.c1.000001.ndjson')) await new Promise((done) => setTimeout(done, 10));
  await log.stop();
});`;

test.each<[string, BuildOptions]>([
  ['app.mjs', { format: 'esm' }],
  ['app.cjs', { format: 'cjs', minify: true, keepNames: true }],
])('a member that is bundled as %s records its trace, or warns that it cannot', (name, options) => {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-bundle-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const stdin = { contents: program, resolveDir: import.meta.dirname };
  buildSync({ ...options, stdin, bundle: true, platform: 'node', outfile: join(cwd, name) });
  const run = (directory: string) =>
    spawnSync(process.execPath, [name, directory], { cwd, encoding: 'utf8', timeout: 60_000 });
  expect(run('traces').status).toBe(0);
  expect(readFileSync(join(cwd, 'traces/a1.c1.000001.ndjson'), 'utf8')).toContain('"previousBytes":0');
  expect(run(join(name, 'below-a-file')).stderr).toContain('[trace-gap] SynodWarning');
});
