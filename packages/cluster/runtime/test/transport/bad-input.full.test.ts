import { clusterOf } from '@synod/roles';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { encodeFrame } from '../../src/transport/wire/codec.js';
import { connectedPair, rejectionCounts } from './connected-pair.js';
import { examples } from './frames.js';
import { cluster, helloOf, numberedMessage, rawSocket, startNode, unboundAddresses } from './nodes.js';

afterEach(() => {
  vi.restoreAllMocks();
});

const hello = encodeFrame(helloOf('n3'));
const tooLong = Buffer.of(0x7f, 0xff, 0xff, 0xff, 0);

describe('garbage on the port closes its connection, and no other', () => {
  it.each<[string, Uint8Array, string]>([
    ['HTTP', Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'), 'too-large'],
    ['a length prefix of 2 GB', tooLong, 'too-large'],
    ['a length above the hello limit', Buffer.of(0, 0, 0x10, 0x01), 'too-large'],
    ['a frame of random bytes', Buffer.of(0, 0, 0, 6, 0xdd, 0x9d, 0x03, 0xff, 0x17, 0x80), 'malformed'],
    ['a replicated-log message', Buffer.of(0, 0, 0, 2, 0xc1, 0x9d), 'unexpected'],
    ['an empty frame', Buffer.of(0, 0, 0, 0), 'malformed'],
    ['a ping', encodeFrame({ type: 'ping' }), 'unexpected'],
    ['an envelope', encodeFrame({ type: 'envelope', ...numberedMessage(1) }), 'unexpected'],
  ])('%s', async (_, bytes, reason) => {
    const { n1, expectConnected } = await connectedPair();
    const socket = await rawSocket(n1.transport.address);
    socket.write(bytes);
    await socket.closed;
    expect(socket.received.all).toEqual([]);
    expect(rejectionCounts(n1)).toEqual({ [reason]: 1 });
    const line = await n1.event('refused', { reason });
    expect(line.fields['remote']).toMatch(/^127\.0\.0\.1:\d+$/);
    await expectConnected();
  });

  it.each<[string, Uint8Array, string]>([
    ['a length prefix of 2 GB', tooLong, 'too-large'],
    ['a length one byte above the limit', Buffer.of(0, 0x10, 0, 1), 'too-large'],
    ['a frame of random bytes', Buffer.of(0, 0, 0, 2, 0xdd, 0x9d), 'malformed'],
    ['a replicated-log message', Buffer.of(0, 0, 0, 2, 0xc1, 0x9d), 'unexpected'],
    [
      'a message with a fractional ballot',
      encodeFrame({ type: 'envelope', ...numberedMessage(0.5) }),
      'malformed',
    ],
    ['a second hello', hello, 'unexpected'],
    ['a request', encodeFrame({ type: 'request', id: 0, request: { type: 'status' } }), 'unexpected'],
    [
      "another acceptor's vote",
      encodeFrame({
        type: 'envelope',
        instance: 'law',
        message: { type: '2b', acc: 'n2', bal: 1, val: 'K' },
      }),
      'unexpected',
    ],
  ])('after a hello: %s', async (_, bytes, reason) => {
    const { n1, expectConnected } = await connectedPair();
    const socket = await rawSocket(n1.transport.address);
    socket.write(hello);
    await socket.received.until(({ type }) => type === 'hello');
    socket.send({ type: 'envelope', instance: 'before', message: { type: '1a', bal: 1 } });
    socket.write(bytes);
    socket.send({ type: 'envelope', instance: 'after', message: { type: '1a', bal: 2 } });
    await socket.closed;
    expect(n1.received.all.map(({ envelope }) => envelope.instance)).toEqual(['before']);
    expect(rejectionCounts(n1)).toEqual({ [reason]: 1 });
    await n1.event('refused', { reason, node: 'n3' });
    await expectConnected();
  });

  it('a length prefix of 2 GB allocates nothing', async () => {
    const { n1, expectConnected } = await connectedPair();
    const allocated = [vi.spyOn(Buffer, 'allocUnsafe'), vi.spyOn(Buffer, 'alloc')];
    const socket = await rawSocket(n1.transport.address);
    socket.write(tooLong);
    await socket.closed;
    const sizes = allocated.flatMap((spy) => spy.mock.calls.map(([size]) => size));
    expect(Math.max(...sizes)).toBeLessThan(100_000);
    await expectConnected();
  });
});

describe('frames', () => {
  it('arrive intact wherever the network splits them', async () => {
    const { n1, expectConnected } = await connectedPair();
    const socket = await rawSocket(n1.transport.address);
    const last = { type: 'envelope', instance: 'last', message: { type: 'ask' } } as const;
    const sent = [...examples.filter((frame) => frame.type === 'envelope'), last];
    // The votes must be those of n3, since n3 sends them.
    const fromSender = sent.map((frame) => ({
      ...frame,
      message: 'acc' in frame.message ? { ...frame.message, acc: 'n3' } : frame.message,
    }));
    for (const byte of Buffer.concat([hello, ...fromSender.map(encodeFrame)])) {
      socket.write(Buffer.of(byte));
      await new Promise((resolve) => setImmediate(resolve));
    }
    await n1.received.until(({ envelope }) => envelope.instance === 'last');
    expect(n1.received.all.map(({ envelope }) => envelope)).toEqual(
      fromSender.map(({ type: _, ...envelope }) => envelope),
    );
    await expectConnected();
  });

  it('that are cut off at any byte deliver nothing, and are not counted as rejections', async () => {
    const { n1, expectConnected } = await connectedPair();
    const bytes = Buffer.concat([hello, encodeFrame({ type: 'envelope', ...numberedMessage(1) })]);
    for (let length = 0; length < bytes.length; length += 1) {
      const socket = await rawSocket(n1.transport.address);
      socket.socket.end(bytes.subarray(0, length));
      await socket.closed;
    }
    expect(n1.received.all).toEqual([]);
    expect(rejectionCounts(n1)).toEqual({});
    await expectConnected();
  });
});

describe('a hello is rejected with a reason', () => {
  const nodes = ['n1', 'n2', 'n3'];
  it.each<[string, Uint8Array, string, string]>([
    [
      'with another protocol version',
      encodeFrame({ ...helloOf('n3'), version: 9 } as never),
      'other-version',
      'n1 uses protocol version 1, not version 9.',
    ],
    [
      'from another cluster',
      encodeFrame(helloOf('n3', clusterOf(nodes, { name: 'parliament' }))),
      'other-cluster',
      'n1 belongs to cluster "test", not "parliament".',
    ],
    [
      'with another configuration',
      encodeFrame(helloOf('n3', { ...cluster, proposers: nodes.toReversed() })),
      'other-configuration',
      'n1 has a different configuration for cluster "test". All nodes must use the same configuration.',
    ],
    [
      'from an unknown node',
      encodeFrame({ ...helloOf('n3'), node: 'n4' }),
      'stranger',
      '"n4" is not a node in cluster "test".',
    ],
    [
      "with the receiver's own ID",
      encodeFrame(helloOf('n1')),
      'own-id',
      'Both ends of the connection have the ID "n1". Node IDs must be unique.',
    ],
  ])('%s', async (_, bytes, reason, message) => {
    const { n1, expectConnected } = await connectedPair();
    const socket = await rawSocket(n1.transport.address);
    socket.write(bytes);
    socket.send({ type: 'envelope', ...numberedMessage(1) });
    await socket.closed;
    expect(socket.received.all).toEqual([{ type: 'refused', reason, message }]);
    expect(rejectionCounts(n1)).toEqual({ [reason]: 1 });
    expect(n1.received.all).toEqual([]);
    await expectConnected();
  });

  it('also by the dialling node, if another node is at the expected address', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    addresses['n2'] = n1.transport.address;
    const n3 = await startNode('n3', { ...unboundAddresses(), n2: n1.transport.address });
    await n3.event('refused', {
      reason: 'stranger',
      node: 'n2',
      detail: 'Expected node "n2" at this address, got "n1".',
    });
    await n1.event('refused-by-other', { reason: 'own-id' });
    expect(n1.transport.statistics.refusedByOthers).toBeGreaterThan(0);
    expect(n3.transport.statistics.refused.stranger).toBeGreaterThan(0);
  });
});

describe('a slow connection is closed', () => {
  it.each<[string, readonly Uint8Array[]]>([
    ['if it sends nothing', []],
    ['if it does not complete a hello', [hello.subarray(0, 20)]],
    ['if it does not complete a frame', [hello, Buffer.of(0, 0, 1, 0, 1, 2, 3)]],
  ])('%s', async (_, bytes) => {
    const { n1, expectConnected } = await connectedPair({ limits: { patience: 1500 } });
    const socket = await rawSocket(n1.transport.address);
    for (const part of bytes) socket.write(part);
    await socket.closed;
    expect(rejectionCounts(n1)).toEqual({ slow: 1 });
    await expectConnected();
  });

  it('but not after a short pause within a frame', async () => {
    const { n1, expectConnected } = await connectedPair({ limits: { patience: 1500 } });
    const socket = await rawSocket(n1.transport.address);
    const bytes = encodeFrame({ type: 'envelope', ...numberedMessage(1) });
    socket.write(Buffer.concat([hello, bytes, bytes.subarray(0, 5)]));
    await n1.received.until(() => true);
    socket.write(bytes.subarray(5));
    await n1.received.until(() => true, 1);
    // Wait for one full hello timeout, measured by a connection that sends nothing.
    const silent = await rawSocket(n1.transport.address);
    await silent.closed;
    socket.send({ type: 'envelope', ...numberedMessage(3) });
    await n1.received.until(({ envelope }) => 'bal' in envelope.message && envelope.message.bal === 3);
    expect(rejectionCounts(n1)).toEqual({ slow: 1 });
    await expectConnected();
  });

  it('if it does not answer pings', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses, { limits: { heartbeat: 50 } });
    const socket = await rawSocket(n1.transport.address);
    socket.write(hello);
    await socket.closed;
    expect(socket.received.all.map(({ type }) => type)).toEqual(['hello', 'ping', 'ping']);
    expect(rejectionCounts(n1)).toEqual({ slow: 1 });
  });

  it('if a client does not read its responses', async () => {
    const { n1, expectConnected } = await connectedPair({ limits: { queue: 1_000_000 } });
    n1.transport.onRequest = () => Promise.resolve({ type: 'chosen', val: 'x'.repeat(100_000) });
    const socket = await rawSocket(n1.transport.address);
    socket.socket.pause();
    socket.send({ type: 'hello', as: 'client', version: 1 });
    const request = encodeFrame({ type: 'request', id: 0, request: { type: 'status' } });
    socket.write(Buffer.concat(Array.from({ length: 200 }, () => request)));
    await n1.event('refused', {
      reason: 'slow',
      detail: 'the send queue is full because the peer is not reading',
    });
    expect(rejectionCounts(n1)).toEqual({ slow: 1 });
    await expectConnected();
  });
});
