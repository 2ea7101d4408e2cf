import { describe, expect, it } from 'vitest';
import { random } from '../../../tla/fuzz/random.js';
import { ParentLinks } from './parent-links.js';
import { compileHash, hashOf, SeenSet } from './seen-set.js';

const layout = { keyWidth: 2, stateAt: 0, stride: 2 };

function add(seen: SeenSet, state: readonly number[]): number {
  const words = Int32Array.from(state);
  return seen.add(words, 0, hashOf(words, 0, layout.keyWidth));
}

function find(seen: SeenSet, state: readonly number[]): number {
  const words = Int32Array.from(state);
  return seen.find(words, 0, hashOf(words, 0, layout.keyWidth));
}

describe('the seen set', () => {
  // States are inserted with the unrolled hash, and moved with the other when the set grows.
  it.each([0, 1, 2, 5, 300])('has the same hash unrolled, for keys of %i words', (width) => {
    const rng = random(62, width);
    const words = Int32Array.from(
      { length: width + 50 },
      () => (rng.below(1 << 16) << 16) | rng.below(1 << 16),
    );
    const hashKey = compileHash(width);
    for (let at = 0; at < 50; at++) expect(hashKey(words, at)).toBe(hashOf(words, at, width));
  });

  it('keeps the index of each state when it grows', () => {
    const seen = new SeenSet(layout);
    const before = seen.capacity;
    for (let i = 0; i < before; i++) add(seen, [i * 7, -i]);
    expect([seen.rows, add(seen, [7, -1]), find(seen, [7, 1]) < 0]).toEqual([before, ~1, true]);
    seen.grow();
    expect(seen.capacity).toBeGreaterThan(before);
    const wrong = Array.from({ length: before }, (_, i) => i).filter((i) => find(seen, [i * 7, -i]) !== i);
    expect(wrong).toEqual([]);
    expect(add(seen, [7, 1])).toBe(before);
  });

  it('distinguishes states with the same hash', () => {
    const seen = new SeenSet(layout);
    const words = Int32Array.of(1, 2, 3, 4);
    expect([seen.add(words, 0, 5), seen.add(words, 2, 5), seen.add(words, 0, 5)]).toEqual([0, 1, ~0]);
  });

  it('is shared with another thread, which must reattach after it grows', () => {
    const seen = new SeenSet(layout);
    const other = new SeenSet(layout, seen.memory);
    add(seen, [3, 4]);
    // Nothing orders the reads of a row that it has not been told of.
    expect(find(other, [3, 4])).toBeLessThan(0);
    other.rows = 1;
    expect([find(other, [3, 4]), find(other, [4, 3]) < 0]).toEqual([0, true]);
    seen.grow();
    add(seen, [5, 6]);
    other.rows = 2;
    expect([find(other, [3, 4]), find(other, [5, 6]) < 0]).toEqual([0, true]);
    other.attach(seen.memory);
    expect([find(other, [3, 4]), find(other, [5, 6])]).toEqual([0, 1]);
  });
});

it('parent links reconstruct paths', () => {
  const parents = new ParentLinks();
  const links = [-1, -1, 0, 0, 1, 3, 3, 90_000, 90_000, 90_001];
  for (const parent of links) parents.add(parent);
  const paths = links.slice(0, 7).map((_, row) => parents.pathTo(row));
  expect(paths).toEqual([[0], [1], [0, 2], [0, 3], [1, 4], [0, 3, 5], [0, 3, 6]]);
  expect(parents.pathTo(-1)).toEqual([]);
});
