import type { Message, Message1a, Message1b, Message2a, Message2b, NodeId } from './paxos-message.js';

/**
 * A step of Paxos.tla that a role takes: the action's name, its parameters under the names of the module, and
 * the message that it sends. All other changes follow from the message: see `refinement/`.
 */
export type Action =
  | Act<'Phase1a', { readonly b: number }, Message1a>
  | Act<'Phase1b', { readonly a: NodeId }, Message1b>
  | Act<'Phase2a', { readonly b: number; readonly v: string }, Message2a>
  | Act<'Phase2b', { readonly a: NodeId }, Message2b>;

interface Act<Name, Params, Sent> {
  readonly action: Name;
  readonly params: Params;
  readonly sent: Sent;
}

/** A fact that a node must not forget. The ledger keeps records in the order in which it gets them. */
export type LedgerRecord =
  /** An acceptor takes part in no ballot below this one. */
  | { readonly type: 'promise'; readonly bal: number }
  /** An acceptor has voted. This is a promise for the ballot too. */
  | { readonly type: 'vote'; readonly bal: number; readonly val: string }
  /** A proposer has begun this ballot and may have sent a value in it: it never begins it again. */
  | { readonly type: 'ballot'; readonly bal: number };

/**
 * A timer that a role has asked for. Old timers are not cancelled: the role knows which one it waits for.
 * When a node starts again it has no timers and numbers new ones from the start, so those from before must be
 * dropped.
 */
export interface Timer {
  readonly of: 'proposer' | 'learner';
  readonly id: number;
}

/**
 * A request of a role to its host. Effects take place in their order, those of one step before those of the
 * next, and **none before every earlier `persist` is durable**. So a node says nothing that a crash could
 * make untrue.
 */
export type Effect =
  /** Write this record to the ledger, where a crash cannot take it away. */
  | { readonly type: 'persist'; readonly record: LedgerRecord }
  /** Write this step of Paxos.tla to the trace. Each step of a role has at most one. */
  | ({ readonly type: 'action' } & Action)
  | { readonly type: 'send'; readonly to: NodeId; readonly message: Message }
  /** Give the role a `timeout` with this timer after so many milliseconds. */
  | { readonly type: 'timer'; readonly timer: Timer; readonly delay: number }
  /** A learner knows that this value is chosen. It says so once in its life. */
  | { readonly type: 'learned'; readonly bal: number; readonly val: string }
  /** The answer to a learner's question: no value was chosen in a ballot below `bal`. */
  | { readonly type: 'undecided'; readonly bal: number }
  /**
   * A proposer has no ballot left that a quorum would take part in. It cannot have its client's value chosen.
   */
  | { readonly type: 'exhausted' };

/**
 * An event that a role reacts to. `chance` is a random number from 0 up to 1 (excluded), drawn by the host.
 */
export type Input =
  | {
      readonly type: 'message';
      readonly from: NodeId;
      readonly message: Message;
      readonly chance: number;
    }
  | { readonly type: 'timeout'; readonly timer: Timer; readonly chance: number }
  /** A client proposes this value. A learner prepares to be asked for the chosen one. */
  | { readonly type: 'propose'; readonly value: string; readonly chance: number }
  /** A client asks a learner for the chosen value. */
  | { readonly type: 'query'; readonly chance: number }
  /** The learner of a proposer's own node knows the chosen value. */
  | { readonly type: 'decided'; readonly val: string; readonly chance: number };

/** The result of an input. */
export interface Step<S> {
  readonly state: S;
  readonly effects: readonly Effect[];
}

/** A pure state machine: it uses no clock, no random numbers, no input and no output. */
export interface Role<S> {
  readonly initial: S;
  step(state: S, input: Input): Step<S>;
  /**
   * Adds a record of the ledger to the state when a node starts again: `records.reduce(restore, initial)`.
   */
  restore(state: S, record: LedgerRecord): S;
}

/** The end of a step after which a role waits: the new timer takes the place of all earlier ones. */
export function waiting<S extends { readonly timer: number }>(
  of: Timer['of'],
  state: S,
  effects: readonly Effect[],
  delay: number,
): Step<S> {
  const id = state.timer + 1;
  return {
    state: { ...state, timer: id },
    effects: [...effects, { type: 'timer', timer: { of, id }, delay }],
  };
}

export function sendTo(nodes: Iterable<NodeId>, message: Message): readonly Effect[] {
  return Array.from(nodes, (to) => ({ type: 'send', to, message }));
}
