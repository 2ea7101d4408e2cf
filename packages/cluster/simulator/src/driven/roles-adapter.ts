import { type Input, type NodeId, type PaxosMessage, type PaxosState, paxosState } from '@synod/roles';
import { refuseUnknown } from '../simulator-errors.js';
import {
  type DrivenRoles,
  give,
  hasTaken,
  messages,
  type PaxosModel,
  restartAll,
  send,
  startWorld,
  subsets,
  type World,
  wasSent,
} from './driven-roles.js';

/** Options for driving the roles. */
export interface DriveRolesOptions {
  /**
   * Whether all nodes crash before each step and start again from their ledgers (default: no). A proposer
   * that waits for promises does not crash: it would have to give up its ballot, and there would be no
   * Phase2a.
   */
  readonly restart?: boolean;
  /** Other roles than those of `@synod/roles`, for example with a mistake that driving must find. */
  readonly roles?: DrivenRoles;
}

const names: Record<keyof DriveRolesOptions, true> = { restart: true, roles: true };

/** The parameters of an action of Paxos.tla. */
export interface PaxosParameters {
  readonly a?: NodeId;
  readonly b?: number;
  readonly v?: string;
}

/** Makes the roles take steps. It is an `Adapter` of `@synod/conformance`. */
export interface RolesAdapter {
  reset(): void;
  /** Whether a role takes the step. */
  step(action: string, params: unknown, expected: unknown): boolean;
  /** The values of all variables of Paxos.tla. */
  observe(): PaxosState;
}

/**
 * Drives the acceptors and proposers of `@synod/roles` through steps of a bounded model of Paxos.tla. This
 * code is only the network, which keeps every message that was ever sent and delivers it on demand, and the
 * client that wants a value. The roles decide for themselves what to do. A step that no role takes is
 * refused.
 */
export function rolesAdapter(model: PaxosModel, options: DriveRolesOptions = {}): RolesAdapter {
  refuseUnknown(options, names, 'rolesAdapter');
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
      return (action === 'Phase1b' || action === 'Phase2b') && answer(world, action, a, bal);
    },
    observe: () =>
      paxosState(new Map(Array.from(world.acceptors, ([id, { state }]) => [id, state])), world.network),
  };
}

const request: Input = { type: 'message', from: 'somebody', message: { type: 'finish' }, chance: 0 };

/**
 * Phase1a: asks the proposer of a ballot to begin it. If the ballot has begun, the step repeats the 1a
 * message and changes nothing. While the proposer waits for promises, it sends the message again when its
 * time is up; later, the network repeats it.
 */
function phase1a(world: World, bal: number): boolean {
  const host = world.proposers[bal];
  if (host === undefined) return false;
  const begun = give(host, [request]);
  const id = host.state.timer;
  const again = give(host, [{ type: 'timeout', timer: { of: 'proposer', id }, chance: 0 }]);
  const isSent = again.sent.some((message) => message.type === '1a' && message.bal === bal);
  const outcome = hasTaken(begun, { action: 'Phase1a', params: { b: bal } })
    ? begun
    : isSent
      ? again
      : undefined;
  if (outcome === undefined) return messages(world, '1a', bal).length > 0;
  world.proposers[bal] = outcome.host;
  send(world, outcome);
  return true;
}

/**
 * Phase1b or Phase2b: delivers 1a or 2a messages to an acceptor until it takes the step. Its new state is
 * kept even if it takes none: an acceptor that must not answer must stay as it was.
 *
 * The specification allows an acceptor to repeat a vote, which changes nothing. Then the acceptor sends its
 * 2b again, and names no action.
 *
 * @param bal the ballot of the messages to deliver (default: any)
 */
function answer(
  world: World,
  action: 'Phase1b' | 'Phase2b',
  acceptor: NodeId,
  bal: number | undefined,
): boolean {
  for (const message of messages(world, action === 'Phase1b' ? '1a' : '2a', bal)) {
    const host = world.acceptors.get(acceptor);
    if (host === undefined) return false;
    const outcome = give(host, [{ type: 'message', from: 'proposer', message, chance: 0 }]);
    const again = action === 'Phase2b' && wasSent(world, outcome.sent);
    world.acceptors.set(acceptor, outcome.host);
    send(world, outcome);
    if (again || hasTaken(outcome, { action, params: { a: acceptor } })) return true;
  }
  return false;
}

/**
 * Phase2a: a client wants a value from the proposer of a ballot. Any of the promises may have arrived so far.
 * The step is taken if, with some of them, the proposer asks for votes for the value; otherwise nothing
 * changes.
 */
function phase2a(world: World, bal: number, val: string): boolean {
  const host = world.proposers[bal];
  if (host === undefined) return false;
  const wanted: Input = { type: 'propose', value: val, chance: 0 };
  for (const promises of subsets(messages(world, '1b', bal))) {
    const outcome = give(host, [wanted, ...promises.map(received)]);
    if (!hasTaken(outcome, { action: 'Phase2a', params: { b: bal, v: val } })) continue;
    world.proposers[bal] = outcome.host;
    send(world, outcome);
    return true;
  }
  return false;
}

/** The input of a message that arrives. */
function received(message: PaxosMessage): Input {
  const from = message.type === '1b' ? message.acc : '';
  return { type: 'message', from, message, chance: 0 };
}
