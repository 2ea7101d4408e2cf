import { clusterOf } from '@synod/roles';
import { memoryDisk, memoryNetwork, openLedger, type RunningNode, startNode } from '@synod/runtime';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const network = memoryNetwork(cluster.acceptors);
const disk = memoryDisk();

/** Starts a node from its WAL. */
async function start(id: string): Promise<RunningNode> {
  const ledger = await openLedger(id, { cluster: cluster.name, node: id, disk });
  return startNode({ id, cluster, ledger, transport: network.transport(id) });
}

/** Proposes two values concurrently, restarts a node, and queries it. */
export async function chosen(): Promise<readonly string[]> {
  const [a1, a2, a3] = await Promise.all([start('a1'), start('a2'), start('a3')]);
  const results = await Promise.all([
    network.client('a1').propose('law', 'olives'),
    network.client('a2').propose('law', 'cheese'),
  ]);
  await a3.stop();
  const restarted = await start('a3');
  const queried = await network.client('a3').query('law');
  await Promise.all([a1.stop(), a2.stop(), restarted.stop()]);
  return [...results, queried].map((result) => (result.type === 'chosen' ? result.val : 'unknown'));
}
