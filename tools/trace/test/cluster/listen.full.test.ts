import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@synod/runtime';
import { freePorts } from '@synod/testing';
import { expect, it } from 'vitest';
import { start } from './nodes.js';

it('a node can listen on an address other than its advertised one', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-listen-'));
  const [advertisedPort = 0, listenPort = 0] = await freePorts(2);
  const listen = `127.0.0.1:${listenPort}`;
  // The --listen flag overrides the address in the file.
  const node = { id: 'a1', address: `127.0.0.1:${advertisedPort}`, listen: `127.0.0.1:${advertisedPort}` };
  const config = join(dir, 'cluster.json');
  writeFileSync(config, JSON.stringify({ cluster: 'parliament', nodes: [node] }));
  // Forward the port, as a router or a container runtime does.
  const router = createServer((from) => {
    const to = createConnection(listenPort, '127.0.0.1');
    from.on('error', () => to.destroy()).pipe(to);
    to.on('error', () => from.destroy()).pipe(from);
  });
  await new Promise<void>((resolve) => {
    router.listen(advertisedPort, '127.0.0.1', resolve);
  });
  const data = join(dir, 'a1');
  const server = start(['node', '--config', config, '--id', 'a1', '--data', data, '--listen', listen]);
  try {
    expect(await server.firstLine).toBe(
      `a1 of parliament is ready at 127.0.0.1:${advertisedPort}, listening on ${listen}`,
    );
    const client = await connect({ host: '127.0.0.1', port: advertisedPort });
    expect(await client.propose('law', 'K')).toEqual({ type: 'chosen', val: 'K' });
    await client.close();
  } finally {
    server.child.kill('SIGTERM');
    expect(await server.exited).toMatchObject({ status: 0 });
    router.close();
    rmSync(dir, { recursive: true, force: true });
  }
});
