import type { Engine } from '@synod/compiler';
import { traverseStateSpace } from '@synod/compiler/internal';
import { key, TlaSet } from '@synod/tla';
import { maxValenceStates } from '../limits.js';

/** The values that a set of decisions can still come to contain. It describes a state, and is not a check. */
export interface Valence {
  /** The name of the set. */
  readonly name: string;
  /** Undefined for a state beyond the constraints. */
  readonly of: (state: Int32Array) => readonly string[] | undefined;
}

/** Returns undefined if the model has no set named `answers` or `chosen`. */
export function computeValence(engine: Engine): Valence | 'too-large' | undefined {
  const decisions = findDecisions(engine);
  if (decisions === undefined) return undefined;
  const predecessors: number[][] = [];
  const { states, expanded } = traverseStateSpace(
    engine,
    { limit: maxValenceStates },
    {
      state: () => predecessors.push([]),
      from: () => {},
      step: (from, _, to) => predecessors[to]?.push(from),
    },
  );
  if (expanded < states.size) return 'too-large';
  const valences: Set<string>[] = [];
  for (let state = 0; state < states.size; state++) {
    const value = decisions.value(states.words(state));
    if (!(value instanceof TlaSet)) return undefined;
    valences.push(new Set(value.elements.map((element) => key(element))));
  }
  propagateBackwards(valences, predecessors);
  const of = (state: Int32Array): readonly string[] | undefined => {
    engine.successor.set(state);
    const values = valences[states.find()];
    return values && [...values].toSorted();
  };
  return { name: decisions.name, of };
}

function findDecisions(engine: Engine): { name: string; value: (state: Int32Array) => unknown } | undefined {
  for (const name of ['answers', 'chosen']) {
    const index = engine.variables.indexOf(name);
    if (index >= 0) return { name, value: (state) => engine.decode(state, 0)[index] };
  }
  for (const name of ['chosen', 'V!chosen']) {
    const operator = engine.operator(name);
    if (operator?.formals.length === 0) return { name, value: (state) => operator.value(state, 0, []) };
  }
  return undefined;
}

/** Adds the values of each state to its predecessors, up to a fixed point. */
function propagateBackwards(
  valences: readonly Set<string>[],
  predecessors: readonly (readonly number[])[],
): void {
  const worklist = new Set([...valences.keys()].toReversed());
  for (const state of worklist) {
    worklist.delete(state);
    for (const from of predecessors[state] ?? []) {
      const before = valences[from] as Set<string>;
      const { size } = before;
      for (const value of valences[state] ?? []) before.add(value);
      if (before.size > size) worklist.add(from);
    }
  }
}
