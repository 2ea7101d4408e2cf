import type { Json } from '@synod/tla';
import { describeValue } from '../read/field-errors.js';

/** A path to a value in a log line: `$.event.conf[0]`, `$["field.with.dots"].a`. */
export interface FieldPath {
  readonly text: string;
  /** `$` is the line, and `@` is the current element of an `each`. */
  readonly root: '$' | '@';
  /** Field names and zero-based indices. */
  readonly steps: readonly (string | number)[];
}

const stepPattern = /\.([^.[\]]+)|\[(\d{1,9})\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\]/y;

/** Parses a path. Returns undefined if it is invalid. */
export function parsePath(text: string): FieldPath | undefined {
  const [root] = text;
  if (root !== '$' && root !== '@') return undefined;
  const steps: (string | number)[] = [];
  let offset = 1;
  while (offset < text.length) {
    stepPattern.lastIndex = offset;
    const found = stepPattern.exec(text);
    if (found === null) return undefined;
    const [matched, name, index, quoted, plain] = found;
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
  let found: Json | undefined = json;
  for (const key of path.steps) {
    found = stepInto(found, key);
    if (found === undefined) return undefined;
  }
  return found;
}

function stepInto(json: Json, key: string | number): Json | undefined {
  if (typeof json !== 'object' || json === null) return undefined;
  if (Array.isArray(json)) return typeof key === 'number' ? (json[key] as Json | undefined) : undefined;
  const name = String(key);
  return Object.hasOwn(json, name) ? (json as { readonly [name: string]: Json })[name] : undefined;
}

/** Explains why a path selects nothing: `$.event.msg is missing ($.event has name, nid, state)`. */
export function describeMissing(json: Json, path: FieldPath): string {
  let found: Json = json;
  let text: string = path.root;
  for (const key of path.steps) {
    const next = stepInto(found, key);
    if (next === undefined) return `${path.text} is missing (${text} ${description(found)})`;
    found = next;
    text += typeof key === 'number' ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  }
  return `${path.text} is missing`;
}

function description(json: Json): string {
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
