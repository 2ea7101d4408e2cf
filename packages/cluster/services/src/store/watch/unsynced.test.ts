import { expect, test, vi } from 'vitest';
import { decodeData, encodeData } from '../../protocol/data.js';
import { encodedResults } from '../../protocol/results.js';
import type { RangeReply, StoreCommand, StoreQuery, StoreReply, StoreSize, WatchReply } from '../commands.js';
import { store } from '../state-machine.js';

const bytes = (text: string): Buffer => Buffer.from(text);
const context = { index: 1, session: 7, isOpen: () => true };
const jobs = { key: bytes('job/'), rangeEnd: bytes('job0') };
const count = 1500;
const keys = Array.from({ length: count }, (_, i) => `job/${String(i).padStart(4, '0')}`);

/** A store with many keys, two thirds of which belong to a lease. */
function createFilledStore(): {
  readonly kvStore: ReturnType<typeof store>;
  readonly run: (command: StoreCommand) => void;
} {
  const kvStore = store();
  const run = (command: StoreCommand): void => void kvStore.apply(command, context);
  for (const [i, key] of keys.entries())
    run({ type: 'put', key: bytes(key), value: bytes('v'), lease: i % 3 === 0 ? 0 : 7 });
  return { kvStore, run };
}

const putOther = (value: string): StoreCommand => ({ type: 'put', key: bytes('other'), value: bytes(value) });

/** The timeout is generous, for overloaded machines. */
const eventually = (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 50_000 });

/** Records each revision that a watcher receives, with the number of events and the first and last of them. */
function recorder(): { readonly received: unknown[]; readonly send: (reply: StoreReply) => boolean } {
  const received: unknown[] = [];
  return {
    received,
    send(reply) {
      const { revision, events } = reply as WatchReply;
      if (events.length === 0) return true;
      const texts = events.map(({ type, kv, prevKv }) => [type, kv.key, prevKv?.value].map(String).join(' '));
      received.push([revision - count - 1, texts.length, texts[0], texts.at(-1)]);
      // The encoding must be the same as for a small revision.
      const encoded = encodedResults.get(reply);
      const plain = encodeData({ answer: { revision, events } });
      if (encoded && Buffer.compare(encodeData(decodeData(encoded)), plain) !== 0)
        received.push('encoded differently');
      return true;
    },
  };
}

const watch = (range: object, prevKv = false): StoreQuery =>
  ({ type: 'watch', ...range, prevKv }) as StoreQuery;

test('later commands do not wait until a large revision is delivered', async () => {
  const { kvStore, run } = createFilledStore();
  const [all, jobsWatcher, keyWatcher] = [recorder(), recorder(), recorder()];
  kvStore.subscribe?.(watch({ key: bytes('a'), rangeEnd: bytes('z') }), all.send);
  kvStore.subscribe?.(watch(jobs, true), jobsWatcher.send);
  kvStore.subscribe?.(watch({ key: bytes('job/0007') }, true), keyWatcher.send);
  const overwrite = { type: 'put', key: bytes('job/0007'), value: bytes('w') } as const;
  run({ type: 'txn', compare: [], success: [{ type: 'delete', ...jobs }] });
  for (const command of [putOther('x'), overwrite, putOther('y')]) run(command);
  expect([all.received, jobsWatcher.received]).toEqual([[], []]);
  await eventually(() => expect(all.received).toHaveLength(4));
  expect(all.received).toEqual([
    [1, count, 'delete job/0000 undefined', 'delete job/1499 undefined'],
    [2, 1, 'put other undefined', 'put other undefined'],
    [3, 1, 'put job/0007 undefined', 'put job/0007 undefined'],
    [4, 1, 'put other undefined', 'put other undefined'],
  ]);
  await eventually(() => expect(jobsWatcher.received).toHaveLength(2));
  expect(jobsWatcher.received).toEqual([
    [1, count, 'delete job/0000 v', 'delete job/1499 v'],
    [3, 1, 'put job/0007 undefined', 'put job/0007 undefined'],
  ]);
  const [deleted, written] = ['delete job/0007 v', 'put job/0007 undefined'];
  expect(keyWatcher.received).toEqual([
    [1, 1, deleted, deleted],
    [3, 1, written, written],
  ]);
  // The watchers are synced again.
  run(putOther('z'));
  expect(all.received).toHaveLength(5);
});

test('many single-key watchers receive the deletion and later changes, once and in order', async () => {
  const { kvStore, run } = createFilledStore();
  const received = new Map<string, string[]>(keys.map((key) => [key, []]));
  for (const [key, events] of received)
    kvStore.subscribe?.(watch({ key: bytes(key) }), (reply) => {
      for (const { type, kv } of (reply as WatchReply).events) events.push(`${type} ${String(kv.value)}`);
      return true;
    });
  run({ type: 'delete', ...jobs });
  for (const value of ['x', 'y']) run({ type: 'put', key: bytes('job/1499'), value: bytes(value) });
  expect(received.get('job/1499')).toEqual([]);
  await eventually(() => expect(received.get('job/1499')).toEqual(['delete ', 'put x', 'put y']));
  expect([...received.values()].filter(({ length }) => length !== 1)).toHaveLength(1);
  run({ type: 'put', key: bytes('job/1499'), value: bytes('z') });
  expect(received.get('job/1499')?.at(-1)).toBe('put z');
});

test('when a lease ends, all its keys are deleted in one revision, and no others', async () => {
  const { kvStore, run } = createFilledStore();
  run({ type: 'delete', key: bytes('job/0001') });
  const { received, send } = recorder();
  kvStore.subscribe?.(watch(jobs), send);
  kvStore.ended?.(7, 2);
  const left = kvStore.query({ type: 'range', ...jobs, countOnly: true });
  expect(left).toMatchObject({ count: count / 3, revision: count + 3 });
  expect(kvStore.query({ type: 'lease', lease: 7 })).toMatchObject({ keys: [] });
  const before = kvStore.query({ type: 'range', ...jobs, revision: count + 2, limit: 3 });
  expect((before as RangeReply).kvs.map(({ key }) => String(key))).toEqual([
    'job/0000',
    'job/0002',
    'job/0003',
  ]);
  await eventually(() => expect(received).toHaveLength(1));
  const [first, last] = ['delete job/0002 undefined', 'delete job/1499 undefined'];
  expect(received).toEqual([[2, (2 * count) / 3 - 1, first, last]]);
});

test('a cancelled watcher receives nothing more, and one that misses compacted changes resubscribes', async () => {
  const { kvStore, run } = createFilledStore();
  const [cancelled, lagging] = [recorder(), recorder()];
  const end = vi.fn<() => void>();
  const cancel = kvStore.subscribe?.(watch(jobs), cancelled.send);
  kvStore.subscribe?.(watch(jobs), lagging.send, end);
  run({ type: 'delete', ...jobs });
  cancel?.();
  for (const value of ['x', 'y', 'z']) run(putOther(value));
  run({ type: 'compact', revision: count + 5 });
  await eventually(() => expect(end).toHaveBeenCalledOnce());
  expect([cancelled.received, lagging.received.length]).toEqual([[], 1]);
});

test('all watchers receive a large revision, even if it is compacted immediately', async () => {
  const { kvStore, run } = createFilledStore();
  run({ type: 'quota', history: 100_000 });
  const all = ['x', 'y', 'z'].map((end) => {
    const watcher = { ...recorder(), end: vi.fn<() => void>() };
    kvStore.subscribe?.(watch({ key: bytes('a'), rangeEnd: bytes(end) }), watcher.send, watcher.end);
    return watcher;
  });
  run({ type: 'delete', ...jobs });
  run(putOther('x'));
  const { compacted } = kvStore.query({ type: 'status' }) as StoreSize;
  expect(compacted).toBe(count + 3);
  await eventually(() => expect(all.map(({ received }) => received.length)).toEqual([2, 2, 2]));
  for (const { end } of all) expect(end).not.toHaveBeenCalled();
});

test('a watcher of an unchanged key is synced immediately, however much else has changed', () => {
  const { kvStore, run } = createFilledStore();
  run({ type: 'delete', key: bytes('job/0001') });
  const from = count + 3;
  for (let i = 0; i < count; i += 1) run(putOther(String(i)));
  for (const key of ['job/0000', 'job/0001', 'none']) {
    const send = vi.fn<() => boolean>().mockReturnValue(true);
    kvStore.subscribe?.(watch({ key: bytes(key), revision: from }), send);
    expect(send).toHaveBeenCalledExactlyOnceWith({ revision: from + count - 1, events: [] });
  }
});

test('a watcher receives the old keys and values, even after their memory has been reused', async () => {
  const { kvStore, run } = createFilledStore();
  const { received, send } = recorder();
  const end = vi.fn<() => void>();
  kvStore.subscribe?.(watch(jobs, true), send, end);
  run({ type: 'delete', ...jobs });
  for (const value of ['x', 'y']) run(putOther(value));
  run({ type: 'compact', revision: count + 4 });
  for (let i = 0; i < 100; i += 1) run({ type: 'put', key: bytes(`new/${i + 1000}`), value: bytes('n') });
  await eventually(() => expect(end).toHaveBeenCalledOnce());
  expect(received).toEqual([[1, count, 'delete job/0000 v', 'delete job/1499 v']]);
});

test('a revision with few events but large values is delivered incrementally', async () => {
  const kvStore = store();
  const run = (command: StoreCommand): void => void kvStore.apply(command, context);
  const value = Buffer.alloc(1_000_000, 'v');
  for (let i = 0; i < 8; i += 1) run({ type: 'put', key: bytes(`job/${i}`), value });
  const lengths: unknown[] = [];
  kvStore.subscribe?.(watch(jobs, true), (reply) => {
    for (const { prevKv } of (reply as WatchReply).events) lengths.push(prevKv?.value.length);
    return true;
  });
  run({ type: 'delete', ...jobs });
  expect(lengths).toEqual([]);
  await eventually(() => expect(lengths).toEqual(Array.from({ length: 8 }, () => value.length)));
});
