import { comparisonRemedy } from '../diagnose/values.js';
import type { Span } from '../parse/syntax.js';
import { commonLength, treeItem } from '../trees/tree.js';
import { fail, rejectValues } from './errors.js';
import { kindName, show } from './format.js';
import { domainOf, internTable, textOf } from './intern-table.js';
import {
  type ConcreteValue,
  countOf,
  InternedValue,
  isModelValue,
  SET,
  type Shape,
  type Tree,
  type Value,
} from './types.js';

/**
 * TLC's order of values, by which sets are sorted: integers numerically, FALSE before TRUE, strings and model values by
 * {@link stringOrder}, sets by size and then by element, and functions by size, and then by each argument and its value.
 * Model values, typed or not, come before everything else. Values that TLC cannot compare are an error.
 *
 * @param isEquality whether this is an equality test, which is stricter: it throws for some pairs of values that can be
 * sorted within a set
 */
export function compare(left: Value, right: Value, span: Span, isEquality = false): number {
  if (left === right) return 0;
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (typeof left === 'object' && typeof right === 'object' && left.kind === right.kind) {
    if (left.kind >= SET)
      return compareItems(left as InternedValue, right as InternedValue, span, isEquality);
    if (!isEquality) return compareTexts(left as InternedValue, right as InternedValue);
    // Two strings, or two untyped model values.
    if ((((left as InternedValue).rank | (right as InternedValue).rank) & 1) === 0) return 1;
  }
  if (typeof left === 'boolean' && typeof right === 'boolean') return left ? 1 : -1;
  const isComparable = isEquality
    ? haveCompatibleTypes(left, right)
    : isModelValue(left) || isModelValue(right);
  return isComparable ? (isModelValue(left) ? -1 : 1) : incomparable(left, right, span);
}

/** Compares two different strings, or two different model values. */
function compareTexts(left: InternedValue, right: InternedValue): number {
  return (left.rank >> 1) - (right.rank >> 1) || (textOf(left) < textOf(right) ? -1 : 1);
}

function compareItems(left: InternedValue, right: InternedValue, span: Span, isEquality: boolean): number {
  const { shape } = left;
  const other = right.shape;
  let order = countOf(left) - countOf(right);
  if (shape !== other) {
    if (isEquality && (isRecordAndTuple(shape, other) || (order === 0 && isRecordAndTuple(other, shape))))
      return incomparable(left, right, span);
    if (order === 0) return compareAcrossDomains(left, right, span, isEquality);
  }
  if (order !== 0) return order;
  if (left.tree !== undefined) return compare(...firstDifference(left, right), span, isEquality);
  const { items } = left;
  internTable.spend?.(20 + 2 * items.length);
  for (let i = 0; order === 0 && i < items.length; i++)
    order = compare(items[i] as ConcreteValue, right.items[i] as ConcreteValue, span, isEquality);
  return order;
}

/** The first items that differ, in two distinct trees of the same shape and size. */
function firstDifference(left: InternedValue, right: InternedValue): [ConcreteValue, ConcreteValue] {
  const [a, b] = [left.tree as Tree, right.tree as Tree];
  const position = commonLength(a, 0, b, 0, a.size);
  return [treeItem(a, position), treeItem(b, position)];
}

/**
 * Compares functions with different domains of the same size. Only the domains need to be comparable, as in current TLC. The
 * resulting order is that of TLC 2.18, which also compares the functions' values.
 */
function compareAcrossDomains(
  left: InternedValue,
  right: InternedValue,
  span: Span,
  isEquality: boolean,
): number {
  if (left.shape.kind !== 'record' || right.shape.kind !== 'record')
    compare(domainOf(left.shape), domainOf(right.shape), span, isEquality);
  return isEquality ? 1 : totalOrder(left, right);
}

/** Extends the order of {@link compare} to values of different kinds. */
export function totalOrder(left: ConcreteValue, right: ConcreteValue): number {
  if (left === right) return 0;
  let order = kindRank(left) - kindRank(right);
  if (order !== 0) return order;
  if (typeof left !== 'object' || typeof right !== 'object') return Number(left) - Number(right);
  if (left.kind < SET) return compareTexts(left, right);
  order = countOf(left) - countOf(right);
  if (order === 0 && left.tree !== undefined && left.shape === right.shape)
    return totalOrder(...firstDifference(left, right));
  for (let i = 0; order === 0 && i < left.items.length; i++) {
    if (left.shape !== right.shape)
      order = totalOrder(left.shape.domain[i] as ConcreteValue, right.shape.domain[i] as ConcreteValue);
    if (order === 0) order = totalOrder(left.items[i] as ConcreteValue, right.items[i] as ConcreteValue);
  }
  return order;
}

function kindRank(value: ConcreteValue): number {
  if (typeof value !== 'object') return typeof value === 'boolean' ? 1 : 2;
  return isModelValue(value) ? 0 : 3 + value.kind;
}

/** TLC cannot compare a record with a tuple, or a tuple with a record of the same size. */
function isRecordAndTuple(left: Shape, right: Shape): boolean {
  return left.kind === 'record' && right.kind === 'tuple' && right.size > 0;
}

/**
 * A model value such as `A_1` is typed by its first letter. It is comparable with values of the same type, and with
 * untyped ones.
 */
function haveCompatibleTypes(left: Value, right: Value): boolean {
  const a = typeof left === 'number' ? numberType : modelValueType(left);
  const b = typeof right === 'number' ? numberType : modelValueType(right);
  return a === '' || b === '' || (a === b && a !== undefined);
}

/** The type of a JSON number that is no 32-bit integer, and so differs from each of those. */
const numberType = '#';

/** The type of a model value, which is empty if it is untyped. Undefined for any other value. */
export function modelValueType(value: Value): string | undefined {
  if (!isModelValue(value)) return undefined;
  if ((value.rank & 1) === 0) return '';
  return textOf(value)[1] === '_' ? textOf(value).charAt(0) : numberType;
}

function incomparable(left: Value | undefined, right: Value | undefined, span: Span): never {
  if (left === undefined || right === undefined) fail(span, 'a variable is used before it is assigned');
  const [a, b] = [kindName(left), kindName(right)];
  const kinds = `: their types differ (${a} and ${b})${comparisonRemedy(left, right)}`;
  const types = isModelValue(left)
    ? ': they are model values of different types (the letter before _ is the type)'
    : '';
  rejectValues(
    span,
    `cannot compare ${show(left)} with ${show(right)}${a === b ? types : kinds}`,
    left,
    right,
  );
}
