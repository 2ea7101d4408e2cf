// Rules out most replacements in a state without evaluating them.
import { mismatches } from '../builtins/table.js';
import type { Engine } from '../engine.js';
import { capabilitiesOf } from '../engine-internals.js';
import { contains } from '../ir/analysis.js';
import { builtin, constant, type Formula } from '../ir/formula.js';
import { replaceThroughCalls } from '../ir/substitute.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import type { Lowering } from '../lower/environment.js';
import type { Steps } from './compare.js';
import { isAt, type Trial } from './trials.js';

/** An action in which a condition is replaced. */
interface Variant {
  readonly trial: Trial;
  readonly action: Formula;
}

/** Lists the variants of an action that may have other successors in a state. */
type Screen = (states: Int32Array, at: number) => readonly Variant[];

interface Context {
  readonly engine: Engine;
  readonly steps: Steps;
  readonly lowering: Lowering;
}

/** Observing an action takes one more compilation, which a single variant does not repay. */
const minObservedVariants = 2;

/**
 * The actions are compared on a state in which all that none of them reads is masked out. There, an unchanged variable
 * differs from an assigned one, so actions that agree do so in every state that is masked to the same words.
 *
 * @returns undefined if no open trial changes the action
 */
export function createScreen(
  original: Formula,
  trials: readonly Trial[],
  context: Context,
): Screen | undefined {
  const { engine, steps } = context;
  const variants = trials.flatMap((trial) => {
    const action = trial.replaced[trial.original.indexOf(original)];
    return trial.isOpen && action !== undefined ? { trial, action } : [];
  });
  if (variants.length === 0) return undefined;
  const suspectsIn = createComparison(original, variants, context);
  const memoizer = engine.memory && capabilitiesOf(engine).memoizer?.();
  if (memoizer === undefined) return suspectsIn;
  const table = memoizer.createTable({ whole: [], parts: [], applied: [] });
  steps.load(original).addReadsTo(table);
  for (const { action } of variants) steps.load(action).addReadsTo(table);
  table.isDisabled = memoizer.isKeyedByState(table);
  // Index 0 is unused, because it marks a missing entry.
  const lists: (readonly Variant[])[] = [[]];
  const indices = new Map<string, number>();
  return (states, at) => {
    if (table.isDisabled) return suspectsIn(states, at);
    const known = table.get(states, at);
    if (known !== 0) return lists[known] as readonly Variant[];
    // A copy, because `steps` recognizes a state by its array.
    const suspects = suspectsIn(memoizer.masked(table, states, at).slice(), 0);
    const key = suspects.map((variant) => variants.indexOf(variant)).join();
    const index = indices.getOrInsertComputed(key, () => lists.push(suspects) - 1);
    table.set(states, at, index);
    return suspects;
  };
}

/**
 * Evaluates the original action once, and notes the values of its conditions. A variant whose condition never has another
 * value than its replacement would be evaluated in just the same way, so it is skipped.
 */
function createComparison(
  original: Formula,
  variants: readonly Variant[],
  { steps, lowering }: Context,
): Screen {
  // An observed action is not memoized, so many leaves cost more than the variants do.
  const pays = variants.length >= Math.max(minObservedVariants, steps.load(original).leaves);
  // A constant is evaluated only once, so the conditions in it cannot be observed in each state.
  const constants = reachableFormulas([original]).filter(
    (part) => part.op === 'call' && lowering.facts.isEvaluatedOnce(part.definition),
  );
  const isObservable = ({ span }: Trial): boolean =>
    !constants.some((call) => contains(call, (part) => isAt(part, span)));
  const observed = new Set(pays ? variants.map(({ trial }) => trial).filter(isObservable) : []);
  const wrap = (part: Formula, copyParts: (formula: Formula) => Formula): Formula | undefined => {
    const { span } = part;
    const trial = observed.values().find((other) => isAt(part, other.span));
    return trial && builtin('observed condition', [constant(trial.index, span), copyParts(part)], span);
  };
  let evaluated = pays ? replaceThroughCalls(original, wrap, lowering, 'all') : original;
  // The comparison in the real state decides what an error means.
  const successors = (action: Formula, states: Int32Array, at: number): readonly number[] | undefined => {
    try {
      return steps.successors(action, states, at);
    } catch {
      return undefined;
    }
  };
  return (states, at) => {
    mismatches.true.clear();
    mismatches.false.clear();
    const before = successors(evaluated, states, at);
    if (before === undefined) {
      // For example, `v = 1` assigns a variable if v is `x'`, but not as an operand.
      evaluated = original;
      observed.clear();
      return variants;
    }
    return variants.filter(({ trial, action }) => {
      const hasMismatch = (trial.value ? mismatches.true : mismatches.false).has(trial.index);
      if (!trial.isOpen || (observed.has(trial) && !hasMismatch)) return false;
      const after = successors(action, states, at);
      return after === undefined || !steps.isSame(before, after);
    });
  };
}
