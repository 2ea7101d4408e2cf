import type { Json } from '@synod/tla';
import { didYouMean } from '../../nearest.js';
import { fieldStep, shown } from '../read/event-object.js';
import { longText } from '../read/scan-json.js';
import { Absent, conversions, convert, functionOf, notText, readConstant, toText } from './convert-value.js';
import { longestText, parsePath, type Refuse, readRegex, valueAt, whyMissing } from './path.js';

/** The data with which a template is filled. */
export interface Filling {
  readonly line: Json;
  /** The element that an `each` looks at. */
  readonly element: Json;
  /** The value of `$<name>`: a group of the rule's regular expressions, or a value of `let`. */
  name(name: string): Json | Absent;
}

/** Makes a value of a line. */
export type Template = (filling: Filling) => Json | Absent;

/** The names that a template may refer to, and the function that refuses it. */
export interface Scope {
  readonly names: ReadonlySet<string>;
  readonly tables: ReadonlyMap<string, ValueTable>;
  /** Whether it stands in an `each`, so that `@` means something. */
  readonly inEach: boolean;
  readonly fail: Refuse;
}

/** New values by the texts of old ones. */
export type ValueTable = ReadonlyMap<string, Json>;

const tags = ['#from', '#constant', '#set', '#contains', '#tup', '#map', '#bigint'] as const;

/**
 * Reads a template: JSON of the trace format, in which a string that is a path (`$.a.b`) or a name (`$<node>`) stands
 * for what the line has there, and `{"#from": …}` for something made of it.
 *
 * @param where it stands in the mapping, for messages
 * @throws what `scope.fail` throws
 */
export function compileTemplate(json: unknown, where: string, scope: Scope): Template {
  if (typeof json === 'string') return compileText(json, where, scope);
  if (typeof json === 'number' || typeof json === 'boolean') return () => json;
  if (Array.isArray(json)) {
    return arrayOf(json.map((element, index) => compileTemplate(element, `${where}[${index}]`, scope)));
  }
  if (typeof json !== 'object' || json === null) {
    return scope.fail(where, 'null stands for no value of TLA+: leave the field out.');
  }
  const object = json as { readonly [name: string]: unknown };
  const tag = Object.keys(object).find((name) => name.startsWith('#'));
  return tag === undefined ? compileObject(object, where, scope) : compileTagged(object, tag, where, scope);
}

function compileTagged(
  object: { readonly [name: string]: unknown },
  tag: string,
  where: string,
  scope: Scope,
): Template {
  const content = object[tag];
  if (tag === '#from') return compileFrom(object, where, scope);
  const known = tags.find((candidate) => candidate === tag);
  if (known === undefined) return scope.fail(where, `${tag} is none of ${tags.join(', ')}.`);
  if (Object.keys(object).length > 1)
    return scope.fail(where, `an object with ${tag} must have nothing else.`);
  if (tag === '#constant' || tag === '#bigint') {
    const constant = readConstant(tag === '#constant' ? content : object, where, scope.fail);
    return () => constant;
  }
  if (!Array.isArray(content)) return scope.fail(where, `${tag} must have an array.`);
  const inner = content.map((element, index) => compileTemplate(element, `${where}.${tag}[${index}]`, scope));
  if (tag === '#tup') return arrayOf(inner);
  return (filling) => {
    const elements = present(inner.map((template) => template(filling)));
    return elements instanceof Absent ? elements : { [tag]: elements };
  };
}

/** A sequence, or nothing of it if an element is absent. */
function arrayOf(elements: readonly Template[]): Template {
  return (filling) => {
    const values: Json[] = [];
    for (const element of elements) {
      const value = element(filling);
      if (value instanceof Absent) return value;
      values.push(value);
    }
    return values;
  };
}

/** The values that are present, if the missing ones may be left out. */
function present(values: readonly (Json | Absent)[]): readonly Json[] | Absent {
  const result: Json[] = [];
  for (const value of values) {
    if (!(value instanceof Absent)) result.push(value);
    else if (!value.allowed) return value;
  }
  return result;
}

/** An object whose fields were all optional and absent. The enclosing object omits it, because it is not a logged `{}`. */
const allOmitted: Json = {};

/** An object; one whose field names come from the line is a function. */
function compileObject(object: { readonly [name: string]: unknown }, where: string, scope: Scope): Template {
  const fields = Object.entries(object).map(
    ([name, value]) =>
      [compileText(name, where, scope), compileTemplate(value, `${where}.${name}`, scope)] as const,
  );
  return (filling) => {
    const pairs: (readonly [Json, Json])[] = [];
    for (const [name, field] of fields) {
      const argument = name(filling);
      const value = argument instanceof Absent ? argument : field(filling);
      if (value === allOmitted) continue;
      if (!(value instanceof Absent) && !(argument instanceof Absent)) pairs.push([argument, value]);
      else if (value instanceof Absent && !value.allowed) return value;
    }
    if (pairs.length > 0) return functionOf(pairs);
    return fields.length === 0 ? {} : allOmitted;
  };
}

/** The form of a path or a name. Everything else is text, perhaps with names in it. */
const reference = /^\$(?:$|[.[])/;
const elementReference = /^@(?:$|[.[])/;
const nameReference = /\$<(\w*)>/;

function compileText(text: string, where: string, scope: Scope): Template {
  if (reference.test(text) || (scope.inEach && elementReference.test(text)))
    return compilePath(text, where, scope);
  const parts = text.split(nameReference);
  if (parts.length === 1) return () => text;
  // Names are at odd places, the text around them at even ones.
  const names = parts.filter((_, index) => index % 2 === 1);
  const unknown = names.find((name) => !scope.names.has(name));
  if (unknown !== undefined) {
    const there = scope.names.size === 0 ? 'there is none' : `there are ${[...scope.names].join(', ')}`;
    const message = `$<${unknown}> is neither in "let" above it nor a group (?<${unknown}>…) of the rule: ${there}.`;
    return scope.fail(where, message);
  }
  const [only = ''] = names;
  if (text === `$<${only}>`) return (filling) => filling.name(only);
  return (filling) => {
    let result = '';
    for (const [index, part] of parts.entries()) {
      const value = index % 2 === 0 ? part : filling.name(part);
      if (value instanceof Absent) return value;
      const inner = toText(value);
      if (inner === undefined) return new Absent(`$<${part}> is not a text that could stand in "${text}"`);
      result += inner;
    }
    return result;
  };
}

function compilePath(text: string, where: string, scope: Scope): Template {
  const path = parsePath(text);
  if (path === undefined) {
    const message = `${text} does not read as a path like $.a.b[0] or $["a.b"]: correct it, or write {"#constant": …} if it is text.`;
    return scope.fail(where, message);
  }
  return (filling) => {
    const root = path.root === '$' ? filling.line : filling.element;
    const found = valueAt(root, path);
    return found === undefined ? new Absent(whyMissing(root, path)) : found;
  };
}

/**
 * The fields that may stand beside `#from`, in the order in which they apply. The last two apply if there is
 * no value.
 */
export const steps = ['match', 'each', 'map', 'as', 'else', 'optional'] as const;

type Step = (json: Json, filling: Filling) => Json | Absent;

/**
 * Reads `{"#from": …}`: a value of a line, and what becomes of it.
 *
 * @throws what `scope.fail` throws
 */
function compileFrom(from: { readonly [name: string]: unknown }, where: string, scope: Scope): Template {
  const unknown = Object.keys(from).find((name) => name !== '#from' && !steps.some((step) => step === name));
  if (unknown !== undefined) {
    const message = `${JSON.stringify(unknown)} is not known beside #from${didYouMean(unknown, steps)}: ${steps.join(', ')} are.`;
    return scope.fail(where, message);
  }
  const part = <T>(name: string, read: (json: unknown, where: string, scope: Scope) => T): T | undefined =>
    from[name] === undefined ? undefined : read(from[name], `${where}.${name}`, scope);
  const source = compileTemplate(from['#from'], `${where}.#from`, scope);
  const taken = [
    part('match', matchStep),
    part('each', (json, at) => eachStep(compileTemplate(json, at, { ...scope, inEach: true }))),
    part('map', mapStep),
  ].filter((step) => step !== undefined);
  const as = part('as', asStep);
  const otherwise = part('else', compileTemplate);
  const optional = part('optional', flag) === true;
  if (optional && otherwise !== undefined)
    return scope.fail(where, '"else" and "optional" exclude each other.');
  return (filling) => {
    let value = source(filling);
    for (const step of taken) if (!(value instanceof Absent)) value = step(value, filling);
    if (!(value instanceof Absent)) return as === undefined ? value : as(value, filling);
    if (otherwise !== undefined) return otherwise(filling);
    return optional ? new Absent(value.reason, true) : value;
  };
}

function matchStep(json: unknown, where: string, scope: Scope): Step {
  if (typeof json !== 'string')
    return scope.fail(where, `it must be a regular expression, and is ${shown(json)}.`);
  const regex = readRegex(json);
  if (typeof regex === 'string') return scope.fail(where, `this regular expression does not read: ${regex}.`);
  return (value) => {
    const text = toText(value);
    if (text === undefined) return new Absent(`${shown(value)} ${notText(value)}, and cannot be matched`);
    if (text.length > longestText)
      return new Absent(`no expression is run on a text of more than ${longestText} characters`);
    const found = regex.expression.exec(text);
    if (found === null) return new Absent(`${shown(value)} does not match ${json}`);
    // The text of the first group or, without groups, all that was found.
    return (
      (found.length > 1 ? found[1] : found[0]) ??
      new Absent(`${shown(value)} leaves the group of ${json} empty`)
    );
  };
}

function eachStep(element: Template): Step {
  return (value, filling) => {
    if (typeof value !== 'object' || value === null || longText(value) !== undefined) {
      return new Absent(`${shown(value)} has no elements for "each"`);
    }
    // The elements of an object are its fields: [name, value].
    const elements: readonly Json[] = Array.isArray(value)
      ? (value as readonly Json[])
      : Object.entries(value);
    const result: Json[] = [];
    for (const one of elements) {
      const made = element({ ...filling, element: one });
      if (!(made instanceof Absent)) result.push(made);
      else if (!made.allowed) return made;
    }
    return result;
  };
}

function mapStep(json: unknown, where: string, scope: Scope): Step {
  const table = typeof json === 'string' ? scope.tables.get(json) : readTable(json, where, scope.fail);
  if (table === undefined) {
    const advice = didYouMean(json as string, [...scope.tables.keys()]);
    return scope.fail(where, `there is no ${shown(json)} in "tables"${advice}.`);
  }
  return (value) => {
    const text = value === null ? 'null' : toText(value);
    if (text === undefined) {
      return new Absent(`${shown(value)} ${notText(value)}, and cannot be mapped: for elements, use "each"`);
    }
    const known = [...table.keys()].slice(0, 12).join(', ');
    return table.get(text) ?? new Absent(`${shown(value)} is not among what is mapped (${known})`);
  };
}

/**
 * Reads a table of new values by the texts of old ones.
 *
 * @throws what `fail` throws
 */
export function readTable(json: unknown, where: string, fail: Refuse): ValueTable {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return fail(where, `a table is an object from old values to new ones, and this is ${shown(json)}.`);
  }
  const entries = Object.entries(json as { readonly [name: string]: unknown });
  return new Map(entries.map(([old, value]) => [old, readConstant(value, fieldStep(where, old), fail)]));
}

function asStep(json: unknown, where: string, scope: Scope): Step {
  const as = conversions.find((name) => name === json);
  if (as === undefined) return scope.fail(where, `${shown(json)} is none of ${conversions.join(', ')}.`);
  return (value) => convert(value, as);
}

function flag(json: unknown, where: string, scope: Scope): true {
  return json === true ? true : scope.fail(where, `it must be true, and is ${shown(json)}.`);
}
