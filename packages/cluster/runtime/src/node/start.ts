import { isVectorClock, type VectorClock } from '@synod/recorder';
import { type Input, node } from '@synod/roles';
import { exceedsMaxJump } from '@synod/roles/internal';
import type { ClientRequest, ClientResponse } from '../client/client.js';
import { RuntimeError } from '../error.js';
import type { Envelope, Transport } from '../transport/transport.js';
import { createRequestHandler, type RequestHandler } from './client-requests.js';
import type { NodeContext } from './context.js';
import { createGroupCommit } from './group-commit.js';
import { createHandshake } from './handshake.js';
import { createStepper, type Instance, restoreInstances } from './instances.js';
import { noMetrics } from './metrics.js';
import {
  checkNodeOptions,
  defaultNodeLimits,
  isInstanceName,
  type NodeOptions,
  systemTimers,
} from './options.js';
import { createShutdown } from './shutdown.js';
import { openTraces, repairTraces } from './traces.js';

export interface RunningNode {
  /**
   * Handles a request from a client in the same process.
   *
   * @param signal aborted when the client stops waiting
   * @throws RuntimeError `bad-request`, `no-proposer`, `no-learner`, `too-many-clients`, `stopping`
   */
  readonly ask: (request: ClientRequest, signal?: AbortSignal) => Promise<ClientResponse>;
  /** Shuts down gracefully: finishes the work in progress, makes it durable, and closes everything. */
  readonly stop: () => Promise<void>;
  /**
   * Resolves when the node has stopped. Rejects if the node failed. A node sends no messages after a failure.
   */
  readonly stopped: Promise<void>;
}

/**
 * Starts a node, which runs any number of independent Paxos instances on one write-ahead log (WAL). For each input, a
 * role (proposer, acceptor or learner) takes a step, its records are appended, the WAL is synced (one group commit
 * for all instances), the action is written to the trace, and then messages and responses are sent.
 *
 * @throws RuntimeError if the node cannot listen on its address, `lost-data` if a trace has actions that the WAL lacks,
 * or `unknown-option`
 */
export async function startNode(options: NodeOptions): Promise<RunningNode> {
  checkNodeOptions(options);
  const { id, cluster, ledger, transport } = options;
  const { timers = systemTimers, random = Math.random, log = () => {} } = options;
  const { metrics = noMetrics, reached: onCrashPoint = () => {} } = options;
  const limits = { ...defaultNodeLimits, ...options.limits };
  const traces = options.traces && openTraces(options.traces, limits.openTraces);
  const role = node(id, cluster);
  const shutdown = createShutdown({
    idle: () => groupCommit.idle(),
    close: (isFailure) => close(context, isFailure),
  });
  const step = (instance: Instance, input: Input): void => {
    if (!shutdown.hasStarted && !handshake.withholds(instance, input)) stepRoles(instance, input);
  };
  const stepRoles = createStepper(role, { id, log }, (instance, effects) =>
    groupCommit.push(instance, effects),
  );
  const { fail } = shutdown;
  const sendGreeting = (to: string, frame: Buffer): void => transport.send(to, greetingEnvelope(frame));
  const hasPromised = ledger.entries.length > 0;
  const handshake = createHandshake({ ...options, sendGreeting, hasPromised, timers, log, fail, step });
  const instances = restoreInstances(role, ledger.entries);
  const resolved = { ...options, timers, random, log, metrics, reached: onCrashPoint, limits };
  const context: NodeContext = { ...resolved, traces, instances, handshake, step };
  const groupCommit = createGroupCommit(context, shutdown.fail);
  let isReady = false;
  const clients = createRequestHandler(context);
  const handleRequest: RunningNode['ask'] = async (request, signal = new AbortController().signal) => {
    if (shutdown.hasStarted || !isReady)
      throw new RuntimeError(
        'stopping',
        `${id} ${isReady ? 'is stopping' : 'is not ready'}. Try another node.`,
      );
    if (request.type !== 'status') return clients.handle(request, signal);
    const { waiting } = clients;
    const status = {
      node: id,
      cluster: cluster.name,
      waiting,
      instances: instances.size,
      ...handshake.status,
    };
    return { type: 'status', status };
  };
  const receive = createReceiver(context, clients);
  transport.onRequest = handleRequest;
  transport.onFailure = shutdown.fail;
  transport.onReceive = (from, envelope) => {
    try {
      if (isReady && !shutdown.hasStarted) receive(from, envelope);
    } catch (error) {
      shutdown.fail(error);
    }
  };
  try {
    // Bind the address first: if another process has the same ID, this one must not touch the traces.
    await transport.start();
    if (options.traces !== undefined && traces !== undefined) {
      const events = repairTraces(id, ledger.entries, traces, options.traces.instances());
      if (events > 0) log({ level: 'info', event: 'trace-repaired', fields: { events } });
    }
    isReady = true;
    handshake.start();
  } catch (error) {
    shutdown.fail(error);
    await shutdown.stopped;
  }
  return { ask: handleRequest, stop: shutdown.stop, stopped: shutdown.stopped };
}

/** A greeting has the form of a Paxos message, which every transport carries. 1.6.0 ignores this invalid instance name. */
const greetingInstance = '.greeting';

function greetingEnvelope(frame: Buffer): Envelope {
  return { instance: greetingInstance, message: { type: 'chosen', bal: 0, val: frame.toString('base64') } };
}

/**
 * These messages are always sent after a trace event, so they lack a vector clock only if the sender has tracing off.
 */
const sentAfterEvent: ReadonlySet<string> = new Set(['1a', '1b', '2a', '2b', 'chosen']);

/** Creates the handler for messages from other nodes. */
function createReceiver(context: NodeContext, clients: RequestHandler): Transport['onReceive'] {
  const { cluster, instances, handshake, limits, metrics, traces, random, step } = context;
  const members = new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners]);
  /**
   * Whether a vector clock is plausible. A node that merged a huge counter would continue numbering its events from
   * there, so one message could exhaust the sequence numbers.
   */
  const isPlausible = (instance: string, clock: VectorClock): boolean => {
    const localClock = traces?.clock(instance) ?? {};
    return Object.entries(clock).every(
      ([name, count]) => members.has(name) && !exceedsMaxJump(count, localClock[name] ?? 0),
    );
  };
  return (from, { instance: name, message, clock }) => {
    if (name === greetingInstance && message.type === 'chosen')
      return handshake.carrier.receive(from, Buffer.from(message.val, 'base64'));
    if (!members.has(from) || !handshake.acceptsFrom(from)) return metrics.ignored();
    if (clients.handleProbeMessage(from, name, message)) return;
    if (!isInstanceName(name, limits)) return metrics.ignored();
    // No trace event depends on a learner's query (`ask`), so receiving one does not create a trace.
    if (isVectorClock(clock) && message.type !== 'ask' && Object.keys(clock).length > 0) {
      if (!isPlausible(name, clock)) return metrics.ignored();
      // Merge the clock before the step, because the step's events happen after the sender's.
      traces?.recorderFor(name).receive(clock);
    } else if (sentAfterEvent.has(message.type)) traces?.recorderFor(name).markGap?.();
    metrics.message('received', message.type);
    const instance = instances.getOrCreate(name);
    step(instance, { type: 'message', from, message, chance: random() });
    instances.evictIfUnused(instance);
  };
}

/** Closes a node's resources. After a failure, waiting clients are failed only once the node is unreachable. */
async function close(
  { id, instances, transport, traces, ledger, handshake }: NodeContext,
  isFailure: boolean,
): Promise<void> {
  const failClients = (): void => {
    for (const instance of instances.all()) {
      for (const cancel of instance.timers.values()) cancel();
      instance.timers.clear();
      instance.clients?.fail('stopping', `${id} is stopping. Try another node.`);
    }
  };
  if (!isFailure) failClients();
  try {
    await transport.stop();
    if (isFailure) failClients();
    else traces?.close();
  } finally {
    handshake.stop();
    await ledger.close();
  }
}
