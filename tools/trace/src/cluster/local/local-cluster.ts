import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import type { Address } from '@synod/runtime';
import { InputError } from '@synod/tla';
import type { NodeCommandOptions } from '../node/add-node.js';

/** A line of a node's log. */
export type LogLine = Readonly<Record<string, unknown>>;

/** A cluster on this machine: its files, and how its nodes are started. */
export interface LocalCluster {
  readonly name: string;
  readonly folder: string;
  readonly config: string;
  readonly ids: readonly string[];
  readonly addresses: Readonly<Record<string, Address>>;
  /**
   * Starts a node. It ends when this process does, however that comes about.
   *
   * @param onLine is given what it logs, a line at a time
   */
  readonly start: (
    id: string,
    change?: Partial<NodeCommandOptions>,
    onLine?: (line: LogLine) => void,
  ) => Child;
}

export interface LocalClusterOptions {
  readonly nodes: number;
  /** Milliseconds, as in a configuration file. */
  readonly timing?: object;
}

const localName = 'local';

/**
 * Writes the configuration of a cluster whose nodes are all at 127.0.0.1, at ports that are free now.
 *
 * @throws InputError if the folder cannot be written
 */
export async function localCluster(
  folder: string,
  { nodes, timing }: LocalClusterOptions,
): Promise<LocalCluster> {
  const name = localName;
  const ids = Array.from({ length: nodes }, (_, i) => `a${i + 1}`);
  const ports = await freePorts(nodes);
  const listed = ids.map((id, i) => ({ id, address: `127.0.0.1:${ports[i]}` }));
  const config = join(folder, 'cluster.json');
  await writeCluster(folder, config, 'synod cluster', { cluster: name, nodes: listed, timing });
  return {
    name,
    folder,
    config,
    ids,
    addresses: Object.fromEntries(ids.map((id, i) => [id, { host: '127.0.0.1', port: ports[i] ?? 0 }])),
    start(id, change, onLine) {
      const options: NodeCommandOptions = {
        config,
        id,
        data: join(folder, id),
        trace: join(folder, 'traces'),
        logLevel: 'debug',
        ...change,
      };
      return startProcess(new URL('./node-process.js', import.meta.url), options, onLine);
    },
  };
}

/**
 * Writes the configuration of a cluster on this machine into its folder, over an earlier one, but over nothing of somebody else.
 *
 * @param command whose cluster it is
 * @throws InputError if that cannot be done
 */
export async function writeCluster(
  folder: string,
  config: string,
  command: string,
  content: { readonly cluster: string; readonly [field: string]: unknown },
): Promise<void> {
  try {
    const { makeFolder } = await import('@synod/runtime');
    makeFolder(folder);
    if (existsSync(config) && clusterIn(readFileSync(config, 'utf8')) !== content.cluster) {
      const message = `${config} is there already, and ${command} did not write it: give another folder with --data.`;
      throw new InputError('folder', message);
    }
    writeFileSync(config, `${JSON.stringify(content, undefined, 2)}\n`);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    const message = `a cluster cannot keep its files in ${folder} (${(cause as Error).message}): give another folder with --data.`;
    throw new InputError('folder', message, undefined, { cause });
  }
}

function clusterIn(text: string): unknown {
  try {
    return (JSON.parse(text) as { readonly cluster?: unknown } | null)?.cluster;
  } catch {
    return undefined;
  }
}

/** Starts all nodes of a cluster, does something with them, and stops them. */
export async function withChildren<T>(
  cluster: LocalCluster,
  onLine: (line: LogLine) => void,
  work: (children: readonly Child[]) => Promise<T>,
): Promise<T> {
  const children = cluster.ids.map((id) => cluster.start(id, {}, onLine));
  try {
    await Promise.all(children.map(({ ready }) => ready));
    return await work(children);
  } finally {
    await stopChildren(children);
  }
}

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

/** Ports of 127.0.0.1 that nobody listens at. Somebody may take one before it is used: then a node says so. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(Array.from({ length: count }, () => listen()));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** A server at a port of 127.0.0.1, at any unless one is given. */
export async function listen(port = 0): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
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
