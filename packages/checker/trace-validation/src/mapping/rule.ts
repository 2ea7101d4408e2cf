import { didYouMean, isArray } from '@synod/state-space/core/internal';
import { InputError, type Json, type Place } from '@synod/tla';
import { longNumberText } from '../read/exact-numbers.js';
import { describeValue } from '../read/field-errors.js';
import { allEqual } from '../read/repeated-keys.js';
import {
  bytesOf,
  decodeBytes,
  isAscii,
  lostCharacter,
  lostCharacterReading,
  withoutColours,
} from './characters.js';
import { Absent, toText } from './convert.js';
import { oneLine } from './errors.js';
import { type FieldPath, parsePath, readPath, wildcardAdvice } from './path.js';
import { type Regex, readRegex } from './regex.js';
import type { Template, TemplateContext } from './template.js';
import { type Reading, readable, Unreadable, UnreadableRecord } from './unreadable.js';

/** A rule in a mapping file: it converts each matching log line to a trace event, or ignores the line. */
export interface Rule {
  /** The name in messages, such as `rule 3 (Vote)`. */
  readonly title: string;
  /** A line matches the rule if it satisfies all of these conditions. */
  readonly conditions: readonly Condition[];
  /** Whether a matching line produces no event. */
  readonly ignore: boolean;
  /** Set if a matching line reports that other lines were lost. */
  readonly gap?: true;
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
  | { readonly type: 'mismatch'; readonly condition: Condition }
  /** No condition is false, but one depends on an unreadable value. */
  | { readonly type: 'unknown'; readonly reason: string };

const noGroups: Groups = new Map();

export function matchRule({ conditions }: Rule, line: Json): Match {
  let groups = noGroups;
  let unknown: Unreadable | undefined;
  for (const condition of conditions) {
    const result = evaluate(condition, readPath(line, condition.path));
    if (result === false) return { type: 'mismatch', condition };
    if (result instanceof Unreadable) unknown ??= result;
    else if (result !== true) groups = new Map([...groups, ...Object.entries(result)]);
  }
  return unknown === undefined ? { type: 'match', groups } : { type: 'unknown', reason: unknown.reason };
}

/** A condition on an unreadable value is decided only if all possible values give the same result. */
function evaluate(condition: Condition, value: Reading): ConditionResult {
  if (!(value instanceof Unreadable)) {
    const result = condition.holds(value);
    return result === 'too long' ? new Unreadable(`the value for ${condition.text} is too long`) : result;
  }
  const { candidates, isPresent } = value.known;
  if (candidates === undefined)
    return isPresent === true && condition.isExistenceTest === true ? evaluate(condition, null) : value;
  const results = candidates.map((candidate) => evaluate(condition, candidate));
  if (results.every((result) => result === false)) return false;
  // Two values that both match may be two records that lost their line break.
  return (condition.isExistenceTest === true && results.every((result) => result === true)) ||
    allEqual(candidates)
    ? (results[0] as ConditionResult)
    : value;
}

/**
 * Finds the first rule that matches a record.
 *
 * @throws UnreadableRecord unless the record is the same event, or is ignored, whatever its unreadable values are
 */
export function firstMatchingRule(
  rules: readonly Rule[],
  record: Json,
): { readonly rule: Rule; readonly groups: Groups } | undefined {
  readable(record);
  let mayBeIgnored: string | undefined;
  for (const rule of rules) {
    const match = matchRule(rule, record);
    if (match.type === 'mismatch') continue;
    const reason = match.type === 'unknown' ? match.reason : mayBeIgnored;
    if (reason !== undefined && (!rule.ignore || rule.gap === true)) throw new UnreadableRecord(reason);
    if (match.type === 'match') return { rule, groups: match.groups };
    mayBeIgnored ??= reason;
  }
  return undefined;
}

/** Explains why a line does not match a rule: `rule 1 (Vote) expects "trace" at $.msg, but found "boot"`. */
export function describeNonMatch({ title }: Rule, { path, text }: Condition, line: Json): string {
  return `${title} expects ${text} at ${path.text}, but found ${describeValue(readPath(line, path)).replace('missing', 'nothing')}`;
}

/**
 * Builds a line's event as trace JSON, without `seq` if that is assigned automatically.
 *
 * @throws InputError, with the line's location, if the line lacks a required value
 * @throws UnreadableRecord if a value that the event needs is unreadable
 */
export function buildEvent(
  { title, fields }: Rule,
  context: TemplateContext,
  { file, place }: { readonly file: string; readonly place: Place },
): { readonly [field: string]: Json } {
  const event: { [field: string]: Json } = {};
  for (const [field, template] of fields) {
    const value = template(context);
    if (!(value instanceof Absent)) event[field] = isPlain(value, 0) ? value : checked(value, 0);
    else if (!value.allowed) {
      const message = `${value.reason}; ${title} of ${file} needs this value for ${field}. Correct the rule, or handle the case with "when", "else" or "optional".`;
      throw new InputError('mapped-line', oneLine(message), place);
    }
  }
  return event;
}

/** Deeper values are rejected when the event is read. */
const maxCheckedDepth = 1000;

/** Whether `checked` has nothing to do, as for almost every event. This avoids a copy. */
function isPlain(json: Json, depth: number): boolean {
  if (typeof json === 'string') return !json.includes('\u001b') && !json.includes(lostCharacter);
  if (typeof json !== 'object' || json === null || depth > maxCheckedDepth) return true;
  if (isArray(json)) return json.every((element) => isPlain(element, depth + 1));
  if (json instanceof Unreadable) return false;
  for (const name in json) if (!isPlain(name, depth) || !isPlain(json[name] as Json, depth + 1)) return false;
  return true;
}

/**
 * Checks the arrays and objects that a template copied from the record without reading their parts, and removes their
 * colours.
 *
 * @throws UnreadableRecord
 */
function checked(json: Json, depth: number): Json {
  if (typeof json === 'string')
    return readable(json.includes(lostCharacter) ? lostCharacterReading : withoutColours(json));
  if (typeof json !== 'object' || json === null || depth > maxCheckedDepth) return json;
  if (isArray(readable(json))) return (json as readonly Json[]).map((element) => checked(element, depth + 1));
  return Object.fromEntries(
    Object.entries(json).map(([name, value]) => [checked(name, depth) as string, checked(value, depth + 1)]),
  );
}

/** A rule's condition on one field of a line. */
export interface Condition {
  readonly path: FieldPath;
  /** A short description, for messages. */
  readonly text: string;
  /** The capture group names, if the condition is a regular expression. */
  readonly names: readonly string[];
  /** Set if the result depends only on whether the field is present. */
  readonly isExistenceTest?: true;
  /** `'too long'` is an older way to say that the value is unreadable, which hand-written conditions may use. */
  holds(value: Json | undefined): ConditionResult | 'too long';
}

/** Whether a condition holds. A matching regular expression returns its named groups, if any, instead of `true`. */
type ConditionResult = boolean | Unreadable | { readonly [group: string]: string | undefined };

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
  const needsNonAscii = values.some((value) => typeof value === 'string' && !isAscii(value));
  const holds = (value: Json | undefined): ConditionResult => {
    if (value === undefined) return false;
    if (values.includes(value)) return true;
    if (typeof value !== 'string') return longNumbers.has(longNumberText(value) ?? '');
    if (needsNonAscii && value.includes(lostCharacter)) return lostCharacterReading;
    return values.includes(withoutNewline(withoutColours(value)));
  };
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
      isExistenceTest: true,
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
    holds: (value) => value !== undefined && matches(regex, value),
  };
}

/** Trailing white space and colours belong to the way in which a message is printed, but an expression may spell them out. */
function matches(regex: Regex, value: Json): ConditionResult {
  const bytes = bytesOf(value);
  // A coloured message from the journal, in a log that no longer looks like one.
  const text = bytes?.includes(27) === true ? decodeBytes(bytes) : toText(value);
  if (text === undefined) return false;
  const plain = withoutColours(text);
  const trimmed = plain.trimEnd();
  const match =
    regex.exec(plain) ??
    (trimmed === plain ? null : regex.exec(trimmed)) ??
    (text === plain ? null : regex.exec(text));
  return match !== null && (match instanceof Unreadable ? match : (match.groups ?? true));
}

function withoutNewline(text: string): string {
  return text.endsWith('\n') ? text.slice(0, text.endsWith('\r\n') ? -2 : -1) : text;
}

function isScalar(json: unknown): boolean {
  return (
    json === null ||
    ['string', 'number', 'boolean'].includes(typeof json) ||
    longNumberText(json) !== undefined
  );
}
