import { expect } from 'vitest';
import { numberedMessage, startNode, type TestNode, unboundAddresses } from './nodes.js';

/**
 * Starts two connected nodes; `n3` does not run. `expectConnected` verifies that the two still communicate over the
 * same connection.
 */
export async function connectedPair(options: Parameters<typeof startNode>[2] = {}) {
  const addresses = unboundAddresses();
  const n1 = await startNode('n1', addresses, options);
  const n2 = await startNode('n2', addresses);
  await n2.event('connected', { node: 'n1' });
  const expectConnected = async (): Promise<void> => {
    const bal = n1.received.all.length;
    n2.transport.send('n1', numberedMessage(bal));
    await n1.received.until(({ envelope }) => 'bal' in envelope.message && envelope.message.bal === bal);
    expect(n2.log.all.filter(({ event }) => event === 'disconnected')).toEqual([]);
    expect(n2.transport.statistics.reconnects).toBe(0);
  };
  return { n1, n2, expectConnected, addresses };
}

/** The number of connections that a node has rejected, by reason. */
export function rejectionCounts({ transport }: TestNode): Record<string, number> {
  return Object.fromEntries(Object.entries(transport.statistics.refused).filter(([, count]) => count > 0));
}
