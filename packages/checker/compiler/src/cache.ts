/** Like `getOrInsertComputed`, for a computation that may ask for its own key. Such a call gets `provisional`. */
export function getOrComputeRecursive<K extends object, V>(
  cache: Map<K, V> | WeakMap<K, V>,
  key: K,
  compute: () => V,
  provisional: V,
): V {
  return cache.getOrInsertComputed(key, () => {
    cache.set(key, provisional);
    return compute();
  });
}

/** Returns a thunk that evaluates on its first call, and caches the result. */
export function lazily<T>(evaluate: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= evaluate());
}
