import type { PickStates, TransitionSystem } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import { createDecisionTree } from '../read-tracking/decision-tree.js';
import { type ApplicationCache, createApplicationCache } from './application-cache.js';
import { indexVariable } from './index-variable.js';
import { NondeterministicOperatorError } from './state-read.js';
import { createReadTracker, type OperatorTruths, type ReadTracker } from './tracker.js';

/** The results of a state function: `numbers[state]` is an index into `outcomes`. */
export interface Outcomes<T> {
  readonly numbers: Int32Array;
  readonly outcomes: readonly T[];
}

/** Evaluates a function in every state. Its result must not contain parts of a state. */
export type ForAllStates<S> = <T extends string | number | boolean>(evaluate: (state: S) => T) => Outcomes<T>;

/**
 * Returns an evaluator over many states that memoizes by read set: a function is evaluated once for all states that
 * agree on what it reads.
 *
 * `VotedFor(a1, 0, v1)` reads only whether votes[a1] contains <<0, v1>>, so all states that agree on that share one
 * evaluation. The result of another operator also counts as a read: `Inv` reads whether TypeOK and VotesSafe are TRUE.
 * A function must depend only on the values that it reads, and not on object identity.
 */
export function memoizeByReads<S>(
  system: Pick<TransitionSystem<S>, 'encode' | 'decode' | 'variables'>,
  states: readonly S[],
): ForAllStates<S> {
  // Indexing the states is expensive and often unnecessary, so it is deferred.
  let forAllStates: ForAllStates<S> | undefined;
  return (evaluate) => (forAllStates ??= createMemoizer(system, states))(evaluate);
}

function createMemoizer<S>(
  { encode, decode, variables: names }: Pick<TransitionSystem<S>, 'encode' | 'decode' | 'variables'>,
  states: readonly S[],
): ForAllStates<S> {
  if (states.length === 0 || encode === undefined) return oneByOne;
  const values = states.map((state) => decode(state));
  const fields = Object.keys(encode(values[0] as readonly TlaValue[]) as object);
  if (!names.every((name) => fields.includes(name))) return oneByOne;
  const variables = names.map((_, variable) => indexVariable(values.map((row) => row[variable] as TlaValue)));
  const stateIds = Int32Array.from(states, (_, state) => state);
  const tracker: ReadTracker<S> = createReadTracker<S>(names, variables, (...application) =>
    truths.find(...application),
  );
  const truths: ApplicationCache<OperatorTruths> = createApplicationCache((operator, k, formals) =>
    lazyTruths(
      stateIds,
      memoize((state: S) => operator(k, state, ...formals), states, tracker),
    ),
  );
  let isNondeterministic = false;

  return (evaluate) => {
    if (isNondeterministic) return oneByOne(evaluate);
    try {
      const { outcome, outcomes } = memoize(evaluate, states, tracker);
      const numbers = new Int32Array(states.length);
      for (let state = 0; state < numbers.length; state++) numbers[state] = outcome(state);
      return { numbers, outcomes };
    } catch (error) {
      if (!(error instanceof NondeterministicOperatorError)) throw error;
      isNondeterministic = true;
      return oneByOne(evaluate);
    }
  };

  function oneByOne<T>(evaluate: (state: S) => T): Outcomes<T> {
    return { numbers: Int32Array.from(states, (_, state) => state), outcomes: states.map(evaluate) };
  }
}

/** Returns the states that satisfy a predicate, memoizing the predicate by read set. */
export const pickByReads: PickStates = (system, states, condition) => {
  const listed = [...states];
  const { numbers, outcomes } = memoizeByReads(system, listed)(condition);
  return listed.filter((_, state) => outcomes[numbers[state] as number] === true);
};

/** An operator's truth value in each state, computed on demand. */
function lazyTruths(states: Int32Array, { outcome, outcomes }: Memoized<boolean>): OperatorTruths {
  const results = new Int32Array(states.length).fill(-1);
  const compute = (state: number): number => (results[state] = outcomes[outcome(state)] === true ? 1 : 0);
  return {
    read: {
      values: states,
      valueCount: states.length,
      results,
      compute,
      resultCount: 2,
      impliedBy: undefined,
      lastEvaluation: 0,
    },
    in: (state) => (results[state] === -1 ? compute(state) : results[state]) === 1,
  };
}

/** A state function that is memoized by read set. */
export interface Memoized<T> {
  /** The results computed so far. */
  readonly outcomes: readonly T[];
  /** Returns the index in `outcomes` of the result for a state. */
  readonly outcome: (state: number) => number;
}

/**
 * The hit rate is reassessed every `sampleSize` states. Memoization is also suspended if the first `maxInitialMisses`
 * evaluations all read the entire state.
 */
const [sampleSize, maxInitialMisses] = [1000, 50];

/** @param states the untracked states, used while memoization does not pay off */
function memoize<S, T>(
  evaluate: (state: S) => T,
  states: readonly S[],
  tracker: ReadTracker<S>,
): Memoized<T> {
  const outcomes: T[] = [];
  const tree = createDecisionTree(states.length);
  let [count, missesBeforeSample, fullReads, isSuspended] = [0, 0, 0, false];
  return {
    outcomes,
    outcome(state) {
      if (count++ % sampleSize === 0) {
        // With a low hit rate, tracking costs more than it saves.
        isSuspended = outcomes.length - missesBeforeSample > sampleSize / 2;
        missesBeforeSample = outcomes.length;
      }
      const cached = isSuspended ? -1 : tree.find(state);
      if (cached >= 0) return cached;
      if (isSuspended) return outcomes.push(evaluate(states[state] as S)) - 1;
      const { value, reads, readsAll } = tracker.evaluate(state, evaluate);
      const outcome = outcomes.push(value) - 1;
      if (!tree.add(state, reads, outcome)) throw new NondeterministicOperatorError();
      // A function that reads the entire state never hits, which can be detected sooner.
      if (readsAll) isSuspended = ++fullReads === maxInitialMisses && outcomes.length === fullReads;
      return outcome;
    },
  };
}
