import type { Random } from '../../../tla/fuzz/random.js';

/** Returns true with the given probability, in percent. */
export function chance(random: Random, percent: number): boolean {
  return random.below(100) < percent;
}

/** A random permutation. */
export function shuffled<T>(random: Random, elements: readonly T[]): T[] {
  const left = [...elements];
  return elements.map(() => left.splice(random.below(left.length), 1)[0] as T);
}

/** Keeps each element with the given probability, in percent. */
export function randomSubset<T>(random: Random, elements: readonly T[], percent: number): T[] {
  return elements.filter(() => chance(random, percent));
}
