// What to do about a name in a trace that the specification does not have.
import { didYouMean } from '@synod/state-space/core/internal';
import type { ExtendedSpace } from '@synod/state-space/internal';

/** A sentence to append to the error. Empty if the name is only misspelt, which the error says itself. */
export function actionRemedy(name: string, space: ExtendedSpace): string {
  const { init = 'Init', next = 'Next', events } = space.checks?.config ?? {};
  const [, called] = /^([\w!]+)\s*\(/.exec(name) ?? [];
  if (called !== undefined) return ` Write "action": "${called}", and put its arguments in "params".`;
  if (name.toLowerCase() === init.toLowerCase())
    return ' The initial state is not a step: remove this event, and put its values in "init" of the header or mapping.';
  if (name === next) return ' Name one of them, or omit "action" to allow any step.';
  if (isDefined(name, space))
    return ` ${name} is defined, but is not ${events ? 'one of the events' : `a step of ${next}`}: add it there, or log the action that uses it.`;
  if (didYouMean(name, [...space.actions.keys()]) !== '') return '';
  return ' Use one of these names, or leave out an event that the specification does not model.';
}

/** Like `actionRemedy`, for a name in `state` or `init`. */
export function variableRemedy(name: string, space: ExtendedSpace): string {
  const [, variable = '', part] = /^(\w+)[.[]["']?(\w+)/.exec(name) ?? [];
  if (space.variables.includes(variable))
    return ` To log a part of it, write "${variable}": {"${part}": ...}.`;
  if (Object.hasOwn(space.checks?.config?.constants ?? {}, name))
    return ` ${name} is a constant: put it in "constants" of the header or mapping.`;
  if (isDefined(name, space)) return ` ${name} is an operator: put it in "derived" of an event.`;
  return didYouMean(name, space.variables) === '' ? ' Use one of these names, or leave the value out.' : '';
}

function isDefined(name: string, { checks }: ExtendedSpace): boolean {
  return [...(checks?.modules.values() ?? [])].some(({ units }) =>
    units.some((unit) => unit.type === 'definition' && unit.name === name),
  );
}
