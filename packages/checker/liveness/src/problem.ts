import type { StateGraph } from '@synod/spec';
import type { Fairness } from './fairness.js';

/** The goal that every fair behaviour must reach. Each predicate takes a state index. */
export type Goal =
  /** `<>P` */
  | { readonly type: 'eventually'; readonly holds: (state: number) => boolean }
  /** `P ~> Q` */
  | {
      readonly type: 'leadsTo';
      readonly from: (state: number) => boolean;
      readonly to: (state: number) => boolean;
    };

/**
 * A claim about the fair behaviours of a graph: the infinite behaviours that start in an initial state, take allowed
 * steps or stutter, and satisfy every fairness condition. A behaviour may stutter forever.
 */
export interface LivenessProblem {
  readonly graph: StateGraph;
  readonly fairness: readonly Fairness[];
  /**
   * Whether the step with this index may be taken. By default, all steps are allowed. As in TLA+, forbidding a step
   * does not change whether its action is ENABLED.
   */
  readonly allowed?: ((step: number) => boolean) | undefined;
  readonly goal: Goal;
}
