// The steps of a specification that a program which refines it never takes.
import { type Label, shortestPaths } from '@synod/spec';
import type { Explored } from './explain.js';
import type { UntakenSteps } from './program.js';
import type { Reference } from './reference.js';

/** Counts by action. Steps that keep the view are left out, because a program cannot be seen to take them. */
export function countUntaken(explored: Explored): readonly UntakenSteps[] {
  const { graph: visible, compiled } = explored.reference;
  const expected = compiled.graph;
  const { offsets, targets, labels, stepLabels } = expected;
  const isTaken = modelSteps(explored.reference, takenSteps(explored));
  const paths = shortestPaths(expected);
  const labelOf = (step: number): Label => labels[stepLabels[step] as number] as Label;
  const byAction = new Map<string, { -readonly [Field in keyof UntakenSteps]: UntakenSteps[Field] }>();
  for (const from of paths.order) {
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      if (visible.looksAlike(from, targets[step] as number)) continue;
      const { action } = labelOf(step);
      const tally = byAction.getOrInsertComputed(action, () => ({ action, count: 0, total: 0, example: [] }));
      tally.total++;
      if (isTaken[step] === 1) continue;
      if (tally.count++ === 0) tally.example = [...paths.to(from), step].map((index) => labelOf(index).key);
    }
  }
  return [...byAction.values()];
}

/** Marks the steps of the full model that the marked steps of its visible graph stand for. */
function modelSteps({ graph, compiled: { graph: model } }: Reference, isMarked: Uint8Array): Uint8Array {
  if (graph.hidden.length === 0) return isMarked;
  const result = new Uint8Array(model.targets.length);
  for (let node = 0; node < graph.size; node++) {
    for (let step = graph.offsets[node] as number; step < (graph.offsets[node + 1] as number); step++) {
      if (isMarked[step] === 0) continue;
      const [target] = graph.members(graph.targets[step] as number) as [number];
      for (const from of graph.members(node))
        for (let own = model.offsets[from] as number; own < (model.offsets[from + 1] as number); own++)
          if (
            model.stepLabels[own] === graph.stepLabels[step] &&
            graph.looksAlike(model.targets[own] as number, target)
          )
            result[own] = 1;
    }
  }
  return result;
}

/** Both graphs number the labels of `expected` alike. */
function takenSteps({
  reference: { graph: expected },
  search,
  projection: { graph, views },
}: Explored): Uint8Array {
  const isTaken = new Uint8Array(expected.targets.length);
  for (const [state, from] of views.entries()) {
    const codes = new Set<number>();
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++)
      codes.add(
        (graph.stepLabels[step] as number) * expected.size + (views[graph.targets[step] as number] as number),
      );
    for (let step = expected.offsets[from] as number; step < (expected.offsets[from + 1] as number); step++)
      if (
        search.isUnfollowed(state, step) ||
        codes.has((expected.stepLabels[step] as number) * expected.size + (expected.targets[step] as number))
      )
        isTaken[step] = 1;
  }
  return isTaken;
}
