import type { MemoryLimit } from '@synod/compiler/explore/internal';
import type { EvaluationError, Place } from '@synod/tla';
import type { Trace } from './trace.js';

/** The result of `checkModel`. Only the verdict `holds` is a pass. */
export type CheckResult = HoldsResult | ViolatedResult | InconclusiveResult;

/**
 * No check failed, and none is in doubt. If a simulation, an option or `TLCSet("exit", TRUE)` narrowed the run, `unchecked` lists what
 * it left out. With the `until` option, it means only that a target state is reachable.
 */
export interface HoldsResult extends ResultDetails {
  readonly verdict: 'holds';
  /** With `until`: a path to the target state. It is a shortest path, except in a simulation and with `depthFirst`. */
  readonly witness?: Trace;
  readonly violation?: undefined;
  readonly counterexample?: undefined;
  readonly reason?: undefined;
}

/** A check failed. The search stops at the first violation, unless `continueAfterViolation` is set. */
export interface ViolatedResult extends ResultDetails {
  readonly verdict: 'violated';
  readonly violation: Violation;
  /** The behaviour that shows the violation. A finite one is a shortest path, except in a simulation and with `depthFirst`. */
  readonly counterexample: Trace;
  readonly witness?: undefined;
  readonly reason?: undefined;
}

/** No violation was found, but the check was incomplete. `unchecked` lists the checks that remain open. */
export interface InconclusiveResult extends ResultDetails {
  readonly verdict: 'inconclusive';
  readonly reason: InconclusiveReason;
  /** With the reason `error`: the error and its location in the specification. */
  readonly error?: EvaluationError;
  /** With the reason `error`: the path to the state that was being checked or expanded when the error occurred. */
  readonly errorTrace?: Trace;
  readonly violation?: undefined;
  readonly counterexample?: undefined;
  readonly witness?: undefined;
}

/**
 * Why a check was incomplete. If several reasons apply, the first in this list is reported.
 *
 * - `error`: an expression could not be evaluated, such as a function applied outside its domain.
 * - `aborted`, `timeout`, `max-states`, `memory`: the signal, `timeoutMs`, `maxStates` or a lack of memory stopped the search.
 * - `no-initial-state`: the model has no states, so nothing was checked. The initial predicate is unsatisfiable, `CONSTRAINT` excludes
 *   every initial state, or a check that needs states was requested for a module without variables.
 * - `simulated`, `exit`: with `until`, the random walks ended, or `TLCSet("exit", TRUE)` stopped the search, before the goal was reached.
 * - `undecided`: the search ended, but a temporal property, a postcondition or `alwaysPossible` could not be decided, for example
 *   because a limit or the signal stopped that later phase. It is also the reason for a doubt that is not allowed, a
 *   denied warning, and a PlusCal translation that is out of date.
 */
export type InconclusiveReason =
  | 'error'
  | 'aborted'
  | 'timeout'
  | 'max-states'
  | 'memory'
  | 'undecided'
  | 'no-initial-state'
  | 'simulated'
  | 'exit';

/** The check that failed. `name` is the name of its definition. */
export type Violation =
  /** An `ASSUME` is false. If it is unnamed, `name` is "the assumption on line N". */
  | { readonly kind: 'assumption'; readonly name: string }
  /** An `INVARIANT` is false in the last state. */
  | { readonly kind: 'invariant'; readonly name: string }
  /** The safety part of a `PROPERTY`, such as a refinement, rejects the initial state, the last state (`always`) or the last step. */
  | { readonly kind: 'property'; readonly name: string; readonly part: 'initial' | 'always' | 'step' }
  /** A fair, infinite behaviour violates a `PROPERTY`. The counterexample has a `loop`. */
  | { readonly kind: 'liveness'; readonly name: string }
  /** The last state has no successor. */
  | { readonly kind: 'deadlock'; readonly name?: undefined }
  /** An `Assert` failed in the last state or in a step from it. `error.place` is its location. */
  | {
      readonly kind: 'assertion';
      readonly name?: undefined;
      readonly message: string;
      readonly error: EvaluationError;
    }
  /** A `POSTCONDITION` is false. */
  | { readonly kind: 'postcondition'; readonly name: string }
  /** No behaviour of a trace specification matches this record, such as `Log[3]`. `counterexample.unmatched` describes it. */
  | { readonly kind: 'unmatched'; readonly name: string }
  /** With `alwaysPossible`: the goal is unreachable from the last state. */
  | { readonly kind: 'dead-end'; readonly name: string }
  /**
   * With `until` or `_POSSIBLE`: no explored state or step satisfies the definition. The counterexample is empty. If a constraint, a view or symmetry may
   * have hidden such a state, `message` and `warnings` say so.
   */
  | { readonly kind: 'unreachable'; readonly name: string };

/** The fields that every result has. */
export interface ResultDetails {
  /** The name of the root module. */
  readonly model: string;
  /** The limit that the search reached, if it ran out of memory. */
  readonly memoryLimit?: MemoryLimit;
  /** A one-line summary, suitable for a log or a failed assertion. Its wording may change. */
  readonly message: string;
  readonly stats: Stats;
  /** The checks that passed on the whole model. */
  readonly passed: readonly Check[];
  /** The checks that were not run, or not completed. */
  readonly unchecked: readonly IncompleteCheck[];
  /** Likely mistakes in the specification or the cfg file, and the run's doubts, warnings and limits of scope. */
  readonly warnings: readonly string[];
  /** The cfg sections that have no effect here, such as `_PERIODIC`. */
  readonly ignored: readonly string[];
  /** The symmetry that reduced the state space, if any. `stats` then counts equivalence classes. */
  readonly symmetry: string | undefined;
  /** The result of the `alwaysPossible` option. It is computed even if another check fails. */
  readonly alwaysPossible: AlwaysPossibleResult | undefined;
  /** With `explainFairness`: one entry for each property that holds only because of fairness. */
  readonly unfairLoops: readonly UnfairLoop[];
  /** With `coverage`: the steps of each action. */
  readonly coverage?: readonly ActionCoverage[] | undefined;
  /** With `conditions`: the conditions of the actions that the model does not test. */
  readonly conditions?: ConditionsResult | undefined;
  /** With `continueAfterViolation` and the verdict `violated`: each violated check in the order found, starting with `violation`. */
  readonly violations?: readonly FoundViolation[] | undefined;
}

/** A violated check, with its counterexample. */
export interface FoundViolation {
  /** In a simulation with a `durationMs`: the seed that finds it with `workers: 1`. */
  readonly seed?: number;
  readonly violation: Violation;
  readonly counterexample: Trace;
  /** A one-line summary. Its wording may change. */
  readonly message: string;
}

/** How often an action of the next-state relation was taken. */
export interface ActionCoverage {
  readonly name: string;
  /**
   * The generated steps, as in TLC: those to known states and those that a constraint excludes count too. So do the
   * steps of the actions that this one consists of. The number is approximate if the search ended early.
   */
  readonly steps: number;
}

/** Which conditions of the actions the model tests. An empty list does not prove that the model is large enough. */
export interface ConditionsResult {
  /** The number of conditions. It is 0 if the model was not compiled in time. */
  readonly total: number;
  readonly untested: readonly UntestedCondition[];
  /** How many were shown neither to be tested nor to be untested. */
  readonly undecided: number;
  /** Present unless every condition was judged. */
  readonly reason?: string | undefined;
}

/** A condition that decides nothing: either the model is too small to test it, or it is redundant. */
export interface UntestedCondition {
  readonly text: string;
  readonly place: Place;
  /** The definition that contains it. */
  readonly definition: string;
  /** If the condition always has one of these values, the same states and steps result. */
  readonly values: readonly boolean[];
}

/** The size of the search. The counts equal those of TLC with one worker. */
export interface Stats {
  /** Distinct states. In a simulation, the total length of all walks. */
  readonly states: number;
  /** Generated states, including duplicates. Undefined for the few models in which TLC's count cannot be reproduced. */
  readonly generated: number | undefined;
  /** The number of breadth-first levels. In a simulation or with `depthFirst`, the length of the longest walk or path taken. */
  readonly depth: number;
  /** The number of random walks, which may be 0 if the search beside them was quick. Undefined unless this was a simulation. */
  readonly walks: number | undefined;
  /** Present after a simulation with a `durationMs`. */
  readonly simulation?: {
    /** The steps that the walks of all threads took. */
    readonly steps: number;
    /** The seed of the thread that ended the run, which takes the same walks with `workers: 1`. Otherwise the given seed. */
    readonly seed: number;
    /** The actions of which no step was checked. */
    readonly neverTaken: readonly string[];
    /** The total length of all walks. */
    readonly states?: number;
    /** Present unless the simulation is `unguided`. */
    readonly search?: SearchBesideWalks;
    readonly unguided?: Unguided;
  };
  /** For a trace specification: the most records that one behaviour matched, and the length of its logs. */
  readonly records?: { readonly matched: number; readonly total: number };
  /** The number of threads that were used, including the calling one. */
  readonly workers: number;
  /** The memory used for the set of seen states. */
  readonly stateBytes: number;
  /** The time taken to load, compile and search the model. */
  readonly durationMs: number;
}

/** How far the exhaustive search beside the walks got. */
export interface SearchBesideWalks {
  readonly states: number;
  /** Invariants and action properties were checked on every behaviour with up to this many states. */
  readonly depth: number;
  /**
   * - `verdict`: it explored every state, or found something. The result and its other `stats` are those of this search.
   * - `depth`, `memory`: it reached a limit, and left the rest of the run to the walks.
   * - `stopped`: the run ended first.
   */
  readonly end: 'verdict' | 'depth' | 'memory' | 'stopped';
}

/** The operator because of which a simulation with a `durationMs` has one thread, no guidance and no exhaustive search. */
export interface Unguided {
  readonly operator: string;
  readonly place: Place;
}

/** A check that the cfg file or an option requests. */
export interface Check {
  readonly kind: 'invariant' | 'property' | 'postcondition' | 'deadlock' | 'always-possible';
  /** The name of the definition, or `deadlock`. */
  readonly name: string;
}

/** A check that neither passed nor failed. */
export interface IncompleteCheck extends Check {
  /**
   * - `partial`: it was evaluated on only part of the model, and did not fail there.
   * - `undecided`: it could not be evaluated, for example because it needs the complete state graph.
   * - `skipped`: the `check` or `until` option disabled it.
   */
  readonly status: 'partial' | 'undecided' | 'skipped';
  /** A human-readable explanation. */
  readonly reason: string;
}

/** Whether a goal stays reachable from every reachable state. */
export interface AlwaysPossibleResult {
  /** The definition that is the goal. */
  readonly name: string;
  /** The actions that a path to the goal may not use. */
  readonly without: readonly string[];
  readonly verdict: 'holds' | 'violated' | 'inconclusive';
  /** Why the verdict is inconclusive. */
  readonly reason?: string;
  /** The number of states from which the goal is unreachable. */
  readonly deadEnds: number;
  /** A shortest path to a dead end, if there is one. */
  readonly counterexample?: Trace;
}

/** An infinite behaviour that would violate a property, and the fairness conditions that exclude it. */
export interface UnfairLoop {
  /** The name of the property. */
  readonly name: string;
  readonly trace: Trace;
  /** The fairness conditions that this behaviour violates, as TLA+ text. */
  readonly excludedBy: readonly string[];
  /** Other fairness conditions without which the property would not hold. */
  readonly alsoNeeded: readonly string[];
}
