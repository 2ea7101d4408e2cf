import type { TlaValue } from '@synod/tla';
import type { Engine } from '../engine.js';
import type { Lowering } from '../lower/environment.js';
import type { Span } from '../parse/syntax.js';
import type { Definition, Formula } from './formula.js';
import type { ActionName, Plan } from './plan.js';

/** A specification and its cfg file, lowered to the IR. This is the input of code generation. */
export interface Lowered
  extends Pick<Engine, 'name' | 'variables' | 'actions' | 'checkDeadlock'>,
    Required<Pick<Engine, 'uncounted'>> {
  readonly init: Plan;
  /** Undefined if the model has no next-state relation. */
  readonly next: Plan | undefined;
  /** The formula that `next` was planned from. */
  readonly nextAction?: Formula | undefined;
  readonly invariants: readonly Named[];
  readonly constraints: readonly Named[];
  readonly actionConstraints: readonly Named[];
  readonly properties: readonly Property[];
  /** The conditions of `_POSSIBLE`. */
  readonly possibilities?: readonly (Named & { readonly isAction: boolean })[];
  /** Properties that hold only if a check passes vacuously. Violating one is no failure. */
  readonly probes?: readonly Property[];
  /** The temporal conjuncts of the specification other than `[][Next]_vars`. */
  readonly fairness: readonly Formula[];
  readonly view: Named | undefined;
  /** The set of permutations of model values that SYMMETRY names. */
  readonly symmetry: Named | undefined;
  /** The constant-level and state-level definitions by name, including those of instances, such as `V!SafeAt`. */
  readonly operators: ReadonlyMap<string, LoweredOperator>;
  readonly assumptions: readonly Named[];
  /** The directives of the cfg file that are ignored. */
  readonly ignored: readonly string[];
  /** Warnings about likely errors that do not prevent model checking. */
  readonly warnings: readonly string[];
  /** The properties with a liveness part. `exploreEngine` does not check that part, which needs the state graph. */
  readonly unchecked: readonly Unchecked[];
  /**
   * Strings and names in the order in which TLC first encounters them, which determines the order of set elements.
   * Strings that are not listed sort last.
   */
  readonly texts: readonly string[];
  /** The values of the model's constants. */
  readonly constants: ReadonlyMap<string, TlaValue>;
  /** The context that was used to lower the specification, with its caches. */
  readonly lowering: Lowering;
}

/** A property with a liveness part, which cannot be checked on single states and steps. */
export interface Unchecked {
  readonly name: string;
  /** Its temporal conjuncts, each with its location. */
  readonly parts: readonly string[];
}

/** A formula that the cfg file names. */
export interface Named {
  readonly name: string;
  readonly body: Formula;
  readonly span: Span;
}

/** An operator that is lowered on first use. */
export interface LoweredOperator extends ActionName {
  /** @throws InputError if it is not supported */
  readonly definition: () => Definition;
}

/**
 * A PROPERTY, split into the conjuncts that must hold initially, in every state, over every step, and over whole
 * behaviours.
 *
 * Each of `steps` is an `[A]_v`: `action` is A, and `unchanged` is `v' = v`. Under a `\A`, where v may depend on
 * the bound variable, `action` is the whole `[A]_v` and `unchanged` is FALSE.
 * `within` is the action name of the enclosing definition.
 */
export interface Property extends Pick<Named, 'name' | 'span'> {
  readonly initial: readonly Formula[];
  readonly always: readonly Formula[];
  readonly steps: readonly {
    readonly action: Formula;
    readonly unchanged: Formula;
    readonly span: Span;
    readonly within: string | undefined;
  }[];
  readonly temporal: readonly Formula[];
}
