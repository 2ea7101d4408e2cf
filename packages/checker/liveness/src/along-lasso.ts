import type { Lasso } from './liveness-problem.js';
import type { Steps } from './momentary.js';
import type { GraphAtoms, Temporal } from './temporal-formula.js';

/** A lasso as it is gone along: place by place, the last of which leads back to the place `backTo`. */
interface Track {
  readonly states: readonly number[];
  /** The step from each place; -1 where the behaviour stays. */
  readonly steps: readonly number[];
  readonly backTo: number;
}

/**
 * Where on a lasso a formula is true, by the definitions alone: nothing of the search is used. There is an answer for each state
 * of the lasso in its order, without the one that it comes back to.
 */
export function trueAlong(
  graph: Steps,
  atoms: GraphAtoms,
  { start, prefix, cycle }: Lasso,
): (formula: Temporal) => readonly boolean[] {
  const steps = [...prefix, ...cycle];
  const states = [start, ...steps.map((step) => graph.targets[step] as number)];
  const track: Track =
    cycle.length === 0
      ? { states, steps: [...steps, -1], backTo: prefix.length }
      : { states: states.slice(0, -1), steps, backTo: prefix.length };
  return (formula) => truth(track, atoms, formula);
}

function truth(track: Track, atoms: GraphAtoms, formula: Temporal): readonly boolean[] {
  const { states, steps, backTo } = track;
  const nextOf = (place: number): number => (place + 1 < states.length ? place + 1 : backTo);
  const of = (inner: Temporal): readonly boolean[] => truth(track, atoms, inner);
  switch (formula.type) {
    case 'state':
      return states.map((state) => atoms.state(formula.atom, state));
    case 'enabled':
      return states.map((state) => atoms.enabled(formula.atom, state));
    case 'step':
      return states.map((state, place) => {
        const to = states[nextOf(place)] as number;
        return atoms.step(formula.atom, state, to, steps[place] as number);
      });
    case 'not':
      return of(formula.of).map((is) => !is);
    case 'and':
    case 'or': {
      const items = formula.items.map(of);
      const all = formula.type === 'and';
      return states.map((_, place) =>
        all ? items.every((item) => item[place]) : items.some((item) => item[place]),
      );
    }
    case 'always':
    case 'eventually': {
      const inner = of(formula.of);
      const all = formula.type === 'always';
      // All of the loop comes after each place in it; before it, what comes after a place is the next one and all behind that.
      const round = inner.slice(backTo);
      const inLoop = all ? round.every(Boolean) : round.some(Boolean);
      const found = inner.map(() => inLoop);
      for (let place = backTo - 1; place >= 0; place--) {
        const [here, later] = [inner[place] === true, found[place + 1] === true];
        found[place] = all ? here && later : here || later;
      }
      return found;
    }
    case 'fair': {
      const { kind, atom } = formula;
      const round = [...states.keys()].slice(backTo);
      const enabled = of({ type: 'enabled', atom });
      const taken = of({ type: 'step', atom });
      const isOwed = kind === 'weak' ? round.every((at) => enabled[at]) : round.some((at) => enabled[at]);
      const isFair = !isOwed || round.some((at) => taken[at]);
      return states.map(() => isFair);
    }
  }
}
