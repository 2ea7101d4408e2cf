// Compares the successors of a state before and after a condition is replaced.
import { EvaluationError } from '@synod/tla';
import type { Program, ProgramData } from '../codegen/program.js';
import type { Engine } from '../engine.js';
import { capabilitiesOf, type LoadedAction } from '../engine-internals.js';
import type { Formula } from '../ir/formula.js';

/** The disjuncts of Next that contain a condition, before and after it is replaced, and the rest. */
export interface Replacement {
  readonly original: readonly Formula[];
  readonly replaced: readonly Formula[];
  readonly others: Formula[];
}

/** Evaluates actions on the states of one engine. */
export interface Steps {
  /** Compiles an action on first use. */
  load(action: Formula): LoadedAction;
  /** The words of the successors. An action is evaluated once for consecutive calls with the same state. */
  successors(action: Formula, states: Int32Array, at: number): readonly number[];
  isSame(a: readonly number[], b: readonly number[]): boolean;
}

type Evaluated = LoadedAction & { states: Int32Array | undefined; at: number; words: readonly number[] };

const none: readonly number[] = [];

export function createSteps(engine: Engine, compile: (action: Formula) => Program): Steps {
  const { width, successor, memory } = engine;
  const { loadNext } = capabilitiesOf(engine);
  const loaded = new WeakMap<Formula, Evaluated>();
  const loadFirst = (action: Formula): Evaluated => {
    const program = compile(action);
    const isMemoized = memory !== undefined && (program.data as ProgramData).isMemoized;
    return { ...(loadNext?.(program, isMemoized) as LoadedAction), states: undefined, at: -1, words: none };
  };
  const load = (action: Formula): Evaluated => loaded.getOrInsertComputed(action, loadFirst);
  let words: number[] = [];
  const emit = (): void => {
    for (let i = 0; i < width; i++) words.push(successor[i] as number);
  };
  return {
    load,
    successors(action, states, at) {
      const last = load(action);
      if (last.at === at && last.states === states) return last.words;
      words = [];
      last.next(states, at, emit);
      last.states = states;
      last.at = at;
      last.words = words;
      return words;
    },
    isSame: (a, b) => includes(a, b, width) && includes(b, a, width),
  };
}

/** Whether a state keeps its successors. A replacement that cannot be evaluated there does not keep them. */
export function keepsSuccessors(
  steps: Steps,
  { original, replaced, others }: Replacement,
  states: Int32Array,
  at: number,
): boolean {
  const successors = (actions: readonly Formula[]): readonly number[] =>
    none.concat(...actions.map((action) => steps.successors(action, states, at)));
  let before = successors(original);
  let after: readonly number[];
  try {
    after = successors(replaced);
  } catch (error) {
    if (error instanceof EvaluationError) return false;
    throw error;
  }
  if (steps.isSame(before, after)) return true;
  // Other actions may take the same steps. The last one that did is tried first.
  for (const [index, other] of others.entries()) {
    const rest = steps.successors(other, states, at);
    if (rest.length === 0) continue;
    before = before.concat(rest);
    after = after.concat(rest);
    if (!steps.isSame(before, after)) continue;
    if (index > 0) others.unshift(...others.splice(index, 1));
    return true;
  }
  return false;
}

/** Each search starts at the previous match, so lists of states in the same order take linear time. */
function includes(list: readonly number[], part: readonly number[], width: number): boolean {
  for (let wanted = 0, at = 0; wanted < part.length; wanted += width) {
    for (let tried = 0; ; tried += width, at = (at + width) % list.length) {
      if (tried === list.length) return false;
      let i = 0;
      while (i < width && list[at + i] === part[wanted + i]) i++;
      if (i === width) break;
    }
  }
  return true;
}
