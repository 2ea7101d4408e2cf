import type { Engine } from '@synod/compiler';
import type { TransitionSystem } from '@synod/spec';
import { watchingSteps } from '@synod/spec/internal';
import { InputError } from '@synod/tla';

/** `Next` names most of its actions in every state, even the disabled ones. */
const maxStates = 200;

/**
 * Labels are compared by position, but traces and adapters find a parameter by its name.
 *
 * @throws InputError if `steps` gets other names than the module's
 */
export function assertParameterNames(system: TransitionSystem, { actions }: Pick<Engine, 'actions'>): void {
  const mistakes = new Set<string>();
  const watch = (action: string, _: unknown, given?: readonly string[]): boolean => {
    const [names, formals] = [
      given?.join(', '),
      actions.find(({ name }) => name === action)?.formals.join(', '),
    ];
    if (names !== undefined && formals !== undefined && names !== formals)
      mistakes.add(
        `the code names the parameters of ${action} { ${names} }, but the module names them ${formals}`,
      );
    return true;
  };
  watchingSteps(watch, () => {
    const states = Iterator.from(system.init()).take(maxStates).toArray();
    for (const state of states)
      for (const step of system.next(state)) if (states.length < maxStates) states.push(step.state);
  });
  const [first] = mistakes;
  if (first !== undefined) throw new InputError('transcription', first);
}
