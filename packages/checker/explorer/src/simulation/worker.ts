import { parentPort, workerData } from 'node:worker_threads';
import { loadEngine } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { type Counts, runTask } from './thread.js';
import type { WorkerData, WorkerMessage } from './workers.js';

const { programs, task } = workerData as WorkerData;
const send = (message: WorkerMessage): void => parentPort?.postMessage(message);

try {
  const onProgress = (counts: Partial<Counts>): void => send({ counts: counts as Counts });
  send({ summary: (await runTask(loadEngine(programs), task, { onProgress })).summary });
} catch (error) {
  if (!(error instanceof InputError)) throw error;
  // A thrown error would lose its class, and be reported as a bug in Synod.
  send({ inputError: [error.code, error.message, error.place] });
}
