// What does not depend on the class of a value: its key, its place in TLC's order, and its type.
import { charge, chargeFor, giveUp } from './budget.js';
import {
  domain,
  elements,
  enumerated,
  type FunctionValue,
  isSet,
  type Operand,
  Sequence,
  type Shape,
  SmallFunction,
  SmallSet,
  tuple,
  universe,
  type Value,
} from './values.js';
import { isText, type Key, Type, textMark, Version } from './versions.js';

export function keyOf(value: Value): Key {
  if (typeof value === 'object') return textOf(value);
  return isText(value) ? textMark + textOf(value) : value;
}

function textOf(value: Value): string {
  if (typeof value === 'string') return `${value.length}"${value}`;
  if (typeof value === 'symbol') return `@${value.description}`;
  if (typeof value !== 'object') return `${value}`;
  if (isSet(value)) return listText('{', sorted(value));
  const f = canonical(value);
  return (f.text ??= listText(f instanceof SmallFunction ? f.shape.id : '<', f.items));
}

/** In characters. A text repeats the parts that a value shares, as in a chain of blocks. Interning does not. */
const maxTextLength = 10_000;
/** The fixed cost of building a text, or of checking a function's type. */
const creditPerCall = 4;

/** Unlike a concatenation, the result of `join` is flat, so it takes no more memory than its characters. */
export function listText(tag: string | number, items: readonly Value[]): string {
  charge(creditPerCall);
  const parts = [textMark, tag];
  for (const item of items) parts.push(textOf(item));
  parts.push(')');
  const text = parts.join();
  chargeFor('characters', text.length);
  return text.length > maxTextLength ? giveUp('a large key') : text;
}

const maxShapes = 1000;
/** In fields. */
const maxShapeSize = 64;

/** @param items sorted, and not `1..n` */
export function shapeOf(items: readonly Value[]): Shape {
  const { shapes } = universe;
  const text = listText('[', items);
  if (!shapes.has(text) && shapes.size < maxShapes && items.length <= maxShapeSize)
    shapes.set(text, { id: shapes.size, domain: new SmallSet(items) });
  return shapes.get(text) ?? { id: text, domain: new SmallSet(items) };
}

export const isOneToN = (items: readonly Value[]): boolean => items.every((item, i) => item === i + 1);

/** A function with its values in the order of its domain. Equal functions get the same class and shape. */
export function canonical(f: FunctionValue): SmallFunction | Sequence {
  if (!(f instanceof Version)) return f;
  if (f.flat !== undefined) return f.flat as SmallFunction | Sequence;
  const table = f.own();
  const valuesAt = (all: readonly Value[]): Value[] => all.map((argument) => f.get(keyOf(argument)) as Value);
  const last =
    table.flat instanceof SmallFunction && table.flat.size === f.size ? table.flat.shape : undefined;
  const items = last && valuesAt(elements(last.domain));
  if (last && items && !items.includes(undefined as never)) return (f.flat = new SmallFunction(last, items));
  const all = sorted(domain(f));
  const flat = isOneToN(all) ? tuple(valuesAt(all)) : new SmallFunction(shapeOf(all), valuesAt(all));
  table.flat = flat;
  return (f.flat = flat);
}

/** The elements in the order in which the ordinary engine visits them. */
export function sorted(value: Operand): readonly Value[] {
  const set = isSet(value) ? value : enumerated(value);
  if (set.sorted !== undefined) return set.sorted;
  const items = elements(set);
  return (set.sorted ??= items.length < 2 ? items : items.toSorted(order));
}

const kinds = ['symbol', 'boolean', 'number', 'string', 'set', 'object'];
const kindOf = (value: Value): string => (typeof value === 'object' && isSet(value) ? 'set' : typeof value);

/** As the ordinary engine's `totalOrder`. */
function order(a: Value, b: Value): number {
  if (a === b) return 0;
  if (kindOf(a) !== kindOf(b)) return kinds.indexOf(kindOf(a)) - kinds.indexOf(kindOf(b));
  if (typeof a === 'string') return universe.stringOrder(a, b as string);
  if (typeof a === 'symbol') return order(a.description as string, (b as symbol).description as string);
  if (typeof a !== 'object' || typeof b !== 'object') return Number(a) - Number(b);
  if (a.size !== b.size) return a.size - b.size;
  const [left, right] = [sortedParts(a), sortedParts(b)];
  let result = 0;
  for (let i = 0; result === 0 && i < left.length; i++) result = order(left[i] as Value, right[i] as Value);
  return result;
}

function sortedParts(value: Value & object): readonly Value[] {
  if (isSet(value)) return sorted(value);
  const f = canonical(value);
  const { items } = f;
  const parts: Value[] = [];
  for (const argument of elements(domain(f))) parts.push(argument, items[parts.length >> 1] as Value);
  return parts;
}

/** Longer sequences are expected to have one type of item. */
const maxTupleSize = 16;
/** In units of credit. A type takes memory, and grows with the depth of its values. */
const costOfType = 100;

/**
 * Adds a value to a type. While this has returned true, TLC can compare any two of the type's values, so a hash table may
 * stand in for those comparisons.
 */
export function fits(type: Type, value: Value): boolean {
  if (typeof value === 'symbol') return true;
  const kind = kindOf(value);
  type.kind ??= kind;
  return type.kind === kind && (typeof value !== 'object' || partsFit(type, value));
}

function partsFit(type: Type, value: Value & object): boolean {
  const inner = (type.inner ??= new Type());
  if (isSet(value)) return elements(value).every((element) => fits(inner, element));
  const f = canonical(value);
  // Only functions with the same domain have their values compared.
  const id = f instanceof SmallFunction ? f.shape.id : ~f.size;
  const isUniform = typeof id === 'string' || id < ~maxTupleSize;
  const form = isUniform ? 'any' : id;
  let ranges = (type.ranges ??= new Map()).get(form);
  if ((ranges === undefined || isUniform) && !partsFit(type, domain(f))) return false;
  if (ranges === undefined) charge(costOfType);
  if (ranges === undefined) type.ranges.set(form, (ranges = []));
  const { items } = f;
  charge(creditPerCall);
  chargeFor('typedItems', items.length);
  for (let i = 0; i < items.length; i++)
    if (!fits((ranges[isUniform ? 0 : i] ??= new Type()), items[i] as Value)) return false;
  return true;
}
