import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { CommandRejectedError } from '../protocol/errors.js';
import type { RangeReply, StoreCommand, StoreResult, WatchReply } from './commands.js';
import { prefixEnd } from './keys.js';
import { store } from './state-machine.js';

type Store = ReturnType<typeof store>;

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const context = { index: 1, session: 7, isOpen: (lease: number): boolean => lease === 7 };
const put = (key: string, value = ''): StoreCommand => ({
  type: 'put',
  key: bytes(key),
  value: bytes(value),
});
const apply = (kvStore: Store, command: unknown): StoreResult =>
  kvStore.apply(command as StoreCommand, context);
const all = { type: 'range', key: bytes('\0'), rangeEnd: bytes('\0') } as const;

function rejectionOf(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return error instanceof CommandRejectedError ? `${error.code}: ${error.message}` : error;
  }
}

describe('the store', () => {
  it('allows only commands that cannot grow it in low-disk mode', () => {
    const remove = { type: 'delete', key: bytes('a') } as const;
    const kvStore = store();
    const commands = [
      remove,
      { type: 'txn', success: [remove] },
      put('a'),
      { type: 'txn', failure: [put('a')] },
    ];
    expect(commands.map((command) => kvStore.allowedWhenDiskFull?.(command as StoreCommand))).toEqual([
      true,
      true,
      false,
      false,
    ]);
  });

  it.each<[string, unknown]>([
    ['bad-request: The command is no object.', null],
    ['bad-request: type is no command of the store.', { type: 'range', key: bytes('a') }],
    ['bad-request: key must be bytes.', { type: 'put', key: 'a', value: bytes('') }],
    ['bad-request: key is empty.', { type: 'delete', key: bytes(''), rangeEnd: bytes('\0') }],
    ['bad-request: lease must be a whole number from 0 on.', { ...put('a'), lease: 0.5 }],
    ['bad-request: prevKv must be true or false.', { ...put('a'), prevKv: 1 }],
    ['bad-request: success is no list.', { type: 'txn', success: put('a') }],
    [
      'bad-request: success[1].value must be bytes.',
      { type: 'txn', success: [put('a'), { ...put('b'), value: 1 }] },
    ],
    [
      'bad-request: compare[0].target must be one of value version create mod lease.',
      { type: 'txn', compare: [{ key: bytes('a'), target: 'key' }] },
    ],
    [
      'lease-not-found: there is no lease 8: it has ended, or never began.',
      { type: 'txn', success: [put('b'), { ...put('a'), lease: 8 }] },
    ],
    [
      'duplicate-key: a transaction may write each key once.',
      { type: 'txn', failure: [put('ab'), { type: 'delete', key: bytes('a'), rangeEnd: bytes('b') }] },
    ],
    [
      'too-many-operations: success may have 128 entries.',
      { type: 'txn', success: Array.from({ length: 129 }, (_, i) => put(`${i}`)) },
    ],
    ['too-large: a request may have 1572864 bytes: send less at a time.', put('a', 'v'.repeat(1_572_864))],
    [
      'future-revision: the store is at revision 2: there is no 3 yet.',
      { type: 'txn', success: [put('b'), { ...all, revision: 3 }] },
    ],
  ])('rejects with "%s", and changes nothing', (rejection, command) => {
    const kvStore = store();
    apply(kvStore, put('a', '1'));
    const before = [kvStore.query(all), kvStore.query({ type: 'status' })];
    expect(rejectionOf(() => apply(kvStore, command))).toBe(rejection);
    expect([kvStore.query(all), kvStore.query({ type: 'status' })]).toEqual(before);
  });

  it.each([
    ['the first', { limit: 3 }, 'abc'],
    ['the last', { limit: 3, descending: true }, 'edc'],
    ['the newest', { limit: 1, sort: 'mod', descending: true }, 'e'],
  ] as const)(
    'finds %s keys at an older revision, even if some have since been deleted',
    (_, options, expected) => {
      const kvStore = store();
      for (const key of 'abcde') apply(kvStore, put(key));
      for (const key of 'ace') apply(kvStore, { type: 'delete', key: bytes(key) });
      const { kvs, count, more } = kvStore.query({ ...all, ...options, revision: 6 }) as RangeReply;
      expect([kvs.map(({ key }) => String(key)).join(''), count, more]).toEqual([expected, 5, true]);
    },
  );

  it('still accepts reads, deletions and smaller values when it is full', () => {
    const kvStore = store();
    apply(kvStore, put('a', 'long'));
    apply(kvStore, { type: 'quota', bytes: 203 });
    expect(rejectionOf(() => apply(kvStore, put('b')))).toMatch(/^no-space: /);
    expect(rejectionOf(() => apply(kvStore, put('a', 'longer than before')))).toMatch(/^no-space: /);
    expect(apply(kvStore, put('a', 'new'))).toEqual({ type: 'put', revision: 3 });
    apply(kvStore, { type: 'delete', key: bytes('a') });
    expect(apply(kvStore, put('b'))).toEqual({ type: 'put', revision: 5 });
  });

  it('rejects a command whose response is too large, and changes nothing', () => {
    const kvStore = store();
    for (let i = 0; i < 9; i += 1) apply(kvStore, put(`k${i}`, 'v'.repeat(1_000_000)));
    const deletion = { type: 'delete', key: bytes('k'), rangeEnd: bytes('l'), prevKv: true };
    expect(rejectionOf(() => kvStore.query(all))).toMatch(/^too-large: /);
    expect(rejectionOf(() => apply(kvStore, { type: 'txn', success: [put('a'), all] }))).toMatch(
      /^too-large: /,
    );
    expect(rejectionOf(() => apply(kvStore, deletion))).toMatch(/^too-large: /);
    const puts = Array.from({ length: 9 }, (_, i) => ({ ...put(`k${i}`), prevKv: true }));
    expect(rejectionOf(() => apply(kvStore, { type: 'txn', success: puts }))).toMatch(/^too-large: /);
    expect(kvStore.query({ ...all, keysOnly: true })).toMatchObject({ revision: 10, count: 9 });
    expect(kvStore.query({ ...all, limit: 8 })).toMatchObject({ more: true, count: 9 });
  });

  it('sends watchers a progress notification before it compacts the revision that they would resume from', () => {
    const kvStore = store();
    apply(kvStore, { type: 'quota', history: 250 * 30 });
    let lastRevision = 0;
    kvStore.subscribe?.({ type: 'watch', key: bytes('quiet') }, (event) => {
      lastRevision = event.revision;
      return true;
    });
    const rejections: unknown[] = [];
    for (let i = 0; i < 200; i += 1) {
      apply(kvStore, put('busy'));
      const next = { type: 'watch', key: bytes('quiet'), revision: lastRevision + 1 } as const;
      const rejection = rejectionOf(() => void kvStore.subscribe?.(next, () => false));
      if (rejection !== undefined) rejections.push(rejection);
    }
    expect(rejections).toEqual([]);
    expect(kvStore.query({ type: 'status' })).not.toMatchObject({ compacted: 0 });
  });

  it('compacts its oldest revisions automatically, and keeps all others', async () => {
    const kvStore = store();
    apply(kvStore, { type: 'quota', history: 250 * 1100 });
    for (let i = 2; i <= 2701; i += 1) apply(kvStore, put(`k${i % 7}`, `${i}`));
    const other = store();
    await other.restore(kvStore.snapshot() as AsyncIterable<Uint8Array>);
    for (const member of [kvStore, other]) {
      const { compacted } = member.query({ type: 'status' }) as { readonly compacted: number };
      expect(compacted).toBeGreaterThan(1500);
      expect(rejectionOf(() => member.query({ ...all, revision: compacted - 1 }))).toMatch(/^compacted: /);
      const past = member.query({ ...all, revision: compacted }) as RangeReply;
      const expected = Array.from({ length: 7 }, (_, offset) => compacted - offset).sort(
        (a, b) => (a % 7) - (b % 7),
      );
      expect(past.kvs.map(({ modRevision, value }) => [modRevision, String(value)])).toEqual(
        expected.map((revision) => [revision, `${revision}`]),
      );
      const received: number[] = [];
      member.subscribe?.(
        { ...all, type: 'watch', revision: compacted },
        ({ revision }) => received.push(revision) > 0,
      );
      const expectedReplies = [...Array.from({ length: 2702 - compacted }, (_, i) => compacted + i), 2701];
      await vi.waitFor(() => expect(received).toEqual(expectedReplies), { timeout: 50_000 });
    }
  });

  it('deletes a thousand keys in one revision, and still reads them at older revisions', async () => {
    const kvStore = store();
    const keys = Array.from({ length: 1200 }, (_, i) => `k${String(i).padStart(4, '0')}`);
    for (let i = 0; i < keys.length; i += 100) {
      const success = keys.slice(i, i + 100).map((key) => ({ ...put(key, 'v'), lease: i === 200 ? 7 : 0 }));
      apply(kvStore, { type: 'txn', success });
    }
    apply(kvStore, { type: 'delete', key: bytes('k0500') });
    const bulk = { key: bytes('k0005'), rangeEnd: bytes('k1198') };
    expect(apply(kvStore, { type: 'delete', ...bulk })).toEqual({
      type: 'delete',
      revision: 15,
      deleted: 1192,
    });
    apply(kvStore, put('k0200', 'new'));
    const other = store();
    await other.restore(kvStore.snapshot() as AsyncIterable<Uint8Array>);
    for (const member of [kvStore, other]) {
      expect(member.query({ type: 'status' })).toMatchObject({ keys: 8, bytes: 8 * 206 + 2 });
      expect(member.query({ type: 'lease', lease: 7 })).toMatchObject({ keys: [] });
      const counts = [13, 14, 15, 16].map(
        (revision) => (member.query({ ...all, revision, countOnly: true }) as RangeReply).count,
      );
      expect(counts).toEqual([1200, 1199, 7, 8]);
      const past = member.query({ ...all, revision: 14, keysOnly: true }) as RangeReply;
      expect(past.kvs.map(({ key }) => String(key))).toEqual(keys.filter((key) => key !== 'k0500'));
      const received: unknown[] = [];
      member.subscribe?.({ ...bulk, type: 'watch', revision: 15 }, (reply) => {
        const { revision, events } = reply as WatchReply;
        return received.push([revision, events.length, String(events[0]?.kv.key)]) > 0;
      });
      const expectedReplies = [
        [15, 1192, 'k0005'],
        [16, 1, 'k0200'],
      ];
      await vi.waitFor(() => expect(received.slice(0, 2)).toEqual(expectedReplies), { timeout: 50_000 });
    }
  });

  it('applies a command even if a watcher throws', () => {
    const kvStore = store();
    kvStore.subscribe?.({ ...all, type: 'watch' }, ({ revision }) => {
      if (revision > 1) throw new Error('the connection is closed');
      return true;
    });
    expect(apply(kvStore, put('a'))).toEqual({ type: 'put', revision: 2 });
  });
});

it("reuses a snapshot chunk's buffer only if the reader returns it", async () => {
  const kvStore = store();
  for (let i = 0; i < 40; i += 1)
    apply(kvStore, { type: 'put', key: bytes(`k${i}`), value: Buffer.alloc(9000, i) });
  const retained: Buffer[] = [];
  for await (const chunk of kvStore.snapshot()) retained.push(chunk as Buffer);
  const copied: Buffer[] = [];
  const memory = new Set<unknown>();
  const chunks = kvStore.snapshot() as AsyncGenerator<Buffer, void, unknown>;
  for (let next = await chunks.next(); next.done !== true; next = await chunks.next(next.value)) {
    copied.push(Buffer.from(next.value));
    if (next.value.length > 9000) memory.add(next.value.buffer);
  }
  expect(memory.size).toBe(1);
  expect(Buffer.concat(copied).equals(Buffer.concat(retained))).toBe(true);
});

describe('a stored snapshot', () => {
  const sample = JSON.parse(readFileSync(new URL('../../fixtures/store-1.json', import.meta.url), 'utf8'));
  const chunks = async function* (text: string): AsyncGenerator<Uint8Array> {
    yield Buffer.from(text, 'base64');
  };

  it('restores to the recorded state', async () => {
    const kvStore = store();
    await kvStore.restore(chunks(sample.snapshot));
    const texts = ({ kvs }: RangeReply): unknown =>
      kvs.map(({ key, value, ...rest }) => [String(key), String(value), ...Object.values(rest)].join(' '));
    expect([6, 7, 0].map((revision) => texts(kvStore.query({ ...all, revision }) as RangeReply))).toEqual(
      sample.revisions,
    );
    expect(kvStore.query({ type: 'status' })).toEqual(sample.status);
    const { keys } = kvStore.query({ type: 'lease', lease: 5 }) as { readonly keys: readonly Uint8Array[] };
    expect(keys.map(String)).toEqual(sample.lease);
  });

  it('is rejected if a later version wrote it, or if it is truncated', async () => {
    const later = Buffer.from(sample.snapshot, 'base64');
    later[later.indexOf('format') + 6] = 2;
    await expect(store().restore(chunks(later.toString('base64')))).rejects.toThrow(
      /has format version 2, but only versions 1/,
    );
    await expect(store().restore(chunks(sample.snapshot.slice(0, -8)))).rejects.toThrow(/is truncated/);
  });
});

it.each([
  ['a', 'b'],
  ['a\xff\xff', 'b'],
  ['\xff', '\0'],
])('computes the range end of the prefix %j as %j', (prefix, end) => {
  expect(Buffer.from(prefixEnd(bytes(prefix)))).toEqual(bytes(end));
});
