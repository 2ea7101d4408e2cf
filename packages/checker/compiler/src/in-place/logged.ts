// Compares values with the JSON of a valid pattern. Any doubtful case gives up, so both answers are certain.
import type { Json } from '@synod/tla';
import type { Known } from '../plan/query/operators.js';
import { type Condition, lookUp } from './loops/indexes.js';
import { giveUp } from './values/budget.js';
import { keyOf, listText } from './values/canonical.js';
import { contains } from './values/compare.js';
import { asSequence, isSequence } from './values/functions.js';
import { apply, entry } from './values/tables.js';
import {
  domain,
  elements,
  type FunctionValue,
  int32,
  isFunction,
  isLarge,
  isSet,
  type Operand,
  type SetValue,
  SmallSet,
  type Value,
} from './values/values.js';

export type JsonObject = { readonly [name: string]: Json };

const maxFieldLists = 32;
const maxKnownValues = 500;
/** In characters of JSON. */
const maxKnownLength = 200;

/** The JSON of a key in a `#map` that has `{}`, or an integer written as a string. Those have their own rules there. */
const ambiguousKey = /{}|"-?\d+":|\["-?\d+",|^"-?\d+"$/;

export class LoggedValues {
  /** A `{}` matches more than empty values, which the ordinary engine must report. It is left the first one. */
  allowsEmptyObject = false;
  readonly #modelValue: (name: string) => symbol | undefined;
  readonly #knownValue: (json: Json) => Known;
  readonly #known = new Map<string, Known>();
  /** By some field names: the conditions of an index on those fields. */
  readonly #indexes = new Map<string, readonly Condition[]>();

  constructor(modelValue: (name: string) => symbol | undefined, knownValue: (json: Json) => Known) {
    this.#modelValue = modelValue;
    this.#knownValue = knownValue;
  }

  /** The candidates for a logged value, as the ordinary engine gets them. */
  known(json: Json): Known {
    const text = typeof json === 'object' ? JSON.stringify(json) : undefined;
    if (text === undefined || text.length > maxKnownLength) return this.#knownValue(json);
    if (this.#known.size === maxKnownValues) this.#known.clear();
    return this.#known.getOrInsertComputed(text, () => this.#knownValue(json));
  }

  /** @param isWhole whether an object must list every argument */
  matches(value: Value, json: Json, isWhole = false): boolean {
    if (value === json) return true;
    if (typeof json !== 'object') return typeof value === 'symbol' && value.description === json;
    if (Array.isArray(json)) return this.#matchesItems(value, json);
    let count = 0;
    for (const name of Object.keys(json ?? {})) {
      const part = (json as JsonObject)[name] as Json;
      if (name[0] === '#') return this.#matchesTagged(value, name, part, isWhole);
      const found = isFunction(value) ? this.#field(value, name) : undefined;
      if (found === undefined || !this.matches(found, part, isWhole)) return false;
      count += 1;
    }
    if (count > 0) return !isWhole || count === (value as FunctionValue).size;
    const isEmpty = json !== null && typeof value === 'object' && value.size === 0;
    return (isEmpty && (isWhole || this.allowsEmptyObject)) || giveUp('a {}');
  }

  /** The elements of a set that a scalar denotes. */
  members(set: Operand, json: string | number | boolean): Value[] {
    const value = typeof json === 'number' ? int32(json) : json;
    const name = typeof json === 'string' ? this.#modelValue(json) : undefined;
    if (name === undefined || !contains(set, name)) return contains(set, value) ? [value] : [];
    return contains(set, value) ? [name, value] : [name];
  }

  #matchesItems(value: Value, items: readonly Json[]): boolean {
    if (!isFunction(value) || value.size !== items.length) return false;
    if (!isSequence(value)) giveUp('an array that may start at 0');
    return items.every((item, i) => this.matches(apply(value, i + 1), item, true));
  }

  #matchesElements(set: SetValue, parts: readonly Json[]): boolean {
    const keys = new Set<unknown>();
    for (const part of parts) {
      const found = this.#find(set, part, true);
      if (found.length === 0) return false;
      for (const element of found) keys.add(set instanceof SmallSet ? element : keyOf(element));
    }
    return keys.size === set.size;
  }

  #matchesTagged(value: Value, tag: string, content: Json, isWhole: boolean): boolean {
    const parts = content as readonly Json[];
    if (tag === '#exact' || tag === '#tup') return this.matches(value, content, true);
    if (tag === '#contains')
      return isSet(value) && parts.every((part) => this.#find(value, part, false).length > 0);
    if (tag === '#set') return isSet(value) && this.#matchesElements(value, parts);
    if (tag !== '#map' || !isFunction(value)) return giveUp(tag);
    if (parts.length === 0) return this.matches(value, {}, isWhole);
    const hasEntries = (parts as readonly [Json, Json][]).every(([key, part]) => {
      const [argument, rival] = this.#find(domain(value), key, true);
      const needsExactSpelling = typeof key === 'object' || argument === undefined;
      if (rival !== undefined || (needsExactSpelling && ambiguousKey.test(JSON.stringify(key))))
        giveUp('an unclear key');
      return argument !== undefined && this.matches(apply(value, argument), part, isWhole);
    });
    return hasEntries && (!isWhole || parts.length === value.size);
  }

  /** The name of a field may be a string, a model value or an integer. */
  #field(f: FunctionValue, name: string): Value | undefined {
    const symbol = this.#modelValue(name);
    const byString = entry(f, name);
    const bySymbol = symbol && entry(f, symbol);
    if (byString !== undefined && bySymbol !== undefined) giveUp('an ambiguous key');
    return byString ?? bySymbol ?? (`${Number(name) | 0}` === name ? entry(f, Number(name) | 0) : undefined);
  }

  #find(set: SetValue, json: Json, isWhole: boolean): readonly Value[] {
    if (typeof json !== 'object') return this.members(set, json);
    const candidates = isLarge(set) ? this.#lookUp(set, json as JsonObject) : undefined;
    return elements(candidates ?? set).filter((element) => this.matches(element, json, isWhole));
  }

  /** The elements that agree with the scalars in a logged object or array. */
  #lookUp(set: SetValue, tagged: JsonObject): SetValue | undefined {
    const json = (tagged['#tup'] ?? tagged) as JsonObject;
    const names = Object.keys(json).filter((name) => typeof json[name] !== 'object' && name[0] !== '#');
    if (names.length === 0 || this.#indexes.size > maxFieldLists) return undefined;
    const isArray = Array.isArray(json);
    const partOf = (row: Value, name: string): Value | undefined => {
      if (!isFunction(row)) return undefined;
      const part = isArray ? entry(asSequence(row), Number(name) + 1) : this.#field(row, name);
      return typeof part === 'symbol' ? part.description : typeof part === 'object' ? undefined : part;
    };
    const conditions = this.#indexes.getOrInsertComputed(
      listText(Number(isArray), names),
      (): readonly Condition[] => [
        { relation: 'filter', column: (row) => names.every((name) => partOf(row, name) !== undefined) },
        {
          relation: '=',
          column: (row) =>
            listText(
              '<',
              names.map((name) => partOf(row, name) as Value),
            ).slice(1),
        },
      ],
    );
    return lookUp(set, conditions, [
      true,
      listText(
        '<',
        names.map((name) => json[name] as Value),
      ).slice(1),
    ]);
  }
}
