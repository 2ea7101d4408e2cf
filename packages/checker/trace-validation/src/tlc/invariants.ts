import { earliestFailure } from '../explain/earliest.js';
import { unexplained } from '../explain/violation.js';
import type { InvariantReport } from '../report/report.js';
import { possibleViolation, violations } from '../safety/invariants.js';
import { maximalAmong } from '../search/partial/partial-order.js';
import type { OrderedTrace } from './generate-module.js';
import { cutOf, type ReachedCut, tlcOutcome } from './reached-cuts.js';

/**
 * Reports a conforming trace's invariant violations, based on TLC's output. A violation is definite if it occurs in
 * every behaviour that matches the trace, and otherwise only possible.
 *
 * @param printed TLC's output lines. Each has a cut (a prefix of the trace's partial order) and, in `state`, the indices
 * in `names` of the invariants violated on one path to that cut.
 */
export function invariantReports(
  { trace, order }: OrderedTrace,
  names: readonly string[],
  printed: readonly ReachedCut[],
): readonly InvariantReport[] {
  const paths = printed.map(({ cut, state }) => ({
    cut,
    violated: Array.from(state.matchAll(/\d+/g), ([index]) => names[Number(index)] as string),
  }));
  const end = order.counts.join(', ');
  const possiblyViolated = names.filter((name) =>
    paths.some(({ cut, violated }) => cut === end && violated.includes(name)),
  );
  if (possiblyViolated.length === 0) return [];
  const definiteViolations = violations(possiblyViolated, (subset) => {
    const satisfying = paths.filter(({ violated }) => !violated.some((name) => subset.includes(name)));
    const cuts = maximalAmong(Array.from(new Set(satisfying.map(({ cut }) => cut)), cutOf));
    const maximal = cuts.map((cut) => ({ cut, states: [] }));
    const { conforms, first } = tlcOutcome(order, maximal);
    if (conforms) return undefined;
    const event =
      cuts.length === 0 ? undefined : (earliestFailure({ trace, order }, maximal)?.event ?? first);
    return { place: (event ?? trace.header).place, isInitial: event === undefined };
  });
  const explanation = unexplained(
    'TLC reports only which invariants fail. Validate with --engine spec to see why',
  );
  return definiteViolations.length > 0
    ? definiteViolations.map((problem) => ({ ...problem, explanation }))
    : [possibleViolation(possiblyViolated, { file: trace.events[0]?.place.file })];
}
