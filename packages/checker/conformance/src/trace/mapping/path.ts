import { InputError, type Json, type Place } from '@synod/tla';
import { shown } from '../read/event-object.js';
import { elements, linesOf, members } from '../read/scan-json.js';

/** Where in a line of a log something stands: `$.event.conf[0]`, `$["field.with.dots"].a`. */
export interface FieldPath {
  readonly text: string;
  /** `$`: of the line; `@`: of the element that is looked at. */
  readonly root: '$' | '@';
  /** Names of fields, and indices from 0. */
  readonly steps: readonly (string | number)[];
}

const step = /\.([^.[\]]+)|\[(\d{1,9})\]|\[("(?:[^"\\]|\\.)*")\]|\['([^']*)'\]/y;

/** Reads a path; undefined if the text is none. */
export function parsePath(text: string): FieldPath | undefined {
  const [root] = text;
  if (root !== '$' && root !== '@') return undefined;
  const steps: (string | number)[] = [];
  let at = 1;
  while (at < text.length) {
    step.lastIndex = at;
    const found = step.exec(text);
    if (found === null) return undefined;
    const [whole, name, index, quoted, plain] = found;
    const key = name ?? plain ?? (index === undefined ? unquoted(quoted ?? '') : Number(index));
    if (key === undefined) return undefined;
    steps.push(key);
    at += whole.length;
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

/** Why nothing stands at a path: `there is no $.event.msg ($.event has name, nid, state)`. */
export function whyMissing(json: Json, path: FieldPath): string {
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
  return typeof json === 'object' && json !== null ? `has ${fieldNames(json)}` : `is ${shown(json)}`;
}

/** The names of an object's fields, in a few words. */
export function fieldNames(json: { readonly [name: string]: Json } | readonly Json[]): string {
  const names = Object.keys(json);
  if (names.length === 0) return 'no fields';
  const text = names
    .slice(0, 12)
    .map((name) => name.slice(0, 40))
    .join(', ');
  return names.length > 12 ? `${text}, …` : text;
}

/** Refuses a mapping for what is wrong at a place in it, such as `let.node` or `rule 3: action`. */
export type Refuse = (where: string, message: string) => never;

/** Refuses the mapping with this text. */
export function refuse(text: string, file: string): Refuse {
  return (where, message) => {
    throw new InputError('mapping', oneLine(`${where}: ${message}`), placeIn(text, file, where));
  };
}

/** The line on which a rule or a field of the mapping begins. */
function placeIn(text: string, file: string, where: string): Place {
  const fields = members(text);
  const [, rule] = /^rule (\d+)/.exec(where) ?? [];
  const name = rule === undefined ? /^\w+/.exec(where)?.[0] : 'lines';
  const field = fields.find((candidate) => candidate.name === name)?.at;
  if (field === undefined) return { file };
  const at = rule === undefined ? field : elements(text, field)[Number(rule) - 1];
  const [line] = at === undefined ? [] : linesOf(text, [at]);
  return { file, line };
}

/** A message in one line, whatever is quoted in it. */
export function oneLine(message: string): string {
  return message.replaceAll(/[\p{Cc}\u2028\u2029]+/gu, ' ');
}

/** No regular expression is run on a text of more characters than these: some take for ever on long ones. */
export const longestText = 10_000;

/** A regular expression of a mapping. */
export interface Regex {
  readonly expression: RegExp;
  /** The names of its groups. */
  readonly names: readonly string[];
}

/**
 * Reads a regular expression of JavaScript, with its flag `u`.
 *
 * @returns a message if it is none
 */
export function readRegex(text: string): Regex | string {
  try {
    const expression = new RegExp(text, 'u');
    // With an empty alternative it matches anything, and then tells what groups there are.
    const names = Object.keys(new RegExp(`${text}|`, 'u').exec('')?.groups ?? {});
    return { expression, names };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return error.message.replace(/^Invalid regular expression: /, '');
  }
}
