import type { LedgerRecord } from '@synod/roles';
import { encodeEntry, encodeLedgerHeader } from '@synod/roles/internal';
import { expect, it } from 'vitest';
import { shortDigest } from '../../src/config/digest.js';
import { createTestCluster, fastCluster } from './cluster.js';

const all = fastCluster.acceptors;

it('querying unused instances writes nothing and leaves no state', async () => {
  const { network, disk, traces, start } = createTestCluster();
  await start(...all);
  await network.client('a1').propose('law', 'K');
  for (const id of all) expect(await network.client(id).query('law')).toEqual({ type: 'chosen', val: 'K' });
  const before = all.map((id) => disk.bytes(`${id}/ledger`));
  const queries = Array.from({ length: 60 }, (_, i) => network.client(all[i % 3] ?? '').query(`unused-${i}`));
  for (const answer of await Promise.all(queries)) expect(answer).toEqual({ type: 'unknown' });
  expect(all.map((id) => disk.bytes(`${id}/ledger`))).toEqual(before);
  for (const id of all) {
    expect([...traces(id).keys()]).toEqual(['law']);
    expect(await network.client(id).status()).toMatchObject({ instances: 1, waiting: 0 });
  }
});

it('a query finds a value that may have been chosen, and starts a ballot if necessary', async () => {
  const ledger = (id: string, ...records: readonly LedgerRecord[]): readonly [string, Uint8Array] => {
    const entries = records.map((record) => encodeEntry({ instance: 'law', record }));
    return [
      `${id}/ledger`,
      Buffer.concat([encodeLedgerHeader(fastCluster.name, id, shortDigest(fastCluster)), ...entries]),
    ];
  };
  const { network, start } = createTestCluster([
    ledger('a1', { type: 'vote', bal: 1, val: 'K' }),
    ledger('a2', { type: 'promise', bal: 1 }),
    ledger('a3', { type: 'promise', bal: 1 }),
  ]);
  // The third node may have voted too, so only a new ballot can determine the value.
  await start('a1', 'a2');
  expect(await network.client('a2').query('law')).toEqual({ type: 'chosen', val: 'K' });
});
