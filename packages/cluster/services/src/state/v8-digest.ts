import { types } from 'node:util';
import { DefaultDeserializer } from 'node:v8';
import { mixBytes } from './live-digest.js';

/** Decoding blocks the event loop, and takes several times this much memory. */
const maxChunkBytes = 16_777_216;

/** The first byte of V8's format. */
const versionTag = 0xff;

/**
 * Adds the value in a chunk from `v8.serialize` to a digest. The bytes would not do: they depend on how V8 happens to
 * represent arrays, numbers and strings in memory.
 *
 * @returns undefined if the chunk is anything but one serialized value
 */
export function addSerializedValue(digest: number, chunk: Uint8Array | string): number | undefined {
  if (typeof chunk === 'string' || chunk[0] !== versionTag || chunk.length > maxChunkBytes) return undefined;
  try {
    const deserializer = new DefaultDeserializer(chunk);
    deserializer.readHeader();
    const value: unknown = deserializer.readValue();
    return isAtEnd(deserializer) ? addValue(digest, value) : undefined;
  } catch {
    return undefined;
  }
}

function isAtEnd(deserializer: DefaultDeserializer): boolean {
  try {
    deserializer.readRawBytes(1);
    return false;
  } catch {
    return true;
  }
}

function addValue(initial: number, root: unknown): number {
  let digest = initial;
  const visited = new Map<object, number>();
  const pending = [root];
  while (pending.length > 0) {
    const value = pending.pop();
    if (typeof value !== 'object' || value === null) digest = mixBytes(digest, primitiveText(value));
    else if (visited.has(value)) digest = mixBytes(digest, `reference ${visited.get(value)}`);
    else {
      visited.set(value, visited.size);
      const parts = partsOf(value);
      digest = mixBytes(digest, `${Object.prototype.toString.call(value)} ${parts.length}`);
      for (const part of parts) pending.push(part);
    }
  }
  return digest;
}

function primitiveText(value: unknown): string {
  // JSON escapes lone surrogates, which UTF-8 would all turn into the same character.
  if (typeof value === 'string') return JSON.stringify(value);
  return Object.is(value, -0) ? '-0' : `${typeof value} ${String(value)}`;
}

function partsOf(value: object): readonly unknown[] {
  if (types.isMap(value)) return [...value].flat();
  if (types.isSet(value)) return [...value];
  if (types.isDate(value) || types.isBoxedPrimitive(value)) return [value.valueOf()];
  if (types.isRegExp(value)) return [String(value)];
  if (Error.isError(value)) return [value.name, value.message, value.cause];
  if (types.isAnyArrayBuffer(value)) return [new Uint8Array(value)];
  if (ArrayBuffer.isView(value))
    return [Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64')];
  const properties = Object.entries(value).flat();
  return Array.isArray(value) ? [value.length, ...properties] : properties;
}
