import { isOutOfMemory } from '@synod/tla/internal';
import type { Engine } from '../engine.js';
import { nodeProcess } from '../platform.js';
import { hasSharedKeys, reductionsOf, withReductionsOf } from './state-keys.js';

const maxInitialBytes = 24 * 2 ** 20;
/** Memo tables get more, because they save more work per byte, and cost the garbage collector nothing. */
const memoShare = 4;
/** Under a VIEW, a SYMMETRY permutes no packed bits, but interns the image of every value. */
const imageShare = 2;
/** Caches that grow no faster than the seen set are hitting, and are kept. */
const bytesPerState = 8;
/** A liveness check decodes the recorded states again, so dropping their values would only postpone the cost. */
const bytesPerRecordedState = 256;
/** If a model needs more than the budget, refilling the caches costs a bounded multiple of filling them once. */
const growth = 9 / 8;

/**
 * Bounds the interned values and memo tables of one thread. Values are compared by identity, and generated code holds
 * them in closures, so freeing single values would be unsafe. Instead the thread continues with a new engine, which
 * joins the state encoding as a worker does, and rebuilds only the values that later states use.
 */
export class CacheBudget {
  #limit: number;
  #lastBytes = 0;
  readonly #bytesPerState: number;

  /** @param maxBytes the memory limit of the whole search */
  constructor(maxBytes: number, recordsGraph = false) {
    this.#bytesPerState = recordsGraph ? bytesPerRecordedState : bytesPerState;
    this.#limit = Math.min(maxInitialBytes, maxBytes / 32);
  }

  /** Call it between batches of states. @returns the engine to continue with, if this one is over the budget */
  replacementFor(engine: Engine, states: number): Engine | undefined {
    const { memory } = engine;
    // A browser may have no shared memory.
    if (memory === undefined || nodeProcess === undefined) return undefined;
    const valueShare = engine.viewRepresentative === undefined ? 1 : imageShare;
    const bytes = Math.max(memory.valueBytes() / valueShare, memory.memoBytes() / memoShare);
    const batchBytes = bytes - this.#lastBytes;
    this.#lastBytes = bytes;
    if (bytes <= this.#limit + states * this.#bytesPerState || !hasSharedKeys(engine)) return undefined;
    // One batch may have enumerated a large constant set, which the next engine will need again.
    this.#limit = Math.max(this.#limit * growth, this.#limit + batchBytes);
    this.#lastBytes = 0;
    try {
      return withReductionsOf(reductionsOf(engine), memory.withEmptyCaches());
    } catch (error) {
      if (!isOutOfMemory(error) || memory.sharedBytes() > 0) throw error;
      // The shared table reserves more address space than `ulimit -v` may allow, and one thread can do without it.
      this.#limit = Number.POSITIVE_INFINITY;
      return undefined;
    }
  }
}
