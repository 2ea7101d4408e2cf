import type { Field, Fields, MessageType } from './message-types.js';

/** Encodes a protobuf message incrementally. Each step yields a chunk or undefined; the last chunk is the return value. */
export type Chunks = Generator<Uint8Array | undefined, Uint8Array | undefined, undefined>;

/** The maximum `encodingCost` of a page, the part of a message that is encoded in one step of a few milliseconds. */
const maxPageCost = 262_144;

/** The fixed time and heap overhead of an object or buffer. */
const objectCost = 64;

/** Estimates the cost of encoding a value, in bytes. It stops counting beyond `max`. */
export function encodingCost(value: unknown, max: number = maxPageCost): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (value instanceof Uint8Array) return objectCost + value.length;
  let cost = objectCost;
  if (Array.isArray(value))
    for (let i = 0; i < value.length && cost <= max; i += 1) cost += 8 + encodingCost(value[i], max);
  else if (Symbol.iterator in value) return Infinity;
  else for (const name in value) cost += encodingCost((value as Fields)[name], max);
  return cost;
}

/** Whether a message must be encoded page by page: it is too large for one step, or contains a lazy iterable. */
export function isLarge(message: object): boolean {
  return encodingCost(message) > maxPageCost;
}

/** A part of a field: either a message that has only this field, or one nested message that must be split further. */
export type Page =
  | { readonly field: Field; readonly partial: object }
  | { readonly field: Field; readonly type: MessageType; readonly nested: object };

/** Only repeated fields make a message unbounded. A message that has none is small, so it is never split. */
function hasRepeatedField({ fields }: MessageType): boolean {
  return fields.some(
    ({ isRepeated, message }) => isRepeated || (message !== undefined && hasRepeatedField(message)),
  );
}

/** Splits a large message by field, and each repeated field into runs of elements. */
export function* splitMessage({ fields }: MessageType, message: object): Generator<Page, void, undefined> {
  for (const field of fields) {
    const value = (message as Fields)[field.name];
    if (value === undefined) continue;
    let elements: unknown[] = [];
    let cost = 0;
    const flush = (): Page => {
      const partial = { [field.name]: field.isRepeated ? elements : value };
      [elements, cost] = [[], 0];
      return { field, partial };
    };
    for (const element of field.isRepeated ? (value as Iterable<unknown>) : [value]) {
      const added = 8 + encodingCost(element);
      if (cost > 0 && cost + added > maxPageCost) yield flush();
      if (added > maxPageCost && field.message !== undefined && hasRepeatedField(field.message))
        yield { field, type: field.message, nested: element as object };
      else {
        elements.push(element);
        cost += added;
      }
    }
    if (cost > 0) yield flush();
  }
}
