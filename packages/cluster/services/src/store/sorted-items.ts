import {
  type Block,
  blocksOf,
  emptyBlock,
  type Gone,
  insertAt,
  longestBlock,
  merged,
  parted,
  partOf,
  positionIn,
  removeFrom,
  replaceAt,
} from './blocks.js';
import { compareKey, keyOf, numberOf } from './items.js';
import type { Slabs } from './slabs.js';
import type { Span } from './store-bytes.js';

/**
 * The places of items in the order of their keys, in blocks of some hundred. An item is found by two searches by halves, and
 * a span is counted, or taken out, by whole blocks.
 */
export interface SortedItems {
  readonly slabs: Slabs;
  blocks: Block[];
  /** For each block a key that comes after those of the blocks before, and not after its own. */
  lows: string[];
  size: number;
  /** The number of copies that were made. */
  copies: number;
  /** The position that was looked for last: a command asks for one key several times. */
  last: Position;
}

interface Position {
  readonly key: string;
  readonly block: number;
  /** The first item in the block whose key is not less. */
  readonly at: number;
}

const nowhere: Position = { key: '', block: 0, at: 0 };

export function noItems(slabs: Slabs): SortedItems {
  return { slabs, blocks: [], lows: [], size: 0, copies: 0, last: nowhere };
}

/** @returns the place of a key's item, or 0 */
export function getItem(sorted: SortedItems, key: string): number {
  const { block, at } = positionOf(sorted, key);
  const found = sorted.blocks[block];
  if (found === undefined || at === found.length) return 0;
  const place = found.places[at] as number;
  return compareKey(sorted.slabs.arrays, place, key) === 0 ? place : 0;
}

/** The revision that deleted a key whose item is here. */
export function endOf(sorted: SortedItems, key: string): number {
  const { block, at } = positionOf(sorted, key);
  return (sorted.blocks[block] as Block).ends[at] as number;
}

/** Puts an item in the place of the one with the same key, or between others. */
export function setItem(sorted: SortedItems, key: string, place: number, end = 0): void {
  const { arrays } = sorted.slabs;
  const isThere = getItem(sorted, key) !== 0;
  const { block, at } = positionOf(sorted, key);
  if (isThere) replaceAt(arrays, ownBlock(sorted, block), at, place, end);
  else insertItem(sorted, { block, at }, place, end);
}

export function deleteItem(sorted: SortedItems, key: string): void {
  if (getItem(sorted, key) === 0) return;
  const { block, at } = positionOf(sorted, key);
  removeSome(sorted, block, at, at + 1);
  if (sorted.blocks[block]?.length === 0) removeBlocks(sorted, block, 1);
}

export function countItems(sorted: SortedItems, { from, to }: Span): number {
  if (to === undefined) return getItem(sorted, from) === 0 ? 0 : 1;
  if (from >= to) return 0;
  const first = positionOf(sorted, from);
  const end = positionOf(sorted, to);
  let count = end.at - first.at;
  for (let block = first.block; block < end.block; block += 1)
    count += (sorted.blocks[block] as Block).length;
  return count;
}

/** Calls `visit` for the items of a span in their order, or in the opposite one, until it returns false. */
export function visitItems(
  sorted: SortedItems,
  span: Span,
  visit: (place: number, end: number) => boolean,
  isDescending = false,
): void {
  if (span.to === undefined) {
    const place = getItem(sorted, span.from);
    if (place !== 0) visit(place, endOf(sorted, span.from));
    return;
  }
  for (const { block, low, high } of partsOf(sorted, span, isDescending)) {
    const { places, ends } = sorted.blocks[block] as Block;
    for (let one = 0; one < high - low; one += 1) {
      const at = isDescending ? high - 1 - one : low + one;
      if (!visit(places[at] as number, ends[at] as number)) return;
    }
  }
}

/** Returns the items of this moment, which can be gone through later. A block is copied before it changes for the first time. */
export function copyItems(sorted: SortedItems): readonly Uint32Array[] {
  sorted.copies += 1;
  return sorted.blocks.map(({ places, length }) => places.subarray(0, length));
}

/** Takes all items of a span out. @returns them in blocks, which nobody may change */
export function takeItems(sorted: SortedItems, span: Span): readonly Block[] {
  const taken: Block[] = [];
  let [first, whole] = [0, 0];
  for (const { block: index, low, high } of partsOf(sorted, span)) {
    const block = sorted.blocks[index] as Block;
    if (high - low === block.length) {
      taken.push(block);
      sorted.size -= block.length;
      first = index - whole;
      whole += 1;
    } else if (low < high) {
      taken.push(partOf(sorted.slabs.arrays, block, low, high, 0));
      removeSome(sorted, index, low, high);
    }
  }
  removeBlocks(sorted, first, whole);
  return taken;
}

/** Takes all items out that belong to a lease. @returns them in blocks, which nobody may change */
export function takeLeased(sorted: SortedItems, lease: number): readonly Block[] {
  const { slabs, copies } = sorted;
  const isMeant = (place: number): boolean => numberOf(slabs.arrays, place, 'lease') === lease;
  const taken: Block[] = [];
  const left = { blocks: [] as Block[], lows: [] as string[] };
  for (const [at, block] of sorted.blocks.entries()) {
    const [own, others] =
      block.sums.leased === 0 ? [undefined, block] : parted(slabs.arrays, block, isMeant, copies);
    if (own !== undefined) {
      taken.push(own);
      sorted.size -= own.length;
    }
    if (others === undefined) continue;
    left.blocks.push(others);
    left.lows.push(sorted.lows[at] as string);
  }
  Object.assign(sorted, left, { last: nowhere });
  return taken;
}

/** Adds blocks in their order, all of whose keys one revision has deleted. None of the keys is here already. */
export function addBlocks(sorted: SortedItems, blocks: readonly Block[], end: number): void {
  const [first, last] = [blocks[0], blocks.at(-1)];
  if (first === undefined || last === undefined) return;
  const { arrays } = sorted.slabs;
  const lastKey = keyOf(arrays, last.places[last.length - 1] as number);
  const span = { from: keyOf(arrays, first.places[0] as number), to: `${lastKey}\0` };
  const between = countItems(sorted, span);
  if (between === 0) {
    insertBlocks(sorted, blocks, end);
  } else if (blocks.length > 1) {
    const half = blocks.length >> 1;
    addBlocks(sorted, blocks.slice(0, half), end);
    addBlocks(sorted, blocks.slice(half), end);
  } else if (between > 4 * first.length) {
    for (const place of first.places.subarray(0, first.length))
      setItem(sorted, keyOf(arrays, place), place, end);
  } else {
    const others: Gone = { places: [], ends: [] };
    visitItems(sorted, span, (place, until) => others.places.push(place) + others.ends.push(until) > 0);
    takeItems(sorted, span);
    insertBlocks(sorted, blocksOf(arrays, merged(arrays, first, end, others)));
  }
}

/** Inserts blocks between two keys that stand beside each other. @param end the revision that has deleted all of their keys, if one has */
function insertBlocks(sorted: SortedItems, blocks: readonly Block[], end?: number): void {
  const { arrays } = sorted.slabs;
  const lowOf = ({ places }: Block): string => keyOf(arrays, places[0] as number);
  const lows = blocks.map(lowOf);
  const { block, at } = positionOf(sorted, lows[0] as string);
  const before = at > 0 ? block + 1 : block;
  if (at > 0 && at < (sorted.blocks[block] as Block).length) splitBlock(sorted, block, at);
  // Items were taken out of the next block, perhaps, and what is inserted may come after the first of them.
  const next = sorted.blocks[before];
  if (next !== undefined) sorted.lows[before] = lowOf(next);
  for (const { length } of blocks) sorted.size += length;
  sorted.last = nowhere;
  // They share what they have with each other, and with copies: it is copied before it changes.
  const ends = end === undefined ? undefined : new Float64Array(longestBlock).fill(end);
  const own = blocks.map((one) => ({ ...one, ends: ends ?? one.ends, copies: -1 }));
  sorted.blocks = [...sorted.blocks.slice(0, before), ...own, ...sorted.blocks.slice(before)];
  sorted.lows = [...sorted.lows.slice(0, before), ...lows, ...sorted.lows.slice(before)];
}

/** The parts of blocks that are in a span, in their order or in the opposite one. */
function* partsOf(
  sorted: SortedItems,
  { from, to = `${from}\0` }: Span,
  isDescending = false,
): Generator<{ readonly block: number; readonly low: number; readonly high: number }> {
  if (from >= to || sorted.size === 0) return;
  const first = positionOf(sorted, from);
  const end = positionOf(sorted, to);
  for (let count = 0; count <= end.block - first.block; count += 1) {
    const block = isDescending ? end.block - count : first.block + count;
    const low = block === first.block ? first.at : 0;
    const high = block === end.block ? end.at : (sorted.blocks[block] as Block).length;
    yield { block, low, high };
  }
}

function positionOf(sorted: SortedItems, key: string): Position {
  if (sorted.last.key === key) return sorted.last;
  const { lows, blocks, slabs } = sorted;
  let low = 0;
  let high = lows.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((lows[middle] as string) <= key) low = middle + 1;
    else high = middle;
  }
  const index = Math.max(0, low - 1);
  const block = blocks[index];
  const at = block === undefined ? 0 : positionIn(slabs.arrays, block, key);
  const position = { key, block: index, at };
  sorted.last = position;
  return position;
}

function insertItem(
  sorted: SortedItems,
  { block: index, at }: Omit<Position, 'key'>,
  place: number,
  end: number,
): void {
  const { slabs, blocks, lows, copies } = sorted;
  let [block, position] = [index, at];
  if ((blocks[index]?.length ?? longestBlock) === longestBlock) {
    // Keys that come in their order fill whole blocks.
    if (index >= blocks.length - 1 && (at === longestBlock || blocks.length === 0)) {
      block = blocks.length;
      position = 0;
      blocks.push(emptyBlock(copies));
      lows.push(keyOf(slabs.arrays, place));
    } else {
      const half = longestBlock / 2;
      splitBlock(sorted, index, half);
      if (at > half) [block, position] = [index + 1, at - half];
    }
  }
  insertAt(slabs.arrays, ownBlock(sorted, block), position, place, end);
  sorted.last = nowhere;
  sorted.size += 1;
}

/** Makes a block of its own of the items from a position on. */
function splitBlock(sorted: SortedItems, index: number, at: number): void {
  const { arrays } = sorted.slabs;
  const block = ownBlock(sorted, index);
  const rest = partOf(arrays, block, at, block.length, sorted.copies);
  removeFrom(arrays, block, at, block.length);
  sorted.blocks.splice(index + 1, 0, rest);
  sorted.lows.splice(index + 1, 0, keyOf(arrays, rest.places[0] as number));
}

function removeSome(sorted: SortedItems, index: number, low: number, high: number): void {
  removeFrom(sorted.slabs.arrays, ownBlock(sorted, index), low, high);
  sorted.last = nowhere;
  sorted.size -= high - low;
}

function removeBlocks(sorted: SortedItems, first: number, count: number): void {
  if (count === 0) return;
  sorted.last = nowhere;
  sorted.blocks.splice(first, count);
  sorted.lows.splice(first, count);
}

/** The block for a change. Where copies have it too, it is replaced. */
function ownBlock(sorted: SortedItems, at: number): Block {
  const { blocks, copies, slabs } = sorted;
  const block = blocks[at] as Block;
  if (block.copies === copies) return block;
  const own = partOf(slabs.arrays, block, 0, block.length, copies);
  blocks[at] = own;
  return own;
}
