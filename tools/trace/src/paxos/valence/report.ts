import type { SlowProcessRun, ValenceGraph, ValenceReport } from '@synod/explorer/internal';

/** The output of `synod valence`, which classifies states as bivalent or univalent, as in the FLP proof. */
export interface Report extends ValenceReport {
  readonly valenceGraph: ValenceGraph;
  readonly variant: Variant | undefined;
}

/** A variant of the analysed algorithm that does not wait for a slow process, and a run in which it decides two values. */
export interface Variant extends SlowProcessRun {
  readonly name: string;
  readonly valenceGraph: ValenceGraph;
}

/** Returns the action labels of the given edges. */
export function stepLabels(
  { graph }: ValenceGraph,
  steps: readonly number[],
): readonly (string | undefined)[] {
  return steps.map((step) => graph.labels[graph.stepLabels[step] as number]?.key);
}
