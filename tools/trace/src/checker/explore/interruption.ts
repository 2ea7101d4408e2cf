import { isMainThread, Worker } from 'node:worker_threads';

/** A thread that listens to SIGINT. */
interface Listener {
  readonly thread: Worker;
  /** When it has begun to. */
  readonly begun: Promise<void>;
  interrupt: () => void;
}

let prepared: Listener | undefined;

function listener(): Listener {
  const thread = new Worker(new URL('./interrupt-thread.js', import.meta.url), { execArgv: [] });
  let begin: (() => void) | undefined;
  const begun = new Promise<void>((begins) => {
    begin = begins;
  });
  // While nobody has asked for it, SIGINT ends the program, as it does elsewhere.
  const made: Listener = { thread, begun, interrupt: () => process.kill(process.pid, 'SIGINT') };
  thread.on('message', (said: 'listens' | 'interrupted') =>
    said === 'listens' ? begin?.() : made.interrupt(),
  );
  thread.unref();
  return made;
}

/** Has a thread started for {@link onInterrupt}: that takes as long as to compile a small model. */
export function prepareInterrupt(): void {
  if (!isMainThread) prepared ??= listener();
}

/**
 * Calls a function at Ctrl-C, or any other SIGINT; after that, the next one ends the program.
 *
 * While something is evaluated, V8 listens to SIGINT to end it (`inTime`), and Node takes the signal from its listeners until then.
 * For a command in a thread, the main thread would have to join in each time, and a signal that came meanwhile would end the
 * program. So another thread listens all the time as V8 does. Of all who do, the one that began last is told.
 *
 * @returns what ends this
 */
export async function onInterrupt(interrupt: () => void): Promise<() => void> {
  if (isMainThread) {
    process.once('SIGINT', interrupt);
    return () => void process.off('SIGINT', interrupt);
  }
  const own = prepared ?? listener();
  prepared = undefined;
  own.interrupt = interrupt;
  own.thread.ref();
  await own.begun;
  own.thread.unref();
  return () => void own.thread.terminate();
}
