import { describe, EvaluationError, InputError, type Place } from '@synod/tla';
import type { InvariantReport } from '../report.js';
import type { SearchOptions } from '../search/search.js';
import type { StateInvariant, StateSpace } from '../space/state-space.js';
import { linearization, type MatchFailure, rematch, type Validation } from '../validate.js';
import { possibleViolation, uncheckedInvariants, violations } from './report.js';

/** Options for checking invariants along a trace. */
export interface InvariantOptions extends SearchOptions {
  /**
   * `true`: a violated invariant makes the trace diverge, and one that cannot be decided makes it inconclusive.
   * `false`: invariants are not evaluated. By default, both problems are warnings.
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
    const reason = 'a graph does not contain them. Name its module with --spec and its cfg file with --cfg';
    return options.invariants === true ? [uncheckedInvariants([], reason, place)] : [];
  }
  if (invariants.length === 0) return [];
  try {
    return findProblems(validation, new Evaluations(invariants), options, place);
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
  evaluations: Evaluations,
  options: SearchOptions,
  file: Place,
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
  const failure = rematchWithin((state) => evaluations.of(state).length === 0);
  if (evaluations.failed.size === 0) return [];
  if (failure === undefined) return openStateProblems(validation, evaluations, file);
  const violated = violations([...evaluations.failed], (names) => {
    const found = rematchWithin(
      (state) =>
        !evaluations.of(state).some(({ name, error }) => error === undefined && names.includes(name)),
    );
    return found && { place: placeOf(found), isInitial: found.event === undefined };
  });
  return violated.length > 0 ? violated : [undecided(evaluations.errors.slice(-1), placeOf(failure))];
}

/**
 * Called when some behaviour satisfies the invariants. Searches for another that takes the events in the same order but
 * passes through a violating state.
 */
function openStateProblems(
  validation: Validation,
  evaluations: Evaluations,
  file: Place,
): readonly InvariantReport[] {
  const { trace, search } = validation;
  const events = linearization(validation);
  if (events === undefined) return [possibleViolation([...evaluations.failed], file)];
  type Suspect = { readonly state: number; readonly position: number } | undefined;
  const suspect = (state: number, position: number): Suspect =>
    evaluations.of(state).length > 0 ? { state, position } : undefined;
  // Each possible state, with a failing state on some path to it.
  let frontier = new Map(search.starts.map((state) => [state, suspect(state, -1)]));
  for (let position = 0; position < events.kinds.length; position++) {
    const next = new Map<number, Suspect>();
    for (const [from, earlier] of frontier) {
      for (const to of search.matcher.after(events.kinds[position] as number, from))
        next.set(to, next.get(to) ?? earlier ?? suspect(to, position));
    }
    frontier = next;
  }
  const found = [...frontier.values()].find((entry) => entry !== undefined);
  if (found === undefined) return [];
  const event = found.position < 0 ? undefined : events.event(found.position);
  return [undecided(evaluations.of(found.state), (event ?? trace.header).place)];
}

function undecided(failures: readonly Failure[], place: Place): InvariantReport {
  const broken = failures.find(({ error }) => error !== undefined);
  if (broken?.error !== undefined) return uncheckedInvariants([broken.name], broken.error, place);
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
class Evaluations {
  /** The invariants that have failed in some state. */
  readonly failed = new Set<string>();
  readonly errors: Failure[] = [];
  readonly #invariants: readonly StateInvariant[];
  readonly #byState: (readonly Failure[] | undefined)[] = [];

  constructor(invariants: readonly StateInvariant[]) {
    this.#invariants = invariants;
  }

  of(state: number): readonly Failure[] {
    return (this.#byState[state] ??= this.#evaluate(state));
  }

  #evaluate(state: number): readonly Failure[] {
    const failures: Failure[] = [];
    for (const invariant of this.#invariants) {
      const failure = evaluate(invariant, state);
      if (failure === undefined) continue;
      failures.push(failure);
      this.failed.add(failure.name);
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
    return { name, error: describe(error) };
  }
}

/** The space without the states in which an invariant is false. */
export function withoutViolations(space: StateSpace): StateSpace {
  const evaluations = new Evaluations(space.invariants ?? []);
  const allows = (state: number): boolean => evaluations.of(state).every(({ error }) => error !== undefined);
  return { ...restrict(space, allows), initial: space.initial.filter(allows) };
}

function restrict(space: StateSpace, allows: (state: number) => boolean): StateSpace {
  return {
    ...space,
    steps: (state, query) => Array.from(space.steps(state, query)).filter(({ to }) => allows(to)),
  };
}
