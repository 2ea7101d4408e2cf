import {
  type ByteChannel,
  type MemoryNetwork,
  type MemoryNetworkOptions,
  type NodeLog,
  memoryNetwork as networkOfNodes,
  RuntimeError,
  type Transport,
  tcpTransport,
} from '@synod/runtime';
import type { LogOptions, Members } from './log-options.js';

/** The longest message between members, and what may wait for one of them, in bytes. */
const room = { frame: 67_108_864, queue: 134_217_728 };

/** The way to the other members over TCP. Later ones are reached over its `next`. */
export function overTcp({ id, log, tls }: LogOptions, { cluster, addresses, listen }: Members): Transport {
  return tcpTransport({
    id,
    cluster,
    addresses,
    // Only the connection limit of the process applies.
    limits: { ...room, connections: Number.POSITIVE_INFINITY },
    logConfiguration: 1,
    ...(listen && { listen }),
    ...(log && { log }),
    ...(tls && { tls }),
  });
}

/** A node finds out within so many milliseconds that it waits to be added, or that others have gone on. */
const soon = 10_000;

/**
 * Leaves out of a log that nodes have refused each other for their configurations: while members change and others wait to be
 * added, nothing is wrong with that.
 *
 * @param isFirst whether this node is one of the first members: their configurations come from people, and must be the same
 */
export function withoutStrangers(log: NodeLog, isFirst: () => boolean): NodeLog {
  return (line) => {
    if (line.fields['reason'] !== 'other-configuration') log(line);
    else setTimeout(() => isFirst() && log(line), soon).unref();
  };
}

/** @throws RuntimeError if the transport carries single values only */
export function channelOf({ channel }: Transport): ByteChannel {
  if (channel !== undefined) return channel;
  throw new RuntimeError('transport', 'The transport has no channel for bytes, which a log needs.');
}

/**
 * A network in one process, for tests and for programs that run several members: give each of them
 * `network.transport(id)`.
 */
export function memoryNetwork(members: readonly string[], options: MemoryNetworkOptions = {}): MemoryNetwork {
  return networkOfNodes(members, { ...options, limits: { ...room, ...options.limits } });
}
