import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { beforeEach, expect, it } from 'vitest';
import { CheckpointDirectory } from './checkpoint.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-checkpoint-'));
  return () => rmSync(dir, { recursive: true });
});

const open = (recover: boolean): CheckpointDirectory =>
  new CheckpointDirectory({ dir, recover, intervalMs: 1 }, { 'M.tla': 'hash' }, 1);

/** Replaces the checkpoint with one whose queue is a single pool file. */
function writeCheckpoint({ runDir }: CheckpointDirectory, pool: number, length = 8192): void {
  rmSync(runDir, { recursive: true, force: true });
  mkdirSync(runDir, { recursive: true });
  const header = Buffer.alloc(20);
  for (const [index, value] of [length, pool + 1, pool + 1, 0, 8192].entries())
    header.writeInt32BE(value, 4 * index);
  writeFileSync(join(runDir, 'queue.chkpt'), header);
  writeFileSync(join(runDir, String(pool)), 'states');
  writeFileSync(join(runDir, String(pool + 1)), 'later states');
}

/** A directory that has saved one checkpoint, which TLC has since replaced. */
async function withSecondCheckpoint(length?: number): Promise<CheckpointDirectory> {
  const directory = open(false);
  writeCheckpoint(directory, 1);
  expect(await directory.commit()).toBe(true);
  writeCheckpoint(directory, 2, length);
  return directory;
}

async function expectRecovery(directory: CheckpointDirectory, pool: string): Promise<void> {
  expect(await directory.close()).toBe(true);
  writeFileSync(join(directory.metadir, '.DS_Store'), '');
  const { runDir } = open(true);
  expect(readdirSync(runDir).filter((name) => /^\d/.test(name))).toEqual([pool]);
  expect(readFileSync(join(runDir, pool), 'utf8')).toBe('states');
}

it('keeps only the latest checkpoint', async () => {
  const directory = await withSecondCheckpoint();
  expect(await directory.commit()).toBe(true);
  expect(readdirSync(join(dir, 'tlc-snapshots'))).toHaveLength(1);
  await expectRecovery(directory, '2');
});

it('does not save a checkpoint of which TLC has replaced only some files', async () => {
  const directory = await withSecondCheckpoint();
  writeFileSync(join(directory.runDir, 'vars.tmp'), '');
  expect(await directory.commit()).toBe(false);
  await expectRecovery(directory, '1');
});

it('does not save a queue of an unknown format', async () => {
  const directory = await withSecondCheckpoint(5);
  await expect(directory.commit()).rejects.toThrow('not recognised');
  await expectRecovery(directory, '1');
});

it('does not save a checkpoint if the next turn of the event loop reads an error', async () => {
  const directory = await withSecondCheckpoint();
  setImmediate(() => directory.stopCommits());
  expect(await directory.commit()).toBe(false);
  await expectRecovery(directory, '1');
});

it('does not save a checkpoint whose last pool file may be incomplete when TLC exits', async () => {
  const directory = await withSecondCheckpoint();
  rmSync(join(directory.runDir, '3'));
  const commit = directory.commit();
  await setTimeout(50);
  await expectRecovery(directory, '1');
  expect(await commit).toBe(false);
});

it('removes its files after a verdict', async () => {
  const directory = await withSecondCheckpoint();
  directory.discard();
  expect([await directory.close(), readdirSync(dir)]).toEqual([false, []]);
});

it('refuses a checkpoint with a damaged pool file', async () => {
  const directory = open(false);
  writeCheckpoint(directory, 1);
  await directory.commit();
  await directory.close();
  const snapshots = join(dir, 'tlc-snapshots');
  writeFileSync(join(snapshots, readdirSync(snapshots).join(), '1'), 'States');
  expect(() => open(true)).toThrow('incomplete or damaged');
});
