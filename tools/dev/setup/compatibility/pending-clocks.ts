// The files of a single-decree node that crashed after it had synced a promise, but before it had traced it.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeOptions, RunningNode } from '@synod/runtime';
import { importPackage, type Scratch, withScratch } from './clone.js';
import { type Files, pack, unpack } from './stored-data.js';

export interface ClockSample {
  readonly files: Files;
  /** The actions that a restart traces, with their clocks. */
  readonly events: readonly object[];
}

const nodes = ['a1', 'a2'];

async function start(
  root: string,
  { dir, defer }: Scratch,
  options: Pick<NodeOptions, 'id' | 'transport' | 'reached'>,
): Promise<RunningNode> {
  const { fileTraces, openLedger, startNode } = await importPackage(root, 'runtime');
  const { id } = options;
  const cluster = (await importPackage(root, 'roles')).clusterOf(nodes);
  const ledger = await openLedger(join(dir, id, 'data'), { cluster: cluster.name, node: id });
  const traces = fileTraces(join(dir, id, 'traces'), id, cluster);
  const node = await startNode({ ...options, cluster, ledger, traces });
  defer(() => node.stop());
  return node;
}

export function writeClockSample(root: string): Promise<ClockSample> {
  return withScratch(async (scratch) => {
    const network = (await importPackage(root, 'runtime')).memoryNetwork(nodes);
    const dir = join(scratch.dir, 'a2');
    let files: Files | undefined;
    const reached: NodeOptions['reached'] = (point) => {
      if (point === 'ledger' && existsSync(join(dir, 'traces/law/.a2.clocks'))) files ??= pack(dir);
    };
    await start(root, scratch, { id: 'a2', transport: network.transport('a2'), reached });
    const proposer = await start(root, scratch, { id: 'a1', transport: network.transport('a1') });
    await proposer.ask({ type: 'propose', instance: 'law', value: 'K' });
    if (files === undefined) throw new Error('the node wrote no pending clocks');
    return { files, events: await readClockSample(root, files) };
  });
}

export function readClockSample(root: string, files: Files): Promise<ClockSample['events']> {
  return withScratch(async (scratch) => {
    unpack(files, join(scratch.dir, 'a2'));
    const transport = (await importPackage(root, 'runtime')).memoryNetwork(nodes).transport('a2');
    await start(root, scratch, { id: 'a2', transport });
    const lines = readFileSync(join(scratch.dir, 'a2/traces/law/a2.ndjson'), 'utf8').trim().split('\n');
    return lines.slice(1).map((line) => {
      const { action, clock } = JSON.parse(line);
      return { action, clock };
    });
  });
}
