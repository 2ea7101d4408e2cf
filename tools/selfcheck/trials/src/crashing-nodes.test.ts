import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeEntry, encodeHead, type LedgerRecord } from '@synod/roles';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ledgerWatch } from './crashing-nodes.js';

let folder: string;
let failures: string[];
let look: (id: string) => void;

beforeEach(() => {
  folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
  mkdirSync(join(folder, 'a1'));
  failures = [];
  look = ledgerWatch(folder, failures);
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(...records: readonly LedgerRecord[]): void {
  const entries = records.map((record) => encodeEntry({ instance: 'law', record }));
  writeFileSync(join(folder, 'a1', 'ledger'), Buffer.concat([encodeHead('local', 'a1'), ...entries]));
  look('a1');
}

describe('the ledger of a node that was killed', () => {
  it('has promises that grow', () => {
    write({ type: 'promise', bal: 1 });
    write({ type: 'promise', bal: 1 }, { type: 'promise', bal: 4 });
    expect(failures).toEqual([]);
  });

  it('is wrong with a promise that went back, and a vote that is gone', () => {
    write({ type: 'promise', bal: 4 }, { type: 'vote', bal: 4, val: 'A' });
    write({ type: 'promise', bal: 1 });
    expect(failures).toEqual([
      'a1: promise of law went back from ballot 4 to 1',
      'a1: vote of law went back from ballot 4 to -1',
    ]);
  });

  it('is wrong where it is damaged', () => {
    writeFileSync(join(folder, 'a1', 'ledger'), 'nonsense that is not a ledger at all\n'.repeat(9));
    look('a1');
    expect(failures).toHaveLength(1);
  });
});
