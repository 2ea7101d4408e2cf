import type { Truth } from '@synod/spec';
import type { TlaValue } from '@synod/tla';

/**
 * Something that can be asked of the value that a variable has: all of it, `votes[a1]`, `<<0, v1>> \in votes[a1]`; or of
 * a state, what an operator is in it: `SafeAt(1, v1)`.
 */
export interface Question {
  /** For each state, the number of the variable's value, or of the state itself. */
  readonly values: Int32Array;
  /** How many such numbers there are. */
  readonly kinds: number;
  /** For each such number, the number of the answer, or -1 as long as it is not known. */
  readonly answers: Int32Array;
  /** Finds out the answer in a state for which it is not known, and notes it. */
  readonly settle?: (state: number) => number;
  /** How many answers there are: their numbers are below this. */
  readonly count: number;
  /** The question whose answer answers this one too. */
  readonly within: Question | undefined;
  /** When it was asked last. */
  asked: number;
}

/** The value of a variable, or of a function at an argument. */
export interface Place {
  readonly whole: Question;
  /** Whether it is a set in every state. */
  readonly isSet: boolean;
  /** The question whether it has an element, which may be as much as all of it. */
  has(element: TlaValue): Question;
  /**
   * The question which elements it has that a condition may be TRUE of; nothing if there are none in any state. The
   * condition is undefined where that is not known.
   *
   * @param isAny whether it is enough to know if there is one
   */
  where(condition: (element: TlaValue) => boolean | undefined, isAny: boolean): Question | undefined;
  /** The question whether an operator is TRUE for its value; nothing if that cannot be asked for many states at once. */
  is(operator: Truth, k: unknown, formals: readonly unknown[]): Question | undefined;
}

/** A variable, and what can be asked of it. */
export interface Variable extends Place {
  /** Whether it is a function in every state, and on the same arguments. */
  readonly isFunction: boolean;
  /** The place that the argument at this index of the domain has. */
  at(index: number): Place;
  /** Its value in a state. */
  value(state: number): TlaValue;
}

/**
 * Thrown if a function asks different questions after the same answers: it depends on more than the states.
 */
export class Fickle extends Error {}
