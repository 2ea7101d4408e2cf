import type { Cluster, NodeId } from '@synod/roles';
import { type TraceHeader, traceHeader } from '@synod/roles/internal';

/** Data derived from a cluster, cached across its runs. */
export interface ClusterInfo {
  /** All nodes, without duplicates. */
  readonly nodes: readonly NodeId[];
  /** The trace header without `Value`, which is known only at the end of a run. */
  readonly header: TraceHeader;
  /** The minimal quorums. */
  readonly quorums: readonly (readonly NodeId[])[];
}

const clusterInfoCache = new WeakMap<Cluster, ClusterInfo>();

export function clusterInfo(cluster: Cluster): ClusterInfo {
  const cached = clusterInfoCache.get(cluster);
  if (cached !== undefined) return cached;
  const header = traceHeader(cluster);
  const nodes = [...new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners])];
  const info: ClusterInfo = { nodes, header, quorums: header.constants.Quorum };
  clusterInfoCache.set(cluster, info);
  return info;
}
