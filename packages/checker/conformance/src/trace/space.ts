import type { Label } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import type { Conjunct } from '../divergence.js';
import type { Pattern } from './pattern.js';

/** Why there are no more steps that answer a question. */
export interface Unfound {
  /** The conditions that values of the log do not meet: they are not in the set that the specification takes them from. */
  readonly outside: readonly Conjunct[];
  /** Whether there were too many steps to look at all. */
  readonly leftOut: boolean;
}

/** An action as far as a space knows it. */
export interface ActionVocabulary {
  /** The names of its parameters; nothing if they are not known. */
  readonly formals: readonly string[] | undefined;
  /** How many parameters its steps carry; nothing if they carry none that could be compared. */
  readonly arity: number | undefined;
}

/** A step from a state that is known. */
export interface SpaceStep {
  readonly label: Label;
  readonly to: number;
}

/** Which steps are asked for. */
export interface StepQuestion {
  /** Any action, if there is none. */
  readonly action: string | undefined;
  /** The condition on each parameter, by position; undefined if there is none. */
  readonly parameters: readonly (Pattern | undefined)[];
  /** Steps with these labels answer too, whatever their parameters: see `coarse` of the space. */
  readonly or?: ReadonlySet<string> | undefined;
  /** The values of the variables after the step, as far as they are known, in their order: steps that do not fit may be left out. */
  readonly after?: readonly (Pattern | undefined)[] | undefined;
  /** Some of the steps are enough, where there are too many to go through all. */
  readonly some?: boolean | undefined;
}

/**
 * Labels that do not say which action a step is of: none at all, or, as TLC calls some steps, the formula that they are
 * found in. A step so labelled may be one of any action.
 */
export interface CoarseLabels {
  readonly labels: ReadonlySet<string>;
  /** Whether no step has another label. */
  readonly all: boolean;
}

/**
 * Where behaviours are searched: the states and steps of a specification, whoever has found them. States are
 * numbers that mean nothing outside of their space.
 */
export interface StateSpace {
  /** The module; empty where that is not known, or looked at elsewhere. */
  readonly name: string;
  /** The name of the space in messages if it has no other (default: `the graph`). */
  readonly called?: string;
  readonly variables: readonly string[];
  readonly actions: ReadonlyMap<string, ActionVocabulary>;
  /** Nothing where each step says which action it is of. */
  readonly coarse?: CoarseLabels | undefined;
  readonly initial: readonly number[];
  values(state: number): readonly TlaValue[];
  /** The steps from a state that answer a question, each once. */
  steps(state: number, question: StepQuestion): Iterable<SpaceStep>;
  /** Missing where all steps are looked at, and parameters are not held against sets. */
  readonly unfound?: ((state: number, question: StepQuestion) => Unfound) | undefined;
  /** The parameters with which steps of an action may be labelled at all, of those that fit what is said of them. */
  parameters(question: StepQuestion): Iterable<readonly TlaValue[]>;
  /** The values that one parameter of an action is taken from, where that is known without looking at steps. */
  readonly range?: ((action: string, parameter: number) => readonly TlaValue[]) | undefined;
  /** The value of an operator without arguments in a state. Undefined: the space does not know the operator. */
  operator(name: string): ((state: number) => TlaValue) | undefined;
  /** The operators it knows; undefined if it knows of none. */
  readonly operators: readonly string[] | undefined;
  /** The invariants of the model; undefined if they are not known. */
  readonly invariants?: readonly StateInvariant[] | undefined;
}

/** An invariant, evaluated in the states of a space. */
export interface StateInvariant {
  readonly name: string;
  /** @throws SynodError if it cannot be evaluated */
  readonly holds: (state: number) => boolean;
}
