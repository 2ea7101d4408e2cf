// The rejection messages here must not change, because members compare checksums of their results. Clients see the
// reworded messages from `protocol/rejection-text.ts`.

import { CommandRejectedError } from '../protocol/errors.js';
import type { KeyValue, RangeReply } from './commands.js';
import { changedItem, firstChangeFrom, itemBefore, revisionOf } from './history.js';
import {
  isItemWithin,
  itemAt,
  keyBytesOf,
  keyOf,
  leaseIdOf,
  numericField,
  type SlabBuffers,
  sizeAt,
  sizeOf,
  valueBytesOf,
  valueLength,
  valueOf,
} from './items.js';
import { countItems, visitItems } from './key-index.js';
import { fromBinaryString, type KeyInterval } from './keys.js';
import type { Range } from './parse-command.js';
import type { State } from './state.js';

/** Rejects a revision that is compacted or in the future. @throws CommandRejectedError */
export function checkRevision({ revision, compacted }: State, requested: number): void {
  if (requested > revision)
    throw new CommandRejectedError(
      'future-revision',
      `the store is at revision ${revision}: there is no ${requested} yet.`,
    );
  if (requested !== 0 && requested < compacted)
    throw new CommandRejectedError(
      'compacted',
      `revision ${requested} is forgotten: the oldest one is ${compacted}.`,
    );
}

/**
 * Checks the revision of a read. Revisions that a restore skipped are rejected too: the old cluster may have used them
 * for changes that the backup lacks.
 *
 * @throws CommandRejectedError
 */
export function checkReadable(state: State, requested: number): void {
  checkRevision(state, requested);
  const { history, restoredAt } = state;
  // Revision 1 is the empty store, so the history has no entry for it.
  if (requested <= 1 || requested >= restoredAt) return;
  const next = firstChangeFrom(history, requested);
  if (next < history.end && revisionOf(history, next) <= requested + 1) return;
  throw new CommandRejectedError(
    'compacted',
    `revision ${requested} is not in the backup from which the store was restored.`,
  );
}

/** The remaining size budget of a response. A larger response would block the member for too long. */
export interface ResultBudget {
  remainingBytes: number;
  readonly totalBytes: number;
}

/** @param isLarge selects the higher limit, for writes, whose responses cannot be paginated */
export function createResultBudget(isLarge = false): ResultBudget {
  const bytes = (isLarge ? 60 : 8) * 1024 * 1024;
  return { remainingBytes: bytes, totalBytes: bytes };
}

const minItemBytes = sizeOf({ key: '', value: '' });

/** @throws CommandRejectedError if the item exceeds the budget */
export function chargeBudget(budget: ResultBudget, size: number): void {
  // With a raised request limit, one value can exceed the response limit. It must still be readable.
  const isFirst = budget.remainingBytes === budget.totalBytes;
  budget.remainingBytes -= size;
  if (budget.remainingBytes >= 0 || isFirst || size === 0) return;
  throw new CommandRejectedError(
    'too-large',
    `the answer would have more than ${budget.totalBytes} bytes: set a limit, and go on after the last key.`,
  );
}

/** Reads a range whose revision was already checked. @param currentRevision the current revision as the caller sees it */
export function queryRange(
  state: State,
  range: Range,
  budget: ResultBudget,
  currentRevision: number = state.revision,
): RangeReply {
  const { revision, limit, countOnly, keysOnly } = range;
  const pastRevision = revision === 0 || revision >= currentRevision ? undefined : revision;
  const count = countAt(state, range, pastRevision);
  // More items than this cannot fit in the budget, however small they are.
  const maxItems = Math.min(limit === 0 ? count : limit, count, Math.ceil(budget.totalBytes / minItemBytes));
  const isFiltered = range.bounds.length > 0;
  const items = countOnly
    ? []
    : firstItems(state, range, pastRevision, count, isFiltered ? maxItems + 1 : maxItems);
  const more = !countOnly && maxItems < (isFiltered ? items.length : count);
  if (items.length > maxItems) items.pop();
  const { buffers } = state.slabs;
  const kvs = items.map((ref) => {
    chargeBudget(budget, sizeAt(buffers, ref) - (keysOnly ? valueLength(buffers, ref) : 0));
    return readKeyValue(buffers, ref, keysOnly);
  });
  return { revision: currentRevision, kvs, more, count };
}

function firstItems(
  state: State,
  range: Range,
  revision: number | undefined,
  count: number,
  maxItems: number,
): number[] {
  if (range.sort === 'key') return itemsAt(state, range, revision, maxItems, range.descending);
  // In any other order, every item is a candidate. Keep only the top `maxItems`, because a full sort is slow.
  const order = orderOf(state.slabs.buffers, range);
  let best: number[] = [];
  let cutoff: number | undefined;
  for (const item of itemsAt(state, range, revision, count)) {
    if (cutoff !== undefined && order(item, cutoff) > 0) continue;
    best.push(item);
    if (best.length <= 2 * maxItems) continue;
    best = best.sort(order).slice(0, maxItems);
    cutoff = best.at(-1);
  }
  return best.sort(order).slice(0, maxItems);
}

/** The first items of a range in key order, at the current or an older revision. */
export function itemsAt(
  { live, tombstones, slabs }: State,
  { interval, bounds }: Pick<Range, 'interval' | 'bounds'>,
  revision: number | undefined,
  maxItems: number,
  descending = false,
): number[] {
  const { buffers } = slabs;
  const items: number[] = [];
  if (maxItems === 0) return items;
  const add = (latest: number, deletedAt: number): void => {
    const item = revision === undefined ? latest : itemAt(buffers, latest, deletedAt, revision);
    if (item !== 0 && (bounds.length === 0 || isWithinBounds(buffers, item, bounds))) items.push(item);
  };
  visitItems(
    live,
    interval,
    (ref, deletedAt) => {
      add(ref, deletedAt);
      return items.length < maxItems;
    },
    descending,
  );
  const { length } = items;
  if (revision === undefined || (interval.to === undefined && length > 0)) return items;
  // Keys that existed at that revision may have been deleted since. Skip those past the last item: `maxItems` excludes them.
  const last = length < maxItems ? undefined : keyOf(buffers, items.at(-1) as number);
  const rest =
    last === undefined ? interval : descending ? { ...interval, from: last } : { ...interval, to: last };
  visitItems(tombstones, rest, (ref, deletedAt) => {
    add(ref, deletedAt);
    return true;
  });
  if (length === items.length) return items;
  return items.sort(orderOf(buffers, { sort: 'key', descending })).slice(0, maxItems);
}

function isWithinBounds(buffers: SlabBuffers, item: number, bounds: Range['bounds']): boolean {
  return bounds.every(
    ({ field, sign, revision }) => sign * (numericField(buffers, item, field) - revision) >= 0,
  );
}

/**
 * The number of keys in a range. For an older revision, it scans either the keys or the later changes, whichever are
 * fewer.
 */
function countAt(state: State, range: Range, revision: number | undefined): number {
  const { live, tombstones, history } = state;
  const { interval } = range;
  const liveCount = countItems(live, interval);
  if (revision === undefined) return liveCount;
  const start = firstChangeFrom(history, revision + 1);
  const candidates = liveCount + countItems(tombstones, interval);
  if (candidates < history.end - start)
    return itemsAt(state, { interval, bounds: [] }, revision, candidates).length;
  return liveCount + netKeysRemoved(state, interval, start, history.end);
}

/** The number of keys in an interval that a part of the history deleted, minus the number that it created. */
export function netKeysRemoved(
  { history, slabs }: State,
  interval: KeyInterval,
  start: number,
  end: number,
): number {
  let count = 0;
  for (let i = start; i < end; i += 1) {
    const [item, before] = [changedItem(history, i), itemBefore(history, i)];
    if ((item === 0) === (before === 0) || !isItemWithin(slabs.buffers, item || before, interval)) continue;
    count += item === 0 ? 1 : -1;
  }
  return count;
}

/** Ties are broken by ascending key. */
function orderOf(
  buffers: SlabBuffers,
  { sort, descending }: Pick<Range, 'sort' | 'descending'>,
): (a: number, b: number) => number {
  const sign = descending ? -1 : 1;
  const byKey = (a: number, b: number): number => compare(keyOf(buffers, a), keyOf(buffers, b));
  if (sort === 'key') return (a, b) => sign * byKey(a, b);
  if (sort === 'value')
    return (a, b) => sign * compare(valueOf(buffers, a), valueOf(buffers, b)) || byKey(a, b);
  return (a, b) => sign * (numericField(buffers, a, sort) - numericField(buffers, b, sort)) || byKey(a, b);
}

export function compare<T extends string | number | bigint>(a: T, b: T): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

export function readKeyValue(buffers: SlabBuffers, ref: number, keysOnly = false): KeyValue {
  return withMetadata(
    buffers,
    ref,
    fromBinaryString(keyOf(buffers, ref)),
    fromBinaryString(keysOnly ? '' : valueOf(buffers, ref)),
  );
}

const noValue = Buffer.alloc(0);

/** Like `readKeyValue` without copying: the key and value are views of the slabs, valid until the item is freed. */
export function viewKeyValue(buffers: SlabBuffers, ref: number, keysOnly = false): KeyValue {
  return withMetadata(
    buffers,
    ref,
    keyBytesOf(buffers, ref),
    keysOnly ? noValue : valueBytesOf(buffers, ref),
  );
}

function withMetadata(buffers: SlabBuffers, ref: number, key: Uint8Array, value: Uint8Array): KeyValue {
  const leaseId = leaseIdOf(buffers, ref);
  const kv = {
    key,
    value,
    createRevision: numericField(buffers, ref, 'create'),
    modRevision: numericField(buffers, ref, 'mod'),
    version: numericField(buffers, ref, 'version'),
    lease: numericField(buffers, ref, 'lease'),
  };
  return leaseId === undefined ? kv : { ...kv, leaseId };
}
