import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freeAddress } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { eventually, grpcClient } from './served-members.js';

const mebibyte = 1024 * 1024;
const keyAt = (i: number) => Buffer.from(`key/${String(i).padStart(6, '0')}`);
const prefix = { key: Buffer.from('key/'), range_end: Buffer.from('key0') };

const program = `
  import { serveStore } from '@synod/services';
  const member = await serveStore(JSON.parse(process.argv[1]), () => {});
  process.on('message', () => process.send(process.memoryUsage.rss()));
  process.on('disconnect', () => process.exit());
  process.send(member.etcd);
`;

/** Starts a member in a child process with a small heap. The process is killed when the test ends. */
async function smallHeapMember(settings: object) {
  const data = mkdtempSync(join(tmpdir(), 'synod-ranges-'));
  const addresses = { members: { a1: await freeAddress() }, http: await freeAddress(), etcd: '127.0.0.1:0' };
  const options = JSON.stringify({ id: 'a1', cluster: 'test', data, ...addresses, ...settings });
  const child = spawn(
    process.execPath,
    ['--max-old-space-size=48', '--input-type=module', '-e', program, options],
    {
      cwd: import.meta.dirname,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    },
  );
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
    rmSync(data, { recursive: true });
  });
  const nextMessage = async (): Promise<unknown> => {
    const rejectOnExit = exited.then(() => Promise.reject(new Error('the member has exited')));
    return (await Promise.race([once(child, 'message'), rejectOnExit]))[0];
  };
  const url = String(await nextMessage());
  const call = grpcClient(url);
  return {
    url,
    call,
    rss: async () => {
      child.send('rss');
      return Number(await nextMessage());
    },
    /** Awaits a job while another client writes and reads. All of that client's calls must succeed. */
    whileServingOthers: async <Result>(job: Promise<Result>): Promise<Result> => {
      const state = { isDone: false };
      const finished = Promise.allSettled([job]).then(() => (state.isDone = true));
      do {
        await call('Put', { key: Buffer.from('other') });
        expect(await call('Range', { key: Buffer.from('other') })).toMatchObject([{ count: 1 }]);
        await Promise.race([finished, new Promise((resolve) => void setTimeout(resolve, 100))]);
      } while (!state.isDone);
      return job;
    },
  };
}

it("returns more keys than fit in the member's heap, for every request type that lists keys", async () => {
  const count = 80_000;
  const { call, url, whileServingOthers } = await smallHeapMember({
    maxTxnOps: 4000,
    maxRangeMemoryBytes: 8 * mebibyte,
  });
  await eventually(() => call('LeaseGrant', { ID: '7', TTL: 3000 }));
  for (let from = 0; from < count; from += 4000) {
    const success = Array.from({ length: 4000 }, (_, i) => ({
      request_put: { key: keyAt(from + i), lease: '7' },
    }));
    await eventually(() => call('Txn', { success }));
  }
  const summary = (kvs: readonly { key: Buffer }[]) => [kvs.length, String(kvs[0]?.key)];
  const [{ kvs }] = await whileServingOthers(
    call('Range', { ...prefix, sort_target: 'MOD', sort_order: 'DESCEND' }),
  );
  expect(summary(kvs)).toEqual([count, 'key/076000']);

  const tooMany = { success: Array.from({ length: 20 }, () => ({ request_range: prefix })) };
  await expect(call('Txn', tooMany)).rejects.toThrow(/^8: .*paginate, or raise maxRangeMemoryBytes/);

  const body = JSON.stringify({ key: btoa('key/'), range_end: btoa('key0'), keys_only: true });
  const json = whileServingOthers(
    fetch(`${url}/v3/kv/range`, { method: 'POST', body }).then((response) => response.text()),
  );
  expect(JSON.parse(await json).kvs).toHaveLength(count);

  expect((await whileServingOthers(call('LeaseTimeToLive', { ID: '7', keys: true })))[0].keys).toHaveLength(
    count,
  );

  const success = [
    { request_put: { key: Buffer.from('key') } },
    { request_delete_range: { ...prefix, prev_kv: true } },
  ];
  const [{ responses }] = await whileServingOthers(call('Txn', { success }));
  expect(summary(responses[1].response_delete_range.prev_kvs)).toEqual([count, 'key/000000']);
});

/** Requests a range. The response is not read until the stream is resumed. */
function requestRange(session: ClientHttp2Session, request: object, headers = {}) {
  const path = { ':method': 'POST', ':path': '/etcdserverpb.KV/Range', 'content-type': 'application/grpc' };
  const stream = session.request({ ...path, ...headers }).on('error', () => {});
  stream.end(frameMessage('RangeRequest', request));
  const status = new Promise<string>((resolve) => {
    for (const event of ['response', 'trailers'])
      stream.on(event, ({ 'grpc-status': code }) => code !== undefined && resolve(code));
  });
  const read = async (): Promise<readonly [status: string, bytes: number]> => {
    let bytes = 0;
    for await (const chunk of stream) bytes += chunk.length;
    return [await status, bytes];
  };
  return { stream, read };
}

it('does not copy the store for concurrent, unread or abandoned range requests', async () => {
  const { call, url, whileServingOthers, rss } = await smallHeapMember({
    maxRangeMemoryBytes: 200 * mebibyte,
  });
  const value = Buffer.alloc(50_000);
  for (let from = 0; from < 400; from += 20) {
    const success = Array.from({ length: 20 }, (_, i) => ({
      request_put: { key: keyAt(from + i), value },
    }));
    await eventually(() => call('Txn', { success }));
  }
  const session = connect(url, { maxSessionMemory: 1000 }).on('error', () => {});
  onTestFinished(() => session.destroy());
  const before = await rss();
  // If they were buffered, the 40 responses would take 800 MB.
  const ranges = Array.from({ length: 40 }, () => requestRange(session, prefix));
  await whileServingOthers(Promise.all(ranges.map(({ stream }) => once(stream, 'response'))));
  expect((await rss()) - before).toBeLessThan(200 * mebibyte);
  // A small read does not wait for the unread responses, even on the same connection.
  expect((await requestRange(session, { key: keyAt(0) }).read())[0]).toBe('0');

  for (const { stream } of ranges.splice(4)) stream.close(8);
  for (const [status, bytes] of await whileServingOthers(Promise.all(ranges.map(({ read }) => read()))))
    expect([status, bytes > 400 * value.length]).toEqual(['0', true]);
  expect((await requestRange(session, prefix, { 'grpc-timeout': '1m' }).read())[0]).toBe('4');
});
