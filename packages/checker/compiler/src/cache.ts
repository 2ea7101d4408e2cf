interface Cache<K, V> {
  readonly get: (key: K) => V | undefined;
  readonly set: (key: K, value: V) => unknown;
}

/**
 * Returns the cached value for a key, computing it on first use.
 *
 * @param provisional the value that recursive calls for the same key get while the computation is in progress
 */
export function getOrCompute<K, V>(cache: Cache<K, V>, key: K, compute: () => V, provisional?: V): V {
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  if (provisional !== undefined) cache.set(key, provisional);
  const value = compute();
  cache.set(key, value);
  return value;
}

/** Returns a thunk that evaluates on its first call, and caches the result. */
export function lazily<T>(evaluate: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= evaluate());
}
