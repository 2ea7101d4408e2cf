import {
  difference,
  fromJson,
  InputError,
  isTuple,
  type Json,
  key,
  parseValue,
  TlaFunction,
  TlaSet,
  type TlaValue,
  toJson,
} from '@synod/tla';
import pc from 'picocolors';
import type { Conjunct, StateValues } from '../../divergence.js';
import type { Difference } from '../pattern.js';
import type { StateReport } from '../trace-report.js';

// A report is plain data whose values are texts, and one that was read from the output of `--json` is told like any other. So values are
// parsed here, where a set is laid out or compared.

/** The value that a text stands for; undefined if it cannot be read, as a text too long to be a value. */
function readText(text: string): TlaValue | undefined {
  return unlessBad(() => parseValue(text));
}

/** The value that the JSON of a trace stands for, model values as strings; undefined if it says a part only. */
function readJson(json: Json): TlaValue | undefined {
  return unlessBad(() => fromJson(json));
}

function unlessBad(read: () => TlaValue): TlaValue | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** A value with a string in place of each model value, as the JSON of a trace has it. */
function asInTrace(value: TlaValue): TlaValue {
  return readJson(toJson(value)) ?? value;
}

/** A state of a report as values; undefined if one of them cannot be read. */
export function readState(state: StateReport): StateValues | undefined {
  const values = Object.entries(state).flatMap(([variable, text]) => {
    const value = readText(text);
    return value === undefined ? [] : [[variable, value] as const];
  });
  return values.length === Object.keys(state).length ? Object.fromEntries(values) : undefined;
}

/** Where a state is not as another one, a line each: `maxBal[a1] = 1`, `msgs also has [type |-> "1a", bal |-> 0]`. */
export function stateDifferences(from: StateReport, to: StateReport): readonly string[] {
  return Object.entries(to).flatMap(([variable, text]) => {
    const before = from[variable];
    if (before === text) return [];
    const [one, other] = [readText(before ?? ''), readText(text)];
    if (one === undefined || other === undefined) return [`${variable} = ${text}`];
    return valueDifferences(variable, one, other);
  });
}

function valueDifferences(path: string, from: TlaValue, to: TlaValue): readonly string[] {
  if (key(from) === key(to)) return [];
  if (from instanceof TlaSet && to instanceof TlaSet && from.size + to.size > 2) {
    return [
      ...difference(to, from).keys.map((element) => `${path} also has ${element}`),
      ...difference(from, to).keys.map((element) => `${path} lacks ${element}`),
    ];
  }
  const [before, after] = [partsOf(from), partsOf(to)];
  const same = before.size === after.size && [...before.keys()].every((argument) => after.has(argument));
  if (before.size === 0 || !same) return [`${path} = ${key(to)}`];
  return [...before].flatMap(([argument, value]) =>
    valueDifferences(`${path}[${argument}]`, value, after.get(argument) as TlaValue),
  );
}

/** The values of a function, a tuple or a record by argument, as text; none for anything else. */
function partsOf(value: TlaValue): ReadonlyMap<string, TlaValue> {
  if (typeof value !== 'object' || value instanceof TlaSet) return new Map();
  if (value instanceof TlaFunction) {
    return new Map(value.domain.map((argument, i) => [key(argument), value.values[i] as TlaValue]));
  }
  if (isTuple(value)) return new Map(value.map((element, i) => [String(i + 1), element]));
  return new Map(Object.entries(value));
}

/** A conjunct, its place, and the values for which it is false, a line each. */
export function conjunctText({ text, file, line, bindings, note }: Conjunct): string {
  const bound = Object.entries(bindings ?? {}).map(([name, value]) => `\n      ${name}: ${value}`);
  return `${text}${note === undefined ? '' : `  (${note})`}  at ${file}:${line}${bound.join('')}`;
}

/** A set with a longer text than this is written with an element a line. */
const wide = 72;

/** A state, a conjunct a line, as TLC prints it. */
export function stateText(state: StateValues): readonly string[] {
  return Object.entries(state).flatMap(([variable, value]) => {
    const head = `    /\\ ${variable} = `;
    if (!(value instanceof TlaSet) || value.key.length <= wide) return [head + key(value)];
    const indent = ' '.repeat(head.length + 1);
    return value.keys.map((element, index) => {
      const end = index === value.keys.length - 1 ? '}' : ',';
      return (index === 0 ? `${head}{` : indent) + element + end;
    });
  });
}

/** The same of a state in a report. */
export function wholeState(state: StateReport): readonly string[] {
  const values = readState(state);
  if (values !== undefined) return stateText(values);
  return Object.entries(state).map(([variable, text]) => `    /\\ ${variable} = ${text}`);
}

/** Of a next state, what is not as it was; of a large set, what has come to it and what has gone. */
export function changesText(from: StateValues, to: StateValues): readonly string[] {
  const lines = Object.entries(to).flatMap(([variable, value]) => {
    const before = from[variable];
    if (before === undefined || key(before) === key(value)) return [];
    return [`    /\\ ${variable}' = ${changed(variable, before, value)}`];
  });
  return lines.length === 0 ? ['    the same state'] : lines;
}

function changed(variable: string, before: TlaValue, after: TlaValue): string {
  if (!(before instanceof TlaSet) || !(after instanceof TlaSet) || after.key.length <= wide)
    return key(after);
  const [added, removed] = [difference(after, before), difference(before, after)];
  return `${variable}${removed.size > 0 ? ` \\ ${removed.key}` : ''}${added.size > 0 ? ` \\cup ${added.key}` : ''}`;
}

/** The colours that texts use. */
export type Colours = ReturnType<typeof pc.createColors>;

/** None: for files, and for whoever does not ask. */
export const noColours: Colours = pc.createColors(false);

/** How a set is not as a trace says. Elements of the trace are in its own words, others in TLA+. */
export type SetDifference =
  /** The trace says the whole set: what each side has that the other has not. */
  | {
      readonly type: 'whole';
      readonly onlyTrace: readonly string[];
      readonly onlySpecification: readonly string[];
    }
  /** The trace says that something is in it: the element that is most like that, if one is at all. */
  | {
      readonly type: 'contains';
      readonly missing: string;
      readonly closest: string | undefined;
      readonly size: number;
    };

/** How two sets differ; undefined if they are not sets that can be read. */
export function setDifference({ trace, specification }: Difference): SetDifference | undefined {
  const there = readText(specification ?? '');
  if (!(there instanceof TlaSet)) return undefined;
  const contains = elementsOf(trace, '#contains');
  if (contains !== undefined) return missingElement(contains, there);
  const elements = elementsOf(trace, '#set');
  const said = readJson(trace);
  const loose = asInTrace(there);
  if (elements === undefined || !(said instanceof TlaSet) || !(loose instanceof TlaSet)) return undefined;
  const words = new Map(elements.map((element) => [keyOf(element), JSON.stringify(element)]));
  const onlyTrace = said.elements.filter((element) => !loose.has(element));
  const onlySpecification = there.elements.filter((element) => !said.has(asInTrace(element)));
  return {
    type: 'whole',
    onlyTrace: onlyTrace.map((element) => words.get(key(element)) ?? key(element)),
    onlySpecification: onlySpecification.map(key),
  };
}

function missingElement(contains: readonly Json[], there: TlaSet): SetDifference | undefined {
  const [missing] = contains;
  if (missing === undefined || contains.length > 1) return undefined;
  const alike = there.elements.map((element) => ({ element, fields: fieldsAlike(missing, element) }));
  const most = Math.max(0, ...alike.map(({ fields }) => fields));
  const closest = most === 0 ? undefined : alike.find(({ fields }) => fields === most)?.element;
  return {
    type: 'contains',
    missing: JSON.stringify(missing),
    closest: closest === undefined ? undefined : key(closest),
    size: there.size,
  };
}

/** At how many arguments a record or a function is as the trace says. */
function fieldsAlike(said: Json, value: TlaValue): number {
  const wanted = readJson(said);
  if (wanted === undefined) return 0;
  const found = partsOf(asInTrace(value));
  return [...partsOf(wanted)].filter(([argument, part]) => {
    const other = found.get(argument);
    return other !== undefined && key(other) === key(part);
  }).length;
}

/** The value in the trace, as the trace writes it. */
export function traceText(trace: Json): string {
  const contains = elementsOf(trace, '#contains');
  if (contains === undefined) return JSON.stringify(trace);
  return `that it contains ${contains.map((element) => JSON.stringify(element)).join(', ')}`;
}

function keyOf(json: Json): string {
  const value = readJson(json);
  return value === undefined ? '' : key(value);
}

function elementsOf(json: Json, tag: string): readonly Json[] | undefined {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return undefined;
  const content = (json as { readonly [name: string]: Json })[tag];
  return Array.isArray(content) ? (content as readonly Json[]) : undefined;
}
