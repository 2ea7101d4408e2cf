// Recognises a logged value that may mean the right thing, but is written differently in the specification.
import { integerKey, matches, type Pattern, traceKey } from '@synod/state-space/core/internal';
import type { StateSpace } from '@synod/state-space/internal';
import { isTuple, nameOf, TlaSet, type TlaValue, toJson } from '@synod/tla';
import { loggedValue } from '../pattern/logged-value.js';
import { printable } from '../read/field-errors.js';
import type { EventKind } from '../search/bind.js';
import type { TraceEvent } from '../trace.js';
import { entriesOf, firstOf, rangeOf, sampleSteps, type TypeMismatch } from './type-mismatch.js';

const maxValues = 200;

/** Compares an unmatched event with the values that its parameters and variables can have. */
export function encodingHint(
  space: StateSpace,
  states: readonly number[],
  kind: EventKind,
): string | undefined {
  const successors = Array.from(sampleSteps(space, states, kind.steps), ({ to }) => to);
  // A value that the variable has had is correctly encoded, even if it is wrong here.
  const known = [successors, states, space.initial].flatMap((ids) => ids.slice(0, maxValues));
  return (
    parameterOrderHint(space, kind) ??
    parameterHint(space, kind) ??
    firstOf(kind.checks, ({ name, pattern, read }) => patternHint(pattern, known.map(read), name))
  );
}

/** For a mapped log, whose program need not change: a text log, for one, has only strings. */
export function conversionHint(
  mismatch: TypeMismatch | undefined,
  event: TraceEvent | undefined,
): string | undefined {
  if (mismatch?.conversion === undefined || event?.rule === undefined) return undefined;
  return `${mismatch.message}. Convert it in ${event.rule} of the mapping: {"#from": …, "as": "${mismatch.conversion}"}`;
}

/** Recognises two parameters that each fit only in the other's position. */
export function parameterOrderHint(space: StateSpace, { question }: EventKind): string | undefined {
  if (question?.action === undefined) return undefined;
  const { action, parameters } = question;
  const ranges = parameters.map((pattern, i) => (pattern === undefined ? [] : rangeOf(space, action, i)));
  const fits = (pattern: Pattern | undefined, i: number): boolean =>
    pattern !== undefined && (ranges[i] ?? []).some((value) => matches(pattern, value));
  const misfits = [...parameters.entries()].filter(([i, pattern]) => !fits(pattern, i));
  if (!misfits.some(([i, one]) => misfits.some(([j, other]) => fits(one, j) && fits(other, i))))
    return undefined;
  const formals = space.actions.get(action)?.formals ?? [];
  return `the parameters fit in another order. Log them as in ${action}(${formals.join(', ')})`;
}

function parameterHint(space: StateSpace, { question }: EventKind): string | undefined {
  if (question?.action === undefined) return undefined;
  const { action, parameters } = question;
  const formals = space.actions.get(action)?.formals ?? [];
  return firstOf(parameters.entries(), ([i, pattern]) => {
    const range = rangeOf(space, action, i);
    if (pattern === undefined || range.some((value) => matches(pattern, value))) return undefined;
    const name = formals[i] ?? `parameter ${i + 1}`;
    return namingHint(loggedValue(pattern), range, name) ?? patternHint(pattern, range, name);
  });
}

/** For a value that is not among the possible ones: whether it is spelt or numbered differently. */
export function namingHint(logged: TlaValue, values: readonly TlaValue[], path: string): string | undefined {
  if ((integerKey(logged) ?? logged) === 0 && values.includes(1) && !values.includes(0))
    return `${path} is 0, but starts at 1 in the specification. If the program counts from 0, add 1 when logging`;
  return spellingHint(logged, values, path);
}

function spellingHint(logged: TlaValue, values: readonly TlaValue[], path: string): string | undefined {
  if (typeof logged === 'object') return undefined;
  const meant = values.find((value) => typeof value !== 'object' && letters(value) === letters(logged));
  return meant === undefined
    ? undefined
    : `${path} is ${shown(logged)}, which the specification writes as ${shown(meant)}. Log it that way`;
}

function patternHint(pattern: Pattern, values: readonly TlaValue[], path: string): string | undefined {
  if (pattern.type === 'resembles' || values.some((value) => matches(pattern, value))) return undefined;
  return valueHint(loggedValue(pattern), values, path);
}

function valueHint(logged: TlaValue, values: readonly TlaValue[], path: string): string | undefined {
  const [example] = values;
  const loggedKey = traceKey(logged);
  if (example === undefined || values.some((value) => traceKey(value) === loggedKey)) return undefined;
  const spelling = spellingHint(logged, values, path);
  if (spelling !== undefined) return spelling;
  if (values.every((value) => shapeOf(value) !== shapeOf(logged))) {
    // A placeholder stands in for values of any type, and the mismatch itself explains an array for a set.
    if (
      isPlaceholder(logged) ||
      values.every(isPlaceholder) ||
      (isTuple(logged) && example instanceof TlaSet)
    )
      return undefined;
    return `${path} is ${shown(logged)}, but has values such as ${shown(example)} in the specification. If only the encoding differs, log it in that form`;
  }
  const sample = values.slice(0, maxValues);
  if (!isTuple(logged) && sample.every(isTuple) && entriesOf(example).length > 0 && hasFields(logged))
    return `${path} is an object, but a sequence such as ${shown(example)} in the specification. If only the encoding differs, log the whole sequence as an array`;
  if (isTuple(logged) && logged.length > 0 && sample.every(hasFields))
    return `${path} is an array, but has values such as ${shown(example)} in the specification. If only the encoding differs, log it in that form`;
  const reversedKey = isTuple(logged) ? traceKey(logged.toReversed()) : undefined;
  if (sample.some((value) => traceKey(value) === reversedKey))
    return `${path} is in the opposite order in the specification. If the program only stores it that way, reverse it when logging. Otherwise this is a bug`;
  if (!(logged instanceof TlaSet)) return entryHint(logged, sample, path);
  const elements = sample.flatMap((value) => (value instanceof TlaSet ? value.elements : []));
  return firstOf(logged.elements.slice(0, maxValues), (element) =>
    valueHint(element, elements, `an element of ${path}`),
  );
}

function entryHint(logged: TlaValue, values: readonly TlaValue[], path: string): string | undefined {
  const entries = values.flatMap(entriesOf);
  const keys = [...new Set(entries.map(([argument]) => argument))];
  const hasFixedKeys = keys.length > 0 && values.every((value) => entriesOf(value).length === keys.length);
  // An array may also stand for a function on 0..N-1.
  if (isTuple(logged) && keys.includes(0)) return undefined;
  return firstOf(entriesOf(logged).slice(0, maxValues), ([argument, element]) => {
    const inner = entries.filter(([other]) => idOf(other) === idOf(argument)).map(([, value]) => value);
    if (inner.length > 0) return valueHint(element, inner, `${path}[${shown(argument)}]`);
    const naming = namingHint(argument, keys, `a key of ${path}`);
    if (naming !== undefined || !hasFixedKeys || values.some(isTuple)) return naming;
    return `${path} has the keys ${printable(keys.map(textOf).join(', '))} in the specification, but not ${shown(argument)}. If only the encoding differs, log an object with those keys`;
  });
}

function hasFields(value: TlaValue): boolean {
  return entriesOf(value).some(([key]) => shapeOf(integerKey(key) ?? key) === 'string');
}

function shapeOf(value: TlaValue): string {
  if (typeof value === 'symbol') return 'string';
  if (typeof value === 'bigint') return 'number';
  return value instanceof TlaSet ? 'set' : typeof value;
}

function isPlaceholder(value: TlaValue): boolean {
  return shapeOf(value) === 'string' && /^"(?:no.*|nil|null|empty|undef.*|default.*|)"$/i.test(textOf(value));
}

function textOf(value: TlaValue): string {
  return JSON.stringify(typeof value === 'symbol' ? nameOf(value) : toJson(value));
}

function shown(value: TlaValue): string {
  return printable(textOf(value));
}

/** `Phase.IN_USE` is how many languages print the constant for "inUse". */
function letters(value: TlaValue): string {
  return textOf(value)
    .toLowerCase()
    .replaceAll(/^"[a-z]+(?:\.|::)|[\s"'\\_]|\b-/g, '');
}

function idOf(argument: TlaValue): string {
  return traceKey(integerKey(argument) ?? argument);
}
