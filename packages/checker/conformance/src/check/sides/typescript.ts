import { explore, shortestPaths, type TransitionSystem } from '@synod/spec';
import { evaluateOperators } from '../operators/evaluate-typescript.js';
import { memoizeByReads } from '../read-tracking/memoize-by-reads.js';
import { checkRefinement, type View, viewsOf } from '../refinement.js';
import { type FoundInCode, invariantViolations, maxStates } from './result.js';

/** Options for exploring the TypeScript specification. */
export interface LookOptions {
  /** The expected number of states. */
  readonly expected: number;
  /** Do not require initial states to map to abstract initial states. */
  readonly startsAnywhere: boolean;
  readonly onProgress?: ((doing: string) => void) | undefined;
}

/** Explores a TypeScript specification, evaluates its operators, and checks its invariants and refinements. */
export function lookAtCode<S>(
  system: TransitionSystem<S>,
  { expected, startsAnywhere, onProgress }: LookOptions,
): FoundInCode {
  const { graph, states, expanded } = explore(system, {
    onProgress: (count) => onProgress?.(`exploring: ${count} states`),
    limit: maxStates(expected),
  });
  onProgress?.('evaluating operators');
  const forAllStates = memoizeByReads(system, states);
  const views = viewsOf(system, states, forAllStates);
  const operators = evaluateOperators(system, states, views, forAllStates);
  const paths = shortestPaths(graph);
  onProgress?.('checking the refinement');
  const refinements = views.flatMap((view) =>
    checkRefinement(graph, paths, view as View, { startsAnywhere }),
  );
  return {
    graph,
    operators,
    expanded,
    invariants: system.invariants.flatMap((invariant) => {
      const index = operators.signatures.findIndex(({ name }) => name === invariant);
      return invariantViolations(invariant, operators.columns[index], graph, paths);
    }),
    refinements,
  };
}
