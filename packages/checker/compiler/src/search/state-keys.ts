import { key } from '@synod/tla';
import { getOrCompute } from '../cache.js';
import type { Engine } from '../engine.js';
import type { RowLayout } from './seen-set.js';

export type WriteKey = NonNullable<Engine['representative']>;

/**
 * The row layout for an engine. A state's key is its words, unless there is a SYMMETRY or a VIEW, in which case `write`
 * computes it.
 *
 * As in TLC, the first state found with a given key is the one that is kept and expanded.
 */
export function stateKeys(engine: Engine): { readonly layout: RowLayout; readonly write?: WriteKey } {
  const { width, representative, view } = engine;
  if (view !== undefined)
    return {
      layout: withSeparateKey(1, width),
      write: viewKey(engine, engine.viewWord ?? numberViews(view)),
    };
  if (representative !== undefined) return { layout: withSeparateKey(width, width), write: representative };
  return { layout: { keyWidth: width, stateAt: 0, stride: width } };
}

function withSeparateKey(keyWidth: number, width: number): RowLayout {
  return { keyWidth, stateAt: keyWidth, stride: keyWidth + width };
}

/**
 * Whether all threads compute the same key for a state. With both a VIEW and a SYMMETRY, the representative of an orbit
 * is the member that was found first.
 */
export function hasSharedKeys({ view, viewWord, representative }: Engine): boolean {
  return view === undefined || (viewWord !== undefined && representative === undefined);
}

/** The key is the number of the state's view or, with SYMMETRY, of its representative's view. */
function viewKey({ width, representative }: Engine, numberOf: NonNullable<Engine['viewWord']>): WriteKey {
  const scratch = new Int32Array(width);
  return (states, at, target, targetAt) => {
    representative?.(states, at, scratch, 0);
    target[targetAt] = representative === undefined ? numberOf(states, at) : numberOf(scratch, 0);
  };
}

/** For an engine that does not number its views. */
function numberViews(view: NonNullable<Engine['view']>): NonNullable<Engine['viewWord']> {
  const numbers = new Map<string, number>();
  return (states, at) => getOrCompute(numbers, key(view(states, at)), () => numbers.size);
}

/** Which of its cfg file's reductions a search applies. A caller may have removed them from the engine. */
export interface Reductions {
  readonly view: boolean;
  readonly symmetry: boolean;
}

export function reductionsOf({ view, representative }: Engine): Reductions {
  return { view: view !== undefined, symmetry: representative !== undefined };
}

/** Another engine of the same model, without the reductions that the search does not apply. */
export function withReductionsOf({ view, symmetry }: Reductions, engine: Engine): Engine {
  if ((view || engine.view === undefined) && (symmetry || engine.representative === undefined)) return engine;
  // Copying the engine would freeze its `multiplicity`.
  const copy = Object.defineProperties({}, Object.getOwnPropertyDescriptors(engine)) as Engine;
  return Object.assign(copy, view ? {} : { view: undefined }, symmetry ? {} : { representative: undefined });
}
