import { type ChildProcess, type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { InputError, type Json } from '@synod/tla';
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
      // .NET programs start their output with a byte order mark.
      const response = JSON.parse(line.replace(/^\ufeff/, '')) as Json;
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
    tooLong: () =>
      stop(protocolError(`${command} replied with a line longer than ${maxResponseLength} characters.`)),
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
  tooLong(): void;
  spawnFailed(reason: string): void;
  end(status: string): void;
}

function listen(child: ChildProcessByStdio<Writable, Readable, null>, listener: Listener): void {
  const read = lineReader(
    (line) => listener.line(line),
    () => listener.tooLong(),
  );
  child.stdout.setEncoding('utf8').on('data', read);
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
function lineReader(onLine: (line: string) => void, onTooLong: () => void): (text: string) => void {
  let parts: string[] = [];
  let length = 0;
  return (text) => {
    const [first = '', ...rest] = text.split('\n');
    parts.push(first);
    length += first.length;
    for (const next of rest) {
      onLine(parts.join(''));
      [parts, length] = [[next], next.length];
    }
    if (length <= maxResponseLength) return;
    [parts, length] = [[], 0];
    onTooLong();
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
