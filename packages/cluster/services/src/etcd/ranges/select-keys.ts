import { changeAfter } from '../../store/history.js';
import { compareValues, keyOf, numericField } from '../../store/items.js';
import { countItems, type KeyIndex, visitItems } from '../../store/key-index.js';
import type { KeyInterval } from '../../store/keys.js';
import type { Range } from '../../store/parse-command.js';
import { itemsAt, netKeysRemoved } from '../../store/range.js';
import type { State } from '../../store/state.js';
import type { YieldingTask } from '../../util/time-slices.js';
import { sortIncrementally } from './merge-sort.js';

/** A part of a range, and the pinned revision at which it is read. */
export interface Segment {
  readonly interval: KeyInterval;
  readonly revision: number;
}

/** The result of a range query. `refs` points to its items (key-value pairs) in the store's slab allocator, in response order. */
export interface Selection {
  readonly refs: Uint32Array;
  readonly count: number;
  readonly more: boolean;
}

/** The maximum number of live keys visited between yields. The same limit applies separately to tombstones. */
const keysPerStep = 1000;

/** An upper bound on the number of keys in a key range, at any revision that is still in memory. */
function countCandidates({ live, tombstones }: State, interval: KeyInterval): number {
  return countItems(live, interval) + countItems(tombstones, interval);
}

/** The capacity of a query's result array. A query that sorts truncates the array to `limit` whenever it fills up. */
function capacityFor({ limit, sort, countOnly }: Range, count: number): number {
  const retained = sort === 'key' ? limit : 2 * limit;
  return countOnly ? 0 : Math.min(count, limit === 0 ? count : retained + 2 * keysPerStep);
}

/** The memory that `selectKeys` needs. Sorting takes a second array. */
export function selectionBytes(state: State, range: Range): number {
  const arrayCount = range.sort === 'key' ? 1 : 2;
  return (
    arrayCount * Uint32Array.BYTES_PER_ELEMENT * capacityFor(range, countCandidates(state, range.interval))
  );
}

/**
 * Finds the items of a range, as `queryRange` does, but yields periodically. The store may change at each yield.
 *
 * @param segments a partition of the key range, in ascending order
 */
export function* selectKeys(
  state: State,
  range: Range,
  segments: readonly Segment[],
): YieldingTask<Selection> {
  let count = 0;
  for (const segment of segments) count += yield* countKeys(state, segment);
  const refs = new Uint32Array(capacityFor(range, count));
  if (refs.length === 0) return { refs, count, more: false };
  const limit = range.limit || Infinity;
  const order = orderOf(state, range);
  let [length, matches] = [0, 0];
  let cutoff: number | undefined;
  for (const items of itemBatches(state, range, segments)) {
    matches += items.length;
    for (const item of items) {
      if (order !== undefined && cutoff !== undefined && order(item, cutoff) >= 0) continue;
      refs[length++] = item;
    }
    if (order === undefined && length > limit) break;
    if (order !== undefined && length > 2 * limit) {
      refs.set((yield* sortIncrementally(refs.subarray(0, length), order)).subarray(0, limit));
      [length, cutoff] = [limit, refs[limit - 1]];
    }
    yield;
  }
  const selected = refs.subarray(0, length);
  const sorted = order === undefined ? selected : yield* sortIncrementally(selected, order);
  return { refs: sorted.subarray(0, Math.min(limit, length)), count, more: matches > limit };
}

/** The comparator, or undefined for key order. The sort is stable, so ties stay in ascending key order. */
function orderOf(
  { slabs: { buffers } }: State,
  { sort, descending }: Range,
): ((a: number, b: number) => number) | undefined {
  const sign = descending ? -1 : 1;
  if (sort === 'key') return undefined;
  if (sort === 'value') return (a, b) => sign * compareValues(buffers, a, b);
  return (a, b) => sign * (numericField(buffers, a, sort) - numericField(buffers, b, sort));
}

/** Yields the items that pass the range's filters, in key order, one batch at a time. */
function* itemBatches(
  state: State,
  range: Range,
  segments: readonly Segment[],
): Generator<readonly number[]> {
  const descending = range.descending && range.sort === 'key';
  for (const { interval, revision } of descending ? segments.toReversed() : segments)
    for (const window of windowsOf(state, interval, descending))
      yield itemsAt(state, { interval: window, bounds: range.bounds }, revision, Infinity, descending);
}

/**
 * Splits a key range into windows that can be scanned without yielding. Each window is computed lazily, because keys are
 * created and deleted during the scan.
 */
function* windowsOf(state: State, interval: KeyInterval, descending = false): Generator<KeyInterval> {
  for (let rest = interval; ;) {
    const boundaries = [state.live, state.tombstones]
      .flatMap((items) => windowBoundary(items, rest, descending))
      .sort();
    const boundary = boundaries.at(descending ? -1 : 0);
    if (boundary === undefined) return yield rest;
    const [low, high] = [
      { ...rest, to: boundary },
      { ...rest, from: boundary },
    ];
    yield descending ? high : low;
    rest = descending ? low : high;
  }
}

/** The key at which the next window ends, or an empty array if the range has fewer than `keysPerStep` keys. */
function windowBoundary(items: KeyIndex, interval: KeyInterval, descending: boolean): readonly string[] {
  let [seen, last] = [0, 0];
  const visit = (ref: number): boolean => {
    last = ref;
    seen += 1;
    return seen < keysPerStep;
  };
  visitItems(items, interval, visit, descending);
  return seen < keysPerStep ? [] : [keyOf(items.slabs.buffers, last)];
}

/** Counts a segment's keys by scanning either the keys or the changes since the segment's revision, whichever is cheaper. */
function* countKeys(state: State, { interval, revision }: Segment): YieldingTask<number> {
  const [start, end] = [changeAfter(state.history, revision), state.history.end];
  let count = 0;
  if (countCandidates(state, interval) < end - start)
    for (const window of windowsOf(state, interval)) {
      count += itemsAt(state, { interval: window, bounds: [] }, revision, Infinity).length;
      yield;
    }
  else {
    count = countItems(state.live, interval);
    for (let i = start; i < end; i += keysPerStep) {
      count += netKeysRemoved(state, interval, i, Math.min(end, i + keysPerStep));
      yield;
    }
  }
  yield;
  return count;
}
