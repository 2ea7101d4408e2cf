import type { TlaValue } from '@synod/tla';
import { matches, type Pattern } from '../pattern/pattern.js';
import type { EventKind } from '../search/bind.js';
import type { SpaceStep, StateSpace, StepQuestion } from '../space/state-space.js';
import type { Validation } from '../validate.js';
import { firstOf, type TypeMismatch, typeMismatch } from './type-mismatch.js';

/** The maximum number of transitions whose types are compared with an event. */
const maxTypedSteps = 200;

function* sampleSteps(
  space: StateSpace,
  states: readonly number[],
  query: StepQuestion,
): Iterable<SpaceStep> {
  let count = 0;
  for (const state of states) {
    for (const step of space.steps(state, { ...query, after: undefined, some: true })) {
      if (++count > maxTypedSteps) return;
      yield step;
    }
  }
}

/** A logged parameter that matches none of the values that it can take, because it has another type. */
export function mistypedParameter(
  space: StateSpace,
  states: readonly number[],
  { question }: EventKind,
): TypeMismatch | undefined {
  if (question?.action === undefined) return undefined;
  const { action, parameters } = question;
  const actionQuery: StepQuestion = { action, parameters: [] };
  const labels = Array.from(sampleSteps(space, states, actionQuery), ({ label }) => label);
  return firstOf(parameters.entries(), ([index, pattern]) => {
    if (pattern === undefined) return undefined;
    const values = [
      ...labels.flatMap((label) => label.parameters.slice(index, index + 1)),
      ...rangeOf(space, action, index),
    ];
    return mistyped(pattern, values, space.actions.get(action)?.formals?.[index] ?? `parameter ${index + 1}`);
  });
}

/** The values that a parameter of an action is known to take. */
export function rangeOf(space: StateSpace, action: string, parameter: number): readonly TlaValue[] {
  return (
    space.range?.(action, parameter) ??
    Array.from(space.parameters({ action, parameters: [] }), (all) => all[parameter] as TlaValue)
  );
}

/** A logged value whose type differs from the one that the specification has after the event's step. */
export function mistypedState(
  space: StateSpace,
  states: readonly number[],
  { question, steps, checks }: EventKind,
): TypeMismatch | undefined {
  const targets = Array.from(sampleSteps(space, states, steps), ({ to }) => to);
  const candidates = question === undefined ? [...states.slice(0, maxTypedSteps), ...targets] : targets;
  return firstOf(checks, ({ name, pattern, read }) => mistyped(pattern, candidates.map(read), name));
}

/** A value in the header's `init` whose type differs from the one in the initial states. */
export function mistypedInit({
  trace,
  space,
}: Pick<Validation, 'trace' | 'space'>): TypeMismatch | undefined {
  return firstOf(trace.header.init, ([name, pattern]) => {
    const index = space.variables.indexOf(name);
    const values = space.initial.map((state) => space.values(state)[index] as TlaValue);
    return mistyped(pattern, values, name);
  });
}

/** A variable or parameter may have values of several types, so a pattern that matches one of them is not mistyped. */
function mistyped(pattern: Pattern, values: readonly TlaValue[], name: string): TypeMismatch | undefined {
  if (values.some((value) => matches(pattern, value))) return undefined;
  return firstOf(values.slice(0, maxTypedSteps), (value) => typeMismatch(pattern, value, name));
}
