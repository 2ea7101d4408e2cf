import type { Unchecked } from '@synod/checklist/internal';
import type { Place, TlaValue } from '@synod/tla';

/** The result of `prove`. */
export interface ProofResult {
  /**
   * `proved` if at least one theorem was attempted, and every attempted theorem is proved. Otherwise `failed` if a
   * theorem has a counterexample, and `unknown` if none does.
   */
  readonly verdict: 'proved' | 'failed' | 'unknown';
  /** One sentence that summarizes the result. */
  readonly message: string;
  readonly module: string;
  readonly theorems: readonly TheoremResult[];
  readonly warnings: readonly string[];
  /** What was not checked, and why. `prove` always sets it. */
  readonly unchecked?: readonly Unchecked[];
}

/** The result for a theorem, a requested invariant, or an assumption of the abstract module in a refinement. */
export interface TheoremResult {
  /** The theorem's name, or `line N` if it has none. */
  readonly name: string;
  /** The formula, on one line. */
  readonly statement: string;
  readonly place: Place;
  /** `not attempted` is for liveness properties. */
  readonly outcome: 'proved' | 'failed' | 'unknown' | 'not attempted';
  /** Why the theorem was not proved, and what to do about it. Absent if it was proved. */
  readonly reason?: string;
  /** The location of the failed or unproved obligation, or of the unsupported construct. */
  readonly at?: Place;
  /** Present if and only if the outcome is `failed`. */
  readonly counterexample?: Counterexample;
  /** Whether the theorem also has a liveness part, which was not attempted. */
  readonly hasLiveness: boolean;
  /** The liveness conjuncts that were not attempted. `prove` always sets it. */
  readonly skipped?: readonly { readonly formula: string; readonly place: Place }[];
  /** The invariants that were proved earlier, and were available to this proof. */
  readonly using: readonly string[];
  /** What the proof assumes in addition to the ASSUMEs, as TLA+ formulas such as `N \in Int`. */
  readonly assuming: readonly string[];
  /** With the `infer` option: the inferred conjuncts that make the invariant inductive, in TLA+ syntax. */
  readonly inferred?: readonly string[];
  readonly seconds: number;
}

/** A counterexample from the solver or from the cfg file's model, confirmed by evaluating the specification on its concrete values. */
export interface Counterexample {
  /**
   * - `reachable`: `states` is a behaviour of the specification, so the theorem is false.
   * - `state`: the theorem is false for these constants and states.
   * - `induction`: `states` starts in a state that satisfies the invariants, but that may not be reachable. The theorem
   *   may still be true, but its proof then needs a stronger invariant.
   */
  readonly kind: 'reachable' | 'state' | 'induction';
  /** The conjunct or the action that is false or cannot be evaluated. */
  readonly violated: string;
  /** The error message, if `violated` cannot be evaluated. */
  readonly error?: string;
  readonly constants: { readonly [name: string]: TlaValue };
  readonly states: readonly CounterexampleState[];
}

export interface CounterexampleState {
  /** The action that leads to this state. Absent for the first state. */
  readonly action?: string;
  readonly values: { readonly [variable: string]: TlaValue };
}
