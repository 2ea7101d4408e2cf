import type { Label } from '@synod/spec';
import { type TlaValue, toJson } from '@synod/tla';
import { anyStep } from '../trace/matcher.js';
import { wholePattern } from '../trace/pattern.js';
import type { SpaceStep, StateSpace, StepQuestion } from '../trace/space.js';
import { advance, type Reached, type SpaceBehaviour, wayTo } from './reached.js';

/**
 * A behaviour whose steps have these labels.
 *
 * @param labels as they are written: `Phase2a(0, v1)`
 * @returns undefined if no behaviour has them
 */
export function behaviourOf(space: StateSpace, labels: readonly string[]): SpaceBehaviour | undefined {
  return through(space.initial, labels, (state, label) =>
    Array.from(space.steps(state, anyStep)).filter((step) => step.label.key === label),
  );
}

/** The same for labels of the space, from one initial state. */
export function behaviourFrom(
  space: StateSpace,
  start: number,
  labels: readonly Label[],
): SpaceBehaviour | undefined {
  return through([start], labels, stepsOf(space));
}

function through<L>(
  starts: readonly number[],
  labels: readonly L[],
  stepsFrom: (state: number, label: L) => readonly SpaceStep[],
): SpaceBehaviour | undefined {
  let reached: readonly Reached[] = starts.map((state) => ({ state }));
  for (const label of labels) reached = advance(reached, (state) => stepsFrom(state, label));
  const [end] = reached;
  return end && wayTo(end);
}

/** The steps with a label from each state of a space. */
export type StepsOf = (state: number, label: Label) => readonly SpaceStep[];

const known = new WeakMap<StateSpace, StepsOf>();

/** Finds the steps with one label. Each label is made a question once, which spaces answer faster when it comes again. */
export function stepsOf(space: StateSpace): StepsOf {
  const found = known.get(space) ?? makeStepsOf(space);
  known.set(space, found);
  return found;
}

function makeStepsOf(space: StateSpace): StepsOf {
  const questions = new Map<string, StepQuestion>();
  return (state, label) => {
    let question = questions.get(label.key);
    if (question === undefined) {
      const { action } = label;
      question = { action, parameters: label.parameters.map(whole) };
      questions.set(label.key, question);
    }
    // A pattern takes a string for the model value of that name; a label does not.
    return Array.from(space.steps(state, question)).filter((step) => step.label.key === label.key);
  };
}

function whole(value: TlaValue): ReturnType<typeof wholePattern> {
  return wholePattern(value, toJson(value));
}

/**
 * A behaviour by chance. In each state the action is chosen first and then one of its steps, so that an action with few
 * parameters comes as often as one with many.
 *
 * @param length how many steps it has; fewer if none is possible any more
 * @param next a whole number from 0 up to the bound, the bound excluded
 */
export function randomBehaviour(
  space: StateSpace,
  length: number,
  next: (bound: number) => number,
): SpaceBehaviour {
  const start = space.initial[next(space.initial.length)] as number;
  const steps: SpaceStep[] = [];
  let state = start;
  while (steps.length < length) {
    const actions = new Map<string, SpaceStep[]>();
    for (const step of space.steps(state, anyStep)) {
      const others = actions.get(step.label.action);
      if (others === undefined) actions.set(step.label.action, [step]);
      else others.push(step);
    }
    if (actions.size === 0) break;
    const possible = [...actions.values()][next(actions.size)] as readonly SpaceStep[];
    const step = possible[next(possible.length)] as SpaceStep;
    steps.push(step);
    state = step.to;
  }
  return { start, steps };
}
