import { Decoder, Encoder, ExtensionCodec } from '@msgpack/msgpack';
import { ServiceError } from './errors.js';
import { rejectionText } from './rejection-text.js';

/**
 * Commands, queries and results must be plain data: null, booleans, numbers, strings, `Uint8Array`, `Date`, and arrays
 * and objects of these. Undefined properties are omitted. Anything else is rejected, because MessagePack would silently
 * lose information.
 */
const extensionCodec = new ExtensionCodec();
// This extension encodes nothing. It is a hook that the encoder calls for every object.
extensionCodec.register({ type: 0, encode: assertPlainData, decode: () => undefined });
const encoder = new Encoder({ extensionCodec, ignoreUndefined: true });
const decoder = new Decoder({ extensionCodec });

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
  try {
    return encoder.encode(value);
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

/** Copies a value as if it had been sent over the network. @throws ServiceError `bad-data` if it is not plain data */
export function copyData(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? decodeData(Buffer.from(encodeData(value))) : value;
}

function assertPlainData(value: unknown): null {
  if (Array.isArray(value) || value instanceof Uint8Array) return null;
  if (typeof value === 'object') {
    const prototype: unknown = Object.getPrototypeOf(value);
    // The prototype of a plain object has no prototype itself, even if the object comes from another realm.
    if (prototype === null || Object.getPrototypeOf(prototype) === null) return null;
  }
  const name = typeof value === 'object' ? value?.constructor.name : typeof value;
  // This wording is checksummed. `rejectionText` rewords it for users.
  throw new EncodingError(
    `a ${name} cannot be sent: give plain data, which is null, booleans, numbers, texts, Uint8Array, Date, lists, and objects of these.`,
  );
}
