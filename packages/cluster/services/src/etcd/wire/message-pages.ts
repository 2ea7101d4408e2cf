import type { Field, Fields, MessageType } from './message-types.js';

/** Generates an encoded message in chunks, and returns the last chunk. It yields undefined for a step without output. */
export type Chunks = Generator<Uint8Array | undefined, Uint8Array | undefined, undefined>;

/** The maximum weight (see `weightOf`) of a page, the part of a message that is encoded in one step of a few milliseconds. */
const pageWeight = 262_144;

/** The fixed time and heap overhead of an object or buffer. */
const objectWeight = 64;

/** Estimates the cost of encoding a value, in bytes. It stops counting beyond `max`. */
export function weightOf(value: unknown, max: number = pageWeight): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (value instanceof Uint8Array) return objectWeight + value.length;
  let weight = objectWeight;
  if (Array.isArray(value))
    for (let i = 0; i < value.length && weight <= max; i += 1) weight += 8 + weightOf(value[i], max);
  else if (Symbol.iterator in value) return Infinity;
  else for (const name in value) weight += weightOf((value as Fields)[name], max);
  return weight;
}

/** Whether a message must be encoded page by page: it is too large for one step, or has a lazy list. */
export function isLarge(message: object): boolean {
  return weightOf(message) > pageWeight;
}

/** A part of a field: either a message that has only this field, or one nested message that must be split further. */
export type Page =
  | { readonly field: Field; readonly partial: object }
  | { readonly field: Field; readonly type: MessageType; readonly nested: object };

/** Only repeated fields make a message unbounded. A message without any holds a few values at most, and is encoded whole. */
function hasList({ fields }: MessageType): boolean {
  return fields.some(({ isRepeated, message }) => isRepeated || (message !== undefined && hasList(message)));
}

/** Splits a large message by field, and each repeated field into runs of elements. */
export function* splitMessage({ fields }: MessageType, message: object): Generator<Page, void, undefined> {
  for (const field of fields) {
    const value = (message as Fields)[field.name];
    if (value === undefined) continue;
    let elements: unknown[] = [];
    let weight = 0;
    const flush = (): Page => {
      const partial = { [field.name]: field.isRepeated ? elements : value };
      [elements, weight] = [[], 0];
      return { field, partial };
    };
    for (const element of field.isRepeated ? (value as Iterable<unknown>) : [value]) {
      const added = 8 + weightOf(element);
      if (weight > 0 && weight + added > pageWeight) yield flush();
      if (added > pageWeight && field.message !== undefined && hasList(field.message))
        yield { field, type: field.message, nested: element as object };
      else {
        elements.push(element);
        weight += added;
      }
    }
    if (weight > 0) yield flush();
  }
}
