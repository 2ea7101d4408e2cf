import { connect, type Socket } from 'node:net';
import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { onTestFinished } from 'vitest';
import { clusterDigest } from '../../src/config/digest.js';
import type { Address } from '../../src/transport/address.js';
import type { Limits } from '../../src/transport/limits.js';
import type { LogLine } from '../../src/transport/logging.js';
import { type TcpTransport, tcpTransport } from '../../src/transport/tcp/transport.js';
import type { Envelope } from '../../src/transport/transport.js';
import { decodeFrame, encodeFrame } from '../../src/transport/wire/codec.js';
import type { DecodedFrame, Frame, NodeHello } from '../../src/transport/wire/frame.js';
import { frameReader } from '../../src/transport/wire/frame-reader.js';

export const cluster: Cluster = clusterOf(['n1', 'n2', 'n3'], { name: 'test' });

/** A growing list whose items can be awaited. */
export interface Inbox<T> {
  readonly all: readonly T[];
  push(item: T): void;
  /** Resolves with the first matching item at or after index `after`. */
  until(matches: (item: T) => boolean, after?: number): Promise<T>;
}

export function createInbox<T>(): Inbox<T> {
  const all: T[] = [];
  let waiting: (() => void)[] = [];
  return {
    all,
    push(item) {
      all.push(item);
      const woken = waiting;
      waiting = [];
      for (const wake of woken) wake();
    },
    async until(matches, after = 0) {
      for (let i = after; ;) {
        for (; i < all.length; i += 1) {
          const item = all[i] as T;
          if (matches(item)) return item;
        }
        await new Promise<void>((resolve) => waiting.push(resolve));
      }
    },
  };
}

/** A node over TCP on loopback. Tests can wait for its log lines and messages. */
export interface TestNode {
  readonly transport: TcpTransport;
  readonly log: Inbox<LogLine>;
  readonly received: Inbox<{ readonly from: NodeId; readonly envelope: Envelope }>;
  /** Resolves when the node has logged a matching line. */
  event(event: string, fields?: LogLine['fields'], after?: number): Promise<LogLine>;
}

/**
 * Tests must not depend on timing, so delays are short where a test waits for them, and long where none should expire.
 */
const testLimits: Partial<Limits> = {
  patience: 60_000,
  heartbeat: 60_000,
  backoff: { least: 1, most: 5 },
};

/** Placeholder addresses for a cluster in which no node is listening yet. */
export function unboundAddresses(nodes: readonly NodeId[] = cluster.acceptors): Record<NodeId, Address> {
  return Object.fromEntries(nodes.map((node) => [node, { host: '127.0.0.1', port: 0 }]));
}

export interface NodeOptions {
  readonly cluster?: Cluster;
  readonly limits?: Partial<Limits>;
  readonly listen?: Address;
}

/** Starts a node and adds its address to `addresses`. */
export async function startNode(
  id: NodeId,
  addresses: Record<NodeId, Address>,
  options: NodeOptions = {},
): Promise<TestNode> {
  const node = makeNode(id, addresses, options);
  await node.transport.start();
  if (options.listen === undefined) addresses[id] = node.transport.address;
  return node;
}

export function makeNode(
  id: NodeId,
  addresses: Record<NodeId, Address>,
  options: NodeOptions = {},
): TestNode {
  const log = createInbox<LogLine>();
  const received: TestNode['received'] = createInbox();
  const transport = tcpTransport({
    id,
    cluster,
    addresses,
    random: () => 0.5,
    log: (line) => log.push(line),
    ...options,
    limits: { ...testLimits, ...options.limits },
  });
  transport.onReceive = (from, envelope) => received.push({ from, envelope });
  onTestFinished(() => transport.stop());
  return {
    transport,
    log,
    received,
    event: (event, fields = {}, after = 0) =>
      log.until(
        (line) =>
          line.event === event &&
          Object.entries(fields).every(([field, value]) => line.fields[field] === value),
        after,
      ),
  };
}

/** A socket over which a test can send anything. */
export interface RawSocket {
  readonly socket: Socket;
  write(bytes: Uint8Array): void;
  send(frame: Frame): void;
  readonly received: Inbox<DecodedFrame>;
  /** Resolves when the other side has closed the connection. */
  readonly closed: Promise<void>;
}

export async function rawSocket(address: Address): Promise<RawSocket> {
  const socket = connect(address);
  const reader = frameReader();
  const frames = createInbox<DecodedFrame>();
  const closed = new Promise<void>((resolve) => socket.once('close', () => resolve()));
  socket.on('error', () => undefined);
  socket.on('data', (chunk: Buffer) => {
    for (const frame of reader.read(chunk, () => 1_048_576)) {
      if (frame !== 'too-large') frames.push(decodeFrame(frame));
    }
  });
  await new Promise<void>((resolve) => socket.once('connect', () => resolve()));
  onTestFinished(() => {
    socket.destroy();
  });
  return {
    socket,
    write: (bytes) => socket.write(bytes),
    send: (frame) => socket.write(encodeFrame(frame)),
    received: frames,
    closed,
  };
}

export function helloOf(node: NodeId, nodeCluster: Cluster = cluster): NodeHello {
  return {
    type: 'hello',
    as: 'node',
    version: 1,
    cluster: nodeCluster.name,
    configuration: clusterDigest(nodeCluster),
    node,
  };
}

/** A message that is identified by its ballot number. */
export function numberedMessage(bal: number): Envelope {
  return { instance: 'law', message: { type: '1a', bal } };
}
