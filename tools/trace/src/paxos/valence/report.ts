import type { SlowProcessRun, ValenceGraph, ValenceReport } from '@synod/explorer/internal';

/** Everything that `synod valence` prints. */
export interface Report extends ValenceReport {
  readonly valenceGraph: ValenceGraph;
  readonly variant: Variant | undefined;
}

/** A bundled algorithm that does not wait for the deciding process, and the run in which it decides twice. */
export interface Variant extends SlowProcessRun {
  readonly name: string;
  readonly valenceGraph: ValenceGraph;
}

/** The action labels of some edges of the graph. */
export function stepLabels(
  { graph }: ValenceGraph,
  steps: readonly number[],
): readonly (string | undefined)[] {
  return steps.map((step) => graph.labels[graph.stepLabels[step] as number]?.key);
}
