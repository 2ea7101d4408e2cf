import type { StateSpace } from '@synod/state-space/internal';
import { eventCount } from '../events.js';
import { nextEvents } from '../order.js';
import type { SuggestionReport } from '../report/report.js';
import { searchTotal, type Validation } from '../run/validate.js';
import { Matcher, sampledStepsQuery } from '../search/matcher.js';
import { checkSearchOptions } from '../search/options.js';
import { searchPartial } from '../search/partial/partial-order.js';
import { type Cut, cutSize, type SearchOptions } from '../search/search.js';

/** The maximum numbers of longest matching prefixes to try, and of suggestions to return. */
const maxPrefixes = 20;
const maxSuggestions = 10;

/**
 * The number of transitions that one attempt may examine: a fixed budget, plus an allowance for each state that
 * validation visited. Counting work rather than time gives the same suggestions on every machine.
 */
const [baseBudget, budgetPerVisitedState] = [10_000, 20];

export class BudgetExhausted extends Error {}

/**
 * Suggests unrecorded steps that would let a diverging trace continue: a single step before the first unmatched event,
 * or an action to declare as hidden (never logged). Suggestions that match the most events come first.
 *
 * @param onGiveUp called with a description of each attempt that exceeded its budget
 */
export function suggestHidden(
  validation: Validation,
  options: SearchOptions = {},
  onGiveUp?: (attempt: string) => void,
): readonly SuggestionReport[] {
  checkSearchOptions(options, 'suggestHidden');
  const { outcome, space, trace } = validation;
  const attempt = (name: string, find: (limited: Validation) => readonly SuggestionReport[]) => {
    try {
      return find({
        ...validation,
        space: withBudget(space, baseBudget + budgetPerVisitedState * outcome.visited),
      });
    } catch (error) {
      if (!(error instanceof BudgetExhausted)) throw error;
      onGiveUp?.(name);
      return [];
    }
  };
  const visibleActions = [...space.actions.keys()].filter((action) => !trace.header.hidden.includes(action));
  const suggestions = [
    ...attempt('inserting a single step', (limited) => missingStepSuggestions(limited, options)),
    ...visibleActions.flatMap((action) =>
      attempt(`hiding ${action}`, (limited) => [hiddenActionSuggestion(limited, action, options)]),
    ),
  ];
  return suggestions
    .filter(({ matched }) => matched > outcome.matched)
    .toSorted((a, b) => b.matched - a.matched || Number(b.type === 'once') - Number(a.type === 'once'))
    .slice(0, maxSuggestions);
}

/** Suggests each step that is enabled after a longest prefix and enables one of the next events. */
function missingStepSuggestions(validation: Validation, options: SearchOptions): readonly SuggestionReport[] {
  const { outcome, order, search, space, trace } = validation;
  const matcher = search.matcher.restricted(space);
  const best = new Map<string, SuggestionReport>();
  for (const { cut, states } of outcome.maximal.slice(0, maxPrefixes)) {
    const next = nextEvents(order, cut).map(({ process, index }) => search.kinds[process]?.[index] as number);
    const targets = new Map<string, Set<number>>();
    for (const state of matcher.closures(
      states,
      next.map((kind) => matcher.kind(kind)),
    )) {
      for (const { label, to } of space.steps(state, sampledStepsQuery)) {
        if (trace.header.hidden.includes(label.action)) continue;
        if (!next.some((kind) => matcher.after(kind, to).length > 0)) continue;
        targets.getOrInsertComputed(label.key, () => new Set()).add(to);
      }
    }
    for (const [step, reached] of targets) {
      const matched = maxMatched(validation, matcher, cut, [...reached], options);
      if (matched <= (best.get(step)?.matched ?? -1)) continue;
      best.set(step, { type: 'once', step, matched, conforms: matched === eventCount(trace) });
    }
  }
  return [...best.values()];
}

/** Computes how many events would match if an action were hidden. */
function hiddenActionSuggestion(
  validation: Validation,
  action: string,
  options: SearchOptions,
): SuggestionReport {
  const { search, space, trace, order } = validation;
  const queries = [...trace.header.hidden, action].map((name) => ({
    action: name,
    parameters: [],
    some: true,
  }));
  const matcher = new Matcher(space, search.binder.kinds, queries, options);
  const start = order.counts.map(() => 0);
  const matched = maxMatched(validation, matcher, start, search.starts, options);
  return { type: 'hidden', step: action, matched, conforms: matched === eventCount(trace) };
}

/** A space that throws `BudgetExhausted` after this many transitions. */
export function withBudget(space: StateSpace, budget: number): StateSpace {
  let remaining = budget;
  return {
    ...space,
    steps(state, query) {
      const steps = [...space.steps(state, query)];
      remaining -= Math.max(1, steps.length);
      if (remaining < 0) throw new BudgetExhausted();
      return steps;
    },
  };
}

/** The maximum number of events that can be matched, starting from a trace prefix (`cut`) in any of the given states. */
function maxMatched(
  { order, search, trace }: Validation,
  matcher: Matcher,
  cut: Cut,
  states: readonly number[],
  options: SearchOptions,
): number {
  if (states.length === 0) return cutSize(cut);
  if (trace.header.order === 'total') {
    const [first = 0] = cut;
    return first + searchTotal(trace, search.kinds[0] ?? [], matcher, states, options, first).matched;
  }
  const kinds = search.kinds.map((processKinds) => Array.from(processKinds));
  const { end, deadEnds } = searchPartial({ events: { matcher, order, kinds } }, states, options, cut);
  return end === undefined
    ? deadEnds.reduce((max, node) => Math.max(max, cutSize(node.cut)), 0)
    : eventCount(trace);
}
