import { constants } from 'node:os';
import { SHARE_ENV, Worker } from 'node:worker_threads';
import type { Task } from './checker/check/task.js';
import { type EarlyFinding, isGitHub, reportRequest } from './checker/reports/request.js';
import { saveCompiledCode } from './loader/load.js';
import { hasJsonFlag } from './terminal/json-result.js';
import { onStopRequest, stopEvent } from './terminal/stop-request.js';
import { notifySupervisor } from './terminal/supervisor.js';

/** The `workerData` of the command thread. */
export interface ThreadData {
  readonly argv: readonly string[];
  readonly task: Task | undefined;
  /** Shared counter of the `add-listener` and `remove-listener` messages that the main thread has handled. */
  readonly ackCount: Int32Array;
  readonly isSupervised: boolean;
}

/** An event of `process` that the main thread forwards. */
export type ForwardedSignal = NodeJS.Signals | typeof stopEvent;

/** A message from the command thread: add or remove a signal listener, or report a printed JSON result or an early finding. */
export type ThreadMessage =
  | { readonly type: 'add-listener' | 'remove-listener'; readonly signal: ForwardedSignal }
  | EarlyFinding
  | { readonly type: 'printed' };

/**
 * Runs the command in a worker thread. If the main thread runs out of memory, V8 dumps its state and aborts, and
 * JavaScript cannot prevent that. If a worker does, Node terminates only the worker and reports why.
 */
export function runInThread(task?: Task): Promise<number> {
  const ackCount = new Int32Array(new SharedArrayBuffer(4));
  const workerData: ThreadData = {
    argv: process.argv,
    task,
    ackCount,
    isSupervised: notifySupervisor !== undefined,
  };
  // The worker gets the same heap limit as the main thread, because Node computes both in the same way.
  const thread = new Worker(new URL('./command-thread.js', import.meta.url), {
    workerData,
    env: SHARE_ENV,
    // Do not pipe the worker's default streams: Node would request data from them, and the worker has replaced them.
    stdout: true,
    stderr: true,
  });
  // The command may change V8's flags, and this thread is idle now.
  saveCompiledCode();
  const removers = new Map<ForwardedSignal, () => void>();
  let hasPrintedJson = false;
  let failure: { readonly error: unknown } | undefined;
  if (!workerData.isSupervised && wantsReports()) reportFatalSignals(() => hasPrintedJson, thread);
  const acknowledge = (): void => {
    Atomics.add(ackCount, 0, 1);
    Atomics.notify(ackCount, 0);
  };
  thread.on('message', (message: ThreadMessage) => {
    if (message.type === 'printed') hasPrintedJson = true;
    else if (message.type === 'add-listener') {
      removers.set(
        message.signal,
        listen(message.signal, () => thread.postMessage(message.signal)),
      );
      acknowledge();
    } else if (message.type === 'remove-listener') {
      // Forward pending signals before removing the listener. Node polls for signals between the two callbacks.
      setImmediate(() =>
        setImmediate(() => {
          removers.get(message.signal)?.();
          acknowledge();
        }),
      );
    }
  });
  thread.on('error', (error) => {
    failure = { error };
  });
  return new Promise((resolve, reject) => {
    thread.on('exit', (exitCode) => {
      // The worker exited with an unsettled `await`. Leave this promise pending, so that Node or synod.cjs reports the bug.
      if (exitCode === unsettledAwaitExitCode) return;
      if (failure === undefined) return resolve(exitCode);
      const { error } = failure;
      // A supervisor reports the failure, together with the results so far.
      if (workerData.isSupervised) return reject(error);
      import('./report-failure.js').then(
        ({ reportFailure }) => resolve(reportFailure(error, hasPrintedJson)),
        reject,
      );
    });
  });
}

function wantsReports(): boolean {
  const args = process.argv.slice(2);
  const request = reportRequest(args);
  return request !== undefined && (request.files.length > 0 || hasJsonFlag(args) || isGitHub());
}

/** Reports a signal that the command does not handle, and then lets it end the process. This thread is free to do so. */
function reportFatalSignals(hasPrintedJson: () => boolean, thread: Worker): void {
  let hasResult = false;
  let isEnding = false;
  let finding = '';
  thread.on('message', (message: ThreadMessage) => {
    if (message.type === 'finding') finding = `. ${message.text}`;
  });
  thread.once('exit', () => (hasResult = true));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    const ownListeners = process.listenerCount(signal) + 1;
    const onSignal = async (): Promise<void> => {
      if (isEnding || process.listenerCount(signal) > ownListeners) return;
      isEnding = true;
      const { reportEnd } = await import('./report-failure.js');
      const exitCode = 128 + constants.signals[signal];
      const message = `interrupted by ${signal} before there was a verdict${finding}`;
      if (!hasResult) reportEnd(message, { exitCode, hasPrintedJson: hasPrintedJson() });
      process.off(signal, listener);
      process.kill(process.pid, signal);
    };
    const listener = (): void => void onSignal();
    process.on(signal, listener);
  }
}

function listen(signal: ForwardedSignal, listener: () => void): () => void {
  if (signal === stopEvent) return onStopRequest(listener);
  process.on(signal, listener);
  return () => void process.off(signal, listener);
}

/** Node's exit code for an unsettled top-level `await`. */
const unsettledAwaitExitCode = 13;
