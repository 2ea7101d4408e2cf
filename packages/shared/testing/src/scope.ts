import { afterAll } from 'vitest';

/** Registers the cleanup of a resource. As with `onTestFinished`, cleanups run in reverse order. */
export type Scope = (cleanup: () => void | Promise<void>) => void;

/** A scope that ends after the enclosing file or `describe` block. Call it outside tests and hooks. */
export function suiteScope(): Scope {
  const cleanups: Parameters<Scope>[0][] = [];
  afterAll(async () => {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  });
  return (cleanup) => void cleanups.push(cleanup);
}
