// @module-tag linux
import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { frameMessage } from '../../../../packages/cluster/services/src/etcd/wire/grpc.js';
import {
  grpcHeadersFrame,
  http1Post,
  http2Frame,
  http2Start,
  openSession,
  startCall,
  statusOf,
  unfinishedMessage,
} from '../../../../packages/cluster/services/test/etcd/raw-clients.js';
import { cappedMember, openSocket, write } from './capped-member.js';

const key = Buffer.from('large');
const value = Buffer.alloc(1_000_000);

async function start() {
  const member = await cappedMember();
  const url = `http://127.0.0.1:${member.ports.etcd}`;
  const session = openSession(url);
  /** Writes and reads 1 MB as a well-behaved client. Retries, because requests time out on an overloaded machine. */
  const work = async (): Promise<readonly string[]> => {
    const statuses = [
      await statusOf(session, 'Put', { key, value }),
      await statusOf(session, 'Range', { key }),
    ];
    return statuses.includes('14 etcdserver: request timed out') ? work() : statuses;
  };
  /** Sends the same bytes over many connections that read nothing. */
  const flood = async (connections: number, bytes: Buffer): Promise<void> => {
    for (let n = 0; n < connections; n += 1)
      await member.rejectOnExit(write(await openSocket(member.ports.etcd), bytes));
  };
  await member.rejectOnExit(work());
  return { member, url, session, work, flood };
}

/** Encodes the bytes of one HTTP/2 connection that makes `count` gRPC calls with the same body. */
function encodeCalls(count: number, path: string, body: Buffer, endStream: boolean): Buffer {
  const frames = [http2Start];
  for (let id = 1; id < 2 * count; id += 2) {
    frames.push(grpcHeadersFrame(id, path));
    for (let offset = 0; offset < body.length; offset += 16_384)
      frames.push(http2Frame(0, endStream ? 1 : 0, id, body.subarray(offset, offset + 16_384)));
  }
  return Buffer.concat(frames);
}

// The memory cap reads /proc.
describe.runIf(process.platform === 'linux')(
  'a member under a memory cap keeps serving the etcd port',
  () => {
    it('while clients leave large requests unfinished', async () => {
      const { member, work, flood } = await start();
      await flood(10, encodeCalls(110, '/etcdserverpb.KV/Put', unfinishedMessage(1_000_000), false));
      expect(await member.rejectOnExit(work())).toEqual(['0', '0']);
    });

    it('while clients request large values and read none', async () => {
      const { member, session, work, flood } = await start();
      await flood(
        40,
        encodeCalls(200, '/etcdserverpb.KV/Range', frameMessage('RangeRequest', { key }), true),
      );
      await flood(2, Buffer.from(http1Post('kv/range', { key: key.toString('base64') }).repeat(600)));
      expect(await member.rejectOnExit(statusOf(session, 'Range', { key, keys_only: true }))).toBe('0');
      expect(await member.rejectOnExit(work())).toEqual(['0', '0']);
    });

    it('while clients watch large values on many streams and read none', async () => {
      const { member, work, flood } = await start();
      const watch = frameMessage('WatchRequest', { create_request: { key, start_revision: 1 } });
      await flood(10, encodeCalls(120, '/etcdserverpb.Watch/Watch', watch, false));
      expect(await member.rejectOnExit(work())).toEqual(['0', '0']);
    });

    it('while watches carry large metadata', async () => {
      const { member, url, work } = await start();
      const session = openSession(url);
      const watch = frameMessage('WatchRequest', { create_request: { key: Buffer.from('quiet') } });
      for (let n = 0; n < 300; n += 1)
        await member.rejectOnExit(
          once(startCall(session, 'Watch', watch, { note: 'a'.repeat(60_000) }).stream, 'data'),
        );
      expect(await member.rejectOnExit(work())).toEqual(['0', '0']);
    });
  },
);
