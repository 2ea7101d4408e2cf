import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serveStore } from '@synod/services';
import { freePorts } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { synod } from '../synod.js';

it('import-etcd applies the limits of the configuration, and prints the next steps', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-import-'));
  const [address = '', http = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const options = { id: 'old', cluster: 'old', members: { old: address }, http, etcd: '127.0.0.1:0' };
  const source = await serveStore({ ...options, data: join(dir, 'old') }, () => {});
  onTestFinished(() => source.stop().finally(() => rmSync(dir, { recursive: true })));
  await source.execute({ type: 'put', key: Buffer.from('k'), value: Buffer.alloc(2000) });
  const run = (settings: object, ...flags: readonly string[]): ReturnType<typeof synod> => {
    const config = join(dir, 'synod.json');
    const members = { a1: '127.0.0.1:7501', a2: '127.0.0.1:7502' };
    writeFileSync(config, JSON.stringify({ cluster: 'new', members, data: '{id}', ...settings }));
    return synod(['import-etcd', source.etcd ?? '', '--config', config, '--id', 'a1', ...flags]);
  };

  expect(await run({ quotaBytes: 2000 })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('"quotaBytes"'),
  });
  expect(await run({}, '--user', 'root')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('ETCDCTL_PASSWORD'),
  });
  const { status, stdout, stderr } = await run({ maxRequestBytes: 1024 });
  expect(stdout).toContain('Imported 1 key and 0 leases at revision 2 ');
  expect(stdout).toContain('synod member add a2 127.0.0.1:7502');
  expect(stderr).toMatch(/\nsynod: warning: the largest key and value take 2,001 bytes[^\n]*\n$/);
  expect(status).toBe(0);

  const withJson = await run({ data: 'json-{id}' }, '--json');
  expect(withJson.stderr).toMatch(/^synod: read 1 of 1 key at revision 2\nsynod: writing the data directory/);
  const json = JSON.parse(withJson.stdout);
  expect(Object.keys(json).slice(0, 3)).toEqual(['format', 'exitCode', 'verdict']);
  expect(json).toMatchObject({ format: 1, exitCode: 0, keys: 1, sourceRevision: 2 });
});
