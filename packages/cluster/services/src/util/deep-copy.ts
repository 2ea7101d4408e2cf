/**
 * Copies arrays, plain objects, bytes, Dates, Maps and Sets. Unlike `structuredClone`, it keeps every type: a Buffer
 * stays a Buffer, and functions and instances of other classes are shared.
 */
export function deepCopy(value: unknown, copies: Map<object, object> = new Map()): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const copy = shallowCopy(value);
  if (copy === value || copy instanceof Uint8Array) return copy;
  copies.set(value, copy);
  // The keys of a Map and the elements of a Set are shared, because they are looked up by identity.
  if (copy instanceof Map) for (const [key, item] of copy) copy.set(key, deepCopy(item, copies));
  for (const [key, item] of Object.entries(value)) Reflect.set(copy, key, deepCopy(item, copies));
  return copy;
}

function shallowCopy(value: object): object {
  switch (Object.getPrototypeOf(value)) {
    case Object.prototype:
      return { ...value };
    case null:
      return Object.assign(Object.create(null) as object, value);
    case Array.prototype:
    case Uint8Array.prototype:
      return (value as unknown[] | Uint8Array).slice();
    case Buffer.prototype:
      return Buffer.from(value as Buffer);
    case Date.prototype:
      return new Date(value as Date);
    case Map.prototype:
      return new Map(value as Map<unknown, unknown>);
    case Set.prototype:
      return new Set(value as Set<unknown>);
    default:
      return value;
  }
}
