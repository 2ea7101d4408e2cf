import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Address } from '@synod/runtime';
import { InputError } from '@synod/tla';
import type { NodeCommandOptions } from '../node/command.js';
import { freePorts } from './ports.js';
import { type Child, type LogLine, startProcess, stopChildren } from './processes.js';

/** A cluster on this machine: its files, and a way to start its nodes. */
export interface LocalCluster {
  readonly name: string;
  readonly dir: string;
  readonly config: string;
  readonly ids: readonly string[];
  readonly addresses: Readonly<Record<string, Address>>;
  /**
   * Starts a node. The node exits when this process exits, even after a crash.
   *
   * @param onLine called with each line that the node logs
   */
  readonly start: (
    id: string,
    overrides?: Partial<NodeCommandOptions>,
    onLine?: (line: LogLine) => void,
  ) => Child;
}

export interface LocalClusterOptions {
  readonly nodes: number;
  /** Timing options in milliseconds, as in a configuration file. */
  readonly timing?: object;
}

const localClusterName = 'local';

/**
 * Writes the configuration of a cluster whose nodes use currently free ports on 127.0.0.1.
 *
 * @throws InputError if the directory is not writable
 */
export async function createLocalCluster(
  dir: string,
  { nodes, timing }: LocalClusterOptions,
): Promise<LocalCluster> {
  const name = localClusterName;
  const ids = Array.from({ length: nodes }, (_, i) => `a${i + 1}`);
  const ports = await freePorts(nodes);
  const entries = ids.map((id, i) => ({ id, address: `127.0.0.1:${ports[i]}` }));
  const config = join(dir, 'cluster.json');
  await writeClusterConfig(dir, config, 'synod cluster', { cluster: name, nodes: entries, timing });
  return {
    name,
    dir,
    config,
    ids,
    addresses: Object.fromEntries(ids.map((id, i) => [id, { host: '127.0.0.1', port: ports[i] ?? 0 }])),
    start(id, overrides, onLine) {
      const options: NodeCommandOptions = {
        config,
        id,
        data: join(dir, id),
        trace: join(dir, 'traces'),
        logLevel: 'debug',
        ...overrides,
      };
      return startProcess(new URL('./node-process.js', import.meta.url), options, onLine);
    },
  };
}

/**
 * Writes a local cluster's configuration to its directory. It overwrites an earlier configuration of the same cluster,
 * but no other file.
 *
 * @param command the command to name in the error message
 * @throws InputError if the file cannot be written
 */
export async function writeClusterConfig(
  dir: string,
  config: string,
  command: string,
  content: { readonly cluster: string; readonly [field: string]: unknown },
): Promise<void> {
  try {
    const { makeFolder } = await import('@synod/runtime/internal');
    makeFolder(dir);
    if (existsSync(config) && parseClusterName(readFileSync(config, 'utf8')) !== content.cluster) {
      const message = `${config} already exists and was not written by ${command}. Specify another directory with --data.`;
      throw new InputError('folder', message);
    }
    writeFileSync(config, `${JSON.stringify(content, undefined, 2)}\n`);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    const message = `cannot use ${dir} as the data directory (${(cause as Error).message}). Specify another directory with --data.`;
    throw new InputError('folder', message, undefined, { cause });
  }
}

function parseClusterName(text: string): unknown {
  try {
    return (JSON.parse(text) as { readonly cluster?: unknown } | null)?.cluster;
  } catch {
    return undefined;
  }
}

/** Starts all nodes of a cluster, runs a callback, and stops them. */
export async function withRunningNodes<T>(
  cluster: LocalCluster,
  onLine: (line: LogLine) => void,
  action: (children: readonly Child[]) => Promise<T>,
): Promise<T> {
  const children = cluster.ids.map((id) => cluster.start(id, {}, onLine));
  try {
    await Promise.all(children.map(({ ready }) => ready));
    return await action(children);
  } finally {
    await stopChildren(children);
  }
}
