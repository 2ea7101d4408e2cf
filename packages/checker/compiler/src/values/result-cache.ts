import { wordOf } from './intern-table.js';
import { type ConcreteValue, isLazy, LAZY_SET, type Value } from './types.js';

/** The key of an operand that cannot be identified, such as a thunk. A result that depends on it is not cached. */
const uncacheable = -2;

let lastLazyKey = uncacheable;

/**
 * The cache key of an operand: the 32-bit encoding of a concrete value ({@link wordOf}), or a serial number for a lazy one.
 * Serial numbers are even and negative, so they never collide with an encoded value.
 *
 * @param value may be the thunk of an argument, or undefined for an unassigned variable
 */
export function keyOf(value: Value | (() => Value) | undefined): number {
  if (typeof value !== 'object')
    return typeof value === 'number' || typeof value === 'boolean' ? wordOf(value) : uncacheable;
  if (value.kind < LAZY_SET) return (value as { readonly id: number }).id << 1;
  const lazy = value as Exclude<Value, ConcreteValue>;
  return (lazy.key ||= lastLazyKey > -(2 ** 30) ? (lastLazyKey -= 2) : uncacheable);
}

/** The maximum number of operand keys per cache entry. */
export const maxKeys = 6;

const minSlots = 64;
const maxSlots = 1 << 12;
/** A lazy result can retain any amount of memory, so few of them are kept. */
const maxSlotsWithLazyResults = 256;
/** A cache that was disabled for its low hit rate is enabled again after this many misses. */
const missesWhileDisabled = 1 << 17;

const noKeys = new Int32Array(0);

/**
 * A direct-mapped cache for the results of one pure expression, keyed by its operands (see {@link keyOf}). It grows on misses, and
 * is temporarily disabled if its hit rate is low at its maximum size.
 */
export class ResultCache {
  readonly #width: number;
  #keys = noKeys;
  /** Empty while the cache is disabled. */
  #results: (Value | undefined)[] = [];
  #shift = 0;
  #maxSlots = maxSlots;
  #hits = 0;
  /** The misses until the next resize. An expression that is evaluated only a few times never allocates a cache. */
  #missesLeft = 4;

  constructor(keyCount: number) {
    this.#width = keyCount <= 2 ? 2 : maxKeys;
  }

  get(a: number, b = 0, c = 0, d = 0, e = 0, f = 0): Value | undefined {
    return this.#shift === 0 ? undefined : this.#find(a, b, c, d, e, f);
  }

  #find(a: number, b: number, c: number, d: number, e: number, f: number): Value | undefined {
    const slot = hash(a, b, c, d, e, f) >>> this.#shift;
    const keys = this.#keys;
    const at = slot * this.#width;
    if (keys[at] !== a || keys[at + 1] !== b) return undefined;
    if (
      this.#width > 2 &&
      (keys[at + 2] !== c || keys[at + 3] !== d || keys[at + 4] !== e || keys[at + 5] !== f)
    )
      return undefined;
    this.#hits = (this.#hits + 1) & 0x3fffffff;
    return this.#results[slot];
  }

  /** Stores a result, and returns it. */
  set(result: Value, a: number, b = 0, c = 0, d = 0, e = 0, f = 0): Value {
    if (--this.#missesLeft === 0) this.#resize();
    if (this.#shift !== 0) this.#store(result, a, b, c, d, e, f);
    return result;
  }

  #store(result: Value, a: number, b: number, c: number, d: number, e: number, f: number): void {
    if (a === uncacheable || b === uncacheable || c === uncacheable) return;
    if (d === uncacheable || e === uncacheable || f === uncacheable) return;
    if (isLazy(result)) {
      this.#maxSlots = maxSlotsWithLazyResults;
      if (this.#results.length > this.#maxSlots) this.#allocate(this.#maxSlots);
    }
    const slot = hash(a, b, c, d, e, f) >>> this.#shift;
    const keys = this.#keys;
    const at = slot * this.#width;
    this.#results[slot] = result;
    keys[at] = a;
    keys[at + 1] = b;
    if (this.#width === 2) return;
    keys[at + 2] = c;
    keys[at + 3] = d;
    keys[at + 4] = e;
    keys[at + 5] = f;
  }

  /** Like `set`, but skips a lazy result, because it may refer to variables that are reassigned later. */
  setUnlessLazy(result: Value, a: number, b = 0, c = 0, d = 0, e = 0, f = 0): Value {
    return isLazy(result) ? result : this.set(result, a, b, c, d, e, f);
  }

  #resize(): void {
    const slots = this.#results.length;
    if (slots < this.#maxSlots) this.#allocate(Math.max(minSlots, slots * 4));
    else if (this.#hits < maxSlots / 2) this.#allocate(0);
    else this.#missesLeft = maxSlots;
    this.#hits = 0;
  }

  #allocate(slots: number): void {
    // Allocate both before assigning either, so that a time limit cannot leave the old results under the new keys.
    const keys = new Int32Array(slots * this.#width);
    this.#results = new Array<Value | undefined>(slots).fill(undefined);
    this.#keys = keys;
    this.#shift = slots === 0 ? 0 : Math.clz32(slots) + 1;
    this.#missesLeft = slots === 0 ? missesWhileDisabled : slots === this.#maxSlots ? maxSlots : slots;
  }
}

function hash(a: number, b: number, c: number, d: number, e: number, f: number): number {
  const first = Math.imul(a, 0x9e3779b1) + Math.imul(b, 0x85ebca6b) + Math.imul(c, 0xc2b2ae35);
  const sum = (first + Math.imul(d, 0x27d4eb2f) + Math.imul(e, 0x165667b1) + Math.imul(f, 0x297a2d39)) | 0;
  return Math.imul(sum ^ (sum >>> 16), 0x2c1b3c6d);
}
