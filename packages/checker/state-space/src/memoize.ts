/** Wraps a function so that it runs only on the first call. Its result or error is cached. */
export function once<T>(compute: () => T): () => T {
  let outcome: { readonly value: T } | { readonly error: unknown } | undefined;
  return () => {
    if (outcome === undefined) {
      try {
        outcome = { value: compute() };
      } catch (error) {
        outcome = { error };
      }
    }
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  };
}

/** Memoizes a function of one argument. */
export function memoize<Argument, Result>(
  compute: (argument: Argument) => Result,
): (argument: Argument) => Result {
  const cache = new Map<Argument, Result>();
  return (argument) => cache.getOrInsertComputed(argument, () => compute(argument));
}

const maxCachedChars = 32_000_000;

/**
 * Memoizes a function in bounded memory. When the cached text exceeds the limit, the cache is cleared; frequently used
 * entries are soon cached again.
 *
 * @param length the number of characters that an entry retains
 */
export function boundedMemo<Argument, Result>(
  compute: (argument: Argument) => Result,
  length: (argument: Argument, result: Result) => number,
): (argument: Argument) => Result {
  const cache = new Map<Argument, Result>();
  let cachedChars = 0;
  return (argument) => {
    const cached = cache.get(argument);
    if (cached !== undefined) return cached;
    const result = compute(argument);
    cachedChars += length(argument, result);
    if (cachedChars > maxCachedChars) {
      cache.clear();
      cachedChars = 0;
    }
    cache.set(argument, result);
    return result;
  };
}
