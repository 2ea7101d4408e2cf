import { expect, test, vi } from 'vitest';
import { decodeData, encodeData } from '../data.js';
import { encodedResults } from '../state/application.js';
import type {
  RangeReply,
  StoreCommand,
  StoreQuestion,
  StoreReply,
  StoreSize,
  WatchReply,
} from './commands.js';
import { store } from './key-value-store.js';

const bytes = (text: string): Buffer => Buffer.from(text);
const context = { index: 1, session: 7, isOpen: () => true };
const jobs = { key: bytes('job/'), rangeEnd: bytes('job0') };
const count = 1500;
const keys = Array.from({ length: count }, (_, at) => `job/${String(at).padStart(4, '0')}`);

/** A store with many keys, two thirds of which belong to a lease. */
function filled(): {
  readonly made: ReturnType<typeof store>;
  readonly run: (command: StoreCommand) => void;
} {
  const made = store();
  const run = (command: StoreCommand): void => void made.apply(command, context);
  for (const [at, key] of keys.entries())
    run({ type: 'put', key: bytes(key), value: bytes('v'), lease: at % 3 === 0 ? 0 : 7 });
  return { made, run };
}

const other = (value: string): StoreCommand => ({ type: 'put', key: bytes('other'), value: bytes(value) });

/** However busy the machine is. */
const soon = (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 50_000 });

/** Each revision that a watcher hears, with the number of changes and the first and last of them. */
function hearing(): { readonly heard: unknown[]; readonly send: (reply: StoreReply) => boolean } {
  const heard: unknown[] = [];
  return {
    heard,
    send(reply) {
      const { revision, events } = reply as WatchReply;
      if (events.length === 0) return true;
      const texts = events.map(({ type, kv, prevKv }) => [type, kv.key, prevKv?.value].map(String).join(' '));
      heard.push([revision - count - 1, texts.length, texts[0], texts.at(-1)]);
      // What goes over the line is the same as for a short revision.
      const encoded = encodedResults.get(reply);
      const plain = encodeData({ answer: { revision, events } });
      if (encoded && Buffer.compare(encodeData(decodeData(encoded)), plain) !== 0)
        heard.push('encoded otherwise');
      return true;
    },
  };
}

const watch = (keysOf: object, prevKv = false): StoreQuestion =>
  ({ type: 'watch', ...keysOf, prevKv }) as StoreQuestion;

test('what follows many changes need not wait until all who watch have heard of them', async () => {
  const { made, run } = filled();
  const [all, some, one] = [hearing(), hearing(), hearing()];
  made.follow?.(watch({ key: bytes('a'), rangeEnd: bytes('z') }), all.send);
  made.follow?.(watch(jobs, true), some.send);
  made.follow?.(watch({ key: bytes('job/0007') }, true), one.send);
  const again = { type: 'put', key: bytes('job/0007'), value: bytes('w') } as const;
  run({ type: 'txn', compare: [], success: [{ type: 'delete', ...jobs }] });
  for (const command of [other('x'), again, other('y')]) run(command);
  expect([all.heard, some.heard]).toEqual([[], []]);
  await soon(() => expect(all.heard).toHaveLength(4));
  expect(all.heard).toEqual([
    [1, count, 'delete job/0000 undefined', 'delete job/1499 undefined'],
    [2, 1, 'put other undefined', 'put other undefined'],
    [3, 1, 'put job/0007 undefined', 'put job/0007 undefined'],
    [4, 1, 'put other undefined', 'put other undefined'],
  ]);
  await soon(() => expect(some.heard).toHaveLength(2));
  expect(some.heard).toEqual([
    [1, count, 'delete job/0000 v', 'delete job/1499 v'],
    [3, 1, 'put job/0007 undefined', 'put job/0007 undefined'],
  ]);
  const [deleted, written] = ['delete job/0007 v', 'put job/0007 undefined'];
  expect(one.heard).toEqual([
    [1, 1, deleted, deleted],
    [3, 1, written, written],
  ]);
  // All are among the others again.
  run(other('z'));
  expect(all.heard).toHaveLength(5);
});

test('many who watch a key each hear of its end, and of what follows, once and in order', async () => {
  const { made, run } = filled();
  const heard = new Map<string, string[]>(keys.map((key) => [key, []]));
  for (const [key, events] of heard)
    made.follow?.(watch({ key: bytes(key) }), (reply) => {
      for (const { type, kv } of (reply as WatchReply).events) events.push(`${type} ${String(kv.value)}`);
      return true;
    });
  run({ type: 'delete', ...jobs });
  for (const value of ['x', 'y']) run({ type: 'put', key: bytes('job/1499'), value: bytes(value) });
  expect(heard.get('job/1499')).toEqual([]);
  await soon(() => expect(heard.get('job/1499')).toEqual(['delete ', 'put x', 'put y']));
  expect([...heard.values()].filter(({ length }) => length !== 1)).toHaveLength(1);
  run({ type: 'put', key: bytes('job/1499'), value: bytes('z') });
  expect(heard.get('job/1499')?.at(-1)).toBe('put z');
});

test('a lease takes all its keys with it at once, and no others', async () => {
  const { made, run } = filled();
  run({ type: 'delete', key: bytes('job/0001') });
  const { heard, send } = hearing();
  made.follow?.(watch(jobs), send);
  made.ended?.(7, 2);
  const left = made.query({ type: 'range', ...jobs, countOnly: true });
  expect(left).toMatchObject({ count: count / 3, revision: count + 3 });
  expect(made.query({ type: 'lease', lease: 7 })).toMatchObject({ keys: [] });
  const before = made.query({ type: 'range', ...jobs, revision: count + 2, limit: 3 });
  expect((before as RangeReply).kvs.map(({ key }) => String(key))).toEqual([
    'job/0000',
    'job/0002',
    'job/0003',
  ]);
  await soon(() => expect(heard).toHaveLength(1));
  const [first, last] = ['delete job/0002 undefined', 'delete job/1499 undefined'];
  expect(heard).toEqual([[2, (2 * count) / 3 - 1, first, last]]);
});

test('who leaves meanwhile hears no more, and who misses something that is forgotten asks again', async () => {
  const { made, run } = filled();
  const [gone, late] = [hearing(), hearing()];
  const end = vi.fn<() => void>();
  const leave = made.follow?.(watch(jobs), gone.send);
  made.follow?.(watch(jobs), late.send, end);
  run({ type: 'delete', ...jobs });
  leave?.();
  for (const value of ['x', 'y', 'z']) run(other(value));
  run({ type: 'compact', revision: count + 5 });
  await soon(() => expect(end).toHaveBeenCalledOnce());
  expect([gone.heard, late.heard.length]).toEqual([[], 1]);
});

test('all who watch hear of many changes, although the store forgets them at once', async () => {
  const { made, run } = filled();
  run({ type: 'quota', history: 100_000 });
  const all = ['x', 'y', 'z'].map((end) => {
    const one = { ...hearing(), end: vi.fn<() => void>() };
    made.follow?.(watch({ key: bytes('a'), rangeEnd: bytes(end) }), one.send, one.end);
    return one;
  });
  run({ type: 'delete', ...jobs });
  run(other('x'));
  const { compacted } = made.query({ type: 'status' }) as StoreSize;
  expect(compacted).toBe(count + 3);
  await soon(() => expect(all.map(({ heard }) => heard.length)).toEqual([2, 2, 2]));
  for (const { end } of all) expect(end).not.toHaveBeenCalled();
});

test('who asks for one key hears at once that nothing has changed, however much else has', () => {
  const { made, run } = filled();
  run({ type: 'delete', key: bytes('job/0001') });
  const from = count + 3;
  for (let at = 0; at < count; at += 1) run(other(String(at)));
  for (const key of ['job/0000', 'job/0001', 'none']) {
    const send = vi.fn<() => boolean>().mockReturnValue(true);
    made.follow?.(watch({ key: bytes(key), revision: from }), send);
    expect(send).toHaveBeenCalledExactlyOnceWith({ revision: from + count - 1, events: [] });
  }
});

test('a watcher hears of keys as they were, although others have their memory by now', async () => {
  const { made, run } = filled();
  const { heard, send } = hearing();
  const end = vi.fn<() => void>();
  made.follow?.(watch(jobs, true), send, end);
  run({ type: 'delete', ...jobs });
  for (const value of ['x', 'y']) run(other(value));
  run({ type: 'compact', revision: count + 4 });
  for (let at = 0; at < 100; at += 1) run({ type: 'put', key: bytes(`new/${at + 1000}`), value: bytes('n') });
  await soon(() => expect(end).toHaveBeenCalledOnce());
  expect(heard).toEqual([[1, count, 'delete job/0000 v', 'delete job/1499 v']]);
});

test('a few long values are told little by little, too', async () => {
  const made = store();
  const run = (command: StoreCommand): void => void made.apply(command, context);
  const value = Buffer.alloc(1_000_000, 'v');
  for (let at = 0; at < 8; at += 1) run({ type: 'put', key: bytes(`job/${at}`), value });
  const lengths: unknown[] = [];
  made.follow?.(watch(jobs, true), (reply) => {
    for (const { prevKv } of (reply as WatchReply).events) lengths.push(prevKv?.value.length);
    return true;
  });
  run({ type: 'delete', ...jobs });
  expect(lengths).toEqual([]);
  await soon(() => expect(lengths).toEqual(Array.from({ length: 8 }, () => value.length)));
});
