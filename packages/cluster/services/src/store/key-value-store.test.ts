import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { Refusal } from '../service-errors.js';
import type { RangeReply, StoreAnswer, StoreCommand, WatchReply } from './commands.js';
import { store } from './key-value-store.js';
import { prefixEnd } from './store-bytes.js';

type Store = ReturnType<typeof store>;

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const context = { index: 1, session: 7, isOpen: (lease: number): boolean => lease === 7 };
const put = (key: string, value = ''): StoreCommand => ({
  type: 'put',
  key: bytes(key),
  value: bytes(value),
});
const apply = (to: Store, command: unknown): StoreAnswer => to.apply(command as StoreCommand, context);
const all = { type: 'range', key: bytes('\0'), rangeEnd: bytes('\0') } as const;

function refusalOf(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return error instanceof Refusal ? `${error.code}: ${error.message}` : error;
  }
}

describe('the store', () => {
  it('knows which commands make it no larger, for members whose disks are nearly full', () => {
    const remove = { type: 'delete', key: bytes('a') } as const;
    const made = store();
    const found = [
      remove,
      { type: 'txn', success: [remove] },
      put('a'),
      { type: 'txn', failure: [put('a')] },
    ];
    expect(found.map((command) => made.needsNoRoom?.(command as StoreCommand))).toEqual([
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
      { type: 'txn', success: Array.from({ length: 129 }, (_, at) => put(`${at}`)) },
    ],
    ['too-large: a request may have 1572864 bytes: send less at a time.', put('a', 'v'.repeat(1_572_864))],
    [
      'future-revision: the store is at revision 2: there is no 3 yet.',
      { type: 'txn', success: [put('b'), { ...all, revision: 3 }] },
    ],
  ])('refuses with "%s", and changes nothing', (refusal, command) => {
    const one = store();
    apply(one, put('a', '1'));
    const before = [one.query(all), one.query({ type: 'status' })];
    expect(refusalOf(() => apply(one, command))).toBe(refusal);
    expect([one.query(all), one.query({ type: 'status' })]).toEqual(before);
  });

  it.each([
    ['the first', { limit: 3 }, 'abc'],
    ['the last', { limit: 3, descending: true }, 'edc'],
    ['the newest', { limit: 1, sort: 'mod', descending: true }, 'e'],
  ] as const)('finds %s keys of an older revision, though some are gone since', (_, options, found) => {
    const one = store();
    for (const key of 'abcde') apply(one, put(key));
    for (const key of 'ace') apply(one, { type: 'delete', key: bytes(key) });
    const { kvs, count, more } = one.query({ ...all, ...options, revision: 6 }) as RangeReply;
    expect([kvs.map(({ key }) => String(key)).join(''), count, more]).toEqual([found, 5, true]);
  });

  it('keeps room for reads, deletions and smaller values when it is full', () => {
    const one = store();
    apply(one, put('a', 'long'));
    apply(one, { type: 'quota', bytes: 203 });
    expect(refusalOf(() => apply(one, put('b')))).toMatch(/^no-space: /);
    expect(refusalOf(() => apply(one, put('a', 'longer than before')))).toMatch(/^no-space: /);
    expect(apply(one, put('a', 'new'))).toEqual({ type: 'put', revision: 3 });
    apply(one, { type: 'delete', key: bytes('a') });
    expect(apply(one, put('b'))).toEqual({ type: 'put', revision: 5 });
  });

  it('gives no answer that would hold up its member, and changes nothing for one', () => {
    const one = store();
    for (let at = 0; at < 9; at += 1) apply(one, put(`k${at}`, 'v'.repeat(1_000_000)));
    const deletion = { type: 'delete', key: bytes('k'), rangeEnd: bytes('l'), prevKv: true };
    expect(refusalOf(() => one.query(all))).toMatch(/^too-large: /);
    expect(refusalOf(() => apply(one, { type: 'txn', success: [put('a'), all] }))).toMatch(/^too-large: /);
    expect(refusalOf(() => apply(one, deletion))).toMatch(/^too-large: /);
    const puts = Array.from({ length: 9 }, (_, at) => ({ ...put(`k${at}`), prevKv: true }));
    expect(refusalOf(() => apply(one, { type: 'txn', success: puts }))).toMatch(/^too-large: /);
    expect(one.query({ ...all, keysOnly: true })).toMatchObject({ revision: 10, count: 9 });
    expect(one.query({ ...all, limit: 8 })).toMatchObject({ more: true, count: 9 });
  });

  it('tells watchers how far it is before it forgets what they would go on from', () => {
    const one = store();
    apply(one, { type: 'quota', history: 250 * 30 });
    let told = 0;
    one.follow?.({ type: 'watch', key: bytes('quiet') }, (event) => {
      told = event.revision;
      return true;
    });
    const refusals: unknown[] = [];
    for (let at = 0; at < 200; at += 1) {
      apply(one, put('busy'));
      const next = { type: 'watch', key: bytes('quiet'), revision: told + 1 } as const;
      const refusal = refusalOf(() => void one.follow?.(next, () => false));
      if (refusal !== undefined) refusals.push(refusal);
    }
    expect(refusals).toEqual([]);
    expect(one.query({ type: 'status' })).not.toMatchObject({ compacted: 0 });
  });

  it('forgets its oldest revisions by itself, and keeps all the others', async () => {
    const one = store();
    apply(one, { type: 'quota', history: 250 * 1100 });
    for (let at = 2; at <= 2701; at += 1) apply(one, put(`k${at % 7}`, `${at}`));
    const other = store();
    await other.restore(one.snapshot() as AsyncIterable<Uint8Array>);
    for (const member of [one, other]) {
      const { compacted } = member.query({ type: 'status' }) as { readonly compacted: number };
      expect(compacted).toBeGreaterThan(1500);
      expect(refusalOf(() => member.query({ ...all, revision: compacted - 1 }))).toMatch(/^compacted: /);
      const then = member.query({ ...all, revision: compacted }) as RangeReply;
      const expected = Array.from({ length: 7 }, (_, back) => compacted - back).sort(
        (a, b) => (a % 7) - (b % 7),
      );
      expect(then.kvs.map(({ modRevision, value }) => [modRevision, String(value)])).toEqual(
        expected.map((revision) => [revision, `${revision}`]),
      );
      const heard: number[] = [];
      member.follow?.(
        { ...all, type: 'watch', revision: compacted },
        ({ revision }) => heard.push(revision) > 0,
      );
      const wanted = [...Array.from({ length: 2702 - compacted }, (_, at) => compacted + at), 2701];
      await vi.waitFor(() => expect(heard).toEqual(wanted), { timeout: 50_000 });
    }
  });

  it('deletes a thousand keys in one revision, and has them all at older ones', async () => {
    const one = store();
    const keys = Array.from({ length: 1200 }, (_, at) => `k${String(at).padStart(4, '0')}`);
    for (let at = 0; at < keys.length; at += 100) {
      const success = keys
        .slice(at, at + 100)
        .map((key) => ({ ...put(key, 'v'), lease: at === 200 ? 7 : 0 }));
      apply(one, { type: 'txn', success });
    }
    apply(one, { type: 'delete', key: bytes('k0500') });
    const most = { key: bytes('k0005'), rangeEnd: bytes('k1198') };
    expect(apply(one, { type: 'delete', ...most })).toEqual({ type: 'delete', revision: 15, deleted: 1192 });
    apply(one, put('k0200', 'new'));
    const other = store();
    await other.restore(one.snapshot() as AsyncIterable<Uint8Array>);
    for (const member of [one, other]) {
      expect(member.query({ type: 'status' })).toMatchObject({ keys: 8, bytes: 8 * 206 + 2 });
      expect(member.query({ type: 'lease', lease: 7 })).toMatchObject({ keys: [] });
      const counts = [13, 14, 15, 16].map(
        (revision) => (member.query({ ...all, revision, countOnly: true }) as RangeReply).count,
      );
      expect(counts).toEqual([1200, 1199, 7, 8]);
      const then = member.query({ ...all, revision: 14, keysOnly: true }) as RangeReply;
      expect(then.kvs.map(({ key }) => String(key))).toEqual(keys.filter((key) => key !== 'k0500'));
      const heard: unknown[] = [];
      member.follow?.({ ...most, type: 'watch', revision: 15 }, (reply) => {
        const { revision, events } = reply as WatchReply;
        return heard.push([revision, events.length, String(events[0]?.kv.key)]) > 0;
      });
      const wanted = [
        [15, 1192, 'k0005'],
        [16, 1, 'k0200'],
      ];
      await vi.waitFor(() => expect(heard.slice(0, 2)).toEqual(wanted), { timeout: 50_000 });
    }
  });

  it('goes on for the others when a watcher is gone', () => {
    const one = store();
    one.follow?.({ ...all, type: 'watch' }, ({ revision }) => {
      if (revision > 1) throw new Error('the line is closed');
      return true;
    });
    expect(apply(one, put('a'))).toEqual({ type: 'put', revision: 2 });
  });
});

it('writes a snapshot in the memory of pieces that come back, and no others', async () => {
  const one = store();
  for (let at = 0; at < 40; at += 1)
    apply(one, { type: 'put', key: bytes(`k${at}`), value: Buffer.alloc(9000, at) });
  const kept: Buffer[] = [];
  for await (const piece of one.snapshot()) kept.push(piece as Buffer);
  const copied: Buffer[] = [];
  const memory = new Set<unknown>();
  const pieces = one.snapshot() as AsyncGenerator<Buffer, void, unknown>;
  for (let next = await pieces.next(); next.done !== true; next = await pieces.next(next.value)) {
    copied.push(Buffer.from(next.value));
    if (next.value.length > 9000) memory.add(next.value.buffer);
  }
  expect(memory.size).toBe(1);
  expect(Buffer.concat(copied).equals(Buffer.concat(kept))).toBe(true);
});

describe('a stored snapshot', () => {
  const sample = JSON.parse(readFileSync(new URL('../../fixtures/store-1.json', import.meta.url), 'utf8'));
  const pieces = async function* (text: string): AsyncGenerator<Uint8Array> {
    yield Buffer.from(text, 'base64');
  };

  it('opens as it did when it was written', async () => {
    const one = store();
    await one.restore(pieces(sample.snapshot));
    const texts = ({ kvs }: RangeReply): unknown =>
      kvs.map(({ key, value, ...rest }) => [String(key), String(value), ...Object.values(rest)].join(' '));
    expect([6, 7, 0].map((revision) => texts(one.query({ ...all, revision }) as RangeReply))).toEqual(
      sample.revisions,
    );
    expect(one.query({ type: 'status' })).toEqual(sample.status);
    const { keys } = one.query({ type: 'lease', lease: 5 }) as { readonly keys: readonly Uint8Array[] };
    expect(keys.map(String)).toEqual(sample.lease);
  });

  it('is refused if a later version wrote it, or if its end is missing', async () => {
    const later = Buffer.from(sample.snapshot, 'base64');
    later[later.indexOf('format') + 6] = 2;
    await expect(store().restore(pieces(later.toString('base64')))).rejects.toThrow(
      /has format 2, and this version knows only 1/,
    );
    await expect(store().restore(pieces(sample.snapshot.slice(0, -8)))).rejects.toThrow(/is cut off/);
  });
});

it.each([
  ['a', 'b'],
  ['a\xff\xff', 'b'],
  ['\xff', '\0'],
])('ends the prefix %j at %j', (prefix, end) => {
  expect(Buffer.from(prefixEnd(bytes(prefix)))).toEqual(bytes(end));
});
