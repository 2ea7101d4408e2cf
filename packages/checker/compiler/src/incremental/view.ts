import type { Span } from '../parse/syntax.js';
import { diffSets } from '../trees/diff.js';
import { intervalStart, searchTree } from '../trees/tree.js';
import { shareNodes, withChanges } from '../trees/updates.js';
import { totalOrder } from '../values/compare.js';
import { bytesPerEntry, internTable, sortedSet } from '../values/intern-table.js';
import { type ConcreteValue, countOf, InternedValue, type Tree, type Value } from '../values/types.js';
import { Input } from './input.js';
import { type Evaluation, undecided } from './reads.js';
import type { Affected } from './watch-lists.js';

/** A loop whose body has been instrumented; see `instrument.ts`. */
export interface Loop {
  /** A filter collects the elements for which the body is TRUE, and a map the values of the body. */
  readonly kind: 'filter' | 'map';
  readonly body: (run: Evaluation, element: ConcreteValue) => ConcreteValue;
  readonly span: Span;
  /** Whether the original loop ends at the first element that passes. */
  readonly stopsAtFirst: boolean;
}

/** The current value of each input of a loop, or undefined if it fails to evaluate. */
export type InputValues = (index: number) => Value | undefined;

/** Composing the message of an error is slow, and the original loop stops at the first. */
const maxErrors = 16;

/** A view evaluates formulas that the original loop does not reach. They may cost this many scans of the loop's set. */
export const maxSpeculation: number = 256;

/** The result of a loop over a large set, with what is needed to update it: a materialized view. */
export class View {
  /** For a filter, it includes the undecided elements. */
  result: InternedValue = sortedSet([]);
  /** The elements for which the body fails, or is left to the original loop. */
  readonly undecided: Set<ConcreteValue> = new Set();
  lastUse = 0;
  readonly #loop: Loop;
  #set: InternedValue;
  /** Only those that have been read. */
  readonly #inputs: (Input | undefined)[] = [];
  /** For a map: the value for each element, and the number of elements with each value. */
  readonly #images = new Map<ConcreteValue, ConcreteValue>();
  readonly #counts = new Map<ConcreteValue, number>();

  constructor(loop: Loop, set: InternedValue, values: InputValues) {
    this.#loop = loop;
    this.#set = set;
    this.#evaluate(set.items, [], values);
  }

  /** A quick guess at the cost of an update. It is 0 only if nothing has changed. */
  distance(set: InternedValue, values: InputValues): number {
    let sum = sizeDistance(this.#set, set);
    for (let i = 0; i < this.#inputs.length; i++) {
      const input = this.#inputs[i];
      if (input !== undefined) sum += sizeDistance(input.value, values(i));
    }
    return sum;
  }

  /** Brings the result up to date. If it returns false, other than in a dry run, the view must be discarded. */
  update(set: InternedValue, values: InputValues, affected: Affected): boolean {
    if (!this.#inputs.every((input, index) => input?.change(values(index), affected))) return false;
    const [added, removed] = [new Set<ConcreteValue>(), new Set<ConcreteValue>()];
    const isWithinLimit = diffSets(this.#set, set, (element, isAdded) => {
      (isAdded ? added : removed).add(element);
      return affected.charge(1);
    });
    if (!isWithinLimit || affected.isDryRun) return isWithinLimit;
    // An element that has left the set may still be on a watch list.
    const has = membershipTest(set.tree as Tree);
    for (const element of affected.elements) if (!added.has(element) && has(element)) added.add(element);
    this.#set = set;
    const watches = this.#evaluate(added, removed, values);
    internTable.bytes += bytesPerEntry * (watches + added.size);
    return true;
  }

  /** @returns the number of watches added */
  #evaluate(
    elements: Iterable<ConcreteValue>,
    removed: Iterable<ConcreteValue>,
    values: InputValues,
  ): number {
    const input = (index: number): Input => (this.#inputs[index] ??= newInput(values(index)));
    const run: Evaluation = { element: 0, watches: 0, size: countOf(this.#set), input, deferred: [] };
    const changes = new Map<ConcreteValue, boolean>();
    let errors = 0;
    let maxScanned = Infinity;
    let hasWitness = countOf(this.result) > this.undecided.size;
    for (const element of removed) this.#record(element, undefined, changes);
    for (const element of elements) {
      run.element = element;
      if (hasWitness && this.#loop.stopsAtFirst)
        maxScanned = Math.min(maxScanned, internTable.scanned + maxSpeculation * run.size);
      let isRejected = false;
      try {
        const value = this.#loop.body(run, element);
        this.#record(element, value, changes);
        isRejected = value === false;
        hasWitness ||= value === true;
      } catch (error) {
        if (error !== undecided && ++errors > maxErrors) throw error;
        this.#record(element, this.#loop.kind === 'filter' ? true : undefined, changes);
        this.undecided.add(element);
      }
      // In `CHOOSE k \in 0..100 : \E s \in SUBSET (1..k) : …`, the last elements would take forever.
      if (internTable.scanned > maxScanned) throw undecided;
      if (!isRejected) for (const addWatch of run.deferred) addWatch();
      while (run.deferred.length > 0) run.deferred.pop();
    }
    this.result = withChanges(this.result, changes, this.#loop.span);
    if (this.#loop.kind === 'filter') shareNodes(this.result, this.#set);
    return run.watches;
  }

  /** @param changes receives whether each value that may have changed belongs to the result */
  #record(
    element: ConcreteValue,
    value: ConcreteValue | undefined,
    changes: Map<ConcreteValue, boolean>,
  ): void {
    if (this.undecided.size > 0) this.undecided.delete(element);
    if (this.#loop.kind === 'filter') {
      if (value === true || countOf(this.result) > 0) changes.set(element, value === true);
      return;
    }
    const previous = this.#images.get(element);
    if (previous === value) return;
    if (previous !== undefined) changes.set(previous, this.#count(previous, -1) > 0);
    if (value === undefined) this.#images.delete(element);
    else {
      this.#images.set(element, value);
      changes.set(value, this.#count(value, 1) > 0);
    }
  }

  #count(image: ConcreteValue, change: number): number {
    const count = (this.#counts.get(image) ?? 0) + change;
    this.#counts.set(image, count);
    return count;
  }
}

function membershipTest(tree: Tree): (value: ConcreteValue) => boolean {
  const low = intervalStart(tree);
  if (low === undefined) return (value) => searchTree(tree, value, totalOrder, undefined) >= 0;
  return (value) => typeof value === 'number' && value >= low && value < low + tree.size;
}

function newInput(value: Value | undefined): Input {
  if (value === undefined) throw undecided;
  return new Input(value);
}

function sizeDistance(before: Value, after: Value | undefined): number {
  if (before === after) return 0;
  const isSized = before instanceof InternedValue && after instanceof InternedValue;
  return isSized ? 1 + Math.abs(countOf(before) - countOf(after)) : 1;
}
