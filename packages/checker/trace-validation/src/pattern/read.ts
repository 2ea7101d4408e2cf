import {
  countArrays,
  countEmptyObjects,
  countIntegerKeyed,
  isArray,
  type Pattern,
  type PatternEntry,
} from '@synod/state-space/core/internal';
import type { Observation } from '@synod/state-space/internal';
import { fromJson, InputError, type Json, key, type Place, type TlaValue } from '@synod/tla';
import { isReadableAsRecord, JsonValueError } from '@synod/tla/internal';
import { BoundedCache, type CacheLimits, entryOverhead } from '../read/bounded-cache.js';
import { abbreviate, appendToPath, printable } from '../read/field-errors.js';
import type { EventParameters } from '../trace.js';
import { arePlain, LazyParameters, LazyPatterns } from './plain-values.js';

/** The same nesting limit as in every other reader of values. */
export const maxDepth = 500;

/**
 * Parses a pattern from trace JSON. Objects, `#map` and `#contains` constrain part of a value; everything inside
 * `#exact`, `#set`, `#tup` and `[…]` is compared in full.
 *
 * @param field the path of the value within its trace line, such as `state.maxBal`, for error messages
 * @throws InputError if the JSON is not a valid pattern
 */
export function readPattern(json: Json, field: string, place: Place): Pattern {
  const scalars = readScalars(json);
  if (scalars !== undefined) return scalars;
  if (nestsDeeper(json, maxDepth))
    throw new InvalidValueError(`the value is nested more than ${maxDepth} levels deep`, field, place);
  return readPart(json, field, place);
}

/** Reads a scalar or a record of such values, which cannot fail and so needs no path. Returns undefined for all else. */
function readScalars(json: Json, levels = 8): Pattern | undefined {
  if (typeof json === 'string' || typeof json === 'boolean')
    return { type: 'whole', value: json, key: key(json), json };
  // Adding 0 turns -0 into 0.
  if (typeof json === 'number')
    return Number.isSafeInteger(json)
      ? { type: 'whole', value: json + 0, key: integerText(json), json }
      : undefined;
  if (levels === 0 || json?.constructor !== Object) return undefined;
  const names = Object.keys(json);
  // An array that is pushed to reserves room for 17 elements.
  const entries = new Array<PatternEntry>(names.length);
  for (let i = 0; i < names.length; i++) {
    const name = names[i] as string;
    const pattern = name[0] === '#' ? undefined : readScalars((json as Values)[name] as Json, levels - 1);
    if (pattern === undefined) return undefined;
    entries[i] = entry(name, pattern);
  }
  return { type: 'at', json, entries };
}

const digitGroups: readonly string[] = Array.from({ length: 1000 }, (_, n) => `${1000 + n}`.slice(1));

/** Equals `String(n)`, which is slow for numbers that rarely recur: V8 caches each result, in its old generation. */
function integerText(n: number): string {
  if (n < 1000) return `${n}`;
  const group = n % 1000;
  return integerText((n - group) / 1000) + (digitGroups[group] as string);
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
  if (names.length > 1)
    throw new InvalidValueError(`an object with ${tag} must have no other fields`, field, place);
  const inner = appendToPath(field, tag);
  // The JSON keeps the tag, so that the pattern has the same meaning when it is written back.
  if (tag === '#exact') return { ...readExactPattern(content, inner, place), json };
  if (!isArray(content)) throw new InvalidValueError(`${tag} must be an array`, field, place);
  if (tag === '#map') return { type: 'at', json, entries: readPairs(content, inner, place) };
  const elements = content.map((element, index) => readPart(element, `${inner}[${index}]`, place));
  return { type: 'contains', elements, json };
}

function readPairs(pairs: readonly Json[], field: string, place: Place): readonly PatternEntry[] {
  const seen = new Set<string>();
  return pairs.map((pair, index) => {
    const pairPath = `${field}[${index}]`;
    if (!isArray(pair) || pair.length !== 2)
      throw new InvalidValueError('#map must contain only [key, value] pairs', pairPath, place);
    const argument = readCompleteValue(pair[0] as Json, `${pairPath}[0]`, place);
    const pairEntry = entry(argument, readPart(pair[1] as Json, `${pairPath}[1]`, place));
    if (seen.has(pairEntry.key))
      throw new InvalidValueError('duplicate key in #map', `${pairPath}[0]`, place);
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
  const exact = { type: 'whole', value, key: key(value), json } as const;
  const pattern =
    countArrays(value) > 0 && !hasTupleTag(json) ? ({ ...exact, hasArrays: true } as const) : exact;
  if (countEmptyObjects(value) > 0) return { ...pattern, hasEmptyObject: true };
  return countIntegerKeyed(value) === 0 ? pattern : { ...pattern, hasIntegerKeys: true };
}

/** A writer that uses `#tup` tells sequences from other functions. */
function hasTupleTag(json: Json): boolean {
  return (
    typeof json === 'object' && json !== null && ('#tup' in json || Object.values(json).some(hasTupleTag))
  );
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
    if (!(error instanceof JsonValueError)) throw error;
    const { problem, path, found = '' } = error.fault;
    const explanation = errorAdvice.get(found) ?? abbreviate(problem) + tagAdvice(found);
    throw new InvalidValueError(explanation, `${field}${printable(path.slice('$'.length))}`, place, error);
  }
}

function tagAdvice(found: string): string {
  return /^#(?!(?:set|map|tup|contains)$)/.test(found) ? '; use #set, #map, #tup or #bigint' : '';
}

/** More helpful error messages, by what was found in place of a value. */
const errorAdvice: ReadonlyMap<string, string> = new Map([
  ['#exact', '#exact is not allowed inside a value that is already compared in full; remove the tag'],
  [
    'null',
    'null is not a TLA+ value; omit it, write [] for an empty sequence, or use the specification\'s placeholder for "no value", such as "None"',
  ],
  ['#decimal', 'a fraction is not a TLA+ value; omit it'],
  ['#unserializable', '#unserializable marks a value that a model checker could not serialize; omit it'],
]);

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

/** A field of a trace line holds no valid value. */
export class InvalidValueError extends InputError {
  readonly problem: string;
  readonly field: string;

  constructor(problem: string, field: string, place: Place, cause?: JsonValueError) {
    super('trace-value', `${field}: ${problem}.`, place, { cause });
    this.problem = problem;
    this.field = field;
  }
}

/** Parses the patterns in one file. */
export interface PatternReader {
  parameters(params: Values | readonly unknown[], place: Place): EventParameters;
  /** Parses an object that maps names to values. */
  observation(values: Values | undefined, field: 'init' | 'state' | 'derived', place: Place): Observation;
}

interface Values {
  readonly [name: string]: unknown;
}

/** Sets and other compound values are slow to read. */
const valueLimits: CacheLimits = { capacity: 2_000_000, minReuse: 1.2 };

/** Looking up a whole field is no faster than reading it. It pays only because the search recognizes the same objects. */
const fieldLimits: CacheLimits = { capacity: 250_000, minReuse: 4 };

const noObservation: Observation = new Map();

/** What Synod's own callers may add to the source of a trace. */
export interface ParameterOptions {
  /** Lets parameters be any JSON, such as `null`. The caller must convert them before they are matched. */
  readonly rawParameters?: boolean | undefined;
  /** Puts off building the patterns of plain values. The events must not reach users, who may expect a `Map`. */
  readonly isLazy?: boolean | undefined;
  /** Lets files that are read at the same time share their caches. */
  readonly patternReader?: PatternReader | undefined;
}

/** Carries JSON that need not be a TLA+ value. */
export function rawPattern(json: Json): Pattern {
  return { type: 'resembles', json };
}

/** Many traces repeat the same values, parameters and observations. Each is then parsed once and shared. */
export function createPatternReader(source: object = {}): PatternReader {
  const { rawParameters = false, isLazy = false, patternReader }: ParameterOptions = source;
  if (patternReader !== undefined) return patternReader;
  const valueCache = new BoundedCache(() => new Map<string, Pattern>(), valueLimits);
  // The fields share their limits, because it is of little use if only one of them repeats.
  const fieldCache = new BoundedCache(
    () => ({ parameters: new Map<string, EventParameters>(), observations: new Map<string, Observation>() }),
    fieldLimits,
  );
  const compound = memoized(readPattern, valueCache, (patterns) => patterns);
  const readLater = (json: Json): Pattern => readScalars(json) ?? compound(json, '', {});
  const member = (json: Json, field: string, step: PropertyKey, place: Place): Pattern => {
    if (rawParameters && field === 'params' && !nestsDeeper(json, maxDepth)) return rawPattern(json);
    return readScalars(json) ?? compound(json, appendToPath(field, step), place);
  };
  const readObservation: Read<Values, Observation> = (values, field, place) => {
    if (isLazy && field !== 'init' && arePlain(values)) return new LazyPatterns(values, readLater);
    const patterns = new Map<string, Pattern>();
    for (const name in values) patterns.set(name, member(values[name] as Json, field, name, place));
    return patterns;
  };
  const readParameters: Read<Values | readonly unknown[], EventParameters> = (params, field, place) => {
    if (rawParameters && (arePlain(params) || !nestsDeeper(params as Json, maxDepth)))
      return new LazyParameters(new LazyPatterns(params, rawPattern)) as EventParameters;
    if (isLazy && arePlain(params))
      return new LazyParameters(new LazyPatterns(params, readLater)) as EventParameters;
    return Array.isArray(params)
      ? { by: 'position', values: params.map((json: Json, index) => member(json, field, index, place)) }
      : { by: 'name', values: readObservation(params as Values, field, place) };
  };
  const parameters = rawParameters
    ? readParameters
    : memoized(readParameters, fieldCache, (tables) => tables.parameters);
  const observation = memoized(readObservation, fieldCache, (tables) => tables.observations);
  return {
    parameters: (params, place) => parameters(params, 'params', place),
    observation: (values, field, place) =>
      values === undefined ? noObservation : observation(values, field, place),
  };
}

type Read<Input, Result> = (json: Input, field: string, place: Place) => Result;

function memoized<Input, Result, Tables extends object>(
  read: Read<Input, Result>,
  cache: BoundedCache<Tables>,
  tableOf: (tables: Tables) => Map<string, Result>,
): Read<Input, Result> {
  return (json, field, place) => {
    const tables = cache.use();
    const text = tables && memoKey(json);
    if (tables === undefined || text === undefined) return read(json, field, place);
    const results = tableOf(tables);
    const cached = results.get(text);
    const result = cached ?? read(json, field, place);
    if (cached === undefined) results.set(text, result);
    cache.record(text.length, cached === undefined ? text.length + entryOverhead : 0);
    return result;
  };
}

function memoKey(json: unknown): string | undefined {
  try {
    return JSON.stringify(json);
  } catch {
    // The value is nested too deeply, and will be rejected.
    return undefined;
  }
}
