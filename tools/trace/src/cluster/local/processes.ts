import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { InputError } from '@synod/tla';

/** A line of a node's log. */
export type LogLine = Readonly<Record<string, unknown>>;

/** How a process exited. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** A child process that runs a node or a replicated log member. */
export interface Child {
  readonly id: string;
  /** Undefined if the process could not be spawned. */
  readonly pid: number | undefined;
  /** Resolves when the process accepts connections. @throws InputError with its error message, if it exits first */
  readonly ready: Promise<void>;
  readonly exited: Promise<Exit>;
  /** Returns the process's error message: its last line on standard error that is not a log line. */
  readonly lastWords: () => string;
  readonly signal: (signal: NodeJS.Signals) => void;
  /** Writes a JSON line to the process's standard input. */
  readonly tell: (message: unknown) => void;
  /** Called with each line of standard output. */
  onSaid: (line: string) => void;
}

/**
 * Spawns a process that runs a node and exits when this process does.
 *
 * @param entry the script, which receives the options as JSON
 */
export function startProcess(
  entry: URL,
  options: { readonly id: string },
  onLine: (line: Readonly<Record<string, unknown>>) => void = () => {},
): Child {
  const argument = JSON.stringify({ ...options, withParent: true });
  const child = spawn(process.execPath, [fileURLToPath(entry), argument], {
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  let lastError = '';
  createInterface(child.stderr).on('line', (line) => {
    const logged = parseLogLine(line);
    if (logged === undefined) lastError = line;
    else onLine(logged);
  });
  // The child may already have exited when its standard input is written to or closed.
  child.stdin.on('error', () => {});
  const exited = waitForExit(child);
  const output = createInterface(child.stdout).on('line', (line) => handle.onSaid(line));
  const ready = waitUntilReady(options.id, output, exited, () => lastError);
  const handle: Child = {
    id: options.id,
    pid: child.pid,
    ready,
    exited,
    lastWords: () => lastError,
    signal: (signal) => void child.kill(signal),
    tell: (message) => void child.stdin.write(`${JSON.stringify(message)}\n`),
    onSaid: () => {},
  };
  return handle;
}

function waitUntilReady(
  id: string,
  output: Interface,
  exited: Promise<Exit>,
  lastError: () => string,
): Promise<void> {
  const firstLine = new Promise<void>((resolve) => {
    output.once('line', () => resolve());
  });
  const failed = async (): Promise<never> => {
    const { code, signal } = await exited;
    const reason = lastError() === '' ? `it exited with ${signal ?? `code ${code}`}` : lastError();
    throw new InputError('node-ended', `${id} failed to start: ${reason.replace(/^synod: /, '')}`);
  };
  const ready = Promise.race([firstLine, failed()]);
  // Not every caller awaits it.
  ready.catch(() => {});
  return ready;
}

function waitForExit(child: ChildProcess): Promise<Exit> {
  return new Promise((resolve) => {
    // Unlike 'exit', 'close' fires after all output has been read.
    child.once('close', (code, signal) => resolve({ code, signal }));
    child.once('error', () => resolve({ code: null, signal: null }));
  });
}

function parseLogLine(line: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as Readonly<Record<string, unknown>>) : undefined;
  } catch {
    return undefined;
  }
}

/** How long nodes get to shut down before they are killed. */
const shutdownTimeoutMs = 5000;

/** Sends SIGTERM to the nodes, and kills those that do not exit in time. */
export async function stopChildren(children: readonly Child[]): Promise<void> {
  for (const child of children) child.signal('SIGTERM');
  const killTimer = setTimeout(() => {
    for (const child of children) child.signal('SIGKILL');
  }, shutdownTimeoutMs);
  await Promise.all(children.map(({ exited }) => exited));
  clearTimeout(killTimer);
}
