import type { TlaFunction, TlaSet } from '@synod/tla';
import type { Acceptor, BallotOrNone } from '@synod/voting';
import type { Command } from '../Log/index.js';
import type {
  Message1a,
  Message2a,
  Message2b,
  MultiPaxosVocabulary,
  Constants as PaxosConstants,
  Message1b as Promise1b,
  Slot,
  Vote,
} from '../MultiPaxos/index.js';

/** A promise from `acc`, which has compacted the slots up to `base`. */
export type Message1b = Promise1b & { readonly base: Slot | 0 };

/** A snapshot, modelled as the prefix of the log that it covers. */
export type MessageSnapshot = { readonly type: 'snapshot'; readonly log: readonly Command[] };

/** @spec ReplicatedLog!Message */
export type Message = Message1a | Message1b | Message2a | Message2b | MessageSnapshot;

/** The constants of MultiPaxos, and the no-op command. */
export type Constants = PaxosConstants & {
  /** The no-op command, which fills gaps. @spec ReplicatedLog!Noop */
  readonly Noop: Command;
};

/** The variables of ReplicatedLog. */
export type State = {
  /** The highest ballot in which each acceptor has promised or voted. @spec ReplicatedLog!maxBal */
  readonly maxBal: TlaFunction<Acceptor, BallotOrNone>;
  /** The last vote of each acceptor for each slot. @spec ReplicatedLog!accepted */
  readonly accepted: TlaFunction<Acceptor, TlaFunction<Slot, Vote>>;
  /** The commands that each acceptor has executed, in order. @spec ReplicatedLog!done */
  readonly done: TlaFunction<Acceptor, readonly Command[]>;
  /** The last slot whose votes each acceptor has compacted. @spec ReplicatedLog!base */
  readonly base: TlaFunction<Acceptor, Slot | 0>;
  /** All messages sent so far. @spec ReplicatedLog!msgs */
  readonly msgs: TlaSet<Message>;
};

/** A Boolean-valued operator. */
export type Predicate<Formals extends readonly unknown[] = []> = (
  k: Constants,
  state: State,
  ...formals: Formals
) => boolean;

/** The names that a ReplicatedLog trace may use: its actions with their parameters, and its variables. */
export type ReplicatedLogVocabulary = {
  readonly actions: MultiPaxosVocabulary['actions'] & {
    readonly Execute: { readonly a: string; readonly s: number; readonly v: string };
    readonly Snapshot: { readonly a: string; readonly s: number };
    readonly Install: { readonly a: string; readonly s: number };
  };
  readonly variables: keyof State;
};
