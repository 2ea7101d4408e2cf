import { createHash } from 'node:crypto';
import { connectLog } from '../client/connect.js';
import type { LogOptions } from '../options.js';
import type { LogStatus } from '../status.js';
import type { Configuration } from './configuration.js';

const probeTimeoutMs = 1000;

/**
 * Fetches a node's status as a client.
 *
 * @returns undefined if the node does not respond, or belongs to another cluster
 */
export async function fetchStatus(
  address: string,
  { cluster = 'log', tls }: Pick<LogOptions, 'cluster' | 'tls'>,
): Promise<LogStatus | undefined> {
  try {
    const options = {
      cluster,
      connectTimeout: probeTimeoutMs,
      requestTimeout: probeTimeoutMs,
      ...(tls && { tls }),
    };
    const client = await connectLog(address, { ...options, admin: true });
    try {
      return await client.status();
    } finally {
      await client.close();
    }
  } catch {
    return undefined;
  }
}

/** The latest configuration of a cluster, and the status of the most up-to-date node that reported it. */
export type LatestConfiguration = Configuration & { readonly reportedBy: LogStatus };

/**
 * Probes nodes for the latest configuration that any of them knows.
 *
 * @param identity the cluster's identity, or an empty string for any cluster
 */
export async function probeLatestConfiguration(
  addresses: Iterable<string>,
  options: Pick<LogOptions, 'cluster' | 'tls'>,
  identity = '',
): Promise<LatestConfiguration | undefined> {
  return pickLatest(
    await Promise.all(Array.from(new Set(addresses), (address) => fetchStatus(address, options))),
    identity,
  );
}

/**
 * Picks the latest configuration among the statuses. Filters by cluster identity, because a cluster created by a forced
 * recovery may have a higher configuration number than the original cluster.
 */
export function pickLatest(
  statuses: readonly (LogStatus | undefined)[],
  expectedIdentity: string,
): LatestConfiguration | undefined {
  const [latest] = statuses
    .flatMap((status) => (status === undefined ? [] : [status]))
    .filter(({ members, configuration }) => members !== undefined && configuration > 0)
    .filter(({ identity }) => expectedIdentity === '' || identity === expectedIdentity)
    .toSorted((a, b) => b.configuration - a.configuration || b.slot - a.slot);
  if (latest?.members === undefined) return undefined;
  const { configuration: number, identity = '', members } = latest;
  return { number, identity, members, reportedBy: latest };
}

/**
 * The identity of a cluster in its first configuration, derived from the IDs of its members' data directories.
 *
 * @returns an empty string until all members have completed the handshake
 */
export function clusterIdentity(disks: readonly string[]): string {
  if (disks.includes('')) return '';
  return createHash('sha256').update(disks.toSorted().join(' ')).digest('hex').slice(0, 32);
}

/** Whether a node is an initial member whose peers have not yet recorded the ID of its data directory. */
export function isInitialMemberBeforeHandshake({ number, members }: Configuration, id: string): boolean {
  return number === 1 && members[id]?.disk === '';
}
