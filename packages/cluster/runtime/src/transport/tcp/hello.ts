import type { NodeId } from '@synod/roles';
import type { RefusalReason } from '../statistics.js';
import { type ClientHello, type NodeHello, wireVersion } from '../wire/frame.js';
import type { TcpContext } from './context.js';

/** A reason for rejecting a hello. */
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
  { id, nodes, hello: own }: Pick<TcpContext, 'id' | 'nodes' | 'hello'>,
  expected?: NodeId,
): HelloProblem | undefined {
  if (hello.cluster !== undefined && hello.cluster !== own.cluster) {
    return {
      reason: 'other-cluster',
      message: `${id} is of the cluster "${own.cluster}", not of "${hello.cluster}".`,
    };
  }
  if (hello.as === 'client') return undefined;
  if (hello.configuration !== own.configuration) {
    return {
      reason: 'other-configuration',
      message: `${id} has another configuration of the cluster "${own.cluster}": it must be the same on every node.`,
    };
  }
  if (hello.node === id) {
    return { reason: 'own-id', message: `"${id}" is the node that was called: no other may have its id.` };
  }
  if (!nodes.has(hello.node) || (expected !== undefined && hello.node !== expected)) {
    return {
      reason: 'stranger',
      message:
        expected === undefined
          ? `"${hello.node}" is not a node of the cluster "${own.cluster}".`
          : `"${hello.node}" is at the address of "${expected}".`,
    };
  }
  return undefined;
}

/** The rejection of a hello with an unsupported version. */
export function versionProblem(id: NodeId, version: number): HelloProblem {
  return {
    reason: 'other-version',
    message: `${id} speaks version ${wireVersion} of the protocol, not version ${version}.`,
  };
}
