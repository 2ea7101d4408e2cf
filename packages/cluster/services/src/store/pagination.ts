import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { hasCode } from '../protocol/errors.js';
import type { KeyValue, RangeQuery, RangeReply, RevisionBounds } from './commands.js';
import type { AnyRange } from './commands-v2.js';

/** Runs one range query. */
export type ReadRange<Kv> = (query: AnyRange) => Promise<RangeReply<Kv>>;

/** Uses the `filtered-range` type only if the range has revision bounds, so that earlier versions can serve unfiltered ranges. */
export function withRevisionFilters(range: RangeQuery & RevisionBounds): AnyRange {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = range;
  const hasBounds = minModRevision || maxModRevision || minCreateRevision || maxCreateRevision;
  return hasBounds ? { ...range, type: 'filtered-range' } : range;
}

/** The initial page size. It shrinks if a page exceeds the response limit. */
const maxPageKeys = 1000;

/** Iterates over a range page by page, in key order. All pages are read at the revision of the first page. */
export async function* paginate<Kv extends KeyValue>(
  read: ReadRange<Kv>,
  range: AnyRange,
): AsyncGenerator<RangeReply<Kv>, void, undefined> {
  let { key, rangeEnd, revision } = range;
  let pageKeys = maxPageKeys;
  for (let remaining = range.limit || Infinity; remaining !== 0;) {
    try {
      const reply = await read({ ...range, key, rangeEnd, revision, limit: Math.min(pageKeys, remaining) });
      const lastItem = reply.kvs.at(-1);
      // The consumer may change the keys that it is given.
      const last = lastItem && Buffer.from(lastItem.key);
      yield reply;
      if (!reply.more || last === undefined) return;
      remaining -= reply.kvs.length;
      if (range.descending === true) rangeEnd = last;
      else key = Buffer.concat([last, zeroByte]);
      // 0 means the latest revision, which would differ from page to page.
      revision ||= reply.revision;
    } catch (error) {
      if (pageKeys === 1 || !hasCode(error, 'too-large')) throw error;
      pageKeys = Math.ceil(pageKeys / 10);
    }
  }
}

const zeroByte = Uint8Array.of(0);

/** The revision of the first page may be compacted before the last page is read. The read then starts again. */
const maxAttempts = 3;

/** Reads a range of any size. If the store rejects it as too large, it is assembled from pages. */
export async function readWholeRange<Kv extends KeyValue>(
  read: ReadRange<Kv>,
  range: AnyRange,
): Promise<RangeReply<Kv>> {
  try {
    return await read(range);
  } catch (error) {
    if (!hasCode(error, 'too-large')) throw error;
  }
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await assemblePages(read, range);
    } catch (error) {
      if (attempt === maxAttempts || Boolean(range.revision) || !hasCode(error, 'compacted')) throw error;
    }
  }
}

const sortedBy = { version: 'version', create: 'createRevision', mod: 'modRevision' } as const;

async function assemblePages<Kv extends KeyValue>(
  read: ReadRange<Kv>,
  range: AnyRange,
): Promise<RangeReply<Kv>> {
  const { sort = 'key', descending, keysOnly } = range;
  const limit = range.limit || Infinity;
  const sign = descending === true ? -1 : 1;
  // The sort is stable, so ties stay in key order, as in the store.
  const order = (a: Kv, b: Kv): number =>
    sort === 'key'
      ? 0
      : sign * (sort === 'value' ? Buffer.compare(a.value, b.value) : a[sortedBy[sort]] - b[sortedBy[sort]]);
  const inKeyOrder = {
    ...range,
    sort: 'key',
    descending: false,
    limit: 0,
    keysOnly: keysOnly === true && sort !== 'value',
  } as const;
  let kvs: Kv[] = [];
  let first: RangeReply<Kv> | undefined;
  let [total, more] = [0, false];
  for await (const page of paginate(read, sort === 'key' ? range : inKeyOrder)) {
    first ??= page;
    kvs.push(...page.kvs);
    total += page.kvs.length;
    more = page.more;
    if (kvs.length > 2 * limit) kvs = kvs.sort(order).slice(0, limit);
    // Yield, so that a member that reads its own state does not block the event loop.
    await yieldToEventLoop();
  }
  if (sort !== 'key') kvs = kvs.sort(order).slice(0, limit);
  if (keysOnly === true && sort === 'value')
    kvs = kvs.map((kv) => ({ ...kv, value: kv.value.subarray(0, 0) }));
  return { revision: first?.revision ?? 0, kvs, more: more || total > limit, count: first?.count ?? 0 };
}
