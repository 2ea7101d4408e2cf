/**
 * A slab allocator outside the JavaScript heap. Garbage collection pauses grow with the number of objects, and a store
 * would have millions. So memory blocks (cells) are allocated from a few large buffers, and each is identified by a
 * ref: a nonzero integer below 2 ** 32.
 */
export interface Slabs {
  /** The buffers, by slab number. */
  readonly buffers: Buffer[];
  readonly slabs: (Slab | undefined)[];
  /** Slab numbers that can be reused. */
  readonly unusedNumbers: number[];
  /** The slabs that have a free cell, by cell size. */
  readonly partialSlabs: Map<number, Set<number>>;
  /** Incremented for each copy-on-write view. A slab of an older generation is copied before it is written. */
  generation: number;
  /** The total size of all slabs. */
  bytes: number;
  /** Set while snapshots are reading the slabs. */
  pin: Pin | undefined;
  /** Cells whose pin was released. They are freed a few at a time, because there may be a million. */
  readonly deferredFrees: number[][];
}

/** Cells that were freed but cannot be reused yet, because snapshots may still read them. */
interface Pin {
  readers: number;
  readonly cells: number[];
  bytes: number;
}

/** All cells of a slab have the same size. */
interface Slab {
  /** The size of each cell, in bytes. */
  readonly length: number;
  /** A stack of free cells, with `freeCount` entries. */
  readonly free: Uint16Array;
  freeCount: number;
  /** The generation in which its buffer was created. Views that were taken later share the buffer. */
  generation: number;
}

/** The size of a slab. A cell larger than a quarter of this size gets a dedicated slab. */
const slabBytes = 65_536;
const maxSharedCellBytes = slabBytes / 4;

/**
 * The alignment of cells. The low 12 bits of a ref are the cell's offset in these units, and the rest are the slab
 * number.
 */
const alignment = 16;
const unitsPerSlab = slabBytes / alignment;
const maxSlabs = 2 ** 20;

const freeBatchSize = 8;

const emptyBuffer = Buffer.alloc(0);

export function createSlabs(): Slabs {
  return {
    buffers: [emptyBuffer],
    slabs: [undefined],
    unusedNumbers: [],
    partialSlabs: new Map(),
    generation: 0,
    bytes: 0,
    pin: undefined,
    deferredFrees: [],
  };
}

/**
 * Whether writes must be refused before they are proposed. The number of slabs depends on a member's snapshots and
 * readers, so a command's result cannot depend on it.
 */
export function isNearSlabLimit({ slabs, unusedNumbers }: Slabs): boolean {
  return slabs.length - unusedNumbers.length > (15 / 16) * maxSlabs;
}

/** These two functions decode a ref into its slab number and its byte offset in that slab. */
export const slabOf = (ref: number): number => ref >>> 12;
export const startOf = (ref: number): number => (ref & 0xfff) << 4;

/** Allocates a cell, which may be written until the next view is taken. @returns its ref */
export function allocateCell(slabs: Slabs, length: number): number {
  freeDeferred(slabs);
  const rounded = roundUp(length);
  let partialSlabs = slabs.partialSlabs.get(rounded);
  if (partialSlabs === undefined) {
    partialSlabs = new Set();
    if (rounded <= maxSharedCellBytes) slabs.partialSlabs.set(rounded, partialSlabs);
  }
  // Fill one slab before using the next, because each slab may have to be copied before it is written.
  const [number = addSlab(slabs, rounded)] = partialSlabs;
  const slab = slabs.slabs[number] as Slab;
  if (slab.generation !== slabs.generation) {
    const array = Buffer.allocUnsafeSlow((slabs.buffers[number] as Buffer).length);
    array.set(slabs.buffers[number] as Buffer);
    slabs.buffers[number] = array;
    slab.generation = slabs.generation;
  }
  slab.freeCount -= 1;
  if (slab.freeCount === 0) partialSlabs.delete(number);
  else partialSlabs.add(number);
  return number * unitsPerSlab + (slab.free[slab.freeCount] as number);
}

/** Frees a cell. Existing views still see its contents. */
export function freeCell(slabs: Slabs, ref: number): void {
  freeDeferred(slabs);
  const { pin } = slabs;
  const { length } = slabs.slabs[slabOf(ref)] as Slab;
  // A slab with a single cell is never reused, so a reader can simply keep its buffer.
  if (pin === undefined || length > maxSharedCellBytes) return freeNow(slabs, ref);
  pin.cells.push(ref);
  pin.bytes += length;
  if (pin.bytes <= slabs.bytes / 2) return;
  // A slow or abandoned reader must not pin ever more memory, so fall back to copy-on-write.
  slabs.generation += 1;
  return unpin(slabs, pin);
}

function freeDeferred(slabs: Slabs): void {
  const cells = slabs.deferredFrees.at(-1);
  if (cells === undefined) return;
  for (const ref of cells.splice(-freeBatchSize)) freeNow(slabs, ref);
  if (cells.length === 0) slabs.deferredFrees.pop();
}

function freeNow(allocator: Slabs, ref: number): void {
  const { buffers, slabs, unusedNumbers, partialSlabs } = allocator;
  const number = slabOf(ref);
  const slab = slabs[number] as Slab;
  slab.free[slab.freeCount] = ref % unitsPerSlab;
  slab.freeCount += 1;
  const sameSize = partialSlabs.get(slab.length);
  sameSize?.add(number);
  // Keep the last empty slab of a size, because another cell may be needed soon.
  if (slab.freeCount < slab.free.length || sameSize?.size === 1) return;
  sameSize?.delete(number);
  slabs[number] = undefined;
  allocator.bytes -= (buffers[number] as Buffer).length;
  buffers[number] = emptyBuffer;
  unusedNumbers.push(number);
}

/** A read-only, copy-on-write view of the current bytes. Later allocations and frees do not affect it. */
export function snapshotBuffers(slabs: Slabs): readonly Buffer[] {
  slabs.generation += 1;
  return slabs.buffers.slice();
}

/**
 * A view for a long-running reader. Freed cells are not reused until the reader calls `release`, so the memory cost is
 * the amount of data overwritten meanwhile. With `snapshotBuffers`, scattered writes would soon duplicate every slab.
 */
export function pinBuffers(slabs: Slabs): {
  readonly buffers: readonly Buffer[];
  readonly release: () => void;
} {
  const pin = (slabs.pin ??= { readers: 0, cells: [], bytes: 0 });
  pin.readers += 1;
  return {
    buffers: slabs.buffers.slice(),
    release() {
      pin.readers -= 1;
      if (pin.readers === 0 && slabs.pin === pin) unpin(slabs, pin);
    },
  };
}

function unpin(slabs: Slabs, { cells }: Pin): void {
  slabs.pin = undefined;
  slabs.deferredFrees.push(cells);
}

function addSlab(allocator: Slabs, length: number): number {
  const { buffers, slabs, unusedNumbers, generation } = allocator;
  const number = unusedNumbers.pop() ?? slabs.length;
  if (number >= maxSlabs) throw new RangeError(`the store cannot have more than ${maxSlabs} slabs`);
  const count = length > maxSharedCellBytes ? 1 : Math.floor(slabBytes / length);
  const free = Uint16Array.from({ length: count }, (_, i) => ((count - 1 - i) * length) / alignment);
  slabs[number] = { length, free, freeCount: count, generation };
  buffers[number] = Buffer.allocUnsafeSlow(count * length);
  allocator.bytes += count * length;
  return number;
}

/** There are eight size classes per power of two, so at most an eighth is wasted. */
function roundUp(length: number): number {
  const step = length > maxSharedCellBytes ? alignment : Math.max(alignment, 2 ** (28 - Math.clz32(length)));
  return Math.ceil(length / step) * step;
}
