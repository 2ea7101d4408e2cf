// The option `hiddenVariables`: the variables of a specification, and the parts of them, that the program lacks.
import { entriesOf, omittedParts, type StateSpace } from '@synod/state-space/internal';
import { key, TlaSet, type TlaValue } from '@synod/tla';
import { didYouMean, rejectOptions } from '@synod/tla/internal';
import type { Check } from '@synod/trace-validation/internal';

/** A variable and the keys within it: `node[n1].log` is `['node', 'n1', 'log']`. In a hidden path, `*` is any key. */
export type Path = readonly string[];

function parsePath(text: string): Path {
  const keys = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|./gs)) {
    if (token === ']') depth -= 1;
    if (depth === 0 && (token === '.' || token === '[')) keys.push('');
    else if (depth !== 0 || token !== ']') keys.push(keys.pop() + token);
    if (token === '[') depth += 1;
  }
  return keys.map(unquoted);
}

const unquoted = (text: string): string => text.replace(/^"(.*)"$/s, '$1');

/** @throws InputError `options` if a path does not start with a variable */
export function readHidden(hidden: readonly string[], { variables }: StateSpace): readonly Path[] {
  const paths = hidden.map(parsePath);
  for (const [name = ''] of paths) {
    if (!variables.includes(name))
      rejectOptions(
        `cannot hide "${name}": the specification has no such variable${didYouMean(name, variables)}. Its variables are ${variables.join(', ')}`,
      );
  }
  return paths;
}

/** The hidden paths that go through a key, each without it. An empty one hides all that the key has. */
function inside(hidden: readonly Path[], name: string): readonly Path[] {
  return hidden.filter(([first = name]) => first === name || first === '*').map((path) => path.slice(1));
}

const hidesAll = (hidden: readonly Path[]): boolean => hidden.some(({ length }) => length === 0);

/** The paths and values of what is not hidden in a value. */
function shownParts(value: TlaValue, hidden: readonly Path[]): readonly string[] {
  if (hidesAll(hidden)) return [];
  if (hidden.length === 0 || typeof value !== 'object' || value instanceof TlaSet) return [key(value)];
  const { domain, values } = entriesOf(value);
  if (domain.length === 0) return [key(value)];
  return domain
    .map((argument) => unquoted(key(argument)))
    .flatMap((name, i) =>
      shownParts(values[i] as TlaValue, inside(hidden, name)).map((part) => `${name} ${part}`),
    );
}

/** The paths of the variables, and of the parts of their values, that a matching observation must have but leaves out. */
export function omissions(
  checks: readonly Check[],
  space: StateSpace,
  state: number,
  hidden: readonly Path[],
): readonly string[] {
  return space.values(state).flatMap((value, i) => {
    const variable = space.variables[i] as string;
    const pattern = checks.find(({ name }) => name === variable)?.pattern;
    const parts =
      pattern === undefined ? [{ path: variable, value }] : omittedParts(pattern, value, variable);
    return parts
      .filter((part) => shownParts(part.value, parsePath(part.path).reduce(inside, hidden)).length > 0)
      .map(({ path }) => path);
  });
}

/** The initial states that differ from one only in what is hidden, starting with it. A program may choose any of them. */
export function initialStatesLike(
  space: StateSpace,
  hidden: readonly Path[],
  start: number,
): readonly number[] {
  if (hidden.length === 0) return [start];
  const shown = (state: number): string =>
    JSON.stringify(
      space.values(state).map((value, i) => shownParts(value, inside(hidden, space.variables[i] as string))),
    );
  const wanted = shown(start);
  return [start, ...space.initial.filter((state) => state !== start && shown(state) === wanted)];
}

/** Suggests the option, for a program that lacks these paths by design. */
export function hidingAdvice(paths: readonly string[]): string {
  const list = paths.map((path) => `'${path}'`).join(', ');
  return `. If the program has no such data, add ${list} to hiddenVariables, or to --hidden-variables of synod drive`;
}
