/** A seeded random number generator, uniform in [0, 1). */
export type Random = () => number;

/** Picks an element at random. */
export function pickRandom<T>(random: Random, items: readonly [T, ...T[]]): T {
  return items[Math.floor(random() * items.length)] ?? items[0];
}
