import { type Config, InputError, TlaSet, type TlaValue } from '@synod/tla';

/** The names of the model values that a cfg file declares. */
export function modelValuesOf({ constants }: Config): ReadonlySet<string> {
  const names = new Set<string>();
  const visit = (value: TlaValue): void => {
    if (typeof value === 'symbol') names.add(value.description ?? '');
    else if (value instanceof TlaSet) value.elements.forEach(visit);
  };
  Object.values(constants).forEach(visit);
  return names;
}

/**
 * Rejects an error trace of a model with ALIAS, because TLC then prints other values than the variables.
 *
 * @throws InputError if the cfg file has an ALIAS
 */
export function assertNoAlias({ alias, places }: Config): void {
  if (alias === undefined) return;
  const message = `With ALIAS ${alias}, an error trace has other values than the variables': run TLC without it.`;
  throw new InputError('alias', message, places.get(alias));
}

/** Whether a model has constraints, in which case TLC counts transitions that it omits from its graph. */
export function isConstrained({ constraints, actionConstraints }: Config, printed: boolean): boolean {
  // Printed transitions come from one action constraint, which does not count.
  return constraints.length > 0 || actionConstraints.length > (printed ? 1 : 0);
}
