import type { Block as Items, Sums } from './blocks.js';
import { keyOf } from './items.js';
import { freePiece } from './slabs.js';
import { deleteItem, getItem, type SortedItems } from './sorted-items.js';

/**
 * All changes since the last compaction, in their order: watchers get them, and reads at older revisions need them. They are
 * numbered from 0 on, and stand in blocks, because a list of a million entries takes long to grow.
 */
export class History {
  blocks: Block[] = [];
  /** The first change in the blocks, the first that is not forgotten, and the next one. */
  first = 0;
  start = 0;
  end = 0;
  /** The first change whose memory is not freed. */
  freed = 0;
  /** The bytes that all changes kept from being forgotten, and those of them that are forgotten since. */
  sum = 0;
  forgotten = 0;
  /** Reads in progress on this member. The changes from theirs on are not freed, even if they are compacted. */
  readonly pins: Set<{ readonly change: number }> = new Set();
}

const blockLength = 1024;

class Block {
  /** The items that the changes made: 0 for a deletion. */
  readonly items: Uint32Array = new Uint32Array(blockLength);
  /** The items that the keys had until then, or 0. */
  readonly befores: Uint32Array = new Uint32Array(blockLength);
  readonly revisions: Float64Array = new Float64Array(blockLength);
  /** `sum` after each change, or after a later one of the same revision. */
  readonly sums: Float64Array = new Float64Array(blockLength);
}

/** The history as it is now. It stays so, whatever is added or forgotten. */
export function historyNow(history: History): History {
  return Object.assign(new History(), history, { blocks: history.blocks.slice() });
}

/** @param bytes the memory that the change keeps from being freed */
export function addChange(
  history: History,
  revision: number,
  item: number,
  before: number,
  bytes: number,
): void {
  history.sum += bytes;
  const at = history.end % blockLength;
  if (at === 0) history.blocks.push(new Block());
  const block = history.blocks.at(-1) as Block;
  block.items[at] = item;
  block.befores[at] = before;
  block.revisions[at] = revision;
  block.sums[at] = history.sum;
  history.end += 1;
}

/** Adds the deletion of many items at once. */
export function addDeletions(history: History, revision: number, deleted: readonly Items[]): void {
  let left = 0;
  for (const { sums, length } of deleted) {
    history.sum += bytesOfDeletions(sums, length);
    left += length;
  }
  // What is the same in many blocks is there once: nothing changes in a full block.
  const revisions = new Float64Array(blockLength).fill(revision);
  const sums = new Float64Array(blockLength).fill(history.sum);
  for (const { places, length } of deleted) {
    for (let done = 0; done < length; ) {
      const at = history.end % blockLength;
      if (at === 0 && left >= blockLength)
        history.blocks.push(Object.assign(new Block(), { revisions, sums }));
      else if (at === 0) history.blocks.push(new Block());
      const block = history.blocks.at(-1) as Block;
      const count = Math.min(length - done, blockLength - at);
      block.befores.set(places.subarray(done, done + count), at);
      if (block.sums !== sums) {
        block.revisions.fill(revision, at, at + count);
        block.sums.fill(history.sum, at, at + count);
      }
      done += count;
      left -= count;
      history.end += count;
    }
  }
}

/** The bytes that deletions keep from being freed: for each those of the key, and of the deleted item, and 200 for both. */
export function bytesOfDeletions({ keys, values }: Sums, count: number): number {
  return 2 * keys + values + 400 * count;
}

function entry(
  { blocks, first }: History,
  at: number,
  of: 'items' | 'befores' | 'revisions' | 'sums',
): number {
  return (blocks[Math.floor((at - first) / blockLength)] as Block)[of][at % blockLength] as number;
}

/** The item that a change made, or 0 for a deletion. */
export const changedItem = (history: History, at: number): number => entry(history, at, 'items');

/** The item that the key had until a change, or 0. */
export const itemBefore = (history: History, at: number): number => entry(history, at, 'befores');

export const revisionOf = (history: History, at: number): number => entry(history, at, 'revisions');

/** The bytes that are kept for older revisions only. */
export function historyBytes({ sum, forgotten }: History): number {
  return sum - forgotten;
}

/** The bytes that a revision and all later ones keep. @param at the first change of that revision */
export function bytesFrom(history: History, at: number): number {
  return history.sum - (at > history.start ? entry(history, at - 1, 'sums') : history.forgotten);
}

/** The first change of a revision, or of a later one. */
export function changeFrom(history: History, revision: number): number {
  return firstWhere(history, (at) => revisionOf(history, at) >= revision);
}

/** The first change after a revision that is either not compacted or pinned. */
export function changeAfter(history: History, revision: number): number {
  return firstWhere({ start: history.freed, end: history.end }, (at) => revisionOf(history, at) > revision);
}

/** The value that `forgotten` has once a revision and all earlier ones are compacted. */
export function bytesUpTo(history: History, revision: number): number {
  return history.sum - bytesFrom(history, changeFrom(history, revision + 1));
}

/** The first revision from which on the changes keep no more than so many bytes. */
export function revisionWithin(history: History, bytes: number): number {
  const at = firstWhere(history, (change) => entry(history, change, 'sums') >= history.sum - bytes);
  return revisionOf(history, at) + 1;
}

/** The first change for which `holds`. It must hold for all after it too. */
function firstWhere({ start, end }: Pick<History, 'start' | 'end'>, holds: (at: number) => boolean): number {
  let low = start;
  let high = end;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function forgetBefore(history: History, revision: number): void {
  const start = changeFrom(history, revision);
  if (start === history.start) return;
  history.forgotten = entry(history, start - 1, 'sums');
  history.start = start;
}

/** The first change whose memory is still needed. */
export function firstNeeded({ start, pins }: History): number {
  let first = start;
  for (const { change } of pins) first = Math.min(first, change);
  return first;
}

/** Frees the memory of what is forgotten, some of it at a time. Nobody sees from outside how far this is. */
export function freeForgotten(history: History, gone: SortedItems, maxChanges: number): void {
  const { slabs } = gone;
  const end = Math.min(firstNeeded(history), history.freed + maxChanges);
  for (; history.freed < end; history.freed += 1) {
    const before = itemBefore(history, history.freed);
    if (before === 0) continue;
    if (changedItem(history, history.freed) === 0) {
      const key = keyOf(slabs.arrays, before);
      if (getItem(gone, key) === before) deleteItem(gone, key);
    }
    freePiece(slabs, before);
  }
  for (; history.freed - history.first >= blockLength; history.first += blockLength) history.blocks.shift();
}
