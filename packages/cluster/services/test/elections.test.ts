import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type LockPlace, store } from '../src/index.js';
import { memoryService, passing, passingUntil, storeClientOf, turn } from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Lets everything arrive that is on its way. */
async function settle(): Promise<void> {
  for (let turns = 0; turns < 30; turns += 1) await turn();
}

describe('a lock that others look at', () => {
  it('says who holds it and who waits, and is taken from the one that is meant', async () => {
    const service = memoryService(store);
    const [ann, bob] = [storeClientOf(service), storeClientOf(service)];
    const before = Date.now();
    const held = await passing(ann.lock('50 %/day', { holder: 'ann' }));
    const waiting = bob.lock('50 %/day', { holder: 'bob' });
    await passing(ann.lock('a'));
    await settle();
    // These are no locks; and a client of before says nothing of itself.
    for (const key of ['lock/a', 'lock/b%/1', 'lock/a/b/c']) await passing(ann.put(key, ''));
    await passing(ann.put('lock/old/7', ''));
    const all = await passing(bob.locks());
    expect(all.map(({ name, holder }) => [name, holder])).toEqual([
      ['50 %/day', 'ann'],
      ['a', expect.stringMatching(/^process \d+ on /)],
      ['old', ''],
    ]);
    const [one] = await passing(bob.locks('50 %/day'));
    expect(one).toMatchObject({ token: held.token, waiting: [{ holder: 'bob' }] });
    expect(Number(one?.since)).toBeGreaterThanOrEqual(before);
    expect(await passing(bob.breakLock('50 %/day', held.token + 1))).toBeUndefined();
    expect(await passing(bob.breakLock('50 %/day', held.token))).toMatchObject({ holder: 'ann' });
    expect((await passing(waiting)).token).toBe(one?.waiting[0]?.token);
    expect(held.lost.aborted).toBe(true);
  });

  it('says since when it is held, and not since when its holder has waited', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const now = vi.spyOn(Date, 'now').mockReturnValue(1000);
    const first = await passing(client.lock('door'));
    const next = client.lock('door');
    await settle();
    now.mockReturnValue(5000);
    await passing(first.release());
    await passing(next);
    await settle();
    expect((await passing(client.locks()))[0]?.since).toEqual(new Date(5000));
    now.mockRestore();
  });

  it('gives a new place to one whose place was deleted while it waited', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    await passing(client.lock('door'));
    const next = client.lock('door');
    await settle();
    await passing(storeClientOf(service).delete({ prefix: 'lock/' }));
    const { token, held } = await passing(next);
    expect((await passing(client.get(held.key as Uint8Array)))?.createRevision).toBe(token);
  });
});

describe('an election', () => {
  it('is followed from leader to leader', async () => {
    const service = memoryService(store);
    const [ann, bob] = [storeClientOf(service), storeClientOf(service)];
    const heard: (string | undefined)[] = [];
    const end = new AbortController();
    const following = (async () => {
      for await (const leader of bob.election('shop').leaders({ signal: end.signal }))
        heard.push(leader?.holder);
    })();
    await passingUntil(() => heard.length === 1);
    const first = await passing(ann.election('shop').campaign('10.0.0.1:80'));
    const next = bob.election('shop').campaign('10.0.0.2:80');
    await settle();
    const leader: LockPlace | undefined = await passing(bob.election('shop').leader());
    expect(leader).toMatchObject({ token: first.token, holder: '10.0.0.1:80' });
    await passing(first.release());
    await passing((await passing(next)).release());
    await passingUntil(() => heard.length === 4);
    expect(heard).toEqual([undefined, '10.0.0.1:80', '10.0.0.2:80', undefined]);
    expect(await passing(ann.election('shop').leader())).toBeUndefined();
    end.abort();
    await passing(following);
  });

  it('refuses options that it does not know', async () => {
    const shop = storeClientOf(memoryService(store)).election('shop');
    await expect(shop.campaign('a', { holder: 'b' } as object)).rejects.toThrow(
      'campaign does not know "holder"',
    );
    expect(() => shop.leaders({ singal: 1 } as object)).toThrow('leaders does not know "singal"');
  });
});
