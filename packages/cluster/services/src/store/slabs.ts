/**
 * A slab allocator outside the JavaScript heap. Garbage collection pauses grow with the number of objects, and a store
 * would have millions. So cells are allocated from a few large buffers, and each is identified by a ref: a nonzero
 * integer below 2 ** 32.
 */
export interface Slabs {
  /** The buffers, by slab number. */
  readonly arrays: Buffer[];
  readonly slabs: (Slab | undefined)[];
  /** Slab numbers that can be reused. */
  readonly unused: number[];
  /** The slabs that have a free cell, by cell size. */
  readonly withFreeCells: Map<number, Set<number>>;
  /** Incremented for each copy-on-write view. A slab of an older generation is copied before it is written. */
  generation: number;
  /** The total size of all slabs. */
  bytes: number;
  /** Set while snapshots are reading the slabs. */
  pin: Pin | undefined;
  /** Cells whose pin was released. They are freed a few at a time, because there may be a million. */
  readonly released: number[][];
}

/** The cells that were freed while snapshots may still read them. */
interface Pin {
  readers: number;
  readonly cells: number[];
  bytes: number;
}

/** All cells of a slab have the same size. */
interface Slab {
  readonly length: number;
  /** A stack of free cells, with `freeCount` entries. */
  readonly free: Uint16Array;
  freeCount: number;
  /** The generation in which its buffer was created. Views that were taken later share the buffer. */
  generation: number;
}

/** The size of a slab. A cell above a quarter of it gets a dedicated slab. */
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
    arrays: [emptyBuffer],
    slabs: [undefined],
    unused: [],
    withFreeCells: new Map(),
    generation: 0,
    bytes: 0,
    pin: undefined,
    released: [],
  };
}

/** The number of a cell's slab, and the cell's offset in it. */
export const slabOf = (ref: number): number => ref >>> 12;
export const startOf = (ref: number): number => (ref & 0xfff) << 4;

/** Allocates a cell, which may be written until the next view is taken. @returns its ref */
export function allocateCell(slabs: Slabs, length: number): number {
  freeReleased(slabs);
  const rounded = roundUp(length);
  let withFreeCells = slabs.withFreeCells.get(rounded);
  if (withFreeCells === undefined) {
    withFreeCells = new Set();
    if (rounded <= maxSharedCellBytes) slabs.withFreeCells.set(rounded, withFreeCells);
  }
  // Fill one slab before using the next, because each may have to be copied first.
  const [number = addSlab(slabs, rounded)] = withFreeCells;
  const slab = slabs.slabs[number] as Slab;
  if (slab.generation !== slabs.generation) {
    const array = Buffer.allocUnsafeSlow((slabs.arrays[number] as Buffer).length);
    array.set(slabs.arrays[number] as Buffer);
    slabs.arrays[number] = array;
    slab.generation = slabs.generation;
  }
  slab.freeCount -= 1;
  if (slab.freeCount === 0) withFreeCells.delete(number);
  else withFreeCells.add(number);
  return number * unitsPerSlab + (slab.free[slab.freeCount] as number);
}

/** Frees a cell. Existing views still see its contents. */
export function freeCell(slabs: Slabs, ref: number): void {
  freeReleased(slabs);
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

function freeReleased(slabs: Slabs): void {
  const cells = slabs.released.at(-1);
  if (cells === undefined) return;
  for (const ref of cells.splice(-freeBatchSize)) freeNow(slabs, ref);
  if (cells.length === 0) slabs.released.pop();
}

function freeNow(allocator: Slabs, ref: number): void {
  const { arrays, slabs, unused, withFreeCells } = allocator;
  const number = slabOf(ref);
  const slab = slabs[number] as Slab;
  slab.free[slab.freeCount] = ref % unitsPerSlab;
  slab.freeCount += 1;
  const sameSize = withFreeCells.get(slab.length);
  sameSize?.add(number);
  // Keep the last empty slab of a size, because another cell may be needed soon.
  if (slab.freeCount < slab.free.length || sameSize?.size === 1) return;
  sameSize?.delete(number);
  slabs[number] = undefined;
  allocator.bytes -= (arrays[number] as Buffer).length;
  arrays[number] = emptyBuffer;
  unused.push(number);
}

/** A read-only, copy-on-write view of the current bytes. Later allocations and frees do not affect it. */
export function copyArrays(slabs: Slabs): readonly Buffer[] {
  slabs.generation += 1;
  return slabs.arrays.slice();
}

/**
 * A view for a long-running reader. Freed cells are not reused until it calls `release`, so it costs as much memory as
 * is overwritten meanwhile. With `copyArrays`, scattered writes would soon duplicate every slab.
 */
export function pinArrays(slabs: Slabs): {
  readonly arrays: readonly Buffer[];
  readonly release: () => void;
} {
  const pin = (slabs.pin ??= { readers: 0, cells: [], bytes: 0 });
  pin.readers += 1;
  return {
    arrays: slabs.arrays.slice(),
    release() {
      pin.readers -= 1;
      if (pin.readers === 0 && slabs.pin === pin) unpin(slabs, pin);
    },
  };
}

function unpin(slabs: Slabs, { cells }: Pin): void {
  slabs.pin = undefined;
  slabs.released.push(cells);
}

function addSlab(allocator: Slabs, length: number): number {
  const { arrays, slabs, unused, generation } = allocator;
  const number = unused.pop() ?? slabs.length;
  // This message becomes a replicated result, so its wording must not change.
  if (number >= maxSlabs) throw new RangeError('the store has no room for more than 2 ** 32 places');
  const count = length > maxSharedCellBytes ? 1 : Math.floor(slabBytes / length);
  const free = Uint16Array.from({ length: count }, (_, i) => ((count - 1 - i) * length) / alignment);
  slabs[number] = { length, free, freeCount: count, generation };
  arrays[number] = Buffer.allocUnsafeSlow(count * length);
  allocator.bytes += count * length;
  return number;
}

/** There are eight size classes per power of two, so at most an eighth is wasted. */
function roundUp(length: number): number {
  const step = length > maxSharedCellBytes ? alignment : Math.max(alignment, 2 ** (28 - Math.clz32(length)));
  return Math.ceil(length / step) * step;
}
