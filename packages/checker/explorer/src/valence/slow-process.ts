import type { Label } from '@synod/spec';
import { stateValues } from '@synod/state-space/internal';
import { key } from '@synod/tla';
import type { CriticalState } from './critical-state.js';
import { isConflicting } from './decisions.js';
import type { ValenceGraph } from './graph.js';
import { endOf, type Path, shortestPath, type Transition, transitionsFrom } from './paths.js';

/** A run in which an algorithm mistakes a slow process for a crashed one, and decides twice. */
export interface SlowProcessRun {
  /** The path to the critical state, extended until the other processes decide. */
  readonly firstDecision: Path;
  /** The slow process then resumes, and a second value is decided. */
  readonly secondDecision: Path;
}

/**
 * Replays in `variant` the path to a critical state of `original`. In a critical state, one process's next step
 * determines the decision, and `variant` is an algorithm that does not wait for that process. The replay pauses the
 * process until the others have decided, and then resumes it.
 *
 * @returns undefined if the variant cannot follow the path, or decides only one value
 */
export function replayWithSlowProcess(
  original: ValenceGraph,
  { path, processes: [slow] }: CriticalState,
  variant: ValenceGraph,
): SlowProcessRun | undefined {
  const { graph, isCrash, processOf, decidedIn } = variant;
  const proposals = proposalsIn(original, path.start);
  const start = graph.initial.find((state) => proposalsIn(variant, state) === proposals);
  if (start === undefined || slow === undefined) return undefined;
  const replayed: Transition[] = [];
  for (const { label } of path.transitions) {
    const state = endOf({ start, transitions: replayed });
    const transition = transitionsFrom(graph, state).find((candidate) => candidate.label.key === label.key);
    if (transition === undefined) return undefined;
    replayed.push(transition);
  }
  const isNotCrash = (label: Label): boolean => !isCrash(label);
  const paused = shortestPath(
    graph,
    [endOf({ start, transitions: replayed })],
    (label) => isNotCrash(label) && processOf(label) !== slow,
    (state) => decidedIn(state) !== 0,
  );
  if (paused === undefined) return undefined;
  const resumed = shortestPath(graph, [endOf(paused)], isNotCrash, (state) =>
    isConflicting(decidedIn(state)),
  );
  return (
    resumed && {
      firstDecision: { start, transitions: [...replayed, ...paused.transitions] },
      secondDecision: resumed,
    }
  );
}

/** The values that clients propose in a state. */
function proposalsIn({ graph }: ValenceGraph, state: number): string {
  return key(stateValues(graph, state)['proposed'] ?? '');
}
