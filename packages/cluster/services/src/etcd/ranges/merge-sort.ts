import type { YieldingTask } from '../../util/time-slices.js';

const comparisonsPerStep = 512;

/** A stable merge sort that yields periodically and uses off-heap memory. It overwrites `input`, and may return that array. */
export function* sortIncrementally(
  input: Uint32Array,
  order: (a: number, b: number) => number,
): YieldingTask<Uint32Array> {
  const { length } = input;
  let [from, to]: [Uint32Array, Uint32Array] = [input, new Uint32Array(length)];
  let comparisons = 0;
  for (let width = 1; width < length; width *= 2) {
    for (let start = 0; start < length; start += 2 * width) {
      const middle = Math.min(start + width, length);
      const end = Math.min(middle + width, length);
      let [left, right, out] = [start, middle, start];
      // Runs that are already in order are common: keys are often created in lexicographic order.
      const isOrdered = middle === end || order(from[middle - 1] as number, from[middle] as number) <= 0;
      for (let isMerging = !isOrdered; ; isMerging = left < middle && right < end) {
        comparisons += 1;
        if (comparisons % comparisonsPerStep === 0) yield;
        if (!isMerging) break;
        const isRightFirst = order(from[left] as number, from[right] as number) > 0;
        to[out++] = from[isRightFirst ? right++ : left++] as number;
      }
      while (left < middle) to[out++] = from[left++] as number;
      while (right < end) to[out++] = from[right++] as number;
    }
    [from, to] = [to, from];
  }
  return from;
}
