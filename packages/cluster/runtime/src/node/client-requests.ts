import { type Cluster, type Message, type NodeId, quorumSystem } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../client/client.js';
import { RuntimeError } from '../runtime-error.js';
import type { Surroundings } from './apply.js';
import { waitingClients } from './node-instances.js';
import { checkInstanceName, checkValue } from './start-options.js';

export interface Requests {
  /** @throws RuntimeError `bad-request`, `no-proposer`, `no-learner`, `too-many-clients` */
  answer(
    request: Exclude<ClientRequest, { readonly type: 'status' }>,
    gone: AbortSignal,
  ): Promise<ClientResponse>;
  /** Handles questions that nodes ask each other for their clients. Returns false for any other message. */
  readonly hear: Inquiries['hear'];
  readonly waiting: number;
}

export function requests(around: Surroundings): Requests {
  const { id, cluster, known, others, limits, random, step } = around;
  let waiting = 0;
  const isAcceptor = cluster.acceptors.includes(id);
  // A node that may have lost its ledger does not know whether it has voted.
  const hasVoted = (name: string): boolean | undefined =>
    isAcceptor && others.takesPart ? known.find(name)?.state.acceptor?.maxVal !== undefined : undefined;
  const { begin, hear } = inquiries(around, hasVoted);
  return {
    async answer(request, gone) {
      checkInstanceName(request.instance, limits);
      if (request.type === 'propose') checkValue(request.value, limits);
      refuseOtherRoles(id, cluster, request.type);
      const instance = known.of(request.instance);
      if (instance.known !== undefined) return { type: 'chosen', val: instance.known };
      if (waiting >= limits.clients) {
        throw new RuntimeError(
          'too-many-clients',
          `${id} has ${waiting} clients that wait: ask another node, or later.`,
        );
      }
      instance.clients ??= waitingClients((more) => {
        waiting += more;
      });
      const isQuery = request.type === 'query';
      const { answer, leave } = instance.clients.wait(isQuery, gone);
      const perhaps = (): void => step(instance, { type: 'query', chance: random() });
      const end = isQuery ? begin(instance.name, { none: leave, perhaps }) : undefined;
      if (!isQuery) step(instance, { ...request, type: 'propose', chance: random() });
      try {
        return await answer;
      } finally {
        end?.();
        known.tidy(instance);
      }
    },
    hear,
    get waiting() {
      return waiting;
    },
  };
}

function refuseOtherRoles(id: NodeId, cluster: Cluster, type: 'propose' | 'query'): void {
  const { proposers, learners } = cluster;
  const [code, role, nodes] =
    type === 'propose'
      ? (['no-proposer', 'proposer', proposers] as const)
      : (['no-learner', 'learner', learners] as const);
  if (nodes.includes(id)) return;
  throw new RuntimeError(code, `${id} is not a ${role}: ask one of ${nodes.join(', ')}.`);
}

/** The caller that wants to know whether a value can have been chosen. */
interface Inquirer {
  /** Called if no value had been chosen when the question began. */
  readonly none: () => void;
  /** Called at most once, if an acceptor has voted or does not answer: only a learner can find out more. */
  readonly perhaps: () => void;
}

/**
 * Finds out that no value was chosen, without any node writing a record. For this a quorum of acceptors must
 * say, after they were asked, that they have not voted.
 */
interface Inquiries {
  /** Asks until a quorum has answered so. @returns a function that stops asking */
  readonly begin: (instance: string, inquirer: Inquirer) => () => void;
  /** Handles a question or an answer of another node. Returns false for any other message. */
  readonly hear: (from: NodeId, name: string, message: Message) => boolean;
}

/** After so many questions, a silent acceptor counts as down. */
const patientFor = 3;

/**
 * Asks and answers in an instance of the name `NAME?NUMBER`. The question is an `ask`. An acceptor that has
 * not voted answers `nothing`; one that has voted answers `finish`. No real instance can have such a name, so
 * older nodes ignore these messages. The number tells an answer from one to an earlier question, which may be
 * out of date.
 *
 * @param hasVoted whether this node has voted in an instance; undefined if it is not an acceptor
 */
function inquiries(
  { cluster, transport, timers, random }: Surroundings,
  hasVoted: (instance: string) => boolean | undefined,
): Inquiries {
  const { acceptors, timing } = cluster;
  const quorums = quorumSystem(cluster.quorums, acceptors);
  const open = new Map<string, (from: NodeId, type: Message['type']) => void>();
  let number = Math.floor(random() * 2 ** 48);
  return {
    begin(instance, { none, perhaps }) {
      number += 1;
      const name = `${instance}?${number}`;
      const unvoted = new Set<NodeId>();
      let asked = 0;
      let doubted = false;
      let cancel: (() => void) | undefined;
      const doubt = (): void => {
        if (!doubted) perhaps();
        doubted = true;
      };
      const ask = (): void => {
        if (asked === patientFor) doubt();
        for (const to of acceptors) {
          if (!unvoted.has(to)) transport.send(to, { instance: name, message: { type: 'ask' } });
        }
        // Ask less often each time: an acceptor that answers slowly has much to do.
        cancel = timers.after(timing.retry * 2 ** asked, ask);
        asked = Math.min(asked + 1, 10);
      };
      const end = (): void => {
        open.delete(name);
        cancel?.();
      };
      open.set(name, (from, type) => {
        if (type === 'finish') doubt();
        if (type !== 'nothing' || !quorums.isQuorum(unvoted.add(from))) return;
        end();
        none();
      });
      ask();
      return end;
    },
    hear(from, name, { type }) {
      const [instance = '', rest] = name.split('?');
      if (rest === undefined) return false;
      const voted = type === 'ask' ? hasVoted(instance) : undefined;
      if (type !== 'ask') open.get(name)?.(from, type);
      else if (voted !== undefined) {
        transport.send(from, {
          instance: name,
          message: voted ? { type: 'finish' } : { type: 'nothing', bal: 0 },
        });
      }
      return true;
    },
  };
}
