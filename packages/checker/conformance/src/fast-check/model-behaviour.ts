import type { Json } from '@synod/tla';
import * as fc from 'fast-check';
import { behaviourOf } from '../behaviour/behaviour-of.js';
import { paramsJson, stateJson } from '../behaviour/behaviour-trace.js';
import { endOf, type SpaceBehaviour } from '../behaviour/reached.js';
import type { ActionName, AnyVocabulary, Observed, Vocabulary } from '../model/model-vocabulary.js';
import { anyStep } from '../trace/matcher.js';
import type { SpaceStep, StateSpace } from '../trace/space.js';

/** A behaviour of a specification as plain values: the JSON of traces (docs/trace-format.md). */
export interface ModelBehaviour<V extends Vocabulary = AnyVocabulary> {
  /** All variables in the initial state. */
  readonly initial: Required<Observed<V>>;
  readonly steps: readonly ModelStep<V>[];
  /** The same by the numbers of its space. Not enumerable: it is neither compared nor printed. */
  readonly behaviour: SpaceBehaviour;
}

/** A step, by its action: what it is called with, and all variables after it. */
export type ModelStep<V extends Vocabulary = AnyVocabulary> = {
  [A in ActionName<V>]: {
    readonly action: A;
    readonly params: V['actions'][A];
    readonly state: Required<Observed<V>>;
  };
}[ActionName<V>];

/** The space that the numbers of each are of. */
const spaces = new WeakMap<object, StateSpace>();

/** Whether its numbers are those of a space. */
function isOf(space: StateSpace, value: object): value is ModelBehaviour {
  return spaces.get(value) === space;
}

/**
 * The behaviour as plain values. fast-check prints it as its labels, `Phase1a(0), Phase1b(a1)`. Where the names of an
 * action's parameters are not known, they are a list.
 */
export function modelBehaviour<V extends Vocabulary>(
  space: StateSpace,
  behaviour: SpaceBehaviour,
): ModelBehaviour<V> {
  const value = {
    initial: stateJson(space, behaviour.start),
    steps: behaviour.steps.map((step) => stepJson(space, step)),
  };
  spaces.set(value, space);
  Object.defineProperties(value, {
    behaviour: { value: behaviour },
    [fc.toStringMethod]: { value: () => behaviourText(behaviour) },
  });
  return value as unknown as ModelBehaviour<V>;
}

/** The labels of a behaviour in one line. */
function behaviourText({ steps }: SpaceBehaviour): string {
  return steps.length === 0 ? 'no step' : steps.map(({ label }) => label.key).join(', ');
}

/** A step as it is in {@link ModelBehaviour.steps}. */
function stepJson(space: StateSpace, { label, to }: SpaceStep): Json {
  return { action: label.action, params: paramsJson(space, label), state: stateJson(space, to) };
}

/**
 * The behaviour of a space that somebody has written down: its labels (`['Phase1a(0)', 'Phase1b(a1)']`), or the plain
 * values that the arbitrary gives, read from JSON or not. Undefined: the space has no such behaviour.
 */
export function follow(space: StateSpace, written: unknown): SpaceBehaviour | undefined {
  if (isList(written)) {
    return written.every((label) => typeof label === 'string') ? behaviourOf(space, written) : undefined;
  }
  if (typeof written !== 'object' || written === null) return undefined;
  if (isOf(space, written)) return written.behaviour;
  const { initial, steps } = written as { readonly initial?: unknown; readonly steps?: unknown };
  return isList(steps) ? followValues(space, initial, steps) : undefined;
}

/** All of each state is said: there is at most one way. */
function followValues(
  space: StateSpace,
  initial: unknown,
  written: readonly unknown[],
): SpaceBehaviour | undefined {
  const start = space.initial.find(sameAs(initial, (state) => stateJson(space, state)));
  if (start === undefined) return undefined;
  const steps: SpaceStep[] = [];
  for (const values of written) {
    const isIt = sameAs(values, (step: SpaceStep) => stepJson(space, step));
    const step = Array.from(space.steps(endOf({ start, steps }), anyStep)).find(isIt);
    if (step === undefined) return undefined;
    steps.push(step);
  }
  return { start, steps };
}

function sameAs<T>(written: unknown, json: (value: T) => Json): (value: T) => boolean {
  const text = canonical(written);
  return (value) => canonical(json(value)) === text;
}

/** JSON with the fields of each object in one order. */
function canonical(json: unknown): string | undefined {
  return JSON.stringify(json, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !isList(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1)))
      : value,
  );
}

/** `Array.isArray` gives `any[]` for what is unknown. */
function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}
