import type { Message } from '@synod/roles';
import { expect, it } from 'vitest';
import { disk, handTimers, ledgerOn, post, rest, three } from '../../test/node/doubles.js';
import { RuntimeError } from '../runtime-error.js';
import type { NodeLogLine } from './node-log.js';
import { startNode } from './start-node.js';

it('what throws in one instance is answered and logged there, and the node and that instance go on', async () => {
  const on = disk();
  const ledger = ledgerOn(on);
  const append = ledger.append.bind(ledger);
  ledger.append = (entry) => {
    if (entry.record.bal === 7) throw new RuntimeError('too-large', 'The ledger cannot hold it.');
    append(entry);
  };
  const lines: NodeLogLine[] = [];
  const transport = post();
  const node = await startNode({
    id: 'a2',
    cluster: three,
    ledger,
    transport,
    timers: handTimers(),
    log: (line) => lines.push(line),
  });
  const broken = {
    type: '1a',
    get bal(): number {
      throw new Error('a fault of ours');
    },
  } as const;
  for (const message of [broken, { type: '1a', bal: 7 }] satisfies Message[]) {
    transport.onReceive('a1', { instance: 'law', message: { type: '1a', bal: 3 } });
    const asked = node.ask({ type: 'query', instance: 'law' });
    transport.onReceive('a1', { instance: 'law', message });
    await expect(asked).resolves.toMatchObject({ type: 'failed', code: 'instance-failed' });
  }
  const errors = lines.filter(({ level }) => level === 'error');
  expect(errors.map(({ event, fields }) => `${event} ${fields['instance']}`)).toEqual([
    'instance-failed law',
    'instance-failed law',
  ]);
  // The node remembers its promises, and takes part.
  for (const [instance, bal] of [
    ['law', 0],
    ['law', 6],
    ['bill', 0],
  ] as const) {
    transport.onReceive('a1', { instance, message: { type: '1a', bal } });
  }
  await rest();
  expect(transport.sent.slice(-3).map(({ envelope: { instance, message } }) => [instance, message])).toEqual([
    ['law', { type: 'rejected', bal: 0, maxBal: 3 }],
    ['law', { type: '1b', acc: 'a2', bal: 6, mbal: -1, mval: undefined }],
    ['bill', { type: '1b', acc: 'a2', bal: 0, mbal: -1, mval: undefined }],
  ]);
  await node.stop();
});
