import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { RotatingTraceOptions } from '../options.js';
import { segmentBytesOf } from './segment-files.js';
import { TraceQueue, type WriterConnection } from './trace-queue.js';
import { writerProgram } from './writer-program.js';
import type { Reply } from './writer-protocol.js';

const defaultMaxBytes = 268_435_456;

/**
 * Starts a member's trace queue, which a separate process writes to disk. A thread would not do: Node cannot exit while
 * one of its threads hangs in a system call, and a thread's queue would be lost when the member is killed.
 */
export async function startTraceQueue(
  { directory, maxBytes = defaultMaxBytes }: RotatingTraceOptions,
  id: string,
): Promise<TraceQueue> {
  const args = [resolve(directory), id, String(maxBytes), String(process.pid)];
  const queue = new TraceQueue(segmentBytesOf(maxBytes), (onReply, onExit) =>
    spawnWriter(args, onReply, onExit),
  );
  await queue.start();
  return queue;
}

function spawnWriter(
  args: readonly string[],
  onReply: (reply: Reply) => void,
  onExit: (reason: string) => void,
): WriterConnection {
  // The member's Node options, such as a debugger port or a preloaded module, are not meant for the writer.
  const { NODE_OPTIONS: _, ...env } = process.env;
  const child = spawn(process.execPath, ['--eval', writerProgram, 'synod-trace-writer', ...args], {
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
    // In its own process group, the writer survives a signal to the member's group.
    detached: true,
    windowsHide: true,
  }) as ChildProcessByStdio<Socket, Socket, null>;
  child.on('error', (error) => onExit(`the trace writer could not start: ${error.message}`));
  child.on('exit', (code, signal) => onExit(`the trace writer exited with ${signal ?? `code ${code}`}`));
  const { stdin, stdout } = child;
  // A broken pipe is reported as the exit of the process.
  for (const pipe of [stdin, stdout]) pipe.on('error', () => {}).unref();
  createInterface(stdout)
    .on('line', (line) => {
      // A preloaded library or a wrapper of the executable may print too.
      if (line.startsWith('{"type":"') && line.endsWith('}')) onReply(JSON.parse(line) as Reply);
    })
    .on('error', () => {});
  child.unref();
  return {
    write: (text) => writeToPipe(stdin, text),
    get queuedLength() {
      return stdin.writableLength;
    },
    end: () => void stdin.end(),
    kill() {
      child.kill('SIGKILL');
      stdin.destroy();
      stdout.destroy();
    },
  };
}

/**
 * Writes to the descriptor, which does not block, because the stream would double the cost of recording. The stream takes
 * what does not fit, and everything if the descriptor is unavailable, as on Windows.
 */
function writeToPipe(pipe: Socket, text: string): void {
  const descriptor = (pipe as { readonly _handle?: { readonly fd?: number } | null })._handle?.fd ?? -1;
  if (descriptor < 0 || pipe.writableLength > 0) return void pipe.write(text);
  let written = 0;
  try {
    written = writeSync(descriptor, text);
  } catch {
    // The pipe is full or broken. The stream handles both.
  }
  if (written < Buffer.byteLength(text)) pipe.write(Buffer.from(text).subarray(written));
}
