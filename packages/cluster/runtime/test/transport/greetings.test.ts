import { createServer } from 'node:net';
import type { IdentityGreeting, NodeId } from '@synod/roles';
import { expect, it, onTestFinished } from 'vitest';
import type { Address } from '../../src/transport/address.js';
import { decodeFrame, encodeFrame, headerLength } from '../../src/transport/wire/codec.js';
import type { DecodedFrame } from '../../src/transport/wire/frame.js';
import { frameReader } from '../../src/transport/wire/frame-reader.js';
import {
  createInbox,
  helloOf,
  type Inbox,
  makeNode,
  numberedMessage,
  rawSocket,
  type TestNode,
  unboundAddresses,
} from './nodes.js';

interface ReceivedGreeting {
  readonly from: NodeId;
  readonly greeting: IdentityGreeting | undefined;
}

/** A node whose greeting (its identity handshake message) reports its WAL position. */
function createGreetingNode(id: NodeId, addresses: Record<NodeId, Address>) {
  const node = makeNode(id, addresses);
  const greetings: Inbox<ReceivedGreeting> = createInbox();
  const result = { ...node, greetings, position: 0 };
  node.transport.greeting = () => ({ identity: `${id}/1`, met: true, position: result.position });
  node.transport.onGreeting = (from, received) => greetings.push({ from, greeting: received });
  return result;
}

async function listen(node: TestNode, id: NodeId, addresses: Record<NodeId, Address>): Promise<void> {
  await node.transport.start();
  addresses[id] = node.transport.address;
}

it('a greeting is sent first, and again before the next message when it has changed', async () => {
  const addresses = unboundAddresses();
  const [n1, n2] = [createGreetingNode('n1', addresses), createGreetingNode('n2', addresses)];
  const order: string[] = [];
  n1.transport.onGreeting = (_, received) => order.push(`position ${received?.position}`);
  n1.transport.onReceive = (from, envelope) => {
    order.push('message');
    n1.received.push({ from, envelope });
  };
  await listen(n1, 'n1', addresses);
  n2.transport.send('n1', numberedMessage(1));
  await listen(n2, 'n2', addresses);
  await n1.received.until(({ envelope }) => envelope.message.type === '1a');
  n2.transport.send('n1', numberedMessage(2));
  await n1.received.until(({ envelope: { message } }) => 'bal' in message && message.bal === 2);
  n2.position = 5;
  n2.transport.greet?.('n1');
  n2.transport.send('n1', numberedMessage(3));
  await n1.received.until(({ envelope: { message } }) => 'bal' in message && message.bal === 3);
  expect(order).toEqual(['position 0', 'message', 'message', 'position 5', 'message']);
});

it('a peer with protocol version 1 is dialled with that version, and its messages are decoded', async () => {
  const addresses = unboundAddresses();
  // The old node rejects a hello of version 2, and closes the connection on an unknown frame.
  const connectionFrames: Inbox<readonly DecodedFrame[]> = createInbox();
  const server = createServer((socket) => {
    const reader = frameReader();
    const frames: DecodedFrame[] = [];
    socket
      .on('error', () => undefined)
      .on('data', (chunk: Buffer) => {
        for (const bytes of reader.read(chunk, () => 4096)) {
          const frame = decodeFrame(bytes as Buffer);
          frames.push(frame);
          if (frame.type === 'hello' && frame.version === 2) {
            socket.end(encodeFrame({ type: 'refused', reason: 'other-version', message: 'Version 1.' }));
          } else if (frame.type === 'hello') socket.write(encodeFrame(helloOf('n2')));
          connectionFrames.push([...frames]);
        }
      });
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  addresses['n2'] = { host: '127.0.0.1', port: (server.address() as { readonly port: number }).port };
  const n1 = createGreetingNode('n1', addresses);
  await listen(n1, 'n1', addresses);
  n1.transport.send('n2', numberedMessage(1));
  const all = await connectionFrames.until((frames) => frames.some(({ type }) => type === 'envelope'));
  expect(all).toMatchObject([{ type: 'hello', version: 1 }, { type: 'envelope' }]);

  // The old node's hello, and an envelope in its original encoding.
  const hello = helloOf('n2');
  const bytes = Buffer.from(
    '0000004e84a474797065a8656e76656c6f7065a8696e7374616e6365a36c6177a76d65737361676584a474797065a23262a3616363a26e32a362616c04a376616ca14ba5636c6f636b82a26e3103a26e3205',
    'hex',
  );
  const old = await rawSocket(n1.transport.address);
  old.send(hello);
  expect(await old.received.until(() => true)).toEqual({ ...hello, node: 'n1' });
  old.write(bytes);
  const { envelope } = await n1.received.until(({ from }) => from === 'n2');
  expect(envelope).toEqual({
    instance: 'law',
    message: { type: '2b', acc: 'n2', bal: 4, val: 'K' },
    clock: { n1: 3, n2: 5 },
  });
  expect(n1.greetings.all).toEqual([{ from: 'n2', greeting: undefined }]);
  expect(
    decodeFrame(
      encodeFrame({ type: 'greeting', identity: 'x', met: true, position: 1 }).subarray(headerLength),
    ),
  ).toEqual({ type: 'greeting', identity: 'x', met: true, position: 1 });
});
