import { key } from '@synod/tla';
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
  if (view !== undefined) return { layout: withSeparateKey(1, width), write: viewKey(engine, view) };
  if (representative !== undefined) return { layout: withSeparateKey(width, width), write: representative };
  return { layout: { keyWidth: width, stateAt: 0, stride: width } };
}

function withSeparateKey(keyWidth: number, width: number): RowLayout {
  return { keyWidth, stateAt: keyWidth, stride: keyWidth + width };
}

/** The key is the number of the state's view or, with SYMMETRY, of its representative's view. */
function viewKey({ width, representative }: Engine, view: NonNullable<Engine['view']>): WriteKey {
  const numbers = new Map<string, number>();
  const scratch = new Int32Array(width);
  return (states, at, target, targetAt) => {
    representative?.(states, at, scratch, 0);
    const text = key(representative === undefined ? view(states, at) : view(scratch, 0));
    const number = numbers.get(text) ?? numbers.size;
    numbers.set(text, number);
    target[targetAt] = number;
  };
}
