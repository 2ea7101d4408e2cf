import { Decoder, Encoder, ExtensionCodec } from '@msgpack/msgpack';
import { ServiceError } from './service-errors.js';

/**
 * Commands, questions and answers are plain data: null, booleans, numbers, texts, `Uint8Array`, `Date`, lists, and objects
 * of these. Members that are undefined are left out. Everything else is refused: MessagePack would lose it in silence.
 */
const extensionCodec = new ExtensionCodec();
// It is asked about each object, and has no bytes of its own for any.
extensionCodec.register({ type: 0, encode: refuseOthers, decode: () => undefined });
const encoder = new Encoder({ extensionCodec, ignoreUndefined: true });
const decoder = new Decoder({ extensionCodec });

/** @throws ServiceError `bad-data` if it is no plain data */
export function encodeData(value: unknown): Uint8Array {
  try {
    return encoder.encode(value);
  } catch (error) {
    if (error instanceof ServiceError) throw error;
    throw new ServiceError('bad-data', `this cannot be sent: ${(error as Error).message}.`);
  }
}

/** @throws RangeError or DecodeError if the bytes are none of `encodeData` */
export function decodeData(bytes: Uint8Array): unknown {
  return decoder.decode(bytes);
}

/** A copy, as one gets it over the network. @throws ServiceError `bad-data` if it is no plain data */
export function copyData(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? decodeData(Buffer.from(encodeData(value))) : value;
}

function refuseOthers(value: unknown): null {
  if (Array.isArray(value) || value instanceof Uint8Array) return null;
  if (typeof value === 'object') {
    const prototype: unknown = Object.getPrototypeOf(value);
    // That of a plain object has none itself, also if the object comes from another realm.
    if (prototype === null || Object.getPrototypeOf(prototype) === null) return null;
  }
  const name = typeof value === 'object' ? value?.constructor.name : typeof value;
  throw new ServiceError(
    'bad-data',
    `a ${name} cannot be sent: give plain data, which is null, booleans, numbers, texts, Uint8Array, Date, lists, and objects of these.`,
  );
}
