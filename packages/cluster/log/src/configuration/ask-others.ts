import { createHash } from 'node:crypto';
import { connectLog } from '../client/connect-log.js';
import type { LogOptions } from '../log-options.js';
import type { LogStatus } from '../log-status.js';
import type { Configuration } from './configuration.js';

/** The time that a node has to answer, in milliseconds. */
const patience = 1000;

/** Asks a node how it is, as a client does. @returns undefined if it does not answer, or keeps another log */
export async function statusAt(
  address: string,
  { cluster = 'log', tls }: Pick<LogOptions, 'cluster' | 'tls'>,
): Promise<LogStatus | undefined> {
  try {
    const options = { cluster, connectTimeout: patience, requestTimeout: patience, ...(tls && { tls }) };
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

/** The latest configuration of a cluster, as the node tells it that is furthest there. */
export type Latest = Configuration & { readonly by: LogStatus };

/**
 * The latest configuration that any of these nodes knows.
 *
 * @param identity that of the cluster; an empty text if any will do
 */
export async function latestAt(
  addresses: Iterable<string>,
  options: Pick<LogOptions, 'cluster' | 'tls'>,
  identity = '',
): Promise<Latest | undefined> {
  return latestOf(
    await Promise.all(Array.from(new Set(addresses), (address) => statusAt(address, options))),
    identity,
  );
}

/** A member that goes on alone, as a cluster of its own, may have a higher number than the others: it must not hide them. */
export function latestOf(all: readonly (LogStatus | undefined)[], cluster: string): Latest | undefined {
  const [latest] = all
    .flatMap((status) => (status === undefined ? [] : [status]))
    .filter(({ members, configuration }) => members !== undefined && configuration > 0)
    .filter(({ identity }) => cluster === '' || identity === cluster)
    .toSorted((one, other) => other.configuration - one.configuration || other.slot - one.slot);
  if (latest?.members === undefined) return undefined;
  const { configuration: number, identity = '', members } = latest;
  return { number, identity, members, by: latest };
}

/**
 * The identity of a cluster that has always had its first members: their disks tell it from all others.
 *
 * @returns an empty text as long as they have not all met
 */
export function identityOf(members: Configuration['members']): string {
  const disks = Object.values(members).map(({ disk }) => disk);
  if (disks.includes('')) return '';
  return createHash('sha256').update(disks.toSorted().join(' ')).digest('hex').slice(0, 32);
}
