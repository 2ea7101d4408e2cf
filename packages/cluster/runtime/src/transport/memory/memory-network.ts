import { namesOf } from '@synod/options';
import { type Greeting, type NodeId, saysTheSame } from '@synod/roles';
import { type Client, type ClientResponse, clientOf } from '../../client/client.js';
import { refuseUnknown } from '../../config/check-options.js';
import { RuntimeError } from '../../runtime-error.js';
import { type Answering, answerClient, notReady } from '../answer-client.js';
import { byteSender, sender, type Way } from '../sender.js';
import {
  type ByteChannel,
  byteChannel,
  type ChannelEnds,
  defaultLimits,
  type Envelope,
  greetWithOwnLedger,
  type Limits,
  type Log,
  type NextMembers,
  type Transport,
} from '../transport.js';
import { newCounters } from '../transport-statistics.js';
import { decodeFrame, encodeFrame, headerLength } from '../wire/codec.js';

/** A network of nodes in one process. */
export interface MemoryNetwork {
  /**
   * The transport of a node. A second one with the same id replaces the first: the node was started again.
   */
  transport(id: NodeId): Transport & { readonly channel: ByteChannel };
  /** A client of a node. Its requests have no time limit. */
  client(id: NodeId): Client;
}

export interface MemoryNetworkOptions {
  /**
   * The time in milliseconds that a frame takes. 0: it arrives in another turn of the event loop. undefined:
   * it is lost. Default: 0.
   */
  readonly delay?: (from: NodeId, to: NodeId) => number | undefined;
  /** The name of the cluster that clients are told (default `synod`). */
  readonly cluster?: string;
  readonly log?: Log;
  readonly limits?: Partial<Limits>;
}

const names = namesOf<MemoryNetworkOptions>()('delay cluster log limits');

/**
 * A network in one process, for tests and for programs that run several nodes. Each message becomes a frame
 * and is read again, as over TCP. So nodes never share an object, and what TCP would not carry does not
 * arrive.
 *
 * @param nodes the ids of all nodes
 */
export function memoryNetwork(nodes: readonly NodeId[], options: MemoryNetworkOptions = {}): MemoryNetwork {
  const { delay = () => 0, cluster = 'synod', log = () => undefined } = options;
  refuseUnknown(options, names, 'memoryNetwork');
  refuseUnknown(options.limits, defaultLimits, 'The option "limits"');
  const limits = { ...defaultLimits, ...options.limits };
  const present = new Map<NodeId, MemoryNode>();
  const later = new Map<string, Map<NodeId, MemoryNode>>();
  const join = (
    id: NodeId,
    all: readonly NodeId[],
    there: Map<NodeId, MemoryNode>,
  ): MemoryNode['transport'] => {
    const next = ({ cluster: { acceptors }, logConfiguration }: NextMembers): MemoryNode['transport'] => {
      const those = later.get(logConfiguration) ?? new Map<NodeId, MemoryNode>();
      later.set(logConfiguration, those);
      return join(id, acceptors, those);
    };
    const made = memoryNode(id, all, { present: there, delay, limits, log, next });
    there.set(id, made);
    return made.transport;
  };
  return {
    transport: (id) => join(id, nodes, present),
    client: (id) => memoryClient(id, cluster, () => present.get(id), { limits, log }),
  };
}

/**
 * A client in the process of its node.
 *
 * @param find returns the node as it is now, or undefined if there is none
 */
function memoryClient(
  node: NodeId,
  cluster: string,
  find: () => MemoryNode | undefined,
  limits: Omit<Answering, 'answer'>,
): Client {
  const closing = new AbortController();
  return clientOf({
    node,
    cluster,
    ask: (request) => {
      const found = find();
      if (closing.signal.aborted || !found?.running) return Promise.reject(lost(node));
      const { onRequest: answer } = found.transport;
      const gone = AbortSignal.any([closing.signal, found.stopped]);
      const ended = new Promise<ClientResponse>((_, reject) => {
        gone.addEventListener('abort', () => reject(lost(node)), { once: true });
      });
      return Promise.race([answerClient({ ...limits, answer }, request, gone), ended]);
    },
    close() {
      closing.abort();
      return Promise.resolve();
    },
  });
}

function lost(node: NodeId): RuntimeError {
  return new RuntimeError('connection-lost', `${node} does not run, or the client was closed.`);
}

/** A node of a network in one process. */
interface MemoryNode {
  readonly transport: Transport & { readonly channel: ByteChannel };
  /** True between `start` and `stop`. */
  readonly running: boolean;
  /** Aborted at `stop`. */
  readonly stopped: AbortSignal;
  deliver(from: NodeId, envelope: Envelope): void;
  readonly arrived: ChannelEnds['arrived'];
  greeted(from: NodeId, greeting: Greeting): void;
}

/** The network as one node sees it. */
interface MemoryContext {
  readonly present: ReadonlyMap<NodeId, MemoryNode>;
  readonly delay: (from: NodeId, to: NodeId) => number | undefined;
  readonly limits: Limits;
  readonly log: Log;
  /** Makes the node's transport among the next members of a log. */
  readonly next: (members: NextMembers) => MemoryNode['transport'];
}

function memoryNode(id: NodeId, nodes: readonly NodeId[], context: MemoryContext): MemoryNode {
  const { present, delay, limits } = context;
  const counters = newCounters();
  const stopping = new AbortController();
  let started = false;

  const later = (to: NodeId, deliver: () => void): void => after(delay(id, to), deliver);
  const greet = greeter(
    (to) => transport.greeting?.(to),
    (to, greeting) => later(to, () => present.get(to)?.greeted(id, greeting)),
  );
  const way = (to: NodeId): Way => ({
    send(bytes) {
      greet(to, false);
      counters.sent += 1;
      counters.bytesSent += bytes.length;
      later(to, () => {
        const frame = decodeFrame(bytes.subarray(headerLength));
        if (frame.type === 'bytes') present.get(to)?.arrived.onReceive(id, frame.bytes);
        if (frame.type !== 'envelope') return;
        const { type: _, ...envelope } = frame;
        present.get(to)?.deliver(id, envelope);
      });
    },
  });
  const ways = new Map(nodes.filter((to) => to !== id).map((to) => [to, way(to)]));
  const send = sender(id, ways, limits.frame, counters, (envelope) => {
    counters.sent += 1;
    later(id, () => node.deliver(id, envelope));
  });
  const { channel, arrived } = byteChannel(byteSender(ways, limits.frame, counters), () => node.running);
  const transport: MemoryNode['transport'] = {
    onReceive: () => undefined,
    onRequest: notReady,
    onFailure: () => undefined,
    statistics: counters,
    channel,
    send(to, envelope) {
      if (node.running) send(to, envelope);
    },
    greet(to) {
      if (node.running && to !== id) greet(to, true);
    },
    start() {
      started = true;
      return Promise.resolve();
    },
    stop: async () => stopping.abort(),
    next: context.next,
  };
  greetWithOwnLedger(transport);
  const node: MemoryNode = {
    transport,
    arrived,
    stopped: stopping.signal,
    get running() {
      return started && !stopping.signal.aborted;
    },
    deliver(from, envelope) {
      if (!node.running) return;
      counters.received += 1;
      transport.onReceive(from, envelope);
    },
    greeted(from, greeting) {
      if (node.running) transport.onGreeting?.(from, greeting);
    },
  };
  return node;
}

/** Does something after so many milliseconds; never without a number. */
function after(time: number | undefined, deliver: () => void): void {
  if (time === undefined) return;
  if (time === 0) setImmediate(deliver);
  else setTimeout(deliver, time);
}

/**
 * Sends a node's greetings.
 *
 * @returns a function that greets a node if the greeting is new to it, or, with `again`, in any case: the
 * last one may have been lost
 */
function greeter(
  greetingFor: (to: NodeId) => Greeting | undefined,
  say: (to: NodeId, greeting: Greeting) => void,
): (to: NodeId, again: boolean) => void {
  const told = new Map<NodeId, Greeting>();
  return (to, again) => {
    const greeting = greetingFor(to);
    if (greeting === undefined || (!again && saysTheSame(greeting, told.get(to)))) return;
    told.set(to, greeting);
    const frame = decodeFrame(encodeFrame({ type: 'greeting', ...greeting }).subarray(headerLength));
    if (frame.type !== 'greeting') return;
    const { type: _, ...said } = frame;
    say(to, said);
  };
}
