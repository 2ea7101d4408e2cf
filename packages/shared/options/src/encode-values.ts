// The one translation of a program's JavaScript values into the JSON of the trace format.
import { isDeclaredModelValue } from './model-value-names.js';
import { className, gettersOf, hasHiddenState, isPlainObject, tagOf } from './objects.js';

/** A value that the trace format cannot hold. A field with such a value is omitted, and an element becomes `null`. */
export interface DroppedValue {
  /** Such as `params.who` or `state.queue[2]`. */
  readonly path: string;
  /** Such as `undefined` or `a function`. */
  readonly description: string;
  /** Whether it is an undefined field of an object, which JavaScript code often treats as absent. */
  readonly isUnsetField: boolean;
  /** Whether it is a getter of a class, which may be just a convenience. */
  readonly isGetter?: boolean;
}

export interface Encoded {
  readonly json: unknown;
  readonly dropped: readonly DroppedValue[];
}

export interface EncodeOptions {
  /** Drops class instances and ignores `toJSON`. By default, both are treated as `JSON.stringify` treats them. */
  readonly dropsInstances?: boolean;
  /** Drops model values, as version 1.1.0 did. */
  readonly dropsModelValues?: boolean;
  /** Lists each ignored key such as `Symbol.for('a')`. Without the model, it may be a model value after all. */
  readonly listsSymbolKeys?: boolean;
}

interface Walk {
  readonly options: EncodeOptions;
  readonly dropped: DroppedValue[];
  /** The enclosing objects. */
  readonly ancestors: object[];
}

/**
 * How a value is compared. Objects are `partial`, except inside an array, a Set or a Map. A `list`, such as `state` or
 * `params`, only holds partial values and is not a value itself.
 */
type Position = 'list' | 'partial' | 'exact' | 'pairs' | 'pair' | 'uncompared';

/**
 * Encodes the variables or parameters of one step. The result is a deep copy, so later mutation cannot affect it.
 *
 * @param path their name in messages
 * @throws TypeError for a cycle, and for an object that would be written as `{}` whatever it contains
 */
export function encodeObservation(values: unknown, path: string, options: EncodeOptions = {}): Encoded {
  const walk: Walk = { options, dropped: [], ancestors: [] };
  return { json: encode(values, '', path, 'list', walk), dropped: walk.dropped };
}

const linePositions: ReadonlyMap<string, Position> = new Map([
  ['init', 'list'],
  ['params', 'list'],
  ['state', 'list'],
  ['derived', 'list'],
  ['meta', 'uncompared'],
]);

/** Prepares a header or an event for `JSON.stringify`. Its own fields may be undefined. It throws as `encodeObservation` does. */
export function encodeLine(
  line: object,
  options: EncodeOptions = {},
): Encoded & { readonly json: Readonly<Record<string, unknown>> } {
  const walk: Walk = { options, dropped: [], ancestors: [line] };
  const json: Record<string, unknown> = { ...(serializable(line, '') as object) };
  for (const name in json) {
    const value = json[name];
    if (value !== undefined && !isPlainJson(value))
      json[name] = encode(value, name, name, linePositions.get(name) ?? 'exact', walk);
  }
  return { json, dropped: walk.dropped };
}

/**
 * Returns undefined for a dropped value.
 *
 * @param key the value's name or index in the JSON, for `toJSON`
 */
function encode(
  source: unknown,
  key: string | number,
  path: string,
  position: Position,
  walk: Walk,
  isField = false,
): unknown {
  if (isScalar(source)) return source;
  const { dropsInstances = false } = walk.options;
  const value = dropsInstances ? source : serializable(source, key);
  if (isScalar(value)) return value;
  if (typeof value === 'bigint')
    return Number.isSafeInteger(Number(value)) ? Number(value) : { '#bigint': String(value) };
  const name = modelValueName(value, walk.options);
  if (name !== undefined) return name;
  if (typeof value === 'object' && (!dropsInstances || isData(value))) {
    if (walk.ancestors.includes(value)) throw new TypeError(`${path} is circular`);
    walk.ancestors.push(value);
    const json = encodeObject(value, path, position, walk);
    walk.ancestors.pop();
    return json;
  }
  if (position !== 'uncompared')
    walk.dropped.push({ path, description: describe(value), isUnsetField: isField && value === undefined });
  return undefined;
}

function encodeObject(value: object, path: string, position: Position, walk: Walk): unknown {
  const encodeElement = (element: unknown, index: number): unknown =>
    encode(element, index, `${path}[${index}]`, elementPosition(position, index), walk) ?? null;
  if (Array.isArray(value)) return Array.from(value, encodeElement);
  const tag = tagOf(value);
  if (tag === 'Set') return { '#set': Array.from(value as Set<unknown>, encodeElement) };
  if (tag === 'Map') return encodeMap(value as Map<unknown, unknown>, path, position, walk);
  const record: Record<string, unknown> = {};
  for (const [name, inner] of fieldsOf(value, walk.options))
    setField(record, name, encode(inner, name, `${path}.${name}`, fieldPosition(position, name), walk, true));
  if (position !== 'uncompared' && walk.options.listsSymbolKeys === true)
    for (const [name] of symbolKeys(value, walk.options))
      if (!isDeclaredModelValue(name))
        walk.dropped.push({ path: `${path}.${name}`, description: 'a symbol key', isUnsetField: false });
  for (const name of position === 'uncompared' ? [] : gettersOf(value))
    walk.dropped.push({
      path: `${path}.${name}`,
      description: 'a getter',
      isUnsetField: false,
      isGetter: true,
    });
  // `{}` is a wildcard.
  if (position === 'uncompared' || !hasHiddenState(value) || Object.keys(record).length > 0) return record;
  throw new TypeError(
    `cannot read the contents of an instance of ${className(value)}; pass plain data, or define toJSON`,
  );
}

function encodeMap(
  map: ReadonlyMap<unknown, unknown>,
  path: string,
  position: Position,
  walk: Walk,
): unknown {
  // `{}` would match every function, whereas `[]` matches only the empty one.
  if (map.size === 0) return [];
  const valuePosition = position === 'list' ? 'partial' : exactWithin(position);
  // A key that only its `toJSON` makes a string is no field name: version 1.1.0 wrote `#map`, and its traces must resume.
  const names = new Set(
    Array.from(map.keys(), (key) => (typeof key === 'string' ? key : modelValueName(key, walk.options))),
  );
  const isRecord =
    names.size === map.size && [...names].every((name) => name !== undefined && name[0] !== '#');
  const pairs = Array.from(map, ([source, value]): readonly [unknown, unknown] => {
    const key = encode(source, 0, `${path}[a key]`, exactWithin(position), walk) ?? null;
    const inner = typeof key === 'string' ? `${path}.${key}` : `${path}[${JSON.stringify(key)}]`;
    return [key, encode(value, isRecord ? (key as string) : 1, inner, valuePosition, walk)];
  });
  const json = isRecord
    ? toRecord(pairs as readonly Entry[])
    : { '#map': pairs.map(([key, value]) => [key, value ?? null]) };
  // Without the tag, only the keys that the Map has would be compared, and a missing entry would pass.
  return position === 'partial' ? { '#exact': json } : json;
}

function elementPosition(position: Position, index: number): Position {
  if (position === 'pairs') return 'pair';
  return position === 'list' || (position === 'pair' && index === 1) ? 'partial' : exactWithin(position);
}

function fieldPosition(position: Position, name: string): Position {
  if (position === 'list') return 'partial';
  if (position !== 'partial') return exactWithin(position);
  if (name === '#contains') return 'list';
  if (name === '#map') return 'pairs';
  return name.startsWith('#') ? 'exact' : 'partial';
}

function exactWithin(position: Position): Position {
  return position === 'uncompared' ? position : 'exact';
}

type Entry = readonly [name: string, value: unknown];

function toRecord(entries: readonly Entry[]): Record<string, unknown> {
  const record: Record<string, unknown> = {};
  for (const [name, json] of entries) setField(record, name, json);
  return record;
}

/** Several times faster than `Object.fromEntries`. */
function setField(record: Record<string, unknown>, name: string, json: unknown): void {
  if (json === undefined) return;
  // Assigning to this name would set the prototype.
  if (name === '__proto__') Object.defineProperty(record, name, { value: json, enumerable: true });
  else record[name] = json;
}

/** The enumerable fields of an object, including those whose key is a model value, but not a brand. */
export function fieldsOf(value: object, options: EncodeOptions = {}): readonly Entry[] {
  const fields: Entry[] = Object.entries(value);
  for (const [name, symbol] of symbolKeys(value, options))
    if (isDeclaredModelValue(name)) fields.push([name, Reflect.get(value, symbol)]);
  return fields;
}

/** The enumerable keys that look like model values. */
function symbolKeys(
  value: object,
  options: EncodeOptions,
): readonly (readonly [name: string, key: symbol])[] {
  const keys: [string, symbol][] = [];
  for (const symbol of Object.getOwnPropertySymbols(value)) {
    const name = modelValueName(symbol, options);
    if (name !== undefined && Object.prototype.propertyIsEnumerable.call(value, symbol))
      keys.push([name, symbol]);
  }
  return keys;
}

/** `modelValue(name)` is a registered symbol. Those of libraries, such as `immer-draftable`, are not TLA+ names. */
function modelValueName(value: unknown, { dropsModelValues }: EncodeOptions): string | undefined {
  const name = typeof value === 'symbol' && dropsModelValues !== true ? Symbol.keyFor(value) : undefined;
  return name !== undefined && /^\w+$/.test(name) ? name : undefined;
}

const boxTags: ReadonlySet<string> = new Set(['String', 'Number', 'Boolean']);

/** What `JSON.stringify` writes in place of a value. */
function serializable(source: unknown, key: string | number): unknown {
  const custom = source as { readonly toJSON?: ((key: string) => unknown) | undefined } | null | undefined;
  const value = typeof custom?.toJSON === 'function' ? custom.toJSON(String(key)) : source;
  const isBoxed = typeof value === 'object' && value !== null && boxTags.has(tagOf(value));
  return isBoxed ? value.valueOf() : value;
}

function isScalar(value: unknown): value is string | number | boolean | null {
  return (
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' || value === null
  );
}

function isData(value: object): boolean {
  return isPlainObject(value) || Array.isArray(value) || isMap(value) || tagOf(value) === 'Set';
}

function describe(value: unknown): string {
  if (value === undefined) return 'undefined';
  return `a ${typeof value === 'object' && value !== null ? className(value) : typeof value}`;
}

export function isMap(value: unknown): value is ReadonlyMap<unknown, unknown> {
  return typeof value === 'object' && value !== null && tagOf(value) === 'Map';
}

/** Whether encoding would only copy a value. This is several times faster, and false when in doubt. */
function isPlainJson(value: unknown, levels = 32): boolean {
  if (typeof value !== 'object' || value === null) return isScalar(value);
  if (levels === 0) return false;
  if (Array.isArray(value)) {
    for (const element of value) if (!isPlainJson(element, levels - 1)) return false;
    return !('toJSON' in value);
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  const record = value as Readonly<Record<string, unknown>>;
  for (const name in record) if (!isPlainJson(record[name], levels - 1)) return false;
  return Object.getOwnPropertySymbols(value).length === 0;
}
