// Waits for SIGINT, for a command that runs in a thread: see interrupt.ts.
import { runInThisContext } from 'node:vm';
import { parentPort } from 'node:worker_threads';

const wait = (): void => {
  parentPort?.postMessage('listens');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
};
Object.assign(globalThis, { wait });
try {
  runInThisContext('wait()', { breakOnSigint: true });
} catch {
  // V8 has ended the wait.
  parentPort?.postMessage('interrupted');
}
