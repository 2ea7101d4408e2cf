import type { TlaValue } from '@synod/tla';
import { matches, type Pattern } from './pattern.js';
import { memberOf } from './renewal.js';
import type { StateSpace } from './state-space.js';

/** Whether the variable with an index matches a pattern in a state. */
export type VariableMatcher = (state: number, variable: number, pattern: Pattern) => boolean;

/** By `StateSpace.values`, so that a copy of a space with other state IDs does not inherit one. */
const matchers = new WeakMap<StateSpace['values'], VariableMatcher>();

/** Gives a space a faster way to compare a variable than decoding the state. */
export function setVariableMatcher(space: StateSpace, matcher: VariableMatcher): void {
  matchers.set(memberOf(space, 'values'), matcher);
}

export function variableMatcherOf(space: StateSpace): VariableMatcher {
  return (
    matchers.get(memberOf(space, 'values')) ??
    ((state, variable, pattern) => matches(pattern, space.values(state)[variable] as TlaValue))
  );
}
