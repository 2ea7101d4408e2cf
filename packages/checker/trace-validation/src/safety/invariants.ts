import {
  type ExtendedSpace,
  interruptible,
  type SpaceProperty,
  type StateSpace,
} from '@synod/state-space/internal';
import { EvaluationError, formatError, InputError, type Place } from '@synod/tla';
import { namingUnmatched } from '../explain/undecided.js';
import type { InvariantReport } from '../report/report.js';
import { resumedStarts } from '../run/run.js';
import {
  type Linearization,
  linearization,
  type RunValidation,
  rematch,
  validateRun,
} from '../run/validate.js';
import type { Matcher } from '../search/matcher.js';
import { searchOptionsOf } from '../search/options.js';
import type { SearchOptions } from '../search/search.js';
import {
  anyFailure,
  type MatchFailure,
  type Restriction,
  type Violation,
  violationOf,
} from '../stream/checkpoint.js';
import { type MonitoredSpace, withMonitors } from './monitored-space.js';
import { type Failure, SafetyEvaluator } from './safety-evaluator.js';

/** Options for checking invariants along a trace. */
export interface InvariantOptions extends SearchOptions {
  /** `false` skips the invariants and safety properties of the cfg file. */
  readonly invariants?: boolean | undefined;
}

/** The result of evaluating invariants and safety properties along a trace. */
export interface SafetyResult {
  readonly problems: readonly InvariantReport[];
  /** Those that were evaluated and held, as far as the trace matched. */
  readonly held: readonly HeldCheck[];
  /** Whether properties cannot be evaluated, because the model has no TLA+ module. */
  readonly lacksProperties?: boolean;
}

interface HeldCheck extends Pick<SpaceProperty, 'remainder'> {
  readonly kind: 'invariant' | 'property';
  readonly name: string;
  /** Whether it takes a search of its own, which a `SharedSearch` does not make. */
  readonly isPerRun?: boolean;
}

/** Invariants that held, for `SafetyResult.held`. */
export function heldInvariants(names: readonly string[]): readonly HeldCheck[] {
  return names.map((name) => ({ kind: 'invariant', name }));
}

/**
 * Evaluates the invariants along a validated trace, and the safety properties. A trace may match
 * several behaviours, so one is violated only if none of them satisfies it: the trace is matched again without the
 * states and steps that violate it.
 */
export function checkSafety(matched: RunValidation, options: InvariantOptions): SafetyResult {
  const { trace, outcome, search } = matched;
  const hasBehaviour = outcome.conforms || (trace.header.order === 'total' && search.starts.length > 0);
  if (options.invariants === false || !hasBehaviour) return { problems: [], held: [] };
  const space = monitoredSpace(matched.space, options);
  const place = { file: matched.order.event(0, 0)?.place.file };
  const { invariants } = space;
  if (invariants === undefined) {
    const { namesWithoutModule: names = [] }: ExtendedSpace = space;
    const reason = 'a state graph does not contain them. Pass its module with --spec, or --no-invariants';
    return { problems: names.length > 0 ? [uncheckedInvariants(names, reason, place)] : [], held: [] };
  }
  const { properties, problems: unsupported } = propertiesOf(space, options, place);
  const evaluator = new SafetyEvaluator(invariants, properties, matched.from?.findings);
  const lacksProperties = space.properties === undefined;
  try {
    const validation = space === matched.space ? matched : revalidate(matched, space, options);
    const first = evaluator.isEmpty
      ? []
      : namingUnmatched(validation, options, () =>
          interruptible(options.expired, () => findProblems(validation, evaluator, options, place)),
        );
    const problems = first.length === 0 ? first : withLaterViolations(first, validation, evaluator, options);
    if (problems === undefined) return { problems: [...first, ...unsupported], held: [], lacksProperties };
    const evaluated = [
      ...heldInvariants(invariants.map(({ name }) => name)),
      ...properties.map((property) => heldProperty(property, validation, evaluator, options)),
    ];
    const held = evaluated.filter(
      ({ name }) => problems.length === 0 || !evaluator.findings.failedNames.has(name),
    );
    return { problems: [...problems, ...unsupported], held, lacksProperties };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const problem = uncheckedInvariants(evaluator.names, error.message, place, evaluator.propertyNames);
    return { problems: [problem, ...unsupported], held: [], lacksProperties };
  }
}

/** A property that is a state predicate constrains only the initial state. That is no doubt if it stays true. */
function heldProperty(
  { name, initial: holds, remainder }: SpaceProperty,
  validation: RunValidation,
  { findings }: SafetyEvaluator,
  options: SearchOptions,
): HeldCheck {
  const check = { kind: 'property', name } as const;
  if (remainder?.waiver !== 'initial-states-only' || holds === undefined) return { ...check, remainder };
  if (validation.archive !== undefined) return { ...check, remainder };
  // The states before a checkpoint are gone, but it was evaluated wherever an invariant would have been.
  if (validation.from !== undefined)
    return findings.falseLater.has(name) ? { ...check, remainder } : { ...check, isPerRun: true };
  const { progress: _, ...run } = validation;
  const evaluator = new SafetyEvaluator([{ name, holds }], []);
  const [problem] = interruptible(options.expired, () => findProblems(run, evaluator, options, {}));
  if (problem === undefined) return { ...check, isPerRun: true };
  const finding = problem.status === 'violated' ? 'is false' : 'may be false';
  const place = problem.line === undefined ? '' : ` (${problem.file}:${problem.line})`;
  const reason = `it ${finding} in a later state${place}, but ${remainder.reason}`;
  return { ...check, remainder: { ...remainder, reason } };
}

/** The space in which to evaluate the properties. */
export function monitoredSpace(space: StateSpace, options: InvariantOptions): MonitoredSpace {
  const { properties } = propertiesOf(space, options, {});
  if (properties.every(({ monitor }) => monitor === undefined)) return space;
  return interruptible(options.expired, () => withMonitors(space, properties));
}

/** The validation of a trace in its `monitoredSpace`. */
export function monitoredValidation(matched: RunValidation, options: InvariantOptions): RunValidation {
  const space = monitoredSpace(matched.space, options);
  return space === matched.space ? matched : revalidate(matched, space, options);
}

/** Matches a trace again, in a space with the same behaviours but other state IDs. */
function revalidate(matched: RunValidation, space: StateSpace, options: SearchOptions): RunValidation {
  const validation = interruptible(options.expired, () =>
    validateRun({ ...matched, space }, searchOptionsOf(options)),
  );
  if (validation.outcome.matched === matched.outcome.matched) return validation;
  throw new InputError('evaluation', 'the steps of the specification change from one evaluation to the next');
}

/** The properties to evaluate, or a problem if they cannot be compiled. */
function propertiesOf(
  space: ExtendedSpace,
  { invariants, expired }: InvariantOptions,
  place: Place,
): { readonly properties: readonly SpaceProperty[]; readonly problems: readonly InvariantReport[] } {
  const names = space.checks?.config?.properties ?? [];
  if (invariants === false || names.length === 0 || space.properties === undefined)
    return { properties: [], problems: [] };
  try {
    return { properties: interruptible(expired, space.properties), problems: [] };
  } catch (error) {
    if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
    return { properties: [], problems: [uncheckedInvariants(names, formatError(error), place, names)] };
  }
}

function findProblems(
  validation: RunValidation,
  evaluator: SafetyEvaluator,
  options: SearchOptions,
  filePlace: Place,
): readonly InvariantReport[] {
  const { trace, space, search } = validation;
  const rematchWithout = ({ key, excludes }: Restriction): MatchFailure | RunValidation => {
    const starts =
      resumedStarts(validation, key) ??
      search.starts.filter((state) => !evaluator.failuresAtStart(state).some(excludes));
    return rematch(
      validation,
      search.matcher.restricted(evaluator.restrict(space, excludes)),
      starts,
      options,
    );
  };
  const placeOf = ({ event }: MatchFailure): Place => (event ?? trace.header).place;
  const safe = rematchWithout(anyFailure);
  if (evaluator.findings.failedNames.size === 0) return [];
  if (!('event' in safe)) {
    if (safe !== validation && safe.progress)
      safe.progress.reorderedFor = [...evaluator.findings.failedNames];
    return ambiguousProblems(safe, evaluator, filePlace);
  }
  const locate = (names: readonly string[]): ViolationPlace | undefined => {
    const { failedNames, lastError: error } = evaluator.findings;
    const isSameSearch = names.length === failedNames.size && error === undefined;
    const mismatch = isSameSearch
      ? safe
      : rematchWithout(violationOf(names.length === 1 ? names[0] : undefined));
    if (!('event' in mismatch)) return undefined;
    return { place: placeOf(mismatch), isInitial: mismatch.event === undefined };
  };
  const violated = violations([...evaluator.findings.failedNames], locate, evaluator.propertyNames);
  if (violated.length > 0) return violated;
  const { lastError } = evaluator.findings;
  return [undecidedReport(lastError ? [lastError] : [], placeOf(safe), evaluator)];
}

/**
 * `findProblems` follows a behaviour only until one check fails. This evaluates the others beyond that point.
 *
 * @returns undefined if it reaches a limit, which must not cost the problems that are already known
 */
function withLaterViolations(
  known: readonly InvariantReport[],
  validation: RunValidation,
  evaluator: SafetyEvaluator,
  options: SearchOptions,
): readonly InvariantReport[] | undefined {
  const { space, search } = validation;
  const isKnown = (name: string): boolean => known.some(({ names }) => names.includes(name));
  if (evaluator.names.every(isKnown)) return known;
  try {
    return interruptible(options.expired, () => {
      const matcher = search.matcher.restricted(evaluator.restrict(space, () => false));
      rematch(validation, matcher, search.starts, options);
      if ([...evaluator.findings.failedNames].every(isKnown)) return known;
      const problems = findProblems(validation, evaluator, options, {});
      return problems.some(({ status }) => status === 'violated') ? problems : known;
    });
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/**
 * Called when some matching behaviour satisfies the invariants and properties. Searches for another behaviour that
 * matches the events in the same order but passes through a violating state or step.
 */
function ambiguousProblems(
  validation: RunValidation,
  evaluator: SafetyEvaluator,
  filePlace: Place,
): readonly InvariantReport[] {
  const { trace, space, order, outcome, search, progress, from: checkpoint } = validation;
  const events = linearization(validation);
  if (events === undefined)
    return [possibleViolation([...evaluator.findings.failedNames], filePlace, evaluator.propertyNames)];
  if (progress && outcome.conforms)
    progress.witness = { space, cut: order.counts, walk: (...args) => search.walk(...args) };
  const { hasStepFailures } = evaluator.findings;
  const starts = search.starts.map((state, index): [number, Violation] => [
    state,
    checkpoint
      ? checkpoint.violations[hasStepFailures ? 'inSteps' : 'inStates'][index]
      : violationAt(evaluator.failuresAtStart(state), () => trace.header),
  ]);
  const frontier = propagateViolations(search.matcher, evaluator, new Map(starts), events, hasStepFailures);
  const violation = [...frontier.values()].find((entry) => entry !== undefined);
  return violation === undefined ? [] : [undecidedReport(violation.failures, violation.place, evaluator)];
}

/** Maps each state that is possible after the events to a violation on some path to it, if there is one. */
export function propagateViolations(
  matcher: Matcher,
  evaluator: SafetyEvaluator,
  starts: ReadonlyMap<number, Violation>,
  events: Linearization,
  checksSteps: boolean,
): ReadonlyMap<number, Violation> {
  // As for conformance, it is enough that one choice of the hidden steps before an event satisfies the properties.
  const stepFailures = (kind: number, from: number, to: number): readonly Failure[] => {
    if (!checksSteps) return evaluator.failuresIn(to);
    const choices = matcher
      .closure(from, matcher.kind(kind))
      .filter((state) => !matcher.hides || Array.from(matcher.directly(kind, state)).includes(to))
      .map((state) => evaluator.failuresOn(state, to));
    return choices.find(({ length }) => length === 0) ?? choices[0] ?? [];
  };
  let frontier = starts;
  for (let position = 0; position < events.kinds.length; position++) {
    const kind = events.kinds[position] as number;
    const next = new Map<number, Violation>();
    for (const [from, earlier] of frontier) {
      for (const to of matcher.after(kind, from))
        next.set(
          to,
          next.get(to) ?? earlier ?? violationAt(stepFailures(kind, from, to), () => events.event(position)),
        );
    }
    frontier = next;
  }
  return frontier;
}

/** @param source returns the event or the header, which a long trace materializes on demand */
export function violationAt(
  failures: readonly Failure[],
  source: () => { readonly place: Place } | undefined,
): Violation {
  return failures.length > 0 ? { failures, place: source()?.place ?? {} } : undefined;
}

function undecidedReport(
  failures: readonly Failure[],
  place: Place,
  { propertyNames }: SafetyEvaluator,
): InvariantReport {
  const errored = failures.find(({ error }) => error !== undefined);
  if (errored?.error !== undefined)
    return uncheckedInvariants([errored.name], errored.error, place, propertyNames);
  return possibleViolation([...new Set(failures.map(({ name }) => name))], place, propertyNames);
}

/** An evaluator of the invariants and properties that the options ask for, in the result of `monitoredSpace`. */
export function safetyEvaluatorOf(space: StateSpace, options: InvariantOptions): SafetyEvaluator {
  const invariants = options.invariants === false ? [] : (space.invariants ?? []);
  return new SafetyEvaluator(invariants, propertiesOf(space, options, {}).properties);
}

interface ViolationPlace {
  readonly place: Place;
  readonly isInitial: boolean;
}

/**
 * Reports the invariants that every matching behaviour violates, each at the first event by which all those behaviours
 * have violated it.
 *
 * @param failure locates that event for a conjunction of invariants; undefined if some behaviour satisfies them
 * @param properties the names that denote properties, for messages
 */
export function violations(
  names: readonly string[],
  failure: (names: readonly string[]) => ViolationPlace | undefined,
  properties: readonly string[] = [],
): readonly InvariantReport[] {
  const violation = (subset: readonly string[]): readonly InvariantReport[] => {
    const location = failure(subset);
    if (location === undefined) return [];
    const message = `${subject(subset, properties)} is violated ${location.isInitial ? 'in the initial state' : 'at this event'}`;
    return [reportAt('violated', subset, message, location.place)];
  };
  const single = names.flatMap((name) => violation([name]));
  // Different behaviours may violate different invariants.
  if (single.length === 0 && names.length > 1) return violation(names);
  return single.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0));
}

/** Reports invariants that are violated by some, but not all, behaviours that match the trace. */
export function possibleViolation(
  names: readonly string[],
  place: Place,
  properties: readonly string[] = [],
): InvariantReport {
  const message = `${subject(names, properties)} may be violated: the trace matches states that satisfy it and states that do not. Log more parameters or state`;
  return reportAt('unknown', names, message, place);
}

/** Reports invariants that could not be checked. */
export function uncheckedInvariants(
  names: readonly string[],
  reason: string,
  place: Place,
  properties: readonly string[] = [],
): InvariantReport {
  const noun = names.length === 1 ? subject(names, properties) : `the ${pluralNoun(names, properties)}`;
  return reportAt('unknown', names, `${noun} could not be checked: ${reason}`, place);
}

function subject(names: readonly string[], properties: readonly string[]): string {
  if (names.length > 1) return `one of the ${pluralNoun(names, properties)} ${names.join(', ')}`;
  return `${properties.includes(names[0] as string) ? 'property' : 'invariant'} ${names[0]}`;
}

function pluralNoun(names: readonly string[], properties: readonly string[]): string {
  const count = names.filter((name) => properties.includes(name)).length;
  if (count === 0) return 'invariants';
  return count === names.length ? 'properties' : 'invariants and properties';
}

function reportAt(
  status: InvariantReport['status'],
  names: readonly string[],
  text: string,
  { file, line }: Place,
): InvariantReport {
  const message = formatError(new InputError('invariant', text, { file, line }));
  return {
    status,
    names,
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
    message,
  };
}
