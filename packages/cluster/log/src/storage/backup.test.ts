import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryDisk } from '@synod/runtime';
import { expect, it } from 'vitest';
import { createBackup, openBackup } from './backup.js';

const header = { cluster: 'shop', node: 'a1', configuration: 3, index: 40 };

it('a backup round-trips, including its timestamp', async () => {
  const disk = memoryDisk();
  const writer = await createBackup('shop.backup', { ...header, taken: '2026-12-20T10:00:00.000Z' }, disk);
  await writer.write(new Uint8Array(70_000).fill(7));
  expect(disk.bytes('shop.backup')).toBeUndefined();
  await writer.commit();
  const backup = await openBackup('shop.backup', disk);
  expect(backup).toMatchObject({ ...header, taken: '2026-12-20T10:00:00.000Z', size: 70_000 });
  expect(await backup.read(69_990, 20)).toEqual(new Uint8Array(10).fill(7));
  await expect(openBackup('other', disk)).rejects.toThrow('other does not exist');
});

it('chunks keep their order when they arrive faster than the disk writes', async () => {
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
  const writer = await createBackup('shop.backup', header, slow);
  const chunks = Array.from({ length: 30 }, (_, i) => new Uint8Array(70_000).fill(i));
  const state = Buffer.concat(chunks);
  const written = chunks.map((chunk) => writer.write(chunk));
  await writer.commit();
  await Promise.all(written);
  const backup = await openBackup('shop.backup', disk);
  expect(state.equals(await backup.read(0, state.length))).toBe(true);
});

it.each([
  ['ENOSPC', /^cannot write the backup to shop\.backup: the disk is full\. Free up space/],
  ['EIO', /^cannot write the backup to shop\.backup: EIO\. Choose a writable path/],
])('a disk failure with %s is reported, and leaves no file', async (code, message) => {
  const disk = memoryDisk({
    fault({ type }) {
      if (type === 'write') throw Object.assign(new Error(code), { code });
      return undefined;
    },
  });
  const writer = await createBackup('shop.backup', header, disk);
  await writer.write(new Uint8Array(100));
  await expect(writer.commit()).rejects.toThrow(message);
  await writer.discard();
  expect(await disk.list('.')).toEqual([]);
});

it('a corrupt backup is distinguished from a file that is not a backup', async () => {
  const disk = memoryDisk();
  await (await createBackup('whole', header, disk)).commit();
  const bytes = disk.bytes('whole') ?? new Uint8Array();
  const files = [
    ['head', bytes.with(20, 1)],
    ['cut', bytes.slice(0, -9)],
    ['other', Buffer.from('{"cluster":"shop"}')],
  ] as const;
  const other = memoryDisk({ files });
  await expect(openBackup('head', other)).rejects.toThrow(/^head is corrupt at byte 0: .*cannot be restored/);
  await expect(openBackup('cut', other)).rejects.toThrow(
    /^cut is corrupt at byte \d+: the trailer is missing/,
  );
  await expect(openBackup('other', other)).rejects.toThrow('other is not a backup');
});

it('a later backup removes the leftovers of a crashed one, but no file that may still be in use', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-backup-'));
  try {
    const old = new Date(Date.now() - 25 * 3_600_000);
    for (const name of [
      'shop.backup.0123abcd.new',
      'other.0123abcd.new',
      'shop.backup.mine.new',
      'shop.backup',
    ]) {
      writeFileSync(join(dir, name), 'x');
      utimesSync(join(dir, name), old, old);
    }
    writeFileSync(join(dir, 'shop.backup.4567cdef.new'), 'x');
    const writer = await createBackup(join(dir, 'shop.backup'), header);
    await writer.commit();
    expect(readdirSync(dir).toSorted()).toEqual([
      'other.0123abcd.new',
      'shop.backup',
      'shop.backup.4567cdef.new',
      'shop.backup.mine.new',
    ]);
  } finally {
    rmSync(dir, { recursive: true });
  }
});
