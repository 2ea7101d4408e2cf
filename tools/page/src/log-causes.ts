import type { DivergenceReport, Judgement } from '@synod/conformance/browser';
import { firstMismatch } from '@synod/conformance/text';
import { key, type TlaValue } from '@synod/tla';
import { elementsOf, entriesOf } from './state-values.js';

/** A part of a state that a condition looks at, such as `maxBal[a2]`. */
type Looked = (values: readonly TlaValue[]) => unknown;

/**
 * The steps that the one which is not allowed depends on: for each part of the state that forbids it, the last step that changed it.
 *
 * @param states those of the behaviour up to there: step 0 leads from the first to the second
 */
export function causesOf(
  divergence: DivergenceReport,
  space: Judgement['validation']['space'],
  states: readonly number[],
): ReadonlySet<number> {
  const causes = new Set<number>();
  const last = space.values(states.at(-1) as number);
  let open = lookedAt(divergence, space.variables, last).map((look) => ({ look, is: look(last) }));
  for (let step = states.length - 2; step >= 0 && open.length > 0; step--) {
    if (states[step] === states[step + 1]) continue;
    const before = space.values(states[step] as number);
    const same = open.filter(({ look, is }) => look(before) === is);
    if (same.length < open.length) causes.add(step);
    open = same;
  }
  return causes;
}

/**
 * The variables that the false conditions name, or that are not as logged; all, if nothing names one. Of a function only the entries of
 * the step's parameters count, where it has any. A message that the step has read is an element of a set.
 */
function lookedAt(
  divergence: DivergenceReport,
  variables: readonly string[],
  last: readonly TlaValue[],
): Looked[] {
  const { conjuncts = [], nearest } = firstMismatch(divergence)?.mismatch ?? {};
  const texts = [
    ...conjuncts.map(({ text }) => text),
    ...(nearest?.differences ?? []).map(({ path }) => path),
  ];
  const named = texts
    .join(' ')
    .split(/\W+/)
    .filter((word) => variables.includes(word));
  const bound = new Set(conjuncts.flatMap(({ bindings = {} }) => Object.values(bindings)));
  const given = new Set([...bound, ...Object.values(divergence.first.params ?? {}).map(String)]);
  return variables.flatMap((name, index): Looked[] => {
    const of = (values: readonly TlaValue[]): TlaValue => values[index] as TlaValue;
    const read = elementsOf(of(last))
      .map((one) => key(one))
      .filter((one) => bound.has(one))
      .map(
        (one): Looked =>
          (values) =>
            elementsOf(of(values)).some((other) => key(other) === one),
      );
    if (named.length > 0 && !named.includes(name)) return read;
    const own = (entriesOf(of(last)) ?? [])
      .filter(([argument]) => given.has(argument) || given.has(argument.replaceAll('"', '')))
      .map(
        ([argument]): Looked =>
          (values) => {
            const entry = entriesOf(of(values))?.find(([other]) => other === argument);
            return entry && key(entry[1]);
          },
      );
    return [...read, ...(own.length > 0 ? own : [(values: readonly TlaValue[]) => key(of(values))])];
  });
}
