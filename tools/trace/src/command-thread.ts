// Entry point of the worker thread that runs a command. It emulates the standard streams and the signals, which Node
// gives only to the main thread.
import { createReadStream, fstatSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { constants } from 'node:os';
import { type Readable, Writable } from 'node:stream';
import { isatty, ReadStream, WriteStream } from 'node:tty';
import { parentPort, workerData } from 'node:worker_threads';
import { run } from './run.js';
import type { ForwardedSignal, ThreadData, ThreadMessage } from './run-in-thread.js';
import { stopEvent } from './terminal/stop-request.js';
import { batchScript, connectToSupervisor, supervisedFds } from './terminal/supervisor.js';

const { argv, task, ackCount, isSupervised } = workerData as ThreadData;
const post = (message: ThreadMessage): void => parentPort?.postMessage(message);

/**
 * Opens the descriptor directly, because a worker's own `process.stdout` goes through the main thread, is never a TTY,
 * and is truncated when the worker exits.
 */
function openOutput(fd: number): Writable {
  if (isatty(fd)) return new WriteStream(fd);
  if (isPipe(fd)) return new Socket({ fd, readable: false, writable: true });
  return new Writable({
    decodeStrings: true,
    write(chunk: Uint8Array, _, done) {
      try {
        writeFileSync(fd, chunk);
        done();
      } catch (error) {
        done(error as Error);
      }
    },
  });
}

function openInput(fd: number): Readable {
  if (isatty(fd)) return new ReadStream(fd);
  if (isPipe(fd)) return new Socket({ fd, readable: true, writable: false });
  return createReadStream('', { fd, autoClose: false });
}

function isPipe(fd: number): boolean {
  // Node before 26.9 may reuse the last non-bigint stat result while it resolves symlinks to modules, and stop if
  // that result describes a pipe.
  const stats = fstatSync(fd, { bigint: true });
  return stats.isFIFO() || stats.isSocket();
}

/** Replaces a standard stream with one that is opened on first use, as Node does. */
function replaceStream(name: 'stdin' | 'stdout' | 'stderr', open: () => Readable | Writable): void {
  let stream: Readable | Writable | undefined;
  Object.defineProperty(process, name, {
    configurable: true,
    enumerable: true,
    get() {
      stream ??= open();
      return stream;
    },
  });
}

const isSignal = (name: string | symbol): name is ForwardedSignal =>
  name === stopEvent || Object.hasOwn(constants.signals, name);

/**
 * Asks the main thread to add or remove a signal listener, and blocks until it has done so. After removing a listener, the
 * caller may raise the signal to terminate the process, or let V8 handle it.
 */
function syncListener(type: 'add-listener' | 'remove-listener', signal: ForwardedSignal): void {
  const before = Atomics.load(ackCount, 0);
  post({ type, signal });
  Atomics.wait(ackCount, 0, before);
}

/** Makes the main thread listen for a signal exactly as long as this thread has a listener for it. */
function forwardSignals(): void {
  process.on('newListener', (name: string | symbol) => {
    if (isSignal(name) && process.listenerCount(name) === 0) syncListener('add-listener', name);
  });
  process.on('removeListener', (name: string | symbol) => {
    if (isSignal(name) && process.listenerCount(name) === 0) syncListener('remove-listener', name);
  });
  parentPort?.on('message', (signal: NodeJS.Signals) => {
    process.emit(signal, signal);
  });
  parentPort?.unref();
}

process.argv = [...argv];
replaceStream('stdin', () => openInput(0));
replaceStream('stdout', () => openOutput(1));
replaceStream('stderr', () => openOutput(isSupervised ? supervisedFds().stderr : 2));
if (isSupervised) connectToSupervisor();
forwardSignals();
if (isSupervised && argv[1] === batchScript) await (await import('./checker/models/batch.js')).runBatch();
else await run({ task, onPrint: () => post({ type: 'printed' }) });
