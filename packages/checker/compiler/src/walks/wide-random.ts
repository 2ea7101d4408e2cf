/**
 * The generator sfc32. All seeds of `randomNumbers` lie on one cycle of 2^32 numbers, so long runs would repeat each
 * other's walks.
 *
 * @param stream separates the generators of one seed
 */
export function wideRandom(seed: number, stream: 'walks' | 'operators' | 'threads'): () => number {
  // A typed array keeps the words unboxed.
  const state = Int32Array.of(stream.charCodeAt(0), seed, seed / 2 ** 32, 1);
  const random = (): number => {
    const b = state[1] as number;
    const c = state[2] as number;
    const count = state[3] as number;
    const result = ((state[0] as number) + b + count) | 0;
    state[0] = b ^ (b >>> 9);
    state[1] = c + (c << 3);
    state[2] = ((c << 21) | (c >>> 11)) + result;
    state[3] = count + 1;
    return (result >>> 0) / 2 ** 32;
  };
  // Similar seeds start with similar numbers.
  for (let i = 0; i < 16; i++) random();
  return random;
}
