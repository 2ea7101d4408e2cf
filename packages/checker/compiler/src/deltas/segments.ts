import { isStressTest, SharedMemory } from '../platform.js';
import { Bailout } from './bailout.js';

/** A row starts at a multiple of 8, so that 31 bits can address 32 GB. */
const alignBits = 3;
const segmentBits = 17;
const segmentLength = 1 << (segmentBits + alignBits);
const maxSegments = 1 << (31 - segmentBits);
export const maxRowLength = 0xffff;
/** No row starts after this offset, so each lies within one segment. */
const lastStart = isStressTest ? 2 ** 11 : segmentLength - maxRowLength - 1;
/** Up to this many facts, each takes two bytes. */
const maxNarrowFacts = isStressTest ? 2 ** 6 : 2 ** 16;

export type Segment = Uint16Array | Int32Array;

const freed = new Uint16Array(0);

/** A chunk that fails with this is expanded again by the main thread. */
const notReceived = (): never => {
  throw new RangeError('a segment of states has not reached this thread');
};

/**
 * The memory for the rows of facts. Each thread claims a segment at a time, and only appends to it. The main thread
 * allocates the segments, and the workers receive them before a round.
 */
export class Segments {
  /** At 0: how many of the segments have been claimed. */
  readonly claimed: Int32Array;
  all: Segment[] = [];
  /** The segment that this thread has claimed last, and where its next row starts. */
  current: Segment = freed;
  end: number = segmentLength;
  #index = 0;
  readonly #allocates: boolean;
  /** The segments from this one on have four bytes for each fact. */
  #firstWide = maxSegments;

  /** @param claimed in a worker, that of the main thread */
  constructor(claimed?: Int32Array) {
    this.#allocates = claimed === undefined;
    this.claimed = claimed ?? new Int32Array(new SharedMemory(4));
  }

  /** The size of all rows that were stored, including freed ones, and the unused parts of the workers' segments. */
  get bytes(): number {
    const count = Math.min(this.claimed[0] as number, this.all.length);
    const unused = Math.max(0, lastStart - this.end) * this.current.BYTES_PER_ELEMENT;
    return 2 * lastStart * (count + Math.max(0, count - this.#firstWide)) - unused;
  }

  static indexOf(address: number): number {
    return address >> segmentBits;
  }

  of(address: number): Segment {
    return this.all[address >> segmentBits] ?? notReceived();
  }

  start(address: number): number {
    return (address << alignBits) & (segmentLength - 1);
  }

  /** Makes sure that a row fits at {@link end} of {@link current}. @param facts how many there are */
  makeRoom(facts: number): void {
    while (this.end > lastStart || this.#isTooNarrow(facts)) {
      const index = Atomics.add(this.claimed, 0, 1);
      if (this.#allocates) this.#allocate(index + 1, facts);
      this.current = this.all[index] ?? notReceived();
      this.#index = index;
      this.end = 0;
    }
  }

  /** Ends the row at this offset. @returns its address */
  finishRow(rowEnd: number): number {
    const start = this.end;
    if (rowEnd - start > maxRowLength) throw new Bailout('a state is too large');
    this.end = (((rowEnd - 1) >> alignBits) + 1) << alignBits;
    return (this.#index << segmentBits) | (start >> alignBits);
  }

  /** The spare segments grow with the others, so that the list is seldom sent. Untouched memory costs nothing. */
  reserveForThreads(threads: number, facts: number): void {
    const needed = Atomics.load(this.claimed, 0) + 2 * threads;
    if (needed > this.all.length) this.#allocate(needed + threads + (needed >> 3), facts);
  }

  free(index: number): void {
    this.all[index] = freed;
  }

  #isTooNarrow(facts: number): boolean {
    return facts > maxNarrowFacts && this.current.BYTES_PER_ELEMENT === 2;
  }

  #allocate(count: number, facts: number): void {
    if (count > maxSegments) throw new Bailout('the states have no more addresses', 'drop');
    const { all } = this;
    if (facts > maxNarrowFacts) this.#firstWide = Math.min(this.#firstWide, all.length);
    while (all.length < count)
      all.push(
        all.length >= this.#firstWide
          ? new Int32Array(new SharedMemory(4 * segmentLength))
          : new Uint16Array(new SharedMemory(2 * segmentLength)),
      );
  }
}
