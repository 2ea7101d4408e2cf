import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { connectToCluster } from '../src/client/cluster-connection.js';
import { createServiceClient } from '../src/client/connect.js';
import { type StoreClient, store } from '../src/index.js';
import { createStoreClient, type StoreService } from '../src/store/client/connect.js';
import { type MemoryService, memoryService, runTimers, runTimersUntil } from './memory-service.js';

/** A store and its client. A restored cluster can replace the store at the same address. */
interface ReplaceableStore {
  readonly client: StoreClient;
  service: MemoryService;
  /** Replaces the store with a new, empty cluster. */
  readonly restore: () => void;
}

function replaceableStore(): ReplaceableStore {
  let clusterCount = 0;
  const startCluster = (): MemoryService => {
    clusterCount += 1;
    const service = memoryService(store);
    service.status = { identity: `cluster ${clusterCount}` };
    return service;
  };
  const dial = (): ReturnType<MemoryService['dial']> => fixture.service.dial('a1');
  const service = createServiceClient(connectToCluster(['a1'], dial), dial, { ttl: 10_000, timeout: 30_000 });
  const fixture: ReplaceableStore = {
    client: createStoreClient(service as StoreService),
    service: startCluster(),
    restore() {
      const old = fixture.service;
      fixture.service = startCluster();
      old.dropConnections();
    },
  };
  return fixture;
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('when a new cluster has replaced the old one', () => {
  it('reads continue, and a client that has not written before can write', async () => {
    const { client, restore } = replaceableStore();
    expect(await runTimers(client.get('key'))).toBeUndefined();
    restore();
    expect(await runTimers(client.get('key'))).toBeUndefined();
    await runTimers(client.put('key', 'new'));
    expect(String((await runTimers(client.get('key')))?.value)).toBe('new');
  });

  it('one command fails with new-cluster and has no effect, and later ones execute', async () => {
    const { client, restore } = replaceableStore();
    await runTimers(client.put('order', '7'));
    restore();
    // The command may depend on state that was lost.
    await expect(runTimers(client.put('order/paid', 'yes'))).rejects.toMatchObject({ code: 'new-cluster' });
    expect((await runTimers(client.range({ prefix: '' }))).count).toBe(0);
    await runTimers(client.put('order', '7'));
    expect((await runTimers(client.range({ prefix: '' }))).count).toBe(1);
  });

  it('one command also fails if the only reachable member is still waiting to join the new cluster', async () => {
    const fixture = replaceableStore();
    await runTimers(fixture.client.put('order', '7'));
    fixture.restore();
    const activeStatus = fixture.service.status;
    fixture.service.status = { role: 'follower', leader: undefined };
    const paid = fixture.client.put('order/paid', 'yes').catch((error: unknown) => error);
    await runTimers(new Promise((resolve) => void setTimeout(resolve, 3000)));
    fixture.service.status = activeStatus;
    expect(await runTimers(paid)).toMatchObject({ code: 'new-cluster' });
    expect((await runTimers(fixture.client.range({ prefix: '' }))).count).toBe(0);
  });

  it('the first command still fails if an earlier lock acquisition has retried automatically', async () => {
    const { client, restore } = replaceableStore();
    await runTimers(client.put('order', '7'));
    restore();
    await runTimers(client.lock('door'));
    await expect(runTimers(client.put('order/paid', 'yes'))).rejects.toMatchObject({ code: 'new-cluster' });
  });

  it('a command that may have executed is reported as outcome-unknown', async () => {
    const { client, service, restore } = replaceableStore();
    await runTimers(client.put('key', '1'));
    service.after = () => new Promise(() => {});
    const put = client.put('key', '2').catch((error: unknown) => error);
    while (service.entries.length < 3) await runTimers(Promise.resolve());
    restore();
    expect(await runTimers(put)).toMatchObject({
      code: 'outcome-unknown',
      message: expect.stringMatching(/Read the state .*\. a1 at a1 now belongs to a new cluster, created/),
    });
  });

  it('a watch fails, and says how to recover', async () => {
    const { client, restore } = replaceableStore();
    const watching = client.watch('key', { revision: 1 });
    await runTimers(client.put('key', 'old'));
    expect(await runTimers(watching.next())).toMatchObject({ done: false });
    const next = watching.next().catch((error: unknown) => error);
    restore();
    expect(await runTimers(next)).toMatchObject({
      code: 'new-cluster',
      message: expect.stringContaining('Read the keys again, then watch'),
    });
  });

  it('leases and locks end, and new ones are available immediately', async () => {
    const { client, restore } = replaceableStore();
    const lease = await runTimers(client.lease(86_400_000));
    const lock = await runTimers(client.lock('door'));
    restore();
    const other = await runTimers(client.lease(1000));
    expect(lease.ended.reason).toMatchObject({ code: 'new-cluster' });
    expect(lock.lost.reason).toMatchObject({
      code: 'lock-lost',
      message: expect.stringContaining('new cluster'),
    });
    expect(other.ended.aborted).toBe(false);
  });

  it('lock waiters keep waiting, and election observers keep observing', async () => {
    const { client, restore } = replaceableStore();
    await runTimers(client.lock('door'));
    const observed: (string | undefined)[] = [];
    void (async () => {
      for await (const leader of client.election('door').leaders()) observed.push(leader?.holder);
    })();
    const next = client.lock('door', { holder: 'next' });
    await runTimersUntil(() => observed.length === 1);
    restore();
    expect((await runTimers(next)).lost.aborted).toBe(false);
    await runTimersUntil(() => observed.at(-1) === 'next');
  });
});
