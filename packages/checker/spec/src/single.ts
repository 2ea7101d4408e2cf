import { EvaluationError, InputError, key, set, type TlaValue } from '@synod/tla';
import { call, type Successors } from './call.js';

/**
 * Returns the one state that `Init` or an action yields. Equal states count once.
 *
 * @param condition selects among the states of a nondeterministic action
 * @throws EvaluationError if there is no such state, or more than one
 */
export function single<S extends TlaValue>(
  states: Iterable<S>,
  condition: (state: S) => boolean = () => true,
): S {
  if (!(Symbol.iterator in Object(states)))
    throw new InputError('options', '"states" for single must come from Init or an action: single(Init(k)).');
  if (typeof condition !== 'function')
    throw new InputError('options', '"condition" for single must be a function.');
  const all = set(states);
  if (all.size === 0) {
    const reason = (states as Successors<S>)[call]?.whyDisabled() ?? 'the action is not enabled';
    throw new EvaluationError(`expected one state, but ${reason}`);
  }
  const [first, second] = all.filter(condition);
  if (first === undefined) throw new EvaluationError('expected one state, but none satisfies the condition');
  if (second === undefined) return first;
  throw new EvaluationError(
    `expected one state, but there are several; select one with a condition. Two of them:\n${key(first)}\n${key(second)}`,
  );
}
