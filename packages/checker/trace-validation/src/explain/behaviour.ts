// Reconstructs the steps of a matching behaviour, including its hidden steps.
import type { StateSpace } from '@synod/state-space/internal';
import type { RunValidation, SearchContext } from '../run/validate.js';
import { candidateSteps, type EventKind, mayStutter, satisfiesChecks } from '../search/bind.js';
import type { Matcher } from '../search/matcher.js';
import type { Cut, Walk } from '../search/search.js';

type HiddenStep = ReturnType<Matcher['neededSteps']>[number];

/** The step of an event, or a hidden step before it. */
export interface MatchedStep {
  /** The event's process, and its index in that process. */
  readonly process: number;
  readonly index: number;
  readonly isHidden: boolean;
  /** Undefined if the event matches by stuttering. */
  readonly label: string | undefined;
  readonly to: number;
}

/** A matching behaviour, or its last steps. */
export interface MatchedBehaviour {
  readonly start: number;
  readonly steps: readonly MatchedStep[];
  /** The number of events of the validated trace before `start`. */
  readonly earlier: number;
  /** Whether `start` is an initial state. */
  readonly isFromStart: boolean;
}

/** @param cut the prefix at which the walk ends */
export function behaviourOf(
  { search, space, trace, from: checkpoint }: RunValidation,
  cut: Cut,
  walk: Walk,
): MatchedBehaviour {
  const hidden = trace.header.hidden.map((action) => ({ action, parameters: [] }));
  const anyStep = (state: number): readonly HiddenStep[] =>
    hidden.flatMap((query) =>
      Array.from(space.steps(state, query), ({ to }) => ({ from: state, query, to })),
    );
  const cursor = [...cut];
  for (const { process } of walk.steps) cursor[process] = (cursor[process] as number) - 1;
  const earlier = cursor.reduce((sum, count) => sum + count, 0);
  const steps: MatchedStep[] = [];
  for (const { process, state } of walk.steps) {
    const index = cursor[process] as number;
    cursor[process] = index + 1;
    const from = steps.at(-1)?.to ?? walk.start;
    const kind = kindAt(search, process, index);
    // A walk that avoids a violation may take hidden steps that the event does not need.
    const between =
      stepsBetween(space, (at) => search.matcher.neededSteps(kind, at), kind, from, state) ??
      stepsBetween(space, anyStep, kind, from, state);
    for (const step of between?.hidden ?? [])
      steps.push({ process, index, isHidden: true, label: labelOf(space, step), to: step.to });
    steps.push({ process, index, isHidden: false, label: between?.eventLabel, to: state });
  }
  return { start: walk.start, steps, earlier, isFromStart: earlier === 0 && checkpoint === undefined };
}

export function kindAt({ matcher, kinds }: SearchContext, process: number, index: number): EventKind {
  return matcher.kind(kinds[process]?.[index] as number);
}

/**
 * A shortest path between two states: hidden steps, then the event's own step. `eventLabel` is undefined if the event
 * matches by stuttering.
 */
function stepsBetween(
  space: StateSpace,
  hiddenSteps: (state: number) => readonly HiddenStep[],
  kind: EventKind,
  from: number,
  to: number,
): { readonly hidden: readonly HiddenStep[]; readonly eventLabel: string | undefined } | undefined {
  const { checks } = kind;
  const paths = new Map<number, readonly HiddenStep[]>([[from, []]]);
  for (const [state, path] of paths) {
    if (mayStutter(kind) && state === to && satisfiesChecks(checks, to))
      return { hidden: path, eventLabel: undefined };
    for (const step of candidateSteps(space, state, kind)) {
      if (step.to === to) return { hidden: path, eventLabel: step.label.key };
    }
    for (const step of hiddenSteps(state)) if (!paths.has(step.to)) paths.set(step.to, [...path, step]);
  }
  return undefined;
}

function labelOf(space: StateSpace, { from, query, to }: HiddenStep): string | undefined {
  // Listing the steps of a loss takes long if the set is large.
  if (space.actions.get(query.action ?? '')?.arity === 0) return query.action;
  return Array.from(space.steps(from, query)).find((step) => step.to === to)?.label.key;
}
