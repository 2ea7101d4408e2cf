import type { Engine } from '@synod/compiler';
import {
  type EncodedState,
  type EngineHeap,
  type EngineStates,
  heapOf,
  InPlaceState,
} from '@synod/compiler/internal';
import { isStressTest, type Renewal } from './renewal.js';
import type { ExtendedSpace } from './state-space.js';

/** The garbage that an engine may hold beyond the size of its live values. */
const slackBytes = 6_000_000;

/** The size at which each engine is replaced. It is set after its first steps, which rebuild its constants and indexes. */
const limits = new WeakMap<EngineHeap, number>();

/**
 * The renewal of a compiled space. A new space is cheap, but a new engine must copy the live values, so the engine is
 * replaced only when its heap has doubled. That takes amortized constant time per allocation.
 */
export function engineRenewal(
  engine: Engine,
  states: EngineStates,
  createSpace: (engine: Engine) => ExtendedSpace,
  isModelEngine: boolean,
): Omit<Renewal, 'size' | 'hasExcluded'> {
  const heap = heapOf(engine) as EngineHeap;
  const isFull = (): boolean => {
    if (!limits.has(heap)) limits.set(heap, 2 * heap.bytes + slackBytes);
    return isStressTest || heap.bytes > (limits.get(heap) as number);
  };
  return {
    isFull,
    stateCount: () => states.size,
    operations: () => heap.operations,
    takeScans: () => heap.takeScans(),
    // The model outlives the run, and so would any garbage in its engine.
    renew: () => createSpace(isModelEngine || isFull() ? heap.createEngine() : engine),
    save: (state) => ({ state: { heap, words: states.words(state).slice() } }),
    without(state, variable, element) {
      const words = states.words(state);
      engine.successor.set(words.with(variable, heap.without(words[variable] as number, element)));
      return states.add();
    },
    load({ state }) {
      const saved = state instanceof InPlaceState ? state.encode(heap) : (state as EncodedState);
      engine.successor.set(heap.copyState(saved.heap, saved.words));
      return states.add();
    },
  };
}
