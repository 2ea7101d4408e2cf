import { once } from 'node:events';
import { createServer as createHttp2Server, type ServerHttp2Stream } from 'node:http2';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { freeAddress } from '@synod/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { copyStore } from '../../src/etcd/import/copy-store.js';
import type { EtcdImportProgress } from '../../src/etcd/import/progress.js';
import { RetryingClient, type RetryingClientOptions } from '../../src/etcd/import/retrying-client.js';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { grpcMethods } from '../../src/etcd/wire/methods.js';
import { decodeMessage } from '../../src/etcd/wire/protobuf.js';
import { type ServedMember, servedMembers } from './served-members.js';

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const user = { name: 'root', password: 'example' };

/** A store with 100 keys at revision 2, and with `leases` leases. */
async function startSource(leases = 0): Promise<ServedMember> {
  const [source] = (await servedMembers('a1')).initialMembers;
  const success = Array.from({ length: 100 }, (_, i) => ({
    request_put: { key: bytes(`key/${i}`), value: Buffer.alloc(200) },
  }));
  await source.call('Txn', { success });
  await Promise.all(Array.from({ length: leases }, () => source.call('LeaseGrant', { TTL: 600 })));
  return source;
}

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** A TCP proxy that closes each connection after this many bytes of responses. */
function cuttingProxy({ etcd = '' }: ServedMember, maxBytes: number): Promise<string> {
  const forward = (client: Socket): void => {
    const server = connect(Number(new URL(etcd).port), '127.0.0.1').on('error', () => {});
    client.on('error', () => {}).on('close', () => server.destroy());
    client.pipe(server).on('data', (chunk: Buffer) => {
      if (server.bytesRead > maxBytes) client.destroy();
      else client.write(chunk);
    });
  };
  return listen(createServer(forward));
}

interface Intercepted {
  readonly name: string;
  readonly request: { readonly limit?: number; readonly password?: string };
  readonly token: unknown;
  readonly stream: ServerHttp2Stream;
  readonly reject: (status: number, message: string) => 'handled';
}

/** A gRPC proxy. `intercept` handles a call itself, or returns a response; by default, the source responds. */
function grpcProxy(source: ServedMember, intercept: (call: Intercepted) => unknown): Promise<string> {
  const handle = async (stream: ServerHttp2Stream, path: string, token: unknown): Promise<void> => {
    const {
      name = '',
      request: requestType = 'Empty',
      response: responseType = 'Empty',
    } = grpcMethods.get(path) ?? {};
    const chunks: Buffer[] = [];
    await once(
      stream.on('data', (chunk: Buffer) => chunks.push(chunk)),
      'end',
    );
    const request = decodeMessage(requestType, Buffer.concat(chunks).subarray(5), Infinity);
    const reject = (status: number, message: string): 'handled' => {
      stream.respond({ 'grpc-status': status, 'grpc-message': message }, { endStream: true });
      return 'handled';
    };
    const response =
      (await intercept({ name, request, token, stream, reject })) ??
      (await source.call(name, chunks).then(
        ([first]) => first,
        ({ message }: Error) => reject(Number.parseInt(message, 10), message.replace(/^\d+: /, '')),
      ));
    if (response === 'handled') return;
    stream.respond({}, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 }));
    stream.end(frameMessage(responseType, response));
  };
  return listen(
    createHttp2Server().on('stream', (stream, headers) => {
      // The client abandons its other calls when one fails.
      handle(
        stream.on('error', () => {}),
        headers[':path'] ?? '',
        headers['token'],
      ).catch(() => {});
    }),
  );
}

function startCopy(url: string, options: Partial<RetryingClientOptions> = {}) {
  const progress: EtcdImportProgress[] = [];
  const onProgress = (step: EtcdImportProgress): void => void progress.push(step);
  const client = new RetryingClient(url, {
    timeoutMs: 60_000,
    backoffMs: [1, 2, 3, 4],
    onProgress,
    ...options,
  });
  return {
    result: copyStore(client, 1e9, onProgress).finally(() => client.close()),
    steps: (type: EtcdImportProgress['type']) => progress.filter((step) => step.type === type),
  };
}

const isSecondPage = ({ request }: Intercepted): boolean => request.limit === 64;

describe('a lost connection', () => {
  it('is retried with smaller pages, however often it is lost', async () => {
    const { result, steps } = startCopy(await cuttingProxy(await startSource(3), 3000));
    expect((await result).summary).toMatchObject({ sourceRevision: 2, keys: 100, leases: 3 });
    expect(steps('retry').length).toBeGreaterThan(4);
    expect(steps('keys').at(-1)).toEqual({ type: 'keys', done: 100, total: 100, revision: 2 });
  });

  it('does not change the revision that is read', async () => {
    const source = await startSource();
    let isCut = false;
    const url = await grpcProxy(source, async (call) => {
      if (isCut || !isSecondPage(call)) return;
      isCut = true;
      await source.call('DeleteRange', { key: bytes('key/99') });
      call.stream.session?.destroy();
    });
    const { summary } = await startCopy(url).result;
    expect(summary).toMatchObject({ sourceRevision: 2, keys: 100, missedRevisions: 1 });
  });

  it('costs concurrent lease reads one retry, which starts with a linearizable read', async () => {
    const names: string[] = [];
    const url = await grpcProxy(await startSource(10), ({ name, stream }) => {
      if (names.push(name) === 3) stream.session?.destroy();
    });
    const { result, steps } = startCopy(url);
    expect((await result).summary).toMatchObject({ leases: 10 });
    expect(steps('retry')).toHaveLength(1);
    expect(names.slice(names.indexOf('Range', 1)).indexOf('LeaseTimeToLive')).toBe(1);
  });

  it('ends the import after the last backoff, without blaming the options', async () => {
    let isDown = false;
    const url = await grpcProxy(await startSource(), (call) => {
      isDown ||= isSecondPage(call);
      if (isDown) call.stream.session?.destroy();
    });
    const { result, steps } = startCopy(url);
    await expect(result).rejects.toMatchObject({
      code: 'etcd-unreachable',
      message: expect.stringMatching(/^lost the connection (?!.*TLS).*after 5 attempts/),
    });
    expect(steps('retry')).toMatchObject([1, 2, 3, 4].map((delayMs) => ({ delayMs })));
  });

  it.each([{ cluster_id: '7' }, { revision: 1 }])('fails if etcd comes back with %o', async (change) => {
    const source = await startSource();
    const [{ header }] = await source.call('Range', { key: bytes('k') });
    let isReplaced = false;
    const url = await grpcProxy(source, (call) => {
      if (isReplaced) return { header: { ...header, ...change } };
      isReplaced = isSecondPage(call);
      return isReplaced ? call.stream.session?.destroy() : undefined;
    });
    await expect(startCopy(url).result).rejects.toThrow('replaced or restored');
  });
});

it.each<[string, (call: Intercepted) => unknown]>([
  ['an election', ({ reject }) => reject(14, 'etcdserver: leader changed')],
  ['a gateway error', ({ stream }) => stream.respond({ ':status': 502 }, { endStream: true })],
  ['a reset stream', ({ stream }) => stream.close(2)],
])('survives %s in the first request', async (_, fail) => {
  let calls = 0;
  const url = await grpcProxy(await startSource(), (call) => {
    if (++calls > 1) return undefined;
    fail(call);
    return 'handled';
  });
  expect((await startCopy(url).result).summary.keys).toBe(100);
});

describe('a silent connection', () => {
  it('times out once if the server never starts HTTP/2', async () => {
    const { result, steps } = startCopy(await listen(createServer((socket) => socket.resume())), {
      timeoutMs: 50,
    });
    await expect(result).rejects.toThrow('no response within 0.05 s');
    expect(steps('retry')).toEqual([]);
  });

  it('is replaced, until the third timeout', async () => {
    const source = await startSource();
    // A request times out as soon as the proxy has swallowed it.
    let timeout = new AbortController();
    const spy = vi
      .spyOn(AbortSignal, 'timeout')
      .mockImplementation(() => (timeout = new AbortController()).signal);
    onTestFinished(() => spy.mockRestore());
    let isSilent = false;
    const url = await grpcProxy(source, (call) => {
      isSilent ||= isSecondPage(call);
      if (!isSilent) return undefined;
      timeout.abort();
      return 'handled';
    });
    await expect(startCopy(url).result).rejects.toThrow('no response within 60 s. Gave up after 3 attempts');
  });
});

describe('authentication', () => {
  /** Each token is valid for two requests. */
  async function authenticatingProxy(status: number, message: string): Promise<string> {
    let [issued, uses] = [0, 0];
    return grpcProxy(await startSource(), ({ name, request, token, reject }) => {
      if (name !== 'Authenticate')
        return token === `t${issued}` && ++uses <= 2 ? undefined : reject(status, message);
      if (request.password !== user.password) return reject(3, 'etcdserver: authentication failed');
      uses = 0;
      return { token: `t${++issued}` };
    });
  }

  it.each([
    [16, 'etcdserver: invalid auth token'],
    [3, 'etcdserver: revision of auth store is old'],
  ])('is repeated after status %i, "%s"', async (status, message) => {
    const { result } = startCopy(await authenticatingProxy(status, message), { user });
    expect((await result).summary.keys).toBe(100);
  });

  it.each([
    [{ ...user, password: 'wrong' }, 3, 'authentication failed'],
    [undefined, 3, 'user name is empty'],
    [user, 7, 'permission denied'],
  ])('fails without a retry for %o', async (given, status, message) => {
    const { result, steps } = startCopy(await authenticatingProxy(status, message), { user: given });
    await expect(result).rejects.toMatchObject({
      code: 'etcd-rejected',
      message: expect.stringContaining(message),
    });
    expect(steps('retry')).toEqual([]);
  });
});

it('does not retry a TLS mismatch or a closed port', async () => {
  const { etcd = '' } = await startSource();
  for (const url of [etcd.replace('http:', 'https:'), await freeAddress()]) {
    const { result, steps } = startCopy(url);
    await expect(result).rejects.toThrow('that the TLS options match');
    expect(steps('retry')).toEqual([]);
  }
});

it('copies keys and leases again after a compaction', async () => {
  const source = await startSource();
  await source.call('LeaseGrant', { ID: '1', TTL: 600 });
  let isCompacted = false;
  const url = await grpcProxy(source, async (call) => {
    if (isCompacted || !isSecondPage(call)) return;
    isCompacted = true;
    await source.call('LeaseRevoke', { ID: '1' });
    await source.call('LeaseGrant', { ID: '2', TTL: 300 });
    // Both keys are in the page that has already been read.
    await source.call('DeleteRange', { key: bytes('key/0') });
    await source.call('Put', { key: bytes('key/1'), lease: '2' });
    await source.call('Compact', { revision: 4 });
  });
  const { result, steps } = startCopy(url);
  const { machine, summary } = await result;
  expect(summary).toMatchObject({
    sourceRevision: 4,
    missedRevisions: 0,
    keys: 99,
    leases: 1,
    endedLeases: 0,
  });
  expect(machine.query({ type: 'grant', id: '2', keys: true })).toMatchObject({
    ttl: 300_000,
    keys: [bytes('key/1')],
  });
  expect(steps('restart')).toHaveLength(1);
});
