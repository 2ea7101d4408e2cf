import { clusterOf } from '@synod/roles';
import { memoryDisk, openLedger, startNode, tcpTransport } from '@synod/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { sendToAnyNode } from './request.js';

it('after a timeout, reports the peers that a bootstrapping node is waiting for', async () => {
  const cluster = clusterOf(['a1', 'a2', 'a3']);
  const unusedAddress = { host: '127.0.0.1', port: 0 };
  const transport = tcpTransport({
    id: 'a1',
    cluster,
    addresses: { a1: unusedAddress, a2: unusedAddress, a3: unusedAddress },
  });
  const ledger = await openLedger('a1', { cluster: cluster.name, node: 'a1', disk: memoryDisk() });
  const node = await startNode({ id: 'a1', cluster, ledger, transport });
  onTestFinished(() => node.stop());
  const nodes = [{ id: 'a1', address: transport.address }];
  const result = await sendToAnyNode({ cluster: cluster.name, nodes, timeout: 2000 }, (client) =>
    client.propose('law', 'A'),
  );
  expect(result).toEqual({ type: 'time-out', waitingNodes: 'a1 is waiting for a2, a3' });
});
