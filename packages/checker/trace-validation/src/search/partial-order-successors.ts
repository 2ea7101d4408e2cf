import type { EventOrder } from '../order.js';
import type { Matcher } from './matcher.js';

/** The events of a partial order, and the matcher that applies them. */
export interface PartiallyOrderedEvents {
  readonly matcher: Matcher;
  readonly order: EventOrder;
  /** The kind of each event, by process. Events of the same kind place the same conditions on a step. */
  readonly kinds: readonly (readonly number[])[];
}

/** Selects a sufficient subset of the processes whose next event is enabled after a cut. */
export type StubbornSetSelector = (cut: ArrayLike<number>, enabled: readonly number[]) => readonly number[];

/**
 * The successor function of the partial-order search. A `pair` is an array that holds a cut (the number of matched
 * events per process) followed by a state id.
 */
export class PartialOrderSuccessors {
  readonly order: EventOrder;
  /** A long search replaces it when it renews its state space. */
  matcher: Matcher;
  readonly #kinds: PartiallyOrderedEvents['kinds'];
  readonly #selector: StubbornSetSelector | undefined;
  readonly processCount: number;
  readonly eventCount: number;
  /** The number of events in the largest cut seen. */
  maxCutSize = 0;

  /** @param selector the partial-order reduction; without it, every enabled event is tried */
  constructor({ matcher, order, kinds }: PartiallyOrderedEvents, selector?: StubbornSetSelector) {
    this.matcher = matcher;
    this.order = order;
    this.#kinds = kinds;
    this.#selector = selector;
    this.processCount = kinds.length;
    this.eventCount = kinds.reduce((sum, processKinds) => sum + processKinds.length, 0);
  }

  /** Returns the processes whose next events must be tried. The list is empty if no event is enabled. */
  selectProcesses(pair: Int32Array): readonly number[] {
    const enabled = this.candidates(pair).filter((process) => this.#targets(pair, process).length > 0);
    return enabled.length > 1 && this.#selector !== undefined ? this.#selector(pair, enabled) : enabled;
  }

  /** Returns the processes whose next event has all its predecessors in the cut. */
  candidates(pair: Int32Array): readonly number[] {
    const candidates: number[] = [];
    for (let process = 0; process < this.processCount; process++) {
      const { length } = this.#kinds[process] as readonly number[];
      if ((pair[process] as number) < length && this.#isReady(process, pair)) candidates.push(process);
    }
    return candidates;
  }

  /**
   * Visits each successor pair that a process's next event leads to. The `pair` array is reused for each.
   *
   * @returns the number of successors
   */
  forEachSuccessor(pair: Int32Array, process: number, visit: (next: Int32Array) => void): number {
    const state = pair[this.processCount] as number;
    const targets = this.#targets(pair, process);
    const index = pair[process] as number;
    pair[process] = index + 1;
    for (const next of targets) {
      pair[this.processCount] = next;
      visit(pair);
    }
    pair[process] = index;
    pair[this.processCount] = state;
    return targets.length;
  }

  /** Returns the size of a pair's cut, and updates `maxCutSize`. */
  size(pair: Int32Array): number {
    let size = 0;
    for (let process = 0; process < this.processCount; process++) size += pair[process] as number;
    if (size > this.maxCutSize) this.maxCutSize = size;
    return size;
  }

  /** The states after a process's next event. */
  #targets(pair: Int32Array, process: number): readonly number[] {
    const kind = (this.#kinds[process] as readonly number[])[pair[process] as number] as number;
    return this.matcher.after(kind, pair[this.processCount] as number);
  }

  #isReady(process: number, pair: Int32Array): boolean {
    const predecessors = this.order.needs(process, pair[process] as number);
    for (let other = 0; other < this.processCount; other++) {
      if ((predecessors[other] as number) > (pair[other] as number)) return false;
    }
    return true;
  }
}
