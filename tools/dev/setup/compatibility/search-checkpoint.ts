// A checkpoint of `synod explore --engine tlc`, and the result of the search that continues from it.
import { ok } from 'node:assert';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { executable, withScratch } from './clone.js';
import { input } from './samples.js';
import { type Files, pack, unpack } from './stored-data.js';

export interface SearchSample {
  readonly files: Files;
  readonly recovered: object;
}

const explore = ['explore', 'Tree.tla', '--engine', 'tlc', '--checkpoint', 'saved'];

export function writeSearchSample(root: string): Promise<SearchSample> {
  return withScratch(async ({ dir }) => {
    for (const name of ['Tree.tla', 'Tree.cfg']) cpSync(input(name), join(dir, name));
    const args = [executable(root), ...explore, '--workers', '1', '--checkpoint-every', '0.001'];
    const child = spawn(process.execPath, args, { cwd: dir, stdio: ['ignore', 'ignore', 'pipe'] });
    createInterface({ input: child.stderr }).on('line', (line) => {
      if (line.includes('checkpoint written')) child.kill('SIGINT');
    });
    const [exitCode] = await once(child, 'close');
    ok(
      exitCode === 130,
      `the search ended with exit code ${exitCode} before it was interrupted at a checkpoint`,
    );
    // TLC's working files are not part of the checkpoint.
    rmSync(join(dir, 'saved/tlc-states'), { recursive: true });
    const files = pack(dir);
    return { files, recovered: await recoverSearch(root, files) };
  });
}

/** Throws unless the search continues from the checkpoint. */
export function recoverSearch(root: string, files: Files): Promise<object> {
  return withScratch(async ({ dir }) => {
    unpack(files, dir);
    const args = [executable(root), ...explore, '--recover', '--json'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: dir, encoding: 'utf8' });
    const counts = /Recovery completed\. (\d+) states examined\. (\d+) states on queue/.exec(stderr);
    ok(counts, `the search was not recovered: ${stderr}${stdout}`);
    const { exitCode, name, distinct, path } = JSON.parse(stdout);
    return { examined: Number(counts[1]), queued: Number(counts[2]), exitCode, name, distinct, path };
  });
}
