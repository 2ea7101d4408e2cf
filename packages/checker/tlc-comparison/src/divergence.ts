import type { Label, Paths, StateGraph } from '@synod/spec';
import { type StateValues, stateValues } from '@synod/state-space/internal';

/** One step of a path: its label and the resulting state. */
export interface PathStep {
  readonly label: Label;
  readonly state: StateValues;
}

/** A shortest behaviour that leads to a divergence. */
export interface Path {
  readonly initial: StateValues;
  readonly steps: readonly PathStep[];
}

/**
 * The source of a state graph: the graph exported by TLC (`expected`), the compiled TLA+ specification (`compiled`), or the
 * TypeScript specification (`actual`).
 */
export type Side = 'expected' | 'compiled' | 'actual';

/** In a three-way comparison, the sides that have a state or transition and those that lack it. */
export interface Sides {
  readonly has: readonly Side[];
  readonly lacks: readonly Side[];
}

/** An initial state that not every side has. */
export interface InitialDivergence {
  readonly type: 'initial';
  /** The first side that has the state, in the order expected, actual, compiled. */
  readonly onlyIn: Side;
  /** Present only in a three-way comparison. */
  readonly sides?: Sides;
  readonly state: StateValues;
}

/** A transition that not every side has, from a state that all sides have. */
export interface StepDivergence {
  readonly type: 'step';
  /** The first side that has the transition, in the order expected, actual, compiled. */
  readonly onlyIn: Side;
  /** Present only in a three-way comparison. */
  readonly sides?: Sides;
  readonly path: Path;
  readonly label: Label;
  readonly target: StateValues;
  /** Each side's successors of this state under this label. */
  readonly expectedTargets: readonly StateValues[];
  readonly actualTargets: readonly StateValues[];
  readonly compiledTargets?: readonly StateValues[];
  /** Whether the TypeScript side is an entry of the table `actions`, and not `Next`. */
  readonly isInTable?: boolean;
  /** The number of transitions of this action, over all shared states, on which the sides differ in this way. */
  readonly count: number;
}

/** An operator whose values differ in a state. */
export interface OperatorDivergence {
  readonly type: 'operator';
  readonly operator: string;
  readonly path: Path;
  /** The values as canonical text. For an operator with parameters, the set of arguments for which it is TRUE. */
  readonly expected: string;
  readonly actual: string;
  readonly compiled?: string;
  /** The number of states in which the sides differ in this way. */
  readonly count: number;
}

/** An invariant violation. */
export interface InvariantDivergence {
  readonly type: 'invariant';
  readonly invariant: string;
  /** The side on which the invariant is violated. Default: the TypeScript specification. */
  readonly side?: Side;
  readonly path: Path;
  readonly count: number;
}

/** A transition, or an initial state (`label` absent), that the abstract specification does not allow. */
export interface RefinementDivergence {
  readonly type: 'refinement';
  /** The instance name: `V`, or `V!C` if the abstract specification `V` in turn refines `C`. */
  readonly refinement: string;
  /** The name of the abstract specification. */
  readonly above: string;
  /** The name of the abstract specification's next-state relation, if it is not Next. */
  readonly next?: string;
  /** The violated definition, such as `V!Next`, if the violation was found in the instantiated module. */
  readonly definition?: string;
  readonly path: Path;
  readonly label?: Label;
  readonly target?: StateValues;
  /** The source and target states under the refinement mapping. */
  readonly mappedFrom: StateValues;
  readonly mappedTo?: StateValues;
  readonly count: number;
}

/** A PROPERTY in the cfg file that the compiled specification violates, in a state or on a transition. */
export interface PropertyDivergence {
  readonly type: 'property';
  readonly property: string;
  readonly path: Path;
  readonly label?: Label;
  readonly target?: StateValues;
  readonly count: number;
}

export type Divergence =
  | InitialDivergence
  | StepDivergence
  | OperatorDivergence
  | InvariantDivergence
  | RefinementDivergence
  | PropertyDivergence;

/** Returns a shortest behaviour that reaches a state. */
export function pathTo(graph: StateGraph, paths: Paths, state: number): Path {
  const steps = paths.to(state);
  const labelled = steps.map((step) => ({
    label: graph.labels[graph.stepLabels[step] as number] as Label,
    state: graph.targets[step] as number,
  }));
  return {
    initial: stateValues(graph, paths.start(state)),
    steps: labelled.map((step) => ({ label: step.label, state: stateValues(graph, step.state) })),
  };
}
