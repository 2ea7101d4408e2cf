// biome-ignore-all format: the TLA+ text is aligned next to the code
import { isSubset, set, TlaSet } from '@synod/tla';
import { define } from './module.js';
import type { Constants, State } from './state.js';

/** The type invariant: `chosen` is a finite set of values. @spec Consensus!TypeOK */
export const TypeOK = define.operator('TypeOK(k, s)', (k: Constants, s: State): boolean => {
  return isSubset(s.chosen, k.Value)             // /\ chosen \subseteq Value
    && s.chosen instanceof TlaSet;               // /\ IsFiniteSet(chosen)
});

/** Yields the initial state, in which nothing is chosen. @spec Consensus!Init */
export const Init = define.action('Init()', function* (): Iterable<State> {
  yield { chosen: set([]) };                     // chosen = {}
});

/** The only action: chooses one value, once. @spec Consensus!Next */
export const Next = define.action('Next(k, s)', function* (k: Constants, s: State): Iterable<State> {
  if (!(s.chosen.size === 0)) return;            // /\ chosen = {}
  for (const v of k.Value) {                     // /\ \E v \in Value :
    yield { chosen: set([v]) };                  //       chosen' = {v}
  }
});

/** Agreement: at most one value is chosen. @spec Consensus!Inv */
export const Inv = define.operator('Inv(k, s)', (k: Constants, s: State): boolean => {
  return TypeOK(k, s)                            // /\ TypeOK
    && s.chosen.size <= 1;                       // /\ Cardinality(chosen) <= 1
});
