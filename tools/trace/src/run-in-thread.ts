import { SHARE_ENV, Worker } from 'node:worker_threads';

/** The data that the thread gets at its start. */
export interface ThreadStart {
  readonly argv: readonly string[];
  /** How many messages about signals the main thread has dealt with. */
  readonly dealtWith: Int32Array;
}

/** The messages of the thread: it begins or ceases to listen to a signal, or it prints a result in JSON. */
export type FromThread =
  | { readonly type: 'listen' | 'ignore'; readonly signal: NodeJS.Signals }
  | { readonly type: 'printed' };

/**
 * Runs the command in a thread of its own. When the main thread has no memory left, V8 prints its own state and aborts, and nothing
 * in JavaScript can keep it from that. Of another thread Node ends only this one, and says why.
 */
export function runInThread(): Promise<number> {
  const dealtWith = new Int32Array(new SharedArrayBuffer(4));
  const workerData: ThreadStart = { argv: process.argv, dealtWith };
  // It has the memory that the main thread would have: Node reckons both in the same way.
  const thread = new Worker(new URL('./command-thread.js', import.meta.url), {
    workerData,
    env: SHARE_ENV,
    // Nobody reads the streams that Node makes: it would ask the thread for more, which has others.
    stdout: true,
    stderr: true,
  });
  const passOn = (signal: NodeJS.Signals): void => thread.postMessage(signal);
  let isPrinted = false;
  let failure: { readonly error: unknown } | undefined;
  const agree = (): void => {
    Atomics.add(dealtWith, 0, 1);
    Atomics.notify(dealtWith, 0);
  };
  thread.on('message', (said: FromThread) => {
    if (said.type === 'printed') isPrinted = true;
    else if (said.type === 'listen') {
      process.on(said.signal, passOn);
      agree();
    } else {
      // A signal that has come already is passed on first: Node looks for them between the two.
      setImmediate(() =>
        setImmediate(() => {
          process.off(said.signal, passOn);
          agree();
        }),
      );
    }
  });
  thread.on('error', (error) => {
    failure = { error };
  });
  return new Promise((resolve, reject) => {
    thread.on('exit', (exitCode) => {
      // The thread has nothing more to do, but waits. The main thread does so too, and Node or synod.cjs notices.
      if (exitCode === unsettled) return;
      if (failure === undefined) return resolve(exitCode);
      const { error } = failure;
      import('./terminal/report-failure.js').then(
        ({ reportFailure }) => resolve(reportFailure(error, isPrinted)),
        reject,
      );
    });
  });
}

/** Node's exit code where an `await` of the first file never ends. */
const unsettled = 13;
