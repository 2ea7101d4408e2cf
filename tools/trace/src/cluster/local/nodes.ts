import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Address } from '@synod/runtime';
import { InputError } from '@synod/tla';
import type { NodeCommandOptions } from '../node/command.js';
import { freePorts } from './ports.js';
import { type Child, type LogLine, startProcess, stopChildren } from './processes.js';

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
