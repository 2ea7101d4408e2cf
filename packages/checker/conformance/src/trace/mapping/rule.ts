import { InputError, type Json, type Place } from '@synod/tla';
import { didYouMean } from '../../nearest.js';
import { shown } from '../read/event-object.js';
import { longText } from '../read/scan-json.js';
import { Absent, toText } from './convert-value.js';
import { type FieldPath, longestText, oneLine, parsePath, readRegex, valueAt } from './path.js';
import type { Filling, Template } from './template.js';

/** A rule of a mapping. */
export interface Rule {
  /** `rule 3 (Vote)`. */
  readonly title: string;
  /** All of them must hold. */
  readonly conditions: readonly Condition[];
  readonly ignore: boolean;
  /** The fields of the event that a line stands for. */
  readonly fields: ReadonlyMap<string, Template>;
  /** Whether `seq` is counted. */
  readonly counted: boolean;
}

/** The groups of a rule's regular expressions; undefined where one has found nothing. */
export type Groups = ReadonlyMap<string, string | undefined>;

/** The result of comparing a line with a rule. */
export type Match =
  | { readonly type: 'fits'; readonly groups: Groups }
  | { readonly type: 'not'; readonly condition: Condition; readonly tooLong: boolean };

const noGroups: Groups = new Map();

/** Holds a line against a rule. */
export function matchRule({ conditions }: Rule, line: Json): Match {
  let groups = noGroups;
  for (const condition of conditions) {
    const held = condition.holds(valueAt(line, condition.path));
    if (held === false || held === 'too long') return { type: 'not', condition, tooLong: held !== false };
    if (held !== true) groups = new Map([...groups, ...Object.entries(held)]);
  }
  return { type: 'fits', groups };
}

/** Why a line does not fit a rule: `rule 1 (Vote) asks for "trace" at $.msg, where it has "boot"`. */
export function whyNot({ title }: Rule, { path, text }: Condition, line: Json): string {
  return `${title} asks for ${text} at ${path.text}, where it has ${shown(valueAt(line, path)).replace('missing', 'nothing')}`;
}

/**
 * The event that a line is, as JSON of the trace format, without `seq` where that is counted.
 *
 * @throws InputError with the line's place, for what the line lacks
 */
export function eventOf(
  { title, fields }: Rule,
  filling: Filling,
  { file, place }: { readonly file: string; readonly place: Place },
): { readonly [field: string]: Json } {
  const event: [string, Json][] = [];
  for (const [field, template] of fields) {
    const value = template(filling);
    if (!(value instanceof Absent)) event.push([field, value]);
    else if (!value.allowed) {
      const message = `${value.reason}, which ${title} of ${file} takes for ${field}: correct the rule, or say there what to do without it ("when", "else", "optional").`;
      throw new InputError('mapped-line', oneLine(message), place);
    }
  }
  return Object.fromEntries(event);
}

/** The condition of a rule on one field of a line. */
export interface Condition {
  readonly path: FieldPath;
  /** The condition in a few words, for messages. */
  readonly text: string;
  /** The names of the groups of its regular expression. */
  readonly names: readonly string[];
  holds(value: Json | undefined): Held;
}

/** Whether a condition holds, and what its groups have found. */
export type Held = boolean | 'too long' | { readonly [group: string]: string | undefined };

/**
 * Reads what a rule asks of a field: a constant, one of several, `{"match": "…"}` or `{"exists": true}`.
 *
 * @throws what `fail` throws
 */
export function readCondition(field: string, json: unknown, fail: (message: string) => never): Condition {
  const path = parsePath(field);
  if (path?.root !== '$') {
    const hint = /^[\w.[\]]+$/.test(field) ? `: write "$.${field}"` : ' like $.a.b[0] or $["a.b"]';
    return fail(`the name of a condition must be a path${hint}.`);
  }
  if (Array.isArray(json)) {
    const values = json as readonly unknown[];
    const odd = values.find((value) => !isScalar(value));
    if (odd !== undefined || values.length === 0)
      return fail('an array here lists the values of which one is asked.');
    return constant(path, values, `one of ${values.map(shown).join(', ')}`);
  }
  if (isScalar(json)) return constant(path, [json], shown(json));
  return special(path, json as { readonly [name: string]: unknown }, fail);
}

function constant(path: FieldPath, values: readonly unknown[], text: string): Condition {
  const longer = new Set(values.map(longText));
  const holds = (value: Json | undefined): boolean =>
    value !== undefined && (values.includes(value) || longer.has(longText(value) ?? ''));
  return { path, text, names: [], holds };
}

function special(
  path: FieldPath,
  json: { readonly [name: string]: unknown },
  fail: (message: string) => never,
): Condition {
  const [key = '', ...others] = Object.keys(json);
  if (others.length > 0 || !['match', 'exists'].includes(key)) {
    const advice = didYouMean(key, ['match', 'exists']);
    return fail(
      `what is asked must be a constant, an array of them, {"match": …} or {"exists": …}${advice}.`,
    );
  }
  const asked = json[key];
  if (key === 'exists') {
    if (typeof asked !== 'boolean') return fail(`"exists" must be true or false, and is ${shown(asked)}.`);
    return {
      path,
      text: asked ? 'anything' : 'nothing',
      names: [],
      holds: (value) => (value !== undefined) === asked,
    };
  }
  if (typeof asked !== 'string') return fail(`"match" must be a regular expression, and is ${shown(asked)}.`);
  const regex = readRegex(asked);
  if (typeof regex === 'string') return fail(`this regular expression does not read: ${regex}.`);
  return {
    path,
    text: `a match of ${asked}`,
    names: regex.names,
    holds(value) {
      const text = value === undefined ? undefined : toText(value);
      if (text === undefined) return false;
      if (text.length > longestText) return 'too long';
      const found = regex.expression.exec(text);
      return found === null ? false : (found.groups ?? true);
    },
  };
}

function isScalar(json: unknown): boolean {
  return (
    json === null || ['string', 'number', 'boolean'].includes(typeof json) || longText(json) !== undefined
  );
}
