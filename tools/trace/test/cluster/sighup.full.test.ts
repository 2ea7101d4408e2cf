import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type TlsFiles } from '@synod/runtime';
import { connectStore } from '@synod/services';
import { freePorts, settled } from '@synod/testing';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { type Authority, authority } from '../../../../packages/cluster/runtime/test/certificates.js';
import { root } from '../synod.js';
import { memberAt, start } from './nodes.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-sighup-'));
afterAll(() => rmSync(dir, { recursive: true }));
const [oldCa, newCa] = [authority(join(dir, 'old')), authority(join(dir, 'new'))];

/** Installs a member's certificates in a directory of its own. */
function install(name: string, id: string, ca: Authority): TlsFiles {
  mkdirSync(join(dir, name), { recursive: true });
  const files = { ca: join(dir, name, 'ca'), cert: join(dir, name, 'cert'), key: join(dir, name, 'key') };
  for (const file of ['ca', 'cert', 'key'] as const) copyFileSync(ca.files(id)[file], files[file]);
  return files;
}

function writeConfig(name: string, config: object): string {
  writeFileSync(join(dir, `${name}.json`), JSON.stringify(config));
  return join(dir, `${name}.json`);
}

/** Sends SIGHUP, and returns the log from then until it matches. */
async function hangUp(child: ChildProcess, pattern: RegExp): Promise<string> {
  let log = '';
  const logged = new Promise<void>((resolve, reject) => {
    child.once('exit', (code, signal) => reject(new Error(`the process exited with ${signal ?? code}`)));
    child.stderr?.on('data', (text) => {
      log += String(text);
      if (pattern.test(log)) resolve();
    });
  });
  child.kill('SIGHUP');
  await logged;
  return log;
}

async function launch(...args: readonly string[]): Promise<ChildProcess> {
  const { child, firstLine, exited } = start(args);
  onTestFinished(async () => {
    child.kill('SIGTERM');
    await exited;
  });
  if ((await firstLine) === '') throw new Error((await exited).stderr);
  return child;
}

function etcdStatus(port: number | undefined, { ca, cert, key }: TlsFiles): Promise<number | undefined> {
  const tls = { ca: readFileSync(ca), cert: readFileSync(cert), key: readFileSync(key) };
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port, path: '/version', agent: false, ...tls };
    get(options, (response) => resolve(response.resume().statusCode)).on('error', reject);
  });
}

it('serve switches every endpoint to a new CA on SIGHUP, and keeps it when the files are half-written', async () => {
  const [p1, p2, http1, http2, etcd] = await freePorts(5);
  const members = { a1: `127.0.0.1:${p1}`, a2: `127.0.0.1:${p2}` };
  const serve = (id: string, tls: TlsFiles, http: number | undefined, ...args: readonly string[]) => {
    const config = writeConfig(id, {
      cluster: 'shop',
      members,
      data: 'data/{id}',
      electionTimeoutMs: 1000,
      tls,
      http: `127.0.0.1:${http}`,
    });
    return launch('serve', '--config', config, '--id', id, ...args);
  };
  const tls = install('a1', 'a1', oldCa);
  const a1 = await serve('a1', tls, http1, '--etcd', `127.0.0.1:${etcd}`);
  expect(await etcdStatus(etcd, oldCa.files('client'))).toBe(200);

  install('a1', 'a1', newCa);
  await hangUp(a1, /certificates-read/);
  // The files are unusable from here on, so the etcd port cannot load them when its next client connects.
  const pem = readFileSync(tls.ca, 'utf8');
  writeFileSync(tls.ca, pem + pem.slice(0, 100));
  await hangUp(a1, /certificates-kept.*ends in the middle of a certificate/);
  writeFileSync(tls.ca, pem);
  writeFileSync(tls.key, '');
  await hangUp(a1, /certificates-kept.*key is corrupt/);

  // A write needs both members, and hence their connections.
  await serve('a2', install('a2', 'a2', newCa), http2);
  await settled(Object.values(members).map((address) => memberAt(address, { tls: newCa.files('client') })));
  const store = await connectStore([members.a1], { tls: newCa.files('client') });
  await store.put('greeting', 'hello');
  await store.close();
  expect(await etcdStatus(etcd, newCa.files('client'))).toBe(200);
  const oldClient = { ...oldCa.files('client'), ca: newCa.files('client').ca };
  expect(await etcdStatus(etcd, oldClient)).toBe(403);
});

it('the etcd port keeps the certificates that a connection to the native port has loaded', async () => {
  const [port, http, etcd] = await freePorts(3);
  const tls = install('alone', 'a1', oldCa);
  const members = { a1: `127.0.0.1:${port}` };
  const config = writeConfig('alone', {
    cluster: 'shop',
    members,
    data: 'alone-data',
    tls,
    http: `127.0.0.1:${http}`,
  });
  await launch('serve', '--config', config, '--id', 'a1', '--etcd', `127.0.0.1:${etcd}`);
  await settled([memberAt(members.a1, { tls: oldCa.files('client') })]);
  install('alone', 'a1', newCa);
  const store = await connectStore([members.a1], { tls: newCa.files('client') });
  await store.put('greeting', 'hello');
  await store.close();
  writeFileSync(tls.key, '');
  expect(await etcdStatus(etcd, newCa.files('client'))).toBe(200);
});

it('node reloads its certificates on SIGHUP', async () => {
  const [port = 0] = await freePorts(1);
  const tls = install('node', 'a1', oldCa);
  const config = writeConfig('node', {
    cluster: 'c',
    nodes: [{ id: 'a1', address: `127.0.0.1:${port}` }],
    tls,
  });
  const node = await launch('node', '--config', config, '--id', 'a1', '--data', join(dir, 'node-data'));
  install('node', 'a1', newCa);
  await hangUp(node, /certificates-read/);
  rmSync(tls.cert);
  await hangUp(node, /certificates-kept.*no such file/);
  const client = await connect({ host: '127.0.0.1', port }, { tls: newCa.files('client') });
  expect(client.node).toBe('a1');
  await client.close();
});

it('./synod and serve --dev forward SIGHUP to members without TLS, which keep running', async () => {
  const dev = spawn(join(root, 'synod'), ['serve', '--dev', '--log-level', 'info']);
  const exited = once(dev, 'close');
  onTestFinished(async () => {
    dev.kill('SIGTERM');
    await exited;
  });
  let output = '';
  dev.stdout.on('data', (text) => {
    output += String(text);
  });
  await expect.poll(() => output, { timeout: 100_000 }).toContain('Press Ctrl-C');
  for (let i = 0; i < 2; i += 1) await hangUp(dev, /(?:"event":"no-certificates".*){3}/s);
  expect(output).not.toContain('exited');
});
