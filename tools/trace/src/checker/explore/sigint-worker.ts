// Waits for SIGINT on behalf of a command that runs in a worker thread. See sigint.ts.
import { runInThisContext } from 'node:vm';
import { parentPort } from 'node:worker_threads';

const wait = (): void => {
  parentPort?.postMessage('listening');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
};
Object.assign(globalThis, { wait });
try {
  runInThisContext('wait()', { breakOnSigint: true });
} catch {
  // SIGINT made V8 terminate the script.
  parentPort?.postMessage('interrupted');
}
