/** Random numbers from a seed. They are the same on every machine. */
export interface Random {
  /** A whole number from 0 up to 2^32 (excluded). */
  next(): number;
  /** A whole number from 0 up to `n` (excluded), `n` at most 2^16. */
  below(n: number): number;
  /** Returns true `parts` times in 1024. */
  happens(parts: number): boolean;
  /** A random time: a whole number, `mean` on average, distributed like the time until a random event. */
  wait(mean: number): number;
}

/**
 * xoshiro128** by Blackman and Vigna ("Scrambled linear pseudorandom number generators", 2018). SplitMix32
 * fills its state from both halves of the seed. All numbers are whole and have 32 bits.
 *
 * @param seed a whole number, at most 2^53
 */
export function randomFrom(seed: number): Random {
  const fill = splitMix(seed >>> 0, Math.floor(seed / 2 ** 32) >>> 0);
  let a = fill();
  let b = fill();
  let c = fill();
  let d = fill() | 1;
  const next = (): number => {
    const result = Math.imul(rotate(Math.imul(b, 5), 7), 9) >>> 0;
    const shifted = b << 9;
    c ^= a;
    d ^= b;
    b ^= c;
    a ^= d;
    c ^= shifted;
    d = rotate(d, 11);
    return result;
  };
  return {
    next,
    below: (n) => Math.floor(((next() >>> 16) * n) / 65536),
    happens: (parts) => next() >>> 22 < parts,
    wait(mean) {
      // -ln(u) is about ln 2 times the number of leading zeros, with a straight line in between.
      const drawn = next();
      const halvings = Math.clz32(drawn | 1) + (next() >>> 16) / 65536;
      return Math.floor((mean * halvings * 2) / 3);
    },
  };
}

function splitMix(low: number, high: number): () => number {
  let state = (low ^ Math.imul(high, 0x85ebca6b)) | 0;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    let mixed = state ^ (state >>> 16);
    mixed = Math.imul(mixed, 0x21f0aaad);
    mixed ^= mixed >>> 15;
    mixed = Math.imul(mixed, 0x735a2d97);
    return mixed ^ (mixed >>> 15);
  };
}

function rotate(word: number, by: number): number {
  return (word << by) | (word >>> (32 - by));
}

/** The random number for a role: a multiple of 1/1024, so that it is short in a file. */
export function drawChance(random: Random): number {
  return (random.next() >>> 22) / 1024;
}

/** A random item of a list that is not empty. */
export function oneOf<T>(random: Random, several: readonly T[]): T {
  const one = several[random.below(several.length)];
  if (one === undefined) throw new RangeError('there is nothing to choose from.');
  return one;
}
