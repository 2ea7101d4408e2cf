import { isVectorClock, type VectorClock } from '@synod/recorder';
import { type Input, isFar, node } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../client/client.js';
import { RuntimeError } from '../runtime-error.js';
import type { Transport } from '../transport/transport.js';
import { acquaint } from './acquaint.js';
import type { Surroundings } from './apply.js';
import { commits } from './apply.js';
import { type Requests, requests } from './client-requests.js';
import { ending } from './ending.js';
import { openTraces, repairTraces } from './instance-traces.js';
import { type Instance, instances, takeSteps } from './node-instances.js';
import { noMetrics } from './node-metrics.js';
import {
  checkNodeOptions,
  defaultNodeLimits,
  isInstanceName,
  type NodeOptions,
  systemTimers,
} from './start-options.js';

export interface RunningNode {
  /**
   * Handles a request of a client in the same process.
   *
   * @param gone aborted when nobody waits for the answer any more
   * @throws RuntimeError `bad-request`, `no-proposer`, `no-learner`, `too-many-clients`, `stopping`
   */
  readonly ask: (request: ClientRequest, gone?: AbortSignal) => Promise<ClientResponse>;
  /** Finishes and writes everything that has begun, closes everything, and stops. */
  readonly stop: () => Promise<void>;
  /**
   * Resolves when the node has stopped. Rejects with the reason if it had to stop; after that failure it has
   * sent nothing.
   */
  readonly stopped: Promise<void>;
}

/**
 * Starts a node. It runs any number of instances, each a consensus of its own, on one ledger. It does things
 * in this order: a role takes a step; its records are appended; the ledger is synced, for all instances
 * together; the step is written to the trace; messages are sent and clients answered.
 *
 * @throws RuntimeError if the node cannot listen at its address, or `lost-data` if a trace has what the
 * ledger lacks, or `unknown-option`
 */
export async function startNode(options: NodeOptions): Promise<RunningNode> {
  checkNodeOptions(options);
  const { id, cluster, ledger, transport } = options;
  const { timers = systemTimers, random = Math.random, log = () => {} } = options;
  const { metrics = noMetrics, reached = () => {} } = options;
  const limits = { ...defaultNodeLimits, ...options.limits };
  const traces = options.traces && openTraces(options.traces, limits.openTraces);
  const role = node(id, cluster);
  const end = ending({ idle: () => committed.idle(), close: (isFailure) => close(around, isFailure) });
  const step = (instance: Instance, input: Input): void => {
    if (!end.begun && !others.holds(instance, input)) take(instance, input);
  };
  const take = takeSteps(role, { id, log }, (instance, effects) => committed.push(instance, effects));
  const others = acquaint({ id, cluster, ledger, transport, timers, log, fail: end.fail, step });
  const known = instances(role, ledger.entries);
  const own = { timers, random, log, metrics, reached, limits, traces, known, others, step };
  const around: Surroundings = { ...options, ...own };
  const committed = commits(around, end.fail);
  let ready = false;
  const clients = requests(around);
  const ask: RunningNode['ask'] = async (request, gone = new AbortController().signal) => {
    if (end.begun || !ready)
      throw new RuntimeError(
        'stopping',
        `${id} ${ready ? 'is stopping' : 'is not ready'}: ask another node.`,
      );
    if (request.type !== 'status') return clients.answer(request, gone);
    const { waiting } = clients;
    const status = { node: id, cluster: cluster.name, waiting, instances: known.size, ...others.status };
    return { type: 'status', status };
  };
  const receive = receiver(around, clients);
  transport.onRequest = ask;
  transport.onFailure = end.fail;
  transport.onReceive = (from, envelope) => {
    try {
      if (ready && !end.begun) receive(from, envelope);
    } catch (error) {
      end.fail(error);
    }
  };
  try {
    // The address comes first: if another process has the same id, this one must not touch the traces.
    await transport.start();
    if (options.traces !== undefined && traces !== undefined) {
      const events = repairTraces(id, ledger.entries, traces, options.traces.instances());
      if (events > 0) log({ level: 'info', event: 'trace-repaired', fields: { events } });
    }
    ready = true;
    others.greet();
  } catch (error) {
    end.fail(error);
    await end.ended;
  }
  return { ask, stop: end.stop, stopped: end.ended };
}

/** These messages follow an event of their sender, so they lack a clock only if the sender writes no trace. */
const sentAfterEvent: ReadonlySet<string> = new Set(['1a', '1b', '2a', '2b', 'chosen']);

/** Handles the messages of other nodes. */
function receiver(around: Surroundings, clients: Requests): Transport['onReceive'] {
  const { cluster, known, others, limits, metrics, traces, random, step } = around;
  const members = new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners]);
  /**
   * Whether a clock can be true. A node that took over a leap would number its own events after it, and one
   * message could use up all numbers.
   */
  const isBelievable = (instance: string, clock: VectorClock): boolean => {
    const own = traces?.clock(instance) ?? {};
    return Object.entries(clock).every(([name, count]) => members.has(name) && !isFar(count, own[name] ?? 0));
  };
  return (from, { instance: name, message, clock }) => {
    if (!members.has(from) || !others.listensTo(from)) return metrics.ignored();
    if (clients.hear(from, name, message)) return;
    if (!isInstanceName(name, limits)) return metrics.ignored();
    // No recorded event depends on a question, so a question begins no trace.
    if (isVectorClock(clock) && message.type !== 'ask' && Object.keys(clock).length > 0) {
      if (!isBelievable(name, clock)) return metrics.ignored();
      // The clock must be merged before the step: the events of the step come after those of the sender.
      traces?.of(name).receive(clock);
    } else if (sentAfterEvent.has(message.type)) traces?.of(name).markGap?.();
    metrics.message('received', message.type);
    const instance = known.of(name);
    step(instance, { type: 'message', from, message, chance: random() });
    known.tidy(instance);
  };
}

/** Closes everything that a node has open. After a failure, clients are answered only when the node can no longer be reached. */
async function close(
  { id, known, transport, traces, ledger, others }: Surroundings,
  isFailure: boolean,
): Promise<void> {
  const sendAway = (): void => {
    for (const instance of known.all()) {
      for (const cancel of instance.timers.values()) cancel();
      instance.timers.clear();
      instance.clients?.fail('stopping', `${id} is stopping: ask another node.`);
    }
  };
  if (!isFailure) sendAway();
  try {
    await transport.stop();
    if (isFailure) sendAway();
    else traces?.close();
  } finally {
    others.leave();
    await ledger.close();
  }
}
