import { setImmediate as turn } from 'node:timers/promises';
import { hasCode } from '../service-errors.js';
import type { KeyValue, RangeQuestion, RangeReply, RevisionBounds } from './commands.js';
import type { AnyRange } from './full-commands.js';

/** Asks the store once. */
export type AskRange<Kv> = (question: AnyRange) => Promise<RangeReply<Kv>>;

/** Gives a range the type that its bounds need. Without any, earlier versions answer it, too. */
export function withBounds(range: RangeQuestion & RevisionBounds): AnyRange {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = range;
  const hasBounds = minModRevision || maxModRevision || minCreateRevision || maxCreateRevision;
  return hasBounds ? { ...range, type: 'filtered-range' } : range;
}

/** The keys that are asked for at once. Where they are too large for one answer, it is fewer. */
const longestPage = 1000;

/** Goes through a range in the order of its keys, in pages, all as they were at the revision of the first. */
export async function* pagesOf<Kv extends KeyValue>(
  ask: AskRange<Kv>,
  range: AnyRange,
): AsyncGenerator<RangeReply<Kv>, void, undefined> {
  let { key, rangeEnd, revision } = range;
  let page = longestPage;
  for (let left = range.limit || Infinity; left !== 0; ) {
    try {
      const answer = await ask({ ...range, key, rangeEnd, revision, limit: Math.min(page, left) });
      yield answer;
      const last = answer.kvs.at(-1)?.key;
      if (!answer.more || last === undefined) return;
      left -= answer.kvs.length;
      if (range.descending === true) rangeEnd = last;
      else key = Buffer.concat([last, zero]);
      // 0 stands for the newest one, which would be another one on each page.
      revision ||= answer.revision;
    } catch (error) {
      if (page === 1 || !hasCode(error, 'too-large')) throw error;
      page = Math.ceil(page / 10);
    }
  }
}

const zero = Uint8Array.of(0);

/** The store may forget the revision of the first page before the last one is read. Then it begins anew, so often. */
const attempts = 3;

/** Answers a range of any size: where the store refuses the whole, it is put together from pages. */
export async function wholeRange<Kv extends KeyValue>(
  ask: AskRange<Kv>,
  range: AnyRange,
): Promise<RangeReply<Kv>> {
  try {
    return await ask(range);
  } catch (error) {
    if (!hasCode(error, 'too-large')) throw error;
  }
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await gather(ask, range);
    } catch (error) {
      if (attempt === attempts || Boolean(range.revision) || !hasCode(error, 'compacted')) throw error;
    }
  }
}

const sortedBy = { version: 'version', create: 'createRevision', mod: 'modRevision' } as const;

async function gather<Kv extends KeyValue>(ask: AskRange<Kv>, range: AnyRange): Promise<RangeReply<Kv>> {
  const { sort = 'key', descending, keysOnly } = range;
  const limit = range.limit || Infinity;
  const sign = descending === true ? -1 : 1;
  // The sort is stable, so equal ones stay in the order of their keys, as the store has them.
  const order = (a: Kv, b: Kv): number =>
    sort === 'key'
      ? 0
      : sign * (sort === 'value' ? Buffer.compare(a.value, b.value) : a[sortedBy[sort]] - b[sortedBy[sort]]);
  const all = {
    ...range,
    sort: 'key',
    descending: false,
    limit: 0,
    keysOnly: keysOnly === true && sort !== 'value',
  } as const;
  let kvs: Kv[] = [];
  let first: RangeReply<Kv> | undefined;
  let [found, more] = [0, false];
  for await (const page of pagesOf(ask, sort === 'key' ? range : all)) {
    first ??= page;
    kvs.push(...page.kvs);
    found += page.kvs.length;
    more = page.more;
    if (kvs.length > 2 * limit) kvs = kvs.sort(order).slice(0, limit);
    // A member that asks itself must not keep all others waiting.
    await turn();
  }
  if (sort !== 'key') kvs = kvs.sort(order).slice(0, limit);
  if (keysOnly === true && sort === 'value')
    kvs = kvs.map((kv) => ({ ...kv, value: kv.value.subarray(0, 0) }));
  return { revision: first?.revision ?? 0, kvs, more: more || found > limit, count: first?.count ?? 0 };
}
