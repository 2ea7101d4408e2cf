import type { Label } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import type { Span } from '../parse/syntax.js';

/**
 * A compiled transition system. A state is `width` 32-bit words, one for the value of each variable. They mean something to the
 * engine that made them only. States are passed as an array and the index of their first word, so that nothing is copied.
 *
 * A rule of TLA+ that is broken on the way is an EvaluationError with its place and the values involved.
 */
export interface Engine {
  /** @deprecated Always absent. Use `decode`. */
  readonly variableBits?: readonly Int32Array[];
  /** @deprecated Always absent. Use `operator`. */
  readonly table?: EngineTable;
  /** The root module. */
  readonly name: string;
  /** @deprecated There is one way to hold states. */
  readonly tier: 'values' | 'packed';
  readonly variables: readonly string[];
  /** The actions that label steps. */
  readonly actions: readonly { readonly name: string; readonly formals: readonly string[] }[];
  readonly width: number;
  /** Where `init` and `next` leave a state, before each call of `emit`. */
  readonly successor: Int32Array;
  /** While `emit` is told of a state: how often that state is generated here. Once, where there is no such field. */
  readonly multiplicity?: number;
  /** Why TLC may find states in more or in fewer ways than `init` and `next` do, a sentence each: they are the same states. */
  readonly uncounted?: readonly string[];
  /** The same model by an engine that finds states in TLC's order, where this one does not. */
  readonly inOrder?: () => Engine;
  /** The same model, with other words, by an engine that is faster where there are many states. `next` may throw `SearchAgain`. */
  readonly forSearch?: () => Engine;
  /** Tells other threads how to have the same words: they load it as `joined`. */
  readonly share?: () => object;
  init(emit: Emit): void;
  /** Every successor that TLC would generate, those included that constraints leave out. */
  next(states: Int32Array, at: number, emit: Emit): void;
  /** The label of a number that `emit` was given. */
  label(number: number): Label;
  readonly invariants: readonly StatePredicate[];
  /** States in which one is FALSE are left out, as TLC does: checked, but neither counted nor expanded. */
  readonly constraints: readonly StatePredicate[];
  readonly actionConstraints: readonly StepPredicate[];
  readonly properties: readonly EngineProperty[];
  /** The specification's fairness, and what the properties say beyond single steps. */
  readonly behaviour?: () => Behaviour;
  /** The value that tells states apart if the cfg file has a VIEW. */
  readonly view: ((states: Int32Array, at: number) => TlaValue) | undefined;
  /** A state that stands for all that the permutations of SYMMETRY make of it: written to `target` at its index. */
  readonly representative:
    | ((states: Int32Array, at: number, target: Int32Array, targetAt: number) => void)
    | undefined;
  readonly checkDeadlock: boolean;
  /** The properties that read `TLCGet("queue")`, also through definitions. They can be checked only during the search. */
  readonly queueProperties?: readonly string[];
  /** Whether anything that is evaluated while exploring prints, or depends on when it is (`TLCGet`). */
  readonly hasEffects?: boolean;
  /** Whether there is an initial predicate and a next-state relation; unless it says no, there is. */
  readonly hasBehaviour?: boolean;
  /** The ASSUMEs, evaluated when they are asked for. Without the list, the compiler has the evaluator judge them. */
  readonly assumptions?: readonly { readonly name: string; readonly holds: () => boolean }[];
  /** The values of the variables, in their order. */
  decode(states: Int32Array, at: number): readonly TlaValue[];
  /** Writes a state's words to `successor`; false if it has no words here (a value that no state of the model has). */
  encode(values: readonly TlaValue[]): boolean;
  /** An operator by its name, `SafeAt` or `V!chosen`; undefined if there is none, or none of a single state. */
  operator(name: string): EngineOperator | undefined;
}

/** Operators with the parameters that they are evaluated for. A program can be made for them. */
export interface AskedOperator {
  readonly name: string;
  readonly parameters: readonly (readonly TlaValue[])[];
}

/** Is told of a state in {@link Engine.successor}; of a step, with the number of its label, or -1 if labels were not asked for. */
export type Emit = (label: number) => void;

export interface StatePredicate {
  readonly name: string;
  readonly holds: (states: Int32Array, at: number) => boolean;
}

export interface StepPredicate {
  readonly name: string;
  readonly holds: (from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean;
}

/** A PROPERTY: what must hold initially, in every state, and over every step. */
export interface EngineProperty {
  readonly name: string;
  readonly initial: (states: Int32Array, at: number) => boolean;
  readonly always: ((states: Int32Array, at: number) => boolean) | undefined;
  readonly step: ((from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean) | undefined;
}

export interface EngineOperator {
  readonly formals: readonly string[];
  readonly value: (states: Int32Array, at: number, parameters: readonly TlaValue[]) => TlaValue;
  /** For many parameters at once. Not every engine has it. */
  readonly bind?: (parameters: readonly (readonly TlaValue[])[]) => BoundOperator;
}

/** An operator with the parameters that it is to be evaluated for. Equal values have one number. */
export interface BoundOperator {
  /**
   * Evaluates it in a state, and writes to `target`, from the index on, the number of the value for each of the parameters.
   */
  readonly evaluate: (states: Int32Array, at: number, target: Int32Array, targetAt: number) => void;
  readonly value: (number: number) => TlaValue;
}

/** Thrown by an engine for searching that has no words for a state: the search begins again, with another one. */
export class SearchAgain extends Error {
  readonly engine: () => Engine;

  constructor(engine: () => Engine) {
    super('a state has no room for another element of a set');
    this.engine = engine;
  }
}

/** Does something with the engine for searching, if there is one: again from the beginning where it has to be another one. */
export function searching<Result>(engine: Engine, work: (engine: Engine) => Result): Result {
  for (let make = engine.forSearch ?? ((): Engine => engine); ; ) {
    try {
      return work(make());
    } catch (error) {
      if (!(error instanceof SearchAgain)) throw error;
      make = error.engine;
    }
  }
}

/** A formula about behaviours over numbered atoms. `=>`, `~>`, `<=>` and quantifiers over constants are written out. */
export type Temporal =
  /** A formula of one state. */
  | { readonly type: 'state'; readonly atom: number; readonly span: Span }
  /** An action; in `[A]_v` with its subscript. */
  | { readonly type: 'step'; readonly atom: number; readonly span: Span }
  /** Whether a step of that atom is possible. */
  | { readonly type: 'enabled'; readonly atom: number; readonly span: Span }
  | { readonly type: 'always' | 'eventually' | 'not'; readonly of: Temporal; readonly span: Span }
  | { readonly type: 'and' | 'or'; readonly items: readonly Temporal[]; readonly span: Span }
  /** `WF_v(A)`, `SF_v(A)`: the atom is `<<A>>_v`. */
  | { readonly type: 'fair'; readonly kind: 'weak' | 'strong'; readonly atom: number; readonly span: Span };

/** Evaluates the atoms of a specification's formulas about behaviours. */
export interface Atoms {
  readonly state: (atom: number, states: Int32Array, at: number) => boolean;
  readonly step: (atom: number, from: Int32Array, fromAt: number, to: Int32Array, toAt: number) => boolean;
  readonly enabled: (atom: number, states: Int32Array, at: number) => boolean;
}

/** The formulas about behaviours of an engine. */
export interface Behaviour {
  readonly atoms: Atoms;
  /** The demands of the specification beyond Init and Next. */
  readonly fairness: readonly Temporal[];
  /** The part of each PROPERTY that goes beyond single states and steps, if there is one. */
  readonly liveness: readonly { readonly name: string; readonly formula: Temporal }[];
}

/** The type of the deprecated `Engine.table`: operators that were evaluated together. */
export interface EngineTable {
  readonly width: number;
  readonly evaluate: (states: Int32Array, at: number, target: Int32Array, targetAt: number) => void;
  column(asked: object): TableColumn | undefined;
}

/** The position of one operator's value in an `EngineTable`. */
export interface TableColumn {
  readonly from: number;
  readonly words: number;
  readonly value: (words: Int32Array, at: number) => TlaValue;
}
