import { entriesOf, withoutType } from '@synod/state-space/core/internal';
import { isTuple, key, nameOf, quote, TlaSet, type TlaValue } from '@synod/tla';
import type { CallGenerator } from './codegen.js';

/** Maps the name of each model value to the name that denotes it in the generated TLA+ module. */
export type ModelValueNames = ReadonlyMap<string, string>;

/** Characters that a TLA+ string literal cannot contain. */
// oxlint-disable-next-line no-control-regex
const unrepresentable = /[\u0000-\u0008\u000B\u000E-\u001F\u007F]/;

/**
 * Generates the TLA+ expression for a value. A string that names a model value becomes that model value, which is what
 * a trace usually means.
 *
 * @returns undefined if TLC cannot represent the value: an integer of more than 32 bits, or a control character in a
 * string
 */
export function valueText(value: TlaValue, names: ModelValueNames, call: CallGenerator): string | undefined {
  const textsOf = (values: readonly TlaValue[]): readonly string[] | undefined => {
    const texts = values.map((inner) => valueText(inner, names, call));
    return texts.includes(undefined) ? undefined : (texts as readonly string[]);
  };
  if (typeof value === 'boolean') return String(value).toUpperCase();
  if (typeof value === 'bigint') return undefined;
  if (typeof value === 'number') return integerText(value, call);
  if (typeof value === 'string')
    return names.get(value) ?? names.get(withoutType(value)) ?? stringText(value);
  if (typeof value === 'symbol') return names.get(nameOf(value));
  if (value instanceof TlaSet) {
    const elements = textsOf(value.elements);
    return elements && `{${elements.join(', ')}}`;
  }
  if (isTuple(value)) {
    const elements = textsOf(value);
    return elements && `<<${elements.join(', ')}>>`;
  }
  const { domain, values } = entriesOf(value);
  if (domain.length === 0) return '<<>>';
  const fields = domain.filter((name) => typeof name === 'string').filter(isValidFieldName);
  if (fields.length === domain.length && !fields.some((field) => names.has(field))) {
    const texts = textsOf(values);
    return texts && `[${fields.map((field, i) => `${field} |-> ${texts[i]}`).join(', ')}]`;
  }
  const [args, results] = [textsOf(domain), textsOf(values)];
  const pairs = args && results && args.map((argument, i) => call(':>', argument, results[i] as string));
  return pairs?.reduce((merged, pair) => call('@@', merged, pair));
}

/** Whether a name is safe as a record field. It needs a lowercase letter, because reserved words are uppercase. */
function isValidFieldName(name: string): boolean {
  return /^\w*[a-z]\w*$/.test(name) && !/^(\d|[WS]F_)/.test(name);
}

/** The TLA+ literal for a string, if there is one. */
export function stringText(text: string): string | undefined {
  return unrepresentable.test(text) ? undefined : quote(text);
}

/** Whether a value contains a string that is also the name of a model value. */
export function namesModelValue(value: TlaValue, names: ModelValueNames): boolean {
  if (typeof value === 'string') return names.has(value);
  if (typeof value !== 'object') return false;
  if (value instanceof TlaSet) return value.elements.some((element) => namesModelValue(element, names));
  const { domain, values } = entriesOf(value);
  return [...domain, ...values].some((inner) => namesModelValue(inner, names));
}

/** TLC's integers have 32 bits. */
function integerText(value: number, call: CallGenerator): string | undefined {
  if (!Number.isInteger(value) || value < -(2 ** 31) || value >= 2 ** 31) return undefined;
  if (value >= 0) return String(value);
  // -2^31 cannot be written as a negation, because 2^31 overflows.
  return value === -(2 ** 31) ? call('-', call('-', 0, 2147483647), 1) : call('-', 0, -value);
}

/** The features of a value that determine whether TLC can compare it with another. */
type Shape =
  | { readonly type: 'model' | 'number' | 'string' | 'boolean' }
  /** The distinct shapes of its elements. */
  | { readonly type: 'set'; readonly elements: readonly Shape[] }
  /** The distinct shapes of its arguments, and the shapes of its values by argument key. */
  | {
      readonly type: 'function';
      readonly domain: readonly Shape[];
      readonly values: ReadonlyMap<string, Shape>;
    };

/**
 * Whether TLC is guaranteed to be able to construct a value. TLC sorts set elements and function arguments, and throws
 * if two of them are not comparable.
 */
export function isBuildable(value: TlaValue, names: ModelValueNames): boolean {
  if (typeof value !== 'object') return true;
  if (value instanceof TlaSet) {
    return (
      value.elements.every((element) => isBuildable(element, names)) && areComparable(value.elements, names)
    );
  }
  const { domain, values } = entriesOf(value);
  return [...domain, ...values].every((inner) => isBuildable(inner, names)) && areComparable(domain, names);
}

function areComparable(values: readonly TlaValue[], names: ModelValueNames): boolean {
  const shapes = shapesOf(values, names);
  return shapes.every((shape, i) => shapes.slice(i).every((other) => canCompare(shape, other)));
}

function shapesOf(values: readonly TlaValue[], names: ModelValueNames): readonly Shape[] {
  const shapesByKey = new Map<string, Shape>();
  for (const value of values) {
    const shape = shapeOf(value, names);
    shapesByKey.set(shapeKey(shape), shape);
  }
  return [...shapesByKey.values()];
}

function shapeOf(value: TlaValue, names: ModelValueNames): Shape {
  if (typeof value === 'symbol' || (typeof value === 'string' && names.has(value))) return { type: 'model' };
  if (typeof value === 'number' || typeof value === 'bigint') return { type: 'number' };
  if (typeof value === 'string') return { type: 'string' };
  if (typeof value === 'boolean') return { type: 'boolean' };
  if (value instanceof TlaSet) return { type: 'set', elements: shapesOf(value.elements, names) };
  const { domain, values } = entriesOf(value);
  const shapes = domain.map((argument, i) => [key(argument), shapeOf(values[i] as TlaValue, names)] as const);
  return { type: 'function', domain: shapesOf(domain, names), values: new Map(shapes) };
}

function shapeKey(shape: Shape): string {
  if (shape.type === 'set') return `{${shape.elements.map(shapeKey).toSorted().join()}}`;
  if (shape.type !== 'function') return shape.type;
  return `[${Array.from(shape.values, ([argument, value]) => `${argument}: ${shapeKey(value)}`).join()}]`;
}

/** A model value is comparable with anything. Two functions of different sizes are always comparable. */
function canCompare(a: Shape, b: Shape): boolean {
  if (a.type === 'model' || b.type === 'model') return true;
  if (a.type === 'set' && b.type === 'set') return canCompareAll(a.elements, b.elements);
  if (a.type !== 'function' || b.type !== 'function') return a.type === b.type;
  if (a.values.size !== b.values.size) return true;
  if (!canCompareAll(a.domain, b.domain)) return false;
  return Array.from(a.values).every(([argument, shape]) => {
    const counterpart = b.values.get(argument);
    return counterpart === undefined || canCompare(shape, counterpart);
  });
}

function canCompareAll(shapes: readonly Shape[], others: readonly Shape[]): boolean {
  return shapes.every((shape) => others.every((other) => canCompare(shape, other)));
}
