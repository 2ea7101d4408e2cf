import { isArray } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { describeValue } from '../read/field-errors.js';
import { decodeAdvice } from './format-advice.js';

/** A path to a value in a log line: `$.event.conf[0]`, `$["field.with.dots"].a`. */
export interface FieldPath {
  readonly text: string;
  /** `$` is the whole log line, and `@` is the current element of the array that a mapping's `each` iterates over. */
  readonly root: '$' | '@';
  readonly steps: readonly PathStep[];
}

/** A field name, a zero-based index, or a filter that selects the first element whose `field` equals a given string. */
export type PathStep = string | number | { readonly field: string; readonly equals: string };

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

/** The value at a path, or undefined. */
export function valueAt(json: Json, path: FieldPath): Json | undefined {
  let value: Json | undefined = json;
  for (const key of path.steps) {
    value = stepInto(value, key);
    if (value === undefined) return undefined;
  }
  return value;
}

/** Returns a copy of `json` with the value at an existing path replaced. */
export function replaceAt(json: Json, [key, ...rest]: readonly PathStep[], value: Json): Json {
  if (key === undefined) return value;
  const old = stepInto(json, key) as Json;
  const inner = replaceAt(old, rest, value);
  if (isArray(json)) return json.with(typeof key === 'number' ? key : json.indexOf(old), inner);
  // Copying the descriptors preserves non-enumerable fields.
  const field = { [key as string]: { value: inner, enumerable: true } };
  return Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(json as object), ...field });
}

function stepInto(json: Json, key: PathStep): Json | undefined {
  if (typeof json !== 'object' || json === null) return undefined;
  if (typeof key === 'object')
    return isArray(json) ? json.find((element) => stepInto(element, key.field) === key.equals) : undefined;
  if (Array.isArray(json)) return typeof key === 'number' ? (json[key] as Json | undefined) : undefined;
  const name = String(key);
  return Object.hasOwn(json, name) ? (json as { readonly [name: string]: Json })[name] : undefined;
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
    if (inner === undefined) return { text, value, next };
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

function describeContents(json: Json): string {
  if (Array.isArray(json)) return `is an array of length ${json.length}`;
  return typeof json === 'object' && json !== null ? `has ${fieldNames(json)}` : `is ${describeValue(json)}`;
}

/** An abbreviated list of an object's field names. */
export function fieldNames(json: { readonly [name: string]: Json } | readonly Json[]): string {
  const names = Object.keys(json);
  if (names.length === 0) return 'no fields';
  const text = names
    .slice(0, 12)
    .map((name) => name.slice(0, 40))
    .join(', ');
  return names.length > 12 ? `${text}, …` : text;
}
