import { InputError, type Json, type Place } from '@synod/tla';
import { describeValue } from '../read/event-object.js';
import { elements, linesOf, members } from '../read/scan-json.js';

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

/** Explains why a path selects nothing: `there is no $.event.msg ($.event has name, nid, state)`. */
export function describeMissing(json: Json, path: FieldPath): string {
  let found: Json = json;
  let text: string = path.root;
  for (const key of path.steps) {
    const next = stepInto(found, key);
    if (next === undefined) return `there is no ${path.text} (${text} ${description(found)})`;
    found = next;
    text += typeof key === 'number' ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  }
  return `there is no ${path.text}`;
}

function description(json: Json): string {
  if (Array.isArray(json)) return `is an array of ${json.length}`;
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

/** Throws an error for a part of a mapping, such as `let.node` or `rule 3: action`. */
export type Fail = (where: string, message: string) => never;

/** Creates the error reporter for the mapping file with this text. */
export function createFail(text: string, file: string): Fail {
  return (where, message) => {
    throw new InputError('mapping', oneLine(`${where}: ${message}`), locate(text, file, where));
  };
}

/** Finds the line on which a rule or top-level field starts. */
function locate(text: string, file: string, where: string): Place {
  const fields = members(text);
  const [, rule] = /^rule (\d+)/.exec(where) ?? [];
  const name = rule === undefined ? /^\w+/.exec(where)?.[0] : 'lines';
  const field = fields.find((candidate) => candidate.name === name)?.offset;
  if (field === undefined) return { file };
  const offset = rule === undefined ? field : elements(text, field)[Number(rule) - 1];
  const [line] = offset === undefined ? [] : linesOf(text, [offset]);
  return { file, line };
}

/** Replaces control characters, so that a message stays on one line whatever it quotes. */
export function oneLine(message: string): string {
  return message.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}

/** Regular expressions are not run on longer strings, because some take extremely long on them. */
export const maxRegexInputLength = 10_000;

/** A regular expression in a mapping. */
export interface Regex {
  readonly expression: RegExp;
  /** The names of its groups. */
  readonly names: readonly string[];
}

/**
 * Compiles a JavaScript regular expression with the `u` flag.
 *
 * @returns an error message if it is invalid
 */
export function readRegex(text: string): Regex | string {
  try {
    const expression = new RegExp(text, 'u');
    // With an empty alternative the expression always matches, which reveals its group names.
    const names = Object.keys(new RegExp(`${text}|`, 'u').exec('')?.groups ?? {});
    return { expression, names };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return error.message.replace(/^Invalid regular expression: /, '');
  }
}
