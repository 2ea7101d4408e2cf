import type { Lasso } from './lasso.js';
import type { GraphStructure } from './predicates.js';
import type { GraphAtoms, Temporal } from './temporal-formula.js';

/** A lasso as a sequence of positions. The last one leads back to position `loopStart`. */
interface Positions {
  readonly states: readonly number[];
  /** The step from each position, or -1 for stuttering. */
  readonly steps: readonly number[];
  readonly loopStart: number;
}

/**
 * Evaluates formulas on a lasso directly from their semantics, independently of the search.
 *
 * @returns a function that gives a formula's value at each state of the lasso, without repeating the state that closes
 * the cycle
 */
export function evaluateOnLasso(
  graph: GraphStructure,
  atoms: GraphAtoms,
  { start, prefix, cycle }: Lasso,
): (formula: Temporal) => readonly boolean[] {
  const steps = [...prefix, ...cycle];
  const states = [start, ...steps.map((step) => graph.targets[step] as number)];
  const positions: Positions =
    cycle.length === 0
      ? { states, steps: [...steps, -1], loopStart: prefix.length }
      : { states: states.slice(0, -1), steps, loopStart: prefix.length };
  return (formula) => evaluate(positions, atoms, formula);
}

function evaluate(positions: Positions, atoms: GraphAtoms, formula: Temporal): readonly boolean[] {
  const { states, steps, loopStart } = positions;
  const nextOf = (position: number): number => (position + 1 < states.length ? position + 1 : loopStart);
  const valuesOf = (inner: Temporal): readonly boolean[] => evaluate(positions, atoms, inner);
  switch (formula.type) {
    case 'state':
      return states.map((state) => atoms.state(formula.atom, state));
    case 'enabled':
      return states.map((state) => atoms.enabled(formula.atom, state));
    case 'step':
      return states.map((state, position) => {
        const to = states[nextOf(position)] as number;
        return atoms.step(formula.atom, state, to, steps[position] as number);
      });
    case 'not':
      return valuesOf(formula.of).map((value) => !value);
    case 'and':
    case 'or': {
      const items = formula.items.map(valuesOf);
      const isUniversal = formula.type === 'and';
      return states.map((_, position) =>
        isUniversal ? items.every((item) => item[position]) : items.some((item) => item[position]),
      );
    }
    case 'always':
    case 'eventually': {
      const inner = valuesOf(formula.of);
      const isUniversal = formula.type === 'always';
      // From a position in the cycle, the whole cycle is in the future. The values in the prefix are computed
      // backwards.
      const cycle = inner.slice(loopStart);
      const valueInCycle = isUniversal ? cycle.every(Boolean) : cycle.some(Boolean);
      const values = inner.map(() => valueInCycle);
      for (let position = loopStart - 1; position >= 0; position--) {
        const [now, later] = [inner[position] === true, values[position + 1] === true];
        values[position] = isUniversal ? now && later : now || later;
      }
      return values;
    }
    case 'fair': {
      const { kind, atom } = formula;
      const cycle = [...states.keys()].slice(loopStart);
      const enabled = valuesOf({ type: 'enabled', atom });
      const taken = valuesOf({ type: 'step', atom });
      const isRequired =
        kind === 'weak'
          ? cycle.every((position) => enabled[position])
          : cycle.some((position) => enabled[position]);
      const isFair = !isRequired || cycle.some((position) => taken[position]);
      return states.map(() => isFair);
    }
  }
}
