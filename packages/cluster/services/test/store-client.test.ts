import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type StoreService } from '../src/client/store/connect-store.js';
import { watch } from '../src/client/store/watch-keys.js';
import { type Changes, CompactedError, ServiceError, store } from '../src/index.js';
import { memoryService, passing, storeClientOf, turn } from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  // In this order: what a spy puts back is the time that it found.
  vi.restoreAllMocks();
  vi.useRealTimers();
});

describe('a watch', () => {
  it('ends at once when its signal says so, also where nobody answers', async () => {
    const service = memoryService(store);
    service.status = { waitsFor: 'a2' };
    const end = new AbortController();
    const nexts = [undefined, 1].map((revision) =>
      storeClientOf(service).watch('key', { revision, signal: end.signal }).next(),
    );
    for (let turns = 0; turns < 5; turns += 1) await turn();
    end.abort();
    // No time passes.
    for (const next of nexts) expect(await next).toEqual({ done: true, value: undefined });
  });

  it('misses and repeats nothing when its connections are cut', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const { revision } = await passing(client.put('k/first', ''));
    const seen: string[] = [];
    const watching = (async () => {
      for await (const { events } of client.watch({ prefix: 'k/' }, { revision: revision + 1 })) {
        seen.push(...events.map(({ kv }) => String(kv.value)));
        if (seen.length % 3 === 0) service.cut();
        if (seen.length === 30) return;
      }
    })();
    const other = storeClientOf(service);
    const values = Array.from({ length: 30 }, (_, at) => `v${at}`);
    for (const value of values) await passing(other.put(`k/${value}`, value));
    await passing(watching);
    expect(seen).toEqual(values);
  });

  it('says how far it is to those who ask for that, and nothing twice', async () => {
    const change = { type: 'put', kv: {} };
    const replies = [5, 5, 7, 7, 9].map((revision, at) => ({ revision, events: at === 2 ? [change] : [] }));
    const service = {
      read: () => Promise.reject(new Error('nobody asks')),
      async *follow() {
        yield* replies;
      },
    } as unknown as StoreService;
    const seenWith = async (progress?: boolean): Promise<readonly (readonly [number, number])[]> => {
      const seen: [number, number][] = [];
      for await (const { revision, events } of watch(service, 'key', { revision: 1, progress }))
        seen.push([revision, events.length]);
      return seen;
    };
    expect(await seenWith()).toEqual([[7, 1]]);
    expect(await seenWith(true)).toEqual([
      [5, 0],
      [7, 1],
      [9, 0],
    ]);
  });

  it('says how to go on after a revision that is too large for it', async () => {
    const service = {
      async *follow() {
        yield { revision: 7, events: [] };
        throw new ServiceError('too-large', 'the answer has 67888923 bytes: ask for less at a time.');
      },
    } as unknown as StoreService;
    await expect(watch(service, 'key', { revision: 1 }).next()).rejects.toMatchObject({
      code: 'too-large',
      message: expect.stringMatching(/^one revision from 8 on .*: read the keys, and watch from/),
    });
  });

  it('leaves in the store what its client does not read', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const changes = client.watch('big', { revision: 1 });
    const first = changes.next();
    const value = Buffer.alloc(100_000);
    for (let at = 0; at < 40; at += 1) await passing(client.put('big', value));
    expect(service.sent).toBeLessThan(1_500_000);
    const all = [(await first).value as Changes];
    while (all.length < 40) all.push((await passing(changes.next())).value as Changes);
    expect(all.map(({ events: [event] }) => event?.kv.version)).toEqual(all.map((_, at) => at + 1));
  });

  it('ends where changes are forgotten, and names the oldest revision', async () => {
    const client = storeClientOf(memoryService(store));
    for (const value of ['a', 'b', 'c']) await passing(client.put('key', value));
    await passing(client.compact(3));
    const error = await passing(client.watch('key', { revision: 2 }).next()).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).toBeInstanceOf(CompactedError);
    expect(error).toMatchObject({ code: 'compacted', oldest: 3 });
  });
});
