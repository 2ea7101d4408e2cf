import { Refusal } from '../service-errors.js';
import type { KeyValue, RangeReply } from './commands.js';
import {
  type Arrays,
  isItemWithin,
  itemAt,
  keyBytesOf,
  keyOf,
  leaseIdOf,
  numberOf,
  sizeAt,
  sizeOf,
  valueBytesOf,
  valueLength,
  valueOf,
} from './items.js';
import type { Range } from './read-command.js';
import { countItems, visitItems } from './sorted-items.js';
import { bytesOf, type Span } from './store-bytes.js';
import { changedItem, changeFrom, itemBefore, revisionOf } from './store-history.js';
import type { State } from './store-state.js';

/** Refuses a revision of which the store has nothing, or not yet. @throws Refusal */
export function checkRevision({ revision, compacted }: State, asked: number): void {
  if (asked > revision)
    throw new Refusal('future-revision', `the store is at revision ${revision}: there is no ${asked} yet.`);
  if (asked !== 0 && asked < compacted)
    throw new Refusal('compacted', `revision ${asked} is forgotten: the oldest one is ${compacted}.`);
}

/**
 * Checks the revision of a read. Revisions that a restore skipped are refused too: the old cluster may have used them for changes
 * that the backup lacks.
 *
 * @throws Refusal
 */
export function checkReadable(state: State, asked: number): void {
  checkRevision(state, asked);
  const { history, restoredAt } = state;
  // Revision 1 is the empty store, and has no change.
  if (asked <= 1 || asked >= restoredAt) return;
  const next = changeFrom(history, asked);
  if (next < history.end && revisionOf(history, next) <= asked + 1) return;
  throw new Refusal('compacted', `revision ${asked} is not in the backup from which the store was restored.`);
}

/** The bytes that an answer may still have. More would hold up everything else for long. */
export interface Room {
  left: number;
  readonly all: number;
}

/** @param isLarge for a command that writes: its answer cannot be asked for in pieces */
export function roomFor(isLarge = false): Room {
  const all = (isLarge ? 60 : 8) * 1024 * 1024;
  return { left: all, all };
}

const smallestItem = sizeOf({ key: '', value: '' });

/** @throws Refusal if there is no room for the item */
export function takeRoom(room: Room, size: number): void {
  // With a raised request limit, one value can exceed the limit of an answer. It must still be readable.
  const isFirst = room.left === room.all;
  room.left -= size;
  if (room.left >= 0 || isFirst || size === 0) return;
  throw new Refusal(
    'too-large',
    `the answer would have more than ${room.all} bytes: set a limit, and go on after the last key.`,
  );
}

/** Answers a range whose revision was checked. @param now the revision that the store has for those who ask */
export function answerRange(
  state: State,
  range: Range,
  room: Room,
  now: number = state.revision,
): RangeReply {
  const { revision, limit, countOnly, keysOnly } = range;
  const asked = revision === 0 || revision >= now ? undefined : revision;
  const count = countAt(state, range, asked);
  // So many items have no room, however small they are: no more need be looked for.
  const most = Math.min(limit === 0 ? count : limit, count, Math.ceil(room.all / smallestItem));
  const isFiltered = range.bounds.length > 0;
  const items = countOnly ? [] : firstItems(state, range, asked, count, isFiltered ? most + 1 : most);
  const more = !countOnly && most < (isFiltered ? items.length : count);
  if (items.length > most) items.pop();
  const { arrays } = state.slabs;
  const kvs = items.map((place) => {
    takeRoom(room, sizeAt(arrays, place) - (keysOnly ? valueLength(arrays, place) : 0));
    return keyValueOf(arrays, place, keysOnly);
  });
  return { revision: now, kvs, more, count };
}

function firstItems(
  state: State,
  range: Range,
  revision: number | undefined,
  count: number,
  most: number,
): number[] {
  if (range.sort === 'key') return itemsAt(state, range, revision, most, range.descending);
  // Where another order is wanted, each item may be among the first. A million would take long to sort.
  const order = orderOf(state.slabs.arrays, range);
  let first: number[] = [];
  let last: number | undefined;
  for (const item of itemsAt(state, range, revision, count)) {
    if (last !== undefined && order(item, last) > 0) continue;
    first.push(item);
    if (first.length <= 2 * most) continue;
    first = first.sort(order).slice(0, most);
    last = first.at(-1);
  }
  return first.sort(order).slice(0, most);
}

/** The first items of a range in the order of their keys, now or at an older revision. */
export function itemsAt(
  { live, gone, slabs }: State,
  { span, bounds }: Pick<Range, 'span' | 'bounds'>,
  revision: number | undefined,
  most: number,
  descending = false,
): number[] {
  const { arrays } = slabs;
  const items: number[] = [];
  if (most === 0) return items;
  const add = (latest: number, end: number): void => {
    const item = revision === undefined ? latest : itemAt(arrays, latest, end, revision);
    if (item !== 0 && (bounds.length === 0 || isWithinAll(arrays, item, bounds))) items.push(item);
  };
  visitItems(
    live,
    span,
    (place, end) => {
      add(place, end);
      return items.length < most;
    },
    descending,
  );
  const { length } = items;
  if (revision === undefined || (span.to === undefined && length > 0)) return items;
  // Keys that existed then may be gone now. Those beyond the last item that was found cannot be among the first.
  const last = length < most ? undefined : keyOf(arrays, items.at(-1) as number);
  const rest = last === undefined ? span : descending ? { ...span, from: last } : { ...span, to: last };
  visitItems(gone, rest, (place, end) => {
    add(place, end);
    return true;
  });
  if (length === items.length) return items;
  return items.sort(orderOf(arrays, { sort: 'key', descending })).slice(0, most);
}

function isWithinAll(arrays: Arrays, item: number, bounds: Range['bounds']): boolean {
  return bounds.every(({ of, sign, revision }) => sign * (numberOf(arrays, item, of) - revision) >= 0);
}

/** The number of keys in a range. For an older revision, either the keys or the changes since then are gone through. */
function countAt(state: State, range: Range, revision: number | undefined): number {
  const { live, gone, history } = state;
  const { span } = range;
  const now = countItems(live, span);
  if (revision === undefined) return now;
  const start = changeFrom(history, revision + 1);
  const most = now + countItems(gone, span);
  if (most < history.end - start) return itemsAt(state, { span, bounds: [] }, revision, most).length;
  return now + keysRemovedBy(state, span, start, history.end);
}

/** The keys of a span that a part of the history has deleted, minus those that it has created. */
export function keysRemovedBy({ history, slabs }: State, span: Span, start: number, end: number): number {
  let count = 0;
  for (let at = start; at < end; at += 1) {
    const [item, before] = [changedItem(history, at), itemBefore(history, at)];
    if ((item === 0) === (before === 0) || !isItemWithin(slabs.arrays, item || before, span)) continue;
    count += item === 0 ? 1 : -1;
  }
  return count;
}

/** Items that are equal in what they are sorted by stand in the order of their keys. */
function orderOf(
  arrays: Arrays,
  { sort, descending }: Pick<Range, 'sort' | 'descending'>,
): (a: number, b: number) => number {
  const sign = descending ? -1 : 1;
  const byKey = (a: number, b: number): number => compare(keyOf(arrays, a), keyOf(arrays, b));
  if (sort === 'key') return (a, b) => sign * byKey(a, b);
  if (sort === 'value')
    return (a, b) => sign * compare(valueOf(arrays, a), valueOf(arrays, b)) || byKey(a, b);
  return (a, b) => sign * (numberOf(arrays, a, sort) - numberOf(arrays, b, sort)) || byKey(a, b);
}

export function compare<T extends string | number | bigint>(a: T, b: T): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

export function keyValueOf(arrays: Arrays, place: number, keysOnly = false): KeyValue {
  return withMetadata(
    arrays,
    place,
    bytesOf(keyOf(arrays, place)),
    bytesOf(keysOnly ? '' : valueOf(arrays, place)),
  );
}

const noValue = Buffer.alloc(0);

/** The same without copying: the key and the value are views of the slabs, valid until the item is freed. */
export function keyValueViewOf(arrays: Arrays, place: number, keysOnly = false): KeyValue {
  return withMetadata(
    arrays,
    place,
    keyBytesOf(arrays, place),
    keysOnly ? noValue : valueBytesOf(arrays, place),
  );
}

function withMetadata(arrays: Arrays, place: number, key: Uint8Array, value: Uint8Array): KeyValue {
  const leaseId = leaseIdOf(arrays, place);
  const kv = {
    key,
    value,
    createRevision: numberOf(arrays, place, 'create'),
    modRevision: numberOf(arrays, place, 'mod'),
    version: numberOf(arrays, place, 'version'),
    lease: numberOf(arrays, place, 'lease'),
  };
  return leaseId === undefined ? kv : { ...kv, leaseId };
}
