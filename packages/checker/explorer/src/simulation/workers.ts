import type { ModelPrograms } from '@synod/compiler/explore/internal';
import { InputError } from '@synod/tla';
import type { Counts, Summary, Task } from './thread.js';

export interface WorkerData {
  readonly programs: ModelPrograms;
  readonly task: Task;
}

export type WorkerMessage =
  | { readonly counts: Counts }
  | { readonly summary: Summary }
  | { readonly inputError: ConstructorParameters<typeof InputError> };

/**
 * Runs a task in a new thread, which has exited when the promise settles.
 *
 * @returns undefined if the thread ended without a result, as it does when the signal is aborted
 */
export async function runInWorker(
  workerData: WorkerData,
  signal: AbortSignal,
  onProgress: (counts: Counts) => void,
): Promise<Summary | undefined> {
  // Not imported statically, so that the package can be bundled for browsers.
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  // A worker cannot start with some of the parent's flags, such as --input-type.
  const worker = new Worker(new URL('./worker.js', import.meta.url), { workerData, execArgv: [] });
  process.getBuiltinModule('node:events').setMaxListeners(0, signal);
  try {
    return await new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => resolve(undefined));
      worker.on('exit', () => resolve(undefined));
      worker.on('error', reject);
      worker.on('message', (message: WorkerMessage) => {
        if ('counts' in message) onProgress(message.counts);
        else if ('summary' in message) resolve(message.summary);
        else reject(new InputError(...message.inputError));
      });
    });
  } finally {
    await worker.terminate();
  }
}
