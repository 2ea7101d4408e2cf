import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { defaultLimits } from '../limits.js';
import { newCounters } from '../statistics.js';
import { encodeFrame } from '../wire/codec.js';
import { type ClientMemory, clientMemory } from './client-memory.js';
import { type CloseInfo, createConnection } from './connection.js';

const MiB = 1_048_576;
const limits = { ...defaultLimits, frame: 64 * MiB, queue: 128 * MiB, patience: 60_000, heartbeat: 60_000 };

/** Connects a client that reads nothing until the test resumes it. */
async function connectClient(memory: ClientMemory) {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => {});
  const [accepted] = (await once(server, 'connection')) as [Socket];
  server.close();
  const connection = createConnection(accepted, limits, newCounters());
  connection.markEstablished();
  const closed = new Promise<CloseInfo>((resolve) => {
    connection.onClose = resolve;
  });
  onTestFinished(() => {
    connection.close();
    socket.destroy();
  });
  return {
    socket,
    connection,
    closed,
    flow: memory.track(connection),
    respond: (bytes: number) => connection.write({ type: 'bytes', bytes: Buffer.alloc(bytes) }),
    async send(bytes: Buffer) {
      const total = socket.bytesWritten + bytes.length;
      socket.write(bytes);
      while (accepted.bytesRead < total && connection.isOpen) await turn();
    },
  };
}

it('heavy clients together stay within the request budget, and leave room for a small request', async () => {
  const memory = clientMemory(8 * MiB);
  const granted: number[] = [];
  for (let n = 0; n < 6; n += 1) {
    const { flow } = await connectClient(memory);
    let count = 0;
    while (flow.reserve(MiB)) count += 1;
    granted.push(count);
  }
  expect(granted).toEqual([3, 2, 1, 0, 0, 0]);
  expect((await connectClient(memory)).flow.reserve(100_000)).toBe(true);
});

it('a released request makes room for the next', async () => {
  const { flow } = await connectClient(clientMemory(8 * MiB));
  expect([flow.reserve(4 * MiB), flow.reserve(4 * MiB)]).toEqual([true, false]);
  flow.release(4 * MiB);
  expect(flow.reserve(4 * MiB)).toBe(true);
});

it('when partial frames exceed the budget, the connection that stalled first is closed with a reason', async () => {
  const memory = clientMemory(MiB);
  const frame = encodeFrame({ type: 'bytes', bytes: Buffer.alloc(900_000) });
  const clients = [
    await connectClient(memory),
    await connectClient(memory),
    await connectClient(memory),
  ] as const;
  for (const client of clients) await client.send(frame.subarray(0, -1));
  expect(clients.map(({ connection }) => connection.isOpen)).toEqual([false, true, true]);
  expect(String(await once(clients[0].socket, 'data'))).toContain(
    'partially received requests of all clients exceed',
  );
  // Complete frames no longer count against the budget.
  for (let n = 0; n < 3; n += 1)
    await clients[2].send(Buffer.concat([frame.subarray(-1), frame.subarray(0, -1)]));
  expect(clients.map(({ connection }) => connection.isOpen)).toEqual([false, true, true]);
});

it("one client's unread responses delay large responses to other clients, but not small ones", async () => {
  const memory = clientMemory(32 * MiB);
  const [slow, other] = [await connectClient(memory), await connectClient(memory)];
  slow.respond(32 * MiB);
  expect([slow.flow.canSend(1), other.flow.canSend(MiB), other.flow.canSend(1000)]).toEqual([
    false,
    false,
    true,
  ]);
  slow.socket.resume();
  while (!slow.flow.canSend(1)) await turn();
  expect(other.flow.canSend(16 * MiB)).toBe(true);
});

it('at the hard limit, the connection with the most unread bytes is closed', async () => {
  const memory = clientMemory(MiB);
  const [largest, other] = [await connectClient(memory), await connectClient(memory)];
  largest.respond(1.5 * MiB);
  other.respond(MiB);
  expect(await largest.closed).toMatchObject({ reason: 'slow' });
  expect(other.connection.isOpen).toBe(true);
});

it('a connection that stops reading is closed only when memory is short', async () => {
  const memory = clientMemory(100 * MiB);
  const stalled = await connectClient(memory);
  const sweep = async (): Promise<void> => {
    await turn();
    memory.sweep();
  };
  stalled.respond(30 * MiB);
  for (let n = 0; n < 20; n += 1) await sweep();
  expect(stalled.connection.isOpen).toBe(true);
  stalled.respond(30 * MiB);
  while (stalled.connection.isOpen) await sweep();
  expect((await stalled.closed).detail).toContain('not reading its responses');
});
