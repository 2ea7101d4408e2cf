import { type Json, key, type TlaValue } from '@synod/tla';
import type { Constants } from './constants.js';

/** Formal parameters, in order. Maps each name to the constant set that it ranges over. */
export type Formals = { readonly [formal: string]: string };

/** An action. `next` yields the successor states, possibly with duplicates. */
export interface ActionDefinition<K = unknown, S = unknown> {
  readonly formals: Formals;
  /**
   * The name of the TLA+ definition, if it differs from the action's. For `Propose == guard /\ Phase2a(b, s, v)`, TLC
   * labels the step `Phase2a`, not `Propose`.
   */
  readonly definition?: string;
  next(constants: K, state: S, ...parameters: TlaValue[]): Iterable<S>;
}

/** An operator whose value in each state is compared with TLC's. */
export interface OperatorDefinition<K = unknown, S = unknown> {
  readonly formals: Formals;
  value(constants: K, state: S, ...parameters: TlaValue[]): TlaValue;
  /**
   * By default, an operator with formals is represented as the set of parameter tuples for which it is TRUE. Set this
   * for a non-Boolean operator, to evaluate it separately for each tuple: `Chosen(1)`, `Chosen(2)`.
   */
  readonly each?: boolean;
}

/** A step: an action, its parameters and the successor state. */
export interface Step<S> {
  readonly action: string;
  readonly parameters: readonly TlaValue[];
  readonly state: S;
}

/** The label of a transition: an action and its parameters. */
export interface Label {
  readonly action: string;
  readonly parameters: readonly TlaValue[];
  /** The canonical form, such as `Phase2a(0, v1)`. Equal labels have the same key in every graph. */
  readonly key: string;
}

/** Formats a label as `Phase2a(0, v1)`, or as the bare action name if there are no parameters. */
export function labelKey(action: string, parameters: readonly TlaValue[]): string {
  return parameters.length === 0 ? action : `${action}(${parameters.map(key).join(', ')})`;
}

/** `name == INSTANCE module`: an abstract specification that this one refines, with the refinement mapping. */
export interface RefinementDefinition<K = unknown, S = unknown> {
  /** The instance's name in the `.tla` file: `V` in `V == INSTANCE Voting`. */
  readonly name: string;
  /** The formals of a parameterized instance, `V(s) == INSTANCE Voting`. Refinement is checked for each of `V(1)`, `V(2)`, … */
  readonly formals?: Formals;
  /** The abstract specification. */
  readonly above: Specification;
  /** Derives the constants of the abstract specification (`above`) from those of this one. */
  constants(constants: K): unknown;
  /** The refinement mapping. */
  mapping(constants: K, state: S, ...parameters: TlaValue[]): unknown;
}

/**
 * A TLA+ specification transcribed to TypeScript. Every function takes the constants as an argument, so several models
 * of one specification can be used at the same time.
 *
 * @typeParam K the constants
 * @typeParam S the state: an object with one field per variable
 * @typeParam V the names of the actions and variables, for type-checked references to them
 */
export interface Specification<K = unknown, S = unknown, V extends Vocabulary = AnyVocabulary> {
  readonly name: string;
  /** The names of the constants, as the module declares them. */
  readonly constantNames: readonly string[];
  readonly variables: readonly string[];
  /** The name of the module's next-state action if it is not `Next`, such as `LeaderNext`. */
  readonly nextName?: string;
  /** The module and the cfg file with which `synod conform` compares it, relative to the file that declares it. */
  readonly source?: { readonly module: string; readonly cfg: string };
  /**
   * Set by `specification()`. `Init` then transcribes the cfg file's initial predicate, and a comparison lists the
   * definitions that the code lacks as outside its scope.
   */
  readonly isDeclared?: boolean;
  /**
   * Validates the constants of a model. The bundled specifications accept an array for a set.
   *
   * @throws InputError if a constant is missing or has the wrong shape, or if an ASSUME is false
   */
  constants(assignment: Constants): K;
  Init(constants: K): Iterable<S>;
  Next(constants: K, state: S): Iterable<Step<S>>;
  /** Enumerates all states that satisfy TypeOK, reachable or not. Omitted if there are too many. */
  typeCorrect?(constants: K): Iterable<S>;
  /** If this is empty, the actions are derived from `Next`. */
  readonly actions: { readonly [name: string]: ActionDefinition<K, S> };
  readonly operators: { readonly [name: string]: OperatorDefinition<K, S> };
  /** Operators without formals that must be TRUE in every reachable state. */
  readonly invariants: readonly string[];
  readonly refinements: readonly RefinementDefinition<K, S>[];
  /** A phantom field that carries the type `V`. It is never set. */
  readonly vocabulary?: V;
}

/**
 * The signature of a specification as a type: its actions with their parameters, and its variables. Values have the
 * types they have in traces, so model values are strings. `synod types` generates this type for a TLA+ module.
 *
 *     interface TwoPhase {
 *       readonly actions: { readonly Prepare: {}; readonly ReceiveYes: { readonly p: 'p1' | 'p2' } };
 *       readonly variables: 'coordinator' | 'messages';
 *     }
 */
export interface Vocabulary {
  readonly actions: object;
  readonly variables: string;
}

/** The signature of an unknown specification: it allows any action and variable. */
export interface AnyVocabulary {
  readonly actions: { readonly [action: string]: { readonly [parameter: string]: Json } };
  readonly variables: string;
}

/**
 * Strips the operators, invariants and refinements from a specification, for use as the abstract specification in a
 * refinement. The stripped properties are checked in that specification's own models.
 */
export function withoutProperties<K, S>(specification: Specification<K, S>): Specification<K, S> {
  return { ...specification, operators: {}, invariants: [], refinements: [] };
}

/**
 * `UNCHANGED <<…>>`: copies the named variables. Spread it last into the next state, so that TypeScript reports any
 * variable that is missing or assigned twice.
 */
export function UNCHANGED<S, V extends keyof S>(state: S, ...variables: readonly V[]): Pick<S, V> {
  const unchanged: Partial<Pick<S, V>> = {};
  for (const variable of variables) unchanged[variable] = state[variable];
  return unchanged as Pick<S, V>;
}
