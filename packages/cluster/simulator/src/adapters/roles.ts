import * as productionRoles from '@synod/roles';
import {
  type AcceptorState,
  type Action,
  type Input,
  type LedgerRecord,
  type NodeId,
  type PaxosMessage,
  type PaxosState,
  type ProposerState,
  paxosState,
  type Role,
} from '@synod/roles';
import { validateOptions } from '../errors.js';
import { clusterOfModel, type PaxosModel, subsets } from './model.js';

/** Options of {@link rolesAdapter}. */
export interface DriveRolesOptions {
  /**
   * Crashes all nodes and restores them from their write-ahead logs before each step. Default: false. A proposer in
   * phase 1 is not restarted, because it would abandon its ballot and Phase2a could never happen.
   */
  readonly restart?: boolean;
  /** Replaces the roles from `@synod/roles`, for example with a seeded bug. */
  readonly roles?: DrivenRoles;
}

const optionNames: Record<keyof DriveRolesOptions, true> = { restart: true, roles: true };

/** The parameters of an action of Paxos.tla. */
export interface PaxosParameters {
  readonly a?: NodeId;
  readonly b?: number;
  readonly v?: string;
}

/** An `Adapter` of `@synod/conformance` for model-based testing of the roles. */
export interface RolesAdapter {
  reset(): void;
  /** Tries to perform an action, and returns whether a role took it. */
  step(action: string, params: unknown, expected: unknown): boolean;
  /** The values of all variables of Paxos.tla. */
  observe(): PaxosState;
}

/**
 * Creates an adapter that drives the acceptors and proposers of `@synod/roles` through the steps of a bounded model of
 * Paxos.tla. The adapter provides only the client and the network, which retains every message and delivers it on demand.
 * The roles make all protocol decisions, and a step that no role takes is rejected.
 *
 * @throws RangeError for an unknown option
 */
export function rolesAdapter(model: PaxosModel, options: DriveRolesOptions = {}): RolesAdapter {
  validateOptions(options, optionNames, 'rolesAdapter');
  const { restart = false, roles } = options;
  let world = startWorld(model, roles);
  return {
    reset() {
      world = startWorld(model, roles);
    },
    step(action, params, expected) {
      if (restart) restartAll(world);
      const { a = '', b = -1, v = '' } = params as PaxosParameters;
      const bal = (expected as PaxosState | undefined)?.maxBal[a];
      if (action === 'Phase1a') return phase1a(world, b);
      if (action === 'Phase2a') return phase2a(world, b, v);
      return (action === 'Phase1b' || action === 'Phase2b') && deliverToAcceptor(world, action, a, bal);
    },
    observe: () =>
      paxosState(new Map(Array.from(world.acceptors, ([id, { state }]) => [id, state])), world.network),
  };
}

/** A learner's `finish` message asks a proposer to start a ballot. `chance` is the role's random input. */
const startBallotRequest: Input = {
  type: 'message',
  from: 'learner',
  message: { type: 'finish' },
  chance: 0,
};

/**
 * Phase1a: makes the proposer that owns `bal` start that ballot. If the ballot has already started, this is a
 * stuttering step that repeats the 1a: the proposer retransmits it during phase 1, and the network duplicates it
 * afterwards.
 */
function phase1a(world: World, bal: number): boolean {
  const host = world.proposers[bal];
  if (host === undefined) return false;
  const started = applyInputs(host, [startBallotRequest]);
  const id = host.state.timer;
  const retransmitted = applyInputs(host, [{ type: 'timeout', timer: { of: 'proposer', id }, chance: 0 }]);
  const isSent = retransmitted.sent.some((message) => message.type === '1a' && message.bal === bal);
  const outcome = reportsAction(started, { action: 'Phase1a', params: { b: bal } })
    ? started
    : isSent
      ? retransmitted
      : undefined;
  if (outcome === undefined) return messages(world, '1a', bal).length > 0;
  world.proposers[bal] = outcome.host;
  send(world, outcome);
  return true;
}

/**
 * Phase1b or Phase2b: delivers 1a or 2a messages to an acceptor until it takes the step. The acceptor's new state is
 * kept even if it takes no step, so that the test detects any unreported state change.
 *
 * The specification allows a repeated vote as a stuttering step. The acceptor then resends its 2b and reports no
 * action.
 *
 * @param bal the ballot of the messages to deliver (default: any)
 */
function deliverToAcceptor(
  world: World,
  action: 'Phase1b' | 'Phase2b',
  acceptor: NodeId,
  bal: number | undefined,
): boolean {
  for (const message of messages(world, action === 'Phase1b' ? '1a' : '2a', bal)) {
    const host = world.acceptors.get(acceptor);
    if (host === undefined) return false;
    const outcome = applyInputs(host, [{ type: 'message', from: 'proposer', message, chance: 0 }]);
    const isRepeatedVote = action === 'Phase2b' && wasSent(world, outcome.sent);
    world.acceptors.set(acceptor, outcome.host);
    send(world, outcome);
    if (isRepeatedVote || reportsAction(outcome, { action, params: { a: acceptor } })) return true;
  }
  return false;
}

/**
 * Phase2a: a client proposes a value to the ballot's proposer. The step is taken if some subset of the promises makes
 * the proposer send a 2a for that value. Otherwise nothing changes.
 */
function phase2a(world: World, bal: number, val: string): boolean {
  const host = world.proposers[bal];
  if (host === undefined) return false;
  const proposal: Input = { type: 'propose', value: val, chance: 0 };
  for (const promises of subsets(messages(world, '1b', bal))) {
    const outcome = applyInputs(host, [proposal, ...promises.map(received)]);
    if (!reportsAction(outcome, { action: 'Phase2a', params: { b: bal, v: val } })) continue;
    world.proposers[bal] = outcome.host;
    send(world, outcome);
    return true;
  }
  return false;
}

/** Wraps a message as an input. */
function received(message: PaxosMessage): Input {
  const from = message.type === '1b' ? message.acc : '';
  return { type: 'message', from, message, chance: 0 };
}

/** The role implementations under test. */
export type DrivenRoles = Pick<typeof productionRoles, 'acceptor' | 'proposer'>;

/** The simulated cluster: the running roles and a lossless network. */
export interface World {
  readonly acceptors: Map<NodeId, Host<AcceptorState>>;
  /** Indexed by ballot. */
  readonly proposers: Host<ProposerState>[];
  /** Every message that was sent or that a reported action refers to, keyed by its JSON. */
  readonly network: Map<string, PaxosMessage>;
}

function startWorld(model: PaxosModel, roles: DrivenRoles = productionRoles): World {
  const cluster = clusterOfModel(model);
  return {
    acceptors: new Map(cluster.acceptors.map((id) => [id, startRole(roles.acceptor(id, cluster))])),
    proposers: cluster.proposers.map((id) => startRole(roles.proposer(id, cluster))),
    network: new Map(),
  };
}

/**
 * Crashes and restarts all roles, except proposers in phase 1: they would abandon their ballots, and Phase2a could
 * never happen.
 */
function restartAll(world: World): void {
  for (const [id, host] of world.acceptors) world.acceptors.set(id, restartRole(host));
  for (const [bal, host] of world.proposers.entries()) {
    const inPhase1 = messages(world, '1a', bal).length > 0 && messages(world, '2a', bal).length === 0;
    if (!inPhase1) world.proposers[bal] = restartRole(host);
  }
}

/** Adds the messages of a step to the network. */
function send({ network }: World, { sent, actions }: Outcome<unknown>): void {
  for (const message of [...sent, ...actions.map((action) => action.sent)])
    network.set(toKey(message), message);
}

/** Whether `sent` is non-empty and all its messages are already in the network. */
function wasSent({ network }: World, sent: readonly PaxosMessage[]): boolean {
  return sent.length > 0 && sent.every((message) => network.has(toKey(message)));
}

/** The messages in the network with the given type and, optionally, ballot. */
function messages({ network }: World, type: PaxosMessage['type'], bal?: number): readonly PaxosMessage[] {
  return [...network.values()].filter(
    (message) => message.type === type && (bal === undefined || message.bal === bal),
  );
}

/** Whether the role reported this action. */
function reportsAction(
  { actions }: Outcome<unknown>,
  { action, params }: Pick<Action, 'action' | 'params'>,
): boolean {
  return actions.some((reported) => reported.action === action && toKey(reported.params) === toKey(params));
}

function toKey(value: unknown): string {
  return JSON.stringify(value);
}

/** A running role: its in-memory state and its WAL records. */
interface Host<S> {
  readonly role: Role<S>;
  readonly state: S;
  readonly records: readonly LedgerRecord[];
}

/** The result of applying inputs to a role. */
interface Outcome<S> {
  readonly host: Host<S>;
  readonly actions: readonly Action[];
  /** The sent messages of the types that Paxos.tla defines: 1a, 1b, 2a and 2b. */
  readonly sent: readonly PaxosMessage[];
}

function startRole<S>(role: Role<S>): Host<S> {
  return { role, state: role.initial, records: [] };
}

/** Crashes a role and restores it from its WAL. */
function restartRole<S>({ role, records }: Host<S>): Host<S> {
  return {
    role,
    records,
    state: records.reduce((state, record) => role.restore(state, record), role.initial),
  };
}

/** Applies inputs in order. Does not modify `host`. */
function applyInputs<S>(host: Host<S>, inputs: readonly Input[]): Outcome<S> {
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
