import { types } from 'node:util';
import { RuntimeError } from '@synod/runtime';

/**
 * The bytes of a command or a snapshot chunk, which may share its memory. JavaScript callers can pass anything, and
 * `new Uint8Array` would turn every Map, Date or object into no bytes.
 *
 * @throws RuntimeError `bad-data`
 */
export function bytesOf(data: unknown, subject: string): Uint8Array {
  if (data instanceof Uint8Array) return data;
  if (typeof data === 'string') return Buffer.from(data);
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (types.isAnyArrayBuffer(data)) return new Uint8Array(data);
  if (Array.isArray(data) && data.every(isByte)) return Uint8Array.from(data);
  const type = data instanceof Object ? data.constructor.name : typeof data;
  throw new RuntimeError(
    'bad-data',
    `${subject} must be a string or a Uint8Array, got a value of type ${type}.`,
  );
}

function isByte(value: unknown): value is number {
  return typeof value === 'number' && (value & 0xff) === value;
}
