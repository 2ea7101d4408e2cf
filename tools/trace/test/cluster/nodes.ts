import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectLog, type LogClient, type LogClientOptions } from '@synod/log';
import {
  freePorts,
  type ProcessOptions,
  type Scope,
  startProcess,
  type TestProcess,
  temporaryDir,
} from '@synod/testing';
import { main, type Run, root } from '../synod.js';

/** Spawns the bundled CLI without waiting for it. */
export function start(args: readonly string[], options: ProcessOptions = {}): TestProcess {
  return startProcess(process.execPath, [main, ...args], { cwd: root, ...options });
}

/** Runs a command to completion without blocking the event loop. */
export function run(...args: readonly string[]): Promise<Run> {
  return start(args).exited;
}

/** A member in another process, for `settled`. */
export function memberAt(address: string, options?: LogClientOptions): Pick<LogClient, 'status'> {
  return {
    async status() {
      const client = await connectLog(address, { connectTimeout: 120_000, ...options });
      return client.status().finally(() => client.close());
    },
  };
}

/** A three-node cluster whose nodes the test starts individually. */
export interface Nodes {
  readonly dir: string;
  readonly config: string;
  readonly ports: readonly number[];
  /** The arguments that start a node. */
  readonly args: (
    id: string,
    overrides?: { readonly config?: string; readonly data?: string },
  ) => readonly string[];
  readonly start: (id: string, ...extraArgs: readonly string[]) => Promise<TestProcess>;
  /** Writes another configuration file in the same directory, and returns its path. */
  readonly writeConfig: (file: string, overrides: object) => string;
}

export async function threeNodes(scope?: Scope): Promise<Nodes> {
  const dir = temporaryDir(scope);
  const ports = await freePorts(4);
  const nodes = ['a1', 'a2', 'a3'].map((id, i) => ({ id, address: `127.0.0.1:${ports[i]}` }));
  const writeConfig: Nodes['writeConfig'] = (file, overrides) => {
    writeFileSync(join(dir, file), JSON.stringify({ cluster: 'parliament', nodes, ...overrides }));
    return join(dir, file);
  };
  const config = writeConfig('cluster.json', {});
  const traces = join(dir, 'traces');
  const args: Nodes['args'] = (id, { config: file = config, data = join(dir, id) } = {}) =>
    `node --config ${file} --id ${id} --data ${data} --trace ${traces} --log-level warn`.split(' ');
  return {
    dir,
    config,
    ports,
    args,
    writeConfig,
    async start(id, ...extraArgs) {
      const node = start([...args(id), ...extraArgs], { scope });
      await node.firstLine;
      return node;
    },
  };
}
