import { rejectEmptyJson } from '@synod/options/internal';

/** Serializes a header or an event, with each Set, Map and bigint written in the trace format. */
export function traceJson(value: object): string {
  // A replacer slows down serialization, and most events do not need one.
  try {
    const text = JSON.stringify(value);
    if (!text.includes('{}')) return text;
  } catch {
    // The value contains a bigint. Any other error is thrown again below.
  }
  const line = mapValues(value, (values, field) =>
    observedFields.has(field) ? mapValues(values, (observed) => markMaps(observed, [])) : values,
  );
  const text = JSON.stringify(line, encodeNative);
  // `{}` is a wildcard. Only `meta` is not compared.
  if (text.includes('{}'))
    JSON.stringify({ ...value, meta: undefined }, (name, part) => rejectEmptyJson(encodeNative(name, part)));
  return text;
}

/** The fields whose values may be partial. Constants are always complete, and `meta` is not compared. */
const observedFields = new Set(['init', 'params', 'state', 'derived']);

/**
 * Wraps Maps in `#exact`, so that validation detects a missing entry. Without the tag, a Map would be treated as a
 * partial value, and only the keys that it contains would be compared.
 *
 * @param ancestors the enclosing objects, used to stop at a cycle, which `JSON.stringify` then reports
 */
function markMaps(source: unknown, ancestors: readonly unknown[]): unknown {
  const value = serializable(source);
  if (isMap(value)) return value.size === 0 ? value : { '#exact': value };
  if (tagOf(value) !== '[object Object]' || ancestors.includes(source)) return value;
  const mark = (inner: unknown): unknown => markMaps(inner, [...ancestors, source]);
  return mapValues(value, (inner, name) => {
    if (name === '#contains') return mapValues(inner, mark);
    if (name === '#map')
      return mapValues(inner, (pair) =>
        mapValues(pair, (part, index) => (index === '1' ? mark(part) : part)),
      );
    return name.startsWith('#') ? inner : mark(inner);
  });
}

/** Copies an array, Map or object, applying `transform` to each value. Anything else is returned unchanged. */
function mapValues(source: unknown, transform: (value: unknown, name: string) => unknown): unknown {
  const value = serializable(source);
  if (Array.isArray(value)) return value.map((inner, index) => transform(inner, String(index)));
  if (isMap(value))
    return new Map(Array.from(value, ([name, inner]) => [name, transform(inner, String(name))]));
  if (tagOf(value) !== '[object Object]') return value;
  return Object.fromEntries(
    Object.entries(value as object).map(([name, inner]) => [name, transform(inner, name)]),
  );
}

function serializable(value: unknown): unknown {
  const custom = value as { readonly toJSON?: unknown } | null | undefined;
  return typeof custom?.toJSON === 'function' ? (custom as { toJSON(): unknown }).toJSON() : value;
}

/** Unlike instanceof, the tag also identifies collections from another realm, such as a test runner's sandbox. */
function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value);
}

export function isMap(value: unknown): value is ReadonlyMap<unknown, unknown> {
  return tagOf(value) === '[object Map]';
}

function encodeNative(_: string, value: unknown): unknown {
  if (typeof value === 'bigint')
    return Number.isSafeInteger(Number(value)) ? Number(value) : { '#bigint': String(value) };
  if (tagOf(value) === '[object Set]') return { '#set': [...(value as Set<unknown>)] };
  if (!isMap(value)) return value;
  const entries = [...value];
  // As a partial value, `{}` would match every TLA+ function, whereas `[]` matches only the empty function.
  if (entries.length === 0) return [];
  const isRecord = entries.every(([key]) => typeof key === 'string' && !key.startsWith('#'));
  return isRecord ? Object.fromEntries(entries) : { '#map': entries };
}
