import {
  type ByteChannel,
  type MemoryNetwork,
  type MemoryNetworkOptions,
  type NodeLog,
  RuntimeError,
  memoryNetwork as runtimeMemoryNetwork,
  type Transport,
  tcpTransport,
} from '@synod/runtime';
import type { Limits } from '@synod/runtime/internal';
import type { LogOptions, Members } from './options.js';

/** The maximum message size between members, and the maximum send queue per peer, in bytes. */
const peerLimits = { frame: 67_108_864, queue: 134_217_728 };

/** The transport sets no connection limit of its own, so only the process-wide connection limit applies. */
export const tcpLimits: Partial<Limits> = { ...peerLimits, connections: Number.POSITIVE_INFINITY };

/** The TCP transport for the initial membership configuration. Its `next` method creates the transports of later configurations. */
export function createTcpTransport(
  { id, log, tls, insecure }: LogOptions,
  { cluster, addresses, listen }: Members,
): Transport {
  return tcpTransport({
    id,
    cluster,
    addresses,
    limits: tcpLimits,
    logConfiguration: 1,
    insecure,
    ...(listen && { listen }),
    ...(log && { log }),
    ...(tls && { tls }),
  });
}

/** Within this time, a node finds out that it is waiting to be added or has missed a membership change. */
const mismatchGraceMs = 10_000;

/**
 * Suppresses log lines about connections rejected for a configuration mismatch. These are normal during a membership
 * change, and while a node waits to be added. Such a line is logged only if the node is still in the initial
 * configuration after `mismatchGraceMs`.
 *
 * @param isInitial whether this node is in the initial configuration, which comes from the operator and must be the
 * same on all members
 */
export function suppressExpectedMismatches(log: NodeLog, isInitial: () => boolean): NodeLog {
  return (line) => {
    if (line.fields['reason'] !== 'other-configuration') log(line);
    else setTimeout(() => isInitial() && log(line), mismatchGraceMs).unref();
  };
}

/** @throws RuntimeError `transport` if the transport supports only single-decree Paxos */
export function channelOf({ channel }: Pick<Transport, 'channel'>): ByteChannel {
  if (channel !== undefined) return channel;
  throw new RuntimeError(
    'transport',
    'The transport has no binary channel, which a replicated log requires.',
  );
}

/**
 * An in-process network, for tests and for applications that run several members. Give each member
 * `network.transport(id)`.
 */
export function memoryNetwork(members: readonly string[], options: MemoryNetworkOptions = {}): MemoryNetwork {
  return runtimeMemoryNetwork(members, { ...options, limits: { ...peerLimits, ...options.limits } });
}
