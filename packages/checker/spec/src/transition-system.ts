import { InputError, type TlaValue } from '@synod/tla';
import type { Step } from './specification.js';

/** An action of a model, with the domains of its formal parameters. */
export interface Action {
  readonly name: string;
  /** The name of the TLA+ definition, if it differs from the action's. */
  readonly definition?: string;
  readonly formals: readonly Formal[];
}

/** A formal parameter, the name of the constant it ranges over, and that constant's elements. */
export interface Formal {
  readonly name: string;
  readonly constant: string;
  readonly domain: readonly TlaValue[];
}

/** An operator of a model. Its name may include an instance (`V!SafeAt`) or parameters (`Chosen(1)`). */
export interface Operator<S = unknown> {
  readonly name: string;
  readonly formals: readonly Formal[];
  value(state: S, parameters: readonly TlaValue[]): TlaValue;
}

/** A refinement: the abstract system (`above`) and the refinement mapping into it. */
export interface Refinement<S = unknown> {
  readonly name: string;
  readonly above: TransitionSystem;
  map(state: S): unknown;
}

/**
 * The common interface to a model, whether it is transcribed to TypeScript, exported from TLC or compiled from TLA+.
 * States are opaque: {@link TransitionSystem.decode} returns the values of the variables.
 */
export interface TransitionSystem<S = unknown> {
  readonly name: string;
  readonly variables: readonly string[];
  /** The name of the module's next-state action if it is not `Next`. */
  readonly nextName?: string | undefined;
  /** Empty if the actions are derived from `next`. */
  readonly actions: readonly Action[];
  readonly operators: readonly Operator<S>[];
  readonly invariants: readonly string[];
  readonly refinements: readonly Refinement<S>[];
  init(): Iterable<S>;
  next(state: S): Iterable<Step<S>>;
  /** Enumerates all states that satisfy TypeOK, reachable or not. Undefined if there are too many. */
  readonly typeCorrect: (() => Iterable<S>) | undefined;
  /** The values of a state, in the order of `variables`. */
  decode(state: S): readonly TlaValue[];
  /** The inverse of `decode`. If it is present, `explore` uses it to share equal values between states. */
  readonly encode?: ((values: readonly TlaValue[]) => S) | undefined;
  /** The successors under a single action, whether or not `Next` allows it. */
  perform(state: S, action: string, parameters: readonly TlaValue[]): Iterable<S>;
}

/** Filters the states of a system by a predicate, preserving their order. */
export type StateFilter = <S>(
  system: TransitionSystem<S>,
  states: Iterable<S>,
  condition: (state: S) => boolean,
) => Iterable<S>;

const filterStates: StateFilter = function* (_, states, condition) {
  for (const state of states) if (condition(state)) yield state;
};

/**
 * Replaces the initial states of a system with all type-correct states that satisfy an operator, reachable or not. This
 * corresponds to `INIT TypeOK` or `INIT Inv` in a cfg file.
 *
 * @param operator the name of an operator without parameters
 * @param hasTransitions false disables all transitions, so that each state is checked in isolation
 * @param filter filters the states; the default evaluates the operator on each of them
 * @throws InputError if the system cannot enumerate its type-correct states, or has no such operator
 */
export function withInitialPredicate<S>(
  system: TransitionSystem<S>,
  operator: string,
  hasTransitions: boolean,
  filter: StateFilter = filterStates,
): TransitionSystem<S> {
  const { typeCorrect, operators, name } = system;
  const condition = operators.find(
    (candidate) => candidate.name === operator && candidate.formals.length === 0,
  );
  if (typeCorrect === undefined || condition === undefined) {
    const message = `${name} cannot use ${operator} as its initial predicate; its initial states are defined by Init`;
    throw new InputError('unknown-init', message);
  }
  return {
    ...system,
    init: () => filter(system, typeCorrect(), (state) => condition.value(state, []) === true),
    next: (state) => (hasTransitions ? system.next(state) : []),
  };
}
