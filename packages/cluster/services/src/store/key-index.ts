import {
  type Block,
  blockCapacity,
  emptyBlock,
  insertAt,
  mergeTombstones,
  packBlocks,
  partitionBlock,
  positionIn,
  removeFrom,
  replaceAt,
  sliceBlock,
  type Tombstones,
} from './index-block.js';
import { compareKey, keyOf, numericField } from './items.js';
import type { KeyInterval } from './keys.js';
import type { Slabs } from './slabs.js';

/**
 * A sorted index of items (key versions). It holds their refs (addresses in `slabs`) in blocks of a few hundred. A
 * lookup takes two binary searches, and a key range is counted or removed a block at a time.
 */
export interface KeyIndex {
  readonly slabs: Slabs;
  blocks: Block[];
  /** For each block, a lower bound: greater than all keys of earlier blocks, and not greater than its own first key. */
  lowerBounds: string[];
  size: number;
  /** Incremented for each snapshot. A block of an older generation is copied before it is changed. */
  generation: number;
  /** Caches the last lookup, because a command looks up the same key several times. */
  lastLookup: Position;
}

interface Position {
  readonly key: string;
  readonly block: number;
  /** The first item in the block whose key is not less than `key`. */
  readonly offset: number;
}

const noPosition: Position = { key: '', block: 0, offset: 0 };

export function createKeyIndex(slabs: Slabs): KeyIndex {
  return { slabs, blocks: [], lowerBounds: [], size: 0, generation: 0, lastLookup: noPosition };
}

/** @returns the ref of a key's item, or 0 */
export function getItem(keyIndex: KeyIndex, key: string): number {
  const { block, offset } = positionOf(keyIndex, key);
  const candidate = keyIndex.blocks[block];
  if (candidate === undefined || offset === candidate.length) return 0;
  const ref = candidate.refs[offset] as number;
  return compareKey(keyIndex.slabs.buffers, ref, key) === 0 ? ref : 0;
}

/** The revision that deleted a key, or 0 if it is not a tombstone. The key must be in the index. */
export function deletionRevision(keyIndex: KeyIndex, key: string): number {
  const { block, offset } = positionOf(keyIndex, key);
  return (keyIndex.blocks[block] as Block).deletedAt[offset] as number;
}

/** Inserts an item, or replaces the one with the same key. */
export function setItem(keyIndex: KeyIndex, key: string, ref: number, deleteRevision = 0): void {
  const { buffers } = keyIndex.slabs;
  const exists = getItem(keyIndex, key) !== 0;
  const { block, offset } = positionOf(keyIndex, key);
  if (exists) replaceAt(buffers, writableBlock(keyIndex, block), offset, ref, deleteRevision);
  else insertItem(keyIndex, { block, offset }, ref, deleteRevision);
}

export function deleteItem(keyIndex: KeyIndex, key: string): void {
  if (getItem(keyIndex, key) === 0) return;
  const { block, offset } = positionOf(keyIndex, key);
  removeFromBlock(keyIndex, block, offset, offset + 1);
  if (keyIndex.blocks[block]?.length === 0) removeBlocks(keyIndex, block, 1);
}

export function countItems(keyIndex: KeyIndex, { from, to }: KeyInterval): number {
  if (to === undefined) return getItem(keyIndex, from) === 0 ? 0 : 1;
  if (from >= to) return 0;
  const first = positionOf(keyIndex, from);
  const end = positionOf(keyIndex, to);
  let count = end.offset - first.offset;
  for (let block = first.block; block < end.block; block += 1)
    count += (keyIndex.blocks[block] as Block).length;
  return count;
}

/** Calls `visit` for the items of an interval in ascending or descending order, until it returns false. */
export function visitItems(
  keyIndex: KeyIndex,
  interval: KeyInterval,
  visit: (ref: number, deleteRevision: number) => boolean,
  isDescending = false,
): void {
  if (interval.to === undefined) {
    const ref = getItem(keyIndex, interval.from);
    if (ref !== 0) visit(ref, deletionRevision(keyIndex, interval.from));
    return;
  }
  for (const { block, low, high } of partsOf(keyIndex, interval, isDescending)) {
    const { refs, deletedAt } = keyIndex.blocks[block] as Block;
    for (let i = 0; i < high - low; i += 1) {
      const offset = isDescending ? high - 1 - i : low + i;
      if (!visit(refs[offset] as number, deletedAt[offset] as number)) return;
    }
  }
}

/** A copy-on-write snapshot of the current refs, for iterating later. */
export function snapshotItems(keyIndex: KeyIndex): readonly Uint32Array[] {
  keyIndex.generation += 1;
  return keyIndex.blocks.map(({ refs, length }) => refs.subarray(0, length));
}

/** Removes all items of an interval. @returns the removed items in blocks, which must not be modified */
export function removeItems(keyIndex: KeyIndex, interval: KeyInterval): readonly Block[] {
  const removed: Block[] = [];
  let [first, wholeBlocks] = [0, 0];
  for (const { block: index, low, high } of partsOf(keyIndex, interval)) {
    const block = keyIndex.blocks[index] as Block;
    if (high - low === block.length) {
      removed.push(block);
      keyIndex.size -= block.length;
      first = index - wholeBlocks;
      wholeBlocks += 1;
    } else if (low < high) {
      removed.push(sliceBlock(keyIndex.slabs.buffers, block, low, high, 0));
      removeFromBlock(keyIndex, index, low, high);
    }
  }
  removeBlocks(keyIndex, first, wholeBlocks);
  return removed;
}

/** Removes all items that are attached to a lease. @returns the removed items in blocks, which must not be modified */
export function removeLeased(keyIndex: KeyIndex, lease: number): readonly Block[] {
  const { slabs, generation } = keyIndex;
  const isAttached = (ref: number): boolean => numericField(slabs.buffers, ref, 'lease') === lease;
  const removed: Block[] = [];
  const remaining = { blocks: [] as Block[], lowerBounds: [] as string[] };
  for (const [index, block] of keyIndex.blocks.entries()) {
    const [attached, rest] =
      block.totals.leased === 0
        ? [undefined, block]
        : partitionBlock(slabs.buffers, block, isAttached, generation);
    if (attached !== undefined) {
      removed.push(attached);
      keyIndex.size -= attached.length;
    }
    if (rest === undefined) continue;
    remaining.blocks.push(rest);
    remaining.lowerBounds.push(keyIndex.lowerBounds[index] as string);
  }
  Object.assign(keyIndex, remaining, { lastLookup: noPosition });
  return removed;
}

/** Adds sorted blocks whose keys were all deleted by one revision. None of the keys may be in the index already. */
export function addBlocks(keyIndex: KeyIndex, blocks: readonly Block[], deleteRevision: number): void {
  const [first, last] = [blocks[0], blocks.at(-1)];
  if (first === undefined || last === undefined) return;
  const { buffers } = keyIndex.slabs;
  const lastKey = keyOf(buffers, last.refs[last.length - 1] as number);
  const interval = { from: keyOf(buffers, first.refs[0] as number), to: `${lastKey}\0` };
  const overlapCount = countItems(keyIndex, interval);
  if (overlapCount === 0) {
    insertBlocks(keyIndex, blocks, deleteRevision);
  } else if (blocks.length > 1) {
    const half = blocks.length >> 1;
    addBlocks(keyIndex, blocks.slice(0, half), deleteRevision);
    addBlocks(keyIndex, blocks.slice(half), deleteRevision);
  } else if (overlapCount > 4 * first.length) {
    for (const ref of first.refs.subarray(0, first.length))
      setItem(keyIndex, keyOf(buffers, ref), ref, deleteRevision);
  } else {
    const existing: Tombstones = { refs: [], deletedAt: [] };
    visitItems(
      keyIndex,
      interval,
      (ref, revision) => existing.refs.push(ref) + existing.deletedAt.push(revision) > 0,
    );
    removeItems(keyIndex, interval);
    insertBlocks(keyIndex, packBlocks(buffers, mergeTombstones(buffers, first, deleteRevision, existing)));
  }
}

/**
 * Inserts blocks between two adjacent keys.
 *
 * @param deleteRevision the revision that deleted the blocks' keys, if it is the same for all of them
 */
function insertBlocks(keyIndex: KeyIndex, blocks: readonly Block[], deleteRevision?: number): void {
  const { buffers } = keyIndex.slabs;
  const firstKeyOf = ({ refs }: Block): string => keyOf(buffers, refs[0] as number);
  const lowerBounds = blocks.map(firstKeyOf);
  const { block, offset } = positionOf(keyIndex, lowerBounds[0] as string);
  const insertIndex = offset > 0 ? block + 1 : block;
  if (offset > 0 && offset < (keyIndex.blocks[block] as Block).length) splitBlock(keyIndex, block, offset);
  // The next block may have lost its first items, so its old lower bound may be below the inserted keys.
  const next = keyIndex.blocks[insertIndex];
  if (next !== undefined) keyIndex.lowerBounds[insertIndex] = firstKeyOf(next);
  for (const { length } of blocks) keyIndex.size += length;
  keyIndex.lastLookup = noPosition;
  // The blocks share arrays with each other and with snapshots. Generation -1 makes them copy-on-write.
  const deletedAt =
    deleteRevision === undefined ? undefined : new Float64Array(blockCapacity).fill(deleteRevision);
  const inserted = blocks.map((shared) => ({
    ...shared,
    deletedAt: deletedAt ?? shared.deletedAt,
    generation: -1,
  }));
  keyIndex.blocks = [
    ...keyIndex.blocks.slice(0, insertIndex),
    ...inserted,
    ...keyIndex.blocks.slice(insertIndex),
  ];
  keyIndex.lowerBounds = [
    ...keyIndex.lowerBounds.slice(0, insertIndex),
    ...lowerBounds,
    ...keyIndex.lowerBounds.slice(insertIndex),
  ];
}

/** The parts of blocks that an interval covers, in ascending or descending order. */
function* partsOf(
  keyIndex: KeyIndex,
  { from, to = `${from}\0` }: KeyInterval,
  isDescending = false,
): Generator<{ readonly block: number; readonly low: number; readonly high: number }> {
  if (from >= to || keyIndex.size === 0) return;
  const first = positionOf(keyIndex, from);
  const end = positionOf(keyIndex, to);
  for (let count = 0; count <= end.block - first.block; count += 1) {
    const block = isDescending ? end.block - count : first.block + count;
    const low = block === first.block ? first.offset : 0;
    const high = block === end.block ? end.offset : (keyIndex.blocks[block] as Block).length;
    yield { block, low, high };
  }
}

function positionOf(keyIndex: KeyIndex, key: string): Position {
  if (keyIndex.lastLookup.key === key) return keyIndex.lastLookup;
  const { lowerBounds, blocks, slabs } = keyIndex;
  let low = 0;
  let high = lowerBounds.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((lowerBounds[middle] as string) <= key) low = middle + 1;
    else high = middle;
  }
  const index = Math.max(0, low - 1);
  const block = blocks[index];
  const offset = block === undefined ? 0 : positionIn(slabs.buffers, block, key);
  const position = { key, block: index, offset };
  keyIndex.lastLookup = position;
  return position;
}

function insertItem(
  keyIndex: KeyIndex,
  { block: index, offset }: Omit<Position, 'key'>,
  ref: number,
  deleteRevision: number,
): void {
  const { slabs, blocks, lowerBounds, generation } = keyIndex;
  let [block, position] = [index, offset];
  if ((blocks[index]?.length ?? blockCapacity) === blockCapacity) {
    // Keys that are inserted in ascending order fill whole blocks.
    if (index >= blocks.length - 1 && (offset === blockCapacity || blocks.length === 0)) {
      block = blocks.length;
      position = 0;
      blocks.push(emptyBlock(generation));
      lowerBounds.push(keyOf(slabs.buffers, ref));
    } else {
      const half = blockCapacity / 2;
      splitBlock(keyIndex, index, half);
      if (offset > half) [block, position] = [index + 1, offset - half];
    }
  }
  insertAt(slabs.buffers, writableBlock(keyIndex, block), position, ref, deleteRevision);
  keyIndex.lastLookup = noPosition;
  keyIndex.size += 1;
}

/** Moves the items at and after `offset` into a new block. */
function splitBlock(keyIndex: KeyIndex, index: number, offset: number): void {
  const { buffers } = keyIndex.slabs;
  const block = writableBlock(keyIndex, index);
  const rest = sliceBlock(buffers, block, offset, block.length, keyIndex.generation);
  removeFrom(buffers, block, offset, block.length);
  keyIndex.blocks.splice(index + 1, 0, rest);
  keyIndex.lowerBounds.splice(index + 1, 0, keyOf(buffers, rest.refs[0] as number));
}

function removeFromBlock(keyIndex: KeyIndex, index: number, low: number, high: number): void {
  removeFrom(keyIndex.slabs.buffers, writableBlock(keyIndex, index), low, high);
  keyIndex.lastLookup = noPosition;
  keyIndex.size -= high - low;
}

function removeBlocks(keyIndex: KeyIndex, first: number, count: number): void {
  if (count === 0) return;
  keyIndex.lastLookup = noPosition;
  keyIndex.blocks.splice(first, count);
  keyIndex.lowerBounds.splice(first, count);
}

/** Returns a block for modification, after copying it if a snapshot may share it. */
function writableBlock(keyIndex: KeyIndex, index: number): Block {
  const { blocks, generation, slabs } = keyIndex;
  const block = blocks[index] as Block;
  if (block.generation === generation) return block;
  const copy = sliceBlock(slabs.buffers, block, 0, block.length, generation);
  blocks[index] = copy;
  return copy;
}
