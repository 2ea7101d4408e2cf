// The option `hiddenVariables`: the variables of a specification that the program lacks.
import type { StateSpace } from '@synod/state-space/internal';
import { key } from '@synod/tla';
import { didYouMean, rejectOptions } from '@synod/tla/internal';

/** @throws InputError `options` if a name is not a variable */
export function assertVariables(hidden: readonly string[], { variables }: StateSpace): void {
  const unknown = hidden.find((name) => !variables.includes(name));
  if (unknown === undefined) return;
  rejectOptions(
    `cannot hide "${unknown}": the specification has no such variable${didYouMean(unknown, variables)}. Its variables are ${variables.join(', ')}`,
  );
}

/** The same states, with only the variables that a strict test requires. */
export function withoutHidden(space: StateSpace, hidden: readonly string[]): StateSpace {
  if (hidden.length === 0) return space;
  const isShown = space.variables.map((name) => !hidden.includes(name));
  return {
    ...space,
    variables: space.variables.filter((_, i) => isShown[i]),
    values: (state) => space.values(state).filter((_, i) => isShown[i]),
  };
}

/** The initial states that differ from one only in hidden variables, starting with it. A program may choose any of them. */
export function initialStatesLike(
  space: StateSpace,
  hidden: readonly string[],
  start: number,
): readonly number[] {
  if (hidden.length === 0) return [start];
  const visible = withoutHidden(space, hidden);
  const wanted = key(visible.values(start));
  return [
    start,
    ...space.initial.filter((state) => state !== start && key(visible.values(state)) === wanted),
  ];
}

/** Suggests the option, unless it already names all the variables that were never reported. */
export function hidingAdvice(
  { variables }: StateSpace,
  hidden: readonly string[],
  reported: ReadonlySet<string>,
): string {
  const names = variables.filter((name) => hidden.includes(name) || !reported.has(name));
  if (names.every((name) => hidden.includes(name))) return '';
  const list = names.map((name) => `'${name}'`).join(', ');
  return `. If the program has no such variable, pass hiddenVariables: [${list}], or --hidden-variables ${names.join()} to synod drive`;
}
