import {
  arrayStart,
  integerKey,
  matches,
  type Pattern,
  traceKey,
  zeroBased,
} from '@synod/state-space/core/internal';
import type { SpaceStep, StateSpace, StepQuery } from '@synod/state-space/internal';
import { isTuple, key, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { Validation } from '../run/validate.js';
import type { EventKind } from '../search/bind.js';

/** A value of the wrong type in a trace, which no step can match. */
export interface TypeMismatch {
  /**
   * - `keys`: a JSON object was logged for a function whose arguments are not strings
   * - `scalar`: a number or boolean was logged as a string, or the reverse
   * - `array`: an array was logged for a set
   */
  readonly kind: 'keys' | 'scalar' | 'array';
  /** A message with the value's path, its actual type and the expected type. */
  readonly message: string;
  /** For a `scalar`, the value of `as` with which a mapping converts it. */
  readonly conversion?: string | undefined;
}

/** Only this many elements of a set are compared, because comparing two sets takes quadratic time. */
const maxElements = 50;

/** The first type mismatch between a logged value and a value of the specification. Other differences are ignored. */
export function typeMismatch(pattern: Pattern, value: TlaValue, path: string): TypeMismatch | undefined {
  if (pattern.type === 'whole') return compare(pattern.value, value, path);
  if (pattern.type === 'at') {
    return firstOf(pattern.entries, (entry) =>
      compareEntry(entry.argument, value, path, (inner, innerPath) =>
        typeMismatch(entry.pattern, inner, innerPath),
      ),
    );
  }
  if (pattern.type !== 'contains' || !(value instanceof TlaSet)) return undefined;
  return firstOf(pattern.elements, (element) =>
    mismatchWithAllElements(value, (candidate) => typeMismatch(element, candidate, `an element of ${path}`)),
  );
}

export function firstOf<T, U>(items: Iterable<T>, find: (item: T) => U | undefined): U | undefined {
  for (const item of items) {
    const result = find(item);
    if (result !== undefined) return result;
  }
  return undefined;
}

function compare(logged: TlaValue, value: TlaValue, path: string): TypeMismatch | undefined {
  if (typeof logged !== 'object') return compareScalars(logged, value, path);
  if (traceKey(logged) === traceKey(value)) return undefined;
  if (isTuple(logged) && arrayStart(value) === 0) return compare(zeroBased(logged), value, path);
  if (value instanceof TlaSet) {
    if (isTuple(logged)) {
      const message = `${path} is an array in the trace, which denotes a sequence, but a set is expected; write {"#set": [...]}`;
      return { kind: 'array', message };
    }
    if (!(logged instanceof TlaSet)) return undefined;
    const present = new Set(value.elements.map(traceKey));
    const extra = logged.elements.filter((element) => !present.has(traceKey(element))).slice(0, maxElements);
    return firstOf(extra, (element) =>
      mismatchWithAllElements(value, (candidate) => compare(element, candidate, `an element of ${path}`)),
    );
  }
  return firstOf(entriesOf(logged), ([argument, element]) =>
    compareEntry(argument, value, path, (inner, innerPath) => compare(element, inner, innerPath)),
  );
}

/** A set may have elements of several types, so a value is mistyped only if it mismatches every element. */
function mismatchWithAllElements(
  { elements }: TlaSet,
  compareWith: (element: TlaValue) => TypeMismatch | undefined,
): TypeMismatch | undefined {
  const mismatches = elements.slice(0, maxElements).map(compareWith);
  return mismatches.includes(undefined) ? undefined : mismatches[0];
}

export function compareScalars(logged: TlaValue, value: TlaValue, path: string): TypeMismatch | undefined {
  const [actual, expected] = [logged, value].map((side) =>
    typeof side === 'bigint' ? 'number' : typeof side,
  );
  if (actual === expected || literalType(logged) === undefined) return undefined;
  if (literalType(logged) !== literalType(value)) return undefined;
  const text = typeof logged === 'bigint' ? String(logged) : JSON.stringify(logged);
  const message = `${path} is the ${actual} ${text} in the trace, but a ${expected} is expected`;
  return { kind: 'scalar', message, conversion: expected === 'number' ? 'int' : expected };
}

/** Whether a value is a number or a boolean, either directly or as a string such as `"1"`. Otherwise undefined. */
export function literalType(value: TlaValue): 'number' | 'boolean' | undefined {
  if (typeof value === 'object' || typeof value === 'symbol') return undefined;
  if (/^-?\d+$/.test(String(value))) return 'number';
  return /^(?:true|false)$/i.test(String(value)) ? 'boolean' : undefined;
}

function compareEntry(
  argument: TlaValue,
  value: TlaValue,
  path: string,
  compareValues: (inner: TlaValue, path: string) => TypeMismatch | undefined,
): TypeMismatch | undefined {
  const entries = entriesOf(value);
  const argumentKey = traceKey(argument);
  const entry =
    entries.find(([candidate]) => traceKey(candidate) === argumentKey) ??
    entries.find(([candidate]) => candidate === integerKey(argument));
  if (entry === undefined && integerKey(argument) !== undefined) return undefined;
  if (entry !== undefined) return compareValues(entry[1], `${path}[${textOf(entry[0])}]`);
  if (typeof argument !== 'string') {
    return firstOf(entries, ([candidate]) => compareScalars(argument, candidate, `a key of ${path}`));
  }
  const type = literalType(argument);
  if (type === undefined || !entries.some(([candidate]) => typeof candidate === type)) return undefined;
  if (entries.some(([candidate]) => typeof candidate === 'string' && literalType(candidate) === type))
    return undefined;
  const message = `the keys of ${path} are strings in the trace (${key(argument)}), as in every JSON object, but ${type}s are expected; write {"#map": [[${argument.toLowerCase()}, ...], ...]}`;
  return { kind: 'keys', message };
}

function textOf(argument: TlaValue): string {
  if (typeof argument === 'symbol') return nameOf(argument);
  return typeof argument === 'string' && literalType(argument) === undefined ? argument : key(argument);
}

/** The entries of a function, tuple or record; none for any other value. */
export function entriesOf(value: TlaValue): readonly (readonly [TlaValue, TlaValue])[] {
  if (typeof value !== 'object' || value instanceof TlaSet) return [];
  if (value instanceof TlaFunction) return value.domain.map((argument, i) => [argument, value.valueAt(i)]);
  return isTuple(value) ? value.map((element, i) => [i + 1, element]) : Object.entries(value);
}

/** The maximum number of transitions whose types are compared with an event. */
const maxSampledSteps = 200;

export function* sampleSteps(
  space: StateSpace,
  states: readonly number[],
  query: StepQuery,
): Iterable<SpaceStep> {
  let count = 0;
  for (const state of states) {
    for (const step of space.steps(state, { ...query, after: undefined, some: true })) {
      if (++count > maxSampledSteps) return;
      yield step;
    }
  }
}

/** Finds a logged parameter that matches no value in its range because it has the wrong type. */
export function mistypedParameter(
  space: StateSpace,
  states: readonly number[],
  { question: eventQuery }: EventKind,
): TypeMismatch | undefined {
  if (eventQuery?.action === undefined) return undefined;
  const { action, parameters } = eventQuery;
  const actionQuery: StepQuery = { action, parameters: [] };
  const labels = Array.from(sampleSteps(space, states, actionQuery), ({ label }) => label);
  return firstOf(parameters.entries(), ([index, pattern]) => {
    if (pattern === undefined) return undefined;
    const values = [
      ...labels.flatMap((label) => label.parameters.slice(index, index + 1)),
      ...rangeOf(space, action, index),
    ];
    return mistyped(pattern, values, space.actions.get(action)?.formals?.[index] ?? `parameter ${index + 1}`);
  });
}

/** The values that a parameter of an action is known to take. */
export function rangeOf(space: StateSpace, action: string, parameter: number): readonly TlaValue[] {
  return (
    space.range?.(action, parameter) ??
    Array.from(space.parameters({ action, parameters: [] }), (all) => all[parameter] as TlaValue)
  );
}

/** Finds a logged value whose type differs from its type in the specification's successor states. */
export function mistypedState(
  space: StateSpace,
  states: readonly number[],
  { question: eventQuery, steps: stepQuery, checks, step }: EventKind,
): TypeMismatch | undefined {
  const targets = step === false ? [] : Array.from(sampleSteps(space, states, stepQuery), ({ to }) => to);
  const candidates = eventQuery === undefined ? [...states.slice(0, maxSampledSteps), ...targets] : targets;
  return firstOf(checks, ({ name, pattern, read }) => mistyped(pattern, candidates.map(read), name));
}

/** Finds a value in the header's `init` whose type differs from its type in the initial states. */
export function mistypedInit({
  trace,
  space,
}: Pick<Validation, 'trace' | 'space'>): TypeMismatch | undefined {
  return firstOf(trace.header.init, ([name, pattern]) => {
    const index = space.variables.indexOf(name);
    const values = space.initial.map((state) => space.values(state)[index] as TlaValue);
    return mistyped(pattern, values, name);
  });
}

/** A variable or parameter may have values of several types, so a pattern that matches one of them is not mistyped. */
function mistyped(pattern: Pattern, values: readonly TlaValue[], name: string): TypeMismatch | undefined {
  if (values.some((value) => matches(pattern, value))) return undefined;
  return firstOf(values.slice(0, maxSampledSteps), (value) => typeMismatch(pattern, value, name));
}
