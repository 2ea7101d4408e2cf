/** Ends a node, once. */
export interface Ending {
  /** Whether the node is ending: it accepts nothing new. */
  readonly begun: boolean;
  /** Ends the node after a failure. Nothing that waits takes place. */
  readonly fail: (error: unknown) => void;
  /** Accepts nothing new, finishes everything that has begun, and ends the node. Settles as `ended` does. */
  readonly stop: () => Promise<void>;
  /** Resolves when everything is closed. Rejects with the reason if the node failed. */
  readonly ended: Promise<void>;
}

export interface EndingOptions {
  /** Resolves when no effect waits for the ledger any more. */
  readonly idle: () => Promise<void>;
  /** Closes everything that is open. After a failure, some of it may no longer work. */
  readonly close: (failed: boolean) => Promise<void>;
}

export function ending({ idle, close }: EndingOptions): Ending {
  let begun = false;
  const { promise: ended, resolve: settle } = promised<void>();
  // Not every caller waits for the end, and Node stops a process when nobody handles a rejection.
  ended.catch(() => {});
  return {
    get begun() {
      return begun;
    },
    fail(error) {
      begun = true;
      settle(failed(close, error));
    },
    stop() {
      if (!begun) {
        begun = true;
        settle(finished(idle, close));
      }
      return ended;
    },
    ended,
  };
}

async function finished(idle: EndingOptions['idle'], close: EndingOptions['close']): Promise<void> {
  await idle();
  await close(false);
}

async function failed(close: EndingOptions['close'], error: unknown): Promise<never> {
  try {
    await close(true);
  } catch {
    // The first failure is the one to report.
  }
  throw error;
}

/** A promise that somebody else settles. Only the first call counts. */
export interface Promised<T> {
  readonly promise: Promise<T>;
  readonly resolve: (value: T | Promise<T>) => void;
}

/** Node 20 has no Promise.withResolvers. */
export function promised<T>(): Promised<T> {
  const made: { resolve?: Promised<T>['resolve'] } = {};
  const promise = new Promise<T>((resolve) => {
    made.resolve = resolve;
  });
  return { promise, resolve: (value) => made.resolve?.(value) };
}
