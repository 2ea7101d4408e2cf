/**
 * Pieces of bytes outside of JavaScript's heap. The garbage collector stops a process for longer, the more objects there
 * are, and a store would have millions. So the pieces stand in a few large arrays, and each is known by its place: a whole
 * number below 2 ** 32. No place is 0.
 */
export interface Slabs {
  /** The bytes, by the number of the slab. */
  readonly arrays: Buffer[];
  readonly slabs: (Slab | undefined)[];
  /** Numbers of slabs that are gone. */
  readonly unused: number[];
  /** The slabs that have room for one more piece, by the length of their pieces. */
  readonly withRoom: Map<number, Set<number>>;
  /** The number of copies that were made. */
  copies: number;
  /** The bytes of all slabs. */
  bytes: number;
  /** Set while snapshots are reading the slabs. */
  pin: Pin | undefined;
  /** Pieces whose pin is gone. They are freed a few at a time, because there may be a million. */
  readonly released: number[][];
}

/** The pieces that were freed while snapshots may still read them. */
interface Pin {
  readers: number;
  readonly pieces: number[];
  bytes: number;
}

/** All its pieces have the same length. */
interface Slab {
  readonly length: number;
  /** Where there is room: the first `room` of the list. */
  readonly free: Uint16Array;
  room: number;
  /** The number of copies that there were when its array was made. Later copies have that, too. */
  copies: number;
}

/** The bytes of a slab, and of the longest piece that has no slab of its own. */
const slabLength = 65_536;
const longestShared = slabLength / 4;

/** Pieces begin at multiples of so many bytes. The lowest 12 bits of a place say at which one, the others name the slab. */
const unit = 16;
const units = slabLength / unit;
const mostSlabs = 2 ** 20;

const freedAtOnce = 8;

const nothing = Buffer.alloc(0);

export function noSlabs(): Slabs {
  return {
    arrays: [nothing],
    slabs: [undefined],
    unused: [],
    withRoom: new Map(),
    copies: 0,
    bytes: 0,
    pin: undefined,
    released: [],
  };
}

/** The number of the slab in which a piece is, and where in it the piece begins. */
export const slabOf = (place: number): number => place >>> 12;
export const startOf = (place: number): number => (place & 0xfff) << 4;

/** Finds room for a piece, which may be written then, until there is a copy. @returns its place */
export function addPiece(slabs: Slabs, length: number): number {
  freeReleased(slabs);
  const rounded = roundUp(length);
  let withRoom = slabs.withRoom.get(rounded);
  if (withRoom === undefined) {
    withRoom = new Set();
    if (rounded <= longestShared) slabs.withRoom.set(rounded, withRoom);
  }
  // The same one again and again, until it is full: each may have to be copied first.
  const [number = addSlab(slabs, rounded)] = withRoom;
  const slab = slabs.slabs[number] as Slab;
  if (slab.copies !== slabs.copies) {
    const array = Buffer.allocUnsafeSlow((slabs.arrays[number] as Buffer).length);
    array.set(slabs.arrays[number] as Buffer);
    slabs.arrays[number] = array;
    slab.copies = slabs.copies;
  }
  slab.room -= 1;
  if (slab.room === 0) withRoom.delete(number);
  else withRoom.add(number);
  return number * units + (slab.free[slab.room] as number);
}

/** Gives the room of a piece to others. Copies still have it. */
export function freePiece(slabs: Slabs, place: number): void {
  freeReleased(slabs);
  const { pin } = slabs;
  const { length } = slabs.slabs[slabOf(place)] as Slab;
  // A slab with a single piece is never reused, so a reader can simply keep its array.
  if (pin === undefined || length > longestShared) return freeNow(slabs, place);
  pin.pieces.push(place);
  pin.bytes += length;
  if (pin.bytes <= slabs.bytes / 2) return;
  // A reader that is slow, or was abandoned, must not hold back ever more: from here on, it has a copy.
  slabs.copies += 1;
  return unpin(slabs, pin);
}

function freeReleased(slabs: Slabs): void {
  const pieces = slabs.released.at(-1);
  if (pieces === undefined) return;
  for (const place of pieces.splice(-freedAtOnce)) freeNow(slabs, place);
  if (pieces.length === 0) slabs.released.pop();
}

function freeNow(all: Slabs, place: number): void {
  const { arrays, slabs, unused, withRoom } = all;
  const number = slabOf(place);
  const slab = slabs[number] as Slab;
  slab.free[slab.room] = place % units;
  slab.room += 1;
  const others = withRoom.get(slab.length);
  others?.add(number);
  // An empty slab is kept if there is no other: the next piece may come soon.
  if (slab.room < slab.free.length || others?.size === 1) return;
  others?.delete(number);
  slabs[number] = undefined;
  all.bytes -= (arrays[number] as Buffer).length;
  arrays[number] = nothing;
  unused.push(number);
}

/** The bytes as they are now, for reading. They stay so, whatever is added or freed. */
export function copyArrays(slabs: Slabs): readonly Buffer[] {
  slabs.copies += 1;
  return slabs.arrays.slice();
}

/**
 * The same for a reader that takes long. Freed pieces are not reused until it calls `release`, so it costs as much memory as
 * is overwritten meanwhile. With `copyArrays`, scattered writes soon duplicate every slab.
 */
export function pinArrays(slabs: Slabs): {
  readonly arrays: readonly Buffer[];
  readonly release: () => void;
} {
  const pin = (slabs.pin ??= { readers: 0, pieces: [], bytes: 0 });
  pin.readers += 1;
  return {
    arrays: slabs.arrays.slice(),
    release() {
      pin.readers -= 1;
      if (pin.readers === 0 && slabs.pin === pin) unpin(slabs, pin);
    },
  };
}

function unpin(slabs: Slabs, { pieces }: Pin): void {
  slabs.pin = undefined;
  slabs.released.push(pieces);
}

function addSlab(all: Slabs, length: number): number {
  const { arrays, slabs, unused, copies } = all;
  const number = unused.pop() ?? slabs.length;
  if (number >= mostSlabs) throw new RangeError('the store has no room for more than 2 ** 32 places');
  const count = length > longestShared ? 1 : Math.floor(slabLength / length);
  const free = Uint16Array.from({ length: count }, (_, at) => ((count - 1 - at) * length) / unit);
  slabs[number] = { length, free, room: count, copies };
  arrays[number] = Buffer.allocUnsafeSlow(count * length);
  all.bytes += count * length;
  return number;
}

/** There are eight lengths between a power of two and the next one, so at most an eighth is lost. */
function roundUp(length: number): number {
  const step = length > longestShared ? unit : Math.max(unit, 2 ** (28 - Math.clz32(length)));
  return Math.ceil(length / step) * step;
}
