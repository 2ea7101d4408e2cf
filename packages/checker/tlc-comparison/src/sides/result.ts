import type { Paths, StateGraph } from '@synod/spec';
import type { OperatorColumn, OperatorTable } from '@synod/state-space/internal';
import {
  type InvariantDivergence,
  type PropertyDivergence,
  pathTo,
  type RefinementDivergence,
} from '../divergence.js';
import type { RefinementCheck } from '../refinement.js';

/**
 * The state limit for exploring one side of a comparison (the TLA+ or the TypeScript specification), given the expected
 * state count, such as TLC's. A side that exceeds the limit cannot match, and may have infinitely many states.
 */
export function maxStates(expected: number): number {
  return expected * 3 + 1000;
}

/** Reports the first violation of an invariant, given its value in each state. */
export function invariantViolations(
  invariant: string,
  { texts, numbers }: OperatorColumn = { texts: [], numbers: new Int32Array(0) },
  graph: StateGraph,
  paths: Paths,
  side?: InvariantDivergence['side'],
): readonly InvariantDivergence[] {
  const trueId = texts.indexOf('TRUE');
  const violating = paths.order.filter((state) => trueId < 0 || numbers[state] !== trueId);
  const [first] = violating;
  if (first === undefined) return [];
  const path = pathTo(graph, paths, first);
  return [{ type: 'invariant', invariant, ...(side && { side }), path, count: violating.length }];
}

/** The result of exploring one side: its state graph, and the value of each operator in each state. */
export interface SideResult {
  readonly graph: StateGraph;
  readonly operators: OperatorTable;
}

/** The result of exploring the TypeScript specification. */
export interface TypeScriptResult extends SideResult {
  /** The number of states whose transitions were fully explored. They have the lowest IDs. */
  readonly expanded: number;
  readonly invariants: readonly InvariantDivergence[];
  readonly refinements: readonly RefinementCheck[];
}

/** The result of exploring the compiled TLA+ specification. */
export interface CompiledResult extends SideResult {
  readonly expanded: number;
  /** Violations of the invariants and properties in the cfg file. */
  readonly broken: readonly (InvariantDivergence | PropertyDivergence)[];
  /** The properties whose condition on the initial states is false in some reachable state. */
  readonly falseSomewhere?: readonly string[];
  /** The first deadlock, if there is one. Absent if deadlock was not checked. */
  readonly deadlocks?: readonly InvariantDivergence[];
  /** What the exploration evaluated. It is part of the result so that a cached result needs no compilation. */
  readonly evaluated?: EvaluatedChecks;
  /** The refinements that were checked against the instantiated modules. */
  readonly instances?: readonly InstanceCheck[];
}

/** An INSTANCE that a module should refine. */
export interface InstanceRequest {
  /** Such as `V`, `V(1)` or `V!C`. `L!SpecOne` selects one of the specifications of `L`. */
  readonly name: string;
  /** The name of the abstract next-state relation. Default: that of the instance's specification. */
  readonly next?: string | undefined;
  /** The definitions of the instance that the cfg file's properties use. A specification among them is preferred. */
  readonly formulas?: readonly string[];
  /** Do not require initial states to map to abstract initial states. */
  readonly startsAnywhere?: boolean;
  /** Waive the check if the instance does not exist or cannot be evaluated. */
  readonly isOptional?: boolean;
}

/** The refinement holds if there is neither a `divergence` nor an `error`. Fairness is not checked. */
export interface InstanceCheck {
  readonly request: InstanceRequest;
  readonly divergence?: RefinementDivergence;
  /** Whether the refinement holds only because no step changes the abstract state. */
  readonly onlyStutters?: boolean;
  /** Why the instance could not be evaluated. */
  readonly error?: string;
}

/** The checks of a model that its compiled specification evaluated. */
export interface EvaluatedChecks {
  /** None of them is false. `error` says why one could not be evaluated. */
  readonly assumptions: readonly { readonly name: string; readonly error?: string }[];
  readonly invariants: readonly string[];
  readonly properties: readonly string[];
  /** The properties with a part that applies to whole behaviours, such as liveness. That part was not evaluated. */
  readonly temporal: readonly string[];
  /** The properties that say something only about the initial states, and are false in another. */
  readonly statePredicates?: readonly string[];
}
