import type { Message } from '@synod/roles';
import { encodeEntry, encodeLedgerHeader, readLedger } from '@synod/roles/internal';
import { expect, it } from 'vitest';
import { parseConfiguration } from '../../src/config/configuration.js';
import { shortDigest } from '../../src/config/digest.js';
import { createTestCluster, fastCluster } from './cluster.js';

const maxBallot = 2 ** 53 - 1;

it('no message with the maximum ballot or clock blocks an instance or a node', async () => {
  const messages: readonly Message[] = [
    { type: '1a', bal: maxBallot },
    { type: '1b', acc: 'a2', bal: maxBallot, mbal: maxBallot - 1, mval: 'Z' },
    { type: '2a', bal: maxBallot, val: 'Z' },
    { type: '2b', acc: 'a2', bal: maxBallot, val: 'Z' },
    { type: 'rejected', bal: 0, maxBal: maxBallot },
    { type: 'rejected', bal: maxBallot, maxBal: 0 },
    { type: 'nothing', bal: maxBallot },
    { type: 'ask' },
    { type: 'finish' },
  ];
  const { network, start, stop } = createTestCluster();
  await start('a1', 'a3');
  const faulty = network.transport('a2');
  await faulty.start();
  for (const [i, message] of messages.entries()) {
    for (const to of ['a1', 'a3']) {
      faulty.send(to, { instance: `law-${i}`, message });
      faulty.send(to, {
        instance: `clock-${i}`,
        message,
        clock: { a1: maxBallot, a2: maxBallot, a3: maxBallot },
      });
    }
  }
  await faulty.stop();
  for (const _ of ['immediately', 'after a restart']) {
    await start('a2');
    for (const i of messages.keys()) {
      for (const name of [`law-${i}`, `clock-${i}`]) {
        await network.client('a1').query(name);
        expect(await network.client('a3').propose(name, 'K')).toEqual({ type: 'chosen', val: 'K' });
        expect(await network.client('a1').query(name)).toEqual({ type: 'chosen', val: 'K' });
      }
    }
    await stop();
    await start('a1', 'a3');
  }
});

/**
 * A WAL from an early release. It has the instance `law` with a vote in ballot 0, and an instance in which the
 * maximum ballot was promised.
 */
const legacyWalBase64 =
  'UgAAAG5qocg4WAVBeyJsZWRnZXIiOjEsImNsdXN0ZXIiOiJwYXJsaWFtZW50Iiwibm9kZSI6ImExIiwiY29uZmlndXJhdGlvbiI6IjE2MWQzZWQzMTUxMzdlNjkifQo1AAAAlAKm81nuT+97Imluc3RhbmNlIjoibGF3IiwicmVjb3JkIjp7InR5cGUiOiJiYWxsb3QiLCJiYWwiOjB9fQo2AAAA71ARqsD2VSV7Imluc3RhbmNlIjoibGF3IiwicmVjb3JkIjp7InR5cGUiOiJwcm9taXNlIiwiYmFsIjowfX0KQgAAAILzq7z8F/AMeyJpbnN0YW5jZSI6ImxhdyIsInJlY29yZCI6eyJ0eXBlIjoidm90ZSIsImJhbCI6MCwidmFsIjoib2xpdmVzIn19CkcAAAB9IP8NBO06VHsiaW5zdGFuY2UiOiJzdHVjayIsInJlY29yZCI6eyJ0eXBlIjoicHJvbWlzZSIsImJhbCI6OTAwNzE5OTI1NDc0MDk5MX19Cg==';

it('a WAL with a promise of the maximum ballot still opens, and its node serves all other instances', async () => {
  const ledger = Buffer.from(legacyWalBase64, 'base64');
  const { head, entries } = readLedger(ledger);
  const listed = fastCluster.acceptors.map((id, i) => ({ id, address: `127.0.0.1:${7001 + i}` }));
  const { cluster } = parseConfiguration(JSON.stringify({ cluster: 'parliament', nodes: listed }), 'file');
  expect(head?.configuration).toBe(shortDigest(cluster));
  const others = ['a2', 'a3'].map((id) => {
    const parts = [encodeLedgerHeader('parliament', id, head?.configuration), ...entries.map(encodeEntry)];
    return [`${id}/ledger`, Buffer.concat(parts)] as const;
  });
  const { network, start } = createTestCluster([['a1/ledger', ledger], ...others]);
  await start(...fastCluster.acceptors);
  const client = network.client('a1');
  expect(await client.query('law')).toEqual({ type: 'chosen', val: 'olives' });
  await expect(client.propose('stuck', 'K')).rejects.toMatchObject({ code: 'exhausted' });
  expect(await client.query('stuck')).toEqual({ type: 'unknown' });
  expect(await client.propose('bill', 'K')).toEqual({ type: 'chosen', val: 'K' });
});
