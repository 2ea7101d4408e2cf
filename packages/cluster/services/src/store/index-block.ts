import { compareKey, keyLength, keyOf, numericField, type SlabBuffers, valueLength } from './items.js';

/** Totals for a block: key bytes, value bytes, and the number of items with a lease. */
export interface BlockTotals {
  readonly keys: number;
  readonly values: number;
  readonly leased: number;
}

/** A block of the key index: references (`refs`) to consecutive key-value items, sorted by key. */
export interface Block {
  readonly refs: Uint32Array;
  /**
   * The common prefix of all keys. `heads` holds the next four bytes of each key (an abbreviated key), so most
   * comparisons need not read the item.
   */
  prefix: string;
  readonly heads: Uint32Array;
  /** For deleted keys, the revisions that deleted them. */
  readonly deletedAt: Float64Array;
  length: number;
  totals: BlockTotals;
  /**
   * The index's generation when the block was created. If the generation has advanced since, a snapshot may share the block.
   */
  readonly generation: number;
}

export const blockCapacity = 512;

export function emptyBlock(generation: number): Block {
  return {
    refs: new Uint32Array(blockCapacity),
    prefix: '',
    heads: new Uint32Array(blockCapacity),
    deletedAt: new Float64Array(blockCapacity),
    length: 0,
    totals: { keys: 0, values: 0, leased: 0 },
    generation,
  };
}

/** Deleted items in key order, with the revisions that deleted them. */
export interface Tombstones {
  readonly refs: number[];
  readonly deletedAt: number[];
}

/** Packs items into new blocks. */
export function packBlocks(buffers: SlabBuffers, { refs, deletedAt }: Tombstones): readonly Block[] {
  const blocks: Block[] = [];
  for (let from = 0; from < refs.length; from += blockCapacity) {
    const block = emptyBlock(0);
    block.refs.set(refs.slice(from, from + blockCapacity));
    block.deletedAt.set(deletedAt.slice(from, from + blockCapacity));
    block.length = Math.min(blockCapacity, refs.length - from);
    const [first, last] = [block.refs[0] as number, block.refs[block.length - 1] as number];
    block.prefix = commonPrefix(keyOf(buffers, first), keyOf(buffers, last));
    computeHeads(buffers, block);
    block.totals = computeTotals(buffers, block, 0, block.length);
    blocks.push(block);
  }
  return blocks;
}

/** Merges the items of a block, all deleted by one revision, with other deleted items. */
export function mergeTombstones(
  buffers: SlabBuffers,
  { refs, length }: Block,
  deleteRevision: number,
  existing: Tombstones,
): Tombstones {
  const merged: Tombstones = { refs: [], deletedAt: [] };
  let next = 0;
  const add = (ref: number, revision: number): void =>
    void (merged.refs.push(ref) + merged.deletedAt.push(revision));
  const addExisting = (): void => {
    add(existing.refs[next] as number, existing.deletedAt[next] as number);
    next += 1;
  };
  for (const ref of refs.subarray(0, length)) {
    const key = keyOf(buffers, ref);
    while (next < existing.refs.length && compareKey(buffers, existing.refs[next] as number, key) < 0)
      addExisting();
    add(ref, deleteRevision);
  }
  while (next < existing.refs.length) addExisting();
  return merged;
}

/** Copies a part of a block into a new one. */
export function sliceBlock(
  buffers: SlabBuffers,
  block: Block,
  low: number,
  high: number,
  generation: number,
): Block {
  const part = emptyBlock(generation);
  part.refs.set(block.refs.subarray(low, high));
  part.heads.set(block.heads.subarray(low, high));
  part.deletedAt.set(block.deletedAt.subarray(low, high));
  part.length = high - low;
  part.prefix = block.prefix;
  part.totals = part.length === block.length ? block.totals : computeTotals(buffers, part, 0, part.length);
  const [first, last] = [part.refs[0] as number, part.refs[part.length - 1] as number];
  if (part.length < block.length)
    setPrefix(buffers, part, commonPrefix(keyOf(buffers, first), keyOf(buffers, last)));
  return part;
}

/**
 * Partitions the items of a block by a predicate.
 *
 * @returns undefined for an empty part
 */
export function partitionBlock(
  buffers: SlabBuffers,
  block: Block,
  matches: (ref: number) => boolean,
  generation: number,
): readonly [matching: Block | undefined, rest: Block | undefined] {
  const [matching, rest] = [emptyBlock(generation), emptyBlock(generation)];
  for (let i = 0; i < block.length; i += 1) {
    const ref = block.refs[i] as number;
    const part = matches(ref) ? matching : rest;
    part.refs[part.length] = ref;
    part.heads[part.length] = block.heads[i] as number;
    part.deletedAt[part.length] = block.deletedAt[i] as number;
    part.length += 1;
  }
  if (matching.length === 0) return [undefined, block];
  if (rest.length === 0) return [block, undefined];
  matching.prefix = block.prefix;
  rest.prefix = block.prefix;
  matching.totals = computeTotals(buffers, matching, 0, matching.length);
  rest.totals = addTotals(block.totals, matching.totals, -1);
  return [matching, rest];
}

/** @returns the position of the first item whose key is not less than `key` */
export function positionIn(buffers: SlabBuffers, block: Block, key: string): number {
  const { refs, prefix, heads, length } = block;
  if (!key.startsWith(prefix)) return key < prefix ? 0 : length;
  const head = headOf(key, prefix.length);
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const other = heads[middle] as number;
    const isLess = other === head ? compareKey(buffers, refs[middle] as number, key) < 0 : other < head;
    if (isLess) low = middle + 1;
    else high = middle;
  }
  return low;
}

function headOf(key: string, from: number): number {
  let head = 0;
  for (let i = from; i < from + 4; i += 1) head = 256 * head + (i < key.length ? key.charCodeAt(i) : 0);
  return head;
}

function commonPrefix(a: string, b: string): string {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return a.slice(0, length);
}

function setPrefix(buffers: SlabBuffers, block: Block, prefix: string): void {
  if (block.prefix === prefix) return;
  block.prefix = prefix;
  computeHeads(buffers, block);
}

function computeHeads(buffers: SlabBuffers, { refs, heads, prefix, length }: Block): void {
  for (let i = 0; i < length; i += 1) heads[i] = headOf(keyOf(buffers, refs[i] as number), prefix.length);
}

export function insertAt(
  buffers: SlabBuffers,
  block: Block,
  i: number,
  ref: number,
  deleteRevision: number,
): void {
  const { refs, heads, deletedAt, length } = block;
  const key = keyOf(buffers, ref);
  setPrefix(buffers, block, length === 0 ? key : commonPrefix(block.prefix, key));
  for (const list of [refs, heads, deletedAt]) list.copyWithin(i + 1, i, length);
  refs[i] = ref;
  heads[i] = headOf(key, block.prefix.length);
  deletedAt[i] = deleteRevision;
  block.length += 1;
  block.totals = addTotals(block.totals, computeTotals(buffers, block, i, i + 1), 1);
}

export function replaceAt(
  buffers: SlabBuffers,
  block: Block,
  i: number,
  ref: number,
  deleteRevision: number,
): void {
  const remaining = addTotals(block.totals, computeTotals(buffers, block, i, i + 1), -1);
  block.refs[i] = ref;
  block.deletedAt[i] = deleteRevision;
  block.totals = addTotals(remaining, computeTotals(buffers, block, i, i + 1), 1);
}

export function removeFrom(buffers: SlabBuffers, block: Block, low: number, high: number): void {
  block.totals = addTotals(block.totals, computeTotals(buffers, block, low, high), -1);
  for (const list of [block.refs, block.heads, block.deletedAt]) list.copyWithin(low, high, block.length);
  block.length -= high - low;
}

function computeTotals(buffers: SlabBuffers, { refs }: Block, low: number, high: number): BlockTotals {
  let [keys, values, leased] = [0, 0, 0];
  for (let i = low; i < high; i += 1) {
    const ref = refs[i] as number;
    keys += keyLength(buffers, ref);
    values += valueLength(buffers, ref);
    if (numericField(buffers, ref, 'lease') !== 0) leased += 1;
  }
  return { keys, values, leased };
}

function addTotals(a: BlockTotals, b: BlockTotals, sign = 1): BlockTotals {
  return {
    keys: a.keys + sign * b.keys,
    values: a.values + sign * b.values,
    leased: a.leased + sign * b.leased,
  };
}
