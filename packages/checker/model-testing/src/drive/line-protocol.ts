import { type ChildProcess, type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { InputError, type Json } from '@synod/tla';
import { decodeText, decodeUtf8, transcoderFor } from '@synod/tla/internal';
import { maxDelayMs } from './time-limit.js';

/** Options for running an implementation as a child process. */
export interface ProcessAdapterOptions {
  /** The maximum time to wait for a response, in seconds. Default: 10. */
  readonly timeout?: number;
  /** The working directory of the process. */
  readonly cwd?: string;
  /** Whether the process responds to `{"snapshot":true}`, so that `assertConforms` can search its own states. */
  readonly snapshot?: boolean;
}

/** A client for a child process that responds to each line of JSON with one line of JSON. */
export interface LineProtocolClient {
  /** Whether the process has exited, or was stopped by a timeout, a protocol error or `close`. */
  readonly hasEnded: boolean;
  /**
   * Sends a request and waits for its response. Only one request may be in flight.
   *
   * @throws InputError if the process cannot be started or its response is not a line of JSON; Error if it exits or
   * times out after an earlier successful response
   */
  request(message: Json): Promise<Json>;
  /** Stops the process and waits for it to exit. */
  close(): Promise<void>;
}

/** The maximum length of a response, in characters. */
const maxResponseLength = 16_000_000;
/** How long the process may take to exit after its standard input is closed. */
const exitGraceMs = 500;
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

interface PendingRequest {
  resolve(response: Json): void;
  reject(error: Error): void;
}

/** Starts a child process that is killed when this process exits or gets one of `signals`. It inherits stderr. */
export function startLineProtocol(
  command: string,
  args: readonly string[],
  { timeout: timeoutSeconds = 10, cwd }: ProcessAdapterOptions = {},
): LineProtocolClient {
  const child = spawn(command, args, {
    stdio: ['pipe', 'pipe', 'inherit'],
    ...(cwd === undefined ? {} : { cwd }),
  });
  const removeHandlers = killOnExit(child);
  const timeoutMs = Math.min(timeoutSeconds * 1000, maxDelayMs);
  let pending: PendingRequest | undefined;
  let closeError: Error | undefined;
  let hasResponded = false;

  const stop = (error: Error): void => {
    closeError ??= error;
    child.kill('SIGKILL');
    pending?.reject(closeError);
  };
  // A process that has never responded probably does not implement the protocol at all.
  const failure = (problem: string): Error =>
    hasResponded ? new Error(problem) : protocolError(`${problem} ${protocolHint}`);
  const receive = (line: string): void => {
    if (pending === undefined)
      return stop(protocolError(`${command} wrote a line while no request was pending: ${truncate(line)}`));
    try {
      // A .NET program that opens a writer for each reply starts each with a byte-order mark.
      const response = JSON.parse(decodeText(line)) as Json;
      hasResponded = true;
      const request = pending;
      pending = undefined;
      request.resolve(response);
    } catch {
      stop(protocolError(`${command} replied with ${truncate(line)}, which is not JSON. ${protocolHint}`));
    }
  };
  listen(child, {
    line: (line) => closeError === undefined && line.trim() !== '' && receive(line),
    unreadable: (problem) => stop(protocolError(`${command} replied with ${problem}.`)),
    spawnFailed: (reason) => stop(protocolError(`cannot run ${command}: ${reason}`)),
    end: (status) => {
      removeHandlers();
      stop(failure(`${command} exited without replying (${status}).`));
    },
  });

  return {
    get hasEnded() {
      return closeError !== undefined;
    },
    request(message) {
      if (closeError !== undefined) return Promise.reject(closeError);
      const text = JSON.stringify(message);
      const timeoutMessage = `${command} did not reply to ${truncate(text)} within ${timeoutSeconds} s.`;
      const timer = setTimeout(() => stop(failure(timeoutMessage)), timeoutMs);
      const response = new Promise<Json>((resolve, reject) => {
        pending = { resolve, reject };
      });
      child.stdin.write(`${text}\n`);
      return response.finally(() => clearTimeout(timer));
    },
    async close() {
      closeError ??= new Error(`${command} was terminated.`);
      await waitForExit(child);
      removeHandlers();
    },
  };
}

interface Listener {
  line(line: string): void;
  unreadable(problem: string): void;
  spawnFailed(reason: string): void;
  end(status: string): void;
}

function listen(child: ChildProcessByStdio<Writable, Readable, null>, listener: Listener): void {
  child.stdout.on('data', lineReader(listener));
  // A write error means that the process has exited, which is reported separately.
  child.stdin.on('error', () => {});
  child.on('error', ({ message }) => listener.spawnFailed(message));
  // Unlike `exit`, `close` fires after all output has been read.
  child.on('close', (code, signal) => listener.end(signal ?? `exit code ${code}`));
}

/** Closes the process's standard input, and kills it if it does not exit within the grace period. */
async function waitForExit(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const closed = once(child, 'close');
  child.stdin?.end();
  const timer = setTimeout(() => child.kill('SIGKILL'), exitGraceMs);
  await closed;
  clearTimeout(timer);
}

/** Splits a stream of text chunks into lines. */
function lineReader(listener: Listener): (chunk: Uint8Array) => void {
  // .NET programs start their output with a byte-order mark.
  const transcode = transcoderFor(undefined);
  let parts: Uint8Array[] = [];
  let length = 0;
  return (chunk) => {
    let bytes: Uint8Array;
    try {
      bytes = transcode(chunk);
    } catch {
      return listener.unreadable('NUL bytes, as in UTF-16 without a byte-order mark: write UTF-8');
    }
    for (let end = bytes.indexOf(10); end >= 0; end = bytes.indexOf(10)) {
      const line = decodeUtf8(Buffer.concat([...parts, bytes.subarray(0, end)]));
      parts = [];
      length = 0;
      bytes = bytes.subarray(end + 1);
      if (line === undefined) listener.unreadable('a line that is not valid UTF-8');
      else listener.line(line);
    }
    parts.push(bytes);
    length += bytes.length;
    if (length <= maxResponseLength) return;
    parts = [];
    length = 0;
    listener.unreadable(`a line longer than ${maxResponseLength} bytes`);
  };
}

const protocolHint =
  'The adapter must reply to each JSON line on stdin with one JSON line on stdout, such as {"ok":true}, and write nothing else to stdout.';

function protocolError(message: string): InputError {
  return new InputError('process', message);
}

/** Truncates a line for use in a message. */
export function truncate(line: string): string {
  return line.length > 100 ? `${line.slice(0, 100)}…` : line;
}

/**
 * Kills the child when this process exits. A fatal signal emits no `exit` event, so it is caught and re-raised after
 * the child is killed.
 *
 * @returns a function that removes the handlers
 */
function killOnExit(child: ChildProcess): () => void {
  const kill = (): void => void child.kill('SIGKILL');
  const onSignal = (signal: NodeJS.Signals): void => {
    kill();
    removeHandlers();
    process.kill(process.pid, signal);
  };
  const removeHandlers = (): void => {
    process.off('exit', kill);
    for (const signal of signals) process.off(signal, onSignal);
  };
  process.on('exit', kill);
  for (const signal of signals) process.on(signal, onSignal);
  return removeHandlers;
}
