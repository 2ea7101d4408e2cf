import type { DivergenceReport, ModelValidation } from '@synod/conformance/browser/internal';
import { firstMismatch } from '@synod/conformance/text/internal';
import { key, type TlaValue } from '@synod/tla';
import { elementsOf, entriesOf } from '../state/values.js';

/** Extracts a part of the state that a conjunct reads, such as `maxBal[a2]`. */
type Projection = (values: readonly TlaValue[]) => unknown;

/**
 * Finds the steps that the diverging step depends on: for each part of the state that disables it, the last step that
 * changed that part.
 *
 * @param states the states of the behaviour up to the divergence; step `i` leads from `states[i]` to `states[i + 1]`
 */
export function findCauses(
  divergence: DivergenceReport,
  space: ModelValidation['validation']['space'],
  states: readonly number[],
): ReadonlySet<number> {
  const causes = new Set<number>();
  const last = space.values(states.at(-1) as number);
  let unresolved = relevantProjections(divergence, space.variables, last).map((project) => ({
    project,
    finalValue: project(last),
  }));
  for (let step = states.length - 2; step >= 0 && unresolved.length > 0; step--) {
    if (states[step] === states[step + 1]) continue;
    const before = space.values(states[step] as number);
    const unchanged = unresolved.filter(({ project, finalValue }) => project(before) === finalValue);
    if (unchanged.length < unresolved.length) causes.add(step);
    unresolved = unchanged;
  }
  return causes;
}

/**
 * Selects the variables that appear in the false conjuncts or differ from the trace, or all variables if there are
 * none. If a function has entries for the step's arguments, only those entries are selected. If a bound variable in those
 * conjuncts holds an element of a set, such as a received message, the projection is whether the set contains it.
 */
function relevantProjections(
  divergence: DivergenceReport,
  variables: readonly string[],
  last: readonly TlaValue[],
): Projection[] {
  const { conjuncts = [], nearest } = firstMismatch(divergence)?.mismatch ?? {};
  const texts = [
    ...conjuncts.map(({ text }) => text),
    ...(nearest?.differences ?? []).map(({ path }) => path),
  ];
  const mentioned = texts
    .join(' ')
    .split(/\W+/)
    .filter((word) => variables.includes(word));
  const bound = new Set(conjuncts.flatMap(({ bindings = {} }) => Object.values(bindings)));
  const stepArguments = new Set([...bound, ...Object.values(divergence.first.params ?? {}).map(String)]);
  return variables.flatMap((name, index): Projection[] => {
    const variableValue = (values: readonly TlaValue[]): TlaValue => values[index] as TlaValue;
    const memberships = elementsOf(variableValue(last))
      .map((element) => key(element))
      .filter((element) => bound.has(element))
      .map(
        (element): Projection =>
          (values) =>
            elementsOf(variableValue(values)).some((other) => key(other) === element),
      );
    if (mentioned.length > 0 && !mentioned.includes(name)) return memberships;
    const entries = (entriesOf(variableValue(last)) ?? [])
      .filter(([argument]) => stepArguments.has(argument) || stepArguments.has(argument.replaceAll('"', '')))
      .map(
        ([argument]): Projection =>
          (values) => {
            const entry = entriesOf(variableValue(values))?.find(([other]) => other === argument);
            return entry && key(entry[1]);
          },
      );
    return [
      ...memberships,
      ...(entries.length > 0 ? entries : [(values: readonly TlaValue[]) => key(variableValue(values))]),
    ];
  });
}
