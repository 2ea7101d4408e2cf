import type { Label, StateGraph } from '@synod/spec';

/**
 * Fairness of an action A: `WF_vars(A)` if weak, `SF_vars(A)` if strong. Both refer to `<<A>>_vars`, so stuttering
 * steps do not count.
 */
export interface Fairness {
  /** A display name, such as `WF_vars(Phase1b(a1))`. */
  readonly name: string;
  /**
   * Weak: if A is eventually always enabled, it is taken infinitely often. Strong: if A is enabled infinitely often, it
   * is taken infinitely often.
   */
  readonly kind: 'weak' | 'strong';
  /** Whether `<<A>>_vars` is enabled in a state: whether A has a non-stuttering step from it. */
  readonly enabled: (state: number) => boolean;
  /** Whether the step with this index satisfies `<<A>>_vars`. */
  readonly isStep: (step: number) => boolean;
}

/** Whether a label belongs to an action. */
export type LabelPredicate = (label: Label) => boolean;

/** `WF_vars(A)`, where A consists of the steps whose labels satisfy `matchesAction`. */
export function weakFairness(graph: StateGraph, name: string, matchesAction: LabelPredicate): Fairness {
  return fairness(graph, name, 'weak', matchesAction);
}

/** `SF_vars(A)`, where A consists of the steps whose labels satisfy `matchesAction`. */
export function strongFairness(graph: StateGraph, name: string, matchesAction: LabelPredicate): Fairness {
  return fairness(graph, name, 'strong', matchesAction);
}

/**
 * `[][~A]_vars`, as a step filter for `LivenessProblem.allowed`.
 *
 * @returns a predicate on step indices that rejects the steps of A
 */
export function never(graph: StateGraph, matchesAction: LabelPredicate): (step: number) => boolean {
  const { steps } = markActionSteps(graph, matchesAction);
  return (step) => steps[step] === 0;
}

function fairness(
  graph: StateGraph,
  name: string,
  kind: Fairness['kind'],
  matchesAction: LabelPredicate,
): Fairness {
  const { steps, states } = markActionSteps(graph, matchesAction);
  return { name, kind, enabled: (state) => states[state] === 1, isStep: (step) => steps[step] === 1 };
}

/**
 * Marks the steps of `<<A>>_vars`, and the states that enable it. A step is a pair of states, so if two actions connect
 * the same pair, each of those edges is a step of both.
 */
function markActionSteps(
  graph: StateGraph,
  matchesAction: LabelPredicate,
): { readonly steps: Uint8Array; readonly states: Uint8Array } {
  const isActionLabel = Uint8Array.from(graph.labels, (label) => (matchesAction(label) ? 1 : 0));
  const steps = new Uint8Array(graph.targets.length);
  const states = new Uint8Array(graph.size);
  // For each target state, the source of the most recently scanned A step into it.
  const lastSource = new Int32Array(graph.size).fill(-1);
  for (let from = 0; from < graph.size; from++) {
    const [first, end] = [graph.offsets[from] as number, graph.offsets[from + 1] as number];
    for (let step = first; step < end; step++) {
      const to = graph.targets[step] as number;
      if (to === from || isActionLabel[graph.stepLabels[step] as number] === 0) continue;
      lastSource[to] = from;
      states[from] = 1;
    }
    if (states[from] === 0) continue;
    for (let step = first; step < end; step++) {
      if (lastSource[graph.targets[step] as number] === from) steps[step] = 1;
    }
  }
  return { steps, states };
}
