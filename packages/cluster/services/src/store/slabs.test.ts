import { describe, expect, it } from 'vitest';
import { addPiece, freePiece, noSlabs, pinArrays, slabOf, startOf } from './slabs.js';

const count = 6400;
const length = 1024;

/** A store of equal pieces, each of which holds the round that wrote it. */
function filled() {
  const slabs = noSlabs();
  const add = (round: number): number => {
    const place = addPiece(slabs, length);
    slabs.arrays[slabOf(place)]?.writeUInt32BE(round, startOf(place));
    return place;
  };
  const places = Array.from({ length: count }, () => add(0));
  let round = 0;
  return {
    slabs,
    /** Overwrites pieces all over the store. */
    overwrite(times: number): void {
      for (let done = 0; done < times; done += 1) {
        round += 1;
        const at = (round * 67) % count;
        freePiece(slabs, places[at] as number);
        places[at] = add(round);
      }
    },
    pin() {
      const { arrays, release } = pinArrays(slabs);
      const pinned = [...places];
      const read = () => pinned.map((place) => arrays[slabOf(place)]?.readUInt32BE(startOf(place)));
      const before = read();
      return {
        release,
        isUnchanged: () => read().every((round, at) => round === before[at]),
        /** The memory of the store and of this reader together, as a multiple of the data. */
        memory: () =>
          [...new Set([...arrays, ...slabs.arrays])].reduce((sum, each) => sum + each.length, 0) /
          (count * length),
      };
    },
  };
}

it.each([100, 5000, 16_000, 16_500, 30_000, 70_000])(
  'wastes at most a quarter on pieces of %i bytes',
  (bytes) => {
    const slabs = noSlabs();
    const pieces = Math.ceil(2e6 / bytes);
    for (let added = 0; added < pieces; added += 1) addPiece(slabs, bytes);
    expect(slabs.bytes).toBeLessThan(1.25 * pieces * bytes);
  },
);

describe('pinned slabs', () => {
  it('cost only the memory that is overwritten, and reuse it after the release', () => {
    const store = filled();
    for (let snapshot = 0; snapshot < 5; snapshot += 1) {
      const reader = store.pin();
      store.overwrite(count / 10);
      expect(reader.isUnchanged()).toBe(true);
      expect(reader.memory()).toBeLessThan(1.15);
      reader.release();
    }
  });

  it('stay unchanged for a reader that outlasts another', () => {
    const store = filled();
    const [first, second] = [store.pin(), store.pin()];
    store.overwrite(100);
    first.release();
    store.overwrite(1000);
    expect(second.isUnchanged()).toBe(true);
  });

  it('stay unchanged and bounded if a reader never finishes, also for later readers', () => {
    const store = filled();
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
