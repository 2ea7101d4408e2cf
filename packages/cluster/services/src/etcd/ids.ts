import { createHash } from 'node:crypto';
import { formatAddress, parseAddress } from '@synod/runtime/internal';
import type { ServiceStatus } from '../protocol/status.js';
import { ClusterMetadata, type MemberNote } from '../store/cluster-metadata.js';

/** The `HOST:PORT` of a URL; undefined if it is not a valid member URL. */
export function urlToAddress(url = ''): string | undefined {
  const address = parseAddress(/^https?:\/\/([^/]{1,300})$/.exec(url)?.[1] ?? '');
  return address && formatAddress(address);
}

/** Hashes a name to an ID that is a safe integer, so JSON represents it exactly. */
export function hashToId(name: string): number {
  return createHash('sha256').update(name).digest().readUIntBE(0, 6) + 2 ** 48;
}

/** A member's etcd ID. A newly joined member is matched by address until its metadata record has a name. */
export function memberIdOf(
  name: string,
  { cluster, addresses }: ServiceStatus,
  metadata: ClusterMetadata,
): number {
  const matches = (record: MemberNote): boolean =>
    record.name === undefined
      ? urlToAddress(record.peerURLs?.[0]) === (addresses[name] ?? '')
      : record.name === name;
  return metadata.members.find(matches)?.id ?? hashToId(`${cluster}/${name}`);
}

export function clusterIdOf({ cluster, identity = '' }: ServiceStatus): number {
  return hashToId(`${cluster} ${identity}`);
}

/**
 * The Raft term reported to clients. It includes the configuration number, because ballots restart in each
 * configuration and a term must never decrease.
 */
export function termOf({ configuration, ballot }: ServiceStatus): number {
  return Math.max(0, configuration - 1) * 1_000_000_000 + ballot + 1;
}
