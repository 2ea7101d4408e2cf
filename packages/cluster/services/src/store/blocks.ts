import { type Arrays, compareKey, keyLength, keyOf, numberOf, valueLength } from './items.js';

/** Sums over items: the bytes of their keys and of their values, and the number of those with a lease. */
export interface Sums {
  readonly keys: number;
  readonly values: number;
  readonly leased: number;
}

/** Some items in the order of their keys. */
export interface Block {
  readonly places: Uint32Array;
  /** All keys begin with this. The four bytes after it mostly tell whether a key comes first, without a look at its item. */
  prefix: string;
  readonly heads: Uint32Array;
  /** For keys that are gone, the revisions that deleted them. */
  readonly ends: Float64Array;
  length: number;
  sums: Sums;
  /** The number of copies that there were when it was made. Later copies have it too. */
  readonly copies: number;
}

export const longestBlock = 512;

export function emptyBlock(copies: number): Block {
  return {
    places: new Uint32Array(longestBlock),
    prefix: '',
    heads: new Uint32Array(longestBlock),
    ends: new Float64Array(longestBlock),
    length: 0,
    sums: { keys: 0, values: 0, leased: 0 },
    copies,
  };
}

/** Items in the order of their keys, which are gone, and the revisions that deleted them. */
export interface Gone {
  readonly places: number[];
  readonly ends: number[];
}

/** Blocks of their own with some items. */
export function blocksOf(arrays: Arrays, { places, ends }: Gone): readonly Block[] {
  const blocks: Block[] = [];
  for (let from = 0; from < places.length; from += longestBlock) {
    const block = emptyBlock(0);
    block.places.set(places.slice(from, from + longestBlock));
    block.ends.set(ends.slice(from, from + longestBlock));
    block.length = Math.min(longestBlock, places.length - from);
    const [first, last] = [block.places[0] as number, block.places[block.length - 1] as number];
    block.prefix = common(keyOf(arrays, first), keyOf(arrays, last));
    findHeads(arrays, block);
    block.sums = sumsOf(arrays, block, 0, block.length);
    blocks.push(block);
  }
  return blocks;
}

/** The items of a block, all of which one revision has deleted, and others, in the order of their keys. */
export function merged(arrays: Arrays, { places, length }: Block, end: number, others: Gone): Gone {
  const all: Gone = { places: [], ends: [] };
  let next = 0;
  const add = (place: number, until: number): void => void (all.places.push(place) + all.ends.push(until));
  const addOther = (): void => {
    add(others.places[next] as number, others.ends[next] as number);
    next += 1;
  };
  for (const place of places.subarray(0, length)) {
    const key = keyOf(arrays, place);
    while (next < others.places.length && compareKey(arrays, others.places[next] as number, key) < 0)
      addOther();
    add(place, end);
  }
  while (next < others.places.length) addOther();
  return all;
}

/** A block of its own with a part of another's items. */
export function partOf(arrays: Arrays, block: Block, low: number, high: number, copies: number): Block {
  const part = emptyBlock(copies);
  part.places.set(block.places.subarray(low, high));
  part.heads.set(block.heads.subarray(low, high));
  part.ends.set(block.ends.subarray(low, high));
  part.length = high - low;
  part.prefix = block.prefix;
  part.sums = part.length === block.length ? block.sums : sumsOf(arrays, part, 0, part.length);
  const [first, last] = [part.places[0] as number, part.places[part.length - 1] as number];
  if (part.length < block.length) beginWith(arrays, part, common(keyOf(arrays, first), keyOf(arrays, last)));
  return part;
}

/**
 * Parts the items of a block in those that are meant and the others.
 *
 * @returns undefined in the place of a part without items
 */
export function parted(
  arrays: Arrays,
  block: Block,
  isMeant: (place: number) => boolean,
  copies: number,
): readonly [meant: Block | undefined, others: Block | undefined] {
  const [meant, others] = [emptyBlock(copies), emptyBlock(copies)];
  for (let at = 0; at < block.length; at += 1) {
    const place = block.places[at] as number;
    const part = isMeant(place) ? meant : others;
    part.places[part.length] = place;
    part.heads[part.length] = block.heads[at] as number;
    part.ends[part.length] = block.ends[at] as number;
    part.length += 1;
  }
  if (meant.length === 0) return [undefined, block];
  if (others.length === 0) return [block, undefined];
  meant.prefix = block.prefix;
  others.prefix = block.prefix;
  meant.sums = sumsOf(arrays, meant, 0, meant.length);
  others.sums = added(block.sums, meant.sums, -1);
  return [meant, others];
}

/** @returns the position of the first item whose key is not less */
export function positionIn(arrays: Arrays, block: Block, key: string): number {
  const { places, prefix, heads, length } = block;
  if (!key.startsWith(prefix)) return key < prefix ? 0 : length;
  const head = headOf(key, prefix.length);
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const other = heads[middle] as number;
    const isLess = other === head ? compareKey(arrays, places[middle] as number, key) < 0 : other < head;
    if (isLess) low = middle + 1;
    else high = middle;
  }
  return low;
}

function headOf(key: string, from: number): number {
  let head = 0;
  for (let at = from; at < from + 4; at += 1) head = 256 * head + (at < key.length ? key.charCodeAt(at) : 0);
  return head;
}

function common(one: string, other: string): string {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length += 1;
  return one.slice(0, length);
}

function beginWith(arrays: Arrays, block: Block, prefix: string): void {
  if (block.prefix === prefix) return;
  block.prefix = prefix;
  findHeads(arrays, block);
}

function findHeads(arrays: Arrays, { places, heads, prefix, length }: Block): void {
  for (let at = 0; at < length; at += 1)
    heads[at] = headOf(keyOf(arrays, places[at] as number), prefix.length);
}

export function insertAt(arrays: Arrays, block: Block, at: number, place: number, end: number): void {
  const { places, heads, ends, length } = block;
  const key = keyOf(arrays, place);
  beginWith(arrays, block, length === 0 ? key : common(block.prefix, key));
  for (const list of [places, heads, ends]) list.copyWithin(at + 1, at, length);
  places[at] = place;
  heads[at] = headOf(key, block.prefix.length);
  ends[at] = end;
  block.length += 1;
  block.sums = added(block.sums, sumsOf(arrays, block, at, at + 1), 1);
}

export function replaceAt(arrays: Arrays, block: Block, at: number, place: number, end: number): void {
  const less = added(block.sums, sumsOf(arrays, block, at, at + 1), -1);
  block.places[at] = place;
  block.ends[at] = end;
  block.sums = added(less, sumsOf(arrays, block, at, at + 1), 1);
}

export function removeFrom(arrays: Arrays, block: Block, low: number, high: number): void {
  block.sums = added(block.sums, sumsOf(arrays, block, low, high), -1);
  for (const list of [block.places, block.heads, block.ends]) list.copyWithin(low, high, block.length);
  block.length -= high - low;
}

function sumsOf(arrays: Arrays, { places }: Block, low: number, high: number): Sums {
  let [keys, values, leased] = [0, 0, 0];
  for (let at = low; at < high; at += 1) {
    const place = places[at] as number;
    keys += keyLength(arrays, place);
    values += valueLength(arrays, place);
    if (numberOf(arrays, place, 'lease') !== 0) leased += 1;
  }
  return { keys, values, leased };
}

function added(a: Sums, b: Sums, times = 1): Sums {
  return {
    keys: a.keys + times * b.keys,
    values: a.values + times * b.values,
    leased: a.leased + times * b.leased,
  };
}
