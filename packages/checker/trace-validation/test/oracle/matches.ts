import { type Json, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { JsonObject } from './lines.js';

/** Whether a value matches an observation. A literal implementation of "Values" in docs/reference/trace-format.md. */
export function matchesJson(json: Json, value: TlaValue): boolean {
  if (!isObject(json)) return equalsJson(json, value);
  if ('#contains' in json) {
    return (
      value instanceof TlaSet &&
      list(json['#contains']).every((required) =>
        value.elements.some((element) => matchesJson(required, element)),
      )
    );
  }
  if (Object.keys(json).length === 0) return isEmptySet(value) || pairs(value) !== undefined;
  if ('#map' in json) {
    if (list(json['#map']).length === 0) return matchesJson({}, value);
    return list(json['#map']).every((pair) => matchesAt(value, list(pair)[0] as Json, list(pair)[1] as Json));
  }
  if (hasTag(json)) return equalsJson(json, value);
  return Object.entries(json).every(([name, inner]) => matchesAt(value, name, inner));
}

/** Whether a function matches an observation at one argument. */
function matchesAt(value: TlaValue, argument: Json, inner: Json): boolean {
  return (
    pairs(value)?.some(([arg, entryValue]) => equalsJson(argument, arg) && matchesJson(inner, entryValue)) ===
    true
  );
}

/** Whether a value equals the complete value that the JSON encodes. */
function equalsJson(json: Json, value: TlaValue): boolean {
  if (typeof json === 'string') {
    return typeof value === 'symbol' ? value.description === json : value === json;
  }
  if (typeof json === 'number') return isInteger(value) && BigInt(json) === BigInt(value);
  if (typeof json === 'boolean') return value === json;
  if (Array.isArray(json)) return isSequence(json as readonly Json[], value);
  const object = json as JsonObject;
  if (Object.keys(object).length === 0 && isEmptySet(value)) return true;
  if ('#bigint' in object) return isInteger(value) && BigInt(object['#bigint'] as string) === BigInt(value);
  if ('#tup' in object) return isSequence(list(object['#tup']), value);
  if ('#set' in object) {
    if (!(value instanceof TlaSet)) return false;
    const written = list(object['#set']);
    return (
      written.every((item) => value.elements.some((element) => equalsJson(item, element))) &&
      value.elements.every((element) => written.some((item) => equalsJson(item, element)))
    );
  }
  if ('#map' in object) return isFunction(list(object['#map']) as readonly [Json, Json][], value);
  return isFunction(Object.entries(object), value);
}

function isSequence(elements: readonly Json[], value: TlaValue): boolean {
  return isFunction(
    elements.map((element, index) => [index + 1, element]),
    value,
  );
}

function isFunction(written: readonly (readonly [Json, Json])[], value: TlaValue): boolean {
  const entries = pairs(value);
  return (
    entries !== undefined &&
    entries.length === written.length &&
    written.every(([argument, inner]) =>
      entries.some(([arg, item]) => equalsJson(argument, arg) && equalsJson(inner, item)),
    )
  );
}

/** The entries of a function, tuple or record. */
function pairs(value: TlaValue): readonly (readonly [TlaValue, TlaValue])[] | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction)
    return value.domain.map((arg, i) => [arg, value.values[i] as TlaValue] as const);
  if (Array.isArray(value)) return value.map((element: TlaValue, index) => [index + 1, element] as const);
  return Object.entries(value);
}

function isEmptySet(value: TlaValue): boolean {
  return value instanceof TlaSet && value.elements.length === 0;
}

function isInteger(value: TlaValue): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

function isObject(json: Json): json is JsonObject {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

function hasTag(json: JsonObject): boolean {
  return Object.keys(json).some((name) => name.startsWith('#'));
}

function list(json: Json | undefined): readonly Json[] {
  return json as readonly Json[];
}
