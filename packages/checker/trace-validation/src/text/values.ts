import type { Difference } from '@synod/state-space/core/internal';
import type { StateValues } from '@synod/state-space/internal';
import { stateText } from '@synod/state-space/text/internal';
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
import type { StateReport } from '../report/report.js';

// A report is plain data with values as text, so that reports read back from `--json` output can be formatted too.
// Values are therefore parsed again here when a set has to be formatted or compared.

/** Parses a value. Returns undefined if the text is invalid, for example because it is too long. */
function readText(text: string): TlaValue | undefined {
  return tryRead(() => parseValue(text));
}

/** Decodes trace JSON, with model values as strings. Returns undefined for a pattern such as `#contains`. */
function readJson(json: Json): TlaValue | undefined {
  return tryRead(() => fromJson(json));
}

function tryRead(read: () => TlaValue): TlaValue | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** Replaces each model value with a string, as in trace JSON. */
function modelValuesToStrings(value: TlaValue): TlaValue {
  return readJson(toJson(value)) ?? value;
}

/** Parses the values of a reported state. Returns undefined if any of them cannot be parsed. */
function readState(state: StateReport): StateValues | undefined {
  const values = Object.entries(state).flatMap(([variable, text]) => {
    const value = readText(text);
    return value === undefined ? [] : [[variable, value] as const];
  });
  return values.length === Object.keys(state).length ? Object.fromEntries(values) : undefined;
}

/**
 * Lists the differences between two states, one per line: `maxBal[a1] = 1`, `msgs also has [type |-> "1a", bal |-> 0]`.
 */
export function stateDifferences(from: StateReport, to: StateReport): readonly string[] {
  return Object.entries(to).flatMap(([variable, text]) => {
    const before = from[variable];
    if (before === text) return [];
    const [oldValue, newValue] = [readText(before ?? ''), readText(text)];
    if (oldValue === undefined || newValue === undefined) return [`${variable} = ${text}`];
    return valueDifferences(variable, oldValue, newValue);
  });
}

export function valueDifferences(path: string, from: TlaValue, to: TlaValue): readonly string[] {
  if (key(from) === key(to)) return [];
  if (from instanceof TlaSet && to instanceof TlaSet && from.size + to.size > 2) {
    return [
      ...difference(to, from).keys.map((element) => `${path} also has ${element}`),
      ...difference(from, to).keys.map((element) => `${path} lacks ${element}`),
    ];
  }
  const [before, after] = [entriesOf(from), entriesOf(to)];
  const hasSameDomain =
    before.size === after.size && [...before.keys()].every((argument) => after.has(argument));
  if (before.size === 0 || !hasSameDomain) return [`${path} = ${key(to)}`];
  return [...before].flatMap(([argument, value]) =>
    valueDifferences(`${path}[${argument}]`, value, after.get(argument) as TlaValue),
  );
}

/** The entries of a function, tuple or record, keyed by argument text. Empty for other values. */
export function entriesOf(value: TlaValue): ReadonlyMap<string, TlaValue> {
  if (typeof value !== 'object' || value instanceof TlaSet) return new Map();
  if (value instanceof TlaFunction) {
    return new Map(value.domain.map((argument, i) => [key(argument), value.values[i] as TlaValue]));
  }
  if (isTuple(value)) return new Map(value.map((element, i) => [String(i + 1), element]));
  return new Map(Object.entries(value));
}

/** Like `stateText`, for a state in a report. */
export function reportedStateText(state: StateReport): readonly string[] {
  const values = readState(state);
  if (values !== undefined) return stateText(values);
  return Object.entries(state).map(([variable, text]) => `    /\\ ${variable} = ${text}`);
}

/**
 * How a set differs from a trace's pattern. The trace's elements are given as JSON, and the specification's as TLA+.
 */
type SetDifference =
  /** The trace logs the entire set. Lists the elements that are on only one side. */
  | {
      readonly type: 'whole';
      readonly onlyTrace: readonly string[];
      readonly onlySpecification: readonly string[];
    }
  /** The set lacks an element that the trace requires. `closest` is the most similar element, if any. */
  | {
      readonly type: 'contains';
      readonly missing: string;
      readonly closest: string | undefined;
      readonly size: number;
    };

/** Compares a set with a trace's pattern. Returns undefined if either cannot be parsed as a set. */
export function setDifference({ trace, specification }: Difference): SetDifference | undefined {
  const specValue = readText(specification ?? '');
  if (!(specValue instanceof TlaSet)) return undefined;
  const contains = elementsOf(trace, '#contains');
  if (contains !== undefined) return missingElement(contains, specValue);
  const elements = elementsOf(trace, '#set');
  const recorded = readJson(trace);
  const normalizedSpecSet = modelValuesToStrings(specValue);
  if (elements === undefined || !(recorded instanceof TlaSet) || !(normalizedSpecSet instanceof TlaSet))
    return undefined;
  const jsonByKey = new Map(elements.map((element) => [keyOf(element), JSON.stringify(element)]));
  const onlyTrace = recorded.elements.filter((element) => !normalizedSpecSet.has(element));
  const onlySpecification = specValue.elements.filter(
    (element) => !recorded.has(modelValuesToStrings(element)),
  );
  return {
    type: 'whole',
    onlyTrace: onlyTrace.map((element) => jsonByKey.get(key(element)) ?? key(element)),
    onlySpecification: onlySpecification.map(key),
  };
}

function missingElement(contains: readonly Json[], specValue: TlaSet): SetDifference | undefined {
  const [missing] = contains;
  if (missing === undefined || contains.length > 1) return undefined;
  const similarities = specValue.elements.map((element) => ({
    element,
    fields: countEqualFields(missing, element),
  }));
  const maxFields = Math.max(0, ...similarities.map(({ fields }) => fields));
  const closest =
    maxFields === 0 ? undefined : similarities.find(({ fields }) => fields === maxFields)?.element;
  return {
    type: 'contains',
    missing: JSON.stringify(missing),
    closest: closest === undefined ? undefined : key(closest),
    size: specValue.size,
  };
}

/** The number of entries of a record or function that agree with the trace. */
function countEqualFields(recorded: Json, value: TlaValue): number {
  const expected = readJson(recorded);
  if (expected === undefined) return 0;
  const parts = entriesOf(modelValuesToStrings(value));
  return [...entriesOf(expected)].filter(([argument, part]) => {
    const actual = parts.get(argument);
    return actual !== undefined && key(actual) === key(part);
  }).length;
}

/** Formats a value from a trace as JSON, or describes it if it is a `#contains` pattern. */
export function traceText(trace: Json): string {
  const contains = elementsOf(trace, '#contains');
  if (contains === undefined) return JSON.stringify(trace);
  return `a set containing ${contains.map((element) => JSON.stringify(element)).join(', ')}`;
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
