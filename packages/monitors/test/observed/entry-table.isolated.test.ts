import { readdirSync, rmSync } from 'node:fs';
import { temporaryDir } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { EntryTable } from '../../src/observed/entry-table.js';

vi.mock('node:fs', { spy: true });

it('spills to a file without a name, and removes no directory while the file is open', () => {
  const dir = temporaryDir();
  vi.stubEnv('TMPDIR', dir);
  const table = new EntryTable(1);
  for (const term of [1, 2]) table.set(term, 1, 10 * term, {});
  expect([table.digest(1, 1), table.digest(2, 1)]).toEqual([10, 20]);
  expect(readdirSync(dir)).toEqual([]);
  // On Windows, a deleted file may stay in its directory until it is closed.
  expect(rmSync).not.toHaveBeenCalled();
  table.close();
});
