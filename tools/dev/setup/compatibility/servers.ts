// Runs a store and a single-decree Paxos node, and records their metrics, their HTTP routes and the JSON output of CLI commands.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeLog } from '@synod/runtime';
import type { ServedStore } from '@synod/services';
import { settled } from '@synod/testing';
import { executable, freeAddresses, importPackage, type Scratch, until, withScratch } from './clone.js';
import { etcdRoutes, getRoutes, memberRoutes, scrapeMetrics } from './http.js';
import { printedFields } from './json-fields.js';
import type { Names } from './releases.js';

export interface ServerRecord {
  /** The JSON fields that each command line prints. */
  readonly json: Names;
  readonly metrics: Names;
  readonly routes: Names;
}

interface Observer extends Scratch {
  readonly root: string;
  readonly record: Record<keyof ServerRecord, Record<string, readonly string[]>>;
}

/** These commands run in order, on a new store in which a client holds the lock `shop` and another waits for it. */
const clientCases = [
  'kv put pears 12',
  'kv put pears 11',
  'kv get pears',
  'kv get absent',
  'kv range p',
  'kv put plums 3',
  'kv txn inputs/txn.json',
  'kv delete pears',
  'kv watch plums --revision 1 --once',
  'kv watch pears --revision 5 --once --prev-kv',
  'kv quota',
  'kv quota 100000000 --history 1000000',
  'kv compact 2',
  'var set color blue',
  'var get color',
  'var compare-and-set color blue green',
  'var propose captain ann',
  'var query captain',
  'locks list',
  'locks leader shop',
  'locks break shop',
  'backup scratch/shop.backup',
];

export function observeServers(root: string): Promise<ServerRecord> {
  return withScratch(async (scratch) => {
    const observer: Observer = { ...scratch, root, record: { json: {}, metrics: {}, routes: {} } };
    await observeStore(observer);
    await observeLeaderless(observer);
    await observeNode(observer);
    return observer.record;
  });
}

/** Runs a command line, and records the fields of its JSON output. `extra` has the arguments that differ between runs. */
async function run({ root, dir, record }: Observer, line: string, ...extra: string[]): Promise<void> {
  const args = line
    .split(' ')
    .map((word) => word.replace(/^scratch\//, `${dir}/`).replace(/^inputs\//, `${import.meta.dirname}/$&`));
  record.json[line] = await printedFields(root, [...args, ...extra]);
}

/** On an overloaded machine, a member can look unhealthy for a moment, and a membership change is then refused. */
function runUntilSuccess(observer: Observer, line: string, ...extra: string[]): Promise<void> {
  return until(`synod ${line} to succeed`, async () => {
    await run(observer, line, ...extra);
    return observer.record.json[line]?.includes('exit code 0') === true;
  });
}

function writeConfiguration({ dir }: Observer, name: string, members: object): string {
  const file = join(dir, `${name}.json`);
  writeFileSync(file, JSON.stringify({ cluster: 'shop', members, data: `${name}/{id}` }));
  return file;
}

interface ServerOptions {
  readonly config: string;
  readonly id: string;
  readonly http: string;
  readonly etcd?: string;
}

async function serve(
  { root, defer }: Observer,
  { config, ...options }: ServerOptions,
  log: NodeLog = () => {},
): Promise<ServedStore> {
  const services = await importPackage(root, 'services');
  const configuration = services.memberConfiguration(services.readServerConfiguration(config), options.id);
  const member = await services.serveStore({ ...configuration, ...options, program: '1.0.0' }, log);
  // A member that was removed has already stopped, with an error.
  defer(() => member.stop().catch(() => {}));
  return member;
}

async function observeStore(observer: Observer): Promise<void> {
  const { root, defer, record } = observer;
  const addresses = await freeAddresses('a1', 'http', 'etcd');
  const config = writeConfiguration(observer, 'single', { a1: addresses.a1 });
  const client = ['--config', config, '--timeout', '120'];
  const a1 = await serve(observer, { config, id: 'a1', http: addresses.http, etcd: addresses.etcd });
  await settled([a1]);

  const store = await (await importPackage(root, 'services')).connectStore([addresses.a1], { wait: 120_000 });
  defer(() => store.close());
  await store.lock('shop', { ttl: 600_000 });
  store.lock('shop', { ttl: 600_000 }).catch(() => {});
  await until('the second client to queue', async () => (await a1.read({ type: 'status' })).revision === 3);
  for (const line of clientCases) await run(observer, line, ...client);
  await store.close();

  await until('the first disk space measurement', () => a1.status().space !== undefined);
  await runUntilSuccess(observer, 'status', ...client);
  await runUntilSuccess(observer, 'member list', ...client);
  await runUntilSuccess(observer, 'member confirm a1', ...client);
  record.routes['serve: http'] = await memberRoutes(addresses.http);
  record.routes['serve: etcd'] = await etcdRoutes(addresses.etcd);
  record.metrics['serve'] = await scrapeMetrics(addresses.http);
  const imported = writeConfiguration(observer, 'imported', { a1: addresses.a1 });
  await run(observer, 'import-etcd --id a1', addresses.etcd, '--config', imported);

  await observeMembership(observer, a1, client);
  await a1.stop();
  await run(observer, 'member force --id a1 --yes', '--config', config);
  const restored = writeConfiguration(observer, 'restored', { a1: addresses.a1 });
  await run(observer, 'restore scratch/shop.backup --id a1', '--config', restored);
}

async function observeMembership(
  observer: Observer,
  a1: ServedStore,
  client: readonly string[],
): Promise<void> {
  const addresses = await freeAddresses('a2', 'a3', 'http2', 'http3');
  const config = writeConfiguration(observer, 'grown', {
    ...a1.status().addresses,
    a2: addresses.a2,
    a3: addresses.a3,
  });
  /** Starts an empty server and runs the command that admits it. Only then does the server finish starting. */
  const admit = async (id: string, http: string, line: string, ...extra: string[]): Promise<ServedStore> => {
    let isWaitingToJoin = false;
    const starting = serve(
      observer,
      { config, id, http },
      ({ event }) => void (isWaitingToJoin ||= event === 'joining'),
    );
    await Promise.race([starting, until(`${id} to wait for admission`, () => isWaitingToJoin)]);
    await runUntilSuccess(observer, line, ...extra, ...client);
    return starting;
  };
  const a2 = await admit('a2', addresses.http2, 'member add a2', addresses.a2);
  const a3 = await admit('a3', addresses.http3, 'member add a3', addresses.a3);
  await settled([a1, a2, a3]);
  await a3.stop();
  rmSync(join(observer.dir, 'grown/a3'), { recursive: true });
  await admit('a3', addresses.http3, 'member replace a3');
  await runUntilSuccess(observer, 'member remove a3', ...client);
  await run(observer, 'member remove absent', ...client);
}

/** Some metrics appear only after a failed request, or when TLS is configured. */
async function observeLeaderless({ root, dir, defer, record }: Observer): Promise<void> {
  const [{ replicate, store }, { memoryNetwork }] = [
    await importPackage(root, 'services'),
    await importPackage(root, 'log'),
  ];
  const { http } = await freeAddresses('http');
  const members = ['a1', 'a2'];
  const transport = memoryNetwork(members).transport('a1');
  // The transport is in memory, so the certificate files are not needed.
  const tls = { ca: join(dir, 'ca.pem'), cert: join(dir, 'a1.pem'), key: join(dir, 'a1.key') };
  const options = {
    id: 'a1',
    members,
    data: join(dir, 'leaderless'),
    transport,
    http,
    tls,
    tick: 1,
    log: () => {},
  };
  const member = await replicate(store, options);
  defer(() => member.stop());
  member.read({ type: 'status' }).catch(() => {});
  await until('a read to fail', async () => {
    const metrics = await scrapeMetrics(http);
    record.metrics['replicate, without a leader'] = metrics.filter((line) =>
      /^synod_(?:failed|certificate)/.test(line),
    );
    return metrics.some((line) => line.endsWith('{outcome}'));
  });
}

async function observeNode(observer: Observer): Promise<void> {
  const { root, dir, defer, record } = observer;
  const addresses = await freeAddresses('n1', 'metrics');
  const config = join(dir, 'cluster.json');
  writeFileSync(config, JSON.stringify({ cluster: 'senate', nodes: [{ id: 'n1', address: addresses.n1 }] }));
  const args = ['--config', config, '--id', 'n1', '--data', join(dir, 'n1'), '--log-level', 'error'];
  const port = addresses.metrics.replace(/.*:/, '');
  const node = spawn(process.execPath, [executable(root), 'node', ...args, '--metrics', port], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(node, 'exit');
  defer(() => node.kill() && exited);
  await Promise.race([once(node.stdout, 'data'), exited]);
  if (node.exitCode !== null) throw new Error(`synod node exited with code ${node.exitCode}`);
  const client = ['--config', config, '--timeout', '120'];
  await run(observer, 'query --instance undecided', ...client);
  await run(observer, 'propose blue', ...client);
  await run(observer, 'query', ...client);
  record.routes['node'] = await getRoutes(addresses.metrics, ['/metrics']);
  record.metrics['node'] = await scrapeMetrics(addresses.metrics);
}
