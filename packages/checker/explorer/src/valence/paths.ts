import type { Label, StateGraph } from '@synod/spec';

/** An edge of a state graph. */
export interface Transition {
  readonly label: Label;
  readonly to: number;
}

/** A path through a state graph. */
export interface Path {
  readonly start: number;
  readonly transitions: readonly Transition[];
}

/** The edge with the given index. */
export function transitionAt(graph: StateGraph, step: number): Transition {
  return {
    label: graph.labels[graph.stepLabels[step] as number] as Label,
    to: graph.targets[step] as number,
  };
}

/** The outgoing edges of a state, without stuttering steps. */
export function transitionsFrom(graph: StateGraph, state: number): readonly Transition[] {
  const transitions: Transition[] = [];
  for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
    if (graph.targets[step] !== state) transitions.push(transitionAt(graph, step));
  }
  return transitions;
}

/** The last state of a path. */
export function endOf({ start, transitions }: Path): number {
  return transitions.at(-1)?.to ?? start;
}

/** A shortest path from one of the `sources` to a goal state, using only allowed edges. */
export function shortestPath(
  graph: StateGraph,
  sources: readonly number[],
  isAllowed: (label: Label) => boolean,
  isGoal: (state: number) => boolean,
): Path | undefined {
  // A Map iterates in insertion order, including entries added on the way, so it is also the breadth-first queue.
  const parents = new Map<number, { readonly from: number; readonly transition: Transition } | undefined>(
    sources.map((state) => [state, undefined]),
  );
  for (const state of parents.keys()) {
    if (isGoal(state)) {
      const transitions: Transition[] = [];
      let start = state;
      for (let parent = parents.get(state); parent !== undefined; parent = parents.get(parent.from)) {
        transitions.unshift(parent.transition);
        start = parent.from;
      }
      return { start, transitions };
    }
    for (const transition of transitionsFrom(graph, state)) {
      if (isAllowed(transition.label) && !parents.has(transition.to))
        parents.set(transition.to, { from: state, transition });
    }
  }
  return undefined;
}
