import { ensureCapacity } from '@synod/spec/internal';
import { EvaluationError, InputError } from '@synod/tla';
import { withLimit } from '@synod/tla/internal';
import { forms } from '../diagnose/foreign.js';
import { infiniteSetRemedy, typeRemedy } from '../diagnose/values.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { fromTree } from '../trees/store.js';
import { searchTree, spliceTree, treeItem } from '../trees/tree.js';
import { compare, modelValueType, totalOrder } from './compare.js';
import { evaluationContext } from './context.js';
import { failAtLimit, rejectValues } from './errors.js';
import { kindName, show } from './format.js';
import { internFunction, internTable, shapeOn, sortedSet } from './intern-table.js';
import { keyOf, ResultCache } from './result-cache.js';
import { recordOperations, scanItems } from './scans.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  integers,
  isEnumerated,
  isLazy,
  LAZY_FUNCTION,
  LazyFunction,
  LazySet,
  MODEL,
  naturals,
  SET,
  type SetDescription,
  type Tree,
  type Value,
} from './types.js';

/** The set of these values, which may be unsorted and contain duplicates. They must all be comparable. */
export function setOf(values: readonly ConcreteValue[], span: Span): InternedValue {
  let count = 1;
  while (
    count < values.length &&
    compare(values[count - 1] as ConcreteValue, values[count] as ConcreteValue, span) < 0
  )
    count++;
  if (count >= values.length) return sortedSet(values);
  if (values.length > maxInsertionSort)
    return sortedSet([...new Set(values)].toSorted((a, b) => compare(a, b, span)));
  const sorted = values.slice(0, count);
  for (; count < values.length; count++) {
    const value = values[count] as ConcreteValue;
    const position = binarySearch(sorted, value, span);
    if (position < 0) insertAt(sorted, -1 - position, value);
  }
  return sortedSet(sorted);
}

const maxInsertionSort = 64;

/** Much faster than `splice` for short arrays. */
function insertAt(items: ConcreteValue[], position: number, value: ConcreteValue): void {
  items.push(value);
  for (let i = items.length - 1; i > position; i--) items[i] = items[i - 1] as ConcreteValue;
  items[position] = value;
}

/** The union of two enumerated sets. */
export function merge(
  { items: left }: InternedValue,
  { items: right }: InternedValue,
  span: Span,
): InternedValue {
  const merged: ConcreteValue[] = [];
  let i = 0;
  let j = 0;
  while (i < left.length && j < right.length) {
    const order = compare(left[i] as ConcreteValue, right[j] as ConcreteValue, span);
    merged.push((order <= 0 ? left[i] : right[j]) as ConcreteValue);
    if (order <= 0) i++;
    if (order >= 0) j++;
  }
  while (i < left.length) merged.push(left[i++] as ConcreteValue);
  while (j < right.length) merged.push(right[j++] as ConcreteValue);
  return sortedSet(merged);
}

// Up to this size, a linear scan by identity is faster than a binary search with structural comparisons.
const maxLinearScan = 200;

/** The position of an element in an enumerated set, or `-1 - p` if it is absent and belongs at p. */
function binarySearch(items: readonly ConcreteValue[], value: ConcreteValue, span: Span): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const order = compare(items[middle] as ConcreteValue, value, span);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return -1 - low;
}

/** Whether an enumerated set contains a value. An incomparable value is an error. */
function has(set: InternedValue, value: ConcreteValue, span: Span): boolean {
  if (set.tree !== undefined) return treeHas(set.tree, value, span);
  const { items } = set;
  if (items.length > maxLinearScan) return binarySearch(items, value, span) >= 0;
  if (items.includes(value)) return true;
  if (items.length > 0) requireComparable(value, items[0] as ConcreteValue, span);
  return false;
}

/** Fails in the same cases as {@link has} does for an array. */
function treeHas(tree: Tree, value: ConcreteValue, span: Span): boolean {
  if (tree.size > maxLinearScan) return searchTree(tree, value, compare, span) >= 0;
  if (searchTree(tree, value, totalOrder, span) >= 0) return true;
  requireComparable(value, treeItem(tree, 0), span);
  return false;
}

/** Comparing nested values takes longer than scanning a set, and the sets of a search often start with the same element. */
function requireComparable(value: ConcreteValue, element: ConcreteValue, span: Span): void {
  if (typeof value !== 'object' || typeof element !== 'object' || !internTable.cachesMembership) {
    compare(value, element, span);
    return;
  }
  const { comparableWith } = internTable;
  if (value.id < comparableWith.length && comparableWith[value.id] === element.id) return;
  compare(value, element, span);
  internTable.comparableWith = ensureCapacity(comparableWith, value.id + 1);
  internTable.comparableWith[value.id] = element.id;
}

/** `set \cup {value}` */
export function insert(set: InternedValue, value: ConcreteValue, span: Span): InternedValue {
  if (set.tree !== undefined) {
    const found = searchTree(set.tree, value, compare, span);
    return found >= 0 ? set : fromTree(spliceTree(set.tree, -1 - found, 0, value));
  }
  const { items } = set;
  if (items.length <= maxLinearScan && items.includes(value)) return set;
  const position = binarySearch(items, value, span);
  if (position >= 0) return set;
  const larger = items.slice();
  insertAt(larger, -1 - position, value);
  return sortedSet(larger);
}

/** TLC's own limit on sets that it enumerates. */
export const maxEnumeratedSize = 1_000_000;

/** TLC can iterate over larger sets one element at a time. Outside the loops of Init they are materialized, up to this size. */
export const maxIteratedSize = 4_000_000;

/** Fully evaluates (forces) a lazy value, so that it can be stored and compared. */
export function concrete(value: Value, span: Span): ConcreteValue {
  return isLazy(value) ? force(value, span) : value;
}

/** Forces a lazy function, but leaves a lazy set as it is. */
export function forceFunction(value: Value, span: Span): Exclude<Value, LazyFunction> {
  return typeof value === 'object' && value.kind === LAZY_FUNCTION
    ? force(value as LazyFunction, span)
    : (value as Exclude<Value, LazyFunction>);
}

function force(value: LazySet | LazyFunction, span: Span): InternedValue {
  if (value instanceof LazySet) return enumerateSet(value, span);
  const domain = concrete(value.domain, span) as InternedValue;
  const values = scanItems(domain, span).map((argument) => concrete(applyLazy(value, argument), span));
  return internFunction(shapeOn(domain), values);
}

/** @param isIteration whether TLC would iterate over the set without materializing it */
export function enumerateSet(value: LazySet, span: Span, isIteration: boolean = false): InternedValue {
  const { enumerate, size, bounds } = value.description;
  // A derived set may have to be enumerated to find its size.
  const count = value.enumerated === undefined ? size() : countOf(value.enumerated);
  if (enumerate === undefined || count === Infinity)
    return failAtLimit(
      span,
      'enumeration',
      `cannot enumerate the infinite set ${show(value)}`,
      infiniteSetRemedy(span),
    );
  // TLC's limit does not apply to SUBSET S.
  const isExempt = isIteration || (value.description.powersetOf !== undefined && count <= maxIteratedSize);
  if (count > maxEnumeratedSize && !isExempt)
    failAtLimit(
      span,
      'enumeration',
      `${show(value)} is too large to enumerate: it has more than ${maxEnumeratedSize} elements`,
    );
  if (value.enumerated === undefined && count > maxIteratedSize) {
    const construct = `iterating over ${show(value)}, which has more than ${maxIteratedSize} elements,`;
    const error = new InputError('unsupported', `${construct} is not supported`, placeOf(span));
    throw withLimit(error, 'set-size');
  }
  if (count > internTable.maxEnumerated) throw new RangeError('a set is too large for this engine');
  if (bounds !== undefined) value.enumerated ??= internTable.large?.interval(bounds.low, count);
  // An empty product may have an infinite factor.
  return (value.enumerated ??= setOf(count === 0 ? [] : enumerate(), span));
}

/** Applies a lazy function to an argument in its domain. */
export function applyLazy({ cache, compute }: LazyFunction, argument: ConcreteValue): Value {
  recordOperations();
  internTable.spend?.(200);
  let value = cache.get(argument);
  if (value === undefined) cache.set(argument, (value = compute(argument)));
  return value;
}

/**
 * The elements of a set, without duplicates. They are sorted, except for a lazy union with incomparable elements.
 *
 * @throws InputError `unsupported` for a set that TLC iterates over, but that is too large to materialize here
 * @throws EvaluationError if the value is infinite or is not a set
 */
export function elementsOf(value: Value, span: Span): readonly ConcreteValue[] {
  return isEnumerated(value) ? scanItems(value, span) : elementsOfLazy(value, span);
}

function elementsOfLazy(value: Value, span: Span): readonly ConcreteValue[] {
  if (!(value instanceof LazySet))
    return rejectValues(span, `expected a set, got ${show(value)}${typeRemedy('set', '', value)}`, value);
  const { parts } = value.description;
  if (parts !== undefined && value.enumerated === undefined) {
    const elements = concatElements(parts, span);
    try {
      value.enumerated = setOf(elements, span);
    } catch (error) {
      if (error instanceof EvaluationError) return [...new Set(elements)];
      throw error;
    }
  }
  return scanItems(enumerateSet(value, span, true), span);
}

/** The elements of several sets in one list, unsorted and with duplicates. */
export function concatElements(sets: readonly Value[], span: Span): readonly ConcreteValue[] {
  // `flatMap` is several times slower.
  const all: ConcreteValue[] = [];
  for (const set of sets) {
    const elements = elementsOf(set, span);
    internTable.spend?.(150 * elements.length);
    for (const element of elements) all.push(element);
  }
  return all;
}

/** The cardinality of a set. NaN if it cannot be determined, or if the value is not a set. */
export function sizeOf(value: Value): number {
  if (value instanceof LazySet) return value.description.size();
  return isEnumerated(value) ? countOf(value) : Number.NaN;
}

/** The bounds of an interval that has not been enumerated. */
function boundsOf(value: Value): SetDescription['bounds'] {
  return value instanceof LazySet ? value.description.bounds : undefined;
}

/**
 * Multiplies the sizes of two sets. Infinity is reserved for infinite sets, so the product of finite sizes saturates instead of
 * overflowing.
 */
export function multiplySizes(a: number, b: number): number {
  if (a === 0 || b === 0) return 0;
  return a < Infinity && b < Infinity ? Math.min(a * b, Number.MAX_VALUE) : a * b;
}

/** `value \in set` */
export function isIn(value: Value, set: Value, span: Span): boolean {
  internTable.spend?.(30);
  if (isEnumerated(set)) return has(set, concrete(value, span), span);
  if (!(set instanceof LazySet))
    return rejectValues(
      span,
      `the right operand of \\in must be a set, got ${show(set)}${typeRemedy('set', '', set)}`,
      set,
    );
  if (typeof value !== 'object' || isLazy(value) || value.kind <= MODEL || !internTable.cachesMembership)
    return isInLazy(value, set, span);
  // The codomains of a function set have caches too, so a type invariant rechecks only the parts of a value that are new.
  const members = (set.members ??= new ResultCache(1));
  const key = keyOf(value);
  return (members.get(key) ?? members.set(isInLazy(value, set, span), key)) as boolean;
}

function isInLazy(value: Value, { description }: LazySet, span: Span): boolean {
  const element = forceFunction(value, span);
  if (description.isComparable === undefined || description.isComparable(element))
    return description.has(element, span);
  if (modelValueType(element) === '') return false;
  return rejectValues(
    span,
    `cannot compare ${show(element)} with the elements of ${description.name()}: their types differ; ${forms.types}`,
    element,
  );
}

/**
 * `left = right`. As in TLC, values of different kinds cannot be compared: that is an error, not FALSE. An untyped model
 * value can be compared with any value.
 */
export function equal(left: Value, right: Value, span: Span): boolean {
  if (left === right) return true;
  if (typeof left === 'number' && typeof right === 'number') return false;
  if (typeof left === 'object' && typeof right === 'object' && left.kind === right.kind && !isLazy(left)) {
    const other = right as InternedValue;
    // Fast path: distinct strings, distinct untyped model values and sets of different sizes are unequal.
    if (
      left.kind <= MODEL
        ? ((left.rank | other.rank) & 1) === 0
        : left.kind === SET && countOf(left) !== countOf(other)
    )
      return false;
  }
  return equalByStructure(left, right, span);
}

function equalByStructure(left: Value, right: Value, span: Span): boolean {
  const hasLazy = isLazy(left) || isLazy(right);
  if (hasLazy && kindName(left) === kindName(right)) return equalLazy(left, right, span);
  return compare(left, right, span, true) === 0;
}

function equalLazy(left: Value, right: Value, span: Span): boolean {
  // TLC cannot compare infinite sets, except Nat with Int.
  if ([left, right].every((set) => set === naturals || set === integers)) return false;
  const [a, b] = [sizeOf(left), sizeOf(right)];
  if (a !== b && a < Infinity && b < Infinity) return false;
  if (evaluationContext.comparesInfiniteSets === true && Math.abs(a - b) === Infinity) return false;
  const [leftBounds, rightBounds] = [boundsOf(left), boundsOf(right)];
  if (leftBounds !== undefined && rightBounds !== undefined) return leftBounds.low === rightBounds.low;
  return equal(concrete(left, span), concrete(right, span), span);
}

export function functionOf(values: ReadonlyMap<ConcreteValue, Value>, span: Span): InternedValue {
  const domain = setOf([...values.keys()], span);
  const items = domain.items.map((argument) => concrete(values.get(argument) as Value, span));
  return internFunction(shapeOn(domain), items);
}
