import { addPiece, type Slabs, slabOf, startOf } from './slabs.js';
import type { Span } from './store-bytes.js';

/**
 * A key as one revision left it. Items stand in slabs, where nothing ever changes in them, and are known by their places. 0
 * stands for no item: a deletion has none.
 */
export interface Item {
  readonly key: string;
  readonly value: string;
  readonly create: number;
  readonly mod: number;
  readonly version: number;
  readonly lease: number;
  /** The id of its lease, if that was granted. */
  readonly leaseId?: string | undefined;
}

/** The bytes of slabs. */
export type Arrays = readonly Buffer[];

/**
 * An item begins with the place of its key's item until then, and with the revision that had deleted that one, if any. What
 * follows stands in snapshots, too: a byte for the kind, the lengths of key and value, four numbers, the key, and the value.
 * Where the highest bit of the kind is set, the id of a granted lease follows in eight bytes.
 */
const stored = 10;
const numbers = { create: 9, mod: 15, version: 21, lease: 27 } as const;
const width = 6;

/** The bytes of a stored item without its key and its value. */
const fixed = 33;

const withId = 0x80;
const idLength = 8;

/** @param before the item of the key until then, or 0 @param end the revision that had deleted that, or 0 */
export function addItem(slabs: Slabs, item: Item, before: number, end: number): number {
  const place = addPiece(slabs, stored + storedLength(item));
  const bytes = slabs.arrays[slabOf(place)] as Buffer;
  const start = startOf(place);
  bytes.writeUInt32BE(before, start);
  bytes.writeUIntBE(end, start + 4, width);
  writeStored(bytes, start + stored, 0, item);
  return place;
}

export function storedLength({ key, value, leaseId }: Item): number {
  return fixed + key.length + value.length + (leaseId === undefined ? 0 : idLength);
}

export function kindAt(bytes: Buffer, start: number): number {
  return (bytes[start] as number) & ~withId;
}

function hasId(bytes: Buffer, start: number): boolean {
  return (bytes[start] as number) >= withId;
}

function idAt(bytes: Buffer, start: number): string | undefined {
  if (!hasId(bytes, start)) return undefined;
  const end = start + fixed + bytes.readUInt32BE(start + 1) + bytes.readUInt32BE(start + 5);
  return String(bytes.readBigInt64BE(end));
}

export function leaseIdOf(arrays: Arrays, place: number): string | undefined {
  return idAt(arrays[slabOf(place)] as Buffer, startOf(place) + stored);
}

/** Writes an item as it stands in snapshots. */
export function writeStored(bytes: Buffer, start: number, kind: number, item: Item): void {
  const { key, value, leaseId } = item;
  bytes[start] = leaseId === undefined ? kind : kind | withId;
  bytes.writeUInt32BE(key.length, start + 1);
  bytes.writeUInt32BE(value.length, start + 5);
  bytes.writeUIntBE(item.create, start + numbers.create, width);
  bytes.writeUIntBE(item.mod, start + numbers.mod, width);
  bytes.writeUIntBE(item.version, start + numbers.version, width);
  bytes.writeUIntBE(item.lease, start + numbers.lease, width);
  bytes.write(key, start + fixed, 'latin1');
  bytes.write(value, start + fixed + key.length, 'latin1');
  if (leaseId !== undefined) bytes.writeBigInt64BE(BigInt(leaseId), start + storedLength(item) - idLength);
}

/** Reads an item as it stands in snapshots. */
export function readStored(bytes: Buffer, start: number): Item {
  const value = start + fixed + bytes.readUInt32BE(start + 1);
  return {
    key: bytes.toString('latin1', start + fixed, value),
    value: bytes.toString('latin1', value, value + bytes.readUInt32BE(start + 5)),
    create: bytes.readUIntBE(start + numbers.create, width),
    mod: bytes.readUIntBE(start + numbers.mod, width),
    version: bytes.readUIntBE(start + numbers.version, width),
    lease: bytes.readUIntBE(start + numbers.lease, width),
    leaseId: idAt(bytes, start),
  };
}

/** The bytes of an item as it stands in snapshots. */
export function lengthAt(arrays: Arrays, place: number): number {
  const id = hasId(arrays[slabOf(place)] as Buffer, startOf(place) + stored) ? idLength : 0;
  return fixed + keyLength(arrays, place) + valueLength(arrays, place) + id;
}

/** Copies an item to where a snapshot is written. */
export function copyStored(arrays: Arrays, place: number, kind: number, to: Buffer, start: number): void {
  const from = startOf(place) + stored;
  (arrays[slabOf(place)] as Buffer).copy(to, start, from, from + lengthAt(arrays, place));
  to[start] = (to[start] as number) | kind;
}

export function numberOf(arrays: Arrays, place: number, name: keyof typeof numbers): number {
  return (arrays[slabOf(place)] as Buffer).readUIntBE(startOf(place) + stored + numbers[name], width);
}

export function keyLength(arrays: Arrays, place: number): number {
  return (arrays[slabOf(place)] as Buffer).readUInt32BE(startOf(place) + stored + 1);
}

export function valueLength(arrays: Arrays, place: number): number {
  return (arrays[slabOf(place)] as Buffer).readUInt32BE(startOf(place) + stored + 5);
}

export function keyOf(arrays: Arrays, place: number): string {
  const start = startOf(place) + stored + fixed;
  return (arrays[slabOf(place)] as Buffer).toString('latin1', start, start + keyLength(arrays, place));
}

export function valueOf(arrays: Arrays, place: number): string {
  const start = startOf(place) + stored + fixed + keyLength(arrays, place);
  return (arrays[slabOf(place)] as Buffer).toString('latin1', start, start + valueLength(arrays, place));
}

/** A view of an item's key in its slab. It is overwritten once the item is freed. */
export function keyBytesOf(arrays: Arrays, place: number): Buffer {
  const start = startOf(place) + stored + fixed;
  return (arrays[slabOf(place)] as Buffer).subarray(start, start + keyLength(arrays, place));
}

/** The same for its value. */
export function valueBytesOf(arrays: Arrays, place: number): Buffer {
  const start = startOf(place) + stored + fixed + keyLength(arrays, place);
  return (arrays[slabOf(place)] as Buffer).subarray(start, start + valueLength(arrays, place));
}

/** Orders two items by their values, without copying these. */
export function compareValues(arrays: Arrays, a: number, b: number): number {
  const [first, second] = [arrays[slabOf(a)] as Buffer, arrays[slabOf(b)] as Buffer];
  const startA = startOf(a) + stored + fixed + keyLength(arrays, a);
  const startB = startOf(b) + stored + fixed + keyLength(arrays, b);
  return first.compare(
    second,
    startB,
    startB + valueLength(arrays, b),
    startA,
    startA + valueLength(arrays, a),
  );
}

/** @returns less than 0 if the key of an item comes before another key, more if it comes after it, and 0 if it is the same */
export function compareKey(arrays: Arrays, place: number, key: string): number {
  const bytes = arrays[slabOf(place)] as Buffer;
  const start = startOf(place) + stored;
  const length = bytes.readUInt32BE(start + 1);
  const both = Math.min(length, key.length);
  for (let at = 0; at < both; at += 1) {
    const difference = (bytes[start + fixed + at] as number) - key.charCodeAt(at);
    if (difference !== 0) return difference;
  }
  return length - key.length;
}

export function isItemWithin(arrays: Arrays, place: number, { from, to }: Span): boolean {
  const order = compareKey(arrays, place, from);
  return to === undefined ? order === 0 : order >= 0 && compareKey(arrays, place, to) < 0;
}

/** @param end the revision that deleted the item, or 0 @returns the key's item at a revision, or 0 */
export function itemAt(arrays: Arrays, place: number, end: number, revision: number): number {
  let [found, until] = [place, end];
  while (found !== 0 && (until === 0 || revision < until)) {
    if (numberOf(arrays, found, 'mod') <= revision) return found;
    const bytes = arrays[slabOf(found)] as Buffer;
    const start = startOf(found);
    until = bytes.readUIntBE(start + 4, width);
    found = bytes.readUInt32BE(start);
  }
  return 0;
}

/** The bytes that count for the quota. Each key takes some 200 more than itself and its value. */
export function sizeOf({ key, value }: Pick<Item, 'key' | 'value'>): number {
  return key.length + value.length + 200;
}

export function sizeAt(arrays: Arrays, place: number): number {
  return keyLength(arrays, place) + valueLength(arrays, place) + 200;
}
