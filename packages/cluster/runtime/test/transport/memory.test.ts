import { describe, expect, it } from 'vitest';
import { RuntimeError } from '../../src/error.js';
import { memoryNetwork } from '../../src/transport/memory-network.js';
import type { Envelope } from '../../src/transport/transport.js';
import { createInbox, numberedMessage } from './nodes.js';

const nodes = ['n1', 'n2', 'n3'];

describe('nodes in one process', () => {
  it('have counts for every refusal reason, which are optional only for custom transports', () => {
    const { refused } = memoryNetwork(nodes).transport('n1').statistics;
    expect(refused.tls + refused.certificate).toBe(0);
  });

  it('deliver copies asynchronously to each other and to themselves', async () => {
    const network = memoryNetwork(nodes);
    const receipts = createInbox<{
      readonly by: string;
      readonly from: string;
      readonly envelope: Envelope;
    }>();
    for (const receiver of nodes) {
      const transport = network.transport(receiver);
      transport.onReceive = (from, envelope) => receipts.push({ by: receiver, from, envelope });
      await transport.start();
    }
    const n1 = network.transport('n1');
    n1.onReceive = (from, envelope) => receipts.push({ by: 'n1', from, envelope });
    await n1.start();
    const sent: Envelope = { instance: 'law', message: { type: '2a', bal: 3, val: 'K' }, clock: { n1: 2 } };
    for (const to of nodes) n1.send(to, sent);
    expect(receipts.all).toEqual([]);
    for (const receiver of nodes) {
      const { from, envelope } = await receipts.until((receipt) => receipt.by === receiver);
      expect(from).toBe('n1');
      expect(envelope).toEqual(sent);
      expect(envelope.message).not.toBe(sent.message);
    }
    expect(n1.statistics).toMatchObject({ sent: 3, received: 1 });
  });

  it('lose and delay messages as configured, and receive nothing before start or after stop', async () => {
    const network = memoryNetwork(nodes, { delay: (_from, to) => (to === 'n2' ? undefined : 1) });
    const [n1, n2, n3] = nodes.map((id) => network.transport(id));
    const receipts = createInbox<string>();
    for (const [id, transport] of [
      ['n2', n2],
      ['n3', n3],
    ] as const) {
      if (transport !== undefined)
        transport.onReceive = (_from, { message }) =>
          receipts.push(`${id} ${'bal' in message && message.bal}`);
    }
    await n1?.start();
    await n2?.start();
    await n3?.start();
    n1?.send('n2', numberedMessage(1));
    n1?.send('n3', numberedMessage(2));
    await receipts.until((receipt) => receipt === 'n3 2');
    n1?.send('n3', numberedMessage(3));
    await n3?.stop();
    const restarted = network.transport('n3');
    restarted.onReceive = (_from, { message }) => receipts.push(`again ${'bal' in message && message.bal}`);
    n1?.send('n9', numberedMessage(4));
    n1?.send('n3', numberedMessage(-4));
    await restarted.start();
    n1?.send('n3', numberedMessage(5));
    await receipts.until((receipt) => receipt === 'again 5');
    expect(receipts.all.filter((receipt) => receipt.startsWith('n'))).toEqual(['n3 2']);
    expect(n1?.statistics.dropped).toMatchObject({ 'unknown-node': 1, malformed: 1 });
  });

  it('respond to clients', async () => {
    const network = memoryNetwork(nodes);
    const client = network.client('n1');
    await expect(client.query('law')).rejects.toMatchObject({ code: 'connection-lost' });
    const n1 = network.transport('n1');
    await n1.start();
    await expect(client.query('law')).rejects.toMatchObject({ code: 'not-ready' });
    n1.onRequest = (request) =>
      request.type === 'propose'
        ? Promise.resolve({ type: 'chosen', val: request.value })
        : Promise.reject(new RuntimeError('disk-failed', 'The disk is full.'));
    expect(await client.propose('law', 'K')).toEqual({ type: 'chosen', val: 'K' });
    await expect(client.query('law')).rejects.toMatchObject({
      code: 'disk-failed',
      message: 'The disk is full.',
    });
    n1.onRequest = () => new Promise(() => undefined);
    const hanging = client.query('law');
    await n1.stop();
    await expect(hanging).rejects.toMatchObject({ code: 'connection-lost' });
  });
});
