import { describe, expect, it } from 'vitest';
import { allocateCell, createSlabs, freeCell, pinBuffers, slabOf, startOf } from './slabs.js';

const count = 6400;
const length = 1024;

/** Slabs filled with equally sized cells. Each cell holds the sequence number of the write that created it. */
function createFilledSlabs() {
  const slabs = createSlabs();
  const add = (sequence: number): number => {
    const ref = allocateCell(slabs, length);
    slabs.buffers[slabOf(ref)]?.writeUInt32BE(sequence, startOf(ref));
    return ref;
  };
  const refs = Array.from({ length: count }, () => add(0));
  let sequence = 0;
  return {
    slabs,
    /** Overwrites cells scattered over all slabs. */
    overwrite(times: number): void {
      for (let done = 0; done < times; done += 1) {
        sequence += 1;
        const i = (sequence * 67) % count;
        freeCell(slabs, refs[i] as number);
        refs[i] = add(sequence);
      }
    },
    pin() {
      const { buffers, release } = pinBuffers(slabs);
      const pinned = [...refs];
      const read = () => pinned.map((ref) => buffers[slabOf(ref)]?.readUInt32BE(startOf(ref)));
      const before = read();
      return {
        release,
        isUnchanged: () => read().every((sequence, i) => sequence === before[i]),
        /** The memory of the store and of this reader together, as a multiple of the live data size. */
        memory: () =>
          [...new Set([...buffers, ...slabs.buffers])].reduce((sum, array) => sum + array.length, 0) /
          (count * length),
      };
    },
  };
}

it.each([100, 5000, 16_000, 16_500, 30_000, 70_000])(
  'has less than 25% memory overhead with cells of %i bytes',
  (bytes) => {
    const slabs = createSlabs();
    const cells = Math.ceil(2e6 / bytes);
    for (let added = 0; added < cells; added += 1) allocateCell(slabs, bytes);
    expect(slabs.bytes).toBeLessThan(1.25 * cells * bytes);
  },
);

describe('pinned slabs', () => {
  it('need extra memory only for overwritten cells, and are reused after they are released', () => {
    const store = createFilledSlabs();
    for (let snapshot = 0; snapshot < 5; snapshot += 1) {
      const reader = store.pin();
      store.overwrite(count / 10);
      expect(reader.isUnchanged()).toBe(true);
      expect(reader.memory()).toBeLessThan(1.15);
      reader.release();
    }
  });

  it('stay unchanged for a reader that outlasts another', () => {
    const store = createFilledSlabs();
    const [first, second] = [store.pin(), store.pin()];
    store.overwrite(100);
    first.release();
    store.overwrite(1000);
    expect(second.isUnchanged()).toBe(true);
  });

  it('stay unchanged for a stalled reader and for later readers, and use bounded memory', () => {
    const store = createFilledSlabs();
    const abandoned = store.pin();
    store.overwrite(10.5 * count);
    const later = store.pin();
    expect(abandoned.isUnchanged()).toBe(true);
    abandoned.release();
    store.overwrite(count / 2);
    expect(later.isUnchanged()).toBe(true);
    expect(store.slabs.bytes).toBeLessThan(2.1 * count * length);
  });
});
