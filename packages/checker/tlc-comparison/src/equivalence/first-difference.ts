// Finds the first difference between the graphs of a program and its model that is a fault.
import type { Label } from '@synod/spec';
import { compareProjection, type StepDifference, targetsOf } from '../compare-graphs.js';
import { type Explored, explainInitial, explainStep, type Failure } from './explain.js';

/** `doubtful` has what a hidden choice left unchecked, with the reason. */
export function firstDifference(
  explored: Explored,
  isRefinement: boolean,
): { readonly difference: Failure | undefined; readonly doubtful: ReadonlyMap<string, string> } {
  const {
    reference: { graph },
    search,
    projection,
  } = explored;
  const doubtful = new Map<string, string>();
  const { initial, steps } = compareProjection(graph, projection, (difference) => {
    if (isTolerated(explored, difference, isRefinement)) return true;
    const { onlyIn, state, step } = difference;
    if (onlyIn !== 'expected') return false;
    const { action } = graph.labels[graph.stepLabels[step] as number] as Label;
    if (search.isUnfollowed(state, step))
      doubtful.set(
        `what follows some steps of ${action}`,
        'a hidden variable may cross a constraint in them',
      );
    else if (graph.isOptional(step))
      doubtful.set(`the presence of some steps of ${action}`, 'that depends on a hidden choice');
    else return false;
    return true;
  });
  const wrongStart = initial.find(({ onlyIn }) => onlyIn === 'actual' || !isRefinement);
  if (wrongStart !== undefined)
    return { difference: { text: explainInitial(explored, wrongStart), events: [] }, doubtful };
  // A wrong step is also a missing one, but only its own target has a false conjunct.
  const step = steps.find(({ onlyIn }) => onlyIn === 'actual') ?? steps[0];
  return { difference: step && explainStep(explored, step, isRefinement), doubtful };
}

/** A stuttering step on one side matches a disabled step on the other. A refinement may also stutter or omit any step. */
function isTolerated(
  { reference: { graph: expected }, projection: { graph: actual, views } }: Explored,
  { onlyIn, state, step }: StepDifference,
  isRefinement: boolean,
): boolean {
  const from = views[state] as number;
  if (onlyIn === 'expected') {
    const label = expected.labels[expected.stepLabels[step] as number] as Label;
    return (
      isRefinement || (expected.targets[step] === from && targetsOf(actual, state, label.key).length === 0)
    );
  }
  const label = actual.labels[actual.stepLabels[step] as number] as Label;
  const isStuttering = views[actual.targets[step] as number] === from;
  return isStuttering && (isRefinement || targetsOf(expected, from, label.key).length === 0);
}
