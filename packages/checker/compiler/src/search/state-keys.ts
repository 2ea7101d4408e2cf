import { key } from '@synod/tla';
import type { Engine } from '../engine.js';
import type { RowLayout } from './seen-set.js';

/** Writes a state's seen-set key into a target array. */
export type WriteKey = NonNullable<Engine['representative']>;

interface StateKeys {
  readonly layout: RowLayout;
  readonly write?: WriteKey;
}

/** An engine that applies VIEW and SYMMETRY itself. */
export interface KeyedEngine extends Engine {
  readonly keys: StateKeys;
}

/**
 * The layout of an engine's states in the seen set. The lookup key is the encoded state itself, unless there is a SYMMETRY
 * or a VIEW, in which case `write` computes the key.
 *
 * As in TLC, the first state found with a given key is the one that is kept and expanded.
 */
export function stateKeys(engine: Engine | KeyedEngine): StateKeys {
  if ('keys' in engine) return engine.keys;
  const { width, representative, view, viewIndices } = engine;
  if (view !== undefined && viewIndices !== undefined)
    return { layout: withSeparateKey(viewIndices.length, width), write: projectionKey(engine, viewIndices) };
  if (view !== undefined)
    return {
      layout: withSeparateKey(1, width),
      write: viewKey(engine, engine.viewWord ?? createViewInterner(view)),
    };
  if (representative !== undefined) return { layout: withSeparateKey(width, width), write: representative };
  return { layout: { keyWidth: width, stateAt: 0, stride: width } };
}

function withSeparateKey(keyWidth: number, width: number): RowLayout {
  return { keyWidth, stateAt: keyWidth, stride: keyWidth + width };
}

/**
 * Whether all threads compute the same key for a state. With both a VIEW and a SYMMETRY they may not, because the
 * representative of an orbit is then the member that was found first.
 */
export function hasSharedKeys(engine: Engine | KeyedEngine): boolean {
  if ('keys' in engine) return true;
  const { view, viewWord, representative, viewRepresentative } = engine;
  const dependsOnOrder = representative !== undefined && viewRepresentative === undefined;
  return view === undefined || (viewWord !== undefined && !dependsOnOrder);
}

/** The key is the interned ID of the state's view or, with SYMMETRY, of its representative's view. */
function viewKey({ width, representative }: Engine, viewIdOf: NonNullable<Engine['viewWord']>): WriteKey {
  const scratch = new Int32Array(width);
  return (states, at, target, targetAt) => {
    representative?.(states, at, scratch, 0);
    target[targetAt] = representative === undefined ? viewIdOf(states, at) : viewIdOf(scratch, 0);
  };
}

/** The key consists of some words of the state or its representative, which saves interning a tuple for each state. */
function projectionKey(engine: Engine, indices: readonly number[]): WriteKey {
  const { width } = engine;
  const representative = engine.representative && (engine.viewRepresentative ?? engine.representative);
  const project: WriteKey = (states, at, target, targetAt) => {
    for (let i = 0; i < indices.length; i++)
      target[targetAt + i] = states[at + (indices[i] as number)] as number;
  };
  if (representative === undefined) return project;
  const scratch = new Int32Array(width);
  return (states, at, target, targetAt) => {
    representative(states, at, scratch, 0);
    project(scratch, 0, target, targetAt);
  };
}

/** Assigns IDs to VIEW values, for an engine that does not intern them itself (with `viewWord`). */
function createViewInterner(view: NonNullable<Engine['view']>): NonNullable<Engine['viewWord']> {
  const numbers = new Map<string, number>();
  return (states, at) => numbers.getOrInsertComputed(key(view(states, at)), () => numbers.size);
}

/** Which of the cfg file's state-space reductions a search applies. A caller may have removed them from the engine. */
export interface Reductions {
  readonly view: boolean;
  readonly symmetry: boolean;
}

export function reductionsOf({ view, representative }: Engine): Reductions {
  return { view: view !== undefined, symmetry: representative !== undefined };
}

/** Restricts an engine of the same model to the reductions that the search applies. */
export function withReductionsOf({ view, symmetry }: Reductions, engine: Engine): Engine {
  if ((view || engine.view === undefined) && (symmetry || engine.representative === undefined)) return engine;
  // Spreading the engine would replace its `multiplicity` getter with a constant.
  const copy = Object.defineProperties({}, Object.getOwnPropertyDescriptors(engine)) as Engine;
  return Object.assign(copy, view ? {} : { view: undefined }, symmetry ? {} : { representative: undefined });
}
