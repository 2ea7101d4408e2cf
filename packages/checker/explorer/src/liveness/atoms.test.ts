import type { Behaviour } from '@synod/compiler';
import type { ExploredGraph } from '@synod/compiler/explore/internal';
import { expect, it } from 'vitest';
import { AtomCache, bindAtoms } from './atoms.js';

/** A graph in which a state is encoded as its number. */
function graphOf(engine: object): ExploredGraph {
  return { engine, words: (state: number) => Int32Array.of(state), at: () => 0 } as unknown as ExploredGraph;
}

it('evaluates an atom once per state across the graphs of a search, and again after a restart', () => {
  let evaluations = 0;
  const isMultiple = (divisor: number, states: Int32Array): boolean => {
    evaluations++;
    return (states[0] as number) % divisor === 0;
  };
  const atoms: Behaviour['atoms'] = {
    state: (atom, states) => isMultiple(2 + atom, states),
    enabled: (atom, states) => isMultiple(5 + atom, states),
    step: () => false,
  };
  const values = ({ state, enabled }: ReturnType<typeof bindAtoms>, size: number) =>
    Array.from({ length: size }, (_, at) => [state(0, at), state(1, at), enabled(0, at)]);
  const [engine, cache] = [{}, new AtomCache()];
  const expected = values(bindAtoms(atoms, graphOf(engine)), 100);
  evaluations = 0;
  expect(values(cache.bind(atoms, graphOf(engine)), 40)).toEqual(expected.slice(0, 40));
  expect(values(cache.bind(atoms, graphOf(engine)), 100)).toEqual(expected);
  expect(evaluations).toBe(300);
  expect(values(cache.bind(atoms, graphOf({})), 100)).toEqual(expected);
  expect(evaluations).toBe(600);
});
