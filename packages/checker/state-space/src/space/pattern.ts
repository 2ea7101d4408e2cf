import {
  isTuple,
  type Json,
  key,
  mapping,
  nameOf,
  resembles,
  set,
  TlaFunction,
  TlaSet,
  type TlaValue,
} from '@synod/tla';

/**
 * A constraint on a value, as recorded in a trace: the entire value or a part of it. `readPattern` builds it from JSON.
 * A string matches both that string and the model value with that name.
 */
export type Pattern =
  /** The value equals this one. */
  | {
      readonly type: 'whole';
      readonly value: TlaValue;
      readonly key: string;
      /** `key` without the type suffixes that Apalache adds to names. Set only if `key` has such suffixes. */
      readonly untyped?: string;
      /** The JSON contains `{}`, which equals both the empty set and the empty function. */
      readonly hasEmptyObject?: true;
      /** The JSON contains an object such as `{"1": …}`, which also equals a function on integers. */
      readonly hasIntegerKeys?: true;
      /** The JSON contains an array, which also equals a function on 0..N-1. */
      readonly hasArrays?: boolean;
      /** Where the arrays may start at 0. Default: anywhere. */
      readonly arrays?: ArrayPlace;
      /** Other values that the JSON may denote, if it contains variants in ITF's encoding. */
      readonly alternatives?: readonly Pattern[];
      readonly json: Json;
    }
  /** The value is a function or record that matches at these arguments. Without entries, the empty set matches too. */
  | { readonly type: 'at'; readonly entries: readonly PatternEntry[]; readonly json: Json }
  /** The value is a set in which each of these patterns matches some element. */
  | { readonly type: 'contains'; readonly elements: readonly Pattern[]; readonly json: Json }
  /** TLC would write the value as this JSON in an error trace, where sets and tuples look alike. */
  | { readonly type: 'resembles'; readonly json: Json };

/** A pattern for the value of a function at one argument. */
export interface PatternEntry {
  readonly argument: TlaValue;
  /** The argument's canonical text; see `traceKey`. */
  readonly key: string;
  readonly pattern: Pattern;
  /** Where the arrays in `argument` may start at 0. Default: anywhere. */
  readonly arrays?: ArrayPlace;
}

/** The position of a logged value in the model, which decides what its arrays denote. */
export interface ArrayPlace {
  readonly path: string;
  /** @param path `this.path`, or an `innerPath` of it */
  mayStartAtZero(path: string): boolean;
  /** Called with each value that matches, and whether an array had to start at 0 for that. */
  onMatch(value: TlaValue, isZeroBased: boolean): void;
}

const anywhere: ArrayPlace = { path: '', mayStartAtZero: () => true, onMatch: () => undefined };

/** The path of a set's elements, of a function's arguments, or of its value at one argument. */
export function innerPath(
  path: string,
  part: 'element' | 'argument' | Pick<PatternEntry, 'argument'>,
): string {
  if (typeof part === 'string') return part === 'element' ? `${path}[…]` : `${path}[a key]`;
  // A trace writes "1" for 1, and has several spellings of a composite argument.
  return `${path}[${typeof part.argument === 'object' ? '…' : traceKey(part.argument).replaceAll('"', '')}]`;
}

/** A point at which a value does not match a pattern. */
export interface Difference {
  /** The variable name and the path within its value, such as `maxBal[a1]`. */
  readonly path: string;
  /** The value in the trace, as JSON. */
  readonly trace: Json;
  /** The value in the specification, as TLA+ text; undefined if the path does not exist there. */
  readonly specification: string | undefined;
}

/** Whether a value matches a pattern. */
export function matches(pattern: Pattern, value: TlaValue): boolean {
  switch (pattern.type) {
    case 'whole': {
      const isEqual = equalsWhole(pattern, value);
      if (pattern.hasArrays !== true) return isEqual;
      const { arrays = anywhere } = pattern;
      const isMatch = isEqual || (hasZeroBased(value) && equalsLogged(pattern.value, value, arrays));
      if (isMatch) arrays.onMatch(value, !isEqual);
      return isMatch;
    }
    case 'at':
      if (pattern.entries.length === 0)
        return value instanceof TlaSet ? isEmpty(value) : typeof value === 'object';
      return pattern.entries.every((entry) => {
        const entryValue = valueAt(value, entry);
        return entryValue !== undefined && matches(entry.pattern, entryValue);
      });
    case 'contains':
      return (
        value instanceof TlaSet &&
        pattern.elements.every((element) => value.elements.some((candidate) => matches(element, candidate)))
      );
    case 'resembles':
      return resembles(value, pattern.json);
  }
}

/** Whether a value equals a pattern whose arrays are sequences. */
function equalsWhole(pattern: Pattern & { readonly type: 'whole' }, value: TlaValue): boolean {
  return (
    (typeof value === 'symbol' ? nameOf(value) : value) === pattern.value ||
    traceKey(value) === pattern.key ||
    (pattern.untyped !== undefined && untypedKey(value) === pattern.untyped) ||
    pattern.alternatives?.some((alternative) => matches(alternative, value)) === true ||
    ((pattern.hasEmptyObject ?? pattern.hasIntegerKeys) === true && equalsLogged(pattern.value, value))
  );
}

/** Lists every point at which a value does not match a pattern. */
export function differences(pattern: Pattern, value: TlaValue, path: string): readonly Difference[] {
  if (matches(pattern, value)) return [];
  const wholeValueDifference = [{ path, trace: pattern.json, specification: key(value) }];
  switch (pattern.type) {
    case 'whole':
    case 'resembles':
      return wholeValueDifference;
    case 'at':
      if (pattern.entries.length === 0) return wholeValueDifference;
      return pattern.entries.flatMap((entry) => {
        const inner = `${path}[${key(entry.argument).replaceAll('"', '')}]`;
        const entryValue = valueAt(value, entry);
        if (entryValue !== undefined) return differences(entry.pattern, entryValue, inner);
        return [{ path: inner, trace: entry.pattern.json, specification: undefined }];
      });
    case 'contains': {
      if (!(value instanceof TlaSet)) return wholeValueDifference;
      const missing = pattern.elements.filter(
        (element) => !value.elements.some((candidate) => matches(element, candidate)),
      );
      return missing.map(({ json }) => ({
        path,
        trace: { '#contains': [json] },
        specification: key(value),
      }));
    }
  }
}

/** A part of a value, with a path such as `balance.bob`. */
export interface OmittedPart {
  readonly path: string;
  readonly value: TlaValue;
}

/** Lists the parts of a value that a matching pattern says nothing about. */
export function omittedParts(pattern: Pattern, value: TlaValue, path: string): readonly OmittedPart[] {
  if (pattern.type === 'whole' || pattern.type === 'resembles' || typeof value !== 'object') return [];
  if (pattern.type === 'contains') {
    const isListed = (element: TlaValue): boolean =>
      pattern.elements.some(
        (part) => matches(part, element) && omittedParts(part, element, path).length === 0,
      );
    return value instanceof TlaSet && value.elements.every(isListed) ? [] : [{ path, value }];
  }
  if (pattern.entries.length === 0) return isEmpty(value) ? [] : [{ path, value }];
  const { domain, values } = entriesOf(value);
  const byKey = new Map(pattern.entries.map((entry) => [entry.key, entry]));
  return domain.flatMap((argument, i) => {
    const entry =
      byKey.get(traceKey(argument)) ??
      pattern.entries.find((other) =>
        equalsLogged(integerKey(other.argument) ?? other.argument, argument, other.arrays ?? anywhere),
      );
    const isField = typeof argument === 'string' && /^[a-z_]\w*$/i.test(argument);
    const inner = isField ? `${path}.${argument}` : `${path}[${key(argument)}]`;
    const part = values[i] as TlaValue;
    return entry === undefined ? [{ path: inner, value: part }] : omittedParts(entry.pattern, part, inner);
  });
}

/** Whether a value was read from `{}`. `[]` is read as a tuple and `{"#map":[]}` as a `TlaFunction`. */
export function isEmptyObject(logged: TlaValue): boolean {
  if (typeof logged !== 'object' || logged instanceof TlaSet || logged instanceof TlaFunction) return false;
  return !isTuple(logged) && Object.keys(logged).length === 0;
}

/** The number of times that `{}` occurs in a logged value. */
export function countEmptyObjects(logged: TlaValue): number {
  return countParts(logged, isEmptyObject);
}

/** The number of objects with integer keys in a logged value. */
export function countIntegerKeyed(logged: TlaValue): number {
  return countParts(logged, (part) => withIntegerKeys(part) !== undefined);
}

/** The number of non-empty arrays in a logged value. */
export function countArrays(logged: TlaValue): number {
  return countParts(logged, (part) => isTuple(part) && part.length > 0);
}

/** The function on 0..N-1 that an array may denote. */
export function zeroBased(items: readonly TlaValue[]): TlaValue {
  return mapping(items.map((item, i) => [i, item]));
}

/** The first argument of a non-empty function on 0..N-1 or on 1..N. Undefined for any other value. */
export function arrayStart(value: TlaValue): number | undefined {
  if (isTuple(value)) return value.length > 0 ? 1 : undefined;
  if (!(value instanceof TlaFunction)) return undefined;
  const [first] = value.domain;
  if (first !== 0 && first !== 1) return undefined;
  return value.domain.every((argument, i) => argument === first + i) ? first : undefined;
}

/** Most models have no function on 0..N-1, and comparing their sets element by element would take quadratic time. */
export function hasZeroBased(value: TlaValue): boolean {
  return traceKey(value).includes('(0 :> ');
}

/** Parses an object key such as `"1"` as an integer, if possible. JSON can write integer keys only as strings. */
export function integerKey(argument: TlaValue): number | undefined {
  return typeof argument === 'string' && /^(?:0|-?[1-9]\d{0,14})$/.test(argument)
    ? Number(argument)
    : undefined;
}

/** The function on integers that a logged object may denote; undefined if it has no integer key. */
export function withIntegerKeys(logged: TlaValue): TlaValue | undefined {
  if (typeof logged !== 'object' || logged instanceof TlaSet || isTuple(logged)) return undefined;
  const { domain, values } = entriesOf(logged);
  const isObject = domain.every((argument) => typeof argument === 'string');
  if (!isObject || domain.every((argument) => integerKey(argument) === undefined)) return undefined;
  return mapping(domain.map((argument, i) => [integerKey(argument) ?? argument, values[i] as TlaValue]));
}

function countParts(logged: TlaValue, isCounted: (part: TlaValue) => boolean): number {
  if (typeof logged !== 'object') return 0;
  const parts =
    logged instanceof TlaSet
      ? logged.elements
      : logged instanceof TlaFunction
        ? [...logged.domain, ...logged.values]
        : isTuple(logged)
          ? logged
          : Object.values<TlaValue>(logged);
  let count = Number(isCounted(logged));
  for (const part of parts) if (typeof part === 'object') count += countParts(part, isCounted);
  return count;
}

function isEmpty(value: TlaValue): boolean {
  if (typeof value !== 'object') return false;
  return (value instanceof TlaSet ? value.elements : entriesOf(value).domain).length === 0;
}

/**
 * Structural equality in which each `{}` of the logged value equals the empty set and the empty function, and a key
 * such as `"1"` may match an integer.
 *
 * @param arrays what a logged array may denote besides a sequence: a function on 0..N-1, or a set
 */
export function equalsLogged(
  logged: TlaValue,
  value: TlaValue,
  arrays?: ArrayPlace | 'or-set',
  path: string = typeof arrays === 'object' ? arrays.path : '',
): boolean {
  if (isTuple(logged) && arrays === 'or-set' && value instanceof TlaSet)
    return equalsLogged(set(logged), value, arrays);
  const equalsAt = (argument: TlaValue, loggedPart: TlaValue, part: TlaValue): boolean =>
    equalsLogged(loggedPart, part, arrays, typeof part === 'object' ? innerPath(path, { argument }) : path);
  if (isTuple(logged) && typeof arrays === 'object' && arrayStart(value) === 0) {
    const { values } = value as TlaFunction;
    return (
      values.length === logged.length &&
      logged.every((item, i) => equalsAt(i, item, values[i] as TlaValue)) &&
      arrays.mayStartAtZero(path)
    );
  }
  if (typeof logged !== 'object' || typeof value !== 'object') return traceKey(logged) === traceKey(value);
  if (isEmptyObject(logged)) return isEmpty(value);
  if (logged instanceof TlaSet || value instanceof TlaSet) {
    const inner = innerPath(path, 'element');
    return (
      logged instanceof TlaSet &&
      value instanceof TlaSet &&
      logged.elements.every((loggedElement) =>
        value.elements.some((element) => equalsLogged(loggedElement, element, arrays, inner)),
      ) &&
      value.elements.every((element) =>
        logged.elements.some((loggedElement) => equalsLogged(loggedElement, element, arrays, inner)),
      )
    );
  }
  const { domain, values } = entriesOf(logged);
  if (domain.length !== entriesOf(value).domain.length) return false;
  // A #map may have both 1 and "1", which must not match the same argument.
  const lookUp = domain.every((argument) => typeof argument === 'string') ? valueAt : valueAtExactKey;
  const place = typeof arrays === 'object' ? arrays : anywhere;
  return domain.every((argument, i) => {
    const entryValue = lookUp(value, { argument, key: traceKey(argument), arrays: place }, path);
    return entryValue !== undefined && equalsAt(argument, values[i] as TlaValue, entryValue);
  });
}

/** The arguments and values of a function, a record or a tuple, in the order of the arguments' keys. */
export function entriesOf(value: Exclude<TlaValue, number | bigint | boolean | string | symbol>): {
  readonly domain: readonly TlaValue[];
  readonly values: readonly TlaValue[];
} {
  if (value instanceof TlaFunction) return value;
  if (isTuple(value)) return { domain: value.map((_, i) => i + 1), values: value };
  const entries = Object.entries(value as { readonly [field: string]: TlaValue });
  entries.sort(([a], [b]) => (a < b ? -1 : 1));
  return { domain: entries.map(([field]) => field), values: entries.map(([, inner]) => inner) };
}

/** Applies a function to a logged argument. If a key such as `"1"` is not in the domain, tries the integer. */
function valueAt(value: TlaValue, entry: Omit<PatternEntry, 'pattern'>, path?: string): TlaValue | undefined {
  const entryValue = valueAtExactKey(value, entry, path);
  const integer = entryValue === undefined ? integerKey(entry.argument) : undefined;
  return integer === undefined ? entryValue : apply(value, key(integer));
}

/**
 * The value of a function at a logged argument, which may contain `{}` and arrays.
 *
 * @param path that of the function, if it is inside the logged value that `entry.arrays` describes
 */
function valueAtExactKey(
  value: TlaValue,
  entry: Omit<PatternEntry, 'pattern'>,
  path?: string,
): TlaValue | undefined {
  const entryValue = apply(value, entry.key);
  if (entryValue !== undefined || !(value instanceof TlaFunction) || typeof entry.argument !== 'object')
    return entryValue;
  // If only some arguments start at 0, an array would be ambiguous.
  const isZeroBased = value.domain.every(hasZeroBased);
  if (!isZeroBased && countEmptyObjects(entry.argument) === 0) return undefined;
  const { arrays = anywhere } = entry;
  const inner = path === undefined ? arrays.path : innerPath(path, 'argument');
  const starts = isZeroBased ? arrays : undefined;
  return value.values[
    value.domain.findIndex((argument) => equalsLogged(entry.argument, argument, starts, inner))
  ];
}

/** The value of a function, tuple or record at the argument with this `traceKey`. */
function apply(value: TlaValue, argument: string): TlaValue | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction) {
    const index = value.domain.findIndex((candidate) => traceKey(candidate) === argument);
    return index < 0 ? undefined : value.values[index];
  }
  if (isTuple(value)) {
    const index = Number(argument);
    return Number.isInteger(index) ? value[index - 1] : undefined;
  }
  const name = Object.keys(value).find((field) => key(field) === argument);
  return name === undefined ? undefined : value[name];
}

/** Creates a pattern that matches exactly one value. */
export function exactPattern(value: TlaValue, json: Json): Pattern & { readonly type: 'whole' } {
  const normalized = modelValuesToStrings(value);
  return { type: 'whole', value: normalized, key: key(normalized), json };
}

/**
 * Like `exactPattern`, for a value from Apalache, which appends types to names: `m1_OF_PERSON`.
 *
 * @param others further values that the JSON may denote
 */
export function typedPattern(value: TlaValue, json: Json, others: readonly TlaValue[] = []): Pattern {
  const whole = exactPattern(value, json);
  const untyped = untypedKey(whole.value);
  const isTyped = untyped !== whole.key;
  const alternatives = others.map((other) => (isTyped ? typedPattern : exactPattern)(other, json));
  return { ...whole, ...(isTyped && { untyped }), ...(others.length > 0 && { alternatives }) };
}

const traceKeys = new WeakMap<object, string>();

/** A value's canonical text with model values treated as strings, because a trace does not distinguish them. */
export function traceKey(value: TlaValue): string {
  if (typeof value !== 'object') return key(modelValuesToStrings(value));
  const cached = traceKeys.get(value);
  if (cached !== undefined) return cached;
  const text = key(modelValuesToStrings(value));
  traceKeys.set(value, text);
  return text;
}

function modelValuesToStrings(value: TlaValue): TlaValue {
  return mapNames(value, (name) => name);
}

/** Strips Apalache's type suffix: `m1` of the type PERSON is written `m1_OF_PERSON`. */
export function withoutType(name: string): string {
  return name.replace(/^(\w+)_OF_[A-Z_][A-Z0-9_]*$/, '$1');
}

const untypedKeys = new WeakMap<object, string>();

/** The `traceKey` of a value, ignoring Apalache's type suffixes. */
export function untypedKey(value: TlaValue): string {
  if (typeof value !== 'object') return key(mapNames(value, withoutType));
  const untyped = untypedKeys.get(value) ?? key(mapNames(value, withoutType));
  untypedKeys.set(value, untyped);
  return untyped;
}

/** The maximum number of strings in a value that are each tried as both a string and a model value. */
const maxAmbiguousNames = 6;

/**
 * Lists the values that a logged value may denote: a string that names a model value may be the string or the model
 * value. If there are many such strings, all occurrences of a name are resolved the same way. The last result resolves
 * every such string to its model value. Returns undefined if there are too many distinct names.
 */
export function resolveModelValues(
  value: TlaValue,
  modelValue: (name: string) => TlaValue | undefined,
): readonly TlaValue[] | undefined {
  if (typeof value === 'number') return [value];
  if (typeof value === 'string') {
    const resolved = modelValue(value);
    return resolved === undefined ? [value] : [value, resolved];
  }
  const occurrences: string[] = [];
  mapNames(value, (name) => {
    if (modelValue(name) !== undefined) occurrences.push(name);
    return name;
  });
  if (occurrences.length === 0) return [value];
  const names = [...new Set(occurrences)];
  const perOccurrence = occurrences.length <= maxAmbiguousNames;
  if (names.length > maxAmbiguousNames) return undefined;
  return Array.from({ length: 2 ** (perOccurrence ? occurrences : names).length }, (_, mask) => {
    let occurrence = 0;
    return mapNames(value, (name) => {
      const resolved = modelValue(name);
      if (resolved === undefined) return name;
      const bit = perOccurrence ? occurrence++ : names.indexOf(name);
      return (mask >> bit) % 2 === 1 ? resolved : name;
    });
  });
}

function mapNames(value: TlaValue, rename: (name: string) => TlaValue): TlaValue {
  const inner = (part: TlaValue): TlaValue => mapNames(part, rename);
  if (typeof value === 'symbol') return rename(nameOf(value));
  if (typeof value === 'string') return rename(value);
  if (typeof value !== 'object') return value;
  if (value instanceof TlaSet) return set(value.elements.map(inner));
  if (value instanceof TlaFunction) {
    return mapping(value.domain.map((argument, i) => [inner(argument), inner(value.values[i] as TlaValue)]));
  }
  if (isTuple(value)) return value.map(inner);
  const fields = Object.entries(value).map(([field, part]) => [rename(field), inner(part)] as const);
  // An object in a trace may be a function on model values.
  return fields.every(([name]) => typeof name === 'string') ? Object.fromEntries(fields) : mapping(fields);
}
