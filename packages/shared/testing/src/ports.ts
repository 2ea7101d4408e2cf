import { createServer } from 'node:net';

const portsPerWorker = 500;
/** By default, a store member also listens 100 above its own port, which must not be in another worker's range. */
const candidates = portsPerWorker - 100;
/** Concurrent runs of vitest have the same ranges, so each process starts at a different place in its range. */
let nextOffset = process.pid;

/**
 * Finds distinct free ports on 127.0.0.1, in this vitest worker's own range. The range is below the ephemeral ports,
 * because an outgoing connection could take one of those before a server listens, or while it restarts.
 *
 * @param offsets for a server that derives other ports from its own: the ports at these distances, up to 100, are free too
 */
export async function freePorts(count: number, offsets: readonly number[] = []): Promise<readonly number[]> {
  const first = 20_000 + (Number(process.env['VITEST_POOL_ID'] ?? 0) % 24) * portsPerWorker;
  const ports: number[] = [];
  const taken = new Set<number>();
  for (let tried = 0; ports.length < count; tried += 1) {
    if (tried === candidates) throw new Error(`found only ${ports.length} of ${count} free ports`);
    const port = first + (nextOffset++ % candidates);
    const needed = [port, ...offsets.map((offset) => port + offset)];
    if (needed.some((other) => taken.has(other))) continue;
    if ((await Promise.all(needed.map(isFree))).includes(false)) continue;
    for (const other of needed) taken.add(other);
    ports.push(port);
  }
  return ports;
}

export async function freeAddress(): Promise<string> {
  const [port] = await freePorts(1);
  return `127.0.0.1:${port}`;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
