// Says where a search of concurrent events stood when it reached a limit.
import {
  DeadlineError,
  type ExplainGuards,
  interruptible,
  renewalOf,
  type StateSpace,
} from '@synod/state-space/internal';
import { EvaluationError, InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { nextEvents } from '../order.js';
import type { Run } from '../run/run.js';
import type { SearchProgress } from '../search/partial/partial-order-successors.js';
import { racesOf } from '../search/partial/stubborn-sets.js';
import { cutSize, type SearchOptions } from '../search/search.js';
import type { TraceEvent } from '../trace.js';
import { eventReport, graceMs } from './explain.js';
import { formatLocation } from './inconclusive.js';
import { explainMismatch } from './mismatch.js';

const maxNamedEvents = 5;

interface Target extends Run {
  readonly guards?: ExplainGuards | undefined;
}

/** Runs a search. If it reaches a limit, the error also names the events that it could not match. */
export function namingUnmatched<T>(target: Target, { expired }: SearchOptions, search: () => T): T {
  try {
    return search();
  } catch (error) {
    const progress = target.progress?.search;
    if (!(error instanceof InputError) || error.code !== 'limit' || progress === undefined) throw error;
    let unmatched = describeUnmatched(target, progress, false);
    try {
      // An engine that was interrupted must not be used again.
      if (!(error instanceof DeadlineError))
        unmatched = interruptible(expired, () => describeUnmatched(target, progress, true), graceMs);
    } catch (failure) {
      if (!(failure instanceof InputError || failure instanceof EvaluationError)) throw failure;
    }
    throw new InputError('limit', error.message + unmatched + describeRace(target, progress), error.place, {
      cause: error,
    });
  } finally {
    if (target.progress) target.progress.search = undefined;
  }
}

function describeUnmatched(
  { space, guards }: Target,
  { events, furthest }: SearchProgress,
  evaluates: boolean,
): string {
  if (furthest === undefined) return '';
  const { order, kinds } = events;
  const { matcher, pair } = furthest;
  const cut = Array.from(pair.subarray(0, -1));
  const state = pair.at(-1) as number;
  const texts = nextEvents(order, cut)
    .slice(0, maxNamedEvents)
    .map(({ process, index }) => {
      const event = order.event(process, index) as TraceEvent;
      const kind = kinds[process]?.[index] as number;
      const name = describeEvent(event, space);
      if (!evaluates || guards === undefined || [...matcher.directly(kind, state)].length > 0) return name;
      const states = [renewalOf(space).load(renewalOf(matcher.space).save(state))];
      const { conjuncts, message } = explainMismatch(
        space,
        states,
        matcher.kind(kind),
        eventReport(event, 0, space),
        guards,
      );
      return `${name} (${conjuncts[0] ? `false: ${conjuncts[0].text}` : message})`;
    });
  const counts = `${thousands(cutSize(cut))} of ${thousands(cutSize(order.counts))}`;
  return texts.length === 0
    ? ''
    : ` The longest order so far has ${counts} events, and ends before ${texts.join(', ')}.`;
}

function describeRace({ space }: Target, { events: { order }, choice }: SearchProgress): string {
  if (choice === undefined) return '';
  const {
    pair,
    processes: [first = 0, second = 0],
    dependence,
  } = choice;
  const [race] = dependence ? racesOf(order, dependence, pair, first) : [];
  const [other, index] = race ?? [second, pair[second] as number];
  const events = [order.event(first, pair[first] as number), order.event(other, index)] as TraceEvent[];
  return ` The search was trying both orders of ${events.map((event) => describeEvent(event, space)).join(' and ')}.`;
}

function describeEvent(event: TraceEvent, space: StateSpace): string {
  return eventReport(event, 0, space).text + formatLocation(event.place);
}
