import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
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
}

function withFirstCheckpoint(): CheckpointDirectory {
  const directory = open(false);
  writeCheckpoint(directory, 1);
  expect(directory.commit()).toBe(true);
  return directory;
}

function expectFirstCheckpoint(directory: CheckpointDirectory): void {
  expect(directory.close()).toBe(true);
  const { runDir } = open(true);
  expect(readFileSync(join(runDir, '1'), 'utf8')).toBe('states');
  expect(readdirSync(runDir)).not.toContain('2');
}

it('keeps a checkpoint while TLC has replaced only some of its files', () => {
  const directory = withFirstCheckpoint();
  writeCheckpoint(directory, 2);
  writeFileSync(join(directory.runDir, 'vars.tmp'), '');
  expect(directory.commit()).toBe(false);
  expectFirstCheckpoint(directory);
});

it('does not save a queue of an unknown format', () => {
  const directory = withFirstCheckpoint();
  writeCheckpoint(directory, 2, 5);
  expect(() => directory.commit()).toThrow('not recognised');
  expectFirstCheckpoint(directory);
});

it('keeps the checkpoint before an unsound one', () => {
  const directory = withFirstCheckpoint();
  writeCheckpoint(directory, 2);
  directory.withdrawLatest();
  expectFirstCheckpoint(directory);
});

it('removes an unsound checkpoint that it has already saved', () => {
  const directory = withFirstCheckpoint();
  directory.withdrawLatest();
  expect([directory.close(), readdirSync(dir)]).toEqual([false, []]);
});
