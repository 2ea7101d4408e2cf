import type { Label } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import type { Span } from './parse/syntax.js';

/**
 * A compiled transition system. A state is encoded as `width` 32-bit words, which are meaningful only to the engine
 * that produced them. To avoid copying, a state is passed as an array and the index of its first word.
 *
 * Its functions throw `EvaluationError`, with the location and the values involved, if an expression cannot be evaluated.
 */
export interface Engine {
  /** The root module. */
  readonly name: string;
  readonly variables: readonly string[];
  /** The actions that label steps. */
  readonly actions: readonly { readonly name: string; readonly formals: readonly string[] }[];
  /**
   * Present if the model was compiled with `countSteps`: each nesting of actions that can take a step, outermost
   * first. A step of the path with index `i` is emitted with the label `-2 - i`.
   */
  readonly actionPaths?: readonly (readonly string[])[];
  readonly width: number;
  /** The buffer in which `init` and `next` put a state before each call of `emit`. */
  readonly successor: Int32Array;
  /** During a call to `emit`: how many consecutive times the emitted state is generated. The default is 1. */
  readonly multiplicity?: number;
  /**
   * The reasons why TLC's count of generated states may differ from the number of states that `init` and `next`
   * emit. The set of distinct states is the same.
   */
  readonly uncounted?: readonly string[];
  /**
   * Returns a memoizing engine for the same model, with a different state encoding, that is faster for large searches.
   * Use it through `withSearchEngine`, because the search may have to restart.
   */
  readonly forSearch?: () => Engine;
  /** Returns the shared state encoding. A worker thread uses the same encoding if it is given this as `ModelPrograms.joined`. */
  readonly share?: () => object;
  /** Imports the values that other threads have added to the shared encoding. Call it before using states from those threads. */
  readonly catchUp?: () => void;
  /** Lets a search bound the memory of a memoizing engine. */
  readonly memory?: {
    /** An estimate of this thread's interned values. */
    readonly valueBytes: () => number;
    readonly memoBytes: () => number;
    /** The compact copies of the values in states, which all threads share. */
    readonly sharedBytes: () => number;
    /** Returns another engine with the same state encoding. */
    readonly withEmptyCaches: () => Engine;
  };
  init(emit: Emit): void;
  /** Emits every successor that TLC would generate, including those that violate a constraint. */
  next(states: Int32Array, at: number, emit: Emit): void;
  /** Decodes a label number that was passed to `emit`. */
  label(number: number): Label;
  readonly invariants: readonly StatePredicate[];
  /** As in TLC, a state that violates a constraint is checked, but neither counted nor expanded. */
  readonly constraints: readonly StatePredicate[];
  readonly actionConstraints: readonly StepPredicate[];
  readonly properties: readonly EngineProperty[];
  /** The conditions of `_POSSIBLE` that have no side effects. A state predicate reads the first state. */
  readonly possibilities?: readonly (StepPredicate & { readonly isAction: boolean })[] | undefined;
  /** Those of `Lowered.probes` that are about states or steps. */
  readonly probes?: (() => readonly EngineProperty[]) | undefined;
  /** The fairness conditions of the specification, and the liveness parts of the properties. */
  readonly behaviour?: () => Behaviour;
  /** The value of the cfg file's VIEW, which identifies a state. */
  readonly view: ((states: Int32Array, at: number) => TlaValue) | undefined;
  /** With `view`: a number that identifies the VIEW's value. It is the same in all threads that share the state encoding. */
  readonly viewWord?: ((states: Int32Array, at: number) => number) | undefined;
  /** If the VIEW is a tuple of variables: the indices of their words in a state. */
  readonly viewIndices?: readonly number[] | undefined;
  /** Like `representative`, for only those words, and the same in all threads. It may throw `RestartSearch`. */
  readonly viewRepresentative?: Engine['representative'];
  /** Writes the canonical representative of a state under SYMMETRY to `target`, starting at `targetAt`. */
  readonly representative:
    | ((states: Int32Array, at: number, target: Int32Array, targetAt: number) => void)
    | undefined;
  readonly checkDeadlock: boolean;
  /**
   * The properties that read `TLCGet("queue")`, directly or through definitions. They can be checked only during the
   * search.
   */
  readonly queueProperties?: readonly string[];
  /**
   * Whether the search evaluates an expression that has side effects: it prints, or its value depends on when it is
   * evaluated, as with `TLCGet`.
   */
  readonly hasEffects?: boolean;
  /** Whether the model has an initial predicate and a next-state relation. The default is true. */
  readonly hasBehaviour?: boolean;
  /** The ASSUMEs, evaluated on demand. */
  readonly assumptions?: readonly { readonly name: string; readonly holds: () => boolean }[];
  /** The values of the variables, in declaration order. */
  decode(states: Int32Array, at: number): readonly TlaValue[];
  /** Encodes a state into `successor`. Returns false if one of the values cannot occur in a state of the model. */
  encode(values: readonly TlaValue[]): boolean;
  /**
   * Looks up an operator by name, such as `SafeAt` or `V!chosen`. Returns undefined unless it exists and is
   * constant-level or state-level.
   */
  operator(name: string): EngineOperator | undefined;
}

/** An operator with the argument lists for which it will be evaluated. */
export interface OperatorRequest {
  readonly name: string;
  readonly parameters: readonly (readonly TlaValue[])[];
}

/**
 * Called for each generated state, which is in `Engine.successor`. `label` is the number of the step's label, or
 * -1 if labels are disabled (but see `Engine.actionPaths`).
 */
export type Emit = (label: number) => void;

export interface StatePredicate {
  readonly name: string;
  readonly holds: (states: Int32Array, at: number) => boolean;
}

export interface StepPredicate {
  readonly name: string;
  readonly holds: (from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean;
}

/** A PROPERTY, split into the predicates that must hold initially, in every state, and over every step. */
export interface EngineProperty {
  readonly name: string;
  readonly initial: (states: Int32Array, at: number) => boolean;
  readonly always: ((states: Int32Array, at: number) => boolean) | undefined;
  readonly step: ((from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean) | undefined;
}

export interface EngineOperator {
  readonly formals: readonly string[];
  readonly value: (states: Int32Array, at: number, parameters: readonly TlaValue[]) => TlaValue;
  /** Prepares the operator for evaluating many argument lists together. Only memoizing engines provide it. */
  readonly bind?: (parameters: readonly (readonly TlaValue[])[]) => BoundOperator;
}

/** An operator bound to several argument lists. Its results are interned, so equal values have the same id. */
export interface BoundOperator {
  /**
   * Evaluates the operator in a state, and writes the id of the result for each argument list to `target`, starting at
   * `targetAt`.
   */
  readonly evaluate: (states: Int32Array, at: number, target: Int32Array, targetAt: number) => void;
  readonly value: (number: number) => TlaValue;
}

/** Thrown by a memoizing engine that cannot encode a state. The search must restart with the new engine. */
export class RestartSearch extends Error {
  readonly engine: () => Engine;

  constructor(engine: () => Engine) {
    super('a set outgrew its bit field in the state encoding');
    this.engine = engine;
  }
}

/**
 * Runs `work` with the engine's `forSearch` variant, if it has one. `work` is restarted whenever the state encoding has
 * to change.
 */
export function withSearchEngine<Result>(engine: Engine, work: (engine: Engine) => Result): Result {
  for (let createEngine = engine.forSearch ?? ((): Engine => engine); ;) {
    try {
      return work(createEngine());
    } catch (error) {
      if (!(error instanceof RestartSearch)) throw error;
      createEngine = error.engine;
    }
  }
}

/** A temporal formula over numbered atoms. `=>`, `~>`, `<=>` and quantifiers over constant sets are expanded. */
export type Temporal =
  /** A state predicate. */
  | { readonly type: 'state'; readonly atom: number; readonly span: Span }
  /** An action. For `[A]_v`, the atom includes the subscript. */
  | { readonly type: 'step'; readonly atom: number; readonly span: Span }
  /** Whether the atom's action is enabled. */
  | { readonly type: 'enabled'; readonly atom: number; readonly span: Span }
  | { readonly type: 'always' | 'eventually' | 'not'; readonly of: Temporal; readonly span: Span }
  | { readonly type: 'and' | 'or'; readonly items: readonly Temporal[]; readonly span: Span }
  /** `WF_v(A)`, `SF_v(A)`: the atom is `<<A>>_v`. */
  | { readonly type: 'fair'; readonly kind: 'weak' | 'strong'; readonly atom: number; readonly span: Span };

/** Evaluates the atoms of a specification's temporal formulas. */
export interface Atoms {
  readonly state: (atom: number, states: Int32Array, at: number) => boolean;
  readonly step: (atom: number, from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean;
  readonly enabled: (atom: number, states: Int32Array, at: number) => boolean;
}

/** The temporal formulas of a model. */
export interface Behaviour {
  readonly atoms: Atoms;
  /** The temporal conjuncts of the specification other than `[][Next]_vars`. */
  readonly fairness: readonly Temporal[];
  /** The liveness part of each PROPERTY that has one: the part that cannot be checked on single states and steps. */
  readonly liveness: readonly { readonly name: string; readonly formula: Temporal }[];
  /** Those of `Lowered.probes` that are about behaviours. */
  readonly probes?: Behaviour['liveness'];
}
