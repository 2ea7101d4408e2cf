import type { ConcreteValue } from '../values/types.js';

/** Collects the elements that a change affects. In a dry run it only counts them, and nothing is modified. */
export class Affected {
  readonly elements: ConcreteValue[] = [];
  readonly isDryRun: boolean;
  readonly limit: number;
  cost = 0;

  constructor(isDryRun: boolean, limit: number) {
    this.isDryRun = isDryRun;
    this.limit = limit;
  }

  /** Like every function that takes an `Affected`, it returns false once the limit is exceeded. */
  charge(cost: number): boolean {
    return (this.cost += cost) <= this.limit;
  }

  add(element: ConcreteValue): boolean {
    if (!this.isDryRun) this.elements.push(element);
    return this.charge(1);
  }

  /** Empties a list. Its elements will watch again when they are evaluated. */
  take(list: ConcreteValue[]): boolean {
    if (!this.charge(list.length)) return false;
    if (!this.isDryRun) while (list.length > 0) this.elements.push(list.pop() as ConcreteValue);
    return true;
  }
}

/** The elements that wait for a change at each key. */
export class KeyWatchers {
  readonly #byKey = new Map<ConcreteValue, ConcreteValue | ConcreteValue[]>();
  /** Usually an element watches its own key, as in `f[k]`. That takes no memory. */
  #watchOwnKey = false;

  add(key: ConcreteValue, element: ConcreteValue): void {
    if (key === element) {
      this.#watchOwnKey = true;
      return;
    }
    const others = this.#byKey.get(key);
    if (Array.isArray(others)) others.push(element);
    else if (others !== element) this.#byKey.set(key, others === undefined ? element : [others, element]);
  }

  wake(key: ConcreteValue, affected: Affected): boolean {
    if (!(this.#watchOwnKey ? affected.add(key) : affected.charge(1))) return false;
    const watchers = this.#byKey.get(key);
    if (watchers === undefined) return true;
    if (!affected.isDryRun) this.#byKey.delete(key);
    return Array.isArray(watchers) ? affected.take(watchers) : affected.add(watchers);
  }
}

/** The elements that wait for an integer to rise to a threshold, in a binary min-heap. */
export class ThresholdWatchers {
  readonly #thresholds: number[] = [];
  readonly #elements: ConcreteValue[] = [];

  add(threshold: number, element: ConcreteValue): void {
    let slot = this.#thresholds.length;
    while (slot > 0 && this.#at((slot - 1) >> 1) > threshold) slot = this.#move((slot - 1) >> 1, slot);
    this.#thresholds[slot] = threshold;
    this.#elements[slot] = element;
  }

  wake(value: number, affected: Affected): boolean {
    if (affected.isDryRun) return this.#count(0, value, affected);
    while (this.#at(0) <= value) if (!affected.add(this.#pop())) return false;
    return true;
  }

  #count(slot: number, value: number, affected: Affected): boolean {
    if (this.#at(slot) > value) return true;
    return (
      affected.charge(1) &&
      this.#count(2 * slot + 1, value, affected) &&
      this.#count(2 * slot + 2, value, affected)
    );
  }

  #pop(): ConcreteValue {
    const first = this.#elements[0] as ConcreteValue;
    const last = this.#elements.length - 1;
    let slot = 0;
    for (let child = 1; child < last; child = 2 * slot + 1) {
      if (this.#at(child + 1) < this.#at(child)) child++;
      if (this.#at(child) >= this.#at(last)) break;
      slot = this.#move(child, slot);
    }
    this.#move(last, slot);
    this.#thresholds.pop();
    this.#elements.pop();
    return first;
  }

  #at(slot: number): number {
    return this.#thresholds[slot] ?? Infinity;
  }

  /** Returns the vacated slot. */
  #move(from: number, to: number): number {
    this.#thresholds[to] = this.#at(from);
    this.#elements[to] = this.#elements[from] as ConcreteValue;
    return from;
  }
}
