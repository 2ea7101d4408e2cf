import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { freePorts, writeFiles } from '@synod/testing';
import { expect, test } from 'vitest';
import { main } from '../synod.js';

// No machine has 192.0.2.1, so nothing is exposed even if a test fails.
test.each([
  'serve --config synod.json --id a1',
  'serve --config synod.json --id a2 --etcd 192.0.2.1:2379',
  'serve --dev --data data --etcd 192.0.2.1:2379',
  'node --config nodes.json --id a1 --data data --trace traces',
])('synod %s needs certificates or --insecure', async (line) => {
  const ports = await freePorts(2, [100]);
  const members = { a1: `192.0.2.1:${ports[0]}`, a2: `127.0.0.1:${ports[1]}` };
  const id = line.includes('a2') ? 'a2' : 'a1';
  const cwd = writeFiles({
    'nodes.json': JSON.stringify({ cluster: 'shop', nodes: [{ id, address: members[id] }] }),
    'synod.json': JSON.stringify({ cluster: 'shop', members: { [id]: members[id] }, data: 'data' }),
  });
  const run = (...flags: readonly string[]) =>
    spawnSync(process.execPath, [main, ...line.split(' '), ...flags], {
      cwd,
      encoding: 'utf8',
      timeout: 30_000,
    });
  expect(run()).toMatchObject({ status: 2, stderr: expect.stringMatching(/"tls".*--insecure/) });
  expect(readdirSync(cwd).toSorted()).toEqual(['nodes.json', 'synod.json']);
  expect(run('--insecure')).toMatchObject({ status: 2, stderr: expect.stringContaining('not available') });
});
