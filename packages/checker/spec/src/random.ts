/** Creates a seeded generator of numbers in [0, 1): mulberry32 by Tommy Ettinger (2017), which has 32 bits of state. */
export function randomNumbers(seed: number): () => number {
  let state = seed | 0;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), state | 1);
    const remixed = mixed ^ (mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61));
    return ((remixed ^ (remixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
