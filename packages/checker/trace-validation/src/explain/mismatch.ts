import { differences } from '@synod/state-space/core/internal';
import type {
  Conjunct,
  ExplainGuards,
  ExtendedSpace,
  Guards,
  StatePart,
  StateSpace,
  StepQuery,
} from '@synod/state-space/internal';
import type { EventReport, MismatchReport, NearestReport, ReadReport } from '../report/report.js';
import { type EventKind, satisfiesChecks } from '../search/bind.js';
import { mistypedParameter, mistypedState } from './type-mismatch.js';

/** Limits on the transitions examined when searching for the closest step, and on guard evaluations. */
const maxSteps = 20_000;
const maxGuardEvaluations = 500;

/** Reports parts of one of the possible states, with their last changes. */
export type ReadReporter = (state: number, parts: readonly StatePart[]) => readonly ReadReport[] | undefined;

/**
 * Explains why an event does not match after the matched prefix of a trace.
 *
 * @param states the possible states after the prefix, including those that hidden steps reach
 */
export function explainMismatch(
  space: StateSpace,
  states: readonly number[],
  kind: EventKind,
  event: EventReport,
  guards: ExplainGuards | undefined,
  readsIn?: ReadReporter,
): MismatchReport {
  const { closest, ...report } = stepMismatch(space, states, kind, event, guards);
  const parameterMismatch =
    report.kind === 'observation' ? undefined : mistypedParameter(space, states, kind);
  // A comparison of values of different types is an error in TLA+, so there is no false condition to show.
  if (parameterMismatch !== undefined)
    return { ...report, message: `${report.message}: ${parameterMismatch.message}`, conjuncts: [] };
  const stateMismatch = report.kind === 'observation' ? mistypedState(space, states, kind) : undefined;
  const reads = closest?.reads?.length ? readsIn?.(closest.state, closest.reads) : undefined;
  return {
    ...report,
    ...(reads && { reads }),
    ...(stateMismatch && { message: `${report.message}: ${stateMismatch.message}` }),
  };
}

function stepMismatch(
  space: StateSpace,
  states: readonly number[],
  kind: EventKind,
  event: EventReport,
  guards: ExplainGuards | undefined,
): MismatchReport & { readonly closest?: GuardsInState | undefined } {
  const { question: eventQuery, steps: stepQuery } = kind;
  if (states.length === 0) {
    const message = 'no initial state matches the values in "init"';
    return { event, kind: 'init', message, conjuncts: [], possible: [] };
  }
  if (eventQuery === undefined) {
    const message = `the logged values do not match ${describeStates(states)}${kind.step === false ? '' : ' or any successor state'}`;
    return {
      event,
      kind: 'observation',
      message,
      conjuncts: [],
      possible: [],
      ...closestStep(space, states, kind),
    };
  }
  // With `some`, a sample of the transitions is enough if there are too many to enumerate.
  const exactQuery: StepQuery = { ...eventQuery, after: undefined, some: true };
  const actionQuery: StepQuery = { ...exactQuery, parameters: [] };
  const hasUnexploredSteps = isTruncated(space, states, actionQuery);
  const nearbyLabels = hasUnexploredSteps ? labelsNear(space, states, exactQuery) : [];
  const enabledLabels = nearbyLabels.length > 0 ? nearbyLabels : labelsOf(space, states, actionQuery);
  const failing = (): { conjuncts: readonly Conjunct[]; closest: GuardsInState | undefined } => {
    const outside = membershipViolations(space, states, stepQuery);
    const closest = nearestGuards(space, states, stepQuery, guards, ({ holds }) => !holds);
    return { conjuncts: [...outside, ...(closest?.conjuncts ?? [])], closest };
  };
  const action = eventQuery.action ?? 'a step';
  if (enabledLabels.length === 0 && !hasUnexploredSteps) {
    const message = `${action} is not enabled in ${describeStates(states)}`;
    return { event, kind: 'action', message, ...failing(), possible: enabledLabels };
  }
  if (labelsOf(space, states, exactQuery).length === 0) {
    if (hasUnexploredSteps && !hasAllParameters(space, eventQuery)) {
      const message = `${action} does not lead from ${describeStates(states)} to the logged state with any parameters`;
      return { event, kind: 'observation', message, ...failing(), possible: enabledLabels };
    }
    // An empty sample proves nothing.
    if (isTruncated(space, states, exactQuery)) {
      const message = `${event.text} does not lead from ${describeStates(states)} to the logged state; it has too many possible steps to tell whether it is enabled`;
      return { event, kind: 'observation', message, ...failing(), possible: enabledLabels };
    }
    const message =
      enabledLabels.length > 0
        ? `${action} is enabled in ${describeStates(states, 'at least one')}, but not with these parameters`
        : `${action} is not enabled in ${describeStates(states)} with these parameters; there are too many other values to try`;
    return { event, kind: 'parameters', message, ...failing(), possible: enabledLabels };
  }
  const message = `${event.text} is enabled in ${describeStates(states, 'at least one')}, but does not lead to the logged state`;
  // The program may have taken the action with a witness that a guard rules out, while other witnesses are allowed.
  const exact = nearestGuards(space, states, stepQuery, guards, ({ mismatches }) => mismatches === 0);
  return {
    event,
    kind: 'observation',
    message,
    conjuncts: exact?.conjuncts ?? [],
    closest: exact,
    possible: enabledLabels,
    ...closestStep(space, states, kind),
  };
}

/** The enabled steps that differ from an event in at most one parameter. They say more than an arbitrary sample. */
function labelsNear(space: StateSpace, states: readonly number[], query: StepQuery): readonly string[] {
  const { parameters } = query;
  const labels = parameters.flatMap((pattern, i) =>
    pattern === undefined
      ? []
      : labelsOf(space, states, { ...query, parameters: parameters.with(i, undefined) }),
  );
  return [...new Set(labels)].toSorted();
}

/** Whether the event specifies every parameter of its action. */
function hasAllParameters({ actions }: StateSpace, { action = '', parameters }: StepQuery): boolean {
  return parameters.filter((pattern) => pattern !== undefined).length === actions.get(action)?.arity;
}

/** The conditions of the form `p \in S` that the event's parameters violate. */
function membershipViolations(
  space: StateSpace,
  states: readonly number[],
  query: StepQuery,
): readonly Conjunct[] {
  const [state] = states;
  // `unfound` explains why a query found no further transitions.
  return state === undefined ? [] : (space.unfound?.(state, query).outside ?? []);
}

function describeStates(states: readonly number[], quantifier = 'any'): string {
  return states.length === 1 ? 'this state' : `${quantifier} of the ${states.length} states`;
}

/** Whether a query has too many transitions to enumerate. */
export function isTruncated(space: StateSpace, states: readonly number[], query: StepQuery): boolean {
  return states.some((state) => space.unfound?.(state, query).leftOut === true);
}

/** The distinct, sorted labels of the transitions that match a query. Empty only if there are none. */
export function labelsOf(
  space: ExtendedSpace,
  states: readonly number[],
  query: StepQuery,
): readonly string[] {
  const labels = new Set<string>();
  const unlisted = new Set<string>();
  const sorted = (): readonly string[] => [...(labels.size > 0 ? labels : unlisted)].toSorted();
  let examined = 0;
  for (const state of states) {
    for (const { label } of space.steps(state, query)) {
      if (space.isListed?.(label, query) !== false) labels.add(label.key);
      else unlisted.add(`${label.action}(...)`);
      if (++examined > maxSteps) return sorted();
    }
  }
  return sorted();
}

type GuardsInState = Guards & { readonly state: number };

function compareFit(a: Guards, b: Guards): number {
  return (
    (a.mismatches ?? 0) - (b.mismatches ?? 0) ||
    Number(b.holds) - Number(a.holds) ||
    b.satisfied - a.satisfied
  );
}

/**
 * Evaluates the guards for each state and parameter tuple, and returns the result that best fits the logged state. Ties
 * go to the result in which the action is closest to being enabled.
 */
function nearestGuards(
  space: StateSpace,
  states: readonly number[],
  query: StepQuery,
  guards: ExplainGuards | undefined,
  isCandidate: (result: Guards) => boolean,
): GuardsInState | undefined {
  if (guards === undefined || query.action === undefined) return undefined;
  let best: GuardsInState | undefined;
  let evaluations = 0;
  for (const parameters of space.parameters(query)) {
    for (const state of states) {
      if (++evaluations > maxGuardEvaluations) return best;
      const result = guards(query.action, parameters, state, query.after);
      if (result !== undefined && isCandidate(result) && (best === undefined || compareFit(result, best) < 0))
        best = { ...result, state };
    }
  }
  return best;
}

/** Finds the successor, or the state itself, with the fewest differences from the observation. */
function closestStep(
  space: StateSpace,
  states: readonly number[],
  { question: eventQuery, steps: stepQuery, checks, step }: EventKind,
): { readonly nearest?: NearestReport } {
  const sampleQuery: StepQuery = { ...stepQuery, after: undefined, some: true };
  let best: NearestReport | undefined;
  let examined = 0;
  const consider = (state: number, label: string | undefined): void => {
    if (satisfiesChecks(checks, state)) return;
    const candidate = checks.flatMap(({ name, pattern, read }) => differences(pattern, read(state), name));
    if (best !== undefined && candidate.length >= best.differences.length) return;
    best = { ...(label === undefined ? {} : { label }), differences: candidate };
  };
  for (const state of states) {
    if (eventQuery === undefined) consider(state, undefined);
    if (step === false) continue;
    for (const { label, to } of space.steps(state, sampleQuery)) {
      if (++examined > maxSteps) break;
      consider(to, label.key);
    }
  }
  return best === undefined ? {} : { nearest: best };
}
