import { lookUp } from './lookup.js';
import { equal, nameOf, TlaFunction, TlaSet, type TlaValue } from './value.js';

/** A value of which only some parts are known: `.field`, `#index`, or under `''` the name of a string or a model value. */
export class KnownParts extends Map<string, PartialValue> {}

/** Undefined if nothing is known. */
export type PartialValue = TlaValue | KnownParts | undefined;

export function isExact(value: PartialValue): value is TlaValue {
  return value !== undefined && !(value instanceof KnownParts);
}

/** Visits the known scalars of a value. Two values differ if they have different texts at the same path. */
export function forEachScalar(
  value: PartialValue,
  path: string,
  visit: (path: string, text: string) => void,
): void {
  if (value === undefined || value instanceof TlaSet || value instanceof TlaFunction) return;
  if (typeof value !== 'object') visit(path, typeof value === 'symbol' ? nameOf(value) : String(value));
  else for (const [name, part] of partsOf(value)) forEachScalar(part, path + name, visit);
}

/** The parts of a tuple or a record. Names are escaped, so that no two paths are spelt alike. */
export function partsOf(value: object): KnownParts {
  if (value instanceof KnownParts) return value;
  if (Array.isArray(value)) return new KnownParts(value.map((item, index) => [`#${index}`, item]));
  return new KnownParts(Object.entries(value).map(([name, field]) => [fieldPart(name), field]));
}

function fieldPart(name: string): string {
  return `.${JSON.stringify(name)}`;
}

export function mayBeEqual(a: PartialValue, b: PartialValue): boolean {
  if (isExact(a) && isExact(b)) return equal(a, b);
  const texts = new Map<string, string>();
  let agrees = true;
  forEachScalar(a, '', (path, text) => texts.set(path, text));
  forEachScalar(b, '', (path, text) => (agrees &&= (texts.get(path) ?? text) === text));
  return agrees;
}

export function entryOf(f: PartialValue, argument: PartialValue): PartialValue {
  if (f instanceof KnownParts) return typeof argument === 'string' ? f.get(fieldPart(argument)) : undefined;
  return isExact(argument) ? lookUp(f, argument) : undefined;
}

export function isElement(element: PartialValue, of: PartialValue): boolean | undefined {
  if (!(of instanceof TlaSet)) return undefined;
  if (isExact(element)) return of.has(element);
  return of.elements.some((candidate) => mayBeEqual(element, candidate)) ? undefined : false;
}
