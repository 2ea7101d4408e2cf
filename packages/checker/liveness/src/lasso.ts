import type { Label, StateGraph } from '@synod/spec';

/** An infinite behaviour of a finite graph: a prefix, followed by a cycle that repeats forever. */
export interface Lasso {
  /** Its initial state. */
  readonly start: number;
  /** The indices of the steps of the prefix. */
  readonly prefix: readonly number[];
  /** The indices of the steps of the cycle. If it is empty, the behaviour stutters forever at the end of the prefix. */
  readonly cycle: readonly number[];
}

/** A lasso as states and labels. */
export interface UnrolledLasso {
  /** The states of the prefix and of one pass through the cycle. */
  readonly states: readonly number[];
  /**
   * The step labels: `labels[i]` leads out of `states[i]`. If there is a cycle, the last label closes it.
   */
  readonly labels: readonly Label[];
  /** The index in `states` to which the cycle returns. */
  readonly backTo: number;
  /** Whether the behaviour stutters forever in its last state. */
  readonly stutters: boolean;
}

/** Converts a lasso to states and labels. */
export function unroll(graph: StateGraph, { start, prefix, cycle }: Lasso): UnrolledLasso {
  const steps = [...prefix, ...cycle];
  const states = [start, ...steps.map((step) => graph.targets[step] as number)];
  return {
    // The last step of a cycle leads to a state that is already listed.
    states: cycle.length === 0 ? states : states.slice(0, -1),
    labels: steps.map((step) => graph.labels[graph.stepLabels[step] as number] as Label),
    backTo: prefix.length,
    stutters: cycle.length === 0,
  };
}
