// Compares the successors of a state before and after a condition is replaced.
import { EvaluationError } from '@synod/tla';
import type { Program } from '../codegen/program.js';
import type { Engine } from '../engine.js';
import { capabilitiesOf } from '../engine-internals.js';
import type { Formula } from '../ir/formula.js';

/** The disjuncts of Next that contain a condition, before and after it is replaced, and the rest. */
export type Replacement = Readonly<Record<'original' | 'replaced' | 'others', readonly Formula[]>>;

/** Whether a state keeps its successors. A replacement that cannot be evaluated there does not keep them. */
type Comparison = (replacement: Replacement, states: Int32Array, at: number) => boolean;

export function createComparison(engine: Engine, compile: (action: Formula) => Program): Comparison {
  const { width, successor, memory } = engine;
  const { loadNext } = capabilitiesOf(engine);
  const loaded = new WeakMap<Formula, Engine['next'] | undefined>();
  const successors = (actions: readonly Formula[], states: Int32Array, at: number): number[] => {
    const words: number[] = [];
    const emit = (): void => {
      for (let i = 0; i < width; i++) words.push(successor[i] as number);
    };
    for (const action of actions) {
      if (!loaded.has(action)) loaded.set(action, loadNext?.(compile(action), memory !== undefined));
      (loaded.get(action) as Engine['next'])(states, at, emit);
    }
    return words;
  };
  const isSame = (a: number[], b: number[]): boolean => includes(a, b, width) && includes(b, a, width);
  return ({ original, replaced, others }, states, at) => {
    const before = successors(original, states, at);
    let after: number[];
    try {
      after = successors(replaced, states, at);
    } catch (error) {
      if (error instanceof EvaluationError) return false;
      throw error;
    }
    if (isSame(before, after)) return true;
    // Another action may take the same step.
    const rest = successors(others, states, at);
    return isSame(before.concat(rest), after.concat(rest));
  };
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
