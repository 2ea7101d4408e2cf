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
  /** The model's ballots are 0..lastBallot. */
  readonly lastBallot: number;
}

/**
 * The cluster that implements a model. Each ballot has a dedicated proposer, because the model can start any ballot at
 * any time, whereas a proposer's ballots only increase.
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

/** The role implementations under test. */
export type DrivenRoles = Pick<typeof ours, 'acceptor' | 'proposer'>;

/** The running roles and a lossless network. */
export interface World {
  readonly acceptors: Map<NodeId, Host<AcceptorState>>;
  /** Indexed by ballot. */
  readonly proposers: Host<ProposerState>[];
  /** Every message that was sent or that a reported action refers to, keyed by its JSON. */
  readonly network: Map<string, PaxosMessage>;
}

export function startWorld(model: PaxosModel, roles: DrivenRoles = ours): World {
  const cluster = clusterOfModel(model);
  return {
    acceptors: new Map(cluster.acceptors.map((id) => [id, startRole(roles.acceptor(id, cluster))])),
    proposers: cluster.proposers.map((id) => startRole(roles.proposer(id, cluster))),
    network: new Map(),
  };
}

/**
 * Crashes and restarts all roles, except proposers in phase 1. Those would abandon their ballot, and Phase2a could
 * never happen.
 */
export function restartAll(world: World): void {
  for (const [id, host] of world.acceptors) world.acceptors.set(id, restartRole(host));
  for (const [bal, host] of world.proposers.entries()) {
    const inPhase1 = messages(world, '1a', bal).length > 0 && messages(world, '2a', bal).length === 0;
    if (!inPhase1) world.proposers[bal] = restartRole(host);
  }
}

/** Adds the messages of a step to the network. */
export function send({ network }: World, { sent, actions }: Outcome<unknown>): void {
  for (const message of [...sent, ...actions.map((action) => action.sent)])
    network.set(toKey(message), message);
}

/** Whether the list is non-empty and all its messages are already in the network. */
export function wasSent({ network }: World, sent: readonly PaxosMessage[]): boolean {
  return sent.length > 0 && sent.every((message) => network.has(toKey(message)));
}

/** The messages in the network with the given type and, optionally, ballot. */
export function messages(
  { network }: World,
  type: PaxosMessage['type'],
  bal?: number,
): readonly PaxosMessage[] {
  return [...network.values()].filter(
    (message) => message.type === type && (bal === undefined || message.bal === bal),
  );
}

/** Whether the role reported this action. */
export function hasTaken(
  { actions }: Outcome<unknown>,
  { action, params }: Pick<Action, 'action' | 'params'>,
): boolean {
  return actions.some((taken) => taken.action === action && toKey(taken.params) === toKey(params));
}

function toKey(value: unknown): string {
  return JSON.stringify(value);
}

/** A running role: its in-memory state and its ledger. */
interface Host<S> {
  readonly role: Role<S>;
  readonly state: S;
  readonly records: readonly LedgerRecord[];
}

/** The result of applying inputs to a role. */
interface Outcome<S> {
  readonly host: Host<S>;
  readonly actions: readonly Action[];
  /** The sent messages that exist in the specification. */
  readonly sent: readonly PaxosMessage[];
}

function startRole<S>(role: Role<S>): Host<S> {
  return { role, state: role.initial, records: [] };
}

/** Crashes a role and restores it from its ledger. */
function restartRole<S>({ role, records }: Host<S>): Host<S> {
  return {
    role,
    records,
    state: records.reduce((state, record) => role.restore(state, record), role.initial),
  };
}

/** Applies inputs in order. Does not modify `host`. */
export function applyInputs<S>(host: Host<S>, inputs: readonly Input[]): Outcome<S> {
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

/** All subsets. Used to try every combination of delivered messages. */
export function subsets<T>(items: readonly T[]): readonly (readonly T[])[] {
  const result: T[][] = [[]];
  for (const item of items) result.push(...result.map((set) => [...set, item]));
  return result;
}
