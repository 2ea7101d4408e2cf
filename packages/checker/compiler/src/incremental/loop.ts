import { itemOf } from '../builtins/functions.js';
import { filterOf } from '../builtins/sets.js';
import { isStressTest } from '../platform.js';
import { maxFlatSize } from '../trees/store.js';
import { searchTree } from '../trees/tree.js';
import { totalOrder } from '../values/compare.js';
import { internTable } from '../values/intern-table.js';
import {
  elementsOf,
  enumerateSet,
  maxEnumeratedSize,
  maxIteratedSize,
  sizeOf,
} from '../values/primitives.js';
import { recordScan, scanItems, withScanLimit } from '../values/scans.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  isEnumerated,
  LazySet,
  type Tree,
  type Value,
} from '../values/types.js';
import { type InputValues, type Loop, maxSpeculation, View } from './view.js';
import { Affected } from './watch-lists.js';

/** A loop such as that over `log[n]` needs a view for each n. */
const maxViews = 32;
const maxIdleUses = 1024;
/** An update that affects no more elements than this never calls for another view. */
const smallCost = isStressTest ? 4 : 16;

/** Updating an element takes searches that building a view does not. */
const updateWeight = 4;

/** How much slower an element is in a view than in a plain scan. */
const overhead = isStressTest ? 0 : 6;
/** Views may cost this many scans more than they have saved. Then the loop pauses them. */
const maxCredit = 256;
/** A pause doubles each time that the views lose again, up to this factor. */
const usesPerPause = isStressTest ? 1 : 1024;
const maxBackoff = isStressTest ? 1 : 64;
/** What it costs to find a view, and to change its result if that is a tree, in elements of a plain scan. */
const useCost = isStressTest ? 0 : 16;
const treeCost = isStressTest ? 0 : 512;

/** One step can make a shielded input exponentially costlier, so its evaluation is abandoned after this many elements. */
const maxInputScans = 5_000_000;

type Thunks = readonly (() => Value)[];

/** Whether a set is a tree, or can cheaply be enumerated as one. */
export function isLargeSet(set: Value): boolean {
  if (!(set instanceof LazySet)) return isEnumerated(set) && set.tree !== undefined;
  if (set.enumerated === undefined && set.description.bounds === undefined) return false;
  const size = sizeOf(set.enumerated ?? set);
  return size > maxFlatSize && size <= maxIteratedSize;
}

/** One loop of a specification, with its views. The methods require {@link isLargeSet}. */
export class IncrementalLoop {
  readonly #loop: Loop;
  /** Whether the original loop may cost less than finding a view. */
  readonly #scansCheaply: boolean;
  #views: View[] = [];
  #uses = 0;
  #pausedUntil = 0;
  #lastResult: InternedValue | undefined;
  #credit = maxCredit;
  #backoff = 1;
  #lastSet: InternedValue | undefined;
  /** The cost of the large updates since the last view was created. */
  #debt = 0;
  /** The elements that the inputs have scanned since the views were last discarded. */
  #inputCost = 0;

  constructor(
    kind: Loop['kind'],
    body: Loop['body'],
    span: Loop['span'],
    stopsAtFirst: boolean = false,
    isExpensive: boolean = false,
  ) {
    this.#scansCheaply = stopsAtFirst && !isExpensive;
    this.#loop = { kind, body, span, stopsAtFirst };
  }

  /** The elements that the original loop must visit, in order. For the others, its test is FALSE and cannot fail. */
  candidates(set: Value, inputs: Thunks): readonly ConcreteValue[] {
    const view = this.#viewOf(set, inputs);
    if (view === undefined) return elementsOf(set, this.#loop.span);
    const { result, undecided } = view;
    return this.#loop.stopsAtFirst && undecided.size === 0 && countOf(result) > 1
      ? [itemOf(result, 0)]
      : scanItems(result, this.#loop.span);
  }

  /** The value of a comprehension, or undefined if the original loop must compute it. */
  result(set: Value, inputs: Thunks): InternedValue | undefined {
    const view = this.#viewOf(set, inputs);
    return view?.undecided.size === 0 ? view.result : undefined;
  }

  /** `{x \in set : holds(x)}` */
  filter(set: Value, inputs: Thunks, holds: (element: Value) => boolean): Value {
    if (!(set instanceof LazySet)) return this.result(set, inputs) ?? filterOf(set, holds, this.#loop.span);
    // It stays lazy, because a lazy set differs from an enumerated one in its errors.
    const filtered = filterOf(set, holds, this.#loop.span) as LazySet;
    const { size: generalSize } = filtered.description;
    // Enumerating a set starts by asking for its size. A membership test needs no view.
    const size = (): number => {
      if (sizeOf(set) <= maxEnumeratedSize) filtered.enumerated ??= this.result(set, inputs);
      return generalSize();
    };
    Object.assign(filtered.description, { size });
    return filtered;
  }

  #viewOf(source: Value, inputs: Thunks): View | undefined {
    if (++this.#uses <= this.#pausedUntil) return undefined;
    const set =
      source instanceof LazySet ? enumerateSet(source, this.#loop.span, true) : (source as InternedValue);
    // The views are detached meanwhile, so that neither recursion nor an interruption can expose a half-updated one.
    const views = this.#keptViews(set);
    this.#views = [];
    try {
      const values = evaluatedOnDemand(inputs, (elements) => (this.#inputCost += elements));
      const view =
        views.find((other) => other.distance(set, values) === 0) ??
        this.#update(views, set, values) ??
        this.#create(views, set, values);
      view.lastUse = this.#uses;
      this.#credit = Math.min(maxCredit, this.#credit + this.#saving(view, set));
      if (this.#credit === maxCredit) this.#backoff = 1;
      if (this.#credit < 0) this.#pause();
      else this.#views = views;
      return view;
    } catch {
      // The original loop reports the error, if it gets that far.
      this.#pause();
      return undefined;
    }
  }

  /** What a use has saved, in scans. A loop that is repeated over one set may end early, and need not flatten it again. */
  #saving({ result }: View, set: InternedValue): number {
    const isRepeated = this.#lastSet === set;
    this.#lastSet = set;
    if (!isRepeated || !this.#scansCheaply || countOf(result) === 0) return 1;
    const visited = searchTree(set.tree as Tree, itemOf(result, 0), totalOrder, undefined) + 1;
    const hasUpdatedTree = result.tree !== undefined && result !== this.#lastResult;
    this.#lastResult = result;
    return (visited - (hasUpdatedTree ? treeCost : useCost)) / countOf(set);
  }

  /**
   * A view keeps evaluating each input that it has read, even once a guard such as `Cardinality(S) < 5` shields it from
   * every element. A new view has only the inputs that are still read.
   */
  #keptViews(set: InternedValue): View[] {
    if (this.#inputCost <= maxSpeculation * countOf(set)) return this.#views;
    this.#inputCost = 0;
    // The new view costs little beside the inputs, so it is no reason for a pause.
    this.#credit = Math.min(maxCredit, this.#credit + overhead * this.#views.length);
    return [];
  }

  /** Updates the nearest view, unless large updates have already cost as much as another view would. */
  #update(views: View[], set: InternedValue, values: InputValues): View | undefined {
    const maxCost = Math.max(smallCost, countOf(set) - this.#debt);
    const isOnlyChoice = views.length === 1 && this.#debt === 0;
    const view = isOnlyChoice ? views[0] : this.#nearest(views, set, values, maxCost);
    if (view === undefined) return undefined;
    const affected = new Affected(false, maxCost);
    const isUpdated = view.update(set, values, affected);
    if (affected.cost > smallCost) this.#debt += updateWeight * affected.cost;
    this.#charge(Math.min(affected.cost, maxCost), set);
    if (!isUpdated) views.splice(views.indexOf(view), 1);
    return isUpdated ? view : undefined;
  }

  #nearest(views: View[], set: InternedValue, values: InputValues, maxCost: number): View | undefined {
    views.sort((a, b) => a.distance(set, values) - b.distance(set, values));
    for (let limit = smallCost, misses = 0; limit <= maxCost; limit *= 4) {
      // The total cost of the dry runs stays near that of a scan.
      for (const view of views.slice(0, Math.ceil(countOf(set) / limit))) {
        const affected = new Affected(true, limit);
        if (view.update(set, values, affected)) return view;
        this.#charge(Math.min(affected.cost, limit) / 4, set);
        // Each dry run is too short to count as a scan, but many of them make a loop slow.
        if (++misses > maxViews / 4) recordScan(this.#loop.span, overhead * Math.min(affected.cost, limit));
      }
    }
    return undefined;
  }

  #create(views: View[], set: InternedValue, values: InputValues): View {
    views.sort((a, b) => b.lastUse - a.lastUse);
    views.length = Math.min(
      maxViews - 1,
      views.filter(({ lastUse }) => this.#uses - lastUse < maxIdleUses).length,
    );
    // Any debt makes the next update begin with a dry run, which cannot spoil the only view.
    this.#debt = Math.min(this.#debt, 1);
    this.#charge(countOf(set), set);
    const view = new View(this.#loop, set, values);
    views.push(view);
    return view;
  }

  #charge(elements: number, set: InternedValue): void {
    recordScan(this.#loop.span, Math.floor(elements));
    this.#credit -= (overhead * elements) / countOf(set);
  }

  #pause(): void {
    this.#pausedUntil = this.#uses + this.#backoff * usesPerPause;
    this.#backoff = Math.min(maxBackoff, 2 * this.#backoff);
    this.#credit = maxCredit / 2;
  }
}

function evaluatedOnDemand(inputs: Thunks, charge: (elements: number) => void): InputValues {
  const values: (Value | undefined)[] = [];
  return (index) => {
    if (index in values) return values[index];
    const { scanned } = internTable;
    try {
      return (values[index] = withScanLimit(maxInputScans, inputs[index] as Thunks[number]));
    } catch {
      // The original loop may never evaluate it.
      return (values[index] = undefined);
    } finally {
      charge(internTable.scanned - scanned);
    }
  };
}
