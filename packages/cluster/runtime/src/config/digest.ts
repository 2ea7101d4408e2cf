import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '@synod/roles';

/**
 * What each field contributes to the configuration digest. A result of undefined omits the field.
 *
 * Write-ahead logs (WALs) store the digest, and nodes of different releases compare it, so it must never change for an
 * existing configuration. Declare a new field as `omitIfDefault(DEFAULT)`, with the value that describes the behaviour
 * before the field existed; a configuration without the field then keeps its digest. The same applies to fields within
 * `quorums` and `learning`.
 */
const digestFields: { readonly [field in keyof Cluster]-?: (value: Cluster[field]) => unknown } = {
  name: identity,
  acceptors: sorted,
  // Not sorted: a proposer's index determines which ballots it owns.
  proposers: identity,
  learners: sorted,
  quorums: identity,
  learning: identity,
  // Timeouts matter only to the local node.
  timing: () => undefined,
  lastBallot: omitIfDefault<number | undefined>(undefined),
};

/**
 * The digest that nodes compare when they connect: the hexadecimal SHA-256 of the configuration as JSON with sorted
 * keys. It ignores the timing, and the order of acceptors and learners.
 *
 * @param log the number or name of the membership configuration, if the nodes run a replicated log. Including it keeps
 * them from connecting to single-decree Paxos nodes
 */
export function clusterDigest(cluster: Cluster, log?: number | string): string {
  const entries = Object.entries(digestFields).map(([field, contribute]) => [
    field,
    (contribute as (value: unknown) => unknown)(cluster[field as keyof Cluster]),
  ]);
  if (log !== undefined) entries.push(['log', log]);
  return createHash('sha256')
    .update(JSON.stringify(Object.fromEntries(entries), sortedKeys))
    .digest('hex');
}

/**
 * A prefix of the configuration digest, as stored in WALs. It is long enough to distinguish the configurations of
 * one cluster.
 */
export function shortDigest(cluster: Cluster): string {
  return clusterDigest(cluster).slice(0, 16);
}

function identity(value: unknown): unknown {
  return value;
}

function sorted(nodes: readonly string[]): readonly string[] {
  return nodes.toSorted();
}

/** Omits a field that has its default value. */
function omitIfDefault<T>(defaultValue: T): (value: T) => T | undefined {
  return (value) => (isDeepStrictEqual(value, defaultValue) ? undefined : value);
}

function sortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
