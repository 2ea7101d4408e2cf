import type { PickStates, TransitionSystem } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import { type ApplicationCache, createApplicationCache } from './applications.js';
import { indexVariable } from './questions.js';
import { NondeterministicOperatorError, type StateRead } from './state-question.js';
import { createReadTracker, type OperatorTruths, type ReadTracker } from './watch-states.js';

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
  const variables = names.map((_, variable) => indexVariable(values.map((of) => of[variable] as TlaValue)));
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

/** A decision tree: inner nodes are reads, edges are their results, and leaves are outcomes. */
export interface DecisionTree {
  /** Returns the outcome for states whose reads give the same results as this one's, or -1. */
  find(state: number): number;
  /** Records the reads of one evaluation. Returns false if equal results previously led to a different read. */
  add(state: number, reads: readonly StateRead[], outcome: number): boolean;
}

/** Reads with more distinct results than this store their children in a map, because an array would be mostly empty. */
const maxDenseChildren = 64;

/**
 * Creates an empty tree. A child is encoded as a positive node ID, a negative outcome (`-outcome - 1`), or 0 for none.
 */
function createDecisionTree(stateCount: number): DecisionTree {
  // Node 0 is a sentinel whose only child is the root.
  const nodeReads: (StateRead | undefined)[] = [undefined];
  /** The offset of each node's children in `children`, or -1 if they are in `sparseChildren`. */
  const starts: number[] = [0];
  let children = new Int32Array(1024);
  let used = 1;
  const sparseChildren = new Map<number, number>();
  /** Maps each value ID of the first variable read to the node that follows all leading reads of that variable. */
  let shortcut: Int32Array | undefined;

  return {
    find(state) {
      let node = children[0] as number;
      if (shortcut !== undefined) {
        const number = (nodeReads[node] as StateRead).values[state] as number;
        node =
          (shortcut[number] as number) || (shortcut[number] = skipVariable(nodeReads, next, node, state));
      }
      // This is the hottest loop of operator evaluation, so it avoids function calls.
      while (node > 0) {
        const read = nodeReads[node] as StateRead;
        let result = read.results[read.values[state] as number] as number;
        if (result === -1) result = resultOf(read, state);
        const start = starts[node] as number;
        node = start >= 0 ? (children[start + result] as number) : next(node, result);
      }
      return -node - 1;
    },
    add(state, reads, outcome) {
      let [node, result] = [0, 0];
      for (const read of reads) {
        const known = next(node, result);
        if (known !== 0 && nodeReads[known] !== read) return false;
        const child = known === 0 ? newNode(read) : known;
        setChild(node, result, child);
        [node, result] = [child, resultOf(read, state)];
      }
      if (next(node, result) !== 0) return false;
      setChild(node, result, -outcome - 1);
      const [first] = reads;
      if (first !== undefined && first.valueCount * 4 <= stateCount)
        shortcut ??= new Int32Array(first.valueCount);
      return true;
    },
  };

  function next(node: number, result: number): number {
    const start = starts[node] as number;
    return start >= 0
      ? (children[start + result] as number)
      : (sparseChildren.get(node * 2 ** 26 + result) ?? 0);
  }

  function setChild(node: number, result: number, value: number): void {
    const start = starts[node] as number;
    if (start >= 0) children[start + result] = value;
    else sparseChildren.set(node * 2 ** 26 + result, value);
  }

  function newNode(read: StateRead): number {
    const isDense = read.resultCount <= maxDenseChildren;
    starts.push(isDense ? used : -1);
    if (isDense) used += read.resultCount;
    if (used > children.length) children = grow(children, used * 2);
    return nodeReads.push(read) - 1;
  }
}

function resultOf({ values, results, compute }: StateRead, state: number): number {
  const known = results[values[state] as number] as number;
  return known === -1 && compute !== undefined ? compute(state) : known;
}

function grow(numbers: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(length);
  larger.set(numbers);
  return larger;
}

/** Follows this read and all consecutive reads of the same variable. */
function skipVariable(
  nodeReads: readonly (StateRead | undefined)[],
  next: (node: number, result: number) => number,
  first: number,
  state: number,
): number {
  let node = first;
  while (node > 0 && nodeReads[node]?.values === nodeReads[first]?.values)
    node = next(node, resultOf(nodeReads[node] as StateRead, state));
  return node;
}
