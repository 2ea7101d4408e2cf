import type { NodeId } from '@synod/roles';
import type { RefusalReason } from '../statistics.js';
import { type ClientHello, type NodeHello, wireVersion } from '../wire/frame.js';
import type { TcpContext } from './context.js';

/** A reason for rejecting a hello, the handshake frame that opens a connection. */
export interface HelloProblem {
  readonly reason: RefusalReason;
  /** The message for the side that sent the hello. */
  readonly message: string;
}

/**
 * Validates a hello, and returns undefined if it is accepted.
 *
 * @param expected the node that must be at the dialled address
 */
export function validateHello(
  hello: NodeHello | ClientHello,
  { id, nodes, hello: localHello }: Pick<TcpContext, 'id' | 'nodes' | 'hello'>,
  expected?: NodeId,
): HelloProblem | undefined {
  if (hello.cluster !== undefined && hello.cluster !== localHello.cluster) {
    return {
      reason: 'other-cluster',
      message: `${id} belongs to cluster "${localHello.cluster}", not "${hello.cluster}".`,
    };
  }
  if (hello.as === 'client') return undefined;
  if (hello.configuration !== localHello.configuration) {
    return {
      reason: 'other-configuration',
      message:
        `${id} has a different configuration for cluster "${localHello.cluster}". ` +
        'All nodes must use the same configuration.',
    };
  }
  if (hello.node === id) {
    return {
      reason: 'own-id',
      message: `Both ends of the connection have the ID "${id}". Node IDs must be unique.`,
    };
  }
  if (!nodes.has(hello.node) || (expected !== undefined && hello.node !== expected)) {
    return {
      reason: 'stranger',
      message:
        expected === undefined
          ? `"${hello.node}" is not a node in cluster "${localHello.cluster}".`
          : `Expected node "${expected}" at this address, got "${hello.node}".`,
    };
  }
  return undefined;
}

/** The rejection of a hello with an unsupported version. */
export function versionProblem(id: NodeId, version: number): HelloProblem {
  return {
    reason: 'other-version',
    message: `${id} uses protocol version ${wireVersion}, not version ${version}.`,
  };
}
