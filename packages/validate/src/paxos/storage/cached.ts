import { isStressTest } from '@synod/state-space/internal';

export const cacheSize: number = isStressTest ? 2 : 1000;

const weightOf = (value: unknown): number => (typeof value === 'string' ? value.length >> 10 : 0);

/** Memoizes the recent calls of a function. */
export function cached<Key, Value>(
  compute: (key: Key) => Value,
  size: number = cacheSize,
): (key: Key) => Value {
  let values = new Map<Key, Value>();
  let weight = 0;
  return (key) => {
    const known = values.get(key);
    if (known !== undefined) return known;
    const value = compute(key);
    weight += 1 + weightOf(key) + weightOf(value);
    if (weight > size) {
      values = new Map();
      weight = 0;
    }
    values.set(key, value);
    return value;
  };
}
