import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { openLog } from '@synod/log';
import { clusterOf } from '@synod/roles';
import { tcpTransport } from '@synod/runtime';
import { freeAddress, temporaryDir } from '@synod/testing';
import { describe, expect, test } from 'vitest';
import { replicate, serveStore } from '../src/index.js';
import { store } from '../src/store/state-machine.js';

interface Options {
  readonly data: string;
  readonly insecure?: boolean;
}

const id = 'a1';

async function serve(options: Options & { readonly listen?: string; readonly etcd?: string }) {
  const members = { a1: await freeAddress() };
  return serveStore({ id, cluster: 'shop', members, http: await freeAddress(), ...options }, () => {});
}

const entries: Record<string, (host: string, options: Options) => Promise<{ stop(): Promise<void> }>> = {
  openLog: async (host, options) => openLog({ id, members: { a1: await on(host) }, ...options }),
  replicate: async (host, options) => replicate(store, { id, members: { a1: await on(host) }, ...options }),
  'serveStore with listen': async (host, options) => serve({ listen: await on(host), ...options }),
  'serveStore with etcd': (host, options) => serve({ etcd: `${host}:0`, ...options }),
  async tcpTransport(host, { insecure }) {
    const addresses = { a1: { host, port: 0 } };
    const transport = tcpTransport({ id, cluster: clusterOf([id]), addresses, insecure });
    await transport.start();
    return transport;
  },
};

async function on(host: string): Promise<string> {
  return (await freeAddress()).replace('127.0.0.1', host);
}

// No machine has 192.0.2.1, so nothing is exposed even if a test fails. The resolver turns 0xC0000201 into it.
describe.each(Object.entries(entries))('%s', (_, start) => {
  test.each([
    ['192.0.2.1', false],
    ['0xC0000201', false],
    ['192.0.2.1', 'false' as never],
  ])('refuses %s with insecure: %j, and creates nothing', async (host, insecure) => {
    const dir = temporaryDir();
    const refusal = { code: 'insecure-port', message: expect.stringMatching(/"tls".*--insecure/) };
    await expect(start(host, { data: join(dir, 'a1'), insecure })).rejects.toMatchObject(refusal);
    expect(readdirSync(dir)).toEqual([]);
  });

  test('tries to bind that address with insecure', async () => {
    const starting = start('192.0.2.1', { data: temporaryDir(), insecure: true });
    await expect(starting).rejects.toMatchObject({ cause: { code: 'EADDRNOTAVAIL' } });
  });

  test.each(['localhost', '127.1'])('listens on %s', async (host) => {
    const started = await start(host, { data: temporaryDir() });
    await expect(started.stop()).resolves.toBeUndefined();
  });
});
