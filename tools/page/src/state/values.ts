import {
  fromJson,
  InputError,
  key,
  parseValue,
  TlaFunction,
  TlaSet,
  type TlaValue,
  toJson,
} from '@synod/tla';
import type { StateText } from '../types.js';

const cache = new Map<string, TlaValue>();

/**
 * Parses a TLA+ value, with a cache, because successive states share most of their values. Text that does not parse is
 * returned as it is, and the page shows it without structure.
 */
export function parseCached(text: string): TlaValue {
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  if (cache.size > 10_000) cache.clear();
  const value = parseOrKeep(text);
  cache.set(text, value);
  return value;
}

/** @throws InputError if a value does not parse */
export function parseState(state: StateText): { readonly [variable: string]: TlaValue } {
  return Object.fromEntries(Object.entries(state).map(([name, text]) => [name, parseValue(text)]));
}

function parseOrKeep(text: string): TlaValue {
  try {
    return parseValue(text);
  } catch (error) {
    if (error instanceof InputError) return text;
    throw error;
  }
}

/**
 * Formats a value as TLA+ that can be parsed again. A trace header may name a model value `node-1`, which is not a TLA+
 * identifier; in that case, all model values in `value` are written as strings.
 */
export function valueText(value: TlaValue): string {
  const text = key(value);
  return parseCached(text) === text ? key(fromJson(toJson(value))) : text;
}

/** Formats a value for a sentence or a diagram, where a string needs no quotes. */
export function plainText(value: TlaValue): string {
  return typeof value === 'string' ? value : key(value);
}

/** The entries of a function or record, with the keys formatted as TLA+. Undefined for other values. */
export function entriesOf(
  value: TlaValue,
): readonly (readonly [argument: string, value: TlaValue])[] | undefined {
  if (typeof value !== 'object' || Array.isArray(value) || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction)
    return value.domain.map((argument, index) => [key(argument), value.values[index] as TlaValue]);
  return Object.entries(value as { readonly [field: string]: TlaValue });
}

/** The elements of a set. Empty for other values. */
export function elementsOf(value: TlaValue | undefined): readonly TlaValue[] {
  return value instanceof TlaSet ? value.elements : [];
}

/** The fields of a record. Undefined for other values. */
export function fieldsOf(value: TlaValue): { readonly [field: string]: TlaValue } | undefined {
  const isRecord =
    typeof value === 'object' &&
    !Array.isArray(value) &&
    !(value instanceof TlaSet) &&
    !(value instanceof TlaFunction);
  return isRecord ? (value as { readonly [field: string]: TlaValue }) : undefined;
}
