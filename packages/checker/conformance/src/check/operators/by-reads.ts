import type { PickStates, TransitionSystem } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import { type Applications, applications } from './applications.js';
import { variableOf } from './questions.js';
import { Fickle, type Question } from './state-question.js';
import { type Known, type Watch, watchStates } from './watch-states.js';

/** The outcomes of a function of states: for each state, the number of an outcome. */
export interface Outcomes<T> {
  readonly numbers: Int32Array;
  readonly outcomes: readonly T[];
}

/** Applies functions to many states. An outcome must not contain parts of a state. */
export type ForAllStates<S> = <T extends string | number | boolean>(evaluate: (state: S) => T) => Outcomes<T>;

/**
 * Applies functions to many states, and evaluates each function only once for all states that it cannot tell
 * apart.
 *
 * For this, it records the questions that a function asks of each state. `VotedFor(a1, 0, v1)` asks only
 * whether votes[a1] has <<0, v1>>, so all states with the same answer share one evaluation. A question can
 * also be about another operator: `Inv` asks whether TypeOK and VotesSafe are TRUE. A function must depend on
 * nothing but the values that it asks about, not even on which objects they are.
 */
export function byReads<S>(
  system: Pick<TransitionSystem<S>, 'encode' | 'decode' | 'variables'>,
  states: readonly S[],
): ForAllStates<S> {
  // Much must be known of the states for it, and often nothing is applied to them.
  let forAllStates: ForAllStates<S> | undefined;
  return (evaluate) => (forAllStates ??= watching(system, states))(evaluate);
}

function watching<S>(
  { encode, decode, variables: names }: Pick<TransitionSystem<S>, 'encode' | 'decode' | 'variables'>,
  states: readonly S[],
): ForAllStates<S> {
  if (states.length === 0 || encode === undefined) return oneByOne;
  const values = states.map((state) => decode(state));
  const fields = Object.keys(encode(values[0] as readonly TlaValue[]) as object);
  if (!names.every((name) => fields.includes(name))) return oneByOne;
  const variables = names.map((_, variable) => variableOf(values.map((of) => of[variable] as TlaValue)));
  const each = Int32Array.from(states, (_, state) => state);
  const watch: Watch<S> = watchStates<S>(names, variables, (...asked) => truths.find(...asked));
  const truths: Applications<Known> = applications((operator, k, formals) =>
    knownIn(
      each,
      remembered((state: S) => operator(k, state, ...formals), states, watch),
    ),
  );
  let isFickle = false;

  return (evaluate) => {
    if (isFickle) return oneByOne(evaluate);
    try {
      const { outcome, outcomes } = remembered(evaluate, states, watch);
      const numbers = new Int32Array(states.length);
      for (let state = 0; state < numbers.length; state++) numbers[state] = outcome(state);
      return { numbers, outcomes };
    } catch (error) {
      if (!(error instanceof Fickle)) throw error;
      isFickle = true;
      return oneByOne(evaluate);
    }
  };

  function oneByOne<T>(evaluate: (state: S) => T): Outcomes<T> {
    return { numbers: Int32Array.from(states, (_, state) => state), outcomes: states.map(evaluate) };
  }
}

/**
 * The states of a system for which a condition is TRUE. The condition is evaluated once for all states that
 * it cannot tell apart.
 */
export const pickByReads: PickStates = (system, states, condition) => {
  const listed = [...states];
  const { numbers, outcomes } = byReads(system, listed)(condition);
  return listed.filter((_, state) => outcomes[numbers[state] as number] === true);
};

/** Whether an operator is TRUE in each of these states. The answers are computed on demand. */
function knownIn(states: Int32Array, { outcome, outcomes }: Remembered<boolean>): Known {
  const answers = new Int32Array(states.length).fill(-1);
  const settle = (state: number): number => (answers[state] = outcomes[outcome(state)] === true ? 1 : 0);
  return {
    question: {
      values: states,
      kinds: states.length,
      answers,
      settle,
      count: 2,
      within: undefined,
      asked: 0,
    },
    in: (state) => (answers[state] === -1 ? settle(state) : answers[state]) === 1,
  };
}

/** A function of states that is evaluated once for all states that give the same answers to its questions. */
export interface Remembered<T> {
  /** The outcomes so far. */
  readonly outcomes: readonly T[];
  /** Returns the number of the outcome for a state. */
  readonly outcome: (state: number) => number;
}

/** After how many states it is judged whether states are alike; and how many may be like no other, to begin with. */
const [trial, mostAlone] = [1000, 50];

/** @param states the states themselves, for functions that no two of them are alike for */
function remembered<S, T>(evaluate: (state: S) => T, states: readonly S[], watch: Watch<S>): Remembered<T> {
  const outcomes: T[] = [];
  const tree = treeOfQuestions(states.length);
  let [count, judged, alone, isUseless] = [0, 0, 0, false];
  return {
    outcomes,
    outcome(state) {
      if (count++ % trial === 0) {
        // Where hardly any states are alike, watching takes longer than it saves.
        isUseless = outcomes.length - judged > trial / 2;
        judged = outcomes.length;
      }
      const known = isUseless ? -1 : tree.find(state);
      if (known >= 0) return known;
      if (isUseless) return outcomes.push(evaluate(states[state] as S)) - 1;
      const { value, asked, isAllAsked } = watch.evaluate(state, evaluate);
      const outcome = outcomes.push(value) - 1;
      if (!tree.add(state, asked, outcome)) throw new Fickle();
      // Nor are any where everything is looked at, and it shows earlier.
      if (isAllAsked) isUseless = ++alone === mostAlone && outcomes.length === alone;
      return outcome;
    },
  };
}

/** A tree of the questions that were asked of states one after the other, with the outcomes. */
export interface TreeOfQuestions {
  /** The outcome of the states that answer as this one does; -1 if none of them has been added. */
  find(state: number): number;
  /** Adds what was asked of a state; false if states that answer as it does were asked something else. */
  add(state: number, asked: readonly Question[], outcome: number): boolean;
}

/** A question with more answers than these has no array of what comes next: most of it would be empty. */
const mostPlaces = 64;

/**
 * An empty tree. Each node is a question, and has for each of its answers what comes next: the number of a node, which
 * is above 0, or of an outcome, which is written as one below 0, or 0 for nothing yet.
 */
function treeOfQuestions(states: number): TreeOfQuestions {
  // Node 0 has no question: what comes next is where each walk begins.
  const questions: (Question | undefined)[] = [undefined];
  /** Where the places of each node begin, or -1 if they are in `far`. */
  const starts: number[] = [0];
  let places = new Int32Array(1024);
  let used = 1;
  const far = new Map<number, number>();
  /** By the number that the first question has for a state: what comes next behind all questions of its variable. */
  let shortcut: Int32Array | undefined;

  return {
    find(state) {
      let node = places[0] as number;
      if (shortcut !== undefined) {
        const number = (questions[node] as Question).values[state] as number;
        node =
          (shortcut[number] as number) || (shortcut[number] = behindVariable(questions, next, node, state));
      }
      // Here most time goes that operators take: no function is called.
      while (node > 0) {
        const question = questions[node] as Question;
        let answer = question.answers[question.values[state] as number] as number;
        if (answer === -1) answer = answerTo(question, state);
        const start = starts[node] as number;
        node = start >= 0 ? (places[start + answer] as number) : next(node, answer);
      }
      return -node - 1;
    },
    add(state, asked, outcome) {
      let [node, answer] = [0, 0];
      for (const question of asked) {
        const known = next(node, answer);
        if (known !== 0 && questions[known] !== question) return false;
        const child = known === 0 ? newNode(question) : known;
        put(node, answer, child);
        [node, answer] = [child, answerTo(question, state)];
      }
      if (next(node, answer) !== 0) return false;
      put(node, answer, -outcome - 1);
      const [first] = asked;
      if (first !== undefined && first.kinds * 4 <= states) shortcut ??= new Int32Array(first.kinds);
      return true;
    },
  };

  function next(node: number, answer: number): number {
    const start = starts[node] as number;
    return start >= 0 ? (places[start + answer] as number) : (far.get(node * 2 ** 26 + answer) ?? 0);
  }

  function put(node: number, answer: number, value: number): void {
    const start = starts[node] as number;
    if (start >= 0) places[start + answer] = value;
    else far.set(node * 2 ** 26 + answer, value);
  }

  function newNode(question: Question): number {
    const isNear = question.count <= mostPlaces;
    starts.push(isNear ? used : -1);
    if (isNear) used += question.count;
    if (used > places.length) places = enlarged(places, used * 2);
    return questions.push(question) - 1;
  }
}

function answerTo({ values, answers, settle }: Question, state: number): number {
  const known = answers[values[state] as number] as number;
  return known === -1 && settle !== undefined ? settle(state) : known;
}

function enlarged(numbers: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(length);
  larger.set(numbers);
  return larger;
}

/** Goes past this question and the following ones about the same variable. */
function behindVariable(
  questions: readonly (Question | undefined)[],
  next: (node: number, answer: number) => number,
  first: number,
  state: number,
): number {
  let node = first;
  while (node > 0 && questions[node]?.values === questions[first]?.values)
    node = next(node, answerTo(questions[node] as Question, state));
  return node;
}
