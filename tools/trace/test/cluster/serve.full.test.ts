import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { connect as connectSecurely } from 'node:tls';
import { connectStore } from '@synod/services';
import { clientConfiguration, readServerConfiguration } from '@synod/services/internal';
import { freePorts, type Scope, settled, suiteScope, type TestProcess, temporaryDir } from '@synod/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Authority, authority } from '../../../../packages/cluster/runtime/test/certificates.js';
import { main } from '../synod.js';
import { memberAt, run, start } from './nodes.js';

const ids = ['a1', 'a2', 'a3'];

/** Three TLS servers, each in a process started as the manual describes. */
interface Servers {
  readonly ca: Authority;
  readonly config: string;
  readonly addresses: Readonly<Record<string, string>>;
  start(id: string): Promise<string>;
  kill(id: string): Promise<void>;
  /** Returns the status and the body of an HTTP response. */
  get(id: string, path: string): Promise<readonly [number, string]>;
  stop(): Promise<readonly (number | null)[]>;
}

async function createServers(scope: Scope): Promise<Servers> {
  const ca = authority(temporaryDir(scope));
  const ports = await freePorts(6);
  const members = Object.fromEntries(ids.map((id, index) => [id, `127.0.0.1:${ports[index]}`]));
  const http = Object.fromEntries(ids.map((id, index) => [id, `127.0.0.1:${ports[3 + index]}`]));
  const configFile = (id: string): string => join(ca.dir, `synod-${id}.json`);
  const tls = { ca: 'ca.pem', cert: '{id}.pem', key: '{id}.key' };
  for (const id of ids)
    writeFileSync(
      configFile(id),
      JSON.stringify({ cluster: 'shop', members, data: '{id}', tls, http: http[id] }),
    );
  const running = new Map<string, TestProcess>();
  return {
    ca,
    config: configFile('a1'),
    addresses: members,
    async start(id) {
      const server = start(['serve', '--config', configFile(id), '--id', id, '--log-level', 'error'], {
        scope,
      });
      running.set(id, server);
      return server.firstLine;
    },
    async kill(id) {
      await running.get(id)?.stop();
      running.delete(id);
    },
    async get(id, path) {
      const response = await fetch(`http://${http[id]}${path}`);
      return [response.status, await response.text()];
    },
    async stop() {
      for (const { child } of running.values()) child.kill('SIGTERM');
      const results = await Promise.all(Array.from(running.values(), (server) => server.exited));
      running.clear();
      return results.map(({ status }) => status);
    },
  };
}

describe('a store of three servers', async () => {
  const cluster = await createServers(suiteScope());

  it('tolerates the loss of any one server over TLS, and keeps all acknowledged writes', async () => {
    const first = await cluster.start('a1');
    const [status, readiness] = await cluster.get('a1', '/ready');
    expect([status, readiness]).toEqual([
      503,
      'a1 is not ready: it is waiting for the initial handshake with a2, a3.\n',
    ]);
    expect(first).toMatch(/; \/ready answers 503 for now, because it is waiting for .* with a2, a3$/);
    expect([first, ...(await Promise.all(ids.slice(1).map((id) => cluster.start(id))))]).toEqual(
      ids.map((id) => expect.stringContaining(`${id} of shop is ready at ${cluster.addresses[id]}; http://`)),
    );
    const { addresses, options } = clientConfiguration(readServerConfiguration(cluster.config));
    const members = addresses.map((address) => memberAt(address, options));
    await settled(members);
    const store = await connectStore(addresses, options);
    await store.put('greeting', 'hello');
    const metrics = await Promise.all(ids.map((id) => cluster.get(id, '/metrics')));
    const leader = ids.find((_, index) => /^synod_leading\{.*\} 1$/m.test(metrics[index]?.[1] ?? '')) ?? '';
    expect(metrics[0]?.[1]).toMatch(/^synod_certificate_ends_seconds\{node="a1"\} \d{10}$/m);
    await cluster.kill(leader);
    await store.put('greeting', 'still here');
    await cluster.start(leader);
    await settled(members);
    await expect.poll(() => cluster.get(leader, '/ready')).toContain(200);
    // Now every quorum needs the restarted member.
    const other = ids.find((id) => id !== leader) ?? '';
    await cluster.kill(other);
    expect(String((await store.get('greeting'))?.value)).toBe('still here');

    // New connections get the renewed certificate, and the connected client is unaffected.
    const address = { host: '127.0.0.1', port: Number(cluster.addresses[leader]?.split(':')[1]) };
    const before = await certificateSerial(address);
    cluster.ca.run(`issue ${leader} serverAuth,clientAuth DNS:${leader},IP:127.0.0.1`);
    expect(await certificateSerial(address)).not.toBe(before);
    await store.put('greeting', 'renewed');
    const second = await connectStore(addresses, options);
    expect(String((await second.get('greeting'))?.value)).toBe('renewed');
    await Promise.all([store.close(), second.close()]);
    await expect(connectStore([cluster.addresses[leader] ?? ''])).rejects.toThrow('requires TLS');
  });

  it('exits with 0 on SIGTERM', async () => {
    expect(await cluster.stop()).toEqual([0, 0]);
  });

  it('can share its certificates with single-decree nodes', async () => {
    const [port] = await freePorts(1);
    const nodes = [{ id: 'a1', address: `127.0.0.1:${port}` }];
    const tls = { ca: 'ca.pem', cert: '{id}.pem', key: '{id}.key' };
    const config = join(cluster.ca.dir, 'cluster.json');
    writeFileSync(config, JSON.stringify({ cluster: 'parliament', nodes, tls }));
    const data = join(cluster.ca.dir, 'node');
    const node = start(['node', '--config', config, '--id', 'a1', '--data', data, '--log-level', 'error']);
    onTestFinished(() => void node.child.kill('SIGKILL'));
    expect(await node.firstLine).toMatch(/^a1 of parliament is ready/);
    expect(await run('propose', 'K', '--config', config)).toMatchObject({ status: 0, stderr: '' });
    writeFileSync(config, JSON.stringify({ cluster: 'parliament', nodes }));
    expect((await run('query', '--config', config)).stderr).toMatch(/a1 requires TLS/);
  });

  it('reports a missing option in one line', async () => {
    expect(await run('serve')).toEqual({
      status: 2,
      stdout: '',
      stderr: 'synod: specify --config FILE to run a member, or --dev to run a local three-member cluster.\n',
    });
  });
});

it('--dev runs three members, and prints how to restart one that was killed', async () => {
  const dev = spawn(process.execPath, [main, 'serve', '--dev'], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void dev.kill('SIGKILL'));
  const lines: string[] = [];
  const reader = createInterface(dev.stdout).on('line', (line) => lines.push(line));
  const waitForLine = async (pattern: RegExp): Promise<string> => {
    for (;;) {
      const match = lines.map((line) => pattern.exec(line)?.[1]).find((text) => text !== undefined);
      if (match !== undefined) return match;
      await once(reader, 'line');
    }
  };
  const address = await waitForLine(/a1 at (\S+), process/);
  const store = await connectStore([address]);
  await store.put('greeting', 'hello');
  process.kill(Number(await waitForLine(/kill -9 (\d+)/)), 'SIGKILL');
  const command = await waitForLine(/synod (serve --config .* --id a2)/);
  const second = start(command.split(' '));
  expect(await second.firstLine).toMatch(/^a2 of dev is ready at /);
  expect(String((await store.get('greeting'))?.value)).toBe('hello');
  await store.close();
  second.child.kill('SIGTERM');
  const { status, stderr } = await second.exited;
  expect(status).toBe(0);
  // The log is JSON if standard error is a pipe.
  expect(JSON.parse(stderr.split('\n')[0] ?? '')).toMatchObject({
    level: 30,
    node: 'a2',
    event: 'listening',
    msg: 'listening',
  });
  dev.kill('SIGINT');
  await once(dev, 'close');
  // The temporary data directory was removed.
  expect(existsSync(/--config (\S+)/.exec(command)?.[1] ?? '/')).toBe(false);
});

/** Returns the serial number of the certificate that a server presents. */
function certificateSerial(address: { readonly host: string; readonly port: number }): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connectSecurely({ ...address, rejectUnauthorized: false });
    socket.once('error', reject).once('secureConnect', () => {
      resolve(socket.getPeerCertificate().serialNumber);
      socket.destroy();
    });
  });
}
