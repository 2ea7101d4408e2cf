import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type Lock, type StoreClient, store } from '../src/index.js';
import { encodeEntry } from '../src/protocol/entry.js';
import {
  type MemoryService,
  memoryService,
  runTimers,
  runTimersUntil,
  storeClientOf,
  turn,
} from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Expires a session, as the leader does when its keep-alives stop. */
function expire(service: MemoryService, session: number): void {
  const { activity = 0 } = service.machine.sessions.get(session) ?? {};
  service.machine.apply(1_000_000, encodeEntry({ type: 'expire', sessions: [{ session, activity }] }));
}

describe('a lock', () => {
  it('is granted to one waiter at a time, in order, with increasing tokens', async () => {
    const queries: string[] = [];
    const service = memoryService(() => {
      const app = store();
      return {
        ...app,
        query(request) {
          queries.push(request.type);
          return app.query(request);
        },
      } satisfies ReturnType<typeof store>;
    });
    const client = storeClientOf(service);
    const first = await runTimers(client.lock('door'));
    const order: number[] = [];
    const waiting = [1, 2, 3].map(async (number) => {
      const lock = await client.lock('door');
      order.push(number);
      return lock;
    });
    await runTimersUntil(() => service.machine.sessions.size === 4);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    const holds = async (): Promise<boolean> =>
      (
        await runTimers(
          client.txn({ compare: [first.held], success: [{ type: 'put', key: 'a', value: '' }] }),
        )
      ).succeeded;
    expect(await holds()).toBe(true);
    queries.length = 0;
    await runTimers(first.release());
    const second = await runTimers(waiting[0] as (typeof waiting)[0]);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    expect(order).toEqual([1]);
    expect(queries).toEqual(['range']);
    expect(await holds()).toBe(false);
    expect(first.lost.aborted).toBe(false);
    await runTimers(second.release());
    const third = await runTimers(waiting[1] as (typeof waiting)[0]);
    await runTimers(third.release());
    const tokens = [first, second, third, await runTimers(waiting[2] as (typeof waiting)[0])].map(
      ({ token }) => token,
    );
    expect(tokens).toEqual(tokens.toSorted((one, other) => one - other));
    expect(new Set(tokens).size).toBe(4);
  });

  it('notifies its holder and its waiters when their leases expire', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const lock = await runTimers(client.lock('door', { ttl: 600 }));
    const [leaseOfHolder = 0] = service.machine.sessions.keys();
    const waiter = client.lock('door').catch((error: unknown) => error);
    await runTimersUntil(() => service.machine.sessions.size === 2);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    const leaseOfWaiter = Math.max(...service.machine.sessions.keys());
    expire(service, leaseOfWaiter);
    expire(service, leaseOfHolder);
    expect(await runTimers(waiter)).toMatchObject({ code: 'lock-lost' });
    await runTimersUntil(() => lock.lost.aborted);
    expect(lock.lost.reason).toMatchObject({ code: 'lock-lost' });
  });

  it('is released when its holder closes the client', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const lock = await runTimers(client.lock('door', { ttl: 60_000 }));
    const next = storeClientOf(service).lock('door');
    await runTimers(client.close());
    expect(lock.lost.aborted).toBe(true);
    const startedAt = performance.now();
    await runTimers(next);
    expect(performance.now() - startedAt).toBeLessThan(1000);
  });

  it('is held until the pending commands of a closing client have executed', async () => {
    const queries: string[] = [];
    const service = memoryService(() => {
      const app = store();
      const query: typeof app.query = (request) => {
        queries.push(request.type);
        return app.query(request);
      };
      return { ...app, query };
    });
    const client = storeClientOf(service);
    const lock = await runTimers(client.lock('door'));
    const next = client.lock('door').catch((error: unknown) => error);
    await settle();
    queries.length = 0;
    const startedAt = performance.now();
    service.before = ({ type }) => {
      if (type === 'run' && performance.now() < startedAt + 1000) throw new Error('no leader');
    };
    const pending = client.txn({ compare: [lock.held], success: [{ type: 'put', key: 'a', value: '' }] });
    await runTimers(client.close());
    expect((await pending).succeeded).toBe(true);
    // The client's own waiter does not keep querying meanwhile.
    expect(queries).toEqual([]);
    expect(await next).toMatchObject({ message: expect.stringContaining('the client is closed') });
  });

  it('keeps the position of a waiter that retries after a lost response', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    service.after = (entry, outcome) => {
      if (entry.type !== 'run') return outcome;
      service.after = (_, later) => later;
      return new Promise(() => {});
    };
    const lock = await runTimers(client.lock('door'));
    expect(service.entries.filter(({ type }) => type === 'run')).toHaveLength(2);
    const { kvs } = await runTimers(client.range({ prefix: 'lock/' }));
    expect(kvs.map(({ createRevision }) => createRevision)).toEqual([lock.token]);
  });

  it('does not stop a paused holder, which the resource must reject by its fencing token', async () => {
    const page = readFileSync(new URL('../../../../docs/store/client.md', import.meta.url), 'utf8');
    const code = /```js\n([^`]*export function fencedResource.*?)```/su.exec(page)?.[1] ?? '';
    const { fencedResource } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
    const service = memoryService(store);
    const paused = await runTimers(storeClientOf(service).lock('door'));
    const [lease = 0] = service.machine.sessions.keys();
    const { lines, write } = fencedResource();
    write(paused.token, 'first');
    expire(service, lease);
    const next = await runTimers(storeClientOf(service).lock('door'));
    write(next.token, 'second');
    expect(() => write(paused.token, 'late')).toThrow('stale fencing token');
    expect(lines).toEqual(['first', 'second']);
  });
});

/** Delivers all messages in flight. */
async function settle(): Promise<void> {
  for (let turns = 0; turns < 30; turns += 1) await turn();
}

describe('the holder of a lock', () => {
  const takeovers: readonly (readonly [string, (other: StoreClient, lock: Lock) => Promise<unknown>])[] = [
    ['another client deletes all keys', (other) => other.delete({ prefix: '' })],
    ['another client breaks the lock', (other) => other.breakLock('door')],
    [
      'its key is deleted and recreated',
      async (other, { held }) => {
        await other.delete(held.key);
        await other.put(held.key, '');
      },
    ],
  ];
  it.each(takeovers)('is notified immediately when %s', async (_, takeOver) => {
    const service = memoryService(store);
    const lock = await runTimers(storeClientOf(service).lock('door', { ttl: 3_600_000 }));
    const other = storeClientOf(service);
    await runTimers(takeOver(other, lock));
    await settle();
    expect(lock.lost.aborted).toBe(true);
    expect(lock.lost.reason).toMatchObject({
      code: 'lock-lost',
      message: expect.stringContaining('deleted'),
    });
    expect((await runTimers(other.txn({ compare: [lock.held] }))).succeeded).toBe(false);
  });

  it('is notified although the deletion of its key was compacted', async () => {
    const service = memoryService(store);
    const network = { isOpen: true };
    const dial: typeof service.dial = (address) =>
      network.isOpen ? service.dial(address) : Promise.reject(new Error('cut off'));
    const lock = await runTimers(storeClientOf({ ...service, dial }).lock('door', { ttl: 3_600_000 }));
    const other = storeClientOf(service);
    network.isOpen = false;
    service.dropConnections();
    await runTimers(other.delete({ prefix: '' }));
    const { revision } = await runTimers(other.put('a', ''));
    await runTimers(other.compact(revision));
    expect(lock.lost.aborted).toBe(false);
    network.isOpen = true;
    await runTimersUntil(() => lock.lost.aborted);
  });

  it('keeps the lock across a compaction and an overwrite of its key', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const lock = await runTimers(client.lock('door', { ttl: 3_600_000 }));
    const other = storeClientOf(service);
    await runTimers(other.put(lock.held.key, 'mine'));
    const { revision } = await runTimers(other.put('a', ''));
    await runTimers(other.compact(revision));
    service.dropConnections();
    await settle();
    expect(lock.lost.aborted).toBe(false);
    // The key is attached to its lease again.
    await runTimers(lock.release());
    expect(await runTimers(other.locks())).toEqual([]);
  });
});

describe('a bounded wait for a lock', () => {
  it('gives up immediately or after the timeout, and leaves the queue', async () => {
    const service = memoryService(store);
    const [ann, bob] = [storeClientOf(service), storeClientOf(service)];
    const lock = await runTimers(ann.tryLock('door'));
    expect(lock?.token).toBeGreaterThan(0);
    expect(await runTimers(bob.tryLock('door'))).toBeUndefined();
    const startedAt = performance.now();
    expect(await runTimers(bob.tryLock('door', { wait: 3000 }))).toBeUndefined();
    expect(performance.now() - startedAt).toBeGreaterThanOrEqual(3000);
    await expect(runTimers(bob.lock('door', { wait: 10 }))).rejects.toMatchObject({ code: 'lock-held' });
    await settle();
    expect(await runTimers(bob.locks())).toMatchObject([{ token: lock?.token, waiting: [] }]);
    const next = bob.tryLock('door', { wait: 60_000 });
    await runTimers(lock?.release() ?? Promise.reject(new Error('no lock')));
    expect((await runTimers(next))?.token).toBeGreaterThan(lock?.token ?? 0);
  });

  it('is cancelled by its signal even if the store does not respond', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    service.after = () => new Promise(() => {});
    const startedAt = performance.now();
    const end = new AbortController();
    const acquiring = client.lock('door', { signal: end.signal });
    await settle();
    end.abort(new Error('enough'));
    await expect(runTimers(acquiring)).rejects.toThrow('enough');
    expect(performance.now() - startedAt).toBeLessThan(2000);
  });

  it.each([
    [{ tll: 5 }, 'lock has no option "tll"'],
    [{ wait: Number.NaN }, '"wait" for lock must be a non-negative number'],
    [{ holder: 7 }, '"holder" for lock must be a string'],
  ])('rejects the options %j', async (options, problem) => {
    const client = storeClientOf(memoryService(store));
    await expect(client.lock('door', options as object)).rejects.toThrow(problem);
  });
});
