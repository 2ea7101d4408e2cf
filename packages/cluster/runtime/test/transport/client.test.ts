import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ClientResponse } from '../../src/client/client.js';
import { connect, connectChannel } from '../../src/client/connect.js';
import { RuntimeError } from '../../src/error.js';
import type { Address } from '../../src/transport/address.js';
import { encodeFrame } from '../../src/transport/wire/codec.js';
import { type NodeOptions, rawSocket, startNode, type TestNode, unboundAddresses } from './nodes.js';

async function startServer(options: NodeOptions = {}): Promise<TestNode> {
  const node = await startNode('n1', unboundAddresses(), options);
  node.transport.onRequest = (request) => {
    if (request.type === 'propose') return Promise.resolve({ type: 'chosen', val: request.value });
    if (request.type === 'query') return Promise.resolve({ type: 'unknown' });
    return Promise.resolve({ type: 'status', status: { node: 'n1', instances: 2, ready: true } });
  };
  return node;
}

async function client(address: Address, options: Parameters<typeof connect>[1] = {}) {
  const connected = await connect(address, { connectTimeout: 60_000, requestTimeout: 60_000, ...options });
  onTestFinished(() => connected.close());
  return connected;
}

describe('a client', () => {
  it('proposes, queries and fetches the status', async () => {
    const { transport } = await startServer();
    const connected = await client(transport.address, { cluster: 'test' });
    expect(connected).toMatchObject({ node: 'n1', cluster: 'test' });
    expect(await connected.propose('law', '\uFEFFolive'.repeat(100))).toEqual({
      type: 'chosen',
      val: '\uFEFFolive'.repeat(100),
    });
    expect(await connected.query('law')).toEqual({ type: 'unknown' });
    expect(await connected.status()).toEqual({ node: 'n1', instances: 2, ready: true });
    expect(transport.statistics.requests).toBe(3);
  });

  it('matches responses to requests in any order', async () => {
    const { transport } = await startServer();
    const answers: (() => void)[] = [];
    transport.onRequest = (request) =>
      new Promise((resolve) => {
        answers.push(() => resolve({ type: 'chosen', val: request.type === 'propose' ? request.value : '' }));
        if (answers.length === 100) for (const answer of answers.toReversed()) answer();
      });
    const connected = await client(transport.address);
    const proposals = Array.from({ length: 100 }, (_, index) => connected.propose('law', `v${index}`));
    expect((await Promise.all(proposals)).map(({ val }) => val)).toEqual(
      Array.from(proposals, (_, index) => `v${index}`),
    );
  });

  it("receives the node's RuntimeErrors, but no details of other errors", async () => {
    const node = await startServer();
    const connected = await client(node.transport.address);
    const thrown: unknown[] = [
      new RuntimeError('disk-failed', 'The disk\nis full.'),
      new TypeError('secret'),
    ];
    node.transport.onRequest = () => Promise.reject(thrown.shift() as Error);
    await expect(connected.query('law')).rejects.toMatchObject({
      code: 'disk-failed',
      message: 'The disk is full.',
    });
    await expect(connected.query('law')).rejects.toMatchObject({
      code: 'internal-error',
      message: 'The node failed to handle the request; see its log output for the cause.',
    });
    expect((await node.event('request-failed')).fields['detail']).toMatch('secret');
    node.transport.onRequest = () => Promise.resolve({ type: 'maybe' } as unknown as ClientResponse);
    await expect(connected.query('law')).rejects.toMatchObject({ code: 'internal-error' });
    node.transport.onRequest = () => Promise.resolve({ type: 'status', status: {} });
    await expect(connected.query('law')).rejects.toMatchObject({ code: 'bad-answer' });
  });

  it('gets an error for an invalid request, and stays usable', async () => {
    const { transport } = await startServer();
    const connected = await client(transport.address);
    await expect(connected.query('')).rejects.toMatchObject({ code: 'bad-request' });
    await expect(connected.query('x'.repeat(201))).rejects.toMatchObject({ code: 'bad-request' });
    await expect(connected.propose('law', '\uDC00')).rejects.toMatchObject({ code: 'bad-request' });
    await expect(connected.propose('law', 'x'.repeat(2_000_000))).rejects.toMatchObject({
      code: 'bad-request',
    });
    await expect(connected.propose('law', 'x'.repeat(600_000))).rejects.toMatchObject({
      code: 'bad-request',
      message: 'The value exceeds the limit of 524288 bytes.',
    });
    expect(await connected.propose('law', 'x'.repeat(500_000))).toMatchObject({ type: 'chosen' });
  });

  it('times out, and does not mistake a late response for another one', async () => {
    const { transport } = await startServer();
    let late: ((response: ClientResponse) => void) | undefined;
    transport.onRequest = (request) =>
      request.type === 'propose'
        ? new Promise((resolve) => {
            late = resolve;
          })
        : Promise.resolve({ type: 'unknown' });
    const connected = await client(transport.address, { requestTimeout: 1000 });
    await expect(connected.propose('law', 'K')).rejects.toMatchObject({ code: 'time-out' });
    late?.({ type: 'chosen', val: 'K' });
    expect(await connected.query('law')).toEqual({ type: 'unknown' });
  });

  it("fails when the connection is lost, and the node's handler is aborted", async () => {
    const { transport } = await startServer();
    const signals: AbortSignal[] = [];
    let onRequested: () => void = () => undefined;
    transport.onRequest = (_request, signal) => {
      signals.push(signal);
      onRequested();
      return new Promise(() => undefined);
    };
    const connected = await client(transport.address);
    const closed = await client(transport.address);
    const received = new Promise<void>((resolve) => {
      onRequested = () => signals.length === 2 && resolve();
    });
    const waiting = [connected.query('law'), closed.query('law')].map((answer) =>
      answer.catch((error: unknown) => error),
    );
    await received;
    const aborted = new Promise((resolve) =>
      signals.forEach((signal) => signal.addEventListener('abort', resolve)),
    );
    await closed.close();
    await aborted;
    await transport.stop();
    for (const error of await Promise.all(waiting)) expect(error).toMatchObject({ code: 'connection-lost' });
    expect(signals.every((signal) => signal.aborted)).toBe(true);
    await expect(connected.status()).rejects.toMatchObject({ code: 'connection-lost' });
  });

  it('gets a "busy" error above the limit on concurrent requests', async () => {
    const { transport } = await startServer({ limits: { requests: 2 } });
    transport.onRequest = () => new Promise(() => undefined);
    const connected = await client(transport.address);
    const [first, second] = [connected.query('a'), connected.query('b')].map((answer) =>
      answer.catch(() => 'lost'),
    );
    await expect(connected.query('c')).rejects.toMatchObject({ code: 'busy' });
    await connected.close();
    expect(await Promise.all([first, second])).toEqual(['lost', 'lost']);
  });
});

describe('a client cannot connect', () => {
  it('to a closed port, an invalid address or another cluster', async () => {
    const { transport } = await startServer();
    const { address } = transport;
    await expect(client(address, { cluster: 'parliament' })).rejects.toMatchObject({
      code: 'other-cluster',
      message: `The node at 127.0.0.1:${address.port} rejected the connection: n1 belongs to cluster "test", not "parliament".`,
    });
    await expect(client({ ...address, port: 70_000 })).rejects.toMatchObject({ code: 'bad-address' });
    await transport.stop();
    await expect(client(address)).rejects.toMatchObject({ code: 'cannot-connect' });
    await expect(client({ ...address, host: 'localhost' })).rejects.toMatchObject({
      code: 'cannot-connect',
      message: expect.stringContaining(`Connection refused at localhost:${address.port}.`),
    });
  });

  it.each<[string, string, Uint8Array | undefined]>([
    ['sends nothing', 'time-out', undefined],
    ['speaks HTTP', 'not-a-node', Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n')],
    ['speaks another version', 'other-version', encodeFrame({ type: 'hello', version: 2 } as never)],
    [
      'responds before its hello',
      'not-a-node',
      encodeFrame({ type: 'response', id: 0, response: { type: 'unknown' } }),
    ],
  ])('to a server that %s: %s', async (_, code, bytes) => {
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      if (bytes !== undefined) socket.write(bytes);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void server.close());
    const { port } = server.address() as { port: number };
    const error = await client(
      { host: '127.0.0.1', port },
      bytes === undefined ? { connectTimeout: 100 } : {},
    ).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code, message: expect.stringMatching(/^[^\n]+[.?]$/) });
  });

  it('after the attempt is aborted, which closes the connection immediately', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void server.close());
    const { port } = server.address() as { port: number };
    const stop = new AbortController();
    const call = (): Promise<unknown> =>
      connectChannel({ host: '127.0.0.1', port }, { connectTimeout: 60_000 }, stop.signal).catch(
        (thrown: unknown) => thrown,
      );
    const pendingCall = call();
    const [socket] = (await once(server, 'connection')) as [Socket];
    const ended = once(socket.on('error', () => undefined).resume(), 'close');
    stop.abort();
    const aborted = {
      code: 'cannot-connect',
      message: `The connection attempt to 127.0.0.1:${port} was aborted.`,
    };
    expect(await pendingCall).toMatchObject(aborted);
    await ended;
    expect(await call()).toMatchObject(aborted);
  });
});

describe('a node closes the connection of a client', () => {
  it('that sends envelopes, or sends a request before its hello', async () => {
    const { transport } = await startServer();
    const first = await rawSocket(transport.address);
    first.send({ type: 'hello', as: 'client', version: 1 });
    await first.received.until(({ type }) => type === 'hello');
    first.send({ type: 'envelope', instance: 'law', message: { type: 'ask' } });
    await first.closed;
    const other = await rawSocket(transport.address);
    other.send({ type: 'request', id: 0, request: { type: 'status' } });
    await other.closed;
    expect(transport.statistics.refused.unexpected).toBe(2);
    expect(other.received.all).toEqual([]);
  });
});
