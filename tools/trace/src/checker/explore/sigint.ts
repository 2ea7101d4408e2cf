import { isMainThread, Worker } from 'node:worker_threads';

/** A worker thread that waits for SIGINT. */
interface Watcher {
  readonly worker: Worker;
  /** Resolves when the worker has started to listen. */
  readonly listening: Promise<void>;
  handler: () => void;
}

/** A script starts faster than a module. SIGINT makes V8 terminate the inner script, which throws. */
const watcherScript = `
  const { parentPort } = require('node:worker_threads');
  globalThis.wait = () => {
    parentPort.postMessage('listening');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  };
  try {
    require('node:vm').runInThisContext('wait()', { breakOnSigint: true });
  } catch {
    parentPort.postMessage('interrupted');
  }`;

let prestarted: Watcher | undefined;

function startWatcher(): Watcher {
  const worker = new Worker(watcherScript, { eval: true, execArgv: [] });
  let resolveListening: (() => void) | undefined;
  const listening = new Promise<void>((resolve) => {
    resolveListening = resolve;
  });
  // Until a handler is installed, SIGINT terminates the process as usual.
  const watcher: Watcher = { worker, listening, handler: () => process.kill(process.pid, 'SIGINT') };
  worker.on('message', (message: 'listening' | 'interrupted') =>
    message === 'listening' ? resolveListening?.() : watcher.handler(),
  );
  worker.unref();
  return watcher;
}

/** Starts the worker for {@link onceSigint} early, because starting a worker takes as long as compiling a small model. */
export function prestartSigintWatcher(): void {
  if (!isMainThread) prestarted ??= startWatcher();
}

/**
 * Calls `handler` on the first SIGINT. A second SIGINT terminates the process.
 *
 * TLA+ evaluations run with `breakOnSigint`, so V8 handles SIGINT during each one, and Node suspends its own listeners. If
 * the command runs in a worker thread, the main thread would have to remove and reinstall its listener around each
 * evaluation, and a signal in between would kill the process. A dedicated worker therefore listens all the time (it too
 * uses `breakOnSigint`). The most recently installed listener receives the signal.
 *
 * @returns a function that removes the handler
 */
export async function onceSigint(handler: () => void): Promise<() => void> {
  if (isMainThread) {
    process.once('SIGINT', handler);
    return () => void process.off('SIGINT', handler);
  }
  const watcher = prestarted ?? startWatcher();
  prestarted = undefined;
  watcher.handler = handler;
  watcher.worker.ref();
  await watcher.listening;
  watcher.worker.unref();
  return () => void watcher.worker.terminate();
}
