// The steps of a specification that a program which refines it never takes.
import { type Label, type StateGraph, shortestPaths } from '@synod/spec';
import { getOrCreate } from '@synod/state-space/internal';
import type { ProjectedGraph } from '../compare-graphs.js';
import type { UntakenSteps } from './program.js';

/** Counts by action. Stuttering steps are left out, because a program cannot be seen to take them. */
export function countUntaken(expected: StateGraph, projection: ProjectedGraph): readonly UntakenSteps[] {
  const { offsets, targets, labels, stepLabels } = expected;
  const isTaken = takenSteps(expected, projection);
  const paths = shortestPaths(expected);
  const labelOf = (step: number): Label => labels[stepLabels[step] as number] as Label;
  const byAction = new Map<string, { -readonly [Field in keyof UntakenSteps]: UntakenSteps[Field] }>();
  for (const from of paths.order) {
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      if (targets[step] === from) continue;
      const { action } = labelOf(step);
      const tally = getOrCreate(byAction, action, () => ({ action, count: 0, total: 0, example: [] }));
      tally.total++;
      if (isTaken[step] === 1) continue;
      if (tally.count++ === 0) tally.example = [...paths.to(from), step].map((index) => labelOf(index).key);
    }
  }
  return [...byAction.values()];
}

/** Both graphs number the labels of `expected` alike. */
function takenSteps(expected: StateGraph, { graph, views }: ProjectedGraph): Uint8Array {
  const isTaken = new Uint8Array(expected.targets.length);
  for (const [state, from] of views.entries()) {
    const codes = new Set<number>();
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++)
      codes.add(
        (graph.stepLabels[step] as number) * expected.size + (views[graph.targets[step] as number] as number),
      );
    for (let step = expected.offsets[from] as number; step < (expected.offsets[from + 1] as number); step++)
      if (
        codes.has((expected.stepLabels[step] as number) * expected.size + (expected.targets[step] as number))
      )
        isTaken[step] = 1;
  }
  return isTaken;
}
