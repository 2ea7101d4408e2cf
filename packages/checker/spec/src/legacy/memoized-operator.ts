/** The symbol for the {@link PredicateMemoizer} method that evaluates a predicate with memoization. See {@link operator}. */
export const answer: unique symbol = Symbol('answer');

/** A Boolean-valued operator (a predicate). `k` holds the constants, and `formals` the operator's arguments. */
export type PurePredicate = (k: unknown, state: unknown, ...formals: readonly unknown[]) => boolean;

/** A state, or part of a state, that memoizes the results of predicates. */
export interface PredicateMemoizer {
  [answer](operator: PurePredicate, k: unknown, formals: readonly unknown[]): boolean;
}

/**
 * Wraps a predicate whose first two arguments are the constants and the state. If the state is a
 * {@link PredicateMemoizer}, it supplies the result. Synod creates no such state.
 */
export function operator<K, S, A extends [unknown?, unknown?, unknown?]>(
  value: (k: K, s: S, ...formals: A) => boolean,
): (k: K, s: S, ...formals: A) => boolean {
  const predicate = value as PurePredicate;
  // Fixed arity, because allocating a rest array for each call often costs more than evaluating the operator.
  const memoized = (k: unknown, s: unknown, x?: unknown, y?: unknown, z?: unknown): boolean => {
    const lookUp = (s as Partial<PredicateMemoizer>)[answer];
    return lookUp === undefined
      ? predicate(k, s, x, y, z)
      : lookUp.call(s as PredicateMemoizer, predicate, k, [x, y, z]);
  };
  return memoized;
}
