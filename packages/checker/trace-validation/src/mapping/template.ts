import { didYouMean } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { longNumberText } from '../read/exact-numbers.js';
import { appendToPath, describeValue } from '../read/field-errors.js';
import { lostCharacter, lostCharacterReading } from './characters.js';
import {
  Absent,
  conversions,
  convert,
  notAStringReason,
  readConstant,
  toFunctionJson,
  toText,
} from './convert.js';
import { type Fail } from './errors.js';
import { describeMissing, isBareKey, parsePath, valueAt, wildcardAdvice } from './path.js';
import { readRegex } from './regex.js';
import type { TimeZone } from './timestamp.js';
import { readable } from './unreadable.js';

/** The values that a template can refer to. */
export interface TemplateContext {
  /** The parsed log line that is being mapped to a trace event. */
  readonly line: Json;
  /** The current element of an `each`. */
  readonly element: Json;
  /** The value of `$<name>`: a capture group of the matching rule, or a `let` binding. */
  name(name: string): Json | Absent;
  /** Collects the optional paths that had a value. */
  readonly usedPaths?: Set<string> | undefined;
  /** Whether a logfmt key without a value is absent, rather than true. */
  readonly omitsBareKeys?: boolean;
}

/** Computes a value from a log line. An `Absent` result is an error, unless it is optional (`allowed`). */
export type Template = (context: TemplateContext) => Json | Absent;

/** The names that a template may refer to, and the function that reports its errors. */
export interface Scope {
  readonly names: ReadonlySet<string>;
  readonly tables: ReadonlyMap<string, ValueTable>;
  /** Whether the template is inside an `each`, so that `@` is defined. */
  readonly inEach: boolean;
  /** The default time zone, for timestamps without one. */
  readonly timeZone?: TimeZone | undefined;
  /** Collects the paths that have `optional` or `else`, so that those which never have a value can be reported. */
  readonly optionalPaths?: Set<string> | undefined;
  /** Whether paths are read as the log has them; see `valueAt`. */
  readonly verbatim?: boolean | undefined;
  /** Whether `null` is a value, as in the Paxos kit, where it is the report of no vote. */
  readonly allowsNull?: boolean;
  readonly fail: Fail;
}

/** Replacement values, keyed by the original value as a string. */
export type ValueTable = ReadonlyMap<string, Json>;

const tags = ['#from', '#constant', '#set', '#contains', '#tup', '#map', '#bigint'] as const;

/**
 * Compiles a template: trace JSON in which a path (`$.a.b`) or a name (`$<node>`) is replaced by its value in the log
 * line, and `{"#from": …}` is replaced by a transformed value.
 *
 * @param mappingPath the template's path in the mapping file, for error messages
 * @throws the error of `scope.fail`
 */
export function compileTemplate(json: unknown, mappingPath: string, scope: Scope): Template {
  if (typeof json === 'string') return compileText(json, mappingPath, scope);
  if (typeof json === 'number' || typeof json === 'boolean') return () => json;
  if (json === null && scope.allowsNull === true) return () => null;
  if (Array.isArray(json)) {
    return arrayOf(json.map((element, index) => compileTemplate(element, `${mappingPath}[${index}]`, scope)));
  }
  if (typeof json !== 'object' || json === null) {
    return scope.fail(mappingPath, 'null is not a TLA+ value; omit the field.');
  }
  const object = json as { readonly [name: string]: unknown };
  const tag = Object.keys(object).find((name) => name.startsWith('#'));
  return tag === undefined
    ? compileObject(object, mappingPath, scope)
    : compileTagged(object, tag, mappingPath, scope);
}

function compileTagged(
  object: { readonly [name: string]: unknown },
  tag: string,
  mappingPath: string,
  scope: Scope,
): Template {
  const content = object[tag];
  if (tag === '#from') return compileFrom(object, mappingPath, scope);
  const known = tags.find((candidate) => candidate === tag);
  if (known === undefined)
    return scope.fail(mappingPath, `unknown tag ${tag}; expected one of ${tags.join(', ')}.`);
  if (Object.keys(object).length > 1)
    return scope.fail(mappingPath, `an object with ${tag} must have no other fields.`);
  if (tag === '#constant' || tag === '#bigint') {
    const constant = readConstant(tag === '#constant' ? content : object, mappingPath, scope.fail);
    return () => constant;
  }
  if (!Array.isArray(content)) return scope.fail(mappingPath, `${tag} must be an array.`);
  const inner = content.map((element, index) =>
    compileTemplate(element, `${mappingPath}.${tag}[${index}]`, scope),
  );
  if (tag === '#tup') return arrayOf(inner);
  return (context) => {
    const elements = dropOptionalAbsent(inner.map((template) => template(context)));
    return elements instanceof Absent ? elements : { [tag]: elements };
  };
}

/** Builds a sequence template. The result is absent if any element is absent. */
function arrayOf(elements: readonly Template[]): Template {
  return (context) => {
    const values: Json[] = [];
    for (const element of elements) {
      const value = element(context);
      if (value instanceof Absent) return value;
      values.push(value);
    }
    return values;
  };
}

/** Drops absent optional values. If a required value is absent, returns that `Absent` instead. */
function dropOptionalAbsent(values: readonly (Json | Absent)[]): readonly Json[] | Absent {
  const result: Json[] = [];
  for (const value of values) {
    if (!(value instanceof Absent)) result.push(value);
    else if (!value.allowed) return value;
  }
  return result;
}

/**
 * Sentinel for an object whose fields were all optional and absent. Unlike a logged `{}`, it is omitted from the
 * enclosing object.
 */
const allOmitted: Json = {};

/** Compiles an object. If its field names come from the line, the result is a TLA+ function. */
function compileObject(
  object: { readonly [name: string]: unknown },
  mappingPath: string,
  scope: Scope,
): Template {
  const fields = Object.entries(object).map(
    ([name, value]) =>
      [
        compileText(name, mappingPath, scope),
        compileTemplate(value, `${mappingPath}.${name}`, scope),
      ] as const,
  );
  return (context) => {
    const pairs: (readonly [Json, Json])[] = [];
    for (const [name, field] of fields) {
      const argument = name(context);
      const value = argument instanceof Absent ? argument : field(context);
      if (value === allOmitted) continue;
      if (!(value instanceof Absent) && !(argument instanceof Absent)) pairs.push([argument, value]);
      else if (value instanceof Absent && !value.allowed) return value;
    }
    if (pairs.length > 0) return toFunctionJson(pairs);
    return fields.length === 0 ? {} : allOmitted;
  };
}

/** The syntax of paths and names. Any other string is literal text, possibly with names interpolated. */
const lineReference = /^\$(?:$|[.[])/;
const elementReference = /^@(?:$|[.[])/;
const nameReference = /\$<(\w*)>/;

function compileText(text: string, mappingPath: string, scope: Scope): Template {
  if (lineReference.test(text) || (scope.inEach && elementReference.test(text)))
    return compilePath(text, mappingPath, scope);
  const parts = text.split(nameReference);
  if (parts.length === 1) return () => text;
  // Names are at odd indices, and the surrounding text at even ones.
  const names = parts.filter((_, index) => index % 2 === 1);
  const unknown = names.find((name) => !scope.names.has(name));
  if (unknown !== undefined) {
    const available =
      scope.names.size === 0
        ? 'no names are defined'
        : `the defined names are ${[...scope.names].join(', ')}`;
    const message = `$<${unknown}> is not defined earlier in "let" or by a capture group (?<${unknown}>…) of the rule; ${available}.`;
    return scope.fail(mappingPath, message);
  }
  const [only = ''] = names;
  if (text === `$<${only}>`) return (context) => context.name(only);
  return (context) => {
    let result = '';
    for (const [index, part] of parts.entries()) {
      const value = index % 2 === 0 ? part : context.name(part);
      if (value instanceof Absent) return value;
      const inner = toText(value);
      if (inner === undefined)
        return new Absent(`$<${part}> is not a string, so it cannot be interpolated into "${text}"`);
      result += inner;
    }
    return result;
  };
}

function compilePath(text: string, mappingPath: string, scope: Scope): Template {
  const path = parsePath(text);
  if (path === undefined) {
    const message = `${text} is not a valid path like $.a.b[0] or $["a.b"]. Correct it, or write {"#constant": …} for a literal string.${wildcardAdvice(text)}`;
    return scope.fail(mappingPath, message);
  }
  return (context) => {
    const root = path.root === '$' ? context.line : context.element;
    const value = valueAt(root, path, scope.verbatim);
    if (value === true && context.omitsBareKeys === true && isBareKey(root, path))
      return new Absent(`${text} has no value`);
    return value === undefined ? new Absent(describeMissing(root, path)) : value;
  };
}

/** The fields allowed next to `#from`, in evaluation order. `else` and `optional` apply if the value is absent. */
export const transformNames = ['match', 'each', 'map', 'as', 'else', 'optional'] as const;

type Step = (json: Json, context: TemplateContext) => Json | Absent;

/**
 * Compiles `{"#from": …}`: a value from the line and its transformations.
 *
 * @throws the error of `scope.fail`
 */
function compileFrom(
  from: { readonly [name: string]: unknown },
  mappingPath: string,
  scope: Scope,
): Template {
  const unknown = Object.keys(from).find(
    (name) => name !== '#from' && !transformNames.some((step) => step === name),
  );
  if (unknown !== undefined) {
    const message = `unknown field ${JSON.stringify(unknown)} next to #from${didYouMean(unknown, transformNames)}; expected one of ${transformNames.join(', ')}.`;
    return scope.fail(mappingPath, message);
  }
  const readOption = <T>(
    name: string,
    read: (json: unknown, mappingPath: string, scope: Scope) => T,
  ): T | undefined =>
    from[name] === undefined ? undefined : read(from[name], `${mappingPath}.${name}`, scope);
  const source = compileTemplate(from['#from'], `${mappingPath}.#from`, {
    ...scope,
    verbatim: needsVerbatim(from),
  });
  const pipeline = [
    readOption('match', matchStep),
    (from['optional'] ?? from['else']) !== undefined ? trackingStep(from, scope) : undefined,
    readOption('each', (json, path) => eachStep(compileTemplate(json, path, { ...scope, inEach: true }))),
    readOption('map', mapStep),
  ].filter((step) => step !== undefined);
  const conversion = readOption('as', asStep);
  const fallback = readOption('else', compileTemplate);
  const optional = readOption('optional', readTrue) === true;
  if (optional && fallback !== undefined)
    return scope.fail(mappingPath, '"else" and "optional" are mutually exclusive.');
  return (context) => {
    let value = source(context);
    for (const step of pipeline) if (!(value instanceof Absent)) value = step(value, context);
    if (!(value instanceof Absent)) return conversion === undefined ? value : conversion(value, context);
    if (fallback !== undefined) return fallback(context);
    return optional ? new Absent(value.reason, true) : value;
  };
}

/** Whether the transformations expect a list, or spell out colours. */
function needsVerbatim({ each, as, match }: { readonly [name: string]: unknown }): boolean {
  const hasEscape =
    typeof match === 'string' && (match.includes('\u001b') || /\\(?:x|u00|u\{0*)1b/i.test(match));
  return hasEscape || each !== undefined || as === 'set' || as === 'contains';
}

/** Registers an optional path, and returns a step that notes when it has a value. */
function trackingStep(
  { '#from': source, match }: { readonly [name: string]: unknown },
  { optionalPaths }: Scope,
): Step | undefined {
  if (typeof source !== 'string' || !/^[$@]/.test(source)) return undefined;
  const name = typeof match === 'string' ? `${source} matching ${match}` : source;
  optionalPaths?.add(name);
  return (value, { usedPaths }) => {
    usedPaths?.add(name);
    return value;
  };
}

function matchStep(json: unknown, mappingPath: string, scope: Scope): Step {
  if (typeof json !== 'string')
    return scope.fail(mappingPath, `must be a regular expression, but is ${describeValue(json)}.`);
  const regex = readRegex(json);
  if (typeof regex === 'string') return scope.fail(mappingPath, `invalid regular expression: ${regex}.`);
  return (value) => {
    const text = toText(value);
    if (text === undefined)
      return new Absent(`${describeValue(value)} ${notAStringReason(value)}, so it cannot be matched`);
    const match = readable(regex.exec(text));
    if (match === null) return new Absent(`${describeValue(value)} does not match ${json}`);
    // The first capture group, or the entire match if there is no group.
    return (
      (match.length > 1 ? match[1] : match[0]) ??
      new Absent(`the capture group of ${json} matches nothing in ${describeValue(value)}`)
    );
  };
}

function eachStep(element: Template): Step {
  return (value, context) => {
    if (typeof value !== 'object' || value === null || longNumberText(value) !== undefined) {
      return new Absent(`"each" needs an array or an object, got ${describeValue(value)}`);
    }
    // The elements of an object are its [name, value] entries.
    const elements: readonly Json[] = Array.isArray(value)
      ? (value as readonly Json[])
      : Object.entries(value);
    const result: Json[] = [];
    for (const item of elements) {
      const mapped = element({ ...context, element: item });
      if (!(mapped instanceof Absent)) result.push(mapped);
      else if (!mapped.allowed) return mapped;
    }
    return result;
  };
}

function mapStep(json: unknown, mappingPath: string, scope: Scope): Step {
  const table = typeof json === 'string' ? scope.tables.get(json) : readTable(json, mappingPath, scope.fail);
  if (table === undefined) {
    const advice = didYouMean(json as string, [...scope.tables.keys()]);
    return scope.fail(mappingPath, `${describeValue(json)} is not defined in "tables"${advice}.`);
  }
  return (value) => {
    const text = value === null ? 'null' : toText(value);
    if (text === undefined) {
      return new Absent(
        `${describeValue(value)} ${notAStringReason(value)}, so it cannot be mapped (use "each" to map elements)`,
      );
    }
    if (text.includes(lostCharacter)) readable(lostCharacterReading);
    const sampleKeys = [...table.keys()].slice(0, 12).join(', ');
    return table.get(text) ?? new Absent(`${describeValue(value)} is not a key of the table (${sampleKeys})`);
  };
}

/**
 * Reads a table of replacement values.
 *
 * @throws the error of `fail`
 */
export function readTable(json: unknown, mappingPath: string, fail: Fail): ValueTable {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return fail(
      mappingPath,
      `a table must be an object that maps values to their replacements, but is ${describeValue(json)}.`,
    );
  }
  const entries = Object.entries(json as { readonly [name: string]: unknown });
  return new Map(
    entries.map(([old, value]) => [old, readConstant(value, appendToPath(mappingPath, old), fail)]),
  );
}

function asStep(json: unknown, mappingPath: string, scope: Scope): Step {
  const conversion = conversions.find((name) => name === json);
  if (conversion === undefined)
    return scope.fail(mappingPath, `expected one of ${conversions.join(', ')}, got ${describeValue(json)}.`);
  return (value) => convert(value, conversion, scope.timeZone);
}

function readTrue(json: unknown, mappingPath: string, scope: Scope): true {
  return json === true ? true : scope.fail(mappingPath, `must be true, but is ${describeValue(json)}.`);
}
