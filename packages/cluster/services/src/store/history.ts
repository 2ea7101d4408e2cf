import type { BlockTotals, Block as IndexBlock } from './index-block.js';
import { keyOf } from './items.js';
import { deleteItem, getItem, type KeyIndex } from './key-index.js';
import { freeCell } from './slabs.js';

/**
 * All changes since the last compaction, in order, for watchers and for reads at older revisions. Changes are numbered
 * from 0 and stored in blocks, because growing an array of a million entries is slow.
 */
export class History {
  blocks: Block[] = [];
  /** Change indexes: `first` is the first in `blocks`, `start` the first uncompacted, and `end` the next to be added. */
  first = 0;
  start = 0;
  end = 0;
  /** The first change whose memory is not freed. */
  freed = 0;
  /** The cumulative size of all changes ever added, and of those that have been compacted. */
  totalBytes = 0;
  compactedBytes = 0;
  /**
   * Whether the changes of the compaction revision are free of charge, and have no previous items, as in etcd. Releases
   * up to 1.4.0 keep and charge them, so a command turns this on, for good. The next compaction frees their memory.
   */
  dropsPrevious = false;
  /** The first change whose previous item is part of the state. */
  previousFrom = 0;
  /** Reads in progress on this member. Changes from their position on are not freed, even if they are compacted. */
  readonly pins: Set<{ readonly change: number }> = new Set();
}

const blockLength = 1024;

class Block {
  /** The item (a reference to a stored version of a key) that each change created, or 0 for a deletion. */
  readonly items: Uint32Array = new Uint32Array(blockLength);
  /** The key's previous item, or 0. */
  readonly previousItems: Uint32Array = new Uint32Array(blockLength);
  readonly revisions: Float64Array = new Float64Array(blockLength);
  /** `totalBytes` after each change, or after a later change of the same revision. */
  readonly cumulativeBytes: Float64Array = new Float64Array(blockLength);
}

/** A snapshot of the history, which later changes and compactions do not affect. */
export function snapshotHistory(history: History): History {
  return Object.assign(new History(), history, { blocks: history.blocks.slice() });
}

/** @param bytes the memory that the change retains */
export function addChange(
  history: History,
  revision: number,
  item: number,
  previous: number,
  bytes: number,
): void {
  history.totalBytes += bytes;
  const index = history.end % blockLength;
  if (index === 0) history.blocks.push(new Block());
  const block = history.blocks.at(-1) as Block;
  block.items[index] = item;
  block.previousItems[index] = previous;
  block.revisions[index] = revision;
  block.cumulativeBytes[index] = history.totalBytes;
  history.end += 1;
}

/** Records a bulk deletion. */
export function addDeletions(history: History, revision: number, deleted: readonly IndexBlock[]): void {
  let remaining = 0;
  for (const { totals, length } of deleted) {
    history.totalBytes += bytesOfDeletions(totals, length);
    remaining += length;
  }
  // Full blocks are immutable, so they can share these arrays.
  const revisions = new Float64Array(blockLength).fill(revision);
  const cumulativeBytes = new Float64Array(blockLength).fill(history.totalBytes);
  for (const { refs, length } of deleted) {
    for (let done = 0; done < length;) {
      const index = history.end % blockLength;
      if (index === 0 && remaining >= blockLength)
        history.blocks.push(Object.assign(new Block(), { revisions, cumulativeBytes }));
      else if (index === 0) history.blocks.push(new Block());
      const block = history.blocks.at(-1) as Block;
      const count = Math.min(length - done, blockLength - index);
      block.previousItems.set(refs.subarray(done, done + count), index);
      if (block.cumulativeBytes !== cumulativeBytes) {
        block.revisions.fill(revision, index, index + count);
        block.cumulativeBytes.fill(history.totalBytes, index, index + count);
      }
      done += count;
      remaining -= count;
      history.end += count;
    }
  }
}

/** The bytes that deletions add to the history. Each is charged for its key and for the deleted item, with 200 bytes of overhead apiece. */
export function bytesOfDeletions({ keys, values }: BlockTotals, count: number): number {
  return 2 * keys + values + 400 * count;
}

function readColumn(
  { blocks, first }: History,
  index: number,
  column: 'items' | 'previousItems' | 'revisions' | 'cumulativeBytes',
): number {
  return (blocks[Math.floor((index - first) / blockLength)] as Block)[column][index % blockLength] as number;
}

/** The item that a change created, or 0 for a deletion. */
export const changedItem = (history: History, index: number): number => readColumn(history, index, 'items');

/** The key's item before a change, or 0. */
export const itemBefore = (history: History, index: number): number =>
  readColumn(history, index, 'previousItems');

export const revisionOf = (history: History, index: number): number =>
  readColumn(history, index, 'revisions');

/** The bytes that are retained only for older revisions. */
export function historyBytes({ totalBytes, compactedBytes }: History): number {
  return totalBytes - compactedBytes;
}

/** The bytes of history that a revision and all later ones occupy. @param index the first change of that revision */
export function bytesFrom(history: History, index: number): number {
  return (
    history.totalBytes -
    (index > history.start ? readColumn(history, index - 1, 'cumulativeBytes') : history.compactedBytes)
  );
}

/** The first change at or after a revision. */
export function firstChangeFrom(history: History, revision: number): number {
  return firstWhere(history, (index) => revisionOf(history, index) >= revision);
}

/** The first change after a revision. The search includes compacted changes that are not freed yet, such as pinned ones. */
export function changeAfter(history: History, revision: number): number {
  return firstWhere(
    { start: history.freed, end: history.end },
    (index) => revisionOf(history, index) > revision,
  );
}

/** The value of `compactedBytes` once a revision and all earlier ones are compacted. */
export function bytesUpTo(history: History, revision: number): number {
  return history.totalBytes - bytesFrom(history, firstChangeFrom(history, revision + 1));
}

/** The lowest compaction revision that leaves at most `bytes` of history. */
export function revisionWithin(history: History, bytes: number): number {
  const index = firstWhere(
    history,
    (change) => readColumn(history, change, 'cumulativeBytes') >= history.totalBytes - bytes,
  );
  return revisionOf(history, index) + 1;
}

/** Binary search for the first change that satisfies a monotonic predicate. */
function firstWhere(
  { start, end }: Pick<History, 'start' | 'end'>,
  predicate: (index: number) => boolean,
): number {
  let low = start;
  let high = end;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (predicate(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function compactHistory(history: History, revision: number): void {
  const start = firstChangeFrom(history, revision);
  const previousFrom = history.dropsPrevious ? firstChangeFrom(history, revision + 1) : start;
  history.compactedBytes = history.totalBytes - bytesFrom(history, previousFrom);
  history.previousFrom = previousFrom;
  history.start = start;
}

/** The first change whose memory is still needed. */
export function oldestRetainedChange({ start, pins }: History): number {
  let first = start;
  for (const { change } of pins) first = Math.min(first, change);
  return first;
}

/** Frees the memory of compacted changes incrementally. Progress is not observable, so it may differ between members. */
export function freeCompacted(history: History, tombstones: KeyIndex, maxChanges: number): void {
  const { slabs } = tombstones;
  const end = Math.min(oldestRetainedChange(history), history.freed + maxChanges);
  for (; history.freed < end; history.freed += 1) {
    const previous = itemBefore(history, history.freed);
    if (previous === 0) continue;
    if (changedItem(history, history.freed) === 0) {
      const key = keyOf(slabs.buffers, previous);
      if (getItem(tombstones, key) === previous) deleteItem(tombstones, key);
    }
    freeCell(slabs, previous);
  }
  for (; history.freed - history.first >= blockLength; history.first += blockLength) history.blocks.shift();
}
