/** A `LET` definition without parameters: it is evaluated when first used, and only once. */
export function lazy<T>(evaluate: () => T): () => T {
  let known: { readonly value: T } | undefined;
  return () => (known ??= { value: evaluate() }).value;
}

/** A definition that depends only on the constants: it is evaluated once for each object of constants. */
export function once<A extends [] | [object], R>(evaluate: (...constants: A) => R): (...constants: A) => R {
  const known = new WeakMap<object, R>();
  return (...constants) => known.getOrInsertComputed(constants[0] ?? evaluate, () => evaluate(...constants));
}
