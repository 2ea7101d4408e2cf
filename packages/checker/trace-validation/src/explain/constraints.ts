import {
  constraintNames,
  isArraySample,
  isRenewable,
  limitError,
  renewalOf,
  withRenewal,
} from '@synod/state-space/core/internal';
import type { ExtendedSpace, StateSpace } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { nextEvents } from '../order.js';
import { type RunValidation, validateRun } from '../run/validate.js';
import { cutSize, type SearchOptions } from '../search/search.js';
import type { Trace, TraceEvent } from '../trace.js';
import { formatLocation } from './inconclusive.js';

/**
 * A constraint only bounds the search, so a step that it excludes is not a divergence. Matches a diverging trace again
 * without the constraints, to see whether it gets further.
 *
 * @returns why the result is inconclusive, if it does
 * @throws InputError if that search gives up. The divergence then stands, within the constraints
 */
export function beyondConstraints(validation: RunValidation, options: SearchOptions): string | undefined {
  const { outcome } = validation;
  const space: ExtendedSpace = validation.space;
  const constraints = space.exportedUnder ?? constraintNames(space.checks?.config);
  if (outcome.conforms || constraints.length === 0) return undefined;
  const mayExplain = (cause: string): InputError =>
    limitError(
      `a step that ${constraints.join(' or ')} excludes may explain the trace (${cause})`,
      undefined,
    );
  if (space.unconstrained === undefined) throw mayExplain('pass the module and its cfg file to find out');
  const crossed = new Set<string>();
  try {
    const unconstrained = space.unconstrained((by) => crossed.add(by));
    // A reduced search visits few pairs, which says little about the cost without the constraints.
    const budget = (validation.trace.header.order === 'total' ? 10_000 : 200_000) + 20 * outcome.visited;
    const getsFurther = (): boolean => {
      const further = rematch(validation, withBudget(unconstrained, budget), options);
      return further.conforms || further.matched > outcome.matched;
    };
    if (!(hasNextStep(validation, unconstrained) || getsFurther()) || crossed.size === 0) {
      if (validation.from?.hasExcluded === true)
        throw limitError('only the last events were tried', undefined);
      return undefined;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw mayExplain(error.message);
  }
  const names = [...crossed].join(' or ');
  return `the trace exceeds the model's bounds${formatLocation(outcome.first?.place)}: the specification allows it to continue, but ${names} excludes that. It conforms up to that point. Validate it with a cfg file that has a weaker constraint, or none.`;
}

/** Whether a concurrent event extends a longest prefix at once. Matching the whole run again may exceed any budget. */
function hasNextStep(
  { trace, space, order, outcome, search }: RunValidation,
  unconstrained: StateSpace,
): boolean {
  if (trace.header.order === 'total' || !isRenewable(space) || !isRenewable(unconstrained)) return false;
  const matcher = search.matcher.restricted(unconstrained);
  const moved = (state: number): number => renewalOf(unconstrained).load(renewalOf(space).save(state));
  const longest = outcome.maximal.filter(({ cut }) => cutSize(cut) === outcome.matched);
  return longest.some(({ cut, states }) => {
    const kinds = nextEvents(order, cut).map(
      ({ process, index }) => search.kinds[process]?.[index] as number,
    );
    return search.matcher
      .closures(
        states,
        kinds.map((kind) => matcher.kind(kind)),
      )
      .some((state) => kinds.some((kind) => [...matcher.directly(kind, moved(state))].length > 0));
  });
}

function rematch(
  { trace, order, outcome, from, archive }: RunValidation,
  space: StateSpace,
  options: SearchOptions,
): RunValidation['outcome'] {
  if (trace.header.order !== 'total') return validateRun({ trace, space, archive }, options).outcome;
  // One more event is enough. Hidden steps may now reach infinitely many states, so search best-first from the start.
  const length = Math.min(outcome.matched + 1, order.counts[0] ?? 0);
  const events = Array.from({ length }, (_, index) => order.event(0, index) as TraceEvent);
  const prefix: Trace = { header: trace.header, events, warnings: [] };
  return validateRun({ trace: prefix, space, from }, { ...options, patience: 0 }).outcome;
}

/** Limits the number of states expanded, because an unconstrained model is often infinite. */
function withBudget(space: StateSpace, budget: number): StateSpace {
  let expanded = 0;
  const limited: StateSpace = {
    ...space,
    steps(state, query) {
      if (!isArraySample(query) && ++expanded > budget)
        throw limitError('there are too many to try', undefined);
      return space.steps(state, query);
    },
  };
  return withRenewal(limited, { ...renewalOf(space), size: () => 0, renew: () => limited });
}
