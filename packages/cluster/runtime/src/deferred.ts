/** A deferred: a promise with its resolve function. Only the first call has an effect. */
export interface Promised<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T | Promise<T>) => void;
}

/** Node 20 has no Promise.withResolvers. */
export function promised<T>(): Promised<T> {
  const captured: { resolve?: Promised<T>['resolve'] } = {};
  const promise = new Promise<T>((resolve) => {
    captured.resolve = resolve;
  });
  return { promise, resolve: (value) => captured.resolve?.(value) };
}
