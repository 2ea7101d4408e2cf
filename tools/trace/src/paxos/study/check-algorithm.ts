import { type OpenedEngine, openEngine, operatorColumn, stepGraphOf } from '@synod/conformance/internal';
import { findDeadEnd, findLasso, type Lasso, weakFairness } from '@synod/liveness';
import { depth, type Label, type StateGraph, shortestPaths } from '@synod/spec';
import { key, TlaSet } from '@synod/tla';
import type { Algorithm } from './algorithms.js';

/** The questions that are asked of each algorithm. Four are formulas of `Study.tla`; no formula of TLA+ says the last. */
export const questions = [
  'Agreement',
  'Validity',
  'DecidesWhenNobodyFails',
  'DecidesAlthoughOneFails',
  'AlwaysPossible',
] as const;

export type Question = (typeof questions)[number];

/** A run in which an algorithm fails. */
export interface Failure {
  /** Whether it ends in a false state, or where nobody can ever get an answer; or may go on for ever without one. */
  readonly type: 'false' | 'stuck' | 'endless';
  readonly start: number;
  readonly steps: readonly number[];
  /** The steps that come again and again, where it is endless. */
  readonly cycle: readonly number[];
}

/** An algorithm, explored. */
export interface JudgedAlgorithm {
  readonly algorithm: Algorithm;
  readonly opened: OpenedEngine;
  readonly graph: StateGraph;
  readonly depth: number;
  /** Those that don't hold, each with its shortest run; of an endless one, the way to the loop is as short as any. */
  readonly failures: { readonly [question in Question]?: Failure };
  /** The same where one leader is left undisturbed from some time on, if the algorithm has one. */
  readonly calm: JudgedAlgorithm['failures'] | undefined;
}

/** Explores an algorithm of the study, and searches for runs in which it fails. */
export async function judgeAlgorithm(algorithm: Algorithm): Promise<JudgedAlgorithm> {
  const { file } = algorithm;
  const opened = await openEngine({ spec: file });
  const { graph, states } = stepGraphOf(opened.engine);
  const paths = shortestPaths(graph);
  const truthOf = (name: string): ((state: number) => boolean) => {
    const { texts, numbers } = operatorColumn(opened, states, name);
    const holds = texts.map((text) => text !== 'FALSE' && text !== '{}');
    return (state) => holds[numbers[state] as number] === true;
  };
  const isAnswered = truthOf('Answers');
  const untilFalse = (name: string): Failure | undefined => {
    const holds = truthOf(name);
    const first = paths.order.find((state) => !holds(state));
    if (first === undefined) return undefined;
    return { type: 'false', start: paths.start(first), steps: paths.to(first), cycle: [] };
  };
  const stuck = deadEnd(graph, isAnswered, silences(opened, graph));
  const found: { readonly [question in Question]: Failure | undefined } = {
    Agreement: untilFalse('Agreement'),
    Validity: untilFalse('Validity'),
    DecidesWhenNobodyFails: undecided(algorithm, graph, isAnswered, withoutCrashes(graph)),
    DecidesAlthoughOneFails: stuck ?? undecided(algorithm, graph, isAnswered, () => true),
    AlwaysPossible: stuck,
  };
  const failures = Object.fromEntries(Object.entries(found).filter(([, failure]) => failure !== undefined));
  const judged = { algorithm, opened, graph, depth: depth(paths), failures };
  return { ...judged, calm: algorithm.calm === undefined ? undefined : withOneLeader(judged, isAnswered) };
}

type MayTake = (step: number) => boolean;

const isCrash = ({ action }: Label): boolean => action === 'Crash';

function withoutCrashes(graph: StateGraph): MayTake {
  const crashes = graph.labels.map(isCrash);
  return (step) => crashes[graph.stepLabels[step] as number] === false;
}

/**
 * The steps that are left on the way to an answer: no further crash. Where a module has no crashes, a crashed process is one that
 * takes no part in any step, and each of them may be the one.
 */
function silences({ spec }: OpenedEngine, graph: StateGraph): readonly MayTake[] {
  if (graph.labels.some(isCrash)) return [withoutCrashes(graph)];
  const processes = ['Node', 'Proposer'].flatMap((name) => {
    const set = spec.constants?.[name];
    return set instanceof TlaSet ? [...set].map(key) : [];
  });
  return processes.map((process) => {
    const takesPart = graph.labels.map(({ parameters }) => parameters.some((one) => key(one) === process));
    return (step) => takesPart[graph.stepLabels[step] as number] === false;
  });
}

function deadEnd(
  graph: StateGraph,
  isAnswered: (state: number) => boolean,
  ways: readonly MayTake[],
): Failure | undefined {
  for (const allowed of ways) {
    const verdict = findDeadEnd({ graph, goal: isAnswered, allowed });
    if (!verdict.holds) return { type: 'stuck', start: verdict.start, steps: verdict.steps, cycle: [] };
  }
  return undefined;
}

/** A fair run in which nobody ever gets an answer. */
function undecided(
  { fair = 'actions' }: Algorithm,
  graph: StateGraph,
  isAnswered: (state: number) => boolean,
  allowed: MayTake,
): Failure | undefined {
  const nameOf = ({ action, key: text }: Label): string => (fair === 'steps' ? text : action);
  const names = new Set(graph.labels.filter((label) => !isCrash(label)).map(nameOf));
  const fairness = [...names].map((name) => weakFairness(graph, name, (label) => nameOf(label) === name));
  const verdict = findLasso({ graph, fairness, allowed, goal: { type: 'eventually', holds: isAnswered } });
  return verdict.holds ? undefined : failureOf(verdict.lasso);
}

function failureOf({ start, prefix, cycle }: Lasso): Failure {
  return { type: cycle.length === 0 ? 'stuck' : 'endless', start, steps: prefix, cycle };
}

/** The same algorithm once only one leader begins ballots: from any state that it can be in by then. */
function withOneLeader(
  { graph, opened, algorithm, failures }: Omit<JudgedAlgorithm, 'calm'>,
  isAnswered: (state: number) => boolean,
): JudgedAlgorithm['failures'] {
  const { spec } = opened;
  const leader = key(spec.constants?.['Leader'] ?? '');
  const begins = ({ action, parameters }: Label): boolean =>
    action === algorithm.calm && parameters.every((one) => key(one) !== leader);
  const anywhere = { ...graph, initial: Array.from({ length: graph.size }, (_, state) => state) };
  const without = (silent: string | undefined): Failure | undefined => {
    const isLeft = (label: Label): boolean =>
      !begins(label) && label.parameters.every((one) => key(one) !== silent);
    const left = graph.labels.map(isLeft);
    const fairness = graph.labels
      .filter(isLeft)
      .map((label) => weakFairness(graph, label.key, (other) => other === label));
    const goal = { type: 'eventually', holds: isAnswered } as const;
    const allowed: MayTake = (step) => left[graph.stepLabels[step] as number] === true;
    const verdict = findLasso({ graph: anywhere, fairness, allowed, goal });
    return verdict.holds ? undefined : failureOf(verdict.lasso);
  };
  const nodes = spec.constants?.['Node'];
  const others = nodes instanceof TlaSet ? [...nodes].map(key) : [];
  const found = {
    DecidesWhenNobodyFails: without(undefined),
    DecidesAlthoughOneFails: others.map(without).find((failure) => failure !== undefined),
  };
  const { DecidesWhenNobodyFails: _, DecidesAlthoughOneFails: __, ...safe } = failures;
  const wrong = Object.entries(found).filter(([, failure]) => failure !== undefined);
  return { ...safe, ...Object.fromEntries(wrong) };
}
