import type { Message } from '@synod/roles';
import { expect, it } from 'vitest';
import {
  fakeDisk,
  fakeTransport,
  ledgerOn,
  manualTimers,
  nextTurn,
  threeNodes,
} from '../../test/node/doubles.js';
import { RuntimeError } from '../error.js';
import type { NodeLogLine } from './logger.js';
import { startNode } from './start.js';

it('an exception in one Paxos instance is logged and reported to its clients, and the node and the instance continue', async () => {
  const storage = fakeDisk();
  const ledger = ledgerOn(storage);
  const append = ledger.append.bind(ledger);
  ledger.append = (entry) => {
    if (entry.record.bal === 7) throw new RuntimeError('too-large', 'The record is too large.');
    append(entry);
  };
  const lines: NodeLogLine[] = [];
  const transport = fakeTransport();
  const node = await startNode({
    id: 'a2',
    cluster: threeNodes,
    ledger,
    transport,
    timers: manualTimers(),
    log: (line) => lines.push(line),
  });
  const broken = {
    type: '1a',
    get bal(): number {
      throw new Error('an internal error');
    },
  } as const;
  for (const message of [broken, { type: '1a', bal: 7 }] satisfies Message[]) {
    transport.onReceive('a1', { instance: 'law', message: { type: '1a', bal: 3 } });
    const query = node.ask({ type: 'query', instance: 'law' });
    transport.onReceive('a1', { instance: 'law', message });
    await expect(query).resolves.toMatchObject({ type: 'failed', code: 'instance-failed' });
  }
  const errors = lines.filter(({ level }) => level === 'error');
  expect(errors.map(({ event, fields }) => `${event} ${fields['instance']}`)).toEqual([
    'instance-failed law',
    'instance-failed law',
  ]);
  // The node still has its promises, and participates.
  for (const [instance, bal] of [
    ['law', 0],
    ['law', 6],
    ['bill', 0],
  ] as const) {
    transport.onReceive('a1', { instance, message: { type: '1a', bal } });
  }
  await nextTurn();
  expect(transport.sent.slice(-3).map(({ envelope: { instance, message } }) => [instance, message])).toEqual([
    ['law', { type: 'rejected', bal: 0, maxBal: 3 }],
    ['law', { type: '1b', acc: 'a2', bal: 6, mbal: -1, mval: undefined }],
    ['bill', { type: '1b', acc: 'a2', bal: 0, mbal: -1, mval: undefined }],
  ]);
  await node.stop();
});
