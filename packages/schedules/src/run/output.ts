// Output is not part of a schedule. A test runner or a pipe forwards it with real I/O, for which the program does not wait.
import fs from 'node:fs';
import { type Callable, replace } from './replace.js';

export function replaceOutput(): void {
  replace(console, ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir'], ({ resources }, _, print) =>
    resources.untracked(print),
  );
  for (const stream of [process.stdout, process.stderr]) {
    replace(stream, ['write'], ({ resources }, args, write) => {
      if (typeof args.at(-1) === 'function') process.nextTick(args.pop() as Callable, null);
      resources.untracked(write);
      // Otherwise the program might wait for a real 'drain'.
      return true;
    });
  }
  // Loggers such as pino write to the file descriptor.
  replace(fs, ['write'], (_, args, callOriginal) => {
    const [descriptor, data] = args;
    if ((descriptor !== 1 && descriptor !== 2) || typeof args.at(-1) !== 'function') return callOriginal();
    const callback = args.pop() as Callable;
    const bytes = bytesOf(args.slice(1));
    writeAll(descriptor, bytes);
    return process.nextTick(callback, null, bytes.length, data);
  });
}

/** Takes the arguments of `fs.write` between the descriptor and the callback. */
function bytesOf([data, second, third]: readonly unknown[]): Buffer {
  if (typeof data === 'string') return Buffer.from(data, third as BufferEncoding);
  const { buffer, byteOffset, byteLength } = data as ArrayBufferView;
  const range = typeof second === 'object' && second !== null ? second : { offset: second, length: third };
  const { offset, length } = range as { offset?: number; length?: number };
  return Buffer.from(buffer, byteOffset, byteLength)
    .subarray(offset)
    .subarray(0, length ?? byteLength);
}

/** A short write would make the program's next steps depend on the reader of a pipe. */
function writeAll(descriptor: number, bytes: Buffer): void {
  for (let written = 0; written < bytes.length;) {
    try {
      written += fs.writeSync(descriptor, bytes, written);
    } catch (error) {
      // Like `console`, this ignores a closed stream.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}
