import type { Cluster, NodeId } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../client/client.js';
import { RuntimeError } from '../error.js';
import type { NodeContext } from './context.js';
import { checkInstanceName, checkValue } from './options.js';
import { createQuorumProbes, type QuorumProbes } from './quorum-probe.js';
import { createWaitingClients } from './waiting-clients.js';

export interface RequestHandler {
  /** @throws RuntimeError `bad-request`, `no-proposer`, `no-learner`, `too-many-clients` */
  handle(
    request: Exclude<ClientRequest, { readonly type: 'status' }>,
    signal: AbortSignal,
  ): Promise<ClientResponse>;
  /** Handles the quorum probes that nodes exchange for their clients' queries. Returns false for any other message. */
  readonly handleProbeMessage: QuorumProbes['handleProbeMessage'];
  /** The number of waiting clients. */
  readonly waiting: number;
}

export function createRequestHandler(context: NodeContext): RequestHandler {
  const { id, cluster, instances, handshake, limits, random, step } = context;
  let waiting = 0;
  const isAcceptor = cluster.acceptors.includes(id);
  // A node that may have lost its write-ahead log cannot know whether it has voted.
  const hasVoted = (name: string): boolean | undefined =>
    isAcceptor && handshake.isParticipating
      ? instances.find(name)?.state.acceptor?.maxVal !== undefined
      : undefined;
  const { startProbe, handleProbeMessage } = createQuorumProbes(context, hasVoted);
  return {
    async handle(request, signal) {
      checkInstanceName(request.instance, limits);
      if (request.type === 'propose') checkValue(request.value, limits);
      checkRole(id, cluster, request.type);
      const instance = instances.getOrCreate(request.instance);
      if (instance.chosenValue !== undefined) return { type: 'chosen', val: instance.chosenValue };
      if (waiting >= limits.clients) {
        throw new RuntimeError(
          'too-many-clients',
          `${id} already has ${waiting} waiting clients. Try another node, or retry later.`,
        );
      }
      instance.clients ??= createWaitingClients((delta) => {
        waiting += delta;
      });
      const isQuery = request.type === 'query';
      const { result, cancel } = instance.clients.wait(isQuery, signal);
      const onUndetermined = (): void => step(instance, { type: 'query', chance: random() });
      const stopProbe = isQuery
        ? startProbe(instance.name, { onNoneChosen: cancel, onUndetermined })
        : undefined;
      if (!isQuery) step(instance, { ...request, type: 'propose', chance: random() });
      try {
        return await result;
      } finally {
        stopProbe?.();
        instances.evictIfUnused(instance);
      }
    },
    handleProbeMessage,
    get waiting() {
      return waiting;
    },
  };
}

function checkRole(id: NodeId, cluster: Cluster, type: 'propose' | 'query'): void {
  const { proposers, learners } = cluster;
  const [code, role, nodes] =
    type === 'propose'
      ? (['no-proposer', 'proposer', proposers] as const)
      : (['no-learner', 'learner', learners] as const);
  if (nodes.includes(id)) return;
  throw new RuntimeError(code, `${id} is not a ${role}. Send the request to one of ${nodes.join(', ')}.`);
}
