import {
  countEmptyObjects,
  countIntegerKeyed,
  isArray,
  type Pattern,
  type PatternEntry,
} from '@synod/state-space/core/internal';
import type { Observation } from '@synod/state-space/internal';
import { fromJson, InputError, type Json, key, type Place, type TlaValue } from '@synod/tla';
import { isReadableAsRecord } from '@synod/tla/internal';
import { abbreviate, appendToPath, printable } from '../read/field-errors.js';

/** The same nesting limit as in every other reader of values. */
const maxDepth = 500;

/**
 * Parses a pattern from trace JSON. Objects, `#map` and `#contains` constrain part of a value; everything inside
 * `#exact`, `#set`, `#tup` and `[…]` is compared in full.
 *
 * @param field the path of the value within its trace line, such as `state.maxBal`, for error messages
 * @throws InputError if the JSON is not a valid pattern
 */
export function readPattern(json: Json, field: string, place: Place): Pattern {
  if (typeof json !== 'object') return readPart(json, field, place);
  if (nestsDeeper(json, maxDepth))
    throw invalidValue(`the value is nested more than ${maxDepth} levels deep`, field, place);
  return readPart(json, field, place);
}

function readPart(json: Json, field: string, place: Place): Pattern {
  if (typeof json !== 'object' || json === null || isArray(json)) return readExactPattern(json, field, place);
  // A Map would be a wildcard. As a complete value, it is rejected by name.
  if (!isReadableAsRecord(json)) return readExactPattern(json, field, place);
  const names = Object.keys(json);
  const tag = names.find((name) => name.startsWith('#'));
  if (tag === undefined) {
    const entries = names.map((name) => {
      const pattern = readPart(json[name] as Json, appendToPath(field, name), place);
      return entry(name, pattern);
    });
    return { type: 'at', json, entries };
  }
  const content = json[tag] as Json;
  if (tag !== '#contains' && tag !== '#map' && tag !== '#exact') return readExactPattern(json, field, place);
  if (names.length > 1) throw invalidValue(`an object with ${tag} must have no other fields`, field, place);
  const inner = appendToPath(field, tag);
  // The JSON keeps the tag, so that the pattern has the same meaning when it is written back.
  if (tag === '#exact') return { ...readExactPattern(content, inner, place), json };
  if (!isArray(content)) throw invalidValue(`${tag} must be an array`, field, place);
  if (tag === '#map') return { type: 'at', json, entries: readPairs(content, inner, place) };
  const elements = content.map((element, index) => readPart(element, `${inner}[${index}]`, place));
  return { type: 'contains', elements, json };
}

function readPairs(pairs: readonly Json[], field: string, place: Place): readonly PatternEntry[] {
  const seen = new Set<string>();
  return pairs.map((pair, index) => {
    const pairPath = `${field}[${index}]`;
    if (!isArray(pair) || pair.length !== 2)
      throw invalidValue('#map must contain only [key, value] pairs', pairPath, place);
    const argument = readCompleteValue(pair[0] as Json, `${pairPath}[0]`, place);
    const pairEntry = entry(argument, readPart(pair[1] as Json, `${pairPath}[1]`, place));
    if (seen.has(pairEntry.key)) throw invalidValue('duplicate key in #map', `${pairPath}[0]`, place);
    seen.add(pairEntry.key);
    return pairEntry;
  });
}

/** Parsed arguments contain no model values, so `key` suffices: `traceKey` would only turn model values into strings. */
function entry(argument: TlaValue, pattern: Pattern): PatternEntry {
  return { argument, key: key(argument), pattern };
}

/** Parses a value that is compared in full, even if it is an object. */
export function readExactPattern(json: Json, field: string, place: Place): Pattern {
  const value = readCompleteValue(json, field, place);
  const pattern = { type: 'whole', value, key: key(value), json } as const;
  if (countEmptyObjects(value) > 0) return { ...pattern, hasEmptyObject: true };
  return countIntegerKeyed(value) === 0 ? pattern : { ...pattern, hasIntegerKeys: true };
}

/**
 * Parses a complete value.
 *
 * @throws InputError if it is invalid
 */
export function readCompleteValue(json: Json, field: string, place: Place): TlaValue {
  try {
    return fromJson(json, { place });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // The message may end in `(at $PATH)`, a path within the value. Remove that suffix, and append PATH to `field`.
    const [, message = error.message, path = ''] = /^(.*?)(?: \(at \$(.*)\))?$/s.exec(error.message) ?? [];
    const advice = errorAdvice.find(([start]) => message.startsWith(start));
    const problem = advice?.[1] ?? abbreviate(message);
    throw invalidValue(problem, `${field}${printable(path)}`, place, error);
  }
}

/** More helpful error messages, keyed by the prefix of the message that they replace. */
const errorAdvice = [
  ['#exact', '#exact is not allowed inside a value that is already compared in full; remove the tag'],
  [
    'null is',
    'null is not a TLA+ value; omit it, or use the specification\'s placeholder for "no value", such as "None"',
  ],
  ['#decimal', 'a fraction is not a TLA+ value; omit it'],
  ['#unserializable', '#unserializable marks a value that a model checker could not serialize; omit it'],
] as const;

/** Whether a value is nested more than `levels` deep. A tag object and its array count as one level. */
function nestsDeeper(json: Json, levels: number): boolean {
  if (typeof json !== 'object' || json === null) return levels < 1;
  if (levels < 1) return true;
  if (isArray(json)) return json.some((element) => nestsDeeper(element, levels - 1));
  return Object.entries(json).some(([name, value]) =>
    name.startsWith('#') && isArray(value)
      ? value.some((element) => nestsDeeper(element, levels - 1))
      : nestsDeeper(value, levels - 1),
  );
}

function invalidValue(message: string, field: string, place: Place, cause?: unknown): InputError {
  return new InputError('trace-value', `${field}: ${message}.`, place, { cause });
}

/** Parses the patterns in one file. */
export interface PatternReader {
  /** Parses one member of a field. `step` is its name or index, for messages. */
  pattern(json: Json, field: string, step: PropertyKey, place: Place): Pattern;
  /** Parses an object that maps names to values. */
  observation(values: Values | undefined, field: string, place: Place): Observation;
}

interface Values {
  readonly [name: string]: unknown;
}

/** Longer values are not cached, because they rarely repeat. */
const maxCachedLength = 1000;

const maxCacheSize = 50_000;

const noObservation: Observation = new Map();

/** What Synod's own callers may add to the source of a trace. */
export interface ParameterOptions {
  /** Lets parameters be any JSON, such as `null`. The caller must convert them before they are matched. */
  readonly rawParameters?: boolean | undefined;
}

/** Carries JSON that need not be a TLA+ value. */
export function rawPattern(json: Json): Pattern {
  return { type: 'resembles', json };
}

/** Traces repeat the same values often, so each distinct one is parsed once and shared. */
export function createPatternReader(source: object = {}): PatternReader {
  const { rawParameters = false }: ParameterOptions = source;
  const cache = new Map<unknown, Pattern>();
  const pattern: PatternReader['pattern'] = (json, field, step, place) => {
    if (rawParameters && field === 'params' && !nestsDeeper(json, maxDepth)) return rawPattern(json);
    const text = memoKey(json);
    const cached = text === undefined ? undefined : cache.get(text);
    if (cached !== undefined) return cached;
    const read = readPattern(json, appendToPath(field, step), place);
    if (text === undefined) return read;
    // Clear the whole cache when it is full: frequent values are soon cached again.
    if (cache.size >= maxCacheSize) cache.clear();
    cache.set(text, read);
    return read;
  };
  return {
    pattern,
    observation(values, field, place) {
      if (values === undefined) return noObservation;
      const observation = new Map<string, Pattern>();
      for (const name of Object.keys(values)) {
        observation.set(name, pattern(values[name] as Json, field, name, place));
      }
      return observation;
    },
  };
}

/** A cache key that equal values share; undefined if a value should not be cached. */
function memoKey(json: Json): unknown {
  // A string that starts with a bracket is not cached: it could collide with the key of an array or object.
  if (typeof json === 'string') return json.length > maxCachedLength || /^[[{]/.test(json) ? undefined : json;
  if (typeof json !== 'object' || json === null) return json ?? undefined;
  try {
    const text = JSON.stringify(json);
    return text.length > maxCachedLength ? undefined : text;
  } catch {
    // The value is nested too deeply, and will be rejected.
    return undefined;
  }
}
