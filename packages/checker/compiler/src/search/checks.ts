import { EvaluationError, key, TlaSet } from '@synod/tla';
import type { Engine, EngineProperty, StatePredicate, StepPredicate } from '../engine.js';

/** The checks to run during a search. */
export interface CheckOptions {
  readonly invariants?: boolean | undefined;
  readonly properties?: boolean | undefined;
  /** Whether a state without successors is an error. The default comes from the cfg file. */
  readonly deadlock?: boolean | undefined;
  /** The name of a goal definition. The search stops at the first state in which it is TRUE or a non-empty set. */
  readonly until?: string | undefined;
}

/** A violation of an invariant or a property. */
export interface CheckViolation {
  readonly type: 'invariant' | 'property';
  readonly name: string;
  /** For a property, the violated part: its initial predicate, its `[]P` or its `[][A]_v`. */
  readonly part: 'initial' | 'always' | 'step';
}

/** The goal named by `until` was reached. */
export interface GoalReached {
  readonly type: 'reached';
  readonly name: string;
}

export interface StateCheck {
  readonly violation: CheckViolation | GoalReached;
  readonly holds: StatePredicate['holds'];
}

export interface Checks extends Pick<Engine, 'constraints' | 'actionConstraints'> {
  readonly deadlock: boolean;
  /** Checked in initial states. */
  readonly initial: readonly StateCheck[];
  /** Checked in every new non-initial state. */
  readonly always: readonly StateCheck[];
  /** Checked on every step, including steps to states that have been seen. */
  readonly step: readonly { readonly violation: CheckViolation; readonly holds: StepPredicate['holds'] }[];
}

/** The violation of the first check that fails in a state. */
export function firstViolation(
  checks: readonly StateCheck[],
  states: Int32Array,
  at: number,
): CheckViolation | GoalReached | undefined {
  for (let i = 0; i < checks.length; i++) {
    const check = checks[i] as StateCheck;
    if (!check.holds(states, at)) return check.violation;
  }
  return undefined;
}

export function selectChecks(engine: Engine, options: CheckOptions = {}): Checks {
  const { constraints, actionConstraints } = engine;
  const { invariants = true, properties = true, deadlock = engine.checkDeadlock, until } = options;
  const propertyChecks = <Part extends CheckViolation['part']>(
    part: Part,
  ): { violation: CheckViolation; holds: NonNullable<EngineProperty[Part]> }[] =>
    (properties ? engine.properties : []).flatMap(({ name, [part]: holds }) =>
      holds === undefined ? [] : [{ violation: { type: 'property', name, part }, holds }],
    );
  const always: readonly StateCheck[] = [
    ...(invariants ? engine.invariants : []).map(({ name, holds }) => ({
      violation: { type: 'invariant', name, part: 'always' } as const,
      holds,
    })),
    ...propertyChecks('always'),
    ...(until === undefined ? [] : [goalCheck(engine, until)]),
  ];
  const initial = [...always, ...propertyChecks('initial')];
  return { deadlock, initial, always, step: propertyChecks('step'), constraints, actionConstraints };
}

/**
 * A check that fails when the goal is reached.
 *
 * @throws EvaluationError from the check, if the goal is neither a Boolean nor a set
 */
function goalCheck(engine: Engine, name: string): StateCheck {
  const operator = engine.operator(name);
  if (operator === undefined) throw new Error(`${engine.name} has no state function ${name}`);
  const holds: StateCheck['holds'] = (states, at) => {
    const value = operator.value(states, at, []);
    if (value instanceof TlaSet) return value.elements.length === 0;
    if (typeof value === 'boolean') return !value;
    const message = `the search goal ${name} must be a Boolean or a set, got ${key(value)}`;
    throw new EvaluationError(message);
  };
  return { violation: { type: 'reached', name }, holds };
}
