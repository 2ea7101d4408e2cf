/** A seeded pseudorandom generator that gives the same numbers on every machine. */
export interface Random {
  /** An integer in [0, 2^32). */
  next(): number;
  /** An integer in [0, n), for `n` up to 2^16. */
  below(n: number): number;
  /** Returns true with probability `rate` / 1024. */
  bernoulli(rate: number): boolean;
  /** An integer delay with the given mean and an approximately exponential distribution. */
  exponential(mean: number): number;
}

/**
 * xoshiro128** by Blackman and Vigna ("Scrambled linear pseudorandom number generators", 2018). SplitMix32 initializes
 * its state from both halves of the seed. It uses only 32-bit integer arithmetic.
 *
 * @param seed an integer up to 2^53
 */
export function seededRandom(seed: number): Random {
  const nextSeedWord = splitMix(seed >>> 0, Math.floor(seed / 2 ** 32) >>> 0);
  let a = nextSeedWord();
  let b = nextSeedWord();
  let c = nextSeedWord();
  let d = nextSeedWord() | 1;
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
    bernoulli: (rate) => next() >>> 22 < rate,
    exponential(mean) {
      // -ln(u) is approximately ln 2 times the number of leading zeros of u, with linear interpolation in between.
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

/**
 * Draws the random number in [0, 1) that is passed to a node as the `chance` field of an input. It is a multiple of
 * 1/1024, which keeps schedule files short.
 */
export function drawChance(random: Random): number {
  return (random.next() >>> 22) / 1024;
}

/** A random element of a non-empty list. */
export function oneOf<T>(random: Random, items: readonly T[]): T {
  const item = items[random.below(items.length)];
  if (item === undefined) throw new RangeError('cannot choose from an empty list.');
  return item;
}
