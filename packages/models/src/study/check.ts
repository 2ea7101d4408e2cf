import { type OpenedEngine, openEngine, operatorColumn, stepGraphOf } from '@synod/conformance/internal';
import { findDeadEnd, findLasso, type Lasso, weakFairness } from '@synod/liveness';
import { depth, type Label, type StateGraph, shortestPaths } from '@synod/spec';
import { key, TlaSet } from '@synod/tla';
import type { Algorithm } from './algorithms.js';

/**
 * The properties checked for each algorithm. `DecidesWhenNobodyFails` is termination without crashes, and
 * `DecidesAlthoughOneFails` is termination with one crash. `AlwaysPossible` means that a decision always stays reachable.
 * That property cannot be expressed in TLA+; the other properties are defined in `Study.tla`.
 */
export const algorithmProperties = [
  'Agreement',
  'Validity',
  'DecidesWhenNobodyFails',
  'DecidesAlthoughOneFails',
  'AlwaysPossible',
] as const;

export type AlgorithmProperty = (typeof algorithmProperties)[number];

/** A counterexample. */
export interface AlgorithmFailure {
  /**
   * `false`: it ends in a state that violates an invariant. `stuck`: it ends in a state from which no decision is
   * reachable. `endless`: it loops forever without a decision.
   */
  readonly type: 'false' | 'stuck' | 'endless';
  readonly start: number;
  readonly steps: readonly number[];
  /** The steps of the cycle, if the type is `endless`. */
  readonly cycle: readonly number[];
}

/** The result of model checking an algorithm. */
export interface CheckedAlgorithm {
  readonly algorithm: Algorithm;
  readonly openedEngine: OpenedEngine;
  readonly graph: StateGraph;
  readonly depth: number;
  /** The violated properties, each with a shortest counterexample. For a lasso, the prefix is shortest. */
  readonly failures: { readonly [property in AlgorithmProperty]?: AlgorithmFailure };
  /** The violations under an eventually stable leader, if the algorithm has a leader. */
  readonly stableLeaderFailures: CheckedAlgorithm['failures'] | undefined;
}

/** Model-checks one of the consensus algorithms that `synod study` compares, and collects its counterexamples. */
export async function checkAlgorithm(algorithm: Algorithm): Promise<CheckedAlgorithm> {
  const { file, calm: startBallotAction } = algorithm;
  const openedEngine = await openEngine({ spec: file });
  const { graph, states } = stepGraphOf(openedEngine.engine);
  const paths = shortestPaths(graph);
  const predicate = (name: string): ((state: number) => boolean) => {
    const { texts: distinctValues, numbers: valueIndexByState } = operatorColumn(openedEngine, states, name);
    const holds = distinctValues.map((text) => text !== 'FALSE' && text !== '{}');
    return (state) => holds[valueIndexByState[state] as number] === true;
  };
  // `Answers` is the set of values returned to clients, so it is non-empty once a value is decided.
  const isDecided = predicate('Answers');
  const findViolation = (name: string): AlgorithmFailure | undefined => {
    const holds = predicate(name);
    const first = paths.order.find((state) => !holds(state));
    if (first === undefined) return undefined;
    return { type: 'false', start: paths.start(first), steps: paths.to(first), cycle: [] };
  };
  const stuck = findStuckRun(graph, isDecided, crashFilters(openedEngine, graph));
  const results: { readonly [property in AlgorithmProperty]: AlgorithmFailure | undefined } = {
    Agreement: findViolation('Agreement'),
    Validity: findViolation('Validity'),
    DecidesWhenNobodyFails: findUndecidedRun(algorithm, graph, isDecided, withoutCrashes(graph)),
    DecidesAlthoughOneFails: stuck ?? findUndecidedRun(algorithm, graph, isDecided, () => true),
    AlwaysPossible: stuck,
  };
  const failures = Object.fromEntries(Object.entries(results).filter(([, failure]) => failure !== undefined));
  const checked = { algorithm, openedEngine, graph, depth: depth(paths), failures };
  return {
    ...checked,
    stableLeaderFailures:
      startBallotAction === undefined ? undefined : checkWithStableLeader(checked, isDecided),
  };
}

type StepFilter = (step: number) => boolean;

const isCrash = ({ action }: Label): boolean => action === 'Crash';

function withoutCrashes(graph: StateGraph): StepFilter {
  const crashes = graph.labels.map(isCrash);
  return (step) => crashes[graph.stepLabels[step] as number] === false;
}

/**
 * The step filters under which a decision must stay reachable. If the module has a Crash action, further crashes are
 * excluded. Otherwise a crash is modelled as a process that stops taking steps, with one filter per process.
 */
function crashFilters({ spec }: OpenedEngine, graph: StateGraph): readonly StepFilter[] {
  if (graph.labels.some(isCrash)) return [withoutCrashes(graph)];
  const processes = ['Node', 'Proposer'].flatMap((name) => {
    const set = spec.constants?.[name];
    return set instanceof TlaSet ? [...set].map(key) : [];
  });
  return processes.map((process) => {
    const involvesProcess = graph.labels.map(({ parameters }) =>
      parameters.some((parameter) => key(parameter) === process),
    );
    return (step) => involvesProcess[graph.stepLabels[step] as number] === false;
  });
}

function findStuckRun(
  graph: StateGraph,
  isDecided: (state: number) => boolean,
  filters: readonly StepFilter[],
): AlgorithmFailure | undefined {
  for (const allowed of filters) {
    const verdict = findDeadEnd({ graph, goal: isDecided, allowed });
    if (!verdict.holds) return { type: 'stuck', start: verdict.start, steps: verdict.steps, cycle: [] };
  }
  return undefined;
}

/** Searches for a fair behaviour that never reaches a decision. */
function findUndecidedRun(
  { fair: fairnessGranularity = 'actions' }: Algorithm,
  graph: StateGraph,
  isDecided: (state: number) => boolean,
  allowed: StepFilter,
): AlgorithmFailure | undefined {
  const nameOf = ({ action, key: text }: Label): string => (fairnessGranularity === 'steps' ? text : action);
  const names = new Set(graph.labels.filter((label) => !isCrash(label)).map(nameOf));
  const fairness = [...names].map((name) => weakFairness(graph, name, (label) => nameOf(label) === name));
  const verdict = findLasso({ graph, fairness, allowed, goal: { type: 'eventually', holds: isDecided } });
  return verdict.holds ? undefined : lassoToFailure(verdict.lasso);
}

function lassoToFailure({ start, prefix, cycle }: Lasso): AlgorithmFailure {
  return { type: cycle.length === 0 ? 'stuck' : 'endless', start, steps: prefix, cycle };
}

/** Rechecks liveness when only one leader starts ballots, beginning from any reachable state. */
function checkWithStableLeader(
  { graph, openedEngine, algorithm, failures }: Omit<CheckedAlgorithm, 'stableLeaderFailures'>,
  isDecided: (state: number) => boolean,
): CheckedAlgorithm['failures'] {
  const { spec } = openedEngine;
  const { calm: startBallotAction } = algorithm;
  const leader = key(spec.constants?.['Leader'] ?? '');
  const startsRivalBallot = ({ action, parameters }: Label): boolean =>
    action === startBallotAction && parameters.every((parameter) => key(parameter) !== leader);
  const fromAnyState = { ...graph, initial: Array.from({ length: graph.size }, (_, state) => state) };
  const checkWithCrashed = (crashed: string | undefined): AlgorithmFailure | undefined => {
    const isAllowed = (label: Label): boolean =>
      !startsRivalBallot(label) && label.parameters.every((parameter) => key(parameter) !== crashed);
    const allowedLabels = graph.labels.map(isAllowed);
    const fairness = graph.labels
      .filter(isAllowed)
      .map((label) => weakFairness(graph, label.key, (other) => other === label));
    const goal = { type: 'eventually', holds: isDecided } as const;
    const allowed: StepFilter = (step) => allowedLabels[graph.stepLabels[step] as number] === true;
    const verdict = findLasso({ graph: fromAnyState, fairness, allowed, goal });
    return verdict.holds ? undefined : lassoToFailure(verdict.lasso);
  };
  const nodes = spec.constants?.['Node'];
  const nodeNames = nodes instanceof TlaSet ? [...nodes].map(key) : [];
  const results = {
    DecidesWhenNobodyFails: checkWithCrashed(undefined),
    DecidesAlthoughOneFails: nodeNames.map(checkWithCrashed).find((failure) => failure !== undefined),
  };
  const { DecidesWhenNobodyFails: _, DecidesAlthoughOneFails: __, ...safetyFailures } = failures;
  const livenessFailures = Object.entries(results).filter(([, failure]) => failure !== undefined);
  return { ...safetyFailures, ...Object.fromEntries(livenessFailures) };
}
