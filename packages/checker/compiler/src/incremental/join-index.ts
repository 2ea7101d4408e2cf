import { diffSets } from '../trees/diff.js';
import { tupleOf } from '../values/intern-table.js';
import type { ConcreteValue, InternedValue } from '../values/types.js';
import { CommonType } from './common-type.js';
import { type Affected, KeyWatchers } from './watch-lists.js';

type Terms = readonly ConcreteValue[];

/** A hash index of the tuples that `join-plan.ts` describes, with the outer elements that have looked up each key. */
export class JoinIndex {
  readonly #keys: number;
  readonly #needsOne: boolean;
  /** Most keys have one element, which needs no set. */
  readonly #elements = new Map<ConcreteValue, ConcreteValue | Set<ConcreteValue>>();
  readonly #watchers = new KeyWatchers();
  readonly #types: CommonType[] = [];
  /** Whether no comparison with an admitted probe can fail. */
  readonly #isUniform: boolean;

  constructor(entries: InternedValue, keys: number, needsOne: boolean) {
    this.#keys = keys;
    this.#needsOne = needsOne;
    this.#isUniform = (entries.items as readonly InternedValue[]).every((entry) => this.#add(entry));
  }

  /** Undefined if a comparison might fail. */
  find(probe: Terms, watcher: ConcreteValue): readonly ConcreteValue[] | undefined {
    if (!this.#isUniform || !this.#admits(probe)) return undefined;
    const key = this.#keyOf(probe);
    const found = this.#elements.get(key);
    this.#watchers.add(key, watcher);
    if (!(found instanceof Set)) return found === undefined ? [] : [found];
    return this.#needsOne ? [found.values().next().value as ConcreteValue] : [...found];
  }

  change(before: InternedValue, after: InternedValue, affected: Affected): boolean {
    if (!this.#isUniform) return true;
    const wasPresent = new Map<ConcreteValue, boolean>();
    const added: InternedValue[] = [];
    const isWithinLimit = diffSets(before, after, (entry, isAdded) => {
      const key = this.#keyOf((entry as InternedValue).items.slice(1));
      if (!wasPresent.has(key)) wasPresent.set(key, this.#elements.has(key));
      if (affected.isDryRun) return affected.charge(1);
      // An element may stay under its key while its other terms change, so removals come first.
      if (isAdded) added.push(entry as InternedValue);
      else this.#remove(key, (entry as InternedValue).items[0] as ConcreteValue);
      return affected.charge(1);
    });
    if (!isWithinLimit || !added.every((entry) => this.#add(entry))) return false;
    for (const [key, was] of wasPresent) {
      const isSameAnswer = this.#needsOne && was === this.#elements.has(key);
      if (!isSameAnswer && !this.#watchers.wake(key, affected)) return false;
    }
    return true;
  }

  #add({ items }: InternedValue): boolean {
    const element = items[0] as ConcreteValue;
    const terms = items.slice(1);
    const key = this.#keyOf(terms);
    const others = this.#elements.get(key);
    if (others instanceof Set) others.add(element);
    else this.#elements.set(key, others === undefined ? element : new Set([others, element]));
    return this.#admits(terms);
  }

  #remove(key: ConcreteValue, element: ConcreteValue): void {
    const others = this.#elements.get(key);
    if (others instanceof Set && others.size > 1) others.delete(element);
    else this.#elements.delete(key);
  }

  #keyOf(terms: Terms): ConcreteValue {
    return this.#keys === 1 ? (terms[0] as ConcreteValue) : tupleOf(terms.slice(0, this.#keys));
  }

  #admits(terms: Terms): boolean {
    return terms.every((term, column) => (this.#types[column] ??= new CommonType()).admits(term));
  }
}
