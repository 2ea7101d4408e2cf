import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { onTestFinished } from 'vitest';
import { shortDigest } from '../../src/config/digest.js';
import {
  type MemoryDisk,
  type MemoryNetwork,
  memoryDisk,
  memoryNetwork,
  openLedger,
  type RunningNode,
  startNode,
} from '../../src/index.js';
import { fakeDisk, tracesOn } from './doubles.js';

/** Three nodes in one process. Their write-ahead logs survive restarts. */
export interface TestCluster {
  readonly network: MemoryNetwork;
  readonly disk: MemoryDisk;
  /** The traces of a node, by instance. */
  readonly traces: (id: NodeId) => ReadonlyMap<string, string>;
  readonly start: (...ids: readonly NodeId[]) => Promise<void>;
  /**
   * Stops all running nodes.
   *
   * @throws the error of any node that has failed
   */
  readonly stop: () => Promise<void>;
}

export const fastCluster: Cluster = clusterOf(['a1', 'a2', 'a3'], {
  name: 'parliament',
  timing: { retry: 20, tries: 2, backoff: { least: 1, most: 20 } },
});

/** @param files the initial files on the disk: `a1/ledger`, … */
export function createTestCluster(files: Iterable<readonly [string, Uint8Array]> = []): TestCluster {
  const sharedDisk = memoryDisk({ files });
  const network = memoryNetwork(fastCluster.acceptors, { cluster: fastCluster.name });
  const traces = new Map(fastCluster.acceptors.map((id) => [id, fakeDisk()]));
  let running: RunningNode[] = [];
  const testCluster: TestCluster = {
    network,
    disk: sharedDisk,
    traces: (id) => traces.get(id)?.traces ?? new Map(),
    async start(...ids) {
      const options = {
        cluster: fastCluster.name,
        configuration: shortDigest(fastCluster),
        disk: sharedDisk,
      };
      const started = ids.map(async (id) =>
        startNode({
          id,
          cluster: fastCluster,
          ledger: await openLedger(id, { ...options, node: id }),
          transport: network.transport(id),
          traces: tracesOn(traces.get(id) ?? fakeDisk(), id),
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
  onTestFinished(() => testCluster.stop());
  return testCluster;
}
