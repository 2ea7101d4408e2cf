import { hasCode, ServiceError } from '../../protocol/errors.js';
import type { Unary } from '../wire/methods.js';
import type { Incoming, Outgoing } from '../wire/schema.js';
import type { ProgressListener } from './progress.js';

/** The etcd cluster that is being imported. */
export interface Source {
  readonly url: string;
  /** @param reduce returns the request to send instead, after a lost connection or a timeout */
  call<Name extends keyof Unary>(
    name: Name,
    request: Outgoing<Unary[Name][2]>,
    reduce?: (request: Outgoing<Unary[Name][2]>) => Outgoing<Unary[Name][2]>,
  ): Promise<Incoming<Unary[Name][3]>>;
}

/** The smallest possible key. As a range end, it means that there is no upper bound. */
const zeroByte = Uint8Array.of(0);

export const revisionRequest: Outgoing<'RangeRequest'> = { key: zeroByte, count_only: true };

/** Reads the current revision. The read is linearizable, so the revision includes every acknowledged write. */
export async function readRevision(source: Source): Promise<number> {
  const { header } = await source.call('Range', revisionRequest);
  if (header !== undefined && header.revision >= 1) return header.revision;
  throw new ServiceError('etcd-inconsistent', `${source.url} did not report its revision.`);
}

const concurrentLeaseReads = 64;

/** Reads the granted TTL of each lease, in seconds. Leases cannot be read at a past revision, so these are the current ones. */
export async function readLeases(
  source: Source,
  onProgress: ProgressListener,
): Promise<ReadonlyMap<string, number>> {
  const { leases } = await source.call('LeaseLeases', {});
  const ttls = new Map<string, number>();
  for (let start = 0; start < leases.length; start += concurrentLeaseReads) {
    const batch = leases.slice(start, start + concurrentLeaseReads);
    const responses = await Promise.all(batch.map(({ ID }) => source.call('LeaseTimeToLive', { ID })));
    // A lease that has ended since it was listed has no granted TTL.
    for (const { ID, grantedTTL } of responses) if (grantedTTL > 0) ttls.set(ID, grantedTTL);
    onProgress({ type: 'leases', done: start + batch.length, total: leases.length });
  }
  return ttls;
}

/**
 * etcd limits a page by key count only, not by bytes. Pages should be large, because every request scans all remaining
 * keys to count them.
 */
const pageSize = { firstKeys: 16, maxKeys: 10_000, targetBytes: 8_388_608 };

/** Reads all keys at a revision, in pages. @throws ServiceError */
export async function* readKeys(
  source: Source,
  revision: number,
  onProgress: ProgressListener,
): AsyncGenerator<readonly Incoming<'KeyValue'>[], void, undefined> {
  let key: Uint8Array = zeroByte;
  let limit = pageSize.firstKeys;
  let [expected, received] = [-1, 0];
  for (;;) {
    const { kvs, more, count } = await readPage(source, key, revision, limit);
    if (expected < 0) expected = count;
    received += kvs.length;
    const last = kvs.at(-1);
    if (more ? last === undefined || received >= expected : received !== expected) {
      const message = `${source.url} counted ${expected} keys at revision ${revision}, but returned a different number.`;
      throw new ServiceError('etcd-inconsistent', message);
    }
    yield kvs;
    onProgress({ type: 'keys', done: received, total: expected, revision });
    if (!more || last === undefined) return;
    key = Buffer.concat([last.key, zeroByte]);
    const bytes = kvs.reduce((sum, kv) => sum + kv.key.length + kv.value.length, 0);
    limit = Math.min(
      pageSize.maxKeys,
      4 * kvs.length,
      Math.ceil((pageSize.targetBytes * kvs.length) / bytes),
    );
  }
}

async function readPage(
  source: Source,
  key: Uint8Array,
  revision: number,
  limit: number,
): Promise<Incoming<'RangeResponse'>> {
  try {
    // A slow or unreliable connection may never deliver a large page.
    return await source.call('Range', { key, range_end: zeroByte, revision, limit }, (request) => ({
      ...request,
      limit: Math.ceil((request.limit ?? limit) / 4),
    }));
  } catch (error) {
    if (hasCode(error, 'too-large') && limit > 1)
      return readPage(source, key, revision, Math.ceil(limit / 16));
    if (!hasCode(error, 'compacted')) throw error;
    throw new ServiceError('compacted', `${source.url} compacted revision ${revision} during the import`);
  }
}
