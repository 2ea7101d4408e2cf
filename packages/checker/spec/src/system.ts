import { InputError, type TlaValue } from '@synod/tla';
import type { Step } from './specification-types.js';

/** An action of a model: its name, and its formals with the values they range over. */
export interface Action {
  readonly name: string;
  /** The definition in the module, if it has another name. */
  readonly definition?: string;
  readonly formals: readonly Formal[];
}

/** A formal parameter, the name of the constant it ranges over, and that constant's elements. */
export interface Formal {
  readonly name: string;
  readonly constant: string;
  readonly domain: readonly TlaValue[];
}

/** An operator of a model, `V!SafeAt` if it is an operator of the specification above; `Chosen(1)` with its parameters. */
export interface Operator<S = unknown> {
  readonly name: string;
  readonly formals: readonly Formal[];
  value(state: S, parameters: readonly TlaValue[]): TlaValue;
}

/** A specification above, as a system of its own, and where each state is found in it. */
export interface Refinement<S = unknown> {
  readonly name: string;
  readonly above: TransitionSystem;
  map(state: S): unknown;
}

/**
 * A specification as every engine sees it, whether it is transcribed, exported or compiled. States are
 * opaque: {@link TransitionSystem.decode} gives the values of the variables.
 */
export interface TransitionSystem<S = unknown> {
  readonly name: string;
  readonly variables: readonly string[];
  /** The name that the module gives to Next, if it is another. */
  readonly nextName?: string | undefined;
  readonly actions: readonly Action[];
  readonly operators: readonly Operator<S>[];
  readonly invariants: readonly string[];
  readonly refinements: readonly Refinement<S>[];
  init(): Iterable<S>;
  next(state: S): Iterable<Step<S>>;
  /** Every state that satisfies TypeOK, reachable or not, where there are few enough to list. */
  readonly typeCorrect: (() => Iterable<S>) | undefined;
  /** The values of the variables, in their order. */
  decode(state: S): readonly TlaValue[];
  /** The state with these values of the variables: with it, exploring keeps one object of those that are equal. */
  readonly encode?: ((values: readonly TlaValue[]) => S) | undefined;
  /** The steps of one action alone, whatever Next says of it. */
  perform(state: S, action: string, parameters: readonly TlaValue[]): Iterable<S>;
}

/** Those states of a system for which a condition is TRUE, in their order. */
export type PickStates = <S>(
  system: TransitionSystem<S>,
  states: Iterable<S>,
  condition: (state: S) => boolean,
) => Iterable<S>;

const oneByOne: PickStates = function* (_, states, condition) {
  for (const state of states) if (condition(state)) yield state;
};

/**
 * The same system started in every type-correct state for which an operator is TRUE, reachable or not: what a
 * model with `INIT TypeOK` or `INIT Inv` is.
 *
 * @param operator an operator without arguments
 * @param steps whether there are any: without them, each state is looked at by itself
 * @param pick finds the states for which it is TRUE; asking them one by one, unless given
 * @throws InputError if the system cannot list its type-correct states, or has no such operator
 */
export function startWhere<S>(
  system: TransitionSystem<S>,
  operator: string,
  steps: boolean,
  pick: PickStates = oneByOne,
): TransitionSystem<S> {
  const { typeCorrect, operators, name } = system;
  const condition = operators.find(
    (candidate) => candidate.name === operator && candidate.formals.length === 0,
  );
  if (typeCorrect === undefined || condition === undefined) {
    const message = `${name} cannot be started where ${operator} holds; its initial states are Init`;
    throw new InputError('unknown-init', message);
  }
  return {
    ...system,
    init: () => pick(system, typeCorrect(), (state) => condition.value(state, []) === true),
    next: (state) => (steps ? system.next(state) : []),
  };
}
