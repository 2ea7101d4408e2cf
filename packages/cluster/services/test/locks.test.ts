import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type Lock, type StoreClient, store } from '../src/index.js';
import { encodeEntry } from '../src/state/entry.js';
import {
  type MemoryService,
  memoryService,
  passing,
  passingUntil,
  storeClientOf,
  turn,
} from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Ends the session of a client, as a leader does that has not heard of it. */
function expire(service: MemoryService, session: number): void {
  const { activity = 0 } = service.machine.sessions.get(session) ?? {};
  service.machine.apply(1_000_000, encodeEntry({ type: 'expire', sessions: [{ session, activity }] }));
}

describe('a lock', () => {
  it('goes to those who wait in their order, one at a time, with tokens that grow', async () => {
    const questions: string[] = [];
    const service = memoryService(() => {
      const app = store();
      return {
        ...app,
        query(question) {
          questions.push(question.type);
          return app.query(question);
        },
      } satisfies ReturnType<typeof store>;
    });
    const client = storeClientOf(service);
    const first = await passing(client.lock('door'));
    const order: number[] = [];
    const waiting = [1, 2, 3].map(async (number) => {
      const lock = await client.lock('door');
      order.push(number);
      return lock;
    });
    await passingUntil(() => service.machine.sessions.size === 4);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    const holds = async (): Promise<boolean> =>
      (await passing(client.txn({ compare: [first.held], success: [{ type: 'put', key: 'a', value: '' }] })))
        .succeeded;
    expect(await holds()).toBe(true);
    questions.length = 0;
    await passing(first.release());
    const second = await passing(waiting[0] as (typeof waiting)[0]);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    expect(order).toEqual([1]);
    expect(questions).toEqual(['range']);
    expect(await holds()).toBe(false);
    expect(first.lost.aborted).toBe(false);
    await passing(second.release());
    const third = await passing(waiting[1] as (typeof waiting)[0]);
    await passing(third.release());
    const tokens = [first, second, third, await passing(waiting[2] as (typeof waiting)[0])].map(
      ({ token }) => token,
    );
    expect(tokens).toEqual(tokens.toSorted((one, other) => one - other));
    expect(new Set(tokens).size).toBe(4);
  });

  it('tells its holder when it is lost, and a waiter that no longer has a place', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const lock = await passing(client.lock('door', { ttl: 600 }));
    const [leaseOfHolder = 0] = service.machine.sessions.keys();
    const waiter = client.lock('door').catch((error: unknown) => error);
    await passingUntil(() => service.machine.sessions.size === 2);
    for (let turns = 0; turns < 20; turns += 1) await turn();
    const leaseOfWaiter = Math.max(...service.machine.sessions.keys());
    expire(service, leaseOfWaiter);
    expire(service, leaseOfHolder);
    expect(await passing(waiter)).toMatchObject({ code: 'lock-lost' });
    await passingUntil(() => lock.lost.aborted);
    expect(lock.lost.reason).toMatchObject({ code: 'lock-lost' });
  });

  it('is free when its holder closes the client', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const lock = await passing(client.lock('door', { ttl: 60_000 }));
    const next = storeClientOf(service).lock('door');
    await passing(client.close());
    expect(lock.lost.aborted).toBe(true);
    const begun = performance.now();
    await passing(next);
    expect(performance.now() - begun).toBeLessThan(1000);
  });

  it('is kept until the commands have run that its client leaves behind', async () => {
    const questions: string[] = [];
    const service = memoryService(() => {
      const app = store();
      const query: typeof app.query = (question) => {
        questions.push(question.type);
        return app.query(question);
      };
      return { ...app, query };
    });
    const client = storeClientOf(service);
    const lock = await passing(client.lock('door'));
    const next = client.lock('door').catch((error: unknown) => error);
    await settle();
    questions.length = 0;
    const begun = performance.now();
    service.before = ({ type }) => {
      if (type === 'run' && performance.now() < begun + 1000) throw new Error('nobody leads');
    };
    const answer = client.txn({ compare: [lock.held], success: [{ type: 'put', key: 'a', value: '' }] });
    await passing(client.close());
    expect((await answer).succeeded).toBe(true);
    // Who waited for the lock itself does not go on asking meanwhile.
    expect(questions).toEqual([]);
    expect(await next).toMatchObject({ message: expect.stringContaining('this client is closed') });
  });

  it('keeps the place of one who asks again because the first answer never came', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    service.after = (entry, outcome) => {
      if (entry.type !== 'run') return outcome;
      service.after = (_, later) => later;
      return new Promise(() => {});
    };
    const lock = await passing(client.lock('door'));
    expect(service.entries.filter(({ type }) => type === 'run')).toHaveLength(2);
    const { kvs } = await passing(client.range({ prefix: 'lock/' }));
    expect(kvs.map(({ createRevision }) => createRevision)).toEqual([lock.token]);
  });

  it('does not help a holder that was paused: what it protects knows the tokens', async () => {
    const page = readFileSync(new URL('../../../../docs/locks.md', import.meta.url), 'utf8');
    const code = /```js\n([^`]*export function protectedLines.*?)```/su.exec(page)?.[1] ?? '';
    const { protectedLines } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
    const service = memoryService(store);
    const paused = await passing(storeClientOf(service).lock('door'));
    const [lease = 0] = service.machine.sessions.keys();
    const { lines, write } = protectedLines();
    write(paused.token, 'first');
    expire(service, lease);
    const next = await passing(storeClientOf(service).lock('door'));
    write(next.token, 'second');
    expect(() => write(paused.token, 'late')).toThrow('the lock has a later holder');
    expect(lines).toEqual(['first', 'second']);
  });
});

/** Lets everything arrive that is on its way. */
async function settle(): Promise<void> {
  for (let turns = 0; turns < 30; turns += 1) await turn();
}

describe('the holder of a lock', () => {
  const taken: readonly (readonly [string, (other: StoreClient, lock: Lock) => Promise<unknown>])[] = [
    ['somebody deletes all keys', (other) => other.delete({ prefix: '' })],
    ['somebody breaks the lock', (other) => other.breakLock('door')],
    [
      'its key is another one by now',
      async (other, { held }) => {
        await other.delete(held.key);
        await other.put(held.key, '');
      },
    ],
  ];
  it.each(taken)('is told at once when %s', async (_, take) => {
    const service = memoryService(store);
    const lock = await passing(storeClientOf(service).lock('door', { ttl: 3_600_000 }));
    const other = storeClientOf(service);
    await passing(take(other, lock));
    await settle();
    expect(lock.lost.aborted).toBe(true);
    expect(lock.lost.reason).toMatchObject({
      code: 'lock-lost',
      message: expect.stringContaining('deleted'),
    });
    expect((await passing(other.txn({ compare: [lock.held] }))).succeeded).toBe(false);
  });

  it('is told when the store has forgotten that its key was deleted', async () => {
    const service = memoryService(store);
    const state = { isOpen: true };
    const dial: typeof service.dial = (address) =>
      state.isOpen ? service.dial(address) : Promise.reject(new Error('cut off'));
    const lock = await passing(storeClientOf({ ...service, dial }).lock('door', { ttl: 3_600_000 }));
    const other = storeClientOf(service);
    state.isOpen = false;
    service.cut();
    await passing(other.delete({ prefix: '' }));
    const { revision } = await passing(other.put('a', ''));
    await passing(other.compact(revision));
    expect(lock.lost.aborted).toBe(false);
    state.isOpen = true;
    await passingUntil(() => lock.lost.aborted);
  });

  it('keeps it when the store forgets old revisions, and when its key is written', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const lock = await passing(client.lock('door', { ttl: 3_600_000 }));
    const other = storeClientOf(service);
    await passing(other.put(lock.held.key, 'mine'));
    const { revision } = await passing(other.put('a', ''));
    await passing(other.compact(revision));
    service.cut();
    await settle();
    expect(lock.lost.aborted).toBe(false);
    // The key ends with its lease, as before.
    await passing(lock.release());
    expect(await passing(other.locks())).toEqual([]);
  });
});

describe('who does not want to wait for ever', () => {
  it('tries once, or for some time, and leaves the queue', async () => {
    const service = memoryService(store);
    const [ann, bob] = [storeClientOf(service), storeClientOf(service)];
    const lock = await passing(ann.tryLock('door'));
    expect(lock?.token).toBeGreaterThan(0);
    expect(await passing(bob.tryLock('door'))).toBeUndefined();
    const begun = performance.now();
    expect(await passing(bob.tryLock('door', { wait: 3000 }))).toBeUndefined();
    expect(performance.now() - begun).toBeGreaterThanOrEqual(3000);
    await expect(passing(bob.lock('door', { wait: 10 }))).rejects.toMatchObject({ code: 'lock-held' });
    await settle();
    expect(await passing(bob.locks())).toMatchObject([{ token: lock?.token, waiting: [] }]);
    const next = bob.tryLock('door', { wait: 60_000 });
    await passing(lock?.release() ?? Promise.reject(new Error('no lock')));
    expect((await passing(next))?.token).toBeGreaterThan(lock?.token ?? 0);
  });

  it('hears of its signal though the store is silent', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    service.after = () => new Promise(() => {});
    const begun = performance.now();
    const end = new AbortController();
    const given = client.lock('door', { signal: end.signal });
    await settle();
    end.abort(new Error('enough'));
    await expect(passing(given)).rejects.toThrow('enough');
    expect(performance.now() - begun).toBeLessThan(2000);
  });

  it.each([
    [{ tll: 5 }, 'lock does not know "tll"'],
    [{ wait: Number.NaN }, '"wait" of lock must be a number'],
    [{ holder: 7 }, '"holder" of lock must be a text'],
  ])('is refused with the options %j', async (options, problem) => {
    const client = storeClientOf(memoryService(store));
    await expect(client.lock('door', options as object)).rejects.toThrow(problem);
  });
});
