// Tries the usual logging mistakes on a divergence. A bug can look like each of them, so a hint says what was found,
// and leaves the cause open.

import { eventAt } from '../events.js';
import { nextEvents } from '../order.js';
import { type RunValidation } from '../run/validate.js';
import { candidateSteps, type EventKind, mayStutter, satisfiesChecks } from '../search/bind.js';
import { sampledStepsQuery } from '../search/matcher.js';
import { cutSize } from '../search/search.js';
import type { TraceEvent } from '../trace.js';
import { conversionHint, encodingHint } from './encoding-hint.js';
import { BudgetExhausted, withBudget } from './suggest.js';
import { firstOf, mistypedParameter, mistypedState } from './type-mismatch.js';

/** How many events must confirm a hint, unless the trace ends before. */
const confirmingEvents = 50;
const maxTransitions = 5000;

type States = readonly number[];

/** @param triesOrder whether to look for an event that is missing or out of order */
export function divergenceHint(validation: RunValidation, triesOrder: boolean): string | undefined {
  const { outcome, order, search, space, trace } = validation;
  const failure = firstOf(outcome.maximal, ({ cut, states }) =>
    nextEvents(order, cut).some(({ process, index }) => order.event(process, index) === outcome.first)
      ? states
      : undefined,
  );
  // Events without a line were generated, not logged.
  if (outcome.first?.place.line === undefined || failure === undefined) return undefined;
  if (failure.length === 0)
    return '"init" is the state before the first event. Start recording in a state that Init allows, or widen Init';
  const matcher = search.matcher.restricted(withBudget(space, maxTransitions));
  const limited = { ...validation, space: matcher.space, search: { ...search, matcher } };
  try {
    const hint =
      mappingHint(validation, failure, outcome.first) ??
      encodingHint(space, failure, search.binder.resolve(outcome.first)) ??
      earlyStateHint(limited) ??
      lateStateHint(limited);
    if (hint !== undefined || !triesOrder || trace.header.order !== 'total') return hint;
    const swapped = trace.header.observer === undefined ? swappedLinesHint(limited, failure) : undefined;
    return swapped ?? missingStepHint(limited, failure);
  } catch (error) {
    if (error instanceof BudgetExhausted) return undefined;
    throw error;
  }
}

function mappingHint(
  { space, search }: RunValidation,
  states: States,
  event: TraceEvent,
): string | undefined {
  if (event.rule === undefined) return undefined;
  const kind = search.binder.resolve(event);
  return conversionHint(mistypedParameter(space, states, kind) ?? mistypedState(space, states, kind), event);
}

/** The events from an index on, as far as they must confirm a hint. */
function kindsFrom({ trace, order, search, outcome }: RunValidation, from: number): readonly EventKind[] {
  const length = Math.min(cutSize(order.counts), outcome.matched + confirmingEvents) - from;
  return Array.from({ length }, (_, i) => search.binder.resolve(eventAt(trace, from + i) as TraceEvent));
}

function matchesAll({ space, search }: RunValidation, starts: States, kinds: readonly EventKind[]): boolean {
  let states = starts;
  for (const kind of kinds) {
    const sampled = { ...kind, steps: { ...kind.steps, some: true } };
    const successors = search.matcher
      .closures(states, [kind])
      .flatMap((state) => [
        ...(mayStutter(kind) ? [state] : []),
        ...Array.from(candidateSteps(space, state, sampled), ({ to }) => to),
      ]);
    states = successors.filter((state) => satisfiesChecks(kind.checks, state));
  }
  return states.length > 0;
}

/** A lost update also repeats the previous state, but the events before it have the state after their step. */
function earlyStateHint(validation: RunValidation): string | undefined {
  const { outcome, search, from } = validation;
  if (outcome.matched > confirmingEvents || from !== undefined) return undefined;
  const shifted = kindsFrom(validation, 0).flatMap((kind): EventKind[] => [
    { ...kind, question: undefined, step: false },
    withoutState(kind),
  ]);
  if (outcome.first?.state.size === 0 || !matchesAll(validation, search.starts, shifted)) return undefined;
  return 'the events match if "state" is read as the state before each step. If it is logged first, log it after the step';
}

/** A recorder that keeps a mutable object writes its final value on every line. */
function lateStateHint(validation: RunValidation): string | undefined {
  const { order, search, from } = validation;
  if (cutSize(order.counts) > confirmingEvents || from !== undefined) return undefined;
  const kinds = kindsFrom(validation, 0);
  const states = new Set(
    kinds.map(({ checks }) => JSON.stringify(checks.map(({ pattern }) => pattern.json))),
  );
  const atEnd = [...kinds.slice(0, -1).map(withoutState), ...kinds.slice(-1)];
  if (kinds[0]?.checks.length === 0 || states.size > 1 || !matchesAll(validation, search.starts, atEnd))
    return undefined;
  return 'every event has the state after the last step. If the recorder keeps a mutable object, log a copy at each step';
}

function withoutState(kind: EventKind): EventKind {
  return { ...kind, checks: [], steps: { ...kind.steps, after: undefined } };
}

/** Without logged states, this is just what a race looks like. With them, the program itself saw the other order. */
function swappedLinesHint(validation: RunValidation, states: States): string | undefined {
  const [first, second, ...rest] = kindsFrom(validation, validation.outcome.matched);
  if (first === undefined || second === undefined) return undefined;
  const sharesVariable = first.checks.some(({ name }) => second.checks.some((other) => other.name === name));
  if (!sharesVariable || !matchesAll(validation, states, [second, first, ...rest])) return undefined;
  return 'this event and the next match in the opposite order. Either the program took them in the wrong order, or only logged them so: then log each step atomically with its effect';
}

function missingStepHint(validation: RunValidation, states: States): string | undefined {
  const { space, outcome, search } = validation;
  const kinds = kindsFrom(validation, outcome.matched);
  const steps = states.flatMap((state) => [...space.steps(state, sampledStepsQuery)]);
  const logged = new Set(search.binder.kinds.map(({ question }) => question?.action));
  // Some step excuses almost any last event. That is evidence only if its action is never logged.
  const plausible = steps.filter(({ label }) => kinds.length > 1 || !logged.has(label.action));
  const fitting = plausible.filter(({ to }) => matchesAll(validation, [to], kinds));
  const actions = [...new Set(fitting.map(({ label }) => label.action))].toSorted();
  if (actions.length === 0) return undefined;
  // Hiding an action that the program does log would also hide the bug of skipping it.
  const hiding = actions.some((action) => logged.has(action)) ? '' : ', or list the action in "hidden"';
  return `the events match after one more step of ${actions.join(' or ')}. If the program did not take it, this is a bug. If it did, log it${hiding}`;
}
