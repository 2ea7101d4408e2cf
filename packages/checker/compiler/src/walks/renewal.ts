// An engine frees neither values nor memoized results, so a simulation moves to a new one from time to time.
import type { Engine } from '../engine.js';
import type { EngineHeap } from '../engine-heap.js';
import { heapOf, type WalkSupport, walkSupportOf } from '../engine-internals.js';
import { isStressTest } from '../platform.js';

const garbageBytes = isStressTest ? 2 ** 12 : 24 * 2 ** 20;

/** The succession of engines of one simulation. */
export class Renewal {
  /** The memory of the states that the last renewal kept. */
  liveBytes = 0;
  readonly #first: EngineHeap;
  #heap: EngineHeap;
  #support: WalkSupport;
  #maxBytes: number;

  /** Undefined for an engine that the caller has built or changed, because a new one would lack the changes. */
  static of(engine: Engine): Renewal | undefined {
    return walkSupportOf(engine) && new Renewal(engine);
  }

  private constructor(engine: Engine) {
    this.#first = heapOf(engine) as EngineHeap;
    this.#heap = this.#first;
    this.#support = walkSupportOf(engine) as WalkSupport;
    this.#maxBytes = this.#bytes + garbageBytes;
  }

  get #bytes(): number {
    return this.#heap.bytes + this.#support.memoBytes();
  }

  get isDue(): boolean {
    return this.#bytes > this.#maxBytes;
  }

  /** Copies a state of the first engine to the current one. The initial states stay there, as there may be millions. */
  import(state: Int32Array): Int32Array {
    return this.#heap.copyState(this.#first, state.slice());
  }

  /** Returns a new engine if possible, and translates these states in place. Every other state becomes meaningless. */
  renew(live: ReadonlySet<Int32Array>): Engine | undefined {
    const engine = this.#support.resume();
    this.#maxBytes = Number.POSITIVE_INFINITY;
    if (engine === undefined) return undefined;
    const heap = heapOf(engine) as EngineHeap;
    const constantBytes = heap.bytes;
    for (const state of live) state.set(heap.copyState(this.#heap, state));
    this.liveBytes = heap.bytes - constantBytes;
    this.#heap = heap;
    this.#support = walkSupportOf(engine) as WalkSupport;
    // The factor keeps the copying proportional to the walking.
    this.#maxBytes = 2 * this.#bytes + garbageBytes;
    return engine;
  }
}
