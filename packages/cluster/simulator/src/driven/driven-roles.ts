import * as ours from '@synod/roles';
import {
  type AcceptorState,
  type Action,
  type Cluster,
  clusterOf,
  type Input,
  type LedgerRecord,
  type NodeId,
  type PaxosMessage,
  type ProposerState,
  type Role,
} from '@synod/roles';

/** The constants of a bounded model of Paxos.tla. */
export interface PaxosModel {
  readonly acceptors: readonly NodeId[];
  readonly quorums: readonly (readonly NodeId[])[];
  /** The last of the model's ballots 0, 1, 2, … */
  readonly lastBallot: number;
}

/**
 * The cluster that takes the steps of a model. Each ballot has a proposer of its own, because in the model
 * any ballot may begin at any time, while a proposer only begins higher ones.
 */
export function clusterOfModel({ acceptors, quorums, lastBallot }: PaxosModel): Cluster {
  const proposers = Array.from({ length: lastBallot + 1 }, (_, ballot) => `proposer of ${ballot}`);
  return clusterOf(acceptors, {
    name: 'driven',
    proposers,
    learners: proposers,
    quorums: { type: 'explicit', quorums },
    // A behaviour may repeat Phase1a any number of times, so the proposer must never give up.
    timing: { retry: 1, tries: Number.MAX_SAFE_INTEGER, backoff: { least: 1, most: 1 } },
    lastBallot,
  });
}

/** The roles that are driven. */
export type DrivenRoles = Pick<typeof ours, 'acceptor' | 'proposer'>;

/** The running roles, and a network that loses nothing. */
export interface World {
  readonly acceptors: Map<NodeId, Host<AcceptorState>>;
  /** The proposers, by their ballots. */
  readonly proposers: Host<ProposerState>[];
  /** All messages that were sent, and all messages of the actions that the roles named, each by its text. */
  readonly network: Map<string, PaxosMessage>;
}

export function startWorld(model: PaxosModel, roles: DrivenRoles = ours): World {
  const cluster = clusterOfModel(model);
  return {
    acceptors: new Map(cluster.acceptors.map((id) => [id, started(roles.acceptor(id, cluster))])),
    proposers: cluster.proposers.map((id) => started(roles.proposer(id, cluster))),
    network: new Map(),
  };
}

/**
 * Crashes all roles and starts them again. A proposer that waits for promises does not crash: it would have
 * to give up its ballot, and there would be no Phase2a.
 */
export function restartAll(world: World): void {
  for (const [id, host] of world.acceptors) world.acceptors.set(id, restarted(host));
  for (const [bal, host] of world.proposers.entries()) {
    const waits = messages(world, '1a', bal).length > 0 && messages(world, '2a', bal).length === 0;
    if (!waits) world.proposers[bal] = restarted(host);
  }
}

/** Adds the messages of a step to the network. */
export function send({ network }: World, { sent, actions }: Outcome<unknown>): void {
  for (const message of [...sent, ...actions.map((action) => action.sent)])
    network.set(text(message), message);
}

/** Whether all of these messages were sent before. */
export function wasSent({ network }: World, sent: readonly PaxosMessage[]): boolean {
  return sent.length > 0 && sent.every((message) => network.has(text(message)));
}

/** The messages of one type in the network, and of one ballot if it is given. */
export function messages(
  { network }: World,
  type: PaxosMessage['type'],
  bal?: number,
): readonly PaxosMessage[] {
  return [...network.values()].filter(
    (message) => message.type === type && (bal === undefined || message.bal === bal),
  );
}

/** Whether a role has named this action. */
export function hasTaken(
  { actions }: Outcome<unknown>,
  { action, params }: Pick<Action, 'action' | 'params'>,
): boolean {
  return actions.some((taken) => taken.action === action && text(taken.params) === text(params));
}

function text(value: unknown): string {
  return JSON.stringify(value);
}

/** A running role: its memory and its ledger. */
interface Host<S> {
  readonly role: Role<S>;
  readonly state: S;
  readonly records: readonly LedgerRecord[];
}

/** The result of some inputs. */
interface Outcome<S> {
  readonly host: Host<S>;
  readonly actions: readonly Action[];
  /** The messages that the role sent, without those that the specification does not have. */
  readonly sent: readonly PaxosMessage[];
}

function started<S>(role: Role<S>): Host<S> {
  return { role, state: role.initial, records: [] };
}

/** Crashes a role, and starts it again with its ledger. */
function restarted<S>({ role, records }: Host<S>): Host<S> {
  return {
    role,
    records,
    state: records.reduce((state, record) => role.restore(state, record), role.initial),
  };
}

/** Gives a role inputs, one after the other. The given host stays as it was. */
export function give<S>(host: Host<S>, inputs: readonly Input[]): Outcome<S> {
  const { role } = host;
  let { state } = host;
  const records = [...host.records];
  const actions: Action[] = [];
  const sent: PaxosMessage[] = [];
  for (const input of inputs) {
    const step = role.step(state, input);
    ({ state } = step);
    for (const effect of step.effects) {
      if (effect.type === 'persist') records.push(effect.record);
      if (effect.type === 'action') actions.push(effect);
      if (effect.type === 'send' && isPaxosMessage(effect.message)) sent.push(effect.message);
    }
  }
  return { host: { role, state, records }, actions, sent };
}

function isPaxosMessage(message: { readonly type: string }): message is PaxosMessage {
  return ['1a', '1b', '2a', '2b'].includes(message.type);
}

/** All subsets: any of some messages may have arrived. */
export function subsets<T>(all: readonly T[]): readonly (readonly T[])[] {
  const found: T[][] = [[]];
  for (const one of all) found.push(...found.map((set) => [...set, one]));
  return found;
}
