import type { Behaviour } from '@synod/compiler';
import type { ExploredGraph } from '@synod/compiler/explore/internal';
import type { GraphAtoms } from '@synod/liveness';
import { ensureCapacity } from '@synod/spec/internal';

/** Adapts the engine's predicates, which take encoded states, to the state numbers of a graph. */
export function bindAtoms(atoms: Behaviour['atoms'], graph: ExploredGraph): GraphAtoms {
  return {
    state: (atom, state) => atoms.state(atom, graph.words(state), graph.at(state)),
    enabled: (atom, state) => atoms.enabled(atom, graph.words(state), graph.at(state)),
    step: (atom, from, to) =>
      atoms.step(atom, graph.words(from), graph.at(from), graph.words(to), graph.at(to)),
  };
}

/**
 * Caches the values of state predicates and ENABLED across the successive partial graphs of a search, in which state numbers are stable.
 * Without the cache, checking partial graphs could double the work.
 */
export class AtomCache {
  #engine: ExploredGraph['engine'] | undefined;
  /** For each atom, two bits per state: the low bit is the value, and the high bit marks it as known. */
  #state: Int32Array[] = [];
  #enabled: Int32Array[] = [];

  bind(atoms: Behaviour['atoms'], graph: ExploredGraph): GraphAtoms {
    // A different engine means that the search has restarted.
    if (graph.engine !== this.#engine) [this.#engine, this.#state, this.#enabled] = [graph.engine, [], []];
    const { state, enabled, step } = bindAtoms(atoms, graph);
    return { state: memoize(this.#state, state), enabled: memoize(this.#enabled, enabled), step };
  }
}

const empty = new Int32Array(0);

function memoize(values: Int32Array[], evaluate: GraphAtoms['state']): GraphAtoms['state'] {
  return (atom, state) => {
    const word = state >>> 4;
    const shift = (state & 15) << 1;
    const words = ensureCapacity(values[atom] ?? empty, word + 1);
    values[atom] = words;
    const bits = ((words[word] as number) >>> shift) & 3;
    if (bits !== 0) return bits === 3;
    const value = evaluate(atom, state);
    words[word] = (words[word] as number) | ((value ? 3 : 2) << shift);
    return value;
  };
}
