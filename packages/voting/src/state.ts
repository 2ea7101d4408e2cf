import type { Value } from '@synod/consensus';
import type { TlaFunction, TlaSet } from '@synod/tla';

/** A process that votes. */
export type Acceptor = (symbol | string | number) & { readonly '~constant'?: 'Acceptor' };

/** A ballot number: 0, 1, 2, … */
export type Ballot = number & { readonly '~constant'?: 'Ballot' };

/** A ballot, or -1 for "none yet", which is below all ballots. */
export type BallotOrNone = Ballot | -1;

/** A set of acceptors whose votes suffice to choose a value. */
export type Quorum = TlaSet<Acceptor>;

/** A vote: its ballot and its value. */
export type Vote = readonly [Ballot, Value];

/** The constants of Voting. */
export type Constants = {
  /** The values that may be proposed. @spec Voting!Value */
  readonly Value: TlaSet<Value>;
  /** The processes that vote. @spec Voting!Acceptor */
  readonly Acceptor: TlaSet<Acceptor>;
  /** The quorums. Any two of them intersect. @spec Voting!Quorum */
  readonly Quorum: TlaSet<Quorum>;
  /** The ballot numbers. @spec Voting!Ballot */
  readonly Ballot: TlaSet<Ballot>;
};

/** A Boolean-valued operator of Voting. */
export type Predicate<Formals extends readonly unknown[] = []> = (
  k: Constants,
  s: State,
  ...formals: Formals
) => boolean;

/** The variables of Voting. */
export type State = {
  /** The votes of each acceptor. @spec Voting!votes */
  readonly votes: TlaFunction<Acceptor, TlaSet<Vote>>;
  /** Each acceptor has promised not to vote in any ballot below this one. @spec Voting!maxBal */
  readonly maxBal: TlaFunction<Acceptor, BallotOrNone>;
};

/** The names that a trace of Voting may use: its actions with their parameters, and its variables. */
export type VotingVocabulary = {
  readonly actions: {
    readonly IncreaseMaxBal: { readonly a: string; readonly b: number };
    readonly VoteFor: { readonly a: string; readonly b: number; readonly v: string };
  };
  readonly variables: keyof State;
};
