import { createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { namesOf } from '@synod/options';
import type { Cluster, Greeting, NodeId } from '@synod/roles';
import { refuseUnknown } from '../../config/check-options.js';
import { RuntimeError } from '../../runtime-error.js';
import { type CurrentCredentials, credentials, type TlsFiles } from '../tls/credentials.js';
import {
  type Address,
  type AnswerRequest,
  type Arrived,
  addressProblem,
  defaultLimits,
  type Envelope,
  type Limits,
  type Log,
  type LogLine,
  logSparingly,
} from '../transport.js';
import type { Counters, RefusalReason } from '../transport-statistics.js';
import { nameProblem } from '../wire/shape.js';
import { type ClientHello, type NodeHello, wireVersion } from '../wire/wire-frame.js';

/** Options for reaching other nodes and being reached. */
export interface TcpOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  /** The addresses of all nodes in the cluster. They are read again for every connection. */
  readonly addresses: Readonly<Record<NodeId, Address>>;
  /** The address at which this node listens, if others reach it at a different one. */
  readonly listen?: Address;
  /** Returns a number from 0 up to 1 (excluded), for the time until the next attempt. */
  readonly random?: () => number;
  readonly log?: Log;
  readonly limits?: Partial<Limits>;
  /**
   * The certificates of this node (default: none, and nothing is encrypted). With them all connections are encrypted, and
   * whoever calls must have a certificate, too.
   */
  readonly tls?: TlsFiles;
  /**
   * The number or the name of the configuration, if the nodes keep a replicated log. Nodes of another one are refused, and
   * so are those that choose single values.
   */
  readonly logConfiguration?: number | string;
}

const names = namesOf<TcpOptions>()('id cluster addresses listen random log limits tls logConfiguration');

/**
 * Returns the address at which the node listens, after checking all addresses.
 *
 * @throws RuntimeError `bad-name`, `bad-address`, `stranger`, `unknown-option`
 */
export function checkOptions(options: TcpOptions, nodes: ReadonlySet<NodeId>): Address {
  const { id, cluster, addresses } = options;
  refuseUnknown(options, names, 'tcpTransport');
  refuseUnknown(options.limits, defaultLimits, 'The option "limits"');
  const at: Readonly<Record<NodeId, Address>> =
    options.listen === undefined ? addresses : { ...addresses, [id]: options.listen };
  if (!nodes.has(id)) {
    throw new RuntimeError('stranger', `"${id}" is not a node of the cluster "${cluster.name}".`);
  }
  for (const name of [cluster.name, ...nodes]) {
    const problem = nameProblem(name) ?? clockProblem(name, nodes);
    if (problem !== undefined) {
      const shown = JSON.stringify(name.slice(0, 50));
      throw new RuntimeError('bad-name', `The name ${shown} cannot be used: ${problem}.`);
    }
  }
  for (const node of nodes) {
    const problem = addressProblem(Object.hasOwn(at, node) ? at[node] : undefined);
    if (problem !== undefined) {
      throw new RuntimeError('bad-address', `The node "${node}" cannot be reached: ${problem}.`);
    }
  }
  return at[id] as Address;
}

/** Node ids are fields of a vector clock, and msgpack refuses a field of this name. */
function clockProblem(name: string, nodes: ReadonlySet<NodeId>): string | undefined {
  return name === '__proto__' && nodes.has(name) ? 'it cannot stand in a vector clock' : undefined;
}

/** The parts that all connections of a node share. */
export interface TcpContext {
  readonly id: NodeId;
  readonly nodes: ReadonlySet<NodeId>;
  readonly hello: NodeHello;
  readonly limits: Limits;
  /** The certificates of this node, if connections are encrypted. */
  readonly credentials: CurrentCredentials | undefined;
  readonly counters: Counters;
  readonly random: () => number;
  readonly log: Log;
  /** Logs events that others can cause as often as they like. */
  readonly logSparingly: (kind: string, line: LogLine) => void;
  /** Remembers a socket until it is closed. */
  readonly track: (socket: Socket) => void;
  /** Called with each node whose call was accepted. */
  readonly admitted: (node: NodeId) => void;
  readonly deliver: (from: NodeId, envelope: Envelope) => void;
  /** This node's greeting for another; undefined if the node has none. */
  readonly greeting: (to: NodeId) => Greeting | undefined;
  /** Delivers a greeting; undefined if the other program is too old to greet. */
  readonly greeted: (from: NodeId, greeting: Greeting | undefined) => void;
  readonly answer: AnswerRequest;
  /** Takes bytes of nodes and of clients. */
  readonly channel: Arrived;
  readonly fail: (error: RuntimeError) => void;
}

export function nodesOf({ acceptors, proposers, learners }: Cluster): ReadonlySet<NodeId> {
  return new Set([...acceptors, ...proposers, ...learners]);
}

export function makeContext(
  options: TcpOptions,
  sockets: Set<Socket>,
  counters: Counters,
  calls: Pick<TcpContext, 'admitted' | 'deliver' | 'greeting' | 'greeted' | 'answer' | 'channel' | 'fail'>,
): TcpContext {
  const { id, cluster, random = Math.random, log = () => undefined } = options;
  return {
    id,
    nodes: nodesOf(cluster),
    hello: {
      type: 'hello',
      as: 'node',
      version: wireVersion,
      cluster: cluster.name,
      configuration: clusterDigest(cluster, options.logConfiguration),
      node: id,
    },
    limits: { ...defaultLimits, ...options.limits },
    credentials: options.tls && credentials(options.tls, { member: id, log }),
    counters,
    random,
    log,
    logSparingly: logSparingly(log),
    track(socket) {
      sockets.add(socket);
      socket.once('close', () => sockets.delete(socket));
    },
    ...calls,
  };
}

/** A reason for refusing a hello. */
export interface HelloProblem {
  readonly reason: RefusalReason;
  /** One sentence for the side that sent the hello. */
  readonly message: string;
}

/**
 * The reason for which this node refuses a hello; undefined if it accepts it.
 *
 * @param expected the node that must be at the address that was called
 */
export function helloProblem(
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

/** The answer to a hello of another version. */
export function versionProblem(id: NodeId, version: number): HelloProblem {
  return {
    reason: 'other-version',
    message: `${id} speaks version ${wireVersion} of the protocol, not version ${version}.`,
  };
}

/**
 * The part of each field in the digest of a configuration; undefined leaves the field out.
 *
 * Ledgers keep the digest, and nodes of different builds compare it. So it must never change for an existing
 * configuration. A new field therefore is `unless(DEFAULT)`, with the value that stands for what clusters did
 * before they had the field: a configuration without it keeps its digest. The same holds for fields within
 * `quorums` and `learning`.
 */
const counted: { readonly [field in keyof Cluster]-?: (value: Cluster[field]) => unknown } = {
  name: asItIs,
  acceptors: inAnyOrder,
  // The order of the proposers gives them their ballots.
  proposers: asItIs,
  learners: inAnyOrder,
  quorums: asItIs,
  learning: asItIs,
  // Waiting times matter only to the node that waits.
  timing: () => undefined,
  lastBallot: unless<number | undefined>(undefined),
};

/**
 * The digest that nodes compare before they talk: 64 hexadecimal digits, the SHA-256 of the configuration as
 * JSON with sorted keys. Waiting times are left out, and so is the order of acceptors and learners, which
 * means nothing.
 *
 * @param log the number or the name of the configuration, if the nodes keep a replicated log: its nodes never talk to those
 * that choose single values
 */
export function clusterDigest(cluster: Cluster, log?: number | string): string {
  const common = Object.entries(counted).map(([field, count]) => [
    field,
    (count as (value: unknown) => unknown)(cluster[field as keyof Cluster]),
  ]);
  if (log !== undefined) common.push(['log', log]);
  return createHash('sha256')
    .update(JSON.stringify(Object.fromEntries(common), sortedKeys))
    .digest('hex');
}

/**
 * The beginning of the digest. Ledgers keep it: it is enough to tell the configurations of one cluster apart.
 */
export function shortDigest(cluster: Cluster, log?: number): string {
  return clusterDigest(cluster, log).slice(0, 16);
}

function asItIs(value: unknown): unknown {
  return value;
}

function inAnyOrder(nodes: readonly string[]): readonly string[] {
  return nodes.toSorted();
}

/** Leaves out a field that has its default. */
function unless<T>(standard: T): (value: T) => T | undefined {
  return (value) => (isDeepStrictEqual(value, standard) ? undefined : value);
}

function sortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
