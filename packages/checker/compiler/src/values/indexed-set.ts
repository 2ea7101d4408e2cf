import type { Span } from '../parse/syntax.js';
import { internFunction, shapeOn, sortedSet } from './intern-table.js';
import { concrete, elementsOf, maxIteratedSize, sizeOf } from './primitives.js';
import { type ConcreteValue, type InternedValue, LazySet, type Value } from './types.js';

/** The candidates for the elements of a set, in TLC's order. Each is built only when it is asked for. */
export interface IndexedSet {
  readonly length: number;
  /** Undefined if a filter rejects the candidate. */
  at(index: number): ConcreteValue | undefined;
}

/** A set of up to this size is enumerated, which is faster if it is iterated over more than once. */
export const maxUnstreamedSize: number = 1 << 16;

/** The length of `indexedSet(set)`, without evaluating a filter. Not finite if the set cannot be indexed. */
export function candidateCount(set: Value): number {
  if (!(set instanceof LazySet)) return sizeOf(set);
  const { filtered, parts, size } = set.description;
  if (filtered !== undefined) return candidateCount(filtered.set);
  return parts === undefined ? size() : parts.reduce<number>((sum, part) => sum + candidateCount(part), 0);
}

/** Indexes a finite set. The indices depend only on how the set was constructed, so they are valid in any intern table. */
export function indexedSet(set: Value, span: Span): IndexedSet {
  if (!(set instanceof LazySet)) return elementsOf(set, span);
  const { filtered, parts } = set.description;
  if (filtered !== undefined) {
    const base = indexedSet(filtered.set, span);
    const at = (index: number): ConcreteValue | undefined => {
      const candidate = base.at(index);
      return candidate !== undefined && filtered.holds(candidate) ? candidate : undefined;
    };
    return { length: base.length, at };
  }
  if (parts === undefined || candidateCount(set) <= maxIteratedSize) return withoutGaps(set, span);
  return concatenation(parts.map((part) => indexedSet(part, span)));
}

/** An index in which every candidate is an element. Gaps in the factors of a product would multiply. */
function withoutGaps(set: Value, span: Span): IndexedSet {
  if (!(set instanceof LazySet)) return elementsOf(set, span);
  const { bounds, ranges, powersetOf, size } = set.description;
  if ((bounds ?? ranges ?? powersetOf) === undefined || !(size() > maxUnstreamedSize))
    return elementsOf(set, span);
  if (bounds !== undefined) return { length: size(), at: (index) => bounds.low + index };
  if (ranges !== undefined) return functions(ranges(), size(), span);
  return subsets((concrete(powersetOf as Value, span) as InternedValue).items, size());
}

/** As in TLC, an element of several parts occurs once for each. */
function concatenation(parts: readonly IndexedSet[]): IndexedSet {
  const at = (index: number): ConcreteValue | undefined => {
    let rest = index;
    for (const part of parts) {
      if (rest < part.length) return part.at(rest);
      rest -= part.length;
    }
    return undefined;
  };
  return { length: parts.reduce((sum, part) => sum + part.length, 0), at };
}

/** The index is a number with one digit for each argument, and the last argument varies fastest. */
function functions(ranges: ReadonlyMap<ConcreteValue, Value>, length: number, span: Span): IndexedSet {
  const shape = shapeOn(sortedSet([...ranges.keys()]));
  const choices = Array.from(ranges.values(), (range) => withoutGaps(range, span));
  const digits = choices.map(() => -1);
  const items = choices.map((): ConcreteValue => 0);
  const at = (index: number): ConcreteValue => {
    for (let position = choices.length - 1, rest = index; position >= 0; position--) {
      const values = choices[position] as IndexedSet;
      const higher = Math.floor(rest / values.length);
      const digit = rest - higher * values.length;
      if (digit !== digits[position]) items[position] = values.at(digit) as ConcreteValue;
      digits[position] = digit;
      rest = higher;
    }
    return internFunction(shape, items);
  };
  return { length, at };
}

/** By size, and then lexicographically. */
function subsets(elements: readonly ConcreteValue[], length: number): IndexedSet {
  const { length: count } = elements;
  /** Pascal's triangle: `columns[k][n]` is the number of subsets of size k among n elements. */
  const columns = [new Float64Array(count + 1).fill(1)];
  const choose = (n: number, k: number): number => {
    if (k === columns.length) {
      const column = new Float64Array(count + 1);
      for (let i = 1; i <= count; i++) column[i] = (column[i - 1] as number) + choose(i - 1, k - 1);
      columns.push(column);
    }
    return (columns[k] as Float64Array)[n] as number;
  };
  const at = (index: number): ConcreteValue => {
    let rest = index;
    let size = 0;
    while (rest >= choose(count, size)) rest -= choose(count, size++);
    const items: ConcreteValue[] = [];
    for (let position = 0; items.length < size; position++) {
      const withElement = choose(count - position - 1, size - items.length - 1);
      if (rest < withElement) items.push(elements[position] as ConcreteValue);
      else rest -= withElement;
    }
    return sortedSet(items);
  };
  return { length, at };
}
