import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect as call, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@synod/runtime';
import { expect, it } from 'vitest';
import { freePorts } from '../../src/cluster/local/ports.js';
import { start } from './nodes.js';

it('a node listens behind the address that others call', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-listen-'));
  const [outside = 0, inside = 0] = await freePorts(2);
  const listen = `127.0.0.1:${inside}`;
  // Told on the command line, it pays no attention to what the file has.
  const node = { id: 'a1', address: `127.0.0.1:${outside}`, listen: `127.0.0.1:${outside}` };
  const config = join(folder, 'cluster.json');
  writeFileSync(config, JSON.stringify({ cluster: 'parliament', nodes: [node] }));
  // As a router does, or a container.
  const router = createServer((from) => {
    const to = call(inside, '127.0.0.1');
    from.on('error', () => to.destroy()).pipe(to);
    to.on('error', () => from.destroy()).pipe(from);
  });
  await new Promise<void>((resolve) => {
    router.listen(outside, '127.0.0.1', resolve);
  });
  const data = join(folder, 'a1');
  const started = start(['node', '--config', config, '--id', 'a1', '--data', data, '--listen', listen]);
  try {
    expect(await started.firstLine).toBe(
      `a1 of parliament is ready at 127.0.0.1:${outside}, and listens at ${listen}`,
    );
    const client = await connect({ host: '127.0.0.1', port: outside });
    expect(await client.propose('law', 'K')).toEqual({ type: 'chosen', val: 'K' });
    await client.close();
  } finally {
    started.child.kill('SIGTERM');
    expect(await started.exited).toMatchObject({ status: 0 });
    router.close();
    rmSync(folder, { recursive: true, force: true });
  }
});
