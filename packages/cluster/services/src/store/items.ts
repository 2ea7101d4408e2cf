import type { KeyInterval } from './keys.js';
import { allocateCell, type Slabs, slabOf, startOf } from './slabs.js';

/**
 * One version of a key. Items are immutable, are stored in slabs, and are identified by a ref (an address in
 * `Slabs`). The ref 0 means no item. A deletion does not create an item.
 */
export interface Item {
  readonly key: string;
  readonly value: string;
  /** The revisions at which the key was created and last modified. */
  readonly create: number;
  readonly mod: number;
  readonly version: number;
  /** The session that backs the key's lease (a dedicated one for a detached lease), or 0. */
  readonly lease: number;
  /** The lease id, if the key has a detached lease (one that is not tied to a client session). */
  readonly leaseId?: string | undefined;
}

/** The buffers of the slabs, by slab number. */
export type SlabBuffers = readonly Buffer[];

/**
 * An item starts with a link to the key's previous version: its ref, and the revision that deleted it, if any. The rest
 * is the stored form, which snapshots use too: a kind byte (the record type in a snapshot), the key and value lengths,
 * the four fields of `numberOffsets`, the key and the value. If the highest bit of the kind byte is set, the 8-byte id
 * of a detached lease follows.
 */
const linkBytes = 10;
const numberOffsets = { create: 9, mod: 15, version: 21, lease: 27 } as const;
const numberBytes = 6;

/** The size of the stored form without key and value. */
const headerBytes = 33;

const leaseIdFlag = 0x80;
const leaseIdBytes = 8;

/** @param previous the key's previous item, or 0 @param deletedAt the revision that deleted that item, or 0 */
export function addItem(slabs: Slabs, item: Item, previous: number, deletedAt: number): number {
  const ref = allocateCell(slabs, linkBytes + storedLength(item));
  const bytes = slabs.buffers[slabOf(ref)] as Buffer;
  const start = startOf(ref);
  bytes.writeUInt32BE(previous, start);
  bytes.writeUIntBE(deletedAt, start + 4, numberBytes);
  writeStored(bytes, start + linkBytes, 0, item);
  return ref;
}

export function storedLength({ key, value, leaseId }: Item): number {
  return headerBytes + key.length + value.length + (leaseId === undefined ? 0 : leaseIdBytes);
}

export function kindAt(bytes: Buffer, start: number): number {
  return (bytes[start] as number) & ~leaseIdFlag;
}

function hasLeaseId(bytes: Buffer, start: number): boolean {
  return (bytes[start] as number) >= leaseIdFlag;
}

function leaseIdAt(bytes: Buffer, start: number): string | undefined {
  if (!hasLeaseId(bytes, start)) return undefined;
  const end = start + headerBytes + bytes.readUInt32BE(start + 1) + bytes.readUInt32BE(start + 5);
  return String(bytes.readBigInt64BE(end));
}

export function leaseIdOf(buffers: SlabBuffers, ref: number): string | undefined {
  return leaseIdAt(buffers[slabOf(ref)] as Buffer, startOf(ref) + linkBytes);
}

/** Writes the stored form of an item. */
export function writeStored(bytes: Buffer, start: number, kind: number, item: Item): void {
  const { key, value, leaseId } = item;
  bytes[start] = leaseId === undefined ? kind : kind | leaseIdFlag;
  bytes.writeUInt32BE(key.length, start + 1);
  bytes.writeUInt32BE(value.length, start + 5);
  bytes.writeUIntBE(item.create, start + numberOffsets.create, numberBytes);
  bytes.writeUIntBE(item.mod, start + numberOffsets.mod, numberBytes);
  bytes.writeUIntBE(item.version, start + numberOffsets.version, numberBytes);
  bytes.writeUIntBE(item.lease, start + numberOffsets.lease, numberBytes);
  bytes.write(key, start + headerBytes, 'latin1');
  bytes.write(value, start + headerBytes + key.length, 'latin1');
  if (leaseId !== undefined)
    bytes.writeBigInt64BE(BigInt(leaseId), start + storedLength(item) - leaseIdBytes);
}

/** Reads the stored form of an item. */
export function readStored(bytes: Buffer, start: number): Item {
  const value = start + headerBytes + bytes.readUInt32BE(start + 1);
  return {
    key: bytes.toString('latin1', start + headerBytes, value),
    value: bytes.toString('latin1', value, value + bytes.readUInt32BE(start + 5)),
    create: bytes.readUIntBE(start + numberOffsets.create, numberBytes),
    mod: bytes.readUIntBE(start + numberOffsets.mod, numberBytes),
    version: bytes.readUIntBE(start + numberOffsets.version, numberBytes),
    lease: bytes.readUIntBE(start + numberOffsets.lease, numberBytes),
    leaseId: leaseIdAt(bytes, start),
  };
}

/** The size of an item's stored form. */
export function storedLengthAt(buffers: SlabBuffers, ref: number): number {
  const id = hasLeaseId(buffers[slabOf(ref)] as Buffer, startOf(ref) + linkBytes) ? leaseIdBytes : 0;
  return headerBytes + keyLength(buffers, ref) + valueLength(buffers, ref) + id;
}

/** The offset of an item's stored form in its slab. */
export function storedStartOf(ref: number): number {
  return startOf(ref) + linkBytes;
}

/** Copies the stored form of an item into a snapshot buffer. */
export function copyStored(buffers: SlabBuffers, ref: number, kind: number, to: Buffer, start: number): void {
  const from = startOf(ref) + linkBytes;
  (buffers[slabOf(ref)] as Buffer).copy(to, start, from, from + storedLengthAt(buffers, ref));
  to[start] = (to[start] as number) | kind;
}

export function numericField(buffers: SlabBuffers, ref: number, name: keyof typeof numberOffsets): number {
  return (buffers[slabOf(ref)] as Buffer).readUIntBE(
    startOf(ref) + linkBytes + numberOffsets[name],
    numberBytes,
  );
}

export function keyLength(buffers: SlabBuffers, ref: number): number {
  return (buffers[slabOf(ref)] as Buffer).readUInt32BE(startOf(ref) + linkBytes + 1);
}

export function valueLength(buffers: SlabBuffers, ref: number): number {
  return (buffers[slabOf(ref)] as Buffer).readUInt32BE(startOf(ref) + linkBytes + 5);
}

export function keyOf(buffers: SlabBuffers, ref: number): string {
  const start = startOf(ref) + linkBytes + headerBytes;
  return (buffers[slabOf(ref)] as Buffer).toString('latin1', start, start + keyLength(buffers, ref));
}

export function valueOf(buffers: SlabBuffers, ref: number): string {
  const start = startOf(ref) + linkBytes + headerBytes + keyLength(buffers, ref);
  return (buffers[slabOf(ref)] as Buffer).toString('latin1', start, start + valueLength(buffers, ref));
}

/** A view of an item's key in its slab. It is overwritten once the item is freed. */
export function keyBytesOf(buffers: SlabBuffers, ref: number): Buffer {
  const start = startOf(ref) + linkBytes + headerBytes;
  return (buffers[slabOf(ref)] as Buffer).subarray(start, start + keyLength(buffers, ref));
}

/** A view of an item's value in its slab. It is overwritten once the item is freed. */
export function valueBytesOf(buffers: SlabBuffers, ref: number): Buffer {
  const start = startOf(ref) + linkBytes + headerBytes + keyLength(buffers, ref);
  return (buffers[slabOf(ref)] as Buffer).subarray(start, start + valueLength(buffers, ref));
}

/** Orders two items by value, without copying. */
export function compareValues(buffers: SlabBuffers, a: number, b: number): number {
  const [first, second] = [buffers[slabOf(a)] as Buffer, buffers[slabOf(b)] as Buffer];
  const startA = startOf(a) + linkBytes + headerBytes + keyLength(buffers, a);
  const startB = startOf(b) + linkBytes + headerBytes + keyLength(buffers, b);
  return first.compare(
    second,
    startB,
    startB + valueLength(buffers, b),
    startA,
    startA + valueLength(buffers, a),
  );
}

/** @returns a negative number, 0 or a positive number if the item's key is less than, equal to or greater than `key` */
export function compareKey(buffers: SlabBuffers, ref: number, key: string): number {
  const bytes = buffers[slabOf(ref)] as Buffer;
  const start = startOf(ref) + linkBytes;
  const length = bytes.readUInt32BE(start + 1);
  const commonLength = Math.min(length, key.length);
  for (let i = 0; i < commonLength; i += 1) {
    const difference = (bytes[start + headerBytes + i] as number) - key.charCodeAt(i);
    if (difference !== 0) return difference;
  }
  return length - key.length;
}

export function isItemWithin(buffers: SlabBuffers, ref: number, { from, to }: KeyInterval): boolean {
  const order = compareKey(buffers, ref, from);
  return to === undefined ? order === 0 : order >= 0 && compareKey(buffers, ref, to) < 0;
}

/**
 * Follows the version chain back to a revision.
 *
 * @param deletedAt the revision that deleted the item, or 0
 * @returns the key's item at `revision`, or 0
 */
export function itemAt(buffers: SlabBuffers, ref: number, deletedAt: number, revision: number): number {
  let [current, currentDeletedAt] = [ref, deletedAt];
  while (current !== 0 && (currentDeletedAt === 0 || revision < currentDeletedAt)) {
    if (numericField(buffers, current, 'mod') <= revision) return current;
    const bytes = buffers[slabOf(current)] as Buffer;
    const start = startOf(current);
    currentDeletedAt = bytes.readUIntBE(start + 4, numberBytes);
    current = bytes.readUInt32BE(start);
  }
  return 0;
}

/** The size that counts against the quota. Each key has an overhead of about 200 bytes. */
export function sizeOf({ key, value }: Pick<Item, 'key' | 'value'>): number {
  return key.length + value.length + 200;
}

export function sizeAt(buffers: SlabBuffers, ref: number): number {
  return keyLength(buffers, ref) + valueLength(buffers, ref) + 200;
}
