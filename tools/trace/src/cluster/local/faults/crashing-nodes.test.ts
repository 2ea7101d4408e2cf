import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LedgerRecord } from '@synod/roles';
import { encodeEntry, encodeLedgerHeader } from '@synod/roles/internal';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createWalChecker } from './crashing-nodes.js';

let dir: string;
let failures: string[];
let checkWal: (id: string) => void;

beforeEach(() => {
  dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
  mkdirSync(join(dir, 'a1'));
  failures = [];
  checkWal = createWalChecker(dir, failures);
});

afterEach(() => {
  rmSync(dir, { recursive: true });
});

function write(...records: readonly LedgerRecord[]): void {
  const entries = records.map((record) => encodeEntry({ instance: 'law', record }));
  writeFileSync(join(dir, 'a1', 'ledger'), Buffer.concat([encodeLedgerHeader('local', 'a1'), ...entries]));
  checkWal('a1');
}

describe('the WAL check after a node is killed', () => {
  it('accepts increasing promises', () => {
    write({ type: 'promise', bal: 1 });
    write({ type: 'promise', bal: 1 }, { type: 'promise', bal: 4 });
    expect(failures).toEqual([]);
  });

  it('reports a regressed promise and a lost vote', () => {
    write({ type: 'promise', bal: 4 }, { type: 'vote', bal: 4, val: 'A' });
    write({ type: 'promise', bal: 1 });
    expect(failures).toEqual([
      'a1: promise for law regressed from ballot 4 to 1',
      'a1: vote for law regressed from ballot 4 to -1',
    ]);
  });

  it('reports a corrupt WAL', () => {
    writeFileSync(join(dir, 'a1', 'ledger'), 'this is not a valid write-ahead log!!\n'.repeat(9));
    checkWal('a1');
    expect(failures).toHaveLength(1);
  });
});
