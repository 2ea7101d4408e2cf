/** Shuts a node down, exactly once. */
export interface Shutdown {
  /** Whether the shutdown has started. The node then accepts no new work. */
  readonly hasStarted: boolean;
  /** Shuts down after a failure. Pending effects do not run. */
  readonly fail: (error: unknown) => void;
  /** Shuts down gracefully: accepts no new work, and finishes the work in progress. Settles like `stopped`. */
  readonly stop: () => Promise<void>;
  /** Resolves when everything is closed. Rejects with the error if the node failed. */
  readonly stopped: Promise<void>;
}

export interface ShutdownOptions {
  /** Resolves when no effect is waiting for a WAL sync. */
  readonly idle: () => Promise<void>;
  /** Closes all resources. After a failure, some of them may no longer work. */
  readonly close: (failed: boolean) => Promise<void>;
}

export function createShutdown({ idle, close }: ShutdownOptions): Shutdown {
  let hasStarted = false;
  const { promise: stopped, resolve: settle } = Promise.withResolvers<void>();
  // Not every caller awaits the shutdown, and an unhandled rejection would terminate the process.
  stopped.catch(() => {});
  return {
    get hasStarted() {
      return hasStarted;
    },
    fail(error) {
      hasStarted = true;
      settle(closeAfterFailure(close, error));
    },
    stop() {
      if (!hasStarted) {
        hasStarted = true;
        settle(closeGracefully(idle, close));
      }
      return stopped;
    },
    stopped,
  };
}

async function closeGracefully(
  idle: ShutdownOptions['idle'],
  close: ShutdownOptions['close'],
): Promise<void> {
  await idle();
  await close(false);
}

async function closeAfterFailure(close: ShutdownOptions['close'], error: unknown): Promise<never> {
  try {
    await close(true);
  } catch {
    // Report the original failure instead.
  }
  throw error;
}
