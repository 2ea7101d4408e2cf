import { isArray } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { describeValue } from '../read/field-errors.js';
import { fromBase64, isAscii, lostCharacter, lostCharacterReading, withoutColours } from './characters.js';
import type { Fields } from './envelope.js';
import { decodeAdvice } from './format-advice.js';
import { bareKeysOf } from './logfmt.js';
import { oneOf, type Reading, readable, repeatedReason, stored, Unreadable } from './unreadable.js';

/** A path to a value in a log line: `$.event.conf[0]`, `$["field.with.dots"].a`. */
export interface FieldPath {
  readonly text: string;
  /** `$` is the whole log line, and `@` is the current element of the array that a mapping's `each` iterates over. */
  readonly root: '$' | '@';
  readonly steps: readonly PathStep[];
}

/** A field name, a zero-based index, or a filter that selects the first element whose `field` equals a given string. */
type PathStep = string | number | { readonly field: string; readonly equals: string };

/** A JSONPath filter: `[?@.key=='user']`, optionally with parentheses. */
const filterPattern = /\[\?\(?@\.([\w-]+) *== *(?:'([^']*)'|"([^"\\]*)")\)?\]/y;

const stepPattern = /\.([^.[\]]+)|\[(\d{1,9})\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\]/y;

/** Parses a path. Returns undefined if it is invalid. */
export function parsePath(text: string): FieldPath | undefined {
  const [root] = text;
  if (root !== '$' && root !== '@') return undefined;
  const steps: PathStep[] = [];
  let offset = 1;
  while (offset < text.length) {
    filterPattern.lastIndex = offset;
    const [filter, field = '', single, double = ''] = filterPattern.exec(text) ?? [];
    if (filter !== undefined) {
      steps.push({ field, equals: single ?? double });
      offset += filter.length;
      continue;
    }
    stepPattern.lastIndex = offset;
    const match = stepPattern.exec(text);
    if (match === null) return undefined;
    const [matched, name, index, quoted, plain] = match;
    const key = name ?? plain ?? (index === undefined ? unquoted(quoted ?? '') : Number(index));
    if (key === undefined) return undefined;
    steps.push(key);
    offset += matched.length;
  }
  return { text, root, steps };
}

function unquoted(text: string): string | undefined {
  try {
    return JSON.parse(text) as string;
  } catch {
    return undefined;
  }
}

/** Reads a path as the log has it, with any colours. Every access to a record goes through this function. */
export function readPath(json: Json, path: FieldPath): Reading {
  let value: Reading = json;
  for (const key of path.steps) {
    value = stepInto(value, key);
    if (value === undefined) return undefined;
  }
  return value;
}

/**
 * The value at a path, or undefined.
 *
 * @param verbatim whether to keep colours, and to read a repeated journal field as the array that the log has
 * @throws UnreadableRecord
 */
export function valueAt(json: Json, path: FieldPath, verbatim = false): Json | undefined {
  const reading = readPath(json, path);
  if (verbatim && reading instanceof Unreadable && reading.known.isList === true)
    return reading.known.candidates?.map(stored);
  const value = readable(reading instanceof Unreadable ? reading.map((candidate) => candidate) : reading);
  if (typeof value === 'string') return verbatim ? value : withoutColours(value);
  return typeof value === 'object' && value !== null ? readable(missingFieldsOf(value) ?? value) : value;
}

/** Returns a copy of `json` in which the value at a path is updated, or each of its possible values. */
export function updateAt(json: Json, steps: readonly PathStep[], update: (value: Json) => Json): Json {
  const [key, ...rest] = steps;
  if (json instanceof Unreadable && json.known.candidates !== undefined)
    return stored(
      json.map((value) => (value === undefined ? value : updateAt(stored(value), steps, update))),
    );
  if (json instanceof Unreadable) return json;
  if (key === undefined) return update(json);
  const old = stepInto(json, key);
  if (old === undefined) return json;
  if (isArray(json)) {
    const selected = typeof key === 'object' ? select(json, key) : [];
    return json.map((element, i) =>
      i === key || selected.includes(element) ? updateAt(element, rest, update) : element,
    );
  }
  // Copying the descriptors preserves non-enumerable fields.
  const field = { [key as string]: { value: updateAt(stored(old), rest, update), enumerable: true } };
  return Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(json as object), ...field });
}

/** Adds a field that paths can select, but that is not part of the record's own data. */
export function withField(json: Json, name: string, value: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  return Object.defineProperty(json, name, { value, enumerable: false, configurable: true });
}

/** Whether a path selects a logfmt key that has no value. */
export function isBareKey(json: Json, path: FieldPath): boolean {
  const parent = readPath(json, { ...path, steps: path.steps.slice(0, -1) });
  return bareKeysOf(parent).some((key) => key === path.steps.at(-1));
}

const missingFields = Symbol('missing fields');

/** Marks an object or array as incomplete: a field that it lacks is then unreadable rather than absent. */
export function withMissingFields(json: Json & object, reading: Unreadable): Json {
  return Object.defineProperty(json, missingFields, { value: reading, configurable: true });
}

function missingFieldsOf(json: object): Unreadable | undefined {
  return (json as { readonly [missingFields]?: Unreadable })[missingFields];
}

/** OpenTelemetry drops the attributes beyond a limit, and records only their number. */
export function droppedAttributes({ droppedAttributesCount: count }: Fields): Unreadable | undefined {
  return (typeof count === 'number' || typeof count === 'string') && Number(count) > 0
    ? new Unreadable(
        `an attribute that a rule needs may have been dropped (droppedAttributesCount is ${count})`,
      )
    : undefined;
}

export function stepInto(json: Reading, key: PathStep): Reading {
  if (typeof json !== 'object' || json === null) return undefined;
  if (json instanceof Unreadable) {
    const { isList, candidates } = json.known;
    return isList === true && typeof key === 'number'
      ? candidates?.[key]
      : json.map((value) => stepInto(value, key));
  }
  if (typeof key === 'object') return isArray(json) ? applyFilter(json, key) : undefined;
  if (isArray(json)) return typeof key === 'number' ? json[key] : undefined;
  const name = String(key);
  const value = Object.hasOwn(json, name) ? json[name] : undefined;
  const dropped = name === 'attributes' ? droppedAttributes(json) : undefined;
  if (dropped !== undefined) {
    const list = value ?? [];
    if (isArray(list)) return withMissingFields(list, dropped);
  }
  return value === undefined ? absentField(json, name) : value;
}

function absentField(json: Fields, name: string): Reading {
  // An OTLP value may hold its text as bytes.
  const bytes = name === 'stringValue' ? json['bytesValue'] : undefined;
  if (typeof bytes === 'string') return fromBase64(bytes);
  const mayBeGarbled = !isAscii(name) && Object.keys(json).some((other) => other.includes(lostCharacter));
  return mayBeGarbled ? lostCharacterReading : missingFieldsOf(json);
}

type Filter = Exclude<PathStep, string | number>;

function applyFilter(array: readonly Json[], step: Filter): Reading {
  const selected = select(array, step);
  if (selected.length === 0) return missingFieldsOf(array);
  if (selected.length === 1 && stepInto(selected[0], step.field) === step.equals) return selected[0];
  const unclear = selected
    .map((element) => stepInto(element, step.field))
    .find((field) => field instanceof Unreadable);
  return unclear === undefined
    ? oneOf(selected, repeatedReason(step.equals))
    : new Unreadable(unclear.reason);
}

/** The first element that a filter may select. In a list of keys and values, a second one is a repeated key. */
function select(array: readonly Json[], { field, equals }: Filter): readonly Json[] {
  const mayEqual = (value: Reading): boolean =>
    value instanceof Unreadable ? (value.known.candidates?.some(mayEqual) ?? true) : value === equals;
  const selected = array.filter((element) => mayEqual(stepInto(element, field)));
  const isKeyValueList =
    field === 'key' && selected.every((element) => stepInto(element, 'value') !== undefined);
  return isKeyValueList ? selected : selected.slice(0, 1);
}

/** Explains why a path selects nothing: `$.event.msg is missing ($.event has name, nid, state)`. */
export function describeMissing(json: Json, path: FieldPath): string {
  const { text, value, next } = longestPrefix(json, path);
  if (next === undefined) return `${path.text} is missing`;
  const reason =
    typeof next === 'object' && isArray(value)
      ? `${text} has no element whose ${next.field} is ${describeValue(next.equals)}`
      : `${text} ${describeContents(value)}`;
  return `${path.text} is missing (${undecodedAdvice(json, path) ?? reason})`;
}

/** If a path leads into a string that contains JSON or logfmt, returns advice on how to decode the string. */
export function undecodedAdvice(json: Json, path: FieldPath): string | undefined {
  const { text, value, next } = longestPrefix(json, path);
  return next !== undefined && typeof value === 'string' ? decodeAdvice(text, value) : undefined;
}

/** The longest prefix of a path that selects a value, and the step that fails after it. */
function longestPrefix(json: Json, path: FieldPath): { text: string; value: Json; next?: PathStep } {
  let value: Json = json;
  let text: string = path.root;
  for (const next of path.steps) {
    const inner = stepInto(value, next);
    if (inner === undefined || inner instanceof Unreadable) return { text, value, next };
    value = inner;
    text += stepText(next);
  }
  return { text, value };
}

function stepText(step: PathStep): string {
  if (typeof step === 'object') return `[?@.${step.field}=='${step.equals}']`;
  if (typeof step === 'number') return `[${step}]`;
  return /^#?\w+$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`;
}

/** Advice for an invalid path that has a wildcard; otherwise empty. */
export function wildcardAdvice(text: string): string {
  return text.includes('[*]') ? ' To create one event per element, put the path with [*] in "split".' : '';
}

/** Only the shape of a value, because the mapping does not read it. */
export function describeContents(json: Json): string {
  if (Array.isArray(json)) return `is an array of length ${json.length}`;
  if (json === null) return 'is null';
  return typeof json === 'object' ? `has ${fieldNames(json)}` : `is a ${typeof json}`;
}

/** An abbreviated list of an object's field names. */
function fieldNames(json: { readonly [name: string]: Json } | readonly Json[]): string {
  // In logfmt, a word of prose is a key without a value.
  const names = Object.keys(json).filter((name) => !bareKeysOf(json).includes(name));
  if (names.length === 0) return 'no fields';
  const text = names
    .slice(0, 12)
    .map((name) => name.slice(0, 40))
    .join(', ');
  return names.length > 12 ? `${text}, …` : text;
}
