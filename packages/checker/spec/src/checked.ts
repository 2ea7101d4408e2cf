// Passes on what a transcription yields, and stops at the first mistake.
import { InputError } from '@synod/tla';
import { explainMistake, stateProblem } from './mistakes.js';
import { labelKey, type Step } from './specification.js';
import { watchingSteps } from './steps.js';

export function* checkedStates<S>(
  where: string,
  states: () => Iterable<S>,
  variables: readonly string[],
): Iterable<S> {
  try {
    for (const state of states()) {
      const problem = stateProblem(state, variables);
      if (problem !== undefined) throw new InputError('transcription', `${where} yields ${problem}`);
      yield state;
    }
  } catch (error) {
    throw explainMistake(error, where);
  }
}

export function* checkedSteps<S>(
  where: string,
  steps: () => Iterable<Step<S>>,
  variables: readonly string[],
): Iterable<Step<S>> {
  try {
    for (const step of steps()) {
      const { action, parameters }: Partial<Step<S>> = Object(step);
      if (typeof action !== 'string' || parameters === undefined) throw notAStep(where, step);
      const problem = stateProblem(step.state, variables);
      if (problem !== undefined)
        throw new InputError('transcription', `${labelKey(action, parameters)} yields ${problem}`);
      yield step;
    }
  } catch (error) {
    throw explainMistake(error, where);
  }
}

function notAStep(where: string, item: unknown): InputError {
  let problem = "something other than a step. Write yield* steps('Action', [parameters], states)";
  const nameAction = (action: string): boolean => {
    problem = `all steps of ${action} at once. Write "yield*" instead of "yield"`;
    return false;
  };
  if (Symbol.iterator in Object(item)) watchingSteps(nameAction, () => Array.from(item as Iterable<unknown>));
  return new InputError('transcription', `${where} yields ${problem}`);
}
