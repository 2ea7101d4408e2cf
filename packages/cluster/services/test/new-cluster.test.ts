import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { membersAt } from '../src/client/client-members.js';
import { serviceOver } from '../src/client/connect-service.js';
import { type StoreService, storeOver } from '../src/client/store/connect-store.js';
import { type StoreClient, store } from '../src/index.js';
import { type MemoryService, memoryService, passing, passingUntil } from './memory-service.js';

/** A store at one address, of which a backup can take the place. */
interface Place {
  readonly client: StoreClient;
  service: MemoryService;
  /** Begins a new cluster with nothing. */
  readonly restore: () => void;
}

function place(): Place {
  let begun = 0;
  const begin = (): MemoryService => {
    begun += 1;
    const service = memoryService(store);
    service.status = { identity: `cluster ${begun}` };
    return service;
  };
  const dial = (): ReturnType<MemoryService['dial']> => made.service.dial('a1');
  const service = serviceOver(membersAt(['a1'], dial), dial, { ttl: 10_000, timeout: 30_000 });
  const made: Place = {
    client: storeOver(service as StoreService),
    service: begin(),
    restore() {
      const old = made.service;
      made.service = begin();
      old.cut();
    },
  };
  return made;
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('where the members have begun a new cluster', () => {
  it('reads go on, and a client that has written nothing writes', async () => {
    const { client, restore } = place();
    expect(await passing(client.get('key'))).toBeUndefined();
    restore();
    expect(await passing(client.get('key'))).toBeUndefined();
    await passing(client.put('key', 'new'));
    expect(String((await passing(client.get('key')))?.value)).toBe('new');
  });

  it('one command says so and does nothing, and the next ones run', async () => {
    const { client, restore } = place();
    await passing(client.put('order', '7'));
    restore();
    // It may build on what is gone.
    await expect(passing(client.put('order/paid', 'yes'))).rejects.toMatchObject({ code: 'new-cluster' });
    expect((await passing(client.range({ prefix: '' }))).count).toBe(0);
    await passing(client.put('order', '7'));
    expect((await passing(client.range({ prefix: '' }))).count).toBe(1);
  });

  it('one command does so, too, if the only member that answers waits to be added to the new one', async () => {
    const made = place();
    await passing(made.client.put('order', '7'));
    made.restore();
    const begun = made.service.status;
    made.service.status = { role: 'follower', leader: undefined };
    const paid = made.client.put('order/paid', 'yes').catch((error: unknown) => error);
    await passing(new Promise((resolve) => void setTimeout(resolve, 3000)));
    made.service.status = begun;
    expect(await passing(paid)).toMatchObject({ code: 'new-cluster' });
    expect((await passing(made.client.range({ prefix: '' }))).count).toBe(0);
  });

  it('a command also says so after a lock, which is had by itself', async () => {
    const { client, restore } = place();
    await passing(client.put('order', '7'));
    restore();
    await passing(client.lock('door'));
    await expect(passing(client.put('order/paid', 'yes'))).rejects.toMatchObject({ code: 'new-cluster' });
  });

  it('nobody says of a command that it did not run if it may have', async () => {
    const { client, service, restore } = place();
    await passing(client.put('key', '1'));
    service.after = () => new Promise(() => {});
    const put = client.put('key', '2').catch((error: unknown) => error);
    while (service.entries.length < 3) await passing(Promise.resolve());
    restore();
    expect(await passing(put)).toMatchObject({
      code: 'outcome-unknown',
      message: expect.stringMatching(/look at the state\. a1 at a1 belongs to a new cluster by now, which/),
    });
  });

  it('a watch ends, and says how to go on', async () => {
    const { client, restore } = place();
    const watching = client.watch('key', { revision: 1 });
    await passing(client.put('key', 'old'));
    expect(await passing(watching.next())).toMatchObject({ done: false });
    const next = watching.next().catch((error: unknown) => error);
    restore();
    expect(await passing(next)).toMatchObject({
      code: 'new-cluster',
      message: expect.stringContaining('read the keys, and watch from the revision after that answer'),
    });
  });

  it('leases and locks have ended, and others can be had at once', async () => {
    const { client, restore } = place();
    const lease = await passing(client.lease(86_400_000));
    const lock = await passing(client.lock('door'));
    restore();
    const other = await passing(client.lease(1000));
    expect(lease.ended.reason).toMatchObject({ code: 'new-cluster' });
    expect(lock.lost.reason).toMatchObject({
      code: 'lock-lost',
      message: expect.stringContaining('new cluster'),
    });
    expect(other.ended.aborted).toBe(false);
  });

  it('who waits for a lock goes on waiting, and who follows an election goes on, too', async () => {
    const { client, restore } = place();
    await passing(client.lock('door'));
    const heard: (string | undefined)[] = [];
    void (async () => {
      for await (const leader of client.election('door').leaders()) heard.push(leader?.holder);
    })();
    const next = client.lock('door', { holder: 'next' });
    await passingUntil(() => heard.length === 1);
    restore();
    expect((await passing(next)).lost.aborted).toBe(false);
    await passingUntil(() => heard.at(-1) === 'next');
  });
});
