/** A deferred: a promise with its resolve function. Only the first call to `resolve` has an effect. */
export interface Deferred<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T | Promise<T>) => void;
}

/** Node 20 has no Promise.withResolvers. */
export function createDeferred<T>(): Deferred<T> {
  const captured: { resolve?: Deferred<T>['resolve'] } = {};
  const promise = new Promise<T>((resolve) => {
    captured.resolve = resolve;
  });
  return { promise, resolve: (value) => captured.resolve?.(value) };
}
