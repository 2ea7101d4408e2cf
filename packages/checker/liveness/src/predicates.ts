import type { StateGraph } from '@synod/spec';
import type { NormalAtom, NormalForm } from './normal-form.js';
import type { GraphAtoms } from './temporal-formula.js';

/** The structure of a state graph, without values and labels. */
export type Steps = Pick<StateGraph, 'size' | 'initial' | 'offsets' | 'targets'>;

/** A compiled state or action predicate. */
export interface Predicate {
  /** Whether its value over a step can differ from its value when stuttering in the step's first state. */
  readonly isAction: boolean;
  /** @param step the index of a step from the state, or -1 for stuttering */
  readonly holds: (state: number, step: number) => boolean;
}

/**
 * Returns a function that compiles non-temporal formulas. The value of an atom in each state or step is cached in two
 * bits.
 */
export function createPredicateCompiler(graph: Steps, atoms: GraphAtoms): (formula: NormalForm) => Predicate {
  const known = new Map<string, Predicate>();
  const build = (formula: NormalForm): Predicate => {
    switch (formula.type) {
      case 'and':
      case 'or':
        return junction(formula.type, formula.items.map(compile));
      case 'atom': {
        if (!formula.isPositive)
          return negation(compile({ ...formula, isPositive: true, key: formula.key.slice(1) }));
        return atomPredicate(graph, atoms, formula);
      }
      default:
        throw new Error(`${formula.type} is not a state predicate`);
    }
  };
  const compile = (formula: NormalForm): Predicate => {
    const found = known.get(formula.key) ?? build(formula);
    known.set(formula.key, found);
    return found;
  };
  return compile;
}

function junction(type: 'and' | 'or', predicates: readonly Predicate[]): Predicate {
  const [only] = predicates;
  if (predicates.length === 1 && only !== undefined) return only;
  // State predicates come first, because they are cheaper.
  const sorted = predicates.toSorted((a, b) => Number(a.isAction) - Number(b.isAction));
  const isAction = predicates.some((operand) => operand.isAction);
  const decisive = type === 'or';
  const holds = (state: number, step: number): boolean => {
    for (const operand of sorted) if (operand.holds(state, step) === decisive) return decisive;
    return !decisive;
  };
  return { isAction, holds };
}

function negation({ isAction, holds }: Predicate): Predicate {
  return { isAction, holds: (state, step) => !holds(state, step) };
}

function atomPredicate({ size, targets }: Steps, atoms: GraphAtoms, { of, atom }: NormalAtom): Predicate {
  if (of === 'state') return { isAction: false, holds: cached(size, (state) => atoms.state(atom, state)) };
  if (of === 'enabled')
    return { isAction: false, holds: cached(size, (state) => atoms.enabled(atom, state)) };
  const stuttering = cached(size, (state) => atoms.step(atom, state, state, -1));
  const taken = cached(targets.length, (step, from) => atoms.step(atom, from, targets[step] as number, step));
  return { isAction: true, holds: (state, step) => (step < 0 ? stuttering(state, -1) : taken(step, state)) };
}

/** Caches a predicate of an index in two bits: the low bit is the value, and the high bit marks it as known. */
function cached(
  size: number,
  evaluate: (index: number, from: number) => boolean,
): (index: number, from: number) => boolean {
  const words = new Int32Array((size >>> 4) + 1);
  return (index, from) => {
    const [word, shift] = [index >>> 4, (index & 15) << 1];
    const bits = ((words[word] as number) >>> shift) & 3;
    if (bits !== 0) return bits === 3;
    const value = evaluate(index, from);
    words[word] = (words[word] as number) | ((value ? 3 : 2) << shift);
    return value;
  };
}
