import type { TlaSet } from '@synod/tla';

/**
 * A value that may be proposed: a model value, a string or a number. The tag is never set. It keeps the types of
 * different constants apart, and is optional so that a literal needs no cast.
 */
export type Value = (symbol | string | number) & { readonly '~constant'?: 'Value' };

/** The constants of Consensus. */
export type Constants = {
  /** The values that may be proposed. @spec Consensus!Value */
  readonly Value: TlaSet<Value>;
};

/** The variables of Consensus. */
export type State = {
  /** The values that have been chosen. @spec Consensus!chosen */
  readonly chosen: TlaSet<Value>;
};

/** The names that a Consensus trace may use: the actions with their parameters, and the variables. */
export type ConsensusVocabulary = {
  readonly actions: {
    readonly Next: Readonly<Record<string, never>>;
  };
  readonly variables: keyof State;
};
