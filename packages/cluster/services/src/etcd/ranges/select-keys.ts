import { itemsAt, keysRemovedBy } from '../../store/answer-range.js';
import { compareValues, keyOf, numberOf } from '../../store/items.js';
import type { Range } from '../../store/read-command.js';
import { countItems, type SortedItems, visitItems } from '../../store/sorted-items.js';
import type { Span } from '../../store/store-bytes.js';
import { changeAfter } from '../../store/store-history.js';
import type { State } from '../../store/store-state.js';
import type { Steps } from '../time-slices.js';
import { sortInSteps } from './merge-sort.js';

/** A part of a range, and the pinned revision at which it is read. */
export interface Segment {
  readonly span: Span;
  readonly revision: number;
}

/** The result of a range. `places` locates its items in the store's slabs, in the order of the response. */
export interface Selection {
  readonly places: Uint32Array;
  readonly count: number;
  readonly more: boolean;
}

/** The live keys that one step visits at most. It may visit as many deleted ones. */
const keysPerStep = 1000;

/** An upper bound on the keys in a span at any revision that is still in memory. */
function candidatesIn({ live, gone }: State, span: Span): number {
  return countItems(live, span) + countItems(gone, span);
}

/** The entries of the array in which a range collects its items. A sorted range prunes it to the limit when it is full. */
function capacityFor({ limit, sort, countOnly }: Range, count: number): number {
  const kept = sort === 'key' ? limit : 2 * limit;
  return countOnly ? 0 : Math.min(count, limit === 0 ? count : kept + 2 * keysPerStep);
}

/** The memory that `selectKeys` needs. Sorting takes a second array. */
export function selectionBytes(state: State, range: Range): number {
  const arrays = range.sort === 'key' ? 1 : 2;
  return arrays * Uint32Array.BYTES_PER_ELEMENT * capacityFor(range, candidatesIn(state, range.span));
}

/**
 * Finds the items of a range, as `answerRange` does, but in steps between which the store may change.
 *
 * @param segments cover the range's span in ascending order
 */
export function* selectKeys(state: State, range: Range, segments: readonly Segment[]): Steps<Selection> {
  let count = 0;
  for (const segment of segments) count += yield* countKeys(state, segment);
  const places = new Uint32Array(capacityFor(range, count));
  if (places.length === 0) return { places, count, more: false };
  const limit = range.limit || Infinity;
  const order = orderOf(state, range);
  let [length, matches] = [0, 0];
  let cutoff: number | undefined;
  for (const items of pagesIn(state, range, segments)) {
    matches += items.length;
    for (const item of items) {
      if (order !== undefined && cutoff !== undefined && order(item, cutoff) >= 0) continue;
      places[length++] = item;
    }
    if (order === undefined && length > limit) break;
    if (order !== undefined && length > 2 * limit) {
      places.set((yield* sortInSteps(places.subarray(0, length), order)).subarray(0, limit));
      [length, cutoff] = [limit, places[limit - 1]];
    }
    yield;
  }
  const found = places.subarray(0, length);
  const sorted = order === undefined ? found : yield* sortInSteps(found, order);
  return { places: sorted.subarray(0, Math.min(limit, length)), count, more: matches > limit };
}

/** Undefined for a range in key order. The sort is stable, so ties stay in ascending key order. */
function orderOf(
  { slabs: { arrays } }: State,
  { sort, descending }: Range,
): ((a: number, b: number) => number) | undefined {
  const sign = descending ? -1 : 1;
  if (sort === 'key') return undefined;
  if (sort === 'value') return (a, b) => sign * compareValues(arrays, a, b);
  return (a, b) => sign * (numberOf(arrays, a, sort) - numberOf(arrays, b, sort));
}

/** The items that pass the range's filters, in key order. */
function* pagesIn(state: State, range: Range, segments: readonly Segment[]): Generator<readonly number[]> {
  const descending = range.descending && range.sort === 'key';
  for (const { span, revision } of descending ? segments.toReversed() : segments)
    for (const window of windowsOf(state, span, descending))
      yield itemsAt(state, { span: window, bounds: range.bounds }, revision, Infinity, descending);
}

/** Cuts a span into parts of one step each. Each is cut when it is needed, because keys come and go. */
function* windowsOf(state: State, span: Span, descending = false): Generator<Span> {
  for (let rest = span; ; ) {
    const edges = [state.live, state.gone].flatMap((items) => edgeOf(items, rest, descending)).sort();
    const edge = edges.at(descending ? -1 : 0);
    if (edge === undefined) return yield rest;
    const [low, high] = [
      { ...rest, to: edge },
      { ...rest, from: edge },
    ];
    yield descending ? high : low;
    rest = descending ? low : high;
  }
}

/** The key at which one step ends, if the span has that many. */
function edgeOf(items: SortedItems, span: Span, descending: boolean): readonly string[] {
  let [seen, last] = [0, 0];
  const visit = (place: number): boolean => {
    last = place;
    seen += 1;
    return seen < keysPerStep;
  };
  visitItems(items, span, visit, descending);
  return seen < keysPerStep ? [] : [keyOf(items.slabs.arrays, last)];
}

/** Counts the keys of a segment by visiting either them or the changes since its revision, whichever are fewer. */
function* countKeys(state: State, { span, revision }: Segment): Steps<number> {
  const [start, end] = [changeAfter(state.history, revision), state.history.end];
  let count = 0;
  if (candidatesIn(state, span) < end - start)
    for (const window of windowsOf(state, span)) {
      count += itemsAt(state, { span: window, bounds: [] }, revision, Infinity).length;
      yield;
    }
  else {
    count = countItems(state.live, span);
    for (let at = start; at < end; at += keysPerStep) {
      count += keysRemovedBy(state, span, at, Math.min(end, at + keysPerStep));
      yield;
    }
  }
  yield;
  return count;
}
