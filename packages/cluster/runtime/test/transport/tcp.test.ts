import { createHook } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import type { Message } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { RuntimeError } from '../../src/error.js';
import { onDisconnect } from '../../src/transport/byte-channel.js';
import { encodeFrame } from '../../src/transport/wire/codec.js';
import { createInbox, makeNode, numberedMessage, rawSocket, startNode, unboundAddresses } from './nodes.js';

describe('nodes over TCP', () => {
  it('deliver asynchronously to each other and to themselves', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    const n2 = await startNode('n2', addresses);
    const n3 = await startNode('n3', addresses);
    const message: Message = { type: '2b', acc: 'n1', bal: 4, val: 'K' };
    for (const to of ['n1', 'n2', 'n3']) {
      n1.transport.send(to, { instance: 'law', message, clock: { n1: 3, n2: 0 } });
    }
    expect(n1.received.all).toEqual([]);
    for (const node of [n1, n2, n3]) {
      const { from, envelope } = await node.received.until(() => true);
      expect(from).toBe('n1');
      expect(envelope).toEqual({ instance: 'law', message, clock: { n1: 3, n2: 0 } });
    }
    n3.transport.send('n1', numberedMessage(2));
    const { from } = await n1.received.until(({ envelope }) => envelope.message.type === '1a');
    expect(from).toBe('n3');
    expect(n1.transport.statistics).toMatchObject({ sent: 3, received: 2 });
  });

  it('deliver in order and exactly once over one connection', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    const n2 = await startNode('n2', addresses);
    await n1.event('connected', { node: 'n2' });
    // Send in several turns of the event loop, each of which makes one write.
    for (let last = 99; last < 1000; last += 100) {
      for (let bal = last - 99; bal <= last; bal += 1) n1.transport.send('n2', numberedMessage(bal));
      await n2.received.until(({ envelope }) => 'bal' in envelope.message && envelope.message.bal === last);
    }
    const order = n2.received.all.map(({ envelope }) => 'bal' in envelope.message && envelope.message.bal);
    expect(order).toEqual(Array.from({ length: 1000 }, (_, bal) => bal));
  });

  it('reconnect to a restarted node, and deliver the queued messages', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    const first = await startNode('n2', addresses);
    await n1.event('connected', { node: 'n2' });
    await first.transport.stop();
    await n1.event('disconnected', { node: 'n2' });
    n1.transport.send('n2', numberedMessage(7));
    const second = await startNode('n2', addresses);
    const { envelope } = await second.received.until(() => true);
    expect(envelope).toEqual(numberedMessage(7));
    expect(n1.transport.statistics.reconnects).toBe(1);
    expect(first.received.all).toEqual([]);
  });

  it.each([true, false])(
    'drop the bytes that were queued for a lost peer if the channel listens for that: %s',
    async (listens) => {
      const addresses = unboundAddresses();
      const n1 = await startNode('n1', addresses);
      const { host, port } = n1.transport.address;
      // Only the incoming connection is lost, so that nothing can have been sent yet.
      const first = await startNode('n2', { ...addresses, n1: { host, port }, n2: { host, port: 0 } });
      await first.event('connected', { node: 'n1' });
      const lost = createInbox<string>();
      const channel = Object.assign(
        n1.transport.channel ?? {},
        listens && { [onDisconnect]: (peer: string) => lost.push(peer) },
      );
      channel.send('n2', Uint8Array.of(1));
      await first.transport.stop();
      if (listens) await lost.until((peer) => peer === 'n2');
      channel.send('n2', Uint8Array.of(2));
      const second = makeNode('n2', addresses);
      const received = createInbox<number>();
      Object.assign(second.transport.channel ?? {}, {
        onReceive: (_: string, [byte]: Uint8Array) => received.push(byte),
      });
      await second.transport.start();
      addresses.n2 = second.transport.address;
      await received.until((byte) => byte === 2);
      expect(received.all).toEqual(listens ? [2] : [1, 2]);
    },
  );

  it('dial a peer as soon as it connects to them, regardless of the backoff', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses, { limits: { backoff: { least: 1e8, most: 1e8 } } });
    await n1.event('unreachable', { node: 'n2' });
    const n2 = await startNode('n2', addresses);
    n1.transport.send('n2', numberedMessage(7));
    expect((await n2.received.until(() => true)).envelope).toEqual(numberedMessage(7));
  });

  it('drop and count the oldest messages when a queue is full', async () => {
    const addresses = unboundAddresses();
    const size = encodeFrame({ type: 'envelope', ...numberedMessage(1) }).length;
    const n1 = await startNode('n1', addresses, { limits: { queue: 10 * size } });
    for (let bal = 0; bal < 100; bal += 1) n1.transport.send('n2', numberedMessage(bal));
    expect(n1.transport.statistics.dropped['queue-full']).toBe(90);
    const n2 = await startNode('n2', addresses);
    await n2.received.until(({ envelope }) => 'bal' in envelope.message && envelope.message.bal === 99);
    expect(n2.received.all.map(({ envelope }) => envelope)).toEqual(
      Array.from({ length: 10 }, (_, index) => numberedMessage(90 + index)),
    );
  });

  it('drop and count messages that peers would reject', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses, { limits: { frame: 1000 } });
    n1.transport.send('n9', numberedMessage(1));
    n1.transport.send('n2', numberedMessage(-1));
    n1.transport.send('n1', numberedMessage(0.5));
    n1.transport.send('n2', { instance: '', message: { type: 'ask' } });
    n1.transport.send('n2', { instance: 'law', message: { type: '2a', bal: 1, val: 'lone \uD800' } });
    n1.transport.send('n2', { instance: 'law', message: { type: '2a', bal: 1, val: 'x'.repeat(1000) } });
    expect(n1.transport.statistics.dropped).toEqual({
      'unknown-node': 1,
      malformed: 4,
      'too-large': 1,
      'queue-full': 0,
    });
  });

  it('receive nothing after they are stopped, and leave nothing open', async () => {
    // Other test files share this process, and may have left a connection open.
    const open = new Set<number>();
    const sockets = createHook({
      init: (id, type) => void (/^TCP(?:SERVER)?WRAP$/.test(type) && open.add(id)),
      destroy: (id) => void open.delete(id),
    }).enable();
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    const n2 = await startNode('n2', addresses);
    await n1.event('connected', { node: 'n2' });
    await n2.event('connected', { node: 'n1' });
    expect(open.size).toBeGreaterThan(3);
    const silent = await rawSocket(n1.transport.address);
    n1.transport.send('n1', numberedMessage(1));
    await n1.transport.stop();
    await silent.closed;
    expect(n1.received.all).toEqual([]);
    const restarted = makeNode('n1', addresses);
    await restarted.transport.start();
    await n2.transport.stop();
    await restarted.transport.stop();
    // A closed connection disappears one turn of the event loop later.
    for (let turn = 0; turn < 10; turn += 1) await setImmediate();
    sockets.disable();
    expect(open).toEqual(new Set());
  });

  it.each([
    [
      'address-in-use',
      async () => (await startNode('n2', unboundAddresses())).transport.address,
      /^n1 cannot listen on 127\.0\.0\.1:\d+: the address is already in use\./,
    ],
    [
      'address-not-available',
      () => ({ host: '192.0.2.1', port: 0 }),
      /^n1 cannot listen on 192\.0\.2\.1:0: the address is not available on this machine\./,
    ],
    [
      'unknown-host',
      () => ({ host: 'nowhere.invalid', port: 0 }),
      /^n1 cannot listen on nowhere\.invalid:0: cannot resolve host "nowhere\.invalid"\./,
    ],
  ])('report a failure to listen: %s', async (code, address, message) => {
    const listen = await address();
    const error = await startNode('n1', unboundAddresses(), { listen, insecure: true }).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).toBeInstanceOf(RuntimeError);
    expect(error).toMatchObject({ code, message: expect.stringMatching(message) });
  });

  it('reject invalid addresses and names', () => {
    const make =
      (addresses: ReturnType<typeof unboundAddresses>, id = 'n1') =>
      () =>
        makeNode(id, addresses);
    expect(make({})).toThrow('Invalid address for node "n1": the address is missing.');
    expect(make({ ...unboundAddresses(), n2: { host: 'a', port: 70_000 } })).toThrow(
      'from 0 to 65535, got 70000',
    );
    expect(make(unboundAddresses(), 'n4')).toThrow('"n4" is not a node in cluster "test".');
    expect(createInbox<string>().all).toEqual([]);
  });
});
