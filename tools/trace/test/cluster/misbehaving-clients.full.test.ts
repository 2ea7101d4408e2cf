// @module-tag linux
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { connectStore, type StoreClient } from '@synod/services';
import { describe, expect, it, onTestFinished } from 'vitest';
import { encodeRequest } from '../../../../packages/cluster/log/src/client/wire.js';
import { encodeFrame } from '../../../../packages/cluster/runtime/src/transport/wire/codec.js';
import { encodeEntry } from '../../../../packages/cluster/services/src/protocol/entry.js';
import { synod } from '../synod.js';
import {
  type CappedMember,
  cappedMember,
  nonReadingClient,
  openSocket,
  requestFrames,
  write,
} from './capped-member.js';

const megabyte = Buffer.alloc(1_000_000);
const largeRange = { key: Buffer.from('large/'), rangeEnd: Buffer.from('large0') };

async function connectClient({ address }: CappedMember): Promise<StoreClient> {
  const store = await connectStore([address]);
  // The member may have exited by then.
  onTestFinished(() => void store.close());
  return store;
}

/** Writes 7 MB, and reads them in one response. @returns the number of keys read */
async function writeAndRead(store: StoreClient): Promise<number> {
  for (let n = 0; n < 7; n += 1) await store.put(`large/${n}`, megabyte);
  return (await store.range({ prefix: 'large/' })).kvs.length;
}

function times<T>(count: number, make: () => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, make));
}

async function waitUntil(member: CappedMember, condition: () => Promise<boolean>): Promise<void> {
  while (!(await member.rejectOnExit(condition()))) await delay(50);
}

/** Sends the same bytes over many connections that read nothing. */
function flood(member: CappedMember, connections: number, bytes: Uint8Array): Promise<Socket[]> {
  const send = async (): Promise<Socket> => {
    const socket = await nonReadingClient(member.ports.native);
    await write(socket, bytes);
    return socket;
  };
  return member.rejectOnExit(times(connections, send));
}

// The memory cap reads /proc.
describe.runIf(process.platform === 'linux')('a member under a memory cap keeps serving', () => {
  it('while clients leave large frames unfinished', async () => {
    const member = await cappedMember();
    const store = await connectClient(member);
    const frame = encodeFrame({ type: 'bytes', bytes: Buffer.alloc(60_000_000) });
    await flood(member, 30, frame.subarray(0, 50_000_000));
    expect(await member.rejectOnExit(writeAndRead(store))).toBe(7);
  });

  it('while clients request large ranges and read none', async () => {
    const member = await cappedMember();
    const store = await connectClient(member);
    await writeAndRead(store);
    await flood(member, 40, requestFrames(2000, 'read', { type: 'range', ...largeRange }));
    await waitUntil(
      member,
      async () => (await member.metric('synod_refused_connections', 'reason="slow"')) > 0,
    );
    expect(await member.rejectOnExit(writeAndRead(store))).toBe(7);
  });

  it('while clients watch large values and read none', async () => {
    const member = await cappedMember();
    const store = await connectClient(member);
    await flood(member, 30, requestFrames(50, 'subscribe', { type: 'watch', ...largeRange }));
    await waitUntil(member, async () => (await member.metric('synod_watches')) === 1500);
    const changes = store.watch({ prefix: 'large/' }, { revision: 1 });
    expect(await member.rejectOnExit(writeAndRead(store))).toBe(7);
    for (let n = 0; n < 7; n += 1)
      expect(String((await member.rejectOnExit(changes.next())).value?.events[0]?.kv.key)).toBe(`large/${n}`);
  });

  it('while requests pile up without a quorum', async () => {
    const member = await cappedMember({ lacksQuorum: true });
    const store = await connectClient(member);
    const command = Buffer.alloc(4_000_000);
    const proposal = encodeFrame({
      type: 'bytes',
      bytes: encodeRequest({ type: 'propose', id: 1, command }),
    });
    await flood(member, 10, Buffer.concat(Array.from({ length: 25 }, () => proposal)));
    await flood(member, 10, requestFrames(25, 'send', command));
    await flood(member, 30, requestFrames(16_000, 'read', { type: 'status' }));
    expect(await member.rejectOnExit(store.get('key', { stale: true }))).toBeUndefined();
  });

  it('after requests with forged length fields', async () => {
    const member = await cappedMember();
    const store = await connectClient(member);
    await store.put('opens', 'session 1');
    // Each of these nested arrays claims 30 million elements.
    const bomb = Buffer.from('dd01c9c380'.repeat(100), 'hex');
    const entry = encodeEntry({ type: 'run', session: 1, sequence: 2, ackedSequence: 0, command: bomb });
    const frames = (['stale-read', 'read', 'subscribe'] as const).map((type) => requestFrames(1, type, bomb));
    await flood(member, 1, Buffer.concat([...frames, requestFrames(1, 'send', entry)]));
    expect(await member.rejectOnExit(writeAndRead(store))).toBe(7);
  });

  it('while idle connections to all ports exceed its file descriptor limit', async () => {
    const member = await cappedMember({ descriptors: 256 });
    const rejected = (port: string): Promise<number> =>
      member.metric('synod_connections_rejected_total', `port="${port}"`);
    const store = await connectClient(member);
    for (let n = 0; n < 300; n += 1) await nonReadingClient(member.ports.native);
    // Wait until these clients hold all connection slots. The idle sockets below would time out and release theirs.
    await waitUntil(member, async () => (await rejected('native')) > 100);
    for (let n = 0; n < 300; n += 1) {
      await openSocket(member.ports.metrics);
      await openSocket(member.ports.etcd);
    }
    await expect(connectStore([member.address])).rejects.toThrow('too many connections (the limit is 144)');
    // Write enough data to trigger a snapshot, which needs new file descriptors.
    for (let n = 0; n < 12; n += 1) expect(await member.rejectOnExit(writeAndRead(store))).toBe(7);
    await waitUntil(member, async () => (await member.metric('synod_snapshots_total')) > 0);
    expect((await synod(['status', '--config', member.config])).status).toBe(0);
    expect((await fetch(`http://127.0.0.1:${member.ports.metrics}/ready`)).status).toBe(200);
    for (const port of ['metrics', 'etcd']) expect(await rejected(port)).toBeGreaterThan(0);
  });

  it('when watches on the native and etcd ports together reach maxWatches', async () => {
    const member = await cappedMember({ settings: { maxWatches: 2 } });
    const store = await connectClient(member);
    const etcdWatch = async (signal: AbortSignal): Promise<unknown> => {
      const body = JSON.stringify({ create_request: { key: btoa('key') } });
      const url = `http://127.0.0.1:${member.ports.etcd}/v3/watch`;
      const first = await (await fetch(url, { method: 'POST', body, signal })).body?.getReader().read();
      return JSON.parse(String(Buffer.from(first?.value ?? [])));
    };
    const first = new AbortController();
    const native = store.watch('key', { progress: true });
    await native.next();
    expect(await etcdWatch(first.signal)).not.toHaveProperty('result.canceled');

    const reason = 'too many watches on this member (maxWatches is 2)';
    await expect(store.watch('key').next()).rejects.toMatchObject({
      code: 'too-many-watches',
      message: expect.stringContaining(reason),
    });
    expect(await etcdWatch(first.signal)).toMatchObject({
      result: { created: true, canceled: true, cancel_reason: `synod: ${reason}` },
    });
    expect(await member.metric('synod_watches_rejected_total')).toBe(2);

    first.abort();
    await native.return?.();
    await waitUntil(member, async () => (await member.metric('synod_watches')) === 0);
    for (let n = 0; n < 2; n += 1) await store.watch('key', { progress: true }).next();
  });

  it('while clients misuse the metrics port', async () => {
    const member = await cappedMember();
    const oversized = await openSocket(member.ports.metrics);
    oversized.write(`GET /health HTTP/1.1\r\nhost: a1\r\nx: ${'x'.repeat(17_000)}\r\n\r\n`);
    expect(await text(oversized)).toMatch(/^HTTP\/1.1 431/);
    const pipelined = await openSocket(member.ports.metrics);
    pipelined.write('GET /metrics HTTP/1.1\r\nhost: a1\r\n\r\n'.repeat(1000));
    const received: Buffer[] = [];
    await new Promise((resolve) =>
      pipelined.on('data', (chunk) => received.push(chunk)).on('close', resolve),
    );
    expect(String(Buffer.concat(received)).split('HTTP/1.1 200').length).toBeLessThan(100);
    expect(await member.metric('synod_leading')).not.toBeNaN();
  });

  it('after its standard output and standard error are closed', async () => {
    const member = await cappedMember({
      onSpawn({ stdout, stderr }) {
        stdout.destroy();
        stderr.destroy();
      },
    });
    await member.rejectOnExit(connectClient(member).then(writeAndRead));
    member.child.kill('SIGTERM');
    expect(await once(member.child, 'exit')).toEqual([0, null]);
  });
});
