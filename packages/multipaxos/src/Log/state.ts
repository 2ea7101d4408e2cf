import type { TlaSet } from '@synod/tla';
import type { Value } from '@synod/voting';

/** An opaque command: a model value, a string or a number. It corresponds to a value in Voting.tla. */
export type Command = Value;

/** The constants of Log. */
export type Constants = {
  /** The commands that may be proposed. @spec Log!Command */
  readonly Command: TlaSet<Command>;
  /** The maximum length of the log. @spec Log!MaxLen */
  readonly MaxLen: number;
};

/** The variables of Log. */
export type State = {
  /** The decided commands, in order. @spec Log!log */
  readonly log: readonly Command[];
};

/** The names that a Log trace may use: its actions with their parameters, and its variables. */
export type LogVocabulary = {
  readonly actions: {
    readonly Next: Readonly<Record<string, never>>;
  };
  readonly variables: keyof State;
};
