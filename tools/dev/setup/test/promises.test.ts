import { rmSync } from 'node:fs';
import { clusterOf } from '@synod/roles';
import { memoryNetwork, openLedger, startNode } from '@synod/runtime';
import { describe, expect, it } from 'vitest';
import { writtenFolder } from '../promises.js';

describe('the folder that a node of 661145b wrote', () => {
  it('opens whole, and a node goes on from it: it knows what was chosen', async () => {
    const folder = writtenFolder();
    try {
      const cluster = clusterOf(['a1'], { name: 'promises' });
      const ledger = await openLedger(folder, { cluster: cluster.name, node: 'a1' });
      expect(ledger.entries).toHaveLength(6);
      const transport = memoryNetwork(['a1']).transport('a1');
      const node = await startNode({ id: 'a1', cluster, ledger, transport });
      const proposed = (instance: string) => node.ask({ type: 'propose', instance, value: 'another' });
      expect(await proposed('law')).toEqual({ type: 'chosen', val: 'K' });
      expect(await proposed('law.2')).toEqual({ type: 'chosen', val: 'ü, "quoted" 𝕂' });
      await node.stop();
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
