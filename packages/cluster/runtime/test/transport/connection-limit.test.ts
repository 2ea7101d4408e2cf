import { expect, it, onTestFinished } from 'vitest';
import { connect } from '../../src/client/connect.js';
import { connectedPair, rejectionCounts } from './connected-pair.js';
import { rawSocket, startNode } from './nodes.js';

it('at its connection limit, a node refuses clients but accepts peers and administrators', async () => {
  const { n1, expectConnected, addresses } = await connectedPair({ limits: { connections: 1 } });
  const { address } = n1.transport;
  n1.transport.onRequest = async () => ({ type: 'status', status: { up: true } });
  const first = await connect(address);
  onTestFinished(() => first.close());
  await expect(connect(address)).rejects.toMatchObject({
    code: 'too-many',
    message: expect.stringContaining('n1 has too many connections (the limit is 1)'),
  });
  expect(rejectionCounts(n1)).toEqual({ 'too-many': 1 });

  // Open more sockets than fit in the overflow pool, which holds the connections above the limit.
  const oldest = await rawSocket(address);
  for (let n = 0; n < 260; n += 1) await rawSocket(address);
  await oldest.closed;
  const n3 = await startNode('n3', addresses);
  await n3.event('connected', { node: 'n1' });
  const admin = await connect(address, { admin: true });
  onTestFinished(() => admin.close());
  expect([await admin.status(), await first.status()]).toEqual([{ up: true }, { up: true }]);
  await expectConnected();
});
