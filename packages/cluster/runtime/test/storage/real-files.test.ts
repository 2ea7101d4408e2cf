import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readLedger } from '@synod/roles';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LedgerEntry } from '../../src/storage/ledger-records.js';
import { nodeDisk } from '../../src/storage/node-disk.js';
import { openLedger } from '../../src/storage/open-ledger.js';

const whose = { cluster: 'synod', node: 'a1' };
const vote = (bal: number): LedgerEntry => ({ instance: 'law', record: { type: 'vote', bal, val: 'K' } });

let folder: string;
beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'synod-ledger-')), 'nodes', 'a1');
});
afterEach(() => {
  rmSync(join(folder, '..', '..'), { recursive: true });
});

test('written, torn, cut, made smaller, and read again', async () => {
  const ledger = await openLedger(folder, whose);
  for (let bal = 0; bal < 50; bal += 1) {
    ledger.append(vote(bal));
    if (bal % 7 === 0) await ledger.sync();
  }
  await ledger.close();
  expect(readdirSync(folder)).toEqual(['ledger']);

  truncateSync(join(folder, 'ledger'), ledger.size - 5);
  const torn = await openLedger(folder, whose);
  expect(torn.entries).toEqual(Array.from({ length: 49 }, (_, bal) => vote(bal)));
  await torn.compact();
  torn.append(vote(60));
  await torn.close();
  expect(readLedger(readFileSync(join(folder, 'ledger')))).toMatchObject({
    rest: 'whole',
    entries: [vote(48), vote(60)],
    end: torn.size,
  });
});

test('nodes that start at once in a folder that is not there', async () => {
  const nodes = Array.from({ length: 9 }, (_, at) => `a${at}`);
  const open = (node: string) => openLedger(join(folder, node), { cluster: 'synod', node });
  const ledgers = await Promise.all(nodes.map(open));
  for (const ledger of ledgers) await ledger.close();
  expect(readdirSync(folder)).toEqual(nodes);
});

test('a file where the folder should be', async () => {
  writeFileSync(join(folder, '..', '..', 'file'), '');
  const opened = openLedger(join(folder, '..', '..', 'file', 'a1'), whose);
  await expect(opened).rejects.toMatchObject({ code: 'disk-failed' });
});

test.runIf(process.platform === 'linux')('a folder that refuses every name', async () => {
  await expect(openLedger('/proc/synod/a1', whose)).rejects.toThrow(
    '/proc/synod/a1 could not be made (ENOENT)',
  );
});

test.runIf(process.platform === 'linux')(
  'a file that nodes read is shared only once somebody else reads it',
  async ({ skip }) => {
    const file = `${folder.replace(/nodes.*/, '')}file`;
    const isShared = async (): Promise<boolean | undefined> => {
      const reader = await nodeDisk.openToRead(file);
      await reader?.read(0, 1);
      await reader?.close();
      return reader?.isShared;
    };
    writeFileSync(file, 'x');
    // The clock of a file system is coarse.
    await new Promise((resolve) => void setTimeout(resolve, 20));
    expect([await isShared(), await isShared()]).toEqual([false, false]);
    // A member reads its segments so when it starts.
    await nodeDisk.read(file);
    expect(await isShared()).toBe(false);
    readFileSync(file);
    const { atimeMs, mtimeMs } = statSync(file);
    skip(atimeMs <= mtimeMs, 'this file system does not tell who reads');
    expect(await isShared()).toBe(true);
  },
);

test.runIf(process.platform === 'linux')(
  'names of folders are durable, also after a sync that failed',
  async () => {
    const synced: string[] = [];
    let failing = true;
    const handle = await open(tmpdir());
    const sync = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'sync');
    await handle.close();
    sync.mockImplementation(async function (this: FileHandle) {
      if (failing) throw Object.assign(new Error('EIO'), { code: 'EIO' });
      synced.push(readlinkSync(`/proc/self/fd/${this.fd}`));
    });
    try {
      const above = realpathSync(join(folder, '..', '..'));
      await expect(openLedger(folder, whose)).rejects.toThrow(`${folder} could not be made (EIO)`);
      expect(readdirSync(above)).toEqual([]);
      failing = false;
      for (const _ of ['made', 'there']) {
        synced.length = 0;
        await (await openLedger(folder, whose)).close();
        expect(synced.slice(0, 3)).toEqual([join(above, 'nodes'), above, join(above, '..')]);
      }
    } finally {
      sync.mockRestore();
    }
  },
);
