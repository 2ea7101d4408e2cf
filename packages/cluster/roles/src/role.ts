import type { Message, Message1a, Message1b, Message2a, Message2b, NodeId } from './message.js';

/**
 * An action of Paxos.tla that a role (proposer, acceptor or learner) takes: its name, its parameters as Paxos.tla names
 * them, and the message that it sends.
 * All other state changes follow from the message: see `refinement.ts`.
 */
export type Action =
  | ActionOf<'Phase1a', { readonly b: number }, Message1a>
  | ActionOf<'Phase1b', { readonly a: NodeId }, Message1b>
  | ActionOf<'Phase2a', { readonly b: number; readonly v: string }, Message2a>
  | ActionOf<'Phase2b', { readonly a: NodeId }, Message2b>;

type ActionOf<Name, Params, Sent> = {
  readonly action: Name;
  readonly params: Params;
  readonly sent: Sent;
};

/** State that must survive a crash. The host appends records to the node's write-ahead log (WAL), in order. */
export type LedgerRecord =
  /** The acceptor has promised not to vote in a lower ballot. */
  | { readonly type: 'promise'; readonly bal: number }
  /** The acceptor has voted, which also counts as a promise. */
  | { readonly type: 'vote'; readonly bal: number; readonly val: string }
  /** The proposer has started this ballot and may have proposed a value in it, so it must never reuse the ballot. */
  | { readonly type: 'ballot'; readonly bal: number };

/**
 * A timer that a role has requested. Timers are never cancelled: the role ignores all but the latest. Timer IDs start
 * over after a restart, so the host must drop all timers set before the restart.
 */
export interface Timer {
  readonly of: 'proposer' | 'learner';
  readonly id: number;
}

/**
 * An effect that the host must carry out. Effects run in order, even across steps, and **each waits until all earlier
 * `persist` effects are durable**. A node therefore never sends a message that depends on state it could lose in a
 * crash.
 */
export type Effect =
  /** Append this record to the WAL and make it durable. */
  | { readonly type: 'persist'; readonly record: LedgerRecord }
  /** Record this action of Paxos.tla in the trace. A step has at most one. */
  | ({ readonly type: 'action' } & Action)
  | { readonly type: 'send'; readonly to: NodeId; readonly message: Message }
  /** Deliver a `timeout` input with this timer after `delay` milliseconds. */
  | { readonly type: 'timer'; readonly timer: Timer; readonly delay: number }
  /** The learner has learned that this value is chosen. Emitted at most once between restarts. */
  | { readonly type: 'learned'; readonly bal: number; readonly val: string }
  /** The result of a learner's query: no value was chosen in a ballot below `bal`. */
  | { readonly type: 'undecided'; readonly bal: number }
  /** The proposer has no ballot left that a quorum would promise, so it cannot get a value chosen. */
  | { readonly type: 'exhausted' };

/** An input to a role. `chance` is a random number in [0, 1), drawn by the host. */
export type Input =
  | {
      readonly type: 'message';
      readonly from: NodeId;
      readonly message: Message;
      readonly chance: number;
    }
  | { readonly type: 'timeout'; readonly timer: Timer; readonly chance: number }
  /** A client proposes this value. A learner starts waiting for the chosen value. */
  | { readonly type: 'propose'; readonly value: string; readonly chance: number }
  /** A client queries a learner for the chosen value. */
  | { readonly type: 'query'; readonly chance: number }
  /** The learner on the proposer's node has learned the chosen value. */
  | { readonly type: 'decided'; readonly val: string; readonly chance: number };

/** The result of an input. */
export interface Step<S> {
  readonly state: S;
  readonly effects: readonly Effect[];
}

/** A pure state machine: it uses no clock, randomness or I/O. */
export interface Role<S> {
  readonly initial: S;
  step(state: S, input: Input): Step<S>;
  /** Replays one WAL record after a restart: `records.reduce(restore, initial)`. */
  restore(state: S, record: LedgerRecord): S;
}

/** Ends a step by setting a timer, which supersedes all earlier ones. */
export function withTimer<S extends { readonly timer: number }>(
  role: Timer['of'],
  state: S,
  effects: readonly Effect[],
  delay: number,
): Step<S> {
  const id = state.timer + 1;
  return {
    state: { ...state, timer: id },
    effects: [...effects, { type: 'timer', timer: { of: role, id }, delay }],
  };
}

export function sendTo(nodes: Iterable<NodeId>, message: Message): readonly Effect[] {
  return Array.from(nodes, (to) => ({ type: 'send', to, message }));
}
