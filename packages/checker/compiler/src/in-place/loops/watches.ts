// Records which parts of its inputs each instance of a loop's body has read.
import { attempt, chargeFor, giveUp } from '../values/budget.js';
import { fits, keyOf } from '../values/canonical.js';
import { type Change, changes, isIn, same } from '../values/compare.js';
import { apply } from '../values/tables.js';
import {
  integer,
  isFunction,
  isLarge,
  isLazy,
  isSet,
  Lazy,
  type Operand,
  Sequence,
  type Value,
} from '../values/values.js';
import { type Key, Type } from '../values/versions.js';
import { Classifier, type Condition } from './indexes.js';

/** The integers between an old and a new bound that are tried one by one. */
const maxJumpKeys = 10_000;

/** One evaluation of a body. It is new each time, so a cached subterm never hides a read from a later one. */
export interface Instance {
  readonly element: Value;
  /** Undefined if the input could not be evaluated. */
  readonly inputs: readonly (Watch | undefined)[];
}

/** The elements whose instances have read something, by its key. It may list more than those. */
class Readers {
  /** Whether some instance has read at its own element. That is so common that all are taken to, and none is listed. */
  #readsOwn = false;
  readonly #byKey = new Map<Key, Value | Value[]>();

  add(key: Key, element: Value): void {
    const known = this.#byKey.get(key);
    if (known === undefined) this.#byKey.set(key, element);
    else if (Array.isArray(known)) {
      if (known.at(-1) !== element) known.push(element);
    } else if (known !== element) this.#byKey.set(key, [known, element]);
  }

  addAt(argument: Value, element: Value): void {
    if (argument === element) this.#readsOwn = true;
    else this.add(keyOf(argument), element);
  }

  /** They are evaluated again, and then record their reads again. */
  take(key: Key | undefined, stale: Value[]): void {
    const known = this.#byKey.get(key as Key);
    if (known === undefined) return;
    this.#byKey.delete(key as Key);
    if (Array.isArray(known)) for (const element of known) stale.push(element);
    else stale.push(known);
  }

  takeAt(argument: Value, stale: Value[]): void {
    if (this.#readsOwn) stale.push(argument);
    this.take(keyOf(argument), stale);
  }

  takeAll(stale: Value[]): void {
    if (this.#readsOwn) giveUp('every instance is affected');
    for (const key of this.#byKey.keys()) this.take(key, stale);
  }

  takeBetween(low: number, high: number, stale: Value[]): void {
    const isWide = !this.#readsOwn && high - low > this.#byKey.size;
    if (!isWide && high - low > maxJumpKeys) giveUp('a long jump');
    chargeFor('plainElements', isWide ? this.#byKey.size : high - low);
    if (!isWide) for (let key = low; key <= high; key++) this.takeAt(key, stale);
    else
      for (const key of this.#byKey.keys())
        if (typeof key === 'number' && key >= low && key <= high) this.take(key, stale);
  }
}

/**
 * An input, or a part of one. Every instance whose result or errors depend on `value` is among the readers here, or of a
 * watch below.
 */
export class Watch {
  value: Operand;
  /** The elements that have used all of it. */
  readonly whole: Value[] = [];
  /** The elements that have used a SubSeq of it, which appending does not change. */
  readonly sliced: Value[] = [];
  /** By the argument that a function was applied to, the value that a set was asked for, or that a scalar was compared with. */
  keyed: Readers | undefined;
  /** Covers the values that a set lacked, or that a scalar was compared with. A new element or scalar must fit. */
  readonly type: Type = new Type();
  /** Whether it has been in an inequality, so that a change affects every key that it crosses. */
  isOrdered = false;
  entries: Map<Key, Watch> | undefined;
  /** For its DOMAIN, Len and Cardinality. */
  images: Map<(value: Operand) => Value, Watch> | undefined;
  /** The inner loops over it, whose readers are listed by the key of their probes. */
  joins:
    | Map<readonly Condition[], { readonly classifier: Classifier; readonly readers: Readers }>
    | undefined;

  constructor(value: Operand) {
    this.value = value;
  }

  /** Adds the elements that a new value may affect. It gives up if that may be any of them. */
  update(after: Operand, stale: Value[]): void {
    const before = this.value;
    if (before === after) return;
    this.value = after;
    if (this.whole.length > 0 && (isLazy(before) || isLazy(after) || !same(before as Value, after as Value)))
      while (this.whole.length > 0) stale.push(this.whole.pop() as Value);
    if (this.sliced.length > 0 && !isAppended(before, after)) this.#takeSliced(stale);
    if ((this.keyed ?? this.entries ?? this.images ?? this.joins) === undefined) return;
    if (typeof before !== 'object' && typeof after !== 'object') this.#move(before, after, stale);
    else if ((isSet(before) && isSet(after)) || (isFunction(before) && isFunction(after))) {
      if (this.keyed ?? this.entries ?? this.joins)
        for (const change of changes(before, after)) this.#change(change, stale);
    } else this.clear(stale);
    this.images?.forEach((watch, image) => watch.update(image(after), stale));
  }

  /** Adds all its readers, and forgets them. */
  clear(stale: Value[]): void {
    while (this.whole.length > 0) stale.push(this.whole.pop() as Value);
    this.#takeSliced(stale);
    this.keyed?.takeAll(stale);
    this.joins?.forEach(({ readers }) => readers.takeAll(stale));
    for (const parts of [this.entries, this.images]) {
      parts?.forEach((watch) => watch.clear(stale));
      parts?.clear();
    }
  }

  #takeSliced(stale: Value[]): void {
    while (this.sliced.length > 0) stale.push(this.sliced.pop() as Value);
  }

  #move(before: Key, after: Key, stale: Value[]): void {
    if (!fits(this.type, after)) giveUp('types differ');
    if (this.isOrdered) {
      const [a, b] = [integer(before), integer(after)];
      this.keyed?.takeBetween(Math.min(a, b), Math.max(a, b), stale);
    } else for (const end of [before, after]) this.keyed?.takeAt(end, stale);
  }

  #change({ argument, before, after }: Change, stale: Value[]): void {
    if (before === undefined && !fits(this.type, argument)) giveUp('types differ');
    this.keyed?.takeAt(argument, stale);
    const part = this.entries?.get(keyOf(argument));
    if (after !== undefined) part?.update(after, stale);
    else if (this.entries?.delete(keyOf(argument))) part?.clear(stale);
    this.joins?.forEach(({ classifier, readers }) => {
      if (before !== undefined) readers.take(classifier.ofRow(argument, before), stale);
      if (after !== undefined) readers.take(classifier.ofRow(argument, after), stale);
    });
  }
}

const isAppended = (a: Operand, b: Operand): boolean =>
  a instanceof Sequence &&
  b instanceof Sequence &&
  a.buffer === b.buffer &&
  a.start === b.start &&
  a.size <= b.size;

/** A value that is not a watch needs no further records: the instance already depends on all of it. */
type Watched = Watch | Operand;

export const inputAt = ({ inputs }: Instance, index: number): Watch =>
  inputs[index] ?? giveUp('an input has no value');
const peek = (source: Watched): Operand => (source instanceof Watch ? source.value : source);
export const hasLargeValue = (source: Watched): boolean => isLarge(peek(source));

export function readWhole({ element }: Instance, source: Watched): Operand {
  if (source instanceof Watch && source.whole.at(-1) !== element) source.whole.push(element);
  return peek(source);
}

export function readSliced({ element }: Instance, source: Watched): Operand {
  if (source instanceof Watch && source.sliced.at(-1) !== element) source.sliced.push(element);
  return peek(source);
}

export function readEntry({ element }: Instance, source: Watched, argument: Value): Watched {
  const value = apply(peek(source), argument);
  if (!(source instanceof Watch)) return value;
  // A watch takes much memory, so the many small rows of a table get none.
  if (argument !== element && (!isLarge(source.value) || isLarge(value)))
    return (source.entries ??= new Map()).getOrInsertComputed(keyOf(argument), () => new Watch(value));
  (source.keyed ??= new Readers()).addAt(argument, element);
  return value;
}

export function readImage(source: Watched, image: (value: Operand) => Value): Watched {
  if (!(source instanceof Watch)) return image(source);
  return (source.images ??= new Map()).getOrInsertComputed(image, () => new Watch(image(source.value)));
}

export function readMember(instance: Instance, source: Watched, value: Value): boolean {
  const isMember = isIn(value, peek(source));
  if (source instanceof Watch && isSet(source.value) && (isMember || fits(source.type, value)))
    (source.keyed ??= new Readers()).addAt(value, instance.element);
  else readWhole(instance, source);
  return isMember;
}

/** Returns the value of a source that is about to be compared with another. */
export function readCompared(instance: Instance, source: Watched, other: Value, isOrdered: boolean): Operand {
  if (!(source instanceof Watch) || typeof source.value === 'object' || !fits(source.type, other))
    return readWhole(instance, source);
  source.isOrdered ||= isOrdered;
  (source.keyed ??= new Readers()).addAt(other, instance.element);
  return source.value;
}

/** The key of a loop whose guard is false. No row affects it, but it fails if the rows cease to exist. */
const noRow = Symbol('no row');

/** Returns the rows of an inner loop. Those with another key cannot affect its result. */
export function readRows(
  instance: Instance,
  source: Watched,
  conditions: readonly Condition[],
  probes: readonly Value[] | undefined,
): Operand {
  if (!(source instanceof Watch) || probes === undefined || source.value instanceof Lazy)
    return readWhole(instance, source);
  const join = (source.joins ??= new Map()).getOrInsertComputed(conditions, () => ({
    classifier: new Classifier(conditions),
    readers: new Readers(),
  }));
  const key = attempt(() => join.classifier.ofProbes(probes) ?? noRow);
  if (key === undefined) return readWhole(instance, source);
  join.readers.add(key, instance.element);
  return source.value;
}
