import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { onTestFinished } from 'vitest';
import {
  type MemoryDisk,
  type MemoryNetwork,
  memoryDisk,
  memoryNetwork,
  openLedger,
  type RunningNode,
  shortDigest,
  startNode,
} from '../../src/index.js';
import { disk, tracesOn } from './doubles.js';

/** Three nodes in one process. Their ledgers outlive them. */
export interface Nodes {
  readonly network: MemoryNetwork;
  readonly disk: MemoryDisk;
  /** The traces of a node, by instance. */
  readonly traces: (id: NodeId) => ReadonlyMap<string, string>;
  readonly start: (...ids: readonly NodeId[]) => Promise<void>;
  /** Stops all running nodes. @throws the reason if one of them has failed */
  readonly stop: () => Promise<void>;
}

export const quick: Cluster = clusterOf(['a1', 'a2', 'a3'], {
  name: 'parliament',
  timing: { retry: 20, tries: 2, backoff: { least: 1, most: 20 } },
});

/** @param files the files on the disk: `a1/ledger`, … */
export function nodes(files: Iterable<readonly [string, Uint8Array]> = []): Nodes {
  const on = memoryDisk({ files });
  const network = memoryNetwork(quick.acceptors, { cluster: quick.name });
  const traces = new Map(quick.acceptors.map((id) => [id, disk()]));
  let running: RunningNode[] = [];
  const made: Nodes = {
    network,
    disk: on,
    traces: (id) => traces.get(id)?.traces ?? new Map(),
    async start(...ids) {
      const options = { cluster: quick.name, configuration: shortDigest(quick), disk: on };
      const started = ids.map(async (id) =>
        startNode({
          id,
          cluster: quick,
          ledger: await openLedger(id, { ...options, node: id }),
          transport: network.transport(id),
          traces: tracesOn(traces.get(id) ?? disk(), id),
        }),
      );
      running.push(...(await Promise.all(started)));
    },
    async stop() {
      const stopping = running;
      running = [];
      await Promise.all(stopping.map((node) => node.stop()));
    },
  };
  onTestFinished(() => made.stop());
  return made;
}
