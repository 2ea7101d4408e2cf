import { queryObjects } from 'node:v8';
import { RuntimeError } from '@synod/runtime';
import { afterEach, expect, test, vi } from 'vitest';
import type { ClusterConnection } from '../src/client/cluster-connection.js';
import { waitUntilReachable } from '../src/client/connect.js';
import { backUp, connectStore, type ServiceClientOptions, store } from '../src/index.js';
import { createStoreClient, type StoreService } from '../src/store/client/connect.js';
import { clientOf, memoryService } from './memory-service.js';

afterEach(() => {
  vi.restoreAllMocks();
});

test('an open client keeps its process alive even without a connection, and a closed one does not', async () => {
  const spies = [vi.spyOn(globalThis, 'setTimeout'), vi.spyOn(globalThis, 'setInterval')];
  /** Counts the referenced timers that were started in this test. Vitest has timers of its own. */
  const timers = (): number =>
    spies
      .flatMap(({ mock }) => mock.results)
      .map(({ value }) => value as { hasRef(): boolean; readonly _destroyed: boolean })
      .filter((timer) => timer.hasRef() && !timer._destroyed).length;
  const service = memoryService(store);
  const client = clientOf(service);
  await client.openSession(60_000);
  service.dropConnections();
  expect(timers()).toBe(1);
  await client.close();
  expect(timers()).toBe(0);
});

test('released locks leak no abort signals', async () => {
  const service = memoryService(store);
  const [client, other] = [clientOf(service), clientOf(service)].map((serviceClient) =>
    createStoreClient(serviceClient as StoreService),
  );
  const hold = async (): Promise<void> => {
    const lock = await client?.lock('door');
    const next = other?.lock('door');
    await lock?.release();
    await (await next)?.release();
  };
  await hold();
  const signals = (): number => queryObjects(AbortSignal, { format: 'count' });
  const before = signals();
  for (let times = 0; times < 50; times += 1) await hold();
  // Each lock creates several signals. The margin allows for signals from other tests in this process.
  expect(signals()).toBeLessThan(before + 100);
  await Promise.all([client?.close(), other?.close()]);
});

test.each([
  [
    { timeuot: 5 },
    'unknown-option',
    'a client has no option "timeuot"; valid options: ttl, timeout, wait, cluster, connectTimeout, tls.',
  ],
  [{ timeout: '5' }, 'bad-option', '"timeout" for a client must be a number of milliseconds'],
])('rejects unknown or invalid options: %o', async (options, code, message) => {
  const expected = { code, message: expect.stringContaining(message) };
  await expect(connectStore(['127.0.0.1:1'], options as ServiceClientOptions)).rejects.toMatchObject(
    expected,
  );
  await expect(backUp(['127.0.0.1:1'], '/', options as object)).rejects.toMatchObject({ code });
});

test('a client with `wait` waits for members that are still starting', async () => {
  let attempts = 0;
  /** First the member is not listening, and then its bootstrap handshake is incomplete. */
  const members = {
    connection: async () => {
      attempts += 1;
      if (attempts < 3) throw new RuntimeError('cannot-connect', 'Connection refused.');
    },
    unavailableReason: () => (attempts < 5 ? 'a1 is still waiting for a3. Start a3.' : undefined),
  } as unknown as ClusterConnection;
  await expect(waitUntilReachable(members, 0)).rejects.toThrow('Connection refused');
  await waitUntilReachable(members, 60_000);
  expect(attempts).toBe(5);
  const refused = new RuntimeError('certificate', 'The certificate was rejected.');
  const connection = (): Promise<never> => Promise.reject(refused);
  await expect(waitUntilReachable({ ...members, connection }, 60_000)).rejects.toBe(refused);
});
