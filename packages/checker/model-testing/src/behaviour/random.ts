import type { SpaceStep, StateSpace } from '@synod/state-space/internal';
import type { SpaceBehaviour } from './behaviour.js';
import { enabledSteps } from './enabled.js';

/**
 * Generates a random behaviour. In each state it picks an action first and then one of that action's transitions, so an
 * action with few parameter values is picked as often as one with many.
 *
 * @param length the number of steps; the behaviour is shorter if it reaches a state with no enabled action
 * @param randomBelow returns a random integer in `[0, bound)`
 * @throws InputError `limit` if an enabled action draws a value from a set that cannot be enumerated
 */
export function randomBehaviour(
  space: StateSpace,
  length: number,
  randomBelow: (bound: number) => number,
): SpaceBehaviour {
  const start = space.initial[randomBelow(space.initial.length)] as number;
  const steps: SpaceStep[] = [];
  let state = start;
  while (steps.length < length) {
    const actions = new Map<string, SpaceStep[]>();
    for (const step of enabledSteps(space, state)) {
      const group = actions.get(step.label.action);
      if (group === undefined) actions.set(step.label.action, [step]);
      else group.push(step);
    }
    if (actions.size === 0) break;
    const enabled = [...actions.values()][randomBelow(actions.size)] as readonly SpaceStep[];
    const step = enabled[randomBelow(enabled.length)] as SpaceStep;
    steps.push(step);
    state = step.to;
  }
  return { start, steps };
}
