import type { PurePredicate } from '@synod/spec';
import type { TlaValue } from '@synod/tla';

/**
 * One way in which an evaluation can read a state: an entire variable, a function entry (`votes[a1]`), a membership
 * test (`<<0, v1>> \in votes[a1]`), or the truth value of an operator (`SafeAt(1, v1)`).
 */
export interface StateRead {
  /** For each state, the ID of the variable's value. If the read evaluates an operator on the whole state, it is the state's own ID. */
  readonly values: Int32Array;
  /** The number of distinct IDs in `values`. */
  readonly valueCount: number;
  /** For each value ID, the ID of the read's result, or -1 if it has not been computed yet. */
  readonly results: Int32Array;
  /** Computes and stores a missing result. Not optional, because reads are faster if all have the same object shape. */
  readonly compute: ((state: number) => number) | undefined;
  /** The number of distinct results. */
  readonly resultCount: number;
  /** A coarser read whose result determines this one's. */
  readonly impliedBy: StateRead | undefined;
  /** The ID of the last evaluation that performed this read. */
  lastEvaluation: number;
}

/** A part of a state: a variable, or one entry of a function-valued variable. */
export interface Component {
  readonly fullRead: StateRead;
  /** Whether the component is a set in every state. */
  readonly isSet: boolean;
  /** The read for a membership test. It may fall back to reading the entire set. */
  membershipRead(element: TlaValue): StateRead;
  /**
   * The read that selects the elements that may satisfy a predicate, or undefined if no state has such an element. The
   * predicate returns undefined for an element that it cannot decide.
   *
   * @param existenceOnly whether only the existence of such an element matters
   */
  predicateRead(
    condition: (element: TlaValue) => boolean | undefined,
    existenceOnly: boolean,
  ): StateRead | undefined;
  /** The read that evaluates a Boolean operator on this component, or undefined if the application cannot be cached. */
  operatorRead(operator: PurePredicate, constants: unknown, args: readonly unknown[]): StateRead | undefined;
}

/** A variable and the reads that are possible on it. */
export interface Variable extends Component {
  /** Whether the variable is a function with the same domain in every state. */
  readonly isFunction: boolean;
  /** The entry for the domain element at this index. */
  entryAt(index: number): Component;
  /** The variable's value in a state. */
  value(state: number): TlaValue;
}

/** Thrown if an operator performs different reads after getting the same results, so it depends on more than the state. */
export class NondeterministicOperatorError extends Error {}
