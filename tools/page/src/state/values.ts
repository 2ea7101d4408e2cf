import { key, parseValue, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';

const cache = new Map<string, TlaValue>();

/** Parses a TLA+ value, with a cache, because successive states share most of their values. */
export function parseCached(text: string): TlaValue {
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  if (cache.size > 10_000) cache.clear();
  const value = parseValue(text);
  cache.set(text, value);
  return value;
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
