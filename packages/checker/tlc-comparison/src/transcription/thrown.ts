import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { explore, type StateGraph, type TransitionSystem } from '@synod/spec';
import { graphComparison } from '../checklist.js';
import { compareGraphs } from '../compare-graphs.js';
import type { Divergence } from '../divergence.js';
import { maxStates } from '../sides/result.js';
import type { TranscriptionReport } from './report.js';

/** The outcome for TypeScript code that throws in a model which TLC evaluated without an error. */
export function concludeThrown(
  error: unknown,
  system: TransitionSystem,
  expected: StateGraph,
): { readonly report: TranscriptionReport; readonly conclusion: Conclusion } {
  const checklist = new Checklist([graphComparison]);
  checklist.fail(graphComparison);
  const text = `the TypeScript code throws, but TLC does not: ${error instanceof Error ? error.message : String(error)}`;
  const differences = stepDivergences(system, expected).map((divergence) => ({ divergence, conjuncts: [] }));
  return {
    report: { verdict: 'diverges', text, differences, notCompared: [text], unchecked: [] },
    conclusion: checklist.conclude(),
  };
}

/** An operator often throws only because a wrong step has led to an ill-formed state. That step is the better clue. */
function stepDivergences(system: TransitionSystem, expected: StateGraph): readonly Divergence[] {
  try {
    const { graph, expanded } = explore(system, { limit: maxStates(expected.size) });
    return compareGraphs(expected, graph, expanded).divergences;
  } catch {
    return [];
  }
}
