import type { StateGraph } from '@synod/spec';
import type { NormalAtom, NormalForm } from './normal-form.js';
import type { GraphAtoms } from './temporal-formula.js';

/** The structure of a state graph, without values and labels. */
export type GraphStructure = Pick<StateGraph, 'size' | 'initial' | 'offsets' | 'targets'>;

/** @param step the index of a step from the state, or -1 for stuttering */
type Evaluate = (state: number, step: number) => boolean;

/**
 * A compiled state or action predicate. Each value is cached in two bits: the low bit is the value, and the high bit marks it as known.
 * This is a class so that calls to `holds` stay monomorphic. With closures, V8 would deoptimize the caller for each new predicate.
 */
export class Predicate {
  /** Whether this is an action predicate, whose value can depend on the step as well as on its source state. */
  readonly isAction: boolean;
  readonly #evaluate: Evaluate;
  readonly #stateCache: Int32Array;
  readonly #stepCache: Int32Array | undefined;

  /**
   * @param kind an `action` is cached per step. A `compound action` has no step cache, and is re-evaluated on every
   * call, which saves memory
   */
  constructor(graph: GraphStructure, kind: 'state' | 'action' | 'compound action', evaluate: Evaluate) {
    this.isAction = kind !== 'state';
    this.#evaluate = evaluate;
    this.#stateCache = new Int32Array((graph.size >>> 4) + 1);
    this.#stepCache = kind === 'action' ? new Int32Array((graph.targets.length >>> 4) + 1) : undefined;
  }

  /** @param step the index of a step from the state, or -1 for stuttering */
  holds(state: number, step: number): boolean {
    const isStep = step >= 0 && this.isAction;
    const cache = isStep ? this.#stepCache : this.#stateCache;
    if (cache === undefined) return this.#evaluate(state, step);
    const index = isStep ? step : state;
    const word = index >>> 4;
    const shift = (index & 15) << 1;
    const bits = ((cache[word] as number) >>> shift) & 3;
    if (bits !== 0) return bits === 3;
    const value = this.#evaluate(state, step);
    cache[word] = (cache[word] as number) | ((value ? 3 : 2) << shift);
    return value;
  }
}

/** Returns a function that compiles non-temporal formulas. Equal formulas share one predicate. */
export function createPredicateCompiler(
  graph: GraphStructure,
  atoms: GraphAtoms,
): (formula: NormalForm) => Predicate {
  const cache = new Map<string, Predicate>();
  const build = (formula: NormalForm): Predicate => {
    switch (formula.type) {
      case 'and':
      case 'or':
        return junction(graph, formula.type, formula.items.map(compile));
      case 'atom': {
        if (!formula.isPositive)
          return negation(graph, compile({ ...formula, isPositive: true, key: formula.key.slice(1) }));
        return atomPredicate(graph, atoms, formula);
      }
      default:
        throw new Error(`${formula.type} is not a state or action predicate`);
    }
  };
  const compile = (formula: NormalForm): Predicate => {
    const predicate = cache.get(formula.key) ?? build(formula);
    cache.set(formula.key, predicate);
    return predicate;
  };
  return compile;
}

function junction(graph: GraphStructure, type: 'and' | 'or', predicates: readonly Predicate[]): Predicate {
  const [only] = predicates;
  if (predicates.length === 1 && only !== undefined) return only;
  // State predicates come first, because they are cheaper.
  const sorted = predicates.toSorted((a, b) => Number(a.isAction) - Number(b.isAction));
  const isAction = predicates.some((operand) => operand.isAction);
  const absorbing = type === 'or';
  return new Predicate(graph, isAction ? 'compound action' : 'state', (state, step) => {
    for (let i = 0; i < sorted.length; i++)
      if ((sorted[i] as Predicate).holds(state, step) === absorbing) return absorbing;
    return !absorbing;
  });
}

function negation(graph: GraphStructure, operand: Predicate): Predicate {
  return new Predicate(
    graph,
    operand.isAction ? 'compound action' : 'state',
    (state, step) => !operand.holds(state, step),
  );
}

function atomPredicate(graph: GraphStructure, atoms: GraphAtoms, { of, atom }: NormalAtom): Predicate {
  if (of === 'state') return new Predicate(graph, 'state', (state) => atoms.state(atom, state));
  if (of === 'enabled') return new Predicate(graph, 'state', (state) => atoms.enabled(atom, state));
  const { targets } = graph;
  return new Predicate(graph, 'action', (from, step) =>
    atoms.step(atom, from, step < 0 ? from : (targets[step] as number), step),
  );
}
