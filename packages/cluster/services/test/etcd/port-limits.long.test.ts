import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { constants } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { authority } from '../../../runtime/test/certificates.js';
import type { Call } from '../../src/etcd/wire/call.js';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { type PortLimits, portLimits } from '../../src/etcd/wire/limits.js';
import type { StartHandler } from '../../src/etcd/wire/methods.js';
import { openPort, type PortOptions } from '../../src/etcd/wire/port.js';
import {
  grpcHeadersFrame,
  http1Post,
  http2Frame,
  http2Start,
  openSession,
  openSocket,
  startCall,
  statusOf,
  unfinishedMessage,
  untilClosed,
} from './raw-clients.js';
import { eventually } from './served-members.js';

const neverMs = 2 ** 30;
const noTimeouts = { receiveTimeoutMs: neverMs, stallTimeoutMs: neverMs, exhaustedStallTimeoutMs: neverMs };

/**
 * A real port in front of simple handlers: a range returns `limit` bytes, other unary calls return immediately, and
 * locks and streams stay open for the test to drive.
 */
async function testPort(limits: Partial<PortLimits> = {}, options: Partial<PortOptions> = {}) {
  const open = new Set<Call>();
  const stats = { built: 0, received: 0, log: [] as string[] };
  const respond = async (call: Call, bytes = 0): Promise<void> => {
    if (bytes > 0) await call.waitToRespond();
    stats.built += 1;
    call.send(bytes > 0 ? { kvs: [{ value: Buffer.alloc(bytes) }] } : {});
    call.end();
  };
  const begin: StartHandler = ({ name, isStream }, call) => {
    open.add(call);
    call.onEnd(() => open.delete(call));
    return {
      onRequest({ limit }: { limit?: number }) {
        stats.received += 1;
        if (name === 'LeaseKeepAlive') call.send({ TTL: 1 });
        else if (!isStream && name !== 'Lock')
          respond(call, limit).catch((error: unknown) => call.fail(error));
      },
    };
  };
  const port = await openPort({
    id: 'a1',
    address: { host: '127.0.0.1', port: 0 },
    tls: undefined,
    log: ({ fields }) => void stats.log.push(String(fields['detail'])),
    begin,
    endpoints: async () => [200, 'ok'],
    limits: { ...portLimits(), ...noTimeouts, ...limits },
    ...options,
  });
  onTestFinished(() => {
    port.drain();
    port.close();
  });
  const url = `http://127.0.0.1:${port.port}`;
  return { port, url, open, stats };
}

const times = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);

/** A client with no flow-control window reads nothing, whatever the kernel buffers. */
const stalled = { settings: { initialWindowSize: 0 } };

describe('headers', () => {
  it('rejects oversized HTTP/2 headers without affecting the connection', async () => {
    const session = openSession((await testPort()).url, { maxSendHeaderBlockLength: 1_000_000 });
    const note = 'a'.repeat(40_000);
    expect(await statusOf(session, 'Put', {}, { one: note })).toBe('0');
    expect(await statusOf(session, 'Put', {}, { one: note, two: note })).toBe('reset 11');
    expect(await statusOf(session, 'Put', {}, { ':authority': note })).toMatch(/^3 .*authority/);
    expect(await statusOf(session, 'Put', {})).toBe('0');
  });

  it('rejects oversized HTTP/1.1 headers', async () => {
    const { url } = await testPort();
    expect((await fetch(url, { headers: { note: 'a'.repeat(20_000) } })).status).toBe(431);
  });

  it.each([
    ['HTTP/1.1', 'POST /v3/kv/put HTTP/1.1\r\nnote: '],
    [
      'HTTP/2',
      Buffer.concat([
        http2Start,
        http2Frame(1, 4, 1, Buffer.alloc(16_000)).subarray(0, 9),
        Buffer.of(0, 127, 127),
      ]),
    ],
  ])('closes a connection whose %s headers arrive too slowly', async (_, start) => {
    const socket = await openSocket((await testPort({ receiveTimeoutMs: 100 })).url);
    socket.write(start);
    const drip = setInterval(() => socket.write('a'), 50);
    onTestFinished(() => clearInterval(drip));
    await untilClosed(socket);
    expect(socket.bytesWritten).toBeLessThan(250);
  });
});

describe('connections', () => {
  it.each([[[]], [['http/1.1']]])(
    'serves HTTP/2 over TLS with ALPN %j, and the next client too',
    async (protocols) => {
      const dir = mkdtempSync(join(tmpdir(), 'synod-etcd-alpn-'));
      onTestFinished(() => rmSync(dir, { recursive: true }));
      const issuer = authority(dir);
      const { port, stats } = await testPort({}, { tls: issuer.files('a1') });
      const { ca, cert, key } = issuer.files('client');
      const client = {
        ca: readFileSync(ca),
        cert: readFileSync(cert),
        key: readFileSync(key),
        checkServerIdentity: () => undefined,
      };
      const socket = connectTls({ ...client, host: '127.0.0.1', port: port.port, ALPNProtocols: protocols });
      onTestFinished(() => void socket.destroy());
      socket.on('error', () => {}).write(http2Start);
      const [first] = (await once(socket, 'data')) as [Buffer];
      const settingsFrame = 4;
      expect(first[3]).toBe(settingsFrame);
      expect(await statusOf(openSession(`https://127.0.0.1:${port.port}`, client), 'Put', {})).toBe('0');
      expect(stats.received).toBe(1);
    },
  );

  it.each([
    ['HTTP/1.1', http1Post('kv/put', {})],
    ['HTTP/2', Buffer.concat([http2Start, grpcHeadersFrame(1, '/etcdserverpb.KV/Put')])],
  ])('closes only the %s connection whose handler throws', async (_, request) => {
    const begin = (): never => {
      throw new Error('a bug');
    };
    const { url, stats } = await testPort({}, { begin });
    const socket = await openSocket(url);
    socket.write(request);
    await untilClosed(socket);
    expect(stats.log).toEqual([expect.stringMatching(/internal error.*a bug/)]);
    expect((await fetch(`${url}/livez`)).status).toBe(200);
  });
});

describe('calls', () => {
  it('advertises the per-connection call limit, and reserves part of the total for connections with few calls', async () => {
    const { url, open } = await testPort({ maxCallsPerConnection: 500, maxCalls: 200 });
    const greedy = openSession(url);
    const locks = times(160, () => startCall(greedy, 'Lock', {}));
    expect(await locks.at(-1)?.status).toMatch(/^8 .*too many concurrent calls on this member/);
    await eventually(async () => expect(open.size).toBe(150));
    expect(greedy.remoteSettings.maxConcurrentStreams).toBe(500);
    expect(await statusOf(openSession(url), 'Put', {})).toBe('0');
    greedy.destroy();
    await eventually(async () => expect(open.size).toBe(0));
  });

  it('rejects a gateway call over the limit with 429', async () => {
    const { url, open } = await testPort({ maxCalls: 1 });
    startCall(openSession(url), 'Lock', {});
    await eventually(async () => expect(open.size).toBe(1));
    const response = await fetch(`${url}/v3/kv/put`, { method: 'POST' });
    expect([response.status, await response.json()]).toMatchObject([429, { code: 8 }]);
  });

  it.each([constants.NGHTTP2_CANCEL, constants.NGHTTP2_NO_ERROR])(
    'ends a call that is reset with code %i',
    async (code) => {
      const { url, open } = await testPort();
      const socket = await openSocket(url);
      socket.write(Buffer.concat([http2Start, grpcHeadersFrame(1, '/etcdserverpb.Watch/Watch')]));
      await eventually(async () => expect(open.size).toBe(1));
      socket.write(http2Frame(3, 0, 1, Buffer.of(0, 0, 0, code)));
      await eventually(async () => expect(open.size).toBe(0));
    },
  );

  it('ends the calls of a connection after a protocol error', async () => {
    const { url, open } = await testPort({ receiveTimeoutMs: 400 });
    const socket = await openSocket(url);
    socket.write(Buffer.concat([http2Start, grpcHeadersFrame(1, '/etcdserverpb.Watch/Watch')]));
    await eventually(async () => expect(open.size).toBe(1));
    socket.write(http2Frame(0, 0, 0));
    await eventually(async () => expect(open.size).toBe(0));
  });

  it.each([0, 2])('survives streams that follow a GOAWAY with code %i from the client', async (code) => {
    const { url } = await testPort();
    const path = '/etcdserverpb.Watch/Watch';
    const frames = [
      grpcHeadersFrame(1, path),
      http2Frame(7, 0, 0, Buffer.of(0, 0, 0, 0, 0, 0, 0, code)),
      grpcHeadersFrame(3, path),
      http2Frame(0, 0, 3, Buffer.of(0)),
    ];
    for (let count = 0; count < 50; count += 1) {
      const socket = await openSocket(url);
      await once(socket.end(Buffer.concat([http2Start, ...frames])).resume(), 'close');
    }
    expect(await statusOf(openSession(url), 'Put', {})).toBe('0');
  });

  it('finishes running calls after GOAWAY', async () => {
    const { url, port, open } = await testPort();
    const session = openSession(url);
    const status = statusOf(session, 'Lock', {});
    await eventually(async () => expect(open.size).toBe(1));
    port.drain();
    expect((await once(session, 'goaway'))[0]).toBe(constants.NGHTTP2_NO_ERROR);
    for (const call of open) call.end();
    expect(await status).toBe('0');
  });
});

describe('unfinished requests', () => {
  const limits = { maxUnfinishedBytesPerConnection: 35_000, maxUnfinishedBytes: 55_000 };

  it('rejects the request that exceeds the limit of its connection, and frees cancelled requests', async () => {
    const session = openSession((await testPort(limits)).url);
    const held = times(3, () => startCall(session, 'Put', unfinishedMessage(10_000)));
    expect(await statusOf(session, 'Put', {})).toBe('0');
    const large = { value: Buffer.alloc(10_000) };
    expect(await statusOf(session, 'Put', large)).toMatch(/^8 .*unfinished requests on this connection/);
    held[0]?.stream.close(constants.NGHTTP2_CANCEL);
    await eventually(async () => expect(await statusOf(session, 'Put', large)).toBe('0'));
  });

  it.each([
    ['incomplete', 'Put', unfinishedMessage(30_000)],
    ['waiting', 'Lock', { name: Buffer.alloc(30_000) }],
  ])('evicts the oldest %s request when the member-wide limit is reached', async (_, name, request) => {
    const { url } = await testPort(limits);
    const session = openSession(url);
    const oldest = statusOf(session, name, request);
    await statusOf(session, 'Put', {});
    expect(await statusOf(openSession(url), 'Put', { value: Buffer.alloc(30_000) })).toBe('0');
    expect(await oldest).toMatch(/^8 .*unfinished requests on this member/);
  });

  it('applies the limit to the JSON gateway', async () => {
    const { url } = await testPort(limits);
    const response = await fetch(`${url}/v3/kv/put`, {
      method: 'POST',
      body: `{"value":"${'A'.repeat(40_000)}`,
    });
    expect(response.status).toBe(429);
  });

  it('rejects a large message sent in one-byte frames', async () => {
    const { url, open } = await testPort();
    const socket = await openSocket(url);
    const start = http2Frame(0, 0, 1, unfinishedMessage(100_000).subarray(0, 5));
    socket.write(Buffer.concat([http2Start, grpcHeadersFrame(1, '/etcdserverpb.KV/Put'), start]));
    await eventually(async () => expect(open.size).toBe(1));
    socket.write(Buffer.alloc(10 * 20_000, http2Frame(0, 0, 1, Buffer.of(0))));
    await eventually(async () => expect(open.size).toBe(0));
  });

  it('times out a stalled request, but not an idle stream', async () => {
    const { url, open, stats } = await testPort({ receiveTimeoutMs: 1000 });
    const [watch, put] = [await openSocket(url), await openSocket(url)];
    watch.write('POST /v3/watch HTTP/1.1\r\nhost: test\r\ntransfer-encoding: chunked\r\n\r\n3\r\n{}\n\r\n');
    await eventually(async () => expect(stats.received).toBe(1));
    put.write(http1Post('kv/put', { key: 'YQ==' }).slice(0, -3));
    const session = openSession(url);
    const statuses = [Buffer.of(), unfinishedMessage(10)].map((start) => statusOf(session, 'Put', start));
    for (const status of statuses) expect(await status).toMatch(/^4 .*incomplete/);
    expect(await untilClosed(put)).toMatch(/^HTTP\/1.1 504 .*incomplete/s);
    expect(open.size).toBe(1);
  });
});

describe('unread responses', () => {
  const limits = { maxUnreadBytesPerConnection: 320_000, maxUnreadBytes: 1_280_000 };
  const range = { limit: 10_000 };

  it('stops building responses for a client that does not read, and continues when it does', async () => {
    const { url, stats } = await testPort(limits);
    const session = openSession(url, stalled);
    const statuses = times(200, () => statusOf(session, 'Range', range));
    await eventually(async () => expect(stats.received).toBe(200));
    expect(await statusOf(openSession(url), 'Range', range)).toBe('0');
    expect(stats.built).toBeLessThan(40);
    session.settings({ initialWindowSize: 65_535 });
    expect(new Set(await Promise.all(statuses))).toEqual(new Set(['0']));
  });

  it('counts large responses before they are encoded', async () => {
    const { url, stats } = await testPort({ maxUnreadBytesPerConnection: 10_000_000 });
    const session = openSession(url, stalled);
    times(200, () => startCall(session, 'Range', { limit: 300_000 }));
    await eventually(async () => expect(stats.received).toBe(200));
    await statusOf(openSession(url), 'Put', {});
    expect(stats.built).toBeLessThan(70);
  });

  it('bounds the total over many connections, and closes stalled ones to serve others', async () => {
    const { url, stats } = await testPort(limits);
    for (const session of times(20, () => openSession(url, stalled)))
      times(40, () => startCall(session, 'Range', range));
    await eventually(async () => expect(stats.received).toBe(800));
    expect(await statusOf(openSession(url), 'Range', range)).toBe('0');
    expect(stats.built).toBeLessThan(90);

    const strict = await testPort({ ...limits, exhaustedStallTimeoutMs: 300 });
    const other = openSession(strict.url);
    startCall(openSession(strict.url, stalled), 'Range', { limit: 1_300_000 });
    await eventually(async () => {
      expect(await statusOf(other, 'Range', range)).toBe('0');
      expect(strict.stats.log).toEqual([expect.stringContaining('has not read a response')]);
    });
  });

  it('applies backpressure to streams on a congested connection, but still renews leases', async () => {
    const { url, open } = await testPort(limits);
    const session = openSession(url);
    const watches = times(20, () => startCall(session, 'Watch'));
    await eventually(async () => expect(open.size).toBe(20));
    let produced = 0;
    const produce = (call: Call): void => {
      if (call.isCongested) return call.whenWritable(() => produce(call));
      produced += 1;
      call.send({ events: [{ kv: { value: Buffer.alloc(300_000) } }] });
      call.end();
    };
    for (const call of open) produce(call);
    await once(startCall(session, 'LeaseKeepAlive', frameMessage('Lease', { ID: '1' })).stream, 'data');
    expect(produced).toBeLessThan(5);
    for (const { stream } of watches) stream.resume();
    expect(await Promise.all(watches.map(({ status }) => status))).toEqual(times(20, () => '0'));
  });

  it("streams a revision that exceeds all limits at the watcher's pace, and serves other clients meanwhile", async () => {
    const { url, open, stats } = await testPort({
      maxUnreadBytesPerConnection: 320_000,
      maxUnreadBytes: 4_000_000,
    });
    const { stream, status } = startCall(openSession(url), 'Watch');
    await eventually(async () => expect(open.size).toBe(1));
    for (const call of open) {
      call.allowsExcess = true;
      call.send({ events: times(120, () => ({ kv: { value: Buffer.alloc(100_000) } })) });
      call.end();
    }
    await once(stream, 'readable');
    const other = openSession(url);
    for (let count = 0; count < 20; count += 1) expect(await statusOf(other, 'Range', range)).toBe('0');
    expect(Buffer.concat(await stream.toArray()).length).toBeGreaterThan(12_000_000);
    expect([await status, stats.log]).toEqual(['0', []]);
  });

  it('records the progress of a connection only when its client reads', async () => {
    const { url, open } = await testPort({ exhaustedStallTimeoutMs: 30 });
    const session = openSession(url);
    const { stream } = startCall(session, 'Watch');
    await eventually(async () => expect(open.size).toBe(1));
    const [call] = open;
    call?.send({ events: [{ kv: { value: Buffer.alloc(1_000_000) } }] });
    await once(stream, 'readable');
    expect(call?.responses?.progressedAt).toBe(Number.NEGATIVE_INFINITY);
    await statusOf(session, 'Range', { limit: 1_000_000 });
    await eventually(async () => expect(call?.responses?.progressedAt).toBeGreaterThan(0));
  });

  it('closes a connection whose running calls exceed the member-wide limit', async () => {
    const { url, open, stats } = await testPort(limits);
    const session = openSession(url, stalled);
    times(30, () => startCall(session, 'Lock', {}));
    await eventually(async () => expect(open.size).toBe(30));
    for (const call of open) call.send({ key: Buffer.alloc(100_000) });
    await eventually(async () => expect(open.size).toBe(0));
    expect(stats.log).toEqual([expect.stringContaining('unread responses on this member')]);
  });

  it('serves pipelined requests in order, no faster than they are read', async () => {
    const { url, stats } = await testPort();
    const socket = await openSocket(url);
    const small = http1Post('kv/put', {}).repeat(1200);
    socket.write(
      http1Post('kv/range', { limit: 12_000_000 }) + small + http1Post('kv/put', {}, 'connection: close\r\n'),
    );
    await once(socket, 'readable');
    await fetch(`${url}/livez`);
    expect(stats.received).toBe(1);
    expect((await untilClosed(socket)).match(/HTTP\/1.1 200/g)).toHaveLength(1202);
  });

  it('keeps serving a client that repeatedly cancels large responses', async () => {
    const session = openSession((await testPort()).url, stalled);
    // 900 responses exceed `maxSessionMemory`. Where Node leaks them, a GOAWAY closes the session before that.
    for (let count = 0; count < 900 && !session.closed; count += 1) {
      const { stream, status } = startCall(session, 'Range', { limit: 250_000 });
      stream.once('response', () => stream.resume().close(constants.NGHTTP2_CANCEL));
      expect(await status).not.toBe(`reset ${constants.NGHTTP2_ENHANCE_YOUR_CALM}`);
    }
  });
});

describe('floods', () => {
  it('sends GOAWAY with too_many_pings after a ping flood', async () => {
    const socket = await openSocket((await testPort()).url);
    socket.write(Buffer.concat([http2Start, ...times(500, () => http2Frame(6, 0, 0, Buffer.alloc(8)))]));
    expect(await untilClosed(socket)).toContain('too_many_pings');
  });

  it('sends GOAWAY after too many resets', async () => {
    const socket = await openSocket((await testPort()).url);
    const received: Buffer[] = [];
    socket.on('data', (bytes: Buffer) => received.push(bytes));
    const resets = Buffer.alloc(13 * 20_000, http2Frame(3, 0, 1, Buffer.of(0, 0, 0, 8)));
    socket.write(Buffer.concat([http2Start, grpcHeadersFrame(1, '/etcdserverpb.KV/Put'), resets]));
    const goaway = http2Frame(7, 0, 0, Buffer.alloc(8)).subarray(0, 9);
    await eventually(async () => expect(Buffer.concat(received).includes(goaway)).toBe(true));
  });
});
