import type { TlaFunction, TlaSet } from '@synod/tla';
import type { Acceptor, Ballot, BallotOrNone, Value, Constants as VotingConstants } from '@synod/voting';

/** The type of the constant None. */
export type None = (symbol | string | number) & { readonly '~constant'?: 'None' };

/** Prepare: requests a promise for ballot `bal`. */
export type Message1a = { readonly type: '1a'; readonly bal: Ballot };

/** Promise: `acc` reports its last vote, `mval` in ballot `mbal` (None and -1 if it has not voted). */
export type Message1b = {
  readonly type: '1b';
  readonly acc: Acceptor;
  readonly bal: Ballot;
  readonly mbal: BallotOrNone;
  readonly mval: Value | None;
};

/** Accept: proposes `val` in ballot `bal`. */
export type Message2a = { readonly type: '2a'; readonly bal: Ballot; readonly val: Value };

/** Accepted: `acc` voted for `val` in ballot `bal`. */
export type Message2b = {
  readonly type: '2b';
  readonly acc: Acceptor;
  readonly bal: Ballot;
  readonly val: Value;
};

/** A message of any of the four phases. @spec Paxos!Message */
export type Message = Message1a | Message1b | Message2a | Message2b;

/** The constants of Paxos. */
export type Constants = VotingConstants & {
  /** The placeholder value of an acceptor that has not voted. @spec Paxos!None */
  readonly None: None;
};

/** The variables of Paxos. */
export type State = {
  /** The highest ballot in which each acceptor has promised or voted. @spec Paxos!maxBal */
  readonly maxBal: TlaFunction<Acceptor, BallotOrNone>;
  /** The ballot of each acceptor's last vote, or -1. @spec Paxos!maxVBal */
  readonly maxVBal: TlaFunction<Acceptor, BallotOrNone>;
  /** The value of each acceptor's last vote, or None. @spec Paxos!maxVal */
  readonly maxVal: TlaFunction<Acceptor, Value | None>;
  /** All messages sent so far. @spec Paxos!msgs */
  readonly msgs: TlaSet<Message>;
};

/** The names that a Paxos trace may use: the actions with their parameters, and the variables. */
export type PaxosVocabulary = {
  readonly actions: {
    readonly Phase1a: { readonly b: number };
    readonly Phase1b: { readonly a: string };
    readonly Phase2a: { readonly b: number; readonly v: string };
    readonly Phase2b: { readonly a: string };
  };
  readonly variables: keyof State;
};
