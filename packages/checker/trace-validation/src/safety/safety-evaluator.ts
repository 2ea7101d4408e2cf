import { renewalOf, withRenewal } from '@synod/state-space/core/internal';
import type {
  ExtendedSpace,
  SpaceProperty,
  SpaceStep,
  StateInvariant,
  StateSpace,
} from '@synod/state-space/internal';
import { EvaluationError, formatError, InputError } from '@synod/tla';

/** An invariant or a property that is false in a state or a step, or whose evaluation fails there with `error`. */
export interface Failure {
  readonly name: string;
  readonly error?: string;
}

interface Predicate<States extends readonly number[]> {
  readonly name: string;
  readonly holds: (...states: States) => boolean;
}

const noFailures: readonly Failure[] = [];

/** What has failed so far. The evaluators of one run share it, whichever space they use. */
export class Findings {
  /** The invariants and properties that have failed in some state or step. */
  readonly failedNames: Set<string> = new Set();
  /** The properties that are state predicates, and have not held in some state. That is no failure after the first. */
  readonly falseLater: Set<string> = new Set();
  lastError: Failure | undefined;
  /** Whether an action property has failed on a behaviour without an earlier failure. */
  hasStepFailures = false;
}

/** Evaluates invariants and safety properties, and remembers which have failed. */
export class SafetyEvaluator {
  readonly findings: Findings;
  readonly names: readonly string[];
  readonly propertyNames: readonly string[];
  /** The first property that depends on more of the past than one step. */
  readonly monitored: string | undefined;
  readonly #uses: { readonly invariants: boolean; readonly properties: boolean };
  readonly #initial: readonly Predicate<[number]>[];
  readonly #always: readonly Predicate<[number]>[];
  readonly #statePredicates: readonly Predicate<[number]>[];
  readonly #steps: readonly Predicate<[number, number]>[];
  readonly #byState: (readonly Failure[] | undefined)[] = [];

  constructor(
    invariants: readonly StateInvariant[],
    properties: readonly SpaceProperty[],
    findings: Findings = new Findings(),
  ) {
    this.findings = findings;
    this.#uses = { invariants: invariants.length > 0, properties: properties.length > 0 };
    this.monitored = properties.find(({ monitor }) => monitor !== undefined)?.name;
    this.#initial = properties.flatMap(({ name, initial: holds }) => (holds ? [{ name, holds }] : []));
    this.#statePredicates = properties.flatMap(({ name, initial: holds, remainder }) =>
      holds && remainder?.waiver === 'initial-states-only' ? [{ name, holds }] : [],
    );
    this.#always = [
      ...invariants,
      ...properties.flatMap(({ name, always: holds }) => (holds ? [{ name, holds }] : [])),
    ];
    this.#steps = properties.flatMap(({ name, step: holds }) => (holds ? [{ name, holds }] : []));
    this.propertyNames = properties
      .map(({ name }) => name)
      .filter((name) => !invariants.some((invariant) => invariant.name === name));
    this.names = [...new Set([...this.#always, ...this.#initial, ...this.#steps].map(({ name }) => name))];
  }

  get isEmpty(): boolean {
    return this.names.length === 0;
  }

  get checksSteps(): boolean {
    return this.#steps.length > 0;
  }

  failuresIn(state: number): readonly Failure[] {
    return (this.#byState[state] ??= this.#evaluateIn(state));
  }

  failuresAtStart(state: number): readonly Failure[] {
    return [...this.failuresIn(state), ...this.#evaluate(this.#initial, state)];
  }

  /** The failures of a step, including those of the state that it leads to. */
  failuresOn(from: number, to: number): readonly Failure[] {
    const failures = this.#steps.length === 0 ? noFailures : this.#evaluate(this.#steps, from, to);
    if (failures.length === 0) return this.failuresIn(to);
    return [...this.failuresIn(to), ...failures];
  }

  /** Removes the steps that have an excluded failure from a state space. */
  restrict(space: StateSpace, isExcluded: (failure: Failure) => boolean): StateSpace {
    const excludesAll = isExcluded({ name: '', error: '' });
    const steps: StateSpace['steps'] = (state, query) => {
      const kept: SpaceStep[] = [];
      for (const step of space.steps(state, query)) {
        const failures = this.failuresOn(state, step.to);
        if (failures.length === 0 || !failures.some(isExcluded)) kept.push(step);
        else if (excludesAll && failures.length > this.failuresIn(step.to).length)
          this.findings.hasStepFailures = true;
      }
      return kept;
    };
    const renewal = renewalOf(space);
    const renew = (): StateSpace => {
      const next = renewal.renew();
      return this.movedTo(next).restrict(next, isExcluded);
    };
    const enforced = (): readonly string[] | undefined => {
      const { failedNames, lastError } = this.findings;
      // An error in one instance of a check can hide the value of another.
      return lastError === undefined ? [...failedNames].filter((name) => isExcluded({ name })) : undefined;
    };
    return withRenewal({ ...space, steps }, { ...renewal, renew, enforced });
  }

  /** An evaluator of the same checks in a renewal of its space. */
  movedTo(space: ExtendedSpace): SafetyEvaluator {
    return evaluatorIn(space, this.#uses, this.findings);
  }

  /** Like `movedTo`, but with findings of their own, and without keeping this evaluator's space alive. */
  detached(): (space: ExtendedSpace) => SafetyEvaluator {
    const uses = this.#uses;
    return (space) => evaluatorIn(space, uses);
  }

  #evaluateIn(state: number): readonly Failure[] {
    const { falseLater } = this.findings;
    for (const predicate of this.#statePredicates)
      if (!falseLater.has(predicate.name) && failureOf(predicate, [state])) falseLater.add(predicate.name);
    return this.#evaluate(this.#always, state);
  }

  #evaluate<States extends readonly number[]>(
    predicates: readonly Predicate<States>[],
    ...states: States
  ): readonly Failure[] {
    const failures: Failure[] = [];
    for (const predicate of predicates) {
      const failure = failureOf(predicate, states);
      if (failure !== undefined) failures.push(failure);
      if (failure?.error !== undefined) this.findings.lastError = failure;
    }
    for (const { name } of failures) this.findings.failedNames.add(name);
    return failures.length === 0 ? noFailures : failures;
  }
}

function failureOf<States extends readonly number[]>(
  { name, holds }: Predicate<States>,
  states: States,
): Failure | undefined {
  try {
    return holds(...states) ? undefined : { name };
  } catch (error) {
    if (!(error instanceof EvaluationError || error instanceof InputError)) throw error;
    return { name, error: formatError(error) };
  }
}

function evaluatorIn(
  { invariants = [], properties = () => [] }: ExtendedSpace,
  uses: { readonly invariants: boolean; readonly properties: boolean },
  findings?: Findings,
): SafetyEvaluator {
  return new SafetyEvaluator(
    uses.invariants ? invariants : [],
    uses.properties ? properties() : [],
    findings,
  );
}
