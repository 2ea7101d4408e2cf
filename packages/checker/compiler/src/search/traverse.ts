import { TupleTable } from '@synod/spec/internal';
import type { TlaValue } from '@synod/tla';
import type { Engine } from '../engine.js';
import { type Exclusion, forEachSuccessor } from './successors.js';

export interface TraversalOptions {
  /** Stops exploring once more than this many states have been found. */
  readonly limit?: number | undefined;
  readonly onProgress?: ((states: number) => void) | undefined;
}

/** Callbacks for a traversal. While one runs, the state that was just generated is in `engine.successor`. */
export interface EngineVisitor {
  /** Called for each new state. */
  state?(state: number, isInitial: boolean): void;
  /** Called each time an initial state is generated, including duplicates. */
  initial?(state: number): void;
  /** Called before the outgoing transitions of a state are visited. */
  from(state: number): void;
  step(from: number, label: number, to: number): void;
  /** Called for each transition that a constraint excludes. For an initial state, `from` is -1. */
  excluded?(from: number, label: number, by: Exclusion): void;
}

/** The result of a traversal. It is complete only if every state was expanded. */
export interface Traversal {
  readonly states: EngineStates;
  /** The number of states whose successors were generated (the lowest IDs). */
  readonly expanded: number;
}

/**
 * Visits every state and transition breadth first, and checks nothing. As in TLC, a state that the constraints exclude
 * is not expanded. VIEW and SYMMETRY are not applied.
 */
export function traverseStateSpace(
  engine: Engine,
  { limit = Number.POSITIVE_INFINITY, onProgress }: TraversalOptions,
  visitor: EngineVisitor,
): Traversal {
  const states = engineStates(engine);
  const addState = (isInitial: boolean): number => {
    const { size } = states;
    const state = states.add();
    if (state === size) visitor.state?.(state, isInitial);
    return state;
  };
  forEachSuccessor(engine, undefined, (label, excludedBy) => {
    if (excludedBy !== undefined) return visitor.excluded?.(-1, label, excludedBy);
    const state = addState(true);
    visitor.initial?.(state);
  });
  const current = new Int32Array(engine.width);
  let state = 0;
  for (; state < states.size && states.size <= limit; state++) {
    if (state % 5000 === 0) onProgress?.(states.size);
    current.set(states.words(state));
    visitor.from(state);
    forEachSuccessor(engine, current, (label, excludedBy) => {
      if (excludedBy === undefined) visitor.step(state, label, addState(false));
      else visitor.excluded?.(state, label, excludedBy);
    });
  }
  return { states, expanded: state };
}

/** The states of a compiled specification that have been found so far, with IDs in order of discovery. */
export interface EngineStates {
  readonly size: number;
  /** Interns the state in `engine.successor` and returns its ID. */
  add(): number;
  /** Returns the ID of the state in `engine.successor`, or -1 if it is new. */
  find(): number;
  /** Returns a state in the engine's packed form, at offset 0 of a buffer that the next call overwrites. */
  readonly words: (state: number) => Int32Array;
  /** The values of the variables. */
  values(state: number): readonly TlaValue[];
}

export function engineStates(engine: Engine): EngineStates {
  const { width } = engine;
  const table = new TupleTable(width);
  const scratch = new Int32Array(width);
  const successor = engine.successor.subarray(0, width);
  const words = (state: number): Int32Array => {
    for (let i = 0; i < width; i++) scratch[i] = table.at(state, i);
    return scratch;
  };
  return {
    get size() {
      return table.size;
    },
    add: () => table.add(successor),
    find: () => table.find(successor),
    words,
    values: (state) => engine.decode(words(state), 0),
  };
}
