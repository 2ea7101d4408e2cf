// Compatibility fixtures: a data directory and a backup written by a release, and the content that it read back.
import { deepStrictEqual } from 'node:assert';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { KeyValue, RangeReply, StoreClient, StoreSize } from '@synod/services';
import type { StoreMember } from '@synod/services/internal';
import { freeAddresses, importPackage, type Scratch, until, withScratch } from './clone.js';
import { readSample } from './releases.js';

/** Base64-encoded file contents, keyed by relative path. */
export type Files = Readonly<Record<string, string>>;

export interface MemberSample {
  /** The data directory `member/`, and `shop.backup`, which was taken from the same state. */
  readonly files: Files;
  readonly member: StoreContent;
  readonly restored: StoreContent;
}

export interface StoreContent {
  readonly size: StoreSize;
  readonly keys: readonly string[];
  /** The keys that appear (`+`) and disappear (`-`) at each revision that is not compacted. */
  readonly revisions: Readonly<Record<number, readonly string[]>>;
  readonly sessions: number;
  /** The time to live of each etcd lease, by id. */
  readonly leases: Readonly<Record<string, number>>;
  /** The cluster's etcd metadata, such as client URLs and alarms. */
  readonly notes: readonly unknown[];
}

export function unpack(files: Files, dir: string): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), Buffer.from(content, 'base64'));
  }
}

export function pack(dir: string): Files {
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' }).toSorted();
  // This omits the directory lock, which is a Unix socket.
  const files = names.filter((name) => statSync(join(dir, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(dir, name), 'base64')]));
}

/** The data directory of a single-decree Paxos node. */
export const nodeSample = (): Files => ({ ledger: readSample('661145b/ledger.base64') });

/** Sessions and leases must not expire while a test reads them. */
const ttl = 3_600_000;

/** @param quotaBytes under 4 MiB, the first compaction makes the store drop the previous values of its revision */
export function writeMemberSample(root: string, quotaBytes = 10_000_000): Promise<MemberSample> {
  return withScratch(async ({ dir, defer }) => {
    const { backUp, connectStore, serveStore } = await importPackage(root, 'services');
    const { a1, http, etcd } = await freeAddresses('a1', 'http', 'etcd');
    const data = join(dir, 'member');
    const member = await serveStore(
      { id: 'a1', cluster: 'shop', members: { a1 }, data, http, etcd },
      () => {},
    );
    defer(() => member.stop());
    const client = await connectStore([a1], { wait: 120_000 });
    defer(() => client.close());
    await until('the etcd endpoint', async () => (await fetch(`http://${etcd}/readyz`)).ok);

    await writeEverything(client, etcd, 1, quotaBytes);
    await client.compact(3);
    member.takeSnapshot();
    await until('a snapshot', () => readdirSync(data).some((name) => /^snapshot\.\d+$/.test(name)));
    await writeEverything(client, etcd, 2, quotaBytes);
    await client.compact(4);
    await post(etcd, 'maintenance/alarm', { action: 'ACTIVATE', memberID: '7', alarm: 'NOSPACE' });
    await backUp([a1], join(dir, 'shop.backup'));

    // The member is still running, so the copy looks like a data directory after a crash, with sessions still open.
    const files = pack(dir);
    const sample = { files, ...(await readMemberSample(root, files)) };
    deepStrictEqual(sample.member, await readContent(member));
    return sample;
  });
}

/** Runs every kind of write. Round 1 ends up in the snapshot, and round 2 in the log. */
async function writeEverything(
  client: StoreClient,
  etcd: string,
  round: number,
  quotaBytes: number,
): Promise<void> {
  await client.put('pears', `${round}2`);
  await client.put('pears', `${round}1`);
  await client.put(Uint8Array.of(0, 255, round), Uint8Array.of(254, 0, 128));
  await client.put(`plums/${round}`, 'ü, "quoted" 𝕂');
  await client.txn({
    compare: [{ key: 'pears', target: 'value', result: '=', value: `${round}1` }],
    success: [
      { type: 'delete', keys: { prefix: 'plums/' } },
      { type: 'txn', success: [{ type: 'put', key: `figs/${round}`, value: '' }] },
    ],
  });
  await client.put(`session/${round}`, 'open', { lease: (await client.lease(ttl)).id });
  await client.lock(`lock-${round}`, { ttl, holder: 'ann' });
  await client.variable(`captain-${round}`).propose('bob');
  await client.quota({ bytes: round * quotaBytes, history: (round * quotaBytes) / 10 });
  const revoked = await client.grant(ttl, { id: `${round}` });
  await client.put('revoked', 'soon', { leaseId: revoked });
  await client.revoke(revoked);
  const id = `922337203685477580${round}`;
  await post(etcd, 'lease/grant', { ID: id, TTL: ttl / 1000 + round });
  await post(etcd, 'kv/put', { key: btoa(`etcd/${round}`), value: btoa('leased'), lease: id });
}

async function post(etcd: string, route: string, body: object): Promise<void> {
  const response = await fetch(`http://${etcd}/v3/${route}`, { method: 'POST', body: JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${route} failed: ${text}`);
}

export type RaisedSample = Pick<MemberSample, 'files' | 'member'>;

/** A data directory between a switch of the format and its snapshot, which releases before 1.6.0 refuse. */
export function writeRaisedSample(root: string): Promise<RaisedSample> {
  return withScratch(async ({ dir, defer }) => {
    const { connectStore, serveStore } = await importPackage(root, 'services');
    const { a1, http } = await freeAddresses('a1', 'http');
    const options = { id: 'a1', cluster: 'shop', members: { a1 }, data: join(dir, 'member'), http };
    const copies: Files[] = [];
    const member = await serveStore(options, ({ event, fields }) => {
      if (event === 'format-version' && fields['oldestRelease'] === '1.6.0') copies.push(pack(dir));
    });
    defer(() => member.stop());
    const client = await connectStore([a1], { wait: 120_000 });
    defer(() => client.close());
    await client.quota({ bytes: 1_000_000 });
    for (const value of ['12', '11', '10']) await client.put('pears', value);
    await client.compact(3);
    await until('the switch', () => member.status().oldestRelease === '1.5.0');
    const files = copies.at(-1) ?? {};
    return { files, member: await readDirectory(root, files) };
  });
}

export function readDirectory(root: string, files: Files): Promise<StoreContent> {
  return withScratch(async (scratch) => {
    unpack(files, scratch.dir);
    return readContent(await openMember(root, join(scratch.dir, 'member'), scratch));
  });
}

/** Opens the data directory of a sample, restores its backup, and reads everything from both. */
export function readMemberSample(root: string, files: Files): Promise<Omit<MemberSample, 'files'>> {
  return withScratch(async (scratch) => {
    const { restoreBackup, store } = await importPackage(root, 'services');
    const { dir } = scratch;
    unpack(files, dir);
    const data = join(dir, 'restored');
    await restoreBackup(store, join(dir, 'shop.backup'), { id: 'a1', data, address: '', cluster: 'shop' });
    return {
      member: await readContent(await openMember(root, join(dir, 'member'), scratch)),
      restored: await readContent(await openMember(root, data, scratch)),
    };
  });
}

export async function openMember(root: string, data: string, { defer }: Scratch): Promise<StoreMember> {
  const { replicate, store } = await importPackage(root, 'services');
  const transport = (await importPackage(root, 'log')).memoryNetwork(['a1']).transport('a1');
  const options = { id: 'a1', members: ['a1'], cluster: 'shop', data, transport, tick: 5, log: () => {} };
  const member = await replicate(store, options);
  defer(() => member.stop());
  return member;
}

async function readContent(member: StoreMember): Promise<StoreContent> {
  // The queries for leases (`grants`) and etcd metadata (`notes`) are part of the wire format, but not of the public types.
  const read = <Reply>(query: object): Promise<Reply> => member.read(query as never) as Promise<Reply>;
  const size = await read<StoreSize>({ type: 'status' });
  const revisions: Record<number, readonly string[]> = {};
  const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
  // Restoring a backup makes the revision jump, so only the recent ones are read.
  const first = Math.max(1, size.compacted, size.revision - 100);
  let previous: readonly string[] = [];
  for (let revision = first; revision <= size.revision; revision++) {
    const keys = (await read<RangeReply>({ type: 'range', ...all, revision })).kvs.map(describeKey);
    revisions[revision] = [
      ...previous.filter((key) => !keys.includes(key)).map((key) => `-${key}`),
      ...keys.filter((key) => !previous.includes(key)).map((key) => `+${key}`),
    ];
    previous = keys;
  }
  const leases: Record<string, number> = {};
  for (const id of (await read<{ grants: string[] }>({ type: 'grants' })).grants)
    leases[id] = (await read<{ ttl: number }>({ type: 'grant', id })).ttl;
  const { notes } = await read<{ notes: unknown[] }>({ type: 'notes' });
  return { size, keys: previous, revisions, sessions: member.status().sessions, leases, notes };
}

const printable = (bytes: KeyValue['key']): string =>
  Buffer.from(bytes)
    .toString('latin1')
    .replaceAll(/[^ -~]/g, (byte) => `%${Buffer.from(byte, 'latin1').toString('hex')}`);

function describeKey({ key, value, createRevision, modRevision, version, lease, leaseId }: KeyValue): string {
  return `${printable(key)}=${printable(value)} create ${createRevision} mod ${modRevision} version ${version} lease ${leaseId ?? lease}`;
}
