import { createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { RuntimeError } from '../../src/error.js';
import { formatAddress } from '../../src/transport/address.js';
import { encodeFrame } from '../../src/transport/wire/codec.js';
import { connectedPair, rejectionCounts } from './connected-pair.js';
import { helloOf, makeNode, numberedMessage, rawSocket, startNode, unboundAddresses } from './nodes.js';

const hello = encodeFrame(helloOf('n3'));

describe('of two nodes with the same ID', () => {
  it('the second is rejected with a reason while the first is alive', async () => {
    const { n1, addresses, expectConnected } = await connectedPair();
    const impostor = await startNode('n2', { ...addresses, n2: { host: '127.0.0.1', port: 0 } });
    const { fields } = await impostor.event('refused-by-other', { node: 'n1', reason: 'duplicate-id' });
    expect(fields['detail']).toMatch(
      /^Another process with the ID "n2" has a live connection to n1 from 127\.0\.0\.1:\d+\.$/,
    );
    expect(n1.transport.statistics.refused['duplicate-id']).toBeGreaterThan(0);
    await expectConnected();
  });

  it('the second stops after repeated rejections, and the first continues', async () => {
    const { n1, addresses, expectConnected } = await connectedPair();
    const second = makeNode('n2', { ...addresses, n2: { host: '127.0.0.1', port: 0 } });
    const failed = new Promise<RuntimeError>((resolve) => {
      second.transport.onFailure = resolve;
    });
    await second.transport.start();
    expect(await failed).toMatchObject({
      code: 'duplicate-id',
      message: expect.stringContaining(
        `another process is running as n2: n1 at ${formatAddress(n1.transport.address)} has a live connection`,
      ),
    });
    expect(n1.transport.statistics.refused['duplicate-id']).toBeGreaterThanOrEqual(5);
    await expectConnected();
  });

  it('one that was admitted before keeps running, even if another takes its place', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    const n2 = makeNode('n2', addresses);
    let failures = 0;
    n2.transport.onFailure = () => {
      failures += 1;
    };
    await n2.transport.start();
    await n2.event('connected', { node: 'n1' });
    await n1.transport.stop();
    // A fake node now listens on n1's address, and claims to be connected to another n2.
    const server = createServer((socket) => {
      socket
        .on('error', () => undefined)
        .end(encodeFrame({ type: 'refused', reason: 'duplicate-id', message: 'Another.' }));
    });
    onTestFinished(() => void server.close());
    const { port } = n1.transport.address;
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
    await n2.event('refused-by-other', { reason: 'duplicate-id', times: 8 });
    expect(failures).toBe(0);
  });

  it('the second is admitted if the first does not answer pings, as after a restart', async () => {
    const addresses = unboundAddresses();
    // The node waits half of this timeout for a reply to its ping.
    const n1 = await startNode('n1', addresses, { limits: { patience: 2000 } });
    const dead = await rawSocket(n1.transport.address);
    dead.write(hello);
    await dead.received.until(({ type }) => type === 'hello');
    // The connection is half-open: the other machine is gone and does not respond.
    const n3 = await startNode('n3', addresses);
    n3.transport.send('n1', numberedMessage(7));
    const { from } = await n1.received.until(() => true);
    expect(from).toBe('n3');
    await dead.closed;
    expect(rejectionCounts(n1)).toEqual({ slow: 1 });
  });

  it('a killed node is readmitted immediately', async () => {
    const addresses = unboundAddresses();
    const n1 = await startNode('n1', addresses);
    const killed = await rawSocket(n1.transport.address);
    killed.write(hello);
    await killed.received.until(({ type }) => type === 'hello');
    killed.socket.resetAndDestroy();
    const n3 = await startNode('n3', addresses);
    await n3.event('connected', { node: 'n1' });
    expect(rejectionCounts(n1)).toEqual({});
  });
});
