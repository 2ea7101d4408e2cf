import { EvaluationError, isOutOfMemory } from '@synod/tla';
import { FailedAssertion } from '../../values/tlc.js';
import type { Engine } from '../engine.js';
import type { Complaint, Reached } from './checks.js';
import type { Ending, PathState } from './exploration.js';

/** Something that ends a search. */
export interface Problem {
  readonly what:
    | Complaint
    | Reached
    | { readonly type: 'deadlock' }
    | { readonly type: 'error'; readonly error: EvaluationError }
    /** There are more states than were allowed; there is no memory for them. */
    | { readonly type: 'limit' }
    | { readonly type: 'memory' };
  /** The row of the last state on the path that shows it: -1 if there is none. */
  readonly row: number;
  /** The words of one more state behind that row, which may have no row of its own: CONSTRAINT leaves it out. */
  readonly state?: Int32Array | undefined;
  /** How many states had been generated since {@link Expander.expand} was called. */
  readonly generated: number;
}

/**
 * An error that an engine has thrown.
 *
 * @throws it, if it is neither a mistake of the specification nor a lack of memory
 */
export function failure(thrown: unknown, where: Omit<Problem, 'what'>): Problem {
  if (isOutOfMemory(thrown)) return { ...where, what: { type: 'memory' } };
  if (thrown instanceof EvaluationError) return { ...where, what: { type: 'error', error: thrown } };
  if (!(thrown instanceof RangeError)) throw thrown;
  const error = new EvaluationError('the recursion is too deep to be evaluated', {}, { cause: thrown });
  return { ...where, what: { type: 'error', error } };
}

/** How it ends before there is any state: with an ASSUME that is FALSE, or that cannot be evaluated. */
export function falseAssumption(engine: Engine): Ending | undefined {
  for (const { name, holds } of engine.assumptions ?? []) {
    try {
      if (!holds()) return { type: 'assumption', name };
    } catch (thrown) {
      const ending = endingOf(engine, failure(thrown, { row: -1, generated: 0 }), []);
      return ending.type === 'error' ? { ...ending, assumption: name } : ending;
    }
  }
  return undefined;
}

/** @param before the states on the way to the problem's row */
export function endingOf(engine: Engine, { what, state }: Problem, before: readonly PathState[]): Ending {
  if (what.type === 'limit' || what.type === 'memory') return { type: what.type };
  const path = state === undefined ? before : [...before, engine.decode(state, 0)];
  if (what.type !== 'error') return { ...what, path };
  const { error } = what;
  return { ...what, path, ...(error instanceof FailedAssertion ? { assertion: error.assertion } : {}) };
}
