import type { StateFilter, TransitionSystem } from '@synod/spec';
import { identityIds } from '@synod/state-space/internal';
import type { TlaValue } from '@synod/tla';
import { type ApplicationCache, createApplicationCache } from './application-cache.js';
import { DecisionTree } from './decision-tree.js';
import { indexVariable } from './index-variable.js';
import { NondeterministicOperatorError } from './state-read.js';
import { createReadTracker, type ReadTracker, type TruthValues } from './tracker.js';

/** The results of a state function: `numbers[state]` is an index into `outcomes`. */
export interface Outcomes<T> {
  readonly numbers: Int32Array;
  readonly outcomes: readonly T[];
}

/** Evaluates a function in every state. The function's result must not contain parts of a state. */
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
  if (states.length === 0 || encode === undefined) return evaluateEach;
  const fields = Object.keys(encode(decode(states[0] as S)) as object);
  if (!names.every((name) => fields.includes(name))) return evaluateEach;
  const variables = columnsOf(states, decode, names.length).map(indexVariable);
  const stateIds = identityIds(states.length);
  const tracker: ReadTracker<S> = createReadTracker<S>(names, variables, (...application) =>
    operatorCache.find(...application),
  );
  const operatorCache: ApplicationCache<TruthValues> = createApplicationCache((operator, constants, args) =>
    lazyTruthValues(
      stateIds,
      new MemoizedFunction((state: S) => operator(constants, state, ...args), states, tracker),
    ),
  );
  let isNondeterministic = false;

  return (evaluate) => {
    if (isNondeterministic) return evaluateEach(evaluate);
    try {
      const memoized = new MemoizedFunction(evaluate, states, tracker);
      return { numbers: memoized.all(), outcomes: memoized.outcomes };
    } catch (error) {
      if (!(error instanceof NondeterministicOperatorError)) throw error;
      isNondeterministic = true;
      return evaluateEach(evaluate);
    }
  };

  function evaluateEach<T>(evaluate: (state: S) => T): Outcomes<T> {
    return { numbers: identityIds(states.length), outcomes: states.map(evaluate) };
  }
}

/** The values of each variable, by state. */
function columnsOf<S>(
  states: readonly S[],
  decode: (state: S) => readonly TlaValue[],
  width: number,
): readonly (readonly TlaValue[])[] {
  const columns = Array.from({ length: width }, (): TlaValue[] => []);
  for (let state = 0; state < states.length; state++) {
    const values = decode(states[state] as S);
    for (let i = 0; i < width; i++) columns[i]?.push(values[i] as TlaValue);
  }
  return columns;
}

/** Returns the states that satisfy a predicate, memoizing the predicate by read set. */
export const filterMemoized: StateFilter = (system, states, condition) => {
  const stateList = [...states];
  const { numbers: outcomeIds, outcomes } = memoizeByReads(system, stateList)(condition);
  return stateList.filter((_, state) => outcomes[outcomeIds[state] as number] === true);
};

/** An operator's truth value in each state, computed on demand. */
function lazyTruthValues<S>(states: Int32Array, memoized: MemoizedFunction<S, boolean>): TruthValues {
  const results = new Int32Array(states.length).fill(-1);
  const compute = (state: number): number =>
    (results[state] = memoized.outcomes[memoized.outcome(state)] === true ? 1 : 0);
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
    holdsIn: (state) => (results[state] === -1 ? compute(state) : results[state]) === 1,
  };
}

/**
 * The hit rate is reassessed every `sampleSize` states. Memoization is also suspended if the first `maxInitialFullReads`
 * evaluations all read the entire state.
 */
const [sampleSize, maxInitialFullReads] = [1000, 50];

/** A state function that is memoized by read set. It is a class so that all instances share their methods, which V8 can then inline. */
class MemoizedFunction<S, T> {
  /** The results computed so far. */
  readonly outcomes: T[] = [];
  readonly #evaluate: (state: S) => T;
  readonly #states: readonly S[];
  readonly #tracker: ReadTracker<S>;
  readonly #tree: DecisionTree;
  #remainingInSample = 0;
  #missesBeforeSample = 0;
  #fullReadCount = 0;
  #isSuspended = false;

  /** @param states the untracked states, used while memoization does not pay off */
  constructor(evaluate: (state: S) => T, states: readonly S[], tracker: ReadTracker<S>) {
    this.#evaluate = evaluate;
    this.#states = states;
    this.#tracker = tracker;
    this.#tree = new DecisionTree(states.length);
  }

  /** Returns the index in `outcomes` of the result for every state. */
  all(): Int32Array {
    const outcomeIds = new Int32Array(this.#states.length);
    for (let state = 0; state < outcomeIds.length; state++) outcomeIds[state] = this.outcome(state);
    return outcomeIds;
  }

  /** Returns the index in `outcomes` of the result for a state. */
  outcome(state: number): number {
    if (this.#remainingInSample-- === 0) this.#reassess();
    const cached = this.#isSuspended ? -1 : this.#tree.find(state);
    return cached >= 0 ? cached : this.#add(state);
  }

  #reassess(): void {
    // With a low hit rate, tracking costs more than it saves.
    this.#isSuspended = this.outcomes.length - this.#missesBeforeSample > sampleSize / 2;
    this.#missesBeforeSample = this.outcomes.length;
    this.#remainingInSample = sampleSize - 1;
  }

  #add(state: number): number {
    const { outcomes } = this;
    const evaluate = this.#evaluate;
    if (this.#isSuspended) return outcomes.push(evaluate(this.#states[state] as S)) - 1;
    const { value, reads, readsAll } = this.#tracker.evaluate(state, evaluate);
    const outcome = outcomes.push(value) - 1;
    if (!this.#tree.add(state, reads, outcome)) throw new NondeterministicOperatorError();
    // A function that reads the entire state never gets a cache hit, so there is no need to wait for a full sample.
    if (readsAll)
      this.#isSuspended =
        ++this.#fullReadCount === maxInitialFullReads && outcomes.length === this.#fullReadCount;
    return outcome;
  }
}
