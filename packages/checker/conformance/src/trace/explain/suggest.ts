import { madeOnce } from '../../once.js';
import { Matcher, someStep } from '../matcher.js';
import { searchPartial } from '../partial-search.js';
import { type Cut, cutSize, type SearchOptions } from '../search-options.js';
import { eventCount } from '../trace-events.js';
import type { SuggestionReport } from '../trace-report.js';
import { nextEvents, searchTotal, type Validation } from '../validate-trace.js';

/** How many longest prefixes are tried, and how many suggestions are made. */
const triedPrefixes = 20;
const mostSuggestions = 10;

/**
 * Which steps, had they happened without being logged, would let a diverging trace go on: a single step before the
 * first event that does not match, or an action added to the hidden ones. Those that get furthest come first.
 */
export function suggestHidden(
  validation: Validation,
  options: SearchOptions = {},
): readonly SuggestionReport[] {
  const { outcome } = validation;
  const found = [...lostSteps(validation, options), ...hiddenActions(validation, options)];
  return found
    .filter(({ matched }) => matched > outcome.matched)
    .toSorted(
      (one, other) =>
        other.matched - one.matched || Number(other.type === 'once') - Number(one.type === 'once'),
    )
    .slice(0, mostSuggestions);
}

/** Each step possible after a longest prefix that makes one of the next events possible. */
function lostSteps(validation: Validation, options: SearchOptions): readonly SuggestionReport[] {
  const { outcome, order, search, space, trace } = validation;
  const best = new Map<string, SuggestionReport>();
  for (const { cut, states } of outcome.maximal.slice(0, triedPrefixes)) {
    const next = nextEvents(order, cut).map(({ process, index }) => search.kinds[process]?.[index] as number);
    const targets = new Map<string, Set<number>>();
    for (const state of search.matcher.closures(states)) {
      for (const { label, to } of space.steps(state, someStep)) {
        if (trace.header.hidden.includes(label.action)) continue;
        if (!next.some((kind) => search.matcher.after(kind, to).length > 0)) continue;
        madeOnce(targets, label.key, () => new Set()).add(to);
      }
    }
    for (const [step, reached] of targets) {
      const matched = furthest(validation, search.matcher, cut, [...reached], options);
      if (matched <= (best.get(step)?.matched ?? -1)) continue;
      best.set(step, { type: 'once', step, matched, conforms: matched === eventCount(trace) });
    }
  }
  return [...best.values()];
}

/** Each action that is not hidden, made so. */
function hiddenActions(validation: Validation, options: SearchOptions): readonly SuggestionReport[] {
  const { search, space, trace, order } = validation;
  const { hidden } = trace.header;
  return [...space.actions.keys()]
    .filter((action) => !hidden.includes(action))
    .map((action) => {
      const questions = [...hidden, action].map((name) => ({ action: name, parameters: [], some: true }));
      const matcher = new Matcher(space, search.binder.kinds, questions, options);
      const matched = furthest(
        validation,
        matcher,
        order.counts.map(() => 0),
        search.starts,
        options,
      );
      return { type: 'hidden', step: action, matched, conforms: matched === eventCount(trace) };
    });
}

/** The most events that can be matched from a cut and states on. */
function furthest(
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
  const kinds = search.kinds.map((log) => Array.from(log));
  const { end, stuck } = searchPartial({ matcher, order, kinds }, states, options, cut);
  return end === undefined
    ? stuck.reduce((most, found) => Math.max(most, cutSize(found.cut)), 0)
    : eventCount(trace);
}
