import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { type ConnectionLimiter, createConnectionLimiter } from './connection-limiter.js';
import type { LogLine } from './logging.js';

/** With 64 file descriptors, each port's overflow pool (for connections above the limit) holds four sockets. */
const tinyLimiter = (): ConnectionLimiter => createConnectionLimiter(() => 64);

async function listen(limiter: ConnectionLimiter, name: string) {
  const server = createServer();
  const lines: LogLine[] = [];
  const port = limiter.guard(server, { name, log: (line) => lines.push(line) });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  /** Opens a connection and returns the server's end of it. */
  const accept = async (): Promise<Socket> => {
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => {});
    const [socket] = (await once(server, 'connection')) as [Socket];
    onTestFinished(() => {
      client.destroy();
      socket.destroy();
    });
    return socket;
  };
  return { server, port, lines, accept };
}

it.each([
  [64, 1],
  [512, 288],
  [1024, 576],
  [65_536, 32_768],
])('with %i descriptors, the default limit is %i', (descriptors, limit) => {
  expect(createConnectionLimiter(() => descriptors).limit).toBe(limit);
});

it('a limit override cannot use the reserved file descriptors, and can be removed', () => {
  const limiter = createConnectionLimiter(() => 65_536);
  const removeHigh = limiter.override(100_000);
  expect(limiter.limit).toBe(65_536 - 1024 - 3 * 256);
  const removeLow = limiter.override(10);
  expect(limiter.limit).toBe(10);
  removeLow();
  removeHigh();
  expect(limiter.limit).toBe(32_768);
});

it('all ports share the connection slots, and a closed connection frees its slot', async () => {
  const limiter = tinyLimiter();
  const [one, other] = [await listen(limiter, 'one'), await listen(limiter, 'other')];
  const first = await one.accept();
  const [refused, later] = [await other.accept(), await other.accept()];
  expect(one.port.refusal(first)).toBeUndefined();
  expect(other.port.refusal(refused)).toBe('too many connections (the limit is 1)');
  await once(first.destroy(), 'close');
  expect(other.port.refusal(later)).toBeUndefined();
  expect(limiter.open).toBe(1);
  expect(Object.fromEntries(limiter.rejected)).toEqual({ one: 0, other: 1 });
});

it('a flood evicts only the oldest sockets in the overflow pool of its own port', async () => {
  const limiter = tinyLimiter();
  const [flooded, quiet] = [await listen(limiter, 'flooded'), await listen(limiter, 'quiet')];
  const survivors = [await flooded.accept(), await flooded.accept(), await quiet.accept()];
  flooded.port.exempt(survivors[1] as Socket);
  const flood: Socket[] = [];
  for (let n = 0; n < 20; n += 1) flood.push(await flooded.accept());
  expect([...survivors, ...flood].filter(({ destroyed }) => !destroyed)).toEqual([
    ...survivors,
    ...flood.slice(-4),
  ]);
  expect(limiter.rejected.get('flooded')).toBe(16);
  expect(flooded.lines.map(({ fields }) => fields['times'])).toEqual([1, 2, 4, 8, 16]);
});

it('an accept error is logged instead of thrown', async () => {
  const { server, lines } = await listen(tinyLimiter(), 'one');
  server.emit('error', new Error('accept EMFILE'));
  expect(lines).toMatchObject([{ event: 'cannot-accept', fields: { detail: 'accept EMFILE' } }]);
});
