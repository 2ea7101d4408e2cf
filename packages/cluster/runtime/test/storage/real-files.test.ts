// @module-tag linux
import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readLedger } from '@synod/roles/internal';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LedgerEntry } from '../../src/storage/ledger.js';
import { openLedger } from '../../src/storage/open-ledger.js';

const owner = { cluster: 'synod', node: 'a1' };
const vote = (bal: number): LedgerEntry => ({ instance: 'law', record: { type: 'vote', bal, val: 'K' } });

let dir: string;
beforeEach(() => {
  dir = join(mkdtempSync(join(tmpdir(), 'synod-ledger-')), 'nodes', 'a1');
});
afterEach(() => {
  rmSync(join(dir, '..', '..'), { recursive: true });
});

test('a WAL survives a torn write and a compaction', async () => {
  const ledger = await openLedger(dir, owner);
  for (let bal = 0; bal < 50; bal += 1) {
    ledger.append(vote(bal));
    if (bal % 7 === 0) await ledger.sync();
  }
  await ledger.close();
  expect(readdirSync(dir)).toEqual(['ledger']);

  truncateSync(join(dir, 'ledger'), ledger.size - 5);
  const torn = await openLedger(dir, owner);
  expect(torn.entries).toEqual(Array.from({ length: 49 }, (_, bal) => vote(bal)));
  await torn.compact();
  torn.append(vote(60));
  await torn.close();
  expect(readLedger(readFileSync(join(dir, 'ledger')))).toMatchObject({
    rest: 'whole',
    entries: [vote(48), vote(60)],
    end: torn.size,
  });
});

test('nodes can start concurrently in a directory that does not exist', async () => {
  const nodes = Array.from({ length: 9 }, (_, i) => `a${i}`);
  const open = (node: string) => openLedger(join(dir, node), { cluster: 'synod', node });
  const ledgers = await Promise.all(nodes.map(open));
  for (const ledger of ledgers) await ledger.close();
  expect(readdirSync(dir)).toEqual(nodes);
});

test('a file in place of the directory is an error', async () => {
  writeFileSync(join(dir, '..', '..', 'file'), '');
  const opened = openLedger(join(dir, '..', '..', 'file', 'a1'), owner);
  await expect(opened).rejects.toMatchObject({ code: 'disk-failed' });
});

test.runIf(process.platform === 'linux')('a data directory that cannot be created is an error', async () => {
  await expect(openLedger('/proc/synod/a1', owner)).rejects.toThrow(
    '/proc/synod/a1 could not be created (ENOENT)',
  );
});

test.runIf(process.platform === 'linux')(
  'new directories are made durable, even after a failed sync',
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
      const parent = realpathSync(join(dir, '..', '..'));
      await expect(openLedger(dir, owner)).rejects.toThrow(`${dir} could not be created (EIO)`);
      expect(readdirSync(parent)).toEqual([]);
      failing = false;
      for (const _ of ['newly created', 'already exists']) {
        synced.length = 0;
        await (await openLedger(dir, owner)).close();
        expect(synced.slice(0, 3)).toEqual([join(parent, 'nodes'), parent, join(parent, '..')]);
      }
    } finally {
      sync.mockRestore();
    }
  },
);
