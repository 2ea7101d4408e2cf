import type { SavedState } from '@synod/state-space/core/internal';
import type { EventOrder, PartialOrder } from '../../order.js';
import type { Matcher } from '../matcher.js';
import type { Cut } from '../search.js';
import type { AccessIndex } from './access-index.js';
import { type Dependence, stubbornSet } from './stubborn-sets.js';

/** The events of a partial order, and the matcher that applies them. */
export interface PartiallyOrderedEvents {
  readonly matcher: Matcher;
  readonly order: EventOrder;
  /** The kind of each event, by process. Events of the same kind place the same conditions on a step. */
  readonly kinds: readonly (readonly number[])[];
  /** Set for an archived run, of whose states only the recent ones may be kept. */
  readonly isArchived?: boolean;
  /** The footprints of the events, if they are indexed already. */
  readonly accesses?: AccessIndex | undefined;
  /** The footprints by enforced checks. A run is searched once for each violated check, and again to explain it. */
  readonly indexes?: Map<string, AccessIndex>;
  /** Where one order of the first events has led, and the process of each event in that order. */
  readonly checkpoint?:
    | { readonly cut: Cut; readonly states: readonly SavedState[]; readonly schedule: Int32Array }
    | undefined;
}

/** How far the searches of some events have got. */
export interface SearchProgress {
  readonly events: PartiallyOrderedEvents;
  readonly onPair?: (isFurthest: boolean) => void;
  /** The first pair with the largest cut. */
  furthest?: { readonly size: number; readonly pair: Int32Array; readonly matcher: Matcher };
  /** The latest pair from which several events had to be tried. */
  choice?: {
    readonly pair: Int32Array;
    readonly processes: readonly number[];
    readonly dependence?: Dependence | undefined;
  };
}

/**
 * The successor function of the partial-order search. A `pair` is an array that holds a cut (the number of matched
 * events per process) followed by a state id.
 */
export class PartialOrderSuccessors {
  readonly order: EventOrder;
  /** A long search replaces it when it renews its state space. */
  matcher: Matcher;
  readonly #kinds: PartiallyOrderedEvents['kinds'];
  readonly progress: SearchProgress;
  readonly #dependences: readonly Dependence[];
  readonly processCount: number;
  readonly eventCount: number;

  /** @param dependences each gives a partial-order reduction; without one, every enabled event is tried */
  constructor(progress: SearchProgress, dependences: readonly Dependence[] = []) {
    const { matcher, order, kinds } = progress.events;
    this.progress = progress;
    this.matcher = matcher;
    this.order = order;
    this.#kinds = kinds;
    this.#dependences = dependences;
    this.processCount = kinds.length;
    this.eventCount = kinds.reduce((sum, processKinds) => sum + processKinds.length, 0);
  }

  /** Returns the processes whose next events must be tried. The list is empty if no event is enabled. */
  selectProcesses(pair: Int32Array): readonly number[] {
    const ready = this.candidates(pair).toReversed();
    const known: (boolean | undefined)[] = [];
    const isEnabled = (process: number): boolean =>
      (known[process] ??= this.#targets(pair, process).length > 0);
    const sets = this.#dependences.map((dependence) =>
      stubbornSet(this.order, dependence, pair, ready, isEnabled, () =>
        this.matcher.space.values(pair.at(-1) as number),
      ),
    );
    const processes = sets.toSorted((a, b) => a.length - b.length)[0] ?? ready.filter(isEnabled);
    if (processes.length > 1)
      this.progress.choice = { pair: pair.slice(), processes, dependence: this.#dependences[0] };
    return processes;
  }

  /** Returns the processes whose next event has all its predecessors in the cut. The one that seems earliest is last. */
  candidates(pair: Int32Array): number[] {
    const candidates: number[] = [];
    for (let process = 0; process < this.processCount; process++) {
      const { length } = this.#kinds[process] as readonly number[];
      if ((pair[process] as number) < length && this.#isReady(process, pair)) candidates.push(process);
    }
    const { priorities } = this.order as PartialOrder;
    const priority = (process: number): number => priorities[process]?.[pair[process] as number] as number;
    return candidates.toSorted((a, b) => priority(b) - priority(a));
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

  /** Returns the size of a pair's cut, and notes the progress. */
  size(pair: Int32Array): number {
    let size = 0;
    for (let process = 0; process < this.processCount; process++) size += pair[process] as number;
    const isFurthest = size > (this.progress.furthest?.size ?? -1);
    this.progress.onPair?.(isFurthest);
    if (isFurthest) this.progress.furthest = { size, pair: pair.slice(), matcher: this.matcher };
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
