import type { Conjunct } from './explainers.js';

/** The leaves of an explanation tree: the conjuncts that fail after all definitions are expanded. */
export function innermostConjuncts(conjuncts: readonly Conjunct[]): readonly Conjunct[] {
  return conjuncts.flatMap((conjunct) =>
    conjunct.because.length === 0 ? [conjunct] : innermostConjuncts(conjunct.because),
  );
}
