import { crc32 } from 'node:zlib';
import { streamBackup } from '@synod/log';
import { answerIn } from '../client/command-queue.js';
import { within } from '../client/service-client-options.js';
import { type BackupPiece, sendBackup } from '../server/send-backup.js';
import { checkReadable } from '../store/answer-range.js';
import type { KeyValue } from '../store/commands.js';
import { readRange } from '../store/read-command.js';
import { alarmsOf, usedBy } from './etcd-alarms.js';
import type { EtcdMember } from './etcd-member.js';
import { termOf } from './member-notes.js';
import { lazyList, RangeReader, reserveFor, runForCall } from './ranges/large-reads.js';
import type { Steps } from './time-slices.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Outgoing } from './wire/etcd-messages.js';
import type { Handlers } from './wire/etcd-methods.js';

/** The version of etcd whose protocol this is. Clients choose by it what they use. */
export const version = '3.6.0';

type MaintenanceHandlers = Pick<
  Handlers,
  | 'Status'
  | 'Defragment'
  | 'Hash'
  | 'HashKV'
  | 'Snapshot'
  | 'Downgrade'
  | 'AuthStatus'
  | 'Authenticate'
  | 'Check'
  | 'WatchHealth'
>;

/** etcd's service Maintenance, and the little that there is of Auth and of gRPC's health. */
export function maintenanceHandlers(member: EtcdMember): MaintenanceHandlers {
  // Whoever compares members asks each for the same revision, and some twice.
  let last: Outgoing<'HashResponse'> | undefined;
  return {
    Status: async () => statusOf(member),
    async Defragment() {
      // The disk keeps what was deleted until the next snapshot.
      member.parts.takeSnapshot();
      return {};
    },
    Hash: async (_, call) => ({ header: member.header(), hash: (await hashOf(member, 0, call)).hash }),
    async HashKV({ revision }, call) {
      if (last?.hash_revision !== revision || revision < member.size().compacted)
        last = await hashOf(member, revision, call);
      return { ...last, header: member.header() };
    },
    Snapshot: (call) => ({ take: () => sendSnapshot(member, call) }),
    async Downgrade() {
      throw new EtcdError(
        'unimplemented',
        'synod has no downgrade: once etcd is served, no earlier version reads the data.',
      );
    },
    AuthStatus: async () => ({ header: member.header(), authRevision: 1 }),
    // Clients that were given a password go on without it after this.
    Authenticate: () => Promise.reject(etcdError('no-auth')),
    async Check({ service }) {
      if (service !== '') throw new EtcdError('notFound', 'unknown service');
      return { status: 'SERVING' };
    },
    WatchHealth: (call) => ({
      take: ({ service }) => call.send({ status: service === '' ? 'SERVING' : 'SERVICE_UNKNOWN' }),
    }),
  };
}

/** The bytes that the store says it has even without keys: tools divide by its size. */
const emptySize = 4096;

function statusOf(member: EtcdMember): Outgoing<'StatusResponse'> {
  const { leader, index, applied, space } = member.look();
  const used = Math.max(emptySize, usedBy(member));
  const alarms = alarmsOf(member).map(({ memberID, alarm }) => `memberID:${memberID} alarm:${alarm} `);
  return {
    header: member.header(),
    version,
    storageVersion: version,
    dbSize: Math.max(used, space?.data ?? 0),
    dbSizeInUse: used,
    dbSizeQuota: member.size().quota,
    leader: leader === undefined ? 0 : member.idOf(leader),
    raftIndex: index,
    raftAppliedIndex: applied,
    raftTerm: termOf(member.status),
    errors: leader === undefined ? [etcdError('no-leader').message, ...alarms] : alarms,
    downgradeInfo: {},
  };
}

/** A checksum of all keys as they were at a revision. All members have the same; etcd makes its own in another way. */
async function hashOf(member: EtcdMember, asked: number, call: Call): Promise<Outgoing<'HashResponse'>> {
  const all = readRange({
    type: 'range',
    key: Uint8Array.of(0),
    rangeEnd: Uint8Array.of(0),
    revision: Math.max(0, asked),
  });
  await reserveFor(member, call, [all]);
  checkReadable(member.state(), all.revision);
  const reader = new RangeReader(member, call, [all]);
  const { compacted } = member.size();
  const { places } = await reader.select(all, reader.revision);
  const hash = await runForCall(call, checksumOf(lazyList(places, (place) => reader.item(place))));
  return { hash, compact_revision: compacted || -1, hash_revision: all.revision || reader.revision };
}

/** Each key counts a kilobyte besides its bytes. */
const hashBytesPerStep = 1_048_576;

function* checksumOf(kvs: Iterable<KeyValue>): Steps<number> {
  let [hash, bytes] = [crc32('keys'), 0];
  for (const { key, value, createRevision, modRevision, version: changes, lease } of kvs) {
    hash = crc32(`${key.length} ${value.length} ${createRevision} ${modRevision} ${changes} ${lease}`, hash);
    hash = crc32(value, crc32(key, hash));
    bytes += key.length + value.length + 1024;
    if (bytes < hashBytesPerStep) continue;
    bytes = 0;
    yield;
  }
  return hash;
}

/** Sends the file of a backup, which `synod restore` takes. Its length is not known before its end. */
function sendSnapshot(member: EtcdMember, call: Call<Outgoing<'SnapshotResponse'>>): void {
  let writer: Awaited<ReturnType<typeof streamBackup>> | undefined;
  let [left, isEnding] = [usedBy(member), false];
  const write = (bytes: Uint8Array): Promise<void> => {
    left = isEnding && bytes.length === 32 ? 0 : Math.max(1, left - bytes.length);
    call.send({ remaining_bytes: left, blob: Buffer.from(bytes), version });
    return new Promise((resolve) => call.whenFree(resolve));
  };
  const take = async (result: Uint8Array | undefined): Promise<void> => {
    if (result === undefined) throw etcdError('timed-out');
    const piece = answerIn(result) as BackupPiece;
    if (piece instanceof Uint8Array) await writer?.write(piece);
    else if (piece !== null && 'index' in piece) {
      const { member: node, ...place } = piece;
      writer = await streamBackup({ ...place, node, taken: new Date().toISOString() }, write);
    } else if (piece !== null) {
      isEnding = true;
      await writer?.commit();
      call.end();
    }
    sending.taken(result.length);
  };
  let taken = Promise.resolve();
  const sending = sendBackup({ ...member.parts.service, current: () => member.current(call) }, (result) => {
    taken = taken.then(() => take(result)).catch((error: unknown) => call.fail(error));
  });
  call.whenOver(sending.stop);
}

/** Answers `/health`, `/livez`, `/readyz` and `/version` as etcd does. @param member undefined while it starts */
export async function pageOf(
  member: EtcdMember | undefined,
  path: string,
  query: URLSearchParams,
): Promise<readonly [status: number, body: object | string] | undefined> {
  if (path === '/version') return [200, { etcdserver: version, etcdcluster: version, storage: version }];
  if (path === '/livez') return [200, 'ok\n'];
  if (path === '/metrics')
    return [404, 'The metrics of synod are at the address "http" of its configuration.\n'];
  if (path !== '/health' && path !== '/readyz') return undefined;
  const reason = member === undefined ? 'STARTING' : await problemOf(member, query, path === '/readyz');
  if (path === '/readyz') return reason === '' ? [200, 'ok\n'] : [503, `${reason}\n`];
  return [reason === '' ? 200 : 503, { health: String(reason === ''), reason }];
}

async function problemOf(member: EtcdMember, query: URLSearchParams, mayBeFull: boolean): Promise<string> {
  const excluded = new Set([...query.getAll('exclude'), ...(mayBeFull ? ['NOSPACE'] : [])]);
  const found = alarmsOf(member).find(({ alarm }) => !excluded.has(alarm));
  if (found !== undefined) return `ALARM ${found.alarm}`;
  if (query.get('serializable') === 'true') return '';
  if (member.look().leader === undefined) return 'RAFT NO LEADER';
  return within(member.timeouts.healthCheckMs, member.parts.service.current(), () => undefined).then(
    () => '',
    () => `RANGE ERROR:${etcdError('timed-out').message}`,
  );
}
