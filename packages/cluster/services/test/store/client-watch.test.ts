import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CompactedError, ServiceError, store, type WatchResponse } from '../../src/index.js';
import { type StoreService } from '../../src/store/client/connect.js';
import { watch } from '../../src/store/client/watch.js';
import { memoryService, runTimers, storeClientOf, turn } from '../memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  // The order matters: a spy restores the timer function that it replaced.
  vi.restoreAllMocks();
  vi.useRealTimers();
});

describe('a watch', () => {
  it('ends immediately when its signal is aborted, even if no member responds', async () => {
    const service = memoryService(store);
    service.status = { waitsFor: 'a2' };
    const controller = new AbortController();
    const pendingReads = [undefined, 1].map((revision) =>
      storeClientOf(service).watch('key', { revision, signal: controller.signal }).next(),
    );
    for (let turns = 0; turns < 5; turns += 1) await turn();
    controller.abort();
    // The fake timers are not advanced.
    for (const next of pendingReads) expect(await next).toEqual({ done: true, value: undefined });
  });

  it('has no gaps or duplicates when its connections are dropped', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const { revision } = await runTimers(client.put('k/first', ''));
    const seen: string[] = [];
    const watching = (async () => {
      for await (const { events } of client.watch({ prefix: 'k/' }, { revision: revision + 1 })) {
        seen.push(...events.map(({ kv }) => String(kv.value)));
        if (seen.length % 3 === 0) service.dropConnections();
        if (seen.length === 30) return;
      }
    })();
    const other = storeClientOf(service);
    const values = Array.from({ length: 30 }, (_, i) => `v${i}`);
    for (const value of values) await runTimers(other.put(`k/${value}`, value));
    await runTimers(watching);
    expect(seen).toEqual(values);
  });

  it('yields progress notifications on request, without duplicates', async () => {
    const change = { type: 'put', kv: {} };
    const replies = [5, 5, 7, 7, 9].map((revision, i) => ({ revision, events: i === 2 ? [change] : [] }));
    const service = {
      read: () => Promise.reject(new Error('unexpected read')),
      async *subscribe() {
        yield* replies;
      },
    } as unknown as StoreService;
    const collectRevisions = async (progress?: boolean): Promise<readonly (readonly [number, number])[]> => {
      const seen: [number, number][] = [];
      for await (const { revision, events } of watch(service, 'key', { revision: 1, progress }))
        seen.push([revision, events.length]);
      return seen;
    };
    expect(await collectRevisions()).toEqual([[7, 1]]);
    expect(await collectRevisions(true)).toEqual([
      [5, 0],
      [7, 1],
      [9, 0],
    ]);
  });

  it('says how to recover from a revision that is too large to send', async () => {
    const service = {
      async *subscribe() {
        yield { revision: 7, events: [] };
        throw new ServiceError('too-large', 'the result is 67888923 bytes, which exceeds the limit.');
      },
    } as unknown as StoreService;
    await expect(watch(service, 'key', { revision: 1 }).next()).rejects.toMatchObject({
      code: 'too-large',
      message: expect.stringMatching(/^a revision at or after 8 .*\. Read the keys again, then watch from/),
    });
  });

  it('leaves unread events in the store instead of buffering them', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service);
    const changes = client.watch('big', { revision: 1 });
    const first = changes.next();
    const value = Buffer.alloc(100_000);
    for (let i = 0; i < 40; i += 1) await runTimers(client.put('big', value));
    expect(service.sent).toBeLessThan(1_500_000);
    const all = [(await first).value as WatchResponse];
    while (all.length < 40) all.push((await runTimers(changes.next())).value as WatchResponse);
    expect(all.map(({ events: [event] }) => event?.kv.version)).toEqual(all.map((_, i) => i + 1));
  });

  it('fails if its revision is compacted, and reports the oldest available one', async () => {
    const client = storeClientOf(memoryService(store));
    for (const value of ['a', 'b', 'c']) await runTimers(client.put('key', value));
    await runTimers(client.compact(3));
    const error = await runTimers(client.watch('key', { revision: 2 }).next()).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).toBeInstanceOf(CompactedError);
    expect(error).toMatchObject({ code: 'compacted', oldest: 3 });
  });
});
