// A critical state is bivalent, and each of its successors is univalent: the next step determines the decision.
import { decodeDecisions } from './decisions.js';
import type { ValenceGraph } from './graph.js';
import { endOf, type Path, shortestPath, type Transition, transitionAt, transitionsFrom } from './paths.js';

/** A critical state, and the steps that determine the decision. */
export interface CriticalState {
  readonly state: number;
  /** A shortest path to `state`. */
  readonly path: Path;
  /** The processes whose next step determines the decision. Empty if those steps belong to no process. */
  readonly processes: readonly string[];
  readonly steps: readonly DecidingStep[];
  /** How the other processes reach a decision without the first of `processes`. Undefined if they are blocked. */
  readonly withoutProcess: { readonly path: Path; readonly decisions: readonly string[] } | undefined;
}

/** A step out of a critical state, and the only decision that is possible after it. */
export interface DecidingStep {
  readonly transition: Transition;
  readonly process: string | undefined;
  readonly decision: string | undefined;
}

/** The critical state that is nearest to an initial state, if there is one. */
export function nearestCriticalState(valenceGraph: ValenceGraph): CriticalState | undefined {
  const { graph, valence } = valenceGraph;
  const [state] = valence.critical;
  if (state === undefined) return undefined;
  const transitions = valence.paths.to(state).map((step) => transitionAt(graph, step));
  const steps = decidingSteps(valenceGraph, state);
  const processes = [...new Set(steps.flatMap(({ process }) => process ?? []))];
  const [first] = processes;
  return {
    state,
    path: { start: valence.paths.start(state), transitions },
    processes,
    steps,
    withoutProcess: first === undefined ? undefined : runWithoutProcess(valenceGraph, state, first),
  };
}

/**
 * The steps that determine the decision in a critical state. If the steps of a single process lead to different decisions, returns one of
 * its steps per decision. Otherwise returns one step per process and decision.
 */
export function decidingSteps(valenceGraph: ValenceGraph, state: number): readonly DecidingStep[] {
  const { graph, valence, decisions, isCrash, processOf } = valenceGraph;
  const steps = transitionsFrom(graph, state)
    .filter(({ label }) => !isCrash(label))
    .map((transition): DecidingStep => {
      const [decision] = decodeDecisions(decisions, valence.possible[transition.to] as number);
      return { transition, process: processOf(transition.label), decision };
    });
  const stepsOf = (process: string | undefined): readonly DecidingStep[] =>
    steps.filter((step) => step.process === process);
  const decidingStep = steps.find(
    ({ process, decision }) =>
      process !== undefined && stepsOf(process).some((step) => step.decision !== decision),
  );
  const candidates = decidingStep === undefined ? steps : stepsOf(decidingStep.process);
  return candidates.filter(
    (step) =>
      step ===
      candidates.find(({ process, decision }) => process === step.process && decision === step.decision),
  );
}

/**
 * Finds a shortest run in which the other processes decide after `process` crashes. If `process` has no crash action,
 * it just takes no further step.
 */
function runWithoutProcess(
  valenceGraph: ValenceGraph,
  state: number,
  process: string,
): CriticalState['withoutProcess'] {
  const { graph, isCrash, processOf, decidedIn, decisions } = valenceGraph;
  const crash = transitionsFrom(graph, state).find(
    ({ label }) => isCrash(label) && processOf(label) === process,
  );
  const rest = shortestPath(
    graph,
    [crash?.to ?? state],
    (label) => !isCrash(label) && processOf(label) !== process,
    (reached) => decidedIn(reached) !== 0,
  );
  if (rest === undefined) return undefined;
  const { transitions } = rest;
  return {
    path: { start: state, transitions: crash === undefined ? transitions : [crash, ...transitions] },
    decisions: decodeDecisions(decisions, decidedIn(endOf({ start: state, transitions }))),
  };
}
