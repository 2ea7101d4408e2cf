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
 * The part of a value that a trace tells, or all of it. `readPattern` makes it from the JSON of a trace. A
 * string stands for the model value of that name and for the string.
 */
export type Pattern =
  /** The value is this one. */
  | {
      readonly type: 'whole';
      readonly value: TlaValue;
      readonly key: string;
      /** Its key without the types that Apalache adds to names, if it has such. */
      readonly untyped?: string;
      /** The JSON contains `{}`, which equals both the empty set and the empty function. */
      readonly hasEmptyObject?: true;
      readonly json: Json;
    }
  /** The value is a function or a record, and has values like these at these arguments. Without entries, the empty set matches too. */
  | { readonly type: 'at'; readonly entries: readonly PatternEntry[]; readonly json: Json }
  /** The value is a set, and for each of these some element of it is like it. */
  | { readonly type: 'contains'; readonly elements: readonly Pattern[]; readonly json: Json }
  /** The value is one that TLC writes as this in an error trace, where sets and tuples look alike. */
  | { readonly type: 'resembles'; readonly json: Json };

/** The value of a function at one argument. */
export interface PatternEntry {
  readonly argument: TlaValue;
  /** The argument's loose key. */
  readonly key: string;
  readonly pattern: Pattern;
}

/** Where a value is not as a pattern says. */
export interface Difference {
  /** `maxBal[a1]`, after the name of the variable. */
  readonly path: string;
  /** The value in the trace, as JSON. */
  readonly trace: Json;
  /** The value in the specification, as TLA+ text; undefined if there is none. */
  readonly specification: string | undefined;
}

/** Whether a value is as a pattern says. */
export function matches(pattern: Pattern, value: TlaValue): boolean {
  switch (pattern.type) {
    case 'whole':
      return (
        looseKey(value) === pattern.key ||
        (pattern.untyped !== undefined && untypedKey(value) === pattern.untyped) ||
        (pattern.hasEmptyObject === true && equalsLogged(pattern.value, value))
      );
    case 'at':
      if (pattern.entries.length === 0)
        return value instanceof TlaSet ? isEmpty(value) : typeof value === 'object';
      return pattern.entries.every((entry) => {
        const found = valueAt(value, entry);
        return found !== undefined && matches(entry.pattern, found);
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

/** Every place at which a value is not as a pattern says. */
export function differences(pattern: Pattern, value: TlaValue, path: string): readonly Difference[] {
  if (matches(pattern, value)) return [];
  const different = [{ path, trace: pattern.json, specification: key(value) }];
  switch (pattern.type) {
    case 'whole':
    case 'resembles':
      return different;
    case 'at':
      if (pattern.entries.length === 0) return different;
      return pattern.entries.flatMap((entry) => {
        const inner = `${path}[${key(entry.argument).replaceAll('"', '')}]`;
        const found = valueAt(value, entry);
        if (found !== undefined) return differences(entry.pattern, found, inner);
        return [{ path: inner, trace: entry.pattern.json, specification: undefined }];
      });
    case 'contains': {
      if (!(value instanceof TlaSet)) return different;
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

/** Whether a value was read from `{}`. `[]` is read as a tuple and `{"#map":[]}` as a `TlaFunction`. */
export function isEmptyObject(logged: TlaValue): boolean {
  if (typeof logged !== 'object' || logged instanceof TlaSet || logged instanceof TlaFunction) return false;
  return !isTuple(logged) && Object.keys(logged).length === 0;
}

/** The number of times that `{}` occurs in a logged value. */
export function countEmptyObjects(logged: TlaValue): number {
  if (typeof logged !== 'object') return 0;
  if (isEmptyObject(logged)) return 1;
  const parts =
    logged instanceof TlaSet
      ? logged.elements
      : logged instanceof TlaFunction
        ? [...logged.domain, ...logged.values]
        : Object.values<TlaValue>(logged);
  return parts.reduce((sum: number, part) => sum + countEmptyObjects(part), 0);
}

function isEmpty(value: TlaValue): boolean {
  if (typeof value !== 'object') return false;
  return (value instanceof TlaSet ? value.elements : entriesOf(value).domain).length === 0;
}

/** Structural equality in which each `{}` of the logged value equals the empty set and the empty function. */
function equalsLogged(logged: TlaValue, value: TlaValue): boolean {
  if (typeof logged !== 'object' || typeof value !== 'object') return looseKey(logged) === looseKey(value);
  if (isEmptyObject(logged)) return isEmpty(value);
  if (logged instanceof TlaSet || value instanceof TlaSet) {
    return (
      logged instanceof TlaSet &&
      value instanceof TlaSet &&
      logged.elements.every((one) => value.elements.some((other) => equalsLogged(one, other))) &&
      value.elements.every((other) => logged.elements.some((one) => equalsLogged(one, other)))
    );
  }
  const { domain, values } = entriesOf(logged);
  if (domain.length !== entriesOf(value).domain.length) return false;
  return domain.every((argument, i) => {
    const found = valueAt(value, { argument, key: looseKey(argument) });
    return found !== undefined && equalsLogged(values[i] as TlaValue, found);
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
  entries.sort(([one], [other]) => (one < other ? -1 : 1));
  return { domain: entries.map(([field]) => field), values: entries.map(([, inner]) => inner) };
}

/** The value of a function at a logged argument, which may contain `{}`. */
function valueAt(value: TlaValue, entry: Omit<PatternEntry, 'pattern'>): TlaValue | undefined {
  const found = apply(value, entry.key);
  if (found !== undefined || !(value instanceof TlaFunction) || countEmptyObjects(entry.argument) === 0)
    return found;
  return value.values[value.domain.findIndex((argument) => equalsLogged(entry.argument, argument))];
}

/** The value of a function, tuple or record at the argument with this loose key. */
function apply(value: TlaValue, argument: string): TlaValue | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction) {
    const index = value.domain.findIndex((candidate) => looseKey(candidate) === argument);
    return index < 0 ? undefined : value.values[index];
  }
  if (isTuple(value)) {
    const index = Number(argument);
    return Number.isInteger(index) ? value[index - 1] : undefined;
  }
  const name = Object.keys(value).find((field) => key(field) === argument);
  return name === undefined ? undefined : value[name];
}

/** A pattern that says the whole of a value. */
export function wholePattern(value: TlaValue, json: Json): Pattern & { readonly type: 'whole' } {
  const loose = loosen(value);
  return { type: 'whole', value: loose, key: key(loose), json };
}

/** The same for a value of Apalache, which adds their types to names: `m1_OF_PERSON`. */
export function typedPattern(value: TlaValue, json: Json): Pattern {
  const whole = wholePattern(value, json);
  const untyped = untypedKey(whole.value);
  return untyped === whole.key ? whole : { ...whole, untyped };
}

const known = new WeakMap<object, string>();

/** The key that a value has when model values and strings of one name are the same, as they are in a trace. */
export function looseKey(value: TlaValue): string {
  if (typeof value !== 'object') return key(loosen(value));
  const found = known.get(value);
  if (found !== undefined) return found;
  const loose = key(loosen(value));
  known.set(value, loose);
  return loose;
}

/** The value with a string in place of each model value. */
function loosen(value: TlaValue): TlaValue {
  return renamed(value, (name) => name);
}

/** The name of a value as a model has it: Apalache writes `m1`, of the type PERSON, as `m1_OF_PERSON`. */
export function withoutType(name: string): string {
  return name.replace(/^(\w+)_OF_[A-Z_][A-Z0-9_]*$/, '$1');
}

const untypedKeys = new WeakMap<object, string>();

/** The loose key of a value whose names may have types: with and without them they are the same. */
export function untypedKey(value: TlaValue): string {
  if (typeof value !== 'object') return key(renamed(value, withoutType));
  const found = untypedKeys.get(value) ?? key(renamed(value, withoutType));
  untypedKeys.set(value, found);
  return found;
}

/** As many strings of a value may be model values as well. */
const mostNames = 6;

/**
 * The values that a loose one may stand for: each of its strings that has the name of a model value is that or a string; if there
 * are many, all of one name are the same. Nothing if there are too many names. The last one has model values only.
 */
export function meanings(
  value: TlaValue,
  modelValue: (name: string) => TlaValue | undefined,
): readonly TlaValue[] | undefined {
  const places: string[] = [];
  renamed(value, (name) => {
    if (modelValue(name) !== undefined) places.push(name);
    return name;
  });
  const names = [...new Set(places)];
  const isEach = places.length <= mostNames;
  if (names.length > mostNames) return undefined;
  return Array.from({ length: 2 ** (isEach ? places : names).length }, (_, chosen) => {
    let place = 0;
    return renamed(value, (name) => {
      const model = modelValue(name);
      if (model === undefined) return name;
      const bit = isEach ? place++ : names.indexOf(name);
      return (chosen >> bit) % 2 === 1 ? model : name;
    });
  });
}

function renamed(value: TlaValue, rename: (name: string) => TlaValue): TlaValue {
  const inner = (part: TlaValue): TlaValue => renamed(part, rename);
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
