import { EvaluationError, formatError, InputError, type Place } from '@synod/tla';
import type { InvariantReport, TraceReport } from './report.js';
import type { SearchOptions } from './search/search.js';
import type { StateInvariant, StateSpace } from './space/state-space.js';
import { linearization, type MatchFailure, rematch, type Validation } from './validate.js';

/** Options for checking invariants along a trace. */
export interface InvariantOptions extends SearchOptions {
  /**
   * `true`: the verdict is `diverges` if an invariant is violated, and inconclusive if one cannot be decided.
   * `false`: invariants are not evaluated. By default, violated and undecided invariants are only warnings.
   */
  readonly invariants?: boolean | undefined;
}

/**
 * Evaluates the invariants along a validated trace. A trace may match several behaviours, so an invariant is violated
 * only if none of them satisfies it: the trace is matched again without the states that violate it.
 */
export function checkInvariants(
  validation: Validation,
  options: InvariantOptions,
): readonly InvariantReport[] {
  const { trace, space, outcome, search } = validation;
  const hasBehaviour = outcome.conforms || (trace.header.order === 'total' && search.starts.length > 0);
  if (options.invariants === false || !hasBehaviour) return [];
  const place = { file: validation.order.event(0, 0)?.place.file };
  const { invariants } = space;
  if (invariants === undefined) {
    const reason =
      'a state graph does not contain them. Pass its module with --spec and its cfg file with --cfg';
    return options.invariants === true ? [uncheckedInvariants([], reason, place)] : [];
  }
  if (invariants.length === 0) return [];
  try {
    return findProblems(validation, new InvariantEvaluator(invariants), options, place);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [
      uncheckedInvariants(
        invariants.map(({ name }) => name),
        error.message,
        place,
      ),
    ];
  }
}

function findProblems(
  validation: Validation,
  evaluator: InvariantEvaluator,
  options: SearchOptions,
  filePlace: Place,
): readonly InvariantReport[] {
  const { trace, space, search } = validation;
  const rematchWithin = (allows: (state: number) => boolean): MatchFailure | undefined =>
    rematch(
      validation,
      search.matcher.restricted(restrict(space, allows)),
      search.starts.filter(allows),
      options,
    );
  const placeOf = ({ event }: MatchFailure): Place => (event ?? trace.header).place;
  const failure = rematchWithin((state) => evaluator.failuresIn(state).length === 0);
  if (evaluator.failedNames.size === 0) return [];
  if (failure === undefined) return ambiguousStateProblems(validation, evaluator, filePlace);
  const violated = violations([...evaluator.failedNames], (names) => {
    const mismatch = rematchWithin(
      (state) =>
        !evaluator.failuresIn(state).some(({ name, error }) => error === undefined && names.includes(name)),
    );
    return mismatch && { place: placeOf(mismatch), isInitial: mismatch.event === undefined };
  });
  return violated.length > 0 ? violated : [undecidedReport(evaluator.errors.slice(-1), placeOf(failure))];
}

/**
 * Called when some matching behaviour satisfies the invariants. Searches for another behaviour that matches the events
 * in the same order but passes through a violating state.
 */
function ambiguousStateProblems(
  validation: Validation,
  evaluator: InvariantEvaluator,
  filePlace: Place,
): readonly InvariantReport[] {
  const { trace, search } = validation;
  const events = linearization(validation);
  if (events === undefined) return [possibleViolation([...evaluator.failedNames], filePlace)];
  type ViolatingState = { readonly state: number; readonly position: number } | undefined;
  const violationAt = (state: number, position: number): ViolatingState =>
    evaluator.failuresIn(state).length > 0 ? { state, position } : undefined;
  // Maps each possible state to a violating state on some path to it, if there is one.
  let frontier = new Map(search.starts.map((state) => [state, violationAt(state, -1)]));
  for (let position = 0; position < events.kinds.length; position++) {
    const next = new Map<number, ViolatingState>();
    for (const [from, earlier] of frontier) {
      for (const to of search.matcher.after(events.kinds[position] as number, from))
        next.set(to, next.get(to) ?? earlier ?? violationAt(to, position));
    }
    frontier = next;
  }
  const violating = [...frontier.values()].find((entry) => entry !== undefined);
  if (violating === undefined) return [];
  const event = violating.position < 0 ? undefined : events.event(violating.position);
  return [undecidedReport(evaluator.failuresIn(violating.state), (event ?? trace.header).place)];
}

function undecidedReport(failures: readonly Failure[], place: Place): InvariantReport {
  const errored = failures.find(({ error }) => error !== undefined);
  if (errored?.error !== undefined) return uncheckedInvariants([errored.name], errored.error, place);
  return possibleViolation(
    failures.map(({ name }) => name),
    place,
  );
}

/** An invariant that is false in a state, or whose evaluation fails there with `error`. */
interface Failure {
  readonly name: string;
  readonly error?: string;
}

const noFailures: readonly Failure[] = [];

/** Evaluates the invariants once per state. */
class InvariantEvaluator {
  /** The invariants that have failed in some state. */
  readonly failedNames = new Set<string>();
  readonly errors: Failure[] = [];
  readonly #invariants: readonly StateInvariant[];
  readonly #byState: (readonly Failure[] | undefined)[] = [];

  constructor(invariants: readonly StateInvariant[]) {
    this.#invariants = invariants;
  }

  failuresIn(state: number): readonly Failure[] {
    return (this.#byState[state] ??= this.#evaluate(state));
  }

  #evaluate(state: number): readonly Failure[] {
    const failures: Failure[] = [];
    for (const invariant of this.#invariants) {
      const failure = evaluate(invariant, state);
      if (failure === undefined) continue;
      failures.push(failure);
      this.failedNames.add(failure.name);
      if (failure.error !== undefined) this.errors.push(failure);
    }
    return failures.length === 0 ? noFailures : failures;
  }
}

function evaluate({ name, holds }: StateInvariant, state: number): Failure | undefined {
  try {
    return holds(state) ? undefined : { name };
  } catch (error) {
    if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
    return { name, error: formatError(error) };
  }
}

/** Restricts a state space to the states in which no invariant is false. */
export function withoutViolations(space: StateSpace): StateSpace {
  const evaluator = new InvariantEvaluator(space.invariants ?? []);
  const allows = (state: number): boolean =>
    evaluator.failuresIn(state).every(({ error }) => error !== undefined);
  return { ...restrict(space, allows), initial: space.initial.filter(allows) };
}

function restrict(space: StateSpace, allows: (state: number) => boolean): StateSpace {
  return {
    ...space,
    steps: (state, query) => Array.from(space.steps(state, query)).filter(({ to }) => allows(to)),
  };
}

/**
 * Reports the invariants that every matching behaviour violates, each at the first event by which all those behaviours
 * have violated it.
 *
 * @param failure locates that event for a conjunction of invariants; undefined if some behaviour satisfies them
 */
export function violations(
  names: readonly string[],
  failure: (names: readonly string[]) => { readonly place: Place; readonly isInitial: boolean } | undefined,
): readonly InvariantReport[] {
  const violation = (subset: readonly string[]): readonly InvariantReport[] => {
    const location = failure(subset);
    if (location === undefined) return [];
    const message = `${subject(subset)} is violated ${location.isInitial ? 'in the initial state' : 'at this event'}`;
    return [reportAt('violated', subset, message, location.place)];
  };
  const single = names.flatMap((name) => violation([name]));
  // Different behaviours may violate different invariants.
  if (single.length === 0 && names.length > 1) return violation(names);
  return single.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0));
}

/** Reports invariants that are violated by some, but not all, behaviours that match the trace. */
export function possibleViolation(names: readonly string[], place: Place): InvariantReport {
  const message = `${subject(names)} may be violated: the trace matches states that satisfy it and states that do not. Log more parameters or state`;
  return reportAt('unknown', names, message, place);
}

/** Reports invariants that could not be checked. */
export function uncheckedInvariants(names: readonly string[], reason: string, place: Place): InvariantReport {
  const noun = names.length === 1 ? subject(names) : 'the invariants';
  return reportAt('unknown', names, `${noun} could not be checked: ${reason}`, place);
}

function subject(names: readonly string[]): string {
  return names.length === 1 ? `invariant ${names[0]}` : `one of the invariants ${names.join(', ')}`;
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

/**
 * Adds invariant problems to a report. They are warnings unless `enforce` is set, in which case the first one decides
 * the verdict of an otherwise conforming trace.
 */
export function withInvariants<R extends Omit<TraceReport, 'seconds'>>(
  report: R,
  invariants: readonly InvariantReport[],
  enforce: boolean | undefined,
): R {
  const [first] = invariants;
  if (first === undefined) return report;
  const messages = invariants.map(({ message }) => message);
  const isViolated = first.status === 'violated';
  // A violation also overrides the inconclusive verdict of --strict, as a divergence does.
  const decides =
    enforce === true && (isViolated ? report.verdict !== 'diverges' : report.verdict === 'conforms');
  if (!decides) return { ...report, invariants, warnings: [...report.warnings, ...messages] };
  const verdict = isViolated ? 'diverges' : 'could not tell';
  return {
    ...report,
    verdict,
    reason: first.message,
    invariants,
    warnings: [...report.warnings, ...messages.slice(1)],
  };
}
