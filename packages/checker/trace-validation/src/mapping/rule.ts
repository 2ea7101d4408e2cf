import { didYouMean } from '@synod/state-space/core/internal';
import { InputError, type Json, type Place } from '@synod/tla';
import { longNumberText } from '../read/exact-numbers.js';
import { describeValue } from '../read/field-errors.js';
import { Absent, toText } from './convert.js';
import { oneLine } from './errors.js';
import { type FieldPath, parsePath, valueAt, wildcardAdvice } from './path.js';
import { maxRegexInputLength, readRegex } from './regex.js';
import type { Template, TemplateContext } from './template.js';

/** A rule in a mapping file: it converts each matching log line to a trace event, or ignores the line. */
export interface Rule {
  /** The name in messages, such as `rule 3 (Vote)`. */
  readonly title: string;
  /** A line matches the rule if it satisfies all of these conditions. */
  readonly conditions: readonly Condition[];
  readonly ignore: boolean;
  /** The templates for the fields of the resulting event. */
  readonly fields: ReadonlyMap<string, Template>;
  /** Whether the event's sequence number is assigned automatically (`"seq": "count"`). */
  readonly counted: boolean;
  /** With `partitionBy`, computes the key of the event's instance. */
  readonly key?: ((context: TemplateContext) => string | Absent) | undefined;
  /** Whether the event is the last of its instance. */
  readonly final?: boolean | undefined;
  /** Whether `process` and `clock` both come from `every`, and so apply to ignored lines too. */
  readonly inheritsClock?: boolean;
}

/** The named capture groups of a rule's regular expressions. An unmatched group is undefined. */
export type Groups = ReadonlyMap<string, string | undefined>;

/** The result of matching a line against a rule. */
export type Match =
  | { readonly type: 'match'; readonly groups: Groups }
  | { readonly type: 'mismatch'; readonly condition: Condition; readonly tooLong: boolean };

const noGroups: Groups = new Map();

export function matchRule({ conditions }: Rule, line: Json): Match {
  let groups = noGroups;
  for (const condition of conditions) {
    const result = condition.holds(valueAt(line, condition.path));
    if (result === false || result === 'too long')
      return { type: 'mismatch', condition, tooLong: result !== false };
    if (result !== true) groups = new Map([...groups, ...Object.entries(result)]);
  }
  return { type: 'match', groups };
}

/** Explains why a line does not match a rule: `rule 1 (Vote) expects "trace" at $.msg, but found "boot"`. */
export function describeNonMatch({ title }: Rule, { path, text }: Condition, line: Json): string {
  return `${title} expects ${text} at ${path.text}, but found ${describeValue(valueAt(line, path)).replace('missing', 'nothing')}`;
}

/**
 * Builds a line's event as trace JSON, without `seq` if that is assigned automatically.
 *
 * @throws InputError, with the line's location, if the line lacks a required value
 */
export function buildEvent(
  { title, fields }: Rule,
  context: TemplateContext,
  { file, place }: { readonly file: string; readonly place: Place },
): { readonly [field: string]: Json } {
  const event: [string, Json][] = [];
  for (const [field, template] of fields) {
    const value = template(context);
    if (!(value instanceof Absent)) event.push([field, value]);
    else if (!value.allowed) {
      const message = `${value.reason}; ${title} of ${file} needs this value for ${field}. Correct the rule, or handle the case with "when", "else" or "optional".`;
      throw new InputError('mapped-line', oneLine(message), place);
    }
  }
  return Object.fromEntries(event);
}

/** A rule's condition on one field of a line. */
export interface Condition {
  readonly path: FieldPath;
  /** A short description, for messages. */
  readonly text: string;
  /** The capture group names, if the condition is a regular expression. */
  readonly names: readonly string[];
  holds(value: Json | undefined): ConditionResult;
}

/** Whether a condition holds. A matching regular expression returns its named groups, if any, instead of `true`. */
export type ConditionResult = boolean | 'too long' | { readonly [group: string]: string | undefined };

/**
 * Compiles a condition: a constant, a list of constants, `{"match": "…"}` or `{"exists": true}`.
 *
 * @throws whatever `fail` throws
 */
export function readCondition(field: string, json: unknown, fail: (message: string) => never): Condition {
  const path = parsePath(field);
  if (path?.root !== '$') {
    const hint = /^[\w.[\]]+$/.test(field) ? `: write "$.${field}"` : ' like $.a.b[0] or $["a.b"]';
    return fail(`the key of a condition must be a path${hint}.${wildcardAdvice(field)}`);
  }
  if (Array.isArray(json)) {
    const values = json as readonly unknown[];
    const nonScalar = values.find((value) => !isScalar(value));
    if (nonScalar !== undefined || values.length === 0)
      return fail('an array of alternatives must be non-empty and contain only scalars.');
    return constantCondition(path, values, `one of ${values.map(describeValue).join(', ')}`);
  }
  if (isScalar(json)) return constantCondition(path, [json], describeValue(json));
  return operatorCondition(path, json as { readonly [name: string]: unknown }, fail);
}

function constantCondition(path: FieldPath, values: readonly unknown[], text: string): Condition {
  const longNumbers = new Set(values.map(longNumberText));
  const holds = (value: Json | undefined): boolean =>
    value !== undefined && (values.includes(value) || longNumbers.has(longNumberText(value) ?? ''));
  return { path, text, names: [], holds };
}

function operatorCondition(
  path: FieldPath,
  json: { readonly [name: string]: unknown },
  fail: (message: string) => never,
): Condition {
  const [key = '', ...extra] = Object.keys(json);
  if (extra.length > 0 || !['match', 'exists'].includes(key)) {
    const advice = didYouMean(key, ['match', 'exists']);
    return fail(
      `a condition must be a constant, an array of constants, {"match": …} or {"exists": …}${advice}.`,
    );
  }
  const operand = json[key];
  if (key === 'exists') {
    if (typeof operand !== 'boolean')
      return fail(`"exists" must be true or false, but is ${describeValue(operand)}.`);
    return {
      path,
      text: operand ? 'any value' : 'no value',
      names: [],
      holds: (value) => (value !== undefined) === operand,
    };
  }
  if (typeof operand !== 'string')
    return fail(`"match" must be a regular expression, but is ${describeValue(operand)}.`);
  const regex = readRegex(operand);
  if (typeof regex === 'string') return fail(`invalid regular expression: ${regex}.`);
  return {
    path,
    text: `a match for ${operand}`,
    names: regex.names,
    holds(value) {
      const text = value === undefined ? undefined : toText(value);
      if (text === undefined) return false;
      if (text.length > maxRegexInputLength) return 'too long';
      const match = regex.expression.exec(text);
      return match === null ? false : (match.groups ?? true);
    },
  };
}

function isScalar(json: unknown): boolean {
  return (
    json === null ||
    ['string', 'number', 'boolean'].includes(typeof json) ||
    longNumberText(json) !== undefined
  );
}
