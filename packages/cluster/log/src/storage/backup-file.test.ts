import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryDisk } from '@synod/runtime';
import { expect, it } from 'vitest';
import { createBackup, openBackup } from './backup-file.js';

const head = { cluster: 'shop', node: 'a1', configuration: 3, index: 40 };

it('a backup is read as it was written, with its time', async () => {
  const disk = memoryDisk();
  const writer = await createBackup('shop.backup', { ...head, taken: '2026-12-20T10:00:00.000Z' }, disk);
  await writer.write(new Uint8Array(70_000).fill(7));
  expect(disk.bytes('shop.backup')).toBeUndefined();
  await writer.commit();
  const backup = await openBackup('shop.backup', disk);
  expect(backup).toMatchObject({ ...head, taken: '2026-12-20T10:00:00.000Z', size: 70_000 });
  expect(await backup.read(69_990, 20)).toEqual(new Uint8Array(10).fill(7));
  await expect(openBackup('other', disk)).rejects.toThrow('there is no file other');
});

it('pieces that come faster than the disk takes them stand in their order', async () => {
  const disk = memoryDisk();
  const slow: typeof disk = {
    ...disk,
    async create(path) {
      const file = await disk.create(path);
      const write: typeof file.write = async (bytes, position) => {
        await new Promise((resolve) => void setTimeout(resolve, 1));
        return file.write(bytes, position);
      };
      return { ...file, write };
    },
  };
  const writer = await createBackup('shop.backup', head, slow);
  const pieces = Array.from({ length: 30 }, (_, at) => new Uint8Array(70_000).fill(at));
  const state = Buffer.concat(pieces);
  const written = pieces.map((piece) => writer.write(piece));
  await writer.commit();
  await Promise.all(written);
  const backup = await openBackup('shop.backup', disk);
  expect(state.equals(await backup.read(0, state.length))).toBe(true);
});

it.each([
  ['ENOSPC', /^the backup could not be written to shop\.backup \(the disk is full\): make room, or/],
  ['EIO', /^the backup could not be written to shop\.backup \(EIO\): give a file that can be written/],
])('a disk that fails with %s says so, and keeps nothing', async (code, message) => {
  const disk = memoryDisk({
    fault({ type }) {
      if (type === 'write') throw Object.assign(new Error(code), { code });
      return undefined;
    },
  });
  const writer = await createBackup('shop.backup', head, disk);
  await writer.write(new Uint8Array(100));
  await expect(writer.commit()).rejects.toThrow(message);
  await writer.discard();
  expect(await disk.list('.')).toEqual([]);
});

it('a damaged backup is told from a file that is none', async () => {
  const disk = memoryDisk();
  await (await createBackup('whole', head, disk)).commit();
  const bytes = disk.bytes('whole') ?? new Uint8Array();
  const files = [
    ['head', bytes.with(20, 1)],
    ['cut', bytes.slice(0, -9)],
    ['other', Buffer.from('{"cluster":"shop"}')],
  ] as const;
  const other = memoryDisk({ files });
  await expect(openBackup('head', other)).rejects.toThrow(/^head is damaged at byte 0: .*cannot be restored/);
  await expect(openBackup('cut', other)).rejects.toThrow(/^cut is damaged at byte \d+: it does not end as/);
  await expect(openBackup('other', other)).rejects.toThrow('other is no backup');
});

it('what a crash has left of a backup goes with a later one, and nothing that may still be written', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-backup-'));
  try {
    const old = new Date(Date.now() - 25 * 3_600_000);
    for (const name of [
      'shop.backup.0123abcd.new',
      'other.0123abcd.new',
      'shop.backup.mine.new',
      'shop.backup',
    ]) {
      writeFileSync(join(folder, name), 'x');
      utimesSync(join(folder, name), old, old);
    }
    writeFileSync(join(folder, 'shop.backup.4567cdef.new'), 'x');
    const writer = await createBackup(join(folder, 'shop.backup'), head);
    await writer.commit();
    expect(readdirSync(folder).toSorted()).toEqual([
      'other.0123abcd.new',
      'shop.backup',
      'shop.backup.4567cdef.new',
      'shop.backup.mine.new',
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
