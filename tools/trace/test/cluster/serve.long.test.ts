import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { connect as connectSecurely } from 'node:tls';
import { clientConfiguration, connectStore, readServerConfiguration } from '@synod/services';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { type Authority, authority } from '../../../../packages/cluster/runtime/test/certificates.js';
import { freePorts } from '../../src/cluster/local/ports.js';
import { main } from '../synod.js';
import { run, type SynodProcess, start } from './nodes.js';

const ids = ['a1', 'a2', 'a3'];

/** Three servers with certificates, each a process that is started as the manual says. */
interface Servers {
  readonly made: Authority;
  readonly config: string;
  readonly addresses: Readonly<Record<string, string>>;
  start(id: string): Promise<string>;
  kill(id: string): Promise<void>;
  /** The status and the text of an answer over HTTP. */
  get(id: string, path: string): Promise<readonly [number, string]>;
  stop(): Promise<readonly (number | null)[]>;
}

async function servers(): Promise<Servers> {
  const made = authority(mkdtempSync(join(realpathSync(tmpdir()), 'synod-serve-')));
  const ports = await freePorts(6);
  const members = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${ports[at]}`]));
  const http = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${ports[3 + at]}`]));
  const fileOf = (id: string): string => join(made.folder, `synod-${id}.json`);
  const tls = { ca: 'ca.pem', cert: '{id}.pem', key: '{id}.key' };
  for (const id of ids)
    writeFileSync(
      fileOf(id),
      JSON.stringify({ cluster: 'shop', members, data: '{id}', tls, http: http[id] }),
    );
  const running = new Map<string, SynodProcess>();
  return {
    made,
    config: fileOf('a1'),
    addresses: members,
    async start(id) {
      const server = start(['serve', '--config', fileOf(id), '--id', id, '--log-level', 'error']);
      running.set(id, server);
      return server.firstLine;
    },
    async kill(id) {
      running.get(id)?.child.kill('SIGKILL');
      await running.get(id)?.exited;
      running.delete(id);
    },
    async get(id, path) {
      const response = await fetch(`http://${http[id]}${path}`);
      return [response.status, await response.text()];
    },
    async stop() {
      for (const { child } of running.values()) child.kill('SIGTERM');
      const ended = await Promise.all(Array.from(running.values(), (server) => server.exited));
      running.clear();
      return ended.map(({ status }) => status);
    },
  };
}

/** Resolves when a member shows that its state is current. */
async function ready(all: Servers, id: string): Promise<void> {
  while ((await all.get(id, '/ready'))[0] !== 200) await delay(20);
}

describe('a store of three servers', async () => {
  const all = await servers();
  afterAll(async () => {
    await all.stop();
    rmSync(all.made.folder, { recursive: true });
  });

  it('with certificates goes on without any one of them, and has all that it acknowledged', async () => {
    expect(await Promise.all(ids.map((id) => all.start(id)))).toEqual(
      ids.map((id) => expect.stringContaining(`${id} of shop is ready at ${all.addresses[id]}; http://`)),
    );
    const { addresses, options } = clientConfiguration(readServerConfiguration(all.config));
    const store = await connectStore(addresses, options);
    await store.put('greeting', 'hello');
    const leading = await Promise.all(ids.map((id) => all.get(id, '/metrics')));
    const leader = ids.find((_, at) => /^synod_leading\{.*\} 1$/m.test(leading[at]?.[1] ?? '')) ?? '';
    expect(leading[0]?.[1]).toMatch(/^synod_certificate_ends_seconds\{node="a1"\} \d{10}$/m);
    await all.kill(leader);
    await store.put('greeting', 'still here');
    await all.start(leader);
    await ready(all, leader);
    // Now the one that came back is needed for everything.
    const other = ids.find((id) => id !== leader) ?? '';
    await all.kill(other);
    expect(String((await store.get('greeting'))?.value)).toBe('still here');

    // New certificates are used by whoever connects from now on. The client that is connected goes on.
    const address = { host: '127.0.0.1', port: Number(all.addresses[leader]?.split(':')[1]) };
    const before = await serialOf(address);
    all.made.run(`issue ${leader} serverAuth,clientAuth DNS:${leader},IP:127.0.0.1`);
    expect(await serialOf(address)).not.toBe(before);
    await store.put('greeting', 'with new papers');
    const again = await connectStore(addresses, options);
    expect(String((await again.get('greeting'))?.value)).toBe('with new papers');
    await Promise.all([store.close(), again.close()]);
    await expect(connectStore([all.addresses[leader] ?? ''])).rejects.toThrow('talks TLS only');
  });

  it('ends when it is told to', async () => {
    expect(await all.stop()).toEqual([0, 0]);
  });

  it('shares its certificates with nodes that choose single values', async () => {
    const [port] = await freePorts(1);
    const nodes = [{ id: 'a1', address: `127.0.0.1:${port}` }];
    const tls = { ca: 'ca.pem', cert: '{id}.pem', key: '{id}.key' };
    const config = join(all.made.folder, 'cluster.json');
    writeFileSync(config, JSON.stringify({ cluster: 'parliament', nodes, tls }));
    const data = join(all.made.folder, 'node');
    const node = start(['node', '--config', config, '--id', 'a1', '--data', data, '--log-level', 'error']);
    onTestFinished(() => void node.child.kill('SIGKILL'));
    expect(await node.firstLine).toMatch(/^a1 of parliament is ready/);
    expect(await run('propose', 'K', '--config', config)).toMatchObject({ status: 0, stderr: '' });
    writeFileSync(config, JSON.stringify({ cluster: 'parliament', nodes }));
    expect((await run('query', '--config', config)).stderr).toMatch(/a1 talks TLS only: call it with cert/);
  });

  it('says in one line what is missing', async () => {
    expect(await run('serve')).toEqual({
      status: 2,
      stdout: '',
      stderr: 'synod: give --config FILE to run a member, or --dev to run three on this machine.\n',
    });
  });
});

it('runs three of them for those who want to try', async () => {
  const dev = spawn(process.execPath, [main, 'serve', '--dev'], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void dev.kill('SIGKILL'));
  const lines: string[] = [];
  const reader = createInterface(dev.stdout).on('line', (line) => lines.push(line));
  const said = async (pattern: RegExp): Promise<string> => {
    for (;;) {
      const found = lines.map((line) => pattern.exec(line)?.[1]).find((text) => text !== undefined);
      if (found !== undefined) return found;
      await once(reader, 'line');
    }
  };
  const address = await said(/a1 at (\S+), process/);
  const store = await connectStore([address]);
  await store.put('greeting', 'hello');
  process.kill(Number(await said(/kill -9 (\d+)/)), 'SIGKILL');
  const command = await said(/synod (serve --config .* --id a2)/);
  const again = start(command.split(' '));
  expect(await again.firstLine).toMatch(/^a2 of dev is ready at /);
  expect(String((await store.get('greeting'))?.value)).toBe('hello');
  await store.close();
  again.child.kill('SIGTERM');
  const { status, stderr } = await again.exited;
  expect(status).toBe(0);
  // Into a pipe the log is for programs.
  expect(JSON.parse(stderr.split('\n')[0] ?? '')).toMatchObject({
    level: 30,
    node: 'a2',
    event: 'listening',
    msg: 'listening',
  });
  dev.kill('SIGINT');
  await once(dev, 'close');
  // Its files were in a folder of their own.
  expect(existsSync(/--config (\S+)/.exec(command)?.[1] ?? '/')).toBe(false);
});

/** The number of the certificate that a server shows. */
function serialOf(address: { readonly host: string; readonly port: number }): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connectSecurely({ ...address, rejectUnauthorized: false });
    socket.once('error', reject).once('secureConnect', () => {
      resolve(socket.getPeerCertificate().serialNumber);
      socket.destroy();
    });
  });
}
