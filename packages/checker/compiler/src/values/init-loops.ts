import type { Span } from '../parse/syntax.js';
import { candidateCount, type IndexedSet, indexedSet, maxUnstreamedSize } from './indexed-set.js';
import { internTable } from './intern-table.js';
import { elementsOf, maxIteratedSize } from './primitives.js';
import type { ConcreteValue, Value } from './types.js';

/** The position of a loop, in terms that do not depend on the intern table. */
interface LoopPosition {
  /** The number of loops that ran before this one, for the current element of the enclosing loop. */
  readonly ordinal: number;
  readonly isStreamed: boolean;
  readonly index: number;
}

/** Abandons an evaluation of Init whose intern table is full. */
export class TableFull extends Error {}

/** The number of values that Init may add to one intern table. */
const maxNewValues = 1 << 17;

/**
 * The loops of one enumeration of the initial states. Large sets are streamed. Interned values are never freed, so the
 * enumeration can also be abandoned, and resumed at the same position with a new table.
 */
export class InitLoops {
  readonly #isResumable: boolean;
  /** The loops that have streamed a set. One that runs again enumerates its set if it can, to avoid filtering it each time. */
  readonly #streamed = new Set<Span>();
  #open: Loop[] = [];
  #outermostCount = 0;
  /** The positions to resume at, outermost first. Empty once they have been reached. */
  #target: readonly LoopPosition[] = [];
  #startSize = 0;
  #lastSize = 0;
  /** The most values that one step has added, such as a set that it enumerated. That work is repeated after resuming. */
  #largestStep = 0;

  /** @param isResumable whether parts of Init may be evaluated again */
  constructor(isResumable: boolean) {
    this.#isResumable = isResumable;
  }

  /** Whether Init is still repeating the work of an abandoned evaluation, whose states have already been reported. */
  get isRepeating(): boolean {
    return this.#target.length > 0;
  }

  /** Begins an evaluation, in the current intern table. */
  begin(): void {
    this.#open = [];
    this.#outermostCount = 0;
    this.#startSize = this.#lastSize = internTable.values.length;
  }

  open(set: Value, span: Span): Loop {
    const depth = this.#open.length;
    const parent = depth === 0 ? undefined : this.#open[depth - 1];
    const ordinal = parent === undefined ? this.#outermostCount++ : parent.innerCount++;
    const target = this.isRepeating ? this.#target[depth] : undefined;
    const isStreamed = target === undefined ? this.#shouldStream(set, span) : target.isStreamed;
    const isFinished = target !== undefined && ordinal < target.ordinal;
    const elements = isFinished ? [] : isStreamed ? indexedSet(set, span) : elementsOf(set, span);
    if (target !== undefined && !isFinished && depth === this.#target.length - 1) this.#target = [];
    const loop = new Loop(elements, ordinal, isStreamed, target?.index ?? 0);
    this.#open.push(loop);
    return loop;
  }

  /** Moves the innermost loop to its next element. @returns false, and closes the loop, if there is none */
  advance(loop: Loop): boolean {
    const { elements } = loop;
    loop.innerCount = 0;
    while (++loop.index < elements.length) {
      if (internTable.values.length !== this.#lastSize) this.#onGrowth();
      const element = elements.at(loop.index);
      if (element === undefined) continue;
      loop.element = element;
      return true;
    }
    this.#open.pop();
    return false;
  }

  #shouldStream(set: Value, span: Span): boolean {
    const count = candidateCount(set);
    if (!(count > maxUnstreamedSize && count < Infinity)) return false;
    if (count <= maxIteratedSize && this.#streamed.has(span)) return false;
    this.#streamed.add(span);
    return true;
  }

  #onGrowth(): void {
    const size = internTable.values.length;
    this.#largestStep = Math.max(this.#largestStep, size - this.#lastSize);
    this.#lastSize = size;
    if (size - this.#startSize <= maxNewValues + 4 * this.#largestStep) return;
    if (!this.#isResumable || this.isRepeating) return;
    this.#target = this.#open.map(({ ordinal, isStreamed, index }) => ({ ordinal, isStreamed, index }));
    throw new TableFull();
  }
}

class Loop implements LoopPosition {
  readonly elements: IndexedSet;
  readonly ordinal: number;
  readonly isStreamed: boolean;
  index: number;
  element: ConcreteValue = 0;
  /** The number of loops that have run for the current element. */
  innerCount = 0;

  constructor(elements: IndexedSet, ordinal: number, isStreamed: boolean, firstIndex: number) {
    this.elements = elements;
    this.ordinal = ordinal;
    this.isStreamed = isStreamed;
    this.index = firstIndex - 1;
  }
}
