import type { Encoder } from '@msgpack/msgpack';
import { ServiceError } from './errors.js';
import { createDecoder, createEncoder, createReplyDecoder, createRequestEncoder } from './message-pack.js';
import { rejectionText } from './rejection-text.js';

const encoder = createEncoder(assertEncodable);
const decoder = createDecoder();
const requestEncoder = createRequestEncoder(assertPlainData);
const replyDecoder = createReplyDecoder();

/** Thrown for a value that is not plain data. */
export class EncodingError extends ServiceError {
  /** The message as stored in replicated results. It must not change, because members compare checksums of their results. */
  readonly #storedMessage: string;

  /** @param cause the encoder's own exception, if it threw one */
  constructor(storedMessage: string, cause?: unknown) {
    super('bad-data', rejectionText(storedMessage));
    if (cause !== undefined) this.cause = cause;
    this.#storedMessage = storedMessage;
  }

  get storedMessage(): string {
    return this.#storedMessage;
  }
}

/** @throws ServiceError `bad-data` if the value is not plain data */
export function encodeData(value: unknown): Uint8Array {
  return encodeWith(encoder, value);
}

/** Encodes a command or a query. @throws ServiceError `bad-data` if `decodeData` would not reproduce it */
export function encodeRequest(value: unknown): Uint8Array {
  return encodeWith(requestEncoder, value);
}

function encodeWith(chosen: Encoder, value: unknown): Uint8Array {
  try {
    return chosen.encode(value);
  } catch (error) {
    if (error instanceof ServiceError) throw error;
    // This wording is checksummed. `rejectionText` rewords it for users.
    throw new EncodingError(`this cannot be sent: ${(error as Error).message}.`, error);
  }
}

/** @throws RangeError or DecodeError if the bytes are malformed */
export function decodeData(bytes: Uint8Array): unknown {
  return decoder.decode(bytes);
}

/** Decodes a result or a reply for the caller. @throws ServiceError `bad-answer`, for example for the key `__proto__` */
export function decodeReply(bytes: Uint8Array): unknown {
  try {
    // Decode from a Buffer so that byte fields are Buffers too, which users can convert to strings.
    return replyDecoder.decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  } catch (error) {
    const message = `the request was executed, but its result cannot be decoded: ${(error as Error).message}.`;
    throw new ServiceError('bad-answer', message);
  }
}

/** Copies a reply as if it had been sent over the network. @throws ServiceError `bad-data` if it is not plain data */
export function copyData(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? decodeReply(encodeData(value)) : value;
}

/** Stored logs have checksums of results, so a result that an earlier release accepted must still be accepted. */
function assertEncodable(value: unknown): void {
  if (Array.isArray(value) || value instanceof Uint8Array || value instanceof Date) return;
  if (typeof value === 'object') {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === null || Object.getPrototypeOf(prototype) === null) return;
  }
  assertPlainData(value);
}

function isPlainData(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === Object.prototype || prototype === Buffer.prototype || prototype === null) return true;
  // `Array.prototype` is an array in every realm, and the prototype of a subclass is not.
  if (Array.isArray(value)) return Array.isArray(prototype) || Object.keys(value).length === value.length;
  if (value instanceof Uint8Array)
    return prototype === Uint8Array.prototype || Object.keys(value).length === value.length;
  if (value instanceof Date) return prototype === Date.prototype || Object.keys(value).length === 0;
  // A plain object from another realm.
  const inheritsNothing = Object.getPrototypeOf(prototype) === null && Object.keys(prototype).length === 0;
  return inheritsNothing && classNameOf(prototype) === 'Object';
}

function classNameOf(value: object): string {
  return (value.constructor as { readonly name: string } | undefined)?.name ?? 'Object';
}

/**
 * Commands, queries and results must be plain data: null, booleans, numbers, strings, `Uint8Array`, `Date`, and arrays
 * and objects of these. Undefined properties are omitted. Anything else is rejected, even a subclass that adds fields, because
 * MessagePack would silently lose information.
 */
function assertPlainData(value: unknown): void {
  const isObject = typeof value === 'object' && value !== null;
  if (isObject && isPlainData(value)) return;
  const name = isObject ? classNameOf(value) : typeof value;
  // This wording is checksummed. `rejectionText` rewords it for users.
  throw new EncodingError(
    `a ${name} cannot be sent: give plain data, which is null, booleans, numbers, texts, Uint8Array, Date, lists, and objects of these.`,
  );
}
