import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { store } from '../src/index.js';
import type { LockEntry } from '../src/store/client/lock-queue.js';
import { memoryService, runTimers, runTimersUntil, storeClientOf, turn } from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Delivers all messages in flight. */
async function settle(): Promise<void> {
  for (let turns = 0; turns < 30; turns += 1) await turn();
}

describe('inspecting locks', () => {
  it('lists the holder and the waiters, and breaks the lock only for the given token', async () => {
    const service = memoryService(store);
    const [ann, bob] = [storeClientOf(service), storeClientOf(service)];
    const before = Date.now();
    const held = await runTimers(ann.lock('50 %/day', { holder: 'ann' }));
    const waiting = bob.lock('50 %/day', { holder: 'bob' });
    await runTimers(ann.lock('a'));
    await settle();
    // The first three keys are not locks. The fourth is a lock from an earlier client version, with no holder name.
    for (const key of ['lock/a', 'lock/b%/1', 'lock/a/b/c']) await runTimers(ann.put(key, ''));
    await runTimers(ann.put('lock/old/7', ''));
    const all = await runTimers(bob.locks());
    expect(all.map(({ name, holder }) => [name, holder])).toEqual([
      ['50 %/day', 'ann'],
      ['a', expect.stringMatching(/^process \d+ on /)],
      ['old', ''],
    ]);
    const [lockState] = await runTimers(bob.locks('50 %/day'));
    expect(lockState).toMatchObject({ token: held.token, waiting: [{ holder: 'bob' }] });
    expect(Number(lockState?.since)).toBeGreaterThanOrEqual(before);
    expect(await runTimers(bob.breakLock('50 %/day', held.token + 1))).toBeUndefined();
    expect(await runTimers(bob.breakLock('50 %/day', held.token))).toMatchObject({ holder: 'ann' });
    expect((await runTimers(waiting)).token).toBe(lockState?.waiting[0]?.token);
    expect(held.lost.aborted).toBe(true);
  });

  it('reports when the lock was acquired, not when its holder started to wait', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const now = vi.spyOn(Date, 'now').mockReturnValue(1000);
    const first = await runTimers(client.lock('door'));
    const next = client.lock('door');
    await settle();
    now.mockReturnValue(5000);
    await runTimers(first.release());
    await runTimers(next);
    await settle();
    expect((await runTimers(client.locks()))[0]?.since).toEqual(new Date(5000));
    now.mockRestore();
  });

  it('requeues a waiter whose key was deleted', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    await runTimers(client.lock('door'));
    const next = client.lock('door');
    await settle();
    await runTimers(storeClientOf(service).delete({ prefix: 'lock/' }));
    const { token, held } = await runTimers(next);
    expect((await runTimers(client.get(held.key as Uint8Array)))?.createRevision).toBe(token);
  });
});

describe('an election', () => {
  it('reports each leader in turn', async () => {
    const service = memoryService(store);
    const [ann, bob] = [storeClientOf(service), storeClientOf(service)];
    const observed: (string | undefined)[] = [];
    const end = new AbortController();
    const observing = (async () => {
      for await (const leader of bob.election('shop').leaders({ signal: end.signal }))
        observed.push(leader?.holder);
    })();
    await runTimersUntil(() => observed.length === 1);
    const first = await runTimers(ann.election('shop').campaign('10.0.0.1:80'));
    const next = bob.election('shop').campaign('10.0.0.2:80');
    await settle();
    const leader: LockEntry | undefined = await runTimers(bob.election('shop').leader());
    expect(leader).toMatchObject({ token: first.token, holder: '10.0.0.1:80' });
    await runTimers(first.release());
    await runTimers((await runTimers(next)).release());
    await runTimersUntil(() => observed.length === 4);
    expect(observed).toEqual([undefined, '10.0.0.1:80', '10.0.0.2:80', undefined]);
    expect(await runTimers(ann.election('shop').leader())).toBeUndefined();
    end.abort();
    await runTimers(observing);
  });

  it('rejects unknown options', async () => {
    const shop = storeClientOf(memoryService(store)).election('shop');
    await expect(shop.campaign('a', { holder: 'b' } as object)).rejects.toThrow(
      'campaign has no option "holder"',
    );
    expect(() => shop.leaders({ singal: 1 } as object)).toThrow('leaders has no option "singal"');
  });
});
