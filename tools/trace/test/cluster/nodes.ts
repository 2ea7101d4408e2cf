import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../src/cluster/local/ports.js';
import { main, type Run, root } from '../synod.js';

/** A `synod` command running in a child process. */
export interface SynodProcess {
  readonly child: ChildProcess;
  /** Resolves to the first line of standard output, or to an empty string if there is none. */
  readonly firstLine: Promise<string>;
  readonly exited: Promise<Run>;
}

/** Spawns the bundled CLI without waiting for it. */
export function start(args: readonly string[], cwd: string = root): SynodProcess {
  const child = spawn(process.execPath, [main, ...args], { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  let resolveFirstLine: (line: string) => void = () => {};
  const firstLine = new Promise<string>((resolve) => {
    resolveFirstLine = resolve;
  });
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
    if (stdout.includes('\n')) resolveFirstLine(stdout.slice(0, stdout.indexOf('\n')));
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text;
  });
  const exited = new Promise<Run>((resolve) => {
    child.once('close', (status) => {
      resolveFirstLine('');
      resolve({ status, stdout, stderr });
    });
  });
  return { child, firstLine, exited };
}

/** Runs a command to completion without blocking the event loop. */
export function run(...args: readonly string[]): Promise<Run> {
  return start(args).exited;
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
  readonly start: (id: string, ...extraArgs: readonly string[]) => Promise<SynodProcess>;
  /** Writes another configuration file in the same directory, and returns its path. */
  readonly writeConfig: (file: string, overrides: object) => string;
  readonly stop: () => Promise<void>;
}

export async function threeNodes(): Promise<Nodes> {
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
  const ports = await freePorts(4);
  const nodes = ['a1', 'a2', 'a3'].map((id, i) => ({ id, address: `127.0.0.1:${ports[i]}` }));
  const writeConfig: Nodes['writeConfig'] = (file, overrides) => {
    writeFileSync(join(dir, file), JSON.stringify({ cluster: 'parliament', nodes, ...overrides }));
    return join(dir, file);
  };
  const config = writeConfig('cluster.json', {});
  const started: SynodProcess[] = [];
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
      const node = start([...args(id), ...extraArgs]);
      started.push(node);
      await node.firstLine;
      return node;
    },
    async stop() {
      for (const { child } of started) child.kill('SIGTERM');
      await Promise.all(started.map(({ exited }) => exited));
      rmSync(dir, { recursive: true, force: true });
    },
  };
}
