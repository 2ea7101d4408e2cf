import type { StateGraph } from '@synod/spec';
import {
  fromJson,
  isTuple,
  type Json,
  mapping,
  modelValue,
  nameOf,
  type Place,
  set,
  TlaFunction,
  TlaSet,
  type TlaValue,
  toJson,
} from '@synod/tla';

/** The JSON encoding of one graph's values, chosen so that they round-trip. */
export interface Encoding {
  /** The sorted names of the model values that are encoded as plain strings. */
  readonly modelValues: readonly string[];
  encode(value: TlaValue): Json;
}

/**
 * Chooses the encoding for a graph. It is the JSON of the Informal Trace Format, in which a model value is a string,
 * except that a model value whose name also occurs as a string is written `{"#model": "a1"}`.
 */
export function chooseEncoding({ modelValues, strings }: GraphNames): Encoding {
  const ambiguous = new Set([...modelValues].filter((name) => strings.has(name)));
  const plain = [...modelValues].filter((name) => !ambiguous.has(name)).toSorted();
  if (ambiguous.size === 0) return { modelValues: plain, encode: plainJson };
  const encode = (value: TlaValue): Json => {
    if (typeof value === 'symbol' && ambiguous.has(nameOf(value))) return { '#model': nameOf(value) };
    if (typeof value !== 'object') return toJson(value);
    if (value instanceof TlaSet) return { '#set': value.elements.map(encode) };
    if (isTuple(value)) return value.map(encode);
    const pairs: [TlaValue, TlaValue][] =
      value instanceof TlaFunction
        ? value.domain.map((argument, index) => [argument, value.values[index] as TlaValue])
        : Object.entries(value);
    if (pairs.every(([argument], index) => argument === index + 1))
      return pairs.map(([, result]) => encode(result));
    const fields = pairs.map(([argument]) => encode(argument)).filter((field) => typeof field === 'string');
    if (fields.length === pairs.length && !fields.some((field) => field.startsWith('#'))) {
      return Object.fromEntries(fields.map((field, index) => [field, encode(pairs[index]?.[1] ?? 0)]));
    }
    return { '#map': pairs.map(([argument, result]) => [encode(argument), encode(result)]) };
  };
  return { modelValues: plain, encode: (value) => sortKeys(encode(value)) };
}

/** Encodes a value in the Informal Trace Format, deterministically. */
export function plainJson(value: TlaValue): Json {
  return sortKeys(toJson(value));
}

/** Sorts object keys recursively, because TLC prints record fields in any order. */
function sortKeys(json: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  if (isList(json)) return json.map(sortKeys);
  const names = Object.keys(json).toSorted();
  return Object.fromEntries(names.map((name) => [name, sortKeys(json[name] ?? null)]));
}

function isList(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}

/**
 * Decodes a value.
 *
 * @throws InputError if the JSON is not a valid encoding
 */
export function decode(json: unknown, modelValues: ReadonlySet<string>, place: Place): TlaValue {
  const options = { modelValues, place };
  if (!hasModelTag(json)) return fromJson(json, options);
  const read = (part: unknown): TlaValue => decode(part, modelValues, place);
  if (Array.isArray(json)) return json.map(read);
  const object = json as { readonly [name: string]: unknown };
  const { '#model': name, '#set': elements, '#tup': tuple, '#map': pairs } = object;
  if (Object.keys(object).length === 1) {
    if (typeof name === 'string') return modelValue(name);
    if (Array.isArray(elements)) return set(elements.map(read));
    if (Array.isArray(tuple)) return tuple.map(read);
    if (Array.isArray(pairs) && pairs.every((pair) => Array.isArray(pair) && pair.length === 2)) {
      return mapping(
        (pairs as [unknown, unknown][]).map(([argument, result]) => [read(argument), read(result)]),
      );
    }
  }
  // Let `fromJson` reject misplaced tags.
  if (Object.keys(object).some((field) => field.startsWith('#'))) return fromJson(json, options);
  const fields = Object.entries(object).map(([field, value]) => [field, read(value)] as const);
  return mapping(
    fields.map(([field, value]) => [modelValues.has(field) ? modelValue(field) : field, value] as const),
  );
}

function hasModelTag(json: unknown): boolean {
  if (typeof json !== 'object' || json === null) return false;
  if (Array.isArray(json)) return json.some(hasModelTag);
  return Object.hasOwn(json, '#model') || Object.values(json).some(hasModelTag);
}

/** The model value names and strings that occur in a graph. */
export interface GraphNames {
  readonly modelValues: ReadonlySet<string>;
  /** Strings and record field names. */
  readonly strings: ReadonlySet<string>;
}

/** Collects the model value names and strings in all states and labels of a graph. */
export function collectNames(graph: StateGraph): GraphNames {
  const modelValues = new Set<string>();
  const strings = new Set<string>();
  // States share value objects, so each is visited only once.
  const seen = new Set<TlaValue>();
  const visit = (value: TlaValue): void => {
    if (typeof value === 'symbol') modelValues.add(nameOf(value));
    else if (typeof value === 'string') strings.add(value);
    if (typeof value !== 'object' || seen.has(value)) return;
    seen.add(value);
    if (value instanceof TlaSet) value.elements.forEach(visit);
    else if (value instanceof TlaFunction) {
      value.domain.forEach(visit);
      value.values.forEach(visit);
    } else if (isTuple(value)) value.forEach(visit);
    else {
      for (const [name, field] of Object.entries(value)) {
        strings.add(name);
        visit(field);
      }
    }
  };
  for (let state = 0; state < graph.size; state++) graph.values(state).forEach(visit);
  for (const { parameters } of graph.labels) parameters.forEach(visit);
  return { modelValues, strings };
}
