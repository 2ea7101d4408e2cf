import { encodeEntry, encodeHead, type LedgerRecord } from '@synod/roles';
import { expect, it } from 'vitest';
import { shortDigest } from '../../src/index.js';
import { nodes, quick } from './cluster.js';

const all = quick.acceptors;

it('asking for names that nobody uses writes nothing, and leaves nothing', async () => {
  const { network, disk, traces, start } = nodes();
  await start(...all);
  await network.client('a1').propose('law', 'K');
  for (const id of all) expect(await network.client(id).query('law')).toEqual({ type: 'chosen', val: 'K' });
  const before = all.map((id) => disk.bytes(`${id}/ledger`));
  const asked = Array.from({ length: 60 }, (_, at) =>
    network.client(all[at % 3] ?? '').query(`unused-${at}`),
  );
  for (const answer of await Promise.all(asked)) expect(answer).toEqual({ type: 'unknown' });
  expect(all.map((id) => disk.bytes(`${id}/ledger`))).toEqual(before);
  for (const id of all) {
    expect([...traces(id).keys()]).toEqual(['law']);
    expect(await network.client(id).status()).toMatchObject({ instances: 1, waiting: 0 });
  }
});

it('asking finds out what may have been chosen, by a ballot if it must', async () => {
  const ledger = (id: string, ...records: readonly LedgerRecord[]): readonly [string, Uint8Array] => {
    const entries = records.map((record) => encodeEntry({ instance: 'law', record }));
    return [`${id}/ledger`, Buffer.concat([encodeHead(quick.name, id, shortDigest(quick)), ...entries])];
  };
  const { network, start } = nodes([
    ledger('a1', { type: 'vote', bal: 1, val: 'K' }),
    ledger('a2', { type: 'promise', bal: 1 }),
    ledger('a3', { type: 'promise', bal: 1 }),
  ]);
  // The third node may have voted too, so only a ballot can tell.
  await start('a1', 'a2');
  expect(await network.client('a2').query('law')).toEqual({ type: 'chosen', val: 'K' });
});
