import { product } from '@synod/tla';
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { labelsIn } from '../ir/traverse.js';
import { maxTuples, type ParameterRange, parameterRanges } from '../ranges/enumerate.js';
import { withLabels } from './naming.js';

/**
 * Like `parameterRanges`, but each added parameter varies on its own. In `Configure(u) == \E m \in Allowed[u] : …`, the
 * range is the guard, so `Configure(u, m)` must be requested with the modes of the other users too.
 */
export function eventRanges(
  lowered: Lowered,
  states: Parameters<typeof parameterRanges>[1],
): readonly ParameterRange[] {
  const labels = lowered.next === undefined ? [] : labelsIn(lowered.next);
  const mostAdded = labels.reduce((most, { added = 0 }) => Math.max(most, added), 0);
  const dependent = parameterRanges(lowered, states);
  if (mostAdded === 0) return dependent;
  const rangesOf = (
    select: (all: readonly Formula[], own: number) => readonly Formula[],
  ): readonly ParameterRange[] =>
    parameterRanges(
      withLabels(lowered, ({ label }) => ({
        ...label,
        parameters: select(label.parameters, label.parameters.length - (label.added ?? 0)),
      })),
      states,
    );
  const columns = [
    rangesOf((all, own) => all.slice(0, own)),
    ...Array.from({ length: mostAdded }, (_, i) => rangesOf((all, own) => all.slice(own + i, own + i + 1))),
  ];
  return dependent.map((range) => {
    const factors = columns.map(
      (column) => column.find(({ action }) => action === range.action)?.tuples ?? [],
    );
    if (factors.reduce((count, { length }) => count * length, 1) > maxTuples)
      return {
        ...range,
        problem: range.problem ?? `it has more than ${maxTuples} combinations of parameters`,
      };
    return {
      ...range,
      tuples: Array.from(product(factors), (parts) => parts.flat()),
    };
  });
}
