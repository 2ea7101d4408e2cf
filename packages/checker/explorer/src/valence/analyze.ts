import { findLasso, type Lasso, weakFairness } from '@synod/liveness';
import { type BallotBound, findBallotBound } from './ballot-bound.js';
import { type CriticalState, nearestCriticalState } from './critical-state.js';
import { isConflicting } from './decisions.js';
import type { ValenceGraph } from './graph.js';
import { type Path, shortestPath } from './paths.js';

/**
 * The classification of a consensus algorithm. These strings appear in the JSON of `synod valence`.
 *
 * - `two-answers`: two different values can be decided.
 * - `undecided`: a fair behaviour stays bivalent forever (a livelock).
 * - `last-ballot`: the critical states exist only because the ballots are bounded.
 * - `critical`: there is a critical state (a bivalent state that has successors, none of them bivalent).
 * - `unfair`: there are bivalent states, but no critical state and no fair livelock.
 * - `settled`: the initial state already determines the decision.
 * - `none`: no decision is reachable.
 */
export type ValenceOutcome =
  'two-answers' | 'undecided' | 'last-ballot' | 'critical' | 'unfair' | 'settled' | 'none';

/** The valence analysis of a consensus algorithm: how long it stays bivalent, and which step determines the decision. */
export interface ValenceReport {
  readonly outcome: ValenceOutcome;
  readonly critical: CriticalState | undefined;
  readonly bound: BallotBound | undefined;
  /** A shortest crash-free path to a state with two decisions. */
  readonly conflict: Path | undefined;
  /** A fair, crash-free behaviour that stays bivalent forever. */
  readonly livelock: Lasso | undefined;
}

/** Classifies an algorithm by the valence of its states, and finds the runs that show why. */
export function analyzeValence(valenceGraph: ValenceGraph): ValenceReport {
  const evidence = {
    critical: nearestCriticalState(valenceGraph),
    bound: findBallotBound(valenceGraph),
    conflict: findConflict(valenceGraph),
    livelock: findLivelock(valenceGraph),
  };
  return { outcome: classify(valenceGraph, evidence), ...evidence };
}

function classify(
  { valence, graph }: ValenceGraph,
  { bound, conflict, livelock }: Omit<ValenceReport, 'outcome'>,
): ValenceOutcome {
  if (conflict !== undefined) return 'two-answers';
  if (livelock !== undefined) return 'undecided';
  const { open: bivalentStates } = valence;
  if (valence.critical.length > 0) return bound?.stillCritical === 0 ? 'last-ballot' : 'critical';
  if (bivalentStates.length > 0) return 'unfair';
  return graph.initial.some((state) => valence.possible[state] !== 0) ? 'settled' : 'none';
}

function findConflict({ graph, valence, decidedIn, isCrash }: ValenceGraph): Path | undefined {
  const { answered: decidedBivalentStates } = valence;
  if (decidedBivalentStates.length === 0) return undefined;
  return shortestPath(
    graph,
    graph.initial,
    (label) => !isCrash(label),
    (state) => isConflicting(decidedIn(state)),
  );
}

/**
 * Finds a crash-free cycle of bivalent states, assuming weak fairness for all non-crash actions. An unfair cycle would prove little: it could
 * be a clock that ticks while a vote is in flight.
 */
function findLivelock({ graph, valence, isCrash }: ValenceGraph): Lasso | undefined {
  if (valence.loop === undefined) return undefined;
  const bivalent = new Set(valence.open);
  const crashes = graph.labels.map(isCrash);
  const fairness = graph.labels
    .filter((_, index) => crashes[index] === false)
    .map((label) => weakFairness(graph, label.key, (other) => other === label));
  const verdict = findLasso({
    graph,
    fairness,
    allowed: (step) => crashes[graph.stepLabels[step] as number] === false,
    goal: { type: 'eventually', holds: (state) => !bivalent.has(state) },
  });
  return verdict.holds || verdict.lasso.cycle.length === 0 ? undefined : verdict.lasso;
}
