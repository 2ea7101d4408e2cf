import { InputError, type Json, key, TlaSet, type TlaValue } from '@synod/tla';

/** The constants of a bounded model, by name, as its cfg file assigns them. */
export type Constants = { readonly [name: string]: TlaValue };

/** Formal parameters in their order: each name, and the constant whose elements it ranges over. */
export type Formals = { readonly [formal: string]: string };

/** An action: the states that may come next, each as often as the transcription finds it. */
export interface ActionDefinition<K = unknown, S = unknown> {
  readonly formals: Formals;
  /**
   * The definition in the module, if it has another name: TLC names a step of `Propose == guard /\\ Phase2a(b, s, v)` by the action
   * behind the guard.
   */
  readonly definition?: string;
  next(constants: K, state: S, ...parameters: TlaValue[]): Iterable<S>;
}

/** An operator whose value in each state is compared with TLC's. */
export interface OperatorDefinition<K = unknown, S = unknown> {
  readonly formals: Formals;
  value(constants: K, state: S, ...parameters: TlaValue[]): TlaValue;
  /**
   * With formals, an operator stands as the set of the parameters for which it is TRUE. One that has other values is
   * looked at for each choice of parameters by itself, as `Chosen(1)` and `Chosen(2)`: that is said here.
   */
  readonly each?: boolean;
}

/** One step: the action that it is of, that action's parameters, and the state it leads to. */
export interface Step<S> {
  readonly action: string;
  readonly parameters: readonly TlaValue[];
  readonly state: S;
}

/** The label of a step: its action and that action's parameters. */
export interface Label {
  readonly action: string;
  readonly parameters: readonly TlaValue[];
  /** `Phase2a(0, v1)`, in canonical form: the same label has the same key in every graph. */
  readonly key: string;
}

/** `Phase2a(0, v1)`; an action without parameters is its name alone. */
export function labelKey(action: string, parameters: readonly TlaValue[]): string {
  return parameters.length === 0 ? action : `${action}(${parameters.map(key).join(', ')})`;
}

/** `name == INSTANCE module`: a specification that this one implements, and how its states are seen there. */
export interface RefinementDefinition<K = unknown, S = unknown> {
  /** The name that the instance has in the `.tla` file: `V` in `V == INSTANCE Voting`. */
  readonly name: string;
  /** Those of `V(s) == INSTANCE Voting`: it is implemented once for each choice of parameters, as `V(1)` and `V(2)`. */
  readonly formals?: Formals;
  readonly above: Specification;
  /** The constants of the specification above, from those here. */
  constants(constants: K): unknown;
  /** The refinement mapping. */
  mapping(constants: K, state: S, ...parameters: TlaValue[]): unknown;
}

/**
 * A TLA+ specification, transcribed. Its constants are an argument everywhere, so that two models of it can be
 * looked at side by side.
 *
 * @typeParam K the constants, as the transcription uses them
 * @typeParam S the state: an object with one field a variable
 * @typeParam V its actions and variables, for whoever names them in TypeScript
 */
export interface Specification<K = unknown, S = unknown, V extends Vocabulary = AnyVocabulary> {
  readonly name: string;
  /** The names of the constants, as the module declares them. */
  readonly constantNames: readonly string[];
  readonly variables: readonly string[];
  /** The name that the module gives to Next, if it is another: `LeaderNext`. */
  readonly nextName?: string;
  /**
   * The constants of a model, checked.
   * @throws InputError if one is missing, of the wrong kind, or an ASSUME does not hold
   */
  constants(assignment: Constants): K;
  Init(constants: K): Iterable<S>;
  Next(constants: K, state: S): Iterable<Step<S>>;
  /** Every state that satisfies TypeOK, reachable or not, where there are few enough to list. */
  typeCorrect?(constants: K): Iterable<S>;
  readonly actions: { readonly [name: string]: ActionDefinition<K, S> };
  readonly operators: { readonly [name: string]: OperatorDefinition<K, S> };
  /** Operators without formals that must be TRUE in every reachable state. */
  readonly invariants: readonly string[];
  readonly refinements: readonly RefinementDefinition<K, S>[];
  /** Never there: a place for the type. */
  readonly vocabulary?: V;
}

/**
 * The words of a specification, as a type: its actions with their parameters, and its variables. Values are as traces
 * have them: model values and strings are strings. `synod types` writes one; a specification in TypeScript has one.
 *
 *     interface TwoPhase {
 *       readonly actions: { readonly AskAll: {}; readonly CountYes: { readonly p: 'p1' | 'p2' } };
 *       readonly variables: 'coordinator' | 'mail';
 *     }
 */
export interface Vocabulary {
  readonly actions: object;
  readonly variables: string;
}

/** The words of a specification that nothing is known of. */
export interface AnyVocabulary {
  readonly actions: { readonly [action: string]: { readonly [parameter: string]: Json } };
  readonly variables: string;
}

/** The states that an action yields, as steps of it: what a transcribed Next is put together from. */
export function* steps<S>(
  action: string,
  parameters: readonly TlaValue[],
  states: Iterable<S>,
): Iterable<Step<S>> {
  for (const state of states) yield { action, parameters, state };
}

/**
 * A specification of which only the states and steps count, for one that refines it: its operators are compared in models
 * of its own.
 */
export function onlySteps<K, S>(specification: Specification<K, S>): Specification<K, S> {
  return { ...specification, operators: {}, invariants: [], refinements: [] };
}

/**
 * `UNCHANGED <<…>>`: the named variables, as they are. Spread last into the next state, it lets the compiler
 * refuse a variable that is forgotten or assigned twice.
 */
export function UNCHANGED<S, V extends keyof S>(state: S, ...variables: readonly V[]): Pick<S, V> {
  const same: Partial<Pick<S, V>> = {};
  for (const variable of variables) same[variable] = state[variable];
  return same as Pick<S, V>;
}

/** The method by which a state, or a part of one, tells whether an operator is TRUE for it. */
export const answer: unique symbol = Symbol('answer');

/** An operator that is TRUE or FALSE. */
export type Truth = (k: unknown, of: unknown, ...formals: readonly unknown[]) => boolean;

/** A state, or a part of one, that looks up whether operators are TRUE for it. */
export interface Answering {
  [answer](operator: Truth, k: unknown, formals: readonly unknown[]): boolean;
}

/**
 * Declares that an operator depends only on its arguments. The first two are the constants and the state, or
 * a part of the state. When it is applied to many states, it is evaluated once for all states that it cannot
 * tell apart, and so are operators that use it: `Inv == TypeOK /\ VotesSafe` depends only on whether TypeOK
 * and VotesSafe are TRUE.
 */
export function operator<K, S, A extends [unknown?, unknown?, unknown?]>(
  value: (k: K, s: S, ...formals: A) => boolean,
): (k: K, s: S, ...formals: A) => boolean {
  const truth = value as Truth;
  // Making an array of formals for each call would take longer than many operators.
  const asked = (k: unknown, s: unknown, x?: unknown, y?: unknown, z?: unknown): boolean => {
    const ask = (s as Partial<Answering>)[answer];
    return ask === undefined ? truth(k, s, x, y, z) : ask.call(s as Answering, truth, k, [x, y, z]);
  };
  return asked;
}

/** A set, and what its elements are said to be: the shape that a constant must have. */
export interface Shape {
  /** For the error message: "a set of acceptors". */
  readonly what: string;
  readonly fits: (value: TlaValue) => boolean;
}

/** A value that JavaScript compares with `===`: a model value, a string or an integer. */
export const scalar: Shape = {
  what: 'a model value, a string or an integer',
  fits: (value) => ['symbol', 'string', 'number'].includes(typeof value),
};

export const integer: Shape = { what: 'an integer', fits: (value) => Number.isSafeInteger(value) };

/** A set whose elements all have a shape. */
export function setOf(element: Shape): Shape {
  return {
    what: `a set, each element of it ${element.what}`,
    fits: (value) => value instanceof TlaSet && value.elements.every(element.fits),
  };
}

/**
 * Takes the constants of a module from what a cfg file assigns.
 *
 * @throws InputError if one is missing, has the wrong shape, or is not a constant of the module
 */
export function readConstants(
  module: string,
  shapes: { readonly [name: string]: Shape },
  assignment: Constants,
): Constants {
  for (const name of Object.keys(assignment)) {
    if (shapes[name] === undefined) {
      const known = Object.keys(shapes).join(', ');
      const message = `${name} is not a constant of ${module}; its constants are ${known}`;
      throw new InputError('unknown-constant', message);
    }
  }
  for (const [name, shape] of Object.entries(shapes)) {
    const value = assignment[name];
    if (value === undefined) {
      throw new InputError('missing-constant', `${module} needs a value for its constant ${name}`);
    }
    if (!shape.fits(value)) {
      const message = `the constant ${name} of ${module} must be ${shape.what}, not ${key(value)}`;
      throw new InputError('bad-constant', message);
    }
  }
  return assignment;
}

/**
 * An ASSUME of a module.
 *
 * @param advice says what is wrong with the constants, and what to do
 * @throws InputError if it does not hold
 */
export function assume(module: string, assumption: string, holds: boolean, advice: string): void {
  if (holds) return;
  throw new InputError('assumption', `the constants contradict ${assumption} of ${module}: ${advice}`);
}
