import { EvaluationError } from '@synod/tla';
import { isOutOfMemory } from '@synod/tla/internal';
import { FailedAssertion } from '../builtins/tlc.js';
import type { Engine } from '../engine.js';
import type { CheckViolation, GoalReached } from './checks.js';
import type { MemoryLimit } from './memory.js';
import type { Ending, PathState } from './types.js';

/** A reason to stop a search before it is complete. */
export interface SearchFailure {
  readonly reason:
    | CheckViolation
    | GoalReached
    | { readonly type: 'deadlock' }
    | { readonly type: 'error'; readonly error: EvaluationError }
    /** The state limit or the memory limit was reached. */
    | { readonly type: 'limit' }
    | { readonly type: 'memory'; readonly limit: MemoryLimit };
  /** The seen-set index of the counterexample's last stored state, or -1 if there is none. */
  readonly row: number;
  /** The encoded successor of the state at `row` that ends the counterexample, if any. It is not in the seen set if CONSTRAINT excludes it. */
  readonly state?: Int32Array | undefined;
  /** The number of states generated since {@link Expander.expand} was called. */
  readonly generated: number;
}

export function outOfMemory(limit: MemoryLimit): SearchFailure {
  return { reason: { type: 'memory', limit }, row: -1, generated: 0 };
}

/**
 * Converts an exception from an engine to a failure.
 *
 * @throws the exception itself, unless it is an evaluation error, a stack overflow or an allocation failure
 */
export function failureFromError(thrown: unknown, position: Omit<SearchFailure, 'reason'>): SearchFailure {
  if (isOutOfMemory(thrown))
    return { ...position, reason: { type: 'memory', limit: { kind: 'allocation' } } };
  if (thrown instanceof EvaluationError) return { ...position, reason: { type: 'error', error: thrown } };
  if (!(thrown instanceof RangeError)) throw thrown;
  const error = new EvaluationError('the recursion is too deep to evaluate', {}, { cause: thrown });
  return { ...position, reason: { type: 'error', error } };
}

/** Returns the search outcome if an ASSUME is FALSE or cannot be evaluated, and undefined if all of them hold. */
export function checkAssumptions(engine: Engine): Ending | undefined {
  for (const { name, holds } of engine.assumptions ?? []) {
    try {
      if (!holds()) return { type: 'assumption', name };
    } catch (thrown) {
      const ending = outcomeOf(engine, failureFromError(thrown, { row: -1, generated: 0 }), []);
      return ending.type === 'error' ? { ...ending, assumption: name } : ending;
    }
  }
  return undefined;
}

/** @param prefix the states on the path to the last stored state of the counterexample */
export function outcomeOf(
  engine: Engine,
  { reason, state }: SearchFailure,
  prefix: readonly PathState[],
): Ending {
  if (reason.type === 'limit' || reason.type === 'memory') return { type: reason.type };
  const path = state === undefined ? prefix : [...prefix, engine.decode(state, 0)];
  if (reason.type !== 'error') return { ...reason, path };
  const { error } = reason;
  return { ...reason, path, ...(error instanceof FailedAssertion ? { assertion: error.assertion } : {}) };
}
