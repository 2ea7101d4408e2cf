import type { Unchecked } from '@synod/checklist/internal';

/**
 * The number of actions, transitions or states: in total, certainly covered (`taken`), and only possibly covered
 * (`perhaps`). Coverage is uncertain when a trace matches several behaviours.
 */
export interface CoverageCount {
  readonly total: number;
  readonly taken: number;
  readonly perhaps: number;
}

/** The coverage of a state graph by a suite of traces. It is plain data, as printed by `synod coverage --json`. */
export interface CoverageReport {
  /** The version of this format. */
  readonly coverage: 1;
  readonly spec: string;
  /** The name of the model or graph. */
  readonly against: string;
  /** The SHA-256 of the numbered states, labels and transitions. Reports with the same digest can be merged. */
  readonly graph: string;
  /**
   * Present if the model has no complete state graph, with the reason. Only actions are then measured: `steps` and
   * `states` are undefined, and all their counts are 0.
   */
  readonly unbounded?: string;
  readonly actions: CoverageCount;
  readonly steps: CoverageCount;
  readonly states: CoverageCount;
  /** Coverage per action: uncovered actions first, then by the fraction of transitions covered. */
  readonly byAction: readonly ActionCoverage[];
  /** Coverage by distance from the initial states. A transition is counted at the depth of its source state. */
  readonly byDepth: readonly {
    readonly depth: number;
    readonly states: CoverageCount;
    readonly steps: CoverageCount;
  }[];
  /**
   * For each action, a shortest behaviour that ends in an uncovered or only possibly covered transition of that
   * action, if there is one. Sorted by length.
   */
  readonly missing: readonly MissingStep[];
  readonly traces: readonly CoveredTrace[];
  /** The covered transitions and states, as base64 bit sets: item i is bit `i & 7` of byte `i >> 3`. */
  readonly sets: CoverageSets;
  readonly warnings: readonly string[];
  /** What was not checked, and why. Absent from the reports of earlier versions. */
  readonly unchecked?: readonly Unchecked[];
}

export interface ActionCoverage {
  readonly action: string;
  readonly steps: CoverageCount;
  /** Whether the action was certainly taken. This can be true even if none of its transitions is certainly covered. */
  readonly taken: boolean;
}

export interface MissingStep {
  readonly action: string;
  /** The labels from an initial state, ending with the missing step. */
  readonly behaviour: readonly string[];
  /** The IDs of the step's source and target states. */
  readonly from: number;
  readonly to: number;
  /** Whether the step is possibly covered. */
  readonly perhaps: boolean;
}

/** The result for one trace. Only a conforming trace contributes coverage. */
export interface CoveredTrace {
  readonly files: readonly string[];
  readonly events: number;
  /** `could not tell` means inconclusive. */
  readonly verdict: 'conforms' | 'diverges' | 'could not tell';
  readonly reason?: string;
  /** The number of transitions that the trace certainly covered. `fresh` counts those that no earlier trace covered. */
  readonly steps: number;
  readonly fresh: number;
  /** Whether every behaviour that the trace allows was examined. If not, its coverage is underestimated. */
  readonly exact: boolean;
}

/** The certainly covered (`…Taken`) and possibly covered (`…Perhaps`) parts of a graph. */
export interface CoverageSets {
  readonly stepsTaken: string;
  readonly stepsPerhaps: string;
  readonly statesTaken: string;
  readonly statesPerhaps: string;
  /** Actions that were certainly taken. */
  readonly actionsTaken: readonly string[];
  readonly actionsPerhaps: readonly string[];
}
