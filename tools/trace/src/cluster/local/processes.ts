import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';
import { InputError } from '@synod/tla';

/** A line of a node's log. */
export type LogLine = Readonly<Record<string, unknown>>;

/** How a process ended. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** A node or a member of a log in a process of its own. */
export interface Child {
  readonly id: string;
  /** Its number among the processes; undefined if it could not be started. */
  readonly pid: number | undefined;
  /** Resolves when it can be reached. @throws InputError with what it said, if it ended instead */
  readonly ready: Promise<void>;
  readonly exited: Promise<Exit>;
  /** The last it said on standard error that is not a line of its log. */
  readonly lastWords: () => string;
  readonly signal: (signal: NodeJS.Signals) => void;
  /** Writes a line of JSON to its standard input. */
  readonly tell: (message: unknown) => void;
  /** Is given what it says on standard output, a line at a time. */
  onSaid: (line: string) => void;
}

/**
 * Starts a process that runs a node, and ends when this process does.
 *
 * @param entry the program. It gets the options as JSON
 */
export function startProcess(
  entry: URL,
  options: { readonly id: string },
  onLine: (line: Readonly<Record<string, unknown>>) => void = () => {},
): Child {
  const argument = JSON.stringify({ ...options, withParent: true });
  const child = spawn(process.execPath, [entry.pathname, argument], { stdio: ['pipe', 'pipe', 'pipe'] });
  let lastWords = '';
  createInterface(child.stderr).on('line', (line) => {
    const logged = jsonOf(line);
    if (logged === undefined) lastWords = line;
    else onLine(logged);
  });
  // It may be gone when it is told that this process is.
  child.stdin.on('error', () => {});
  const exited = exitOf(child);
  const said = createInterface(child.stdout).on('line', (line) => started.onSaid(line));
  const ready = readyOf(options.id, said, exited, () => lastWords);
  const started: Child = {
    id: options.id,
    pid: child.pid,
    ready,
    exited,
    lastWords: () => lastWords,
    signal: (signal) => void child.kill(signal),
    tell: (message) => void child.stdin.write(`${JSON.stringify(message)}\n`),
    onSaid: () => {},
  };
  return started;
}

function readyOf(
  id: string,
  output: Interface,
  exited: Promise<Exit>,
  lastWords: () => string,
): Promise<void> {
  const said = new Promise<void>((resolve) => {
    output.once('line', () => resolve());
  });
  const failed = async (): Promise<never> => {
    const { code, signal } = await exited;
    const how = lastWords() === '' ? `it ended with ${signal ?? `exit code ${code}`}` : lastWords();
    throw new InputError('node-ended', `${id} did not start: ${how.replace(/^synod: /, '')}`);
  };
  const ready = Promise.race([said, failed()]);
  // Not everybody waits for it.
  ready.catch(() => {});
  return ready;
}

function exitOf(child: ChildProcess): Promise<Exit> {
  return new Promise((resolve) => {
    // When its output has been read, too.
    child.once('close', (code, signal) => resolve({ code, signal }));
    child.once('error', () => resolve({ code: null, signal: null }));
  });
}

function jsonOf(line: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as Readonly<Record<string, unknown>>) : undefined;
  } catch {
    return undefined;
  }
}

/** How long nodes may take to stop before they are killed, in milliseconds. */
const patience = 5000;

/** Tells nodes to stop, and kills those that do not. */
export async function stopChildren(children: readonly Child[]): Promise<void> {
  for (const child of children) child.signal('SIGTERM');
  const late = setTimeout(() => {
    for (const child of children) child.signal('SIGKILL');
  }, patience);
  await Promise.all(children.map(({ exited }) => exited));
  clearTimeout(late);
}
