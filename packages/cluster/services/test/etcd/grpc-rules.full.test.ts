import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectionLimiter } from '@synod/runtime/internal';
import { freeAddress } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { authority } from '../../../runtime/test/certificates.js';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import {
  grpcHeadersFrame,
  http2Frame,
  http2Start,
  openSession,
  openSocket,
  startCall,
  statusOf,
  unfinishedMessage,
} from './raw-clients.js';
import { eventually, servedMembers } from './served-members.js';

const key = Buffer.from('k');
const all = { key: Buffer.of(0), range_end: Buffer.of(0) };

async function singleMember() {
  const [{ call, etcd: url = '' }] = (await servedMembers('a1')).initialMembers;
  return { call, url, session: openSession(url) };
}

it('reports malformed calls with the statuses that gRPC specifies, and writes nothing', async () => {
  const { call, session } = await singleMember();
  const cases: [string, object, object, RegExp, number][] = [
    ['/v3lockpb.Lock/Nope', {}, {}, /^12 /, 200],
    ['/NoDot/Nope', {}, {}, /^12 /, 200],
    ['Put', { key }, { ':method': 'GET' }, /^13 /, 405],
    ['Put', { key }, { 'content-type': 'application/grpc-web+proto' }, /^3 /, 415],
    ['Put', { key }, { 'content-type': 'application/json' }, /^3 /, 415],
    ['Put', { key }, { 'grpc-timeout': '5' }, /^13 malformed/, 400],
    ['Put', { key }, { 'grpc-timeout': '123456789S' }, /^13 malformed/, 400],
    ['Put', { key }, { 'grpc-timeout': '1n' }, /^4 context deadline exceeded$/, 200],
    ['Range', { key }, { 'grpc-timeout': '99999999H', 'content-type': 'application/grpc+proto' }, /^0$/, 200],
    ['Check', { service: 'nope' }, {}, /^5 /, 200],
    ['Check', {}, {}, /^0$/, 200],
  ];
  for (const [name, message, requestHeaders, expected, http] of cases) {
    const { stream, status, headers } = startCall(session, name, message, requestHeaders);
    stream.resume();
    expect([await status, headers[':status']]).toEqual([expect.stringMatching(expected), http]);
  }
  for (const name of ['Put', 'Watch']) {
    const { stream, status, headers } = startCall(session, name, Buffer.of(1, 0, 0, 0, 0), {
      'grpc-encoding': 'gzip',
    });
    stream.resume();
    expect([await status, headers['grpc-accept-encoding']]).toEqual([
      expect.stringMatching(/^12 /),
      'identity',
    ]);
  }
  const truncated = startCall(session, 'Watch', unfinishedMessage(3));
  truncated.stream.resume().end();
  expect(await truncated.status).toMatch(/^13 .*middle of a message/);
  expect(await call('Range', all)).toMatchObject([{ count: 0 }]);
});

it('ends locks, campaigns and streams at their deadline, and removes their keys', async () => {
  const { call, session, url } = await singleMember();
  const deadline = { 'grpc-timeout': '300m' };
  await call('Lock', { name: key });
  const statuses = [
    ...['Lock', 'Campaign', 'Observe'].map((name) => statusOf(session, name, { name: key }, deadline)),
    statusOf(session, 'Watch', { create_request: all }, deadline),
  ];
  const post = async (headers: Record<string, string>) => {
    const response = await fetch(`${url}/v3/lock/lock`, { method: 'POST', headers, body: '{"name":"aw=="}' });
    return [response.status, await response.json()];
  };
  expect(await post(deadline)).toEqual([504, { code: 4, message: 'context deadline exceeded' }]);
  expect(await post({ 'grpc-timeout': 'soon' })).toMatchObject([400, { code: 3 }]);
  expect(new Set(await Promise.all(statuses))).toEqual(new Set(['4 context deadline exceeded']));
  await eventually(async () => expect(await call('Range', all)).toMatchObject([{ count: 1 }]));
});

it('does not execute a write that GOAWAY reports as unprocessed after a flood of stream resets', async () => {
  const { call, url } = await singleMember();
  const socket = await openSocket(url);
  const goaway = Buffer.concat([http2Frame(7, 0, 0, Buffer.alloc(8)).subarray(0, 9), Buffer.of(0, 0, 0, 1)]);
  let isRefused = false;
  socket.on('data', (bytes: Buffer) => (isRefused ||= bytes.includes(goaway)));
  socket.write(Buffer.concat([http2Start, grpcHeadersFrame(1, '/etcdserverpb.Watch/Watch')]));
  await once(socket, 'data');
  // The server allows a burst of 10,000 resets. The put must arrive in the same socket read
  // as the resets that exceed this limit.
  const count = 14_000;
  const resets = Buffer.alloc(13 * count, http2Frame(3, 0, 1, Buffer.of(0, 0, 0, 8)));
  const put = http2Frame(0, 1, 3, frameMessage('PutRequest', { key }));
  socket.write(Buffer.concat([resets, grpcHeadersFrame(3, '/etcdserverpb.KV/Put'), put]));
  await eventually(async () => expect(isRefused).toBe(true));
  await call('Put', { key: Buffer.from('later') });
  expect(await call('Range', { key })).toMatchObject([{ count: 0 }]);
});

it('serves a burst of reads and transactions whose responses together exceed the response budget', async () => {
  const { call, session } = await singleMember();
  await call('Put', { key, value: Buffer.alloc(120_000) });
  const txn = { success: [{ request_put: { key: Buffer.from('other') } }, { request_range: { key } }] };
  const statuses = Array.from({ length: 300 }, (_, i) =>
    i % 2 === 0 ? statusOf(session, 'Range', { key }) : statusOf(session, 'Txn', txn),
  );
  expect(new Set(await Promise.all(statuses))).toEqual(new Set(['0']));
});

it('rejects a client over the connection limit with an explanation, and still serves health probes', async () => {
  const { session, url } = await singleMember();
  expect(await statusOf(session, 'Put', { key })).toBe('0');
  onTestFinished(connectionLimiter.override(1));
  await eventually(async () => {
    expect(await statusOf(openSession(url), 'Put', { key })).toMatch(/^14 .*too many connections/);
    expect((await fetch(`${url}/v3/kv/range`, { method: 'POST' })).status).toBe(503);
    expect((await fetch(`${url}/livez`)).status).toBe(200);
  });
  expect(await statusOf(session, 'Put', { key })).toBe('0');
});

it('rejects a client without a valid certificate with an explanation, and runs none of its calls', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-etcd-tls-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [trusted, foreign] = [authority(join(dir, 'own')), authority(join(dir, 'foreign'))];
  const { members, start } = await servedMembers();
  members['a1'] = await freeAddress();
  const { etcd: url = '' } = await start('a1', { tls: trusted.files('a1') });
  const trust = { ca: readFileSync(trusted.files('a1').ca), checkServerIdentity: () => undefined };
  const tlsOptionsFrom = (issuer: typeof trusted) => ({
    ...trust,
    cert: readFileSync(issuer.files('client').cert),
    key: readFileSync(issuer.files('client').key),
  });
  const get = (options: object) =>
    new Promise<string>((resolve, reject) => {
      request(`${url}/livez`, { ...options, agent: false }, (response) => {
        response.toArray().then((body) => resolve(`${response.statusCode} ${body.join('')}`), reject);
      })
        .on('error', reject)
        .end();
    });
  // A rejected connection is closed after a second, possibly before an overloaded machine gets the response.
  for (const [options, reason] of [
    [trust, 'no client certificate was presented'],
    [tlsOptionsFrom(foreign), 'the client certificate was rejected'],
  ] as const)
    await eventually(async () => {
      expect(await statusOf(openSession(url, options), 'Put', { key })).toContain(`16 synod: ${reason}`);
      expect(await get(options)).toContain(`403 {"code":16,"message":"synod: ${reason}`);
    });
  await eventually(async () =>
    expect(await statusOf(openSession(url.replace('https', 'http')), 'Put', { key })).toMatch(
      /^16 .*requires TLS/,
    ),
  );
  expect(await get(tlsOptionsFrom(trusted))).toBe('200 ok\n');
  const keepValue = () =>
    statusOf(openSession(url, tlsOptionsFrom(trusted)), 'Put', { key, ignore_value: true });
  await eventually(async () => expect(await keepValue()).toBe('3 etcdserver: key not found'));
});
