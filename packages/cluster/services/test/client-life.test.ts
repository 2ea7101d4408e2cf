import { queryObjects } from 'node:v8';
import { RuntimeError } from '@synod/runtime';
import { afterEach, expect, test, vi } from 'vitest';
import type { Members } from '../src/client/client-members.js';
import { untilUp } from '../src/client/connect-service.js';
import { type StoreService, storeOver } from '../src/client/store/connect-store.js';
import { backUp, connectStore, type ServiceClientOptions, store } from '../src/index.js';
import { clientOf, memoryService } from './memory-service.js';

afterEach(() => {
  vi.restoreAllMocks();
});

test('an open client keeps its process alive, also while it has no connection, and a closed one does not', async () => {
  const begun = [vi.spyOn(globalThis, 'setTimeout'), vi.spyOn(globalThis, 'setInterval')];
  /** Those that keep the process alive. The process has others, which come and go: Vitest's own. */
  const timers = (): number =>
    begun
      .flatMap(({ mock }) => mock.results)
      .map(({ value }) => value as NodeJS.Timeout & { readonly _destroyed: boolean })
      .filter((timer) => timer.hasRef() && !timer._destroyed).length;
  const service = memoryService(store);
  const client = clientOf(service);
  await client.openSession(60_000);
  service.cut();
  expect(timers()).toBe(1);
  await client.close();
  expect(timers()).toBe(0);
});

test('locks that are over leave nothing in memory', async () => {
  const service = memoryService(store);
  const [client, other] = [clientOf(service), clientOf(service)].map((one) => storeOver(one as StoreService));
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
  // Each lock has had several. Other tests in this process may have left some, or let go of them.
  expect(signals()).toBeLessThan(before + 100);
  await Promise.all([client?.close(), other?.close()]);
});

test.each([
  [
    { timeuot: 5 },
    'unknown-option',
    'a client does not know "timeuot": it takes ttl, timeout, wait, cluster, connectTimeout, tls.',
  ],
  [{ timeout: '5' }, 'bad-option', '"timeout" of a client must be a number of milliseconds'],
])('options that nobody reads are refused: %o', async (options, code, message) => {
  const expected = { code, message: expect.stringContaining(message) };
  await expect(connectStore(['127.0.0.1:1'], options as ServiceClientOptions)).rejects.toMatchObject(
    expected,
  );
  await expect(backUp(['127.0.0.1:1'], '/', options as object)).rejects.toMatchObject({ code });
});

test('a client waits for members that are not up yet, if it is told to', async () => {
  let tries = 0;
  /** First nobody listens, then a member has not met the others. */
  const members = {
    link: async () => {
      tries += 1;
      if (tries < 3) throw new RuntimeError('cannot-connect', 'Nobody listens.');
    },
    why: () => (tries < 5 ? 'a1 has not met a3 yet: start a3.' : undefined),
  } as unknown as Members;
  await expect(untilUp(members, 0)).rejects.toThrow('Nobody listens');
  await untilUp(members, 60_000);
  expect(tries).toBe(5);
  const refused = new RuntimeError('certificate', 'It is not accepted.');
  const link = (): Promise<never> => Promise.reject(refused);
  await expect(untilUp({ ...members, link }, 60_000)).rejects.toBe(refused);
});
