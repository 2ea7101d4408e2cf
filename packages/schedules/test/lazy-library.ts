// Module-level state, as libraries have it. It is in a file of its own, because timers in a test's file count as steps.

/** Reads the clock at most once per second. */
export function coarseClock(): () => number {
  let now: number | undefined;
  return () => {
    if (now === undefined) setTimeout(() => (now = undefined), 1000);
    return (now ??= Date.now());
  };
}

export function startsOnce(set: 'setTimeout' | 'setInterval'): () => void {
  let timer: unknown;
  return () => void (timer ??= globalThis[set](() => undefined, 500));
}

export function cache(load: () => Promise<void>, ttl: number, now = () => Date.now()): () => Promise<void> {
  let loadedAt: number | undefined;
  return async () => {
    if (loadedAt !== undefined && now() - loadedAt <= ttl) return;
    await load();
    loadedAt = now();
  };
}
