import { isTuple, key, mapping, modelValue, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { assertRecord, hashOfKey, type RankedEntry, rankedSetOf } from '@synod/tla/internal';
import type { Span } from '../parse/syntax.js';
import { fail, overflow, unknownSpan } from './errors.js';
import {
  bytesPerEntry,
  internModelValue,
  internString,
  internTable,
  textOf,
  tupleOf,
} from './intern-table.js';
import { concrete, functionOf, setOf } from './primitives.js';
import {
  type ConcreteValue,
  countOf,
  InternedValue,
  isEnumerated,
  isModelValue,
  isString,
  type Value,
} from './types.js';

/**
 * Interns a value of `@synod/tla`. @throws EvaluationError for an integer beyond 32 bits, or a set with incomparable
 * elements
 */
export function fromTla(value: TlaValue, span: Span = unknownSpan): ConcreteValue {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string') return internString(value);
  if (typeof value === 'symbol') return internModelValue(nameOf(value));
  if (typeof value === 'number' || typeof value === 'bigint') {
    const integer = Number(value);
    return integer >= -0x80000000 && integer <= 0x7fffffff ? integer : overflow(String(value), span);
  }
  return fromCompound(value, span);
}

/** A function of its own, because its closures would cost every scalar an allocation. */
function fromCompound(value: TlaValue & object, span: Span): ConcreteValue {
  // A buggy caller may pass undefined.
  if ((value as unknown) === undefined) return fail(span, 'a value is missing');
  const convert = (element: TlaValue): ConcreteValue => fromTla(element, span);
  if (value instanceof TlaSet) return setOf(value.elements.map(convert), span);
  if (isTuple(value)) return tupleOf(value.map(convert));
  if (value instanceof TlaFunction) {
    const { domain, values } = value;
    const pairs = domain.map(
      (element, index) => [convert(element), convert(values[index] as TlaValue)] as const,
    );
    return functionOf(new Map(pairs), span);
  }
  assertRecord(value);
  const fields = Object.entries<TlaValue>(value);
  return functionOf(new Map(fields.map(([name, field]) => [internString(name), convert(field)])), span);
}

/** Converts a value to its `@synod/tla` representation. */
export function toTla(value: Value, span: Span = unknownSpan): TlaValue {
  const stored = concrete(value, span);
  if (typeof stored !== 'object') return stored;
  return (internTable.decoded[stored.id] ??= decode(stored)) as TlaValue;
}

/** Caches converted set elements, because the same elements occur in many sets. */
const entries = new WeakMap<InternedValue, RankedEntry>();

/** Converts a set element, and computes its key and hash. */
function entryOf(element: ConcreteValue): RankedEntry {
  const cached = typeof element === 'object' ? entries.get(element) : undefined;
  if (cached !== undefined) return cached;
  const value = toTla(element);
  const text = key(value);
  const entry = { value, key: text, hash: hashOfKey(text), rank: Number.NaN };
  if (typeof element === 'object') entries.set(element, entry);
  internTable.bytes += 2 * bytesPerEntry + text.length;
  return entry;
}

function decode(item: InternedValue): TlaValue {
  internTable.bytes += bytesPerEntry + (item.shape.kind === 'tuple' ? 8 : 32) * countOf(item);
  if (isString(item)) return textOf(item);
  if (isModelValue(item)) return modelValue(textOf(item));
  if (isEnumerated(item)) return rankedSetOf(item.items.map(entryOf));
  const items = item.items.map((element) => toTla(element));
  const { domain, kind } = item.shape;
  if (kind === 'tuple') return items;
  const pairs = domain.map((argument, index) => [toTla(argument), items[index] as TlaValue] as const);
  // `Object.fromEntries` creates own properties, even for a field named `__proto__`.
  return kind === 'record' ? (Object.fromEntries(pairs) as TlaValue) : mapping(pairs);
}
