import { crc32 } from 'node:zlib';
import { streamBackup } from '@synod/log/internal';
import type { BackupMessage } from '../protocol/backup.js';
import { decodeResult } from '../protocol/results.js';
import { sendBackup } from '../server/send-backup.js';
import type { KeyValue } from '../store/commands.js';
import { parseRange } from '../store/parse-command.js';
import { checkReadable } from '../store/range.js';
import type { YieldingTask } from '../util/time-slices.js';
import { activeAlarms, usedBytes } from './alarms.js';
import { termOf } from './ids.js';
import type { EtcdMember } from './member.js';
import { lazyList, RangeReader, reserveRangeMemory, runCancellable } from './ranges/large-reads.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';
import type { Outgoing } from './wire/schema.js';

/** The etcd version whose API is served. Clients use it to decide which features they can use. */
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

/** The etcd Maintenance service, and the small parts of Auth and gRPC health checking that are supported. */
export function maintenanceHandlers(member: EtcdMember): MaintenanceHandlers {
  // Cache the last hash: tools that compare members request the same revision from each, sometimes twice.
  let lastHash: Outgoing<'HashResponse'> | undefined;
  return {
    Status: async () => statusResponse(member),
    async Defragment() {
      // The snapshot should include a compaction through another member. As in etcd, it needs no quorum, though.
      if (member.status.leader !== undefined) await member.tryReadBarrier().catch(() => {});
      await member.context.reclaimSpace();
      return {};
    },
    Hash: async (_, call) => ({ header: member.header(), hash: (await computeHash(member, 0, call)).hash }),
    async HashKV({ revision }, call) {
      if (lastHash?.hash_revision !== revision || revision < member.size().compacted)
        lastHash = await computeHash(member, revision, call);
      return { ...lastHash, header: member.header() };
    },
    Snapshot: (call) => ({ onRequest: () => sendSnapshot(member, call) }),
    async Downgrade() {
      throw new EtcdError(
        'unimplemented',
        'synod needs no downgrade request: "synod status" names the oldest release that can open the data.',
      );
    },
    AuthStatus: async () => ({ header: member.header(), authRevision: 1 }),
    // After this error, clients that were given a password continue without it.
    Authenticate: () => Promise.reject(etcdError('auth-disabled')),
    ...healthHandlers(member),
  };
}

/** The gRPC health service. As in etcd, it knows only the service "", which stands for the whole member. */
function healthHandlers(member: EtcdMember): Pick<Handlers, 'Check' | 'WatchHealth'> {
  const { quarantine } = member.context.service;
  const status = (): 'SERVING' | 'NOT_SERVING' => (quarantine.isActive ? 'NOT_SERVING' : 'SERVING');
  const watches = new Set<Parameters<Handlers['WatchHealth']>[0]>();
  const sendChange = (): void => {
    for (const call of watches) call.send({ status: status() });
  };
  quarantine.onActive(sendChange);
  quarantine.onEnded(sendChange);
  return {
    async Check({ service }) {
      if (service !== '') throw new EtcdError('notFound', 'unknown service');
      return { status: status() };
    },
    WatchHealth: (call) => ({
      onRequest({ service }) {
        if (service !== '') return call.send({ status: 'SERVICE_UNKNOWN' });
        watches.add(call);
        call.onEnd(() => watches.delete(call));
        call.send({ status: status() });
      },
    }),
  };
}

/** The minimum reported database size. It is nonzero because tools divide by it. */
const minDbBytes = 4096;

function statusResponse(member: EtcdMember): Outgoing<'StatusResponse'> {
  const { leader, index, applied, space } = member.refreshStatus();
  const dbBytes = Math.max(minDbBytes, usedBytes(member));
  const alarms = activeAlarms(member).map(({ memberID, alarm }) => `memberID:${memberID} alarm:${alarm} `);
  return {
    header: member.header(),
    version,
    storageVersion: version,
    dbSize: Math.max(dbBytes, space?.data ?? 0),
    dbSizeInUse: dbBytes,
    dbSizeQuota: member.size().quota,
    leader: leader === undefined ? 0 : member.idOf(leader),
    raftIndex: index,
    raftAppliedIndex: applied,
    raftTerm: termOf(member.status),
    errors: leader === undefined ? [etcdError('no-leader').message, ...alarms] : alarms,
    downgradeInfo: {},
  };
}

/** A checksum of all keys at a revision. It is the same on all members, but differs from etcd's. */
async function computeHash(
  member: EtcdMember,
  revision: number,
  call: Call,
): Promise<Outgoing<'HashResponse'>> {
  const allKeys = parseRange({
    type: 'range',
    key: Uint8Array.of(0),
    rangeEnd: Uint8Array.of(0),
    revision: Math.max(0, revision),
  });
  await reserveRangeMemory(member, call, [allKeys]);
  checkReadable(member.state(), allKeys.revision);
  const reader = new RangeReader(member, call, [allKeys]);
  const { compacted } = member.size();
  const { refs } = await reader.select(allKeys, reader.revision);
  const hash = await runCancellable(call, checksumOf(lazyList(refs, (ref) => reader.item(ref))));
  return { hash, compact_revision: compacted || -1, hash_revision: allKeys.revision || reader.revision };
}

/** The bytes to hash before yielding. Each key adds a fixed overhead of 1 KiB to the count. */
const hashBytesPerStep = 1_048_576;

function* checksumOf(kvs: Iterable<KeyValue>): YieldingTask<number> {
  let [hash, bytes] = [crc32('keys'), 0];
  for (const { key, value, createRevision, modRevision, version: keyVersion, lease } of kvs) {
    hash = crc32(
      `${key.length} ${value.length} ${createRevision} ${modRevision} ${keyVersion} ${lease}`,
      hash,
    );
    hash = crc32(value, crc32(key, hash));
    bytes += key.length + value.length + 1024;
    if (bytes < hashBytesPerStep) continue;
    bytes = 0;
    yield;
  }
  return hash;
}

/** Streams a backup file for `synod restore`. Its length is not known in advance. */
function sendSnapshot(member: EtcdMember, call: Call<Outgoing<'SnapshotResponse'>>): void {
  let writer: Awaited<ReturnType<typeof streamBackup>> | undefined;
  let [remainingBytes, isEnding] = [usedBytes(member), false];
  const write = (bytes: Uint8Array): Promise<void> => {
    // A backup ends with its 32-byte SHA-256 checksum.
    remainingBytes = isEnding && bytes.length === 32 ? 0 : Math.max(1, remainingBytes - bytes.length);
    call.send({ remaining_bytes: remainingBytes, blob: Buffer.from(bytes), version });
    return new Promise((resolve) => call.whenWritable(resolve));
  };
  const onResult = async (result: Uint8Array | undefined): Promise<void> => {
    if (result === undefined) throw etcdError('timed-out');
    const message = decodeResult(result) as BackupMessage;
    if (message instanceof Uint8Array) await writer?.write(message);
    else if (message !== null && 'index' in message) {
      const { member: node, ...info } = message;
      writer = await streamBackup({ ...info, node, taken: new Date().toISOString() }, write);
    } else if (message !== null) {
      isEnding = true;
      await writer?.commit();
      call.end();
    }
    backup.acknowledge(result.length);
  };
  let processed = Promise.resolve();
  const backup = sendBackup(
    { ...member.context.service, readBarrier: () => member.readBarrier(call) },
    (result) => {
      processed = processed.then(() => onResult(result)).catch((error: unknown) => call.fail(error));
    },
  );
  call.onEnd(backup.stop);
}
