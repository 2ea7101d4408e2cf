import type { TlaFunction, TlaSet } from '@synod/tla';
import type { Acceptor, Ballot, BallotOrNone, Quorum } from '@synod/voting';
import type { Command } from '../Log/index.js';

/** A position in the log: 1, 2, 3, … */
export type Slot = number & { readonly '~constant'?: 'Slot' };

/** The type of the constant None. */
export type None = (symbol | string | number) & { readonly '~constant'?: 'None' };

/** An acceptor's last vote for a slot: a command in a ballot, or None and -1. @spec MultiPaxos!Vote */
export type Vote = { readonly bal: Ballot; readonly val: Command } | { readonly bal: -1; readonly val: None };

/** Prepare: requests a promise for ballot `bal`, for all slots. */
export type Message1a = { readonly type: '1a'; readonly bal: Ballot };

/** Promise: `acc` reports its last vote in each slot. */
export type Message1b = {
  readonly type: '1b';
  readonly acc: Acceptor;
  readonly bal: Ballot;
  readonly votes: TlaFunction<Slot, Vote>;
};

/** Accept: proposes `val` for `slot` in ballot `bal`. */
export type Message2a = {
  readonly type: '2a';
  readonly bal: Ballot;
  readonly slot: Slot;
  readonly val: Command;
};

/** Accepted: `acc` voted for `val` in `slot`, in ballot `bal`. */
export type Message2b = {
  readonly type: '2b';
  readonly acc: Acceptor;
  readonly bal: Ballot;
  readonly slot: Slot;
  readonly val: Command;
};

/** @spec MultiPaxos!Message */
export type Message = Message1a | Message1b | Message2a | Message2b;

/** The constants of MultiPaxos. */
export type Constants = {
  /** The commands that may be proposed. @spec MultiPaxos!Command */
  readonly Command: TlaSet<Command>;
  /** The processes that vote. @spec MultiPaxos!Acceptor */
  readonly Acceptor: TlaSet<Acceptor>;
  /** The quorums. Any two of them intersect. @spec MultiPaxos!Quorum */
  readonly Quorum: TlaSet<Quorum>;
  /** The ballot numbers. @spec MultiPaxos!Ballot */
  readonly Ballot: TlaSet<Ballot>;
  /** The log positions. @spec MultiPaxos!Slot */
  readonly Slot: TlaSet<Slot>;
  /** The placeholder command of an acceptor that has not voted. @spec MultiPaxos!None */
  readonly None: None;
};

/** The variables of MultiPaxos. */
export type State = {
  /** The highest ballot in which each acceptor has promised or voted. @spec MultiPaxos!maxBal */
  readonly maxBal: TlaFunction<Acceptor, BallotOrNone>;
  /** The last vote of each acceptor for each slot. @spec MultiPaxos!accepted */
  readonly accepted: TlaFunction<Acceptor, TlaFunction<Slot, Vote>>;
  /** All messages sent so far. @spec MultiPaxos!msgs */
  readonly msgs: TlaSet<Message>;
};

/** A state restricted to the sent messages, for operators that read only `msgs`. In ReplicatedLog, the messages include snapshots. */
export type Sent = { readonly msgs: TlaSet<Message | { readonly type: 'snapshot' }> };

/** A state restricted to the variables that the refinement mapping to Voting reads. */
export type Voted = Sent & Pick<State, 'maxBal'>;

/** A Boolean-valued operator. */
export type Predicate<S = State, Formals extends readonly unknown[] = []> = (
  k: Constants,
  state: S,
  ...formals: Formals
) => boolean;

/** The names that a MultiPaxos trace may use: its actions with their parameters, and its variables. */
export type MultiPaxosVocabulary = {
  readonly actions: {
    readonly Phase1a: { readonly b: number };
    readonly Phase1b: { readonly a: string; readonly b: number };
    readonly Phase2a: { readonly b: number; readonly s: number; readonly v: string };
    readonly Phase2b: { readonly a: string; readonly b: number; readonly s: number; readonly v: string };
  };
  readonly variables: keyof State;
};
