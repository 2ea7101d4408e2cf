import { Decoder, Encoder } from '@msgpack/msgpack';
import type { DecodedFrame, Frame } from './frame.js';
import { countElements } from './msgpack-scan.js';
import { validateFrame } from './validate-frame.js';
import { MalformedFrameError } from './validators.js';

/** The size of a frame's length prefix, a big-endian uint32. */
export const headerLength = 4;

/** The maximum number of map keys: enough for the largest allowed vector clock plus the frame's other fields. */
const maxKeys = 1100;

/** The maximum number of MessagePack elements: one for the frame, plus a key and a value per field. */
const maxElements = 1 + 2 * maxKeys;

/** The first byte of a frame that carries another protocol's bytes. MessagePack never uses it. */
const bytesTag = 0xc1;

const encoder = new Encoder({ ignoreUndefined: true });

/** Encodes a frame, with its length prefix. */
export function encodeFrame(frame: Frame): Buffer {
  if (frame.type === 'bytes') return encodeBytes(frame.bytes);
  const body = encoder.encodeSharedRef(frame);
  const bytes = Buffer.allocUnsafe(headerLength + body.length);
  bytes.writeUInt32BE(body.length);
  bytes.set(body, headerLength);
  return bytes;
}

function encodeBytes(content: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(headerLength + 1 + content.length);
  bytes.writeUInt32BE(1 + content.length);
  bytes[headerLength] = bytesTag;
  bytes.set(content, headerLength + 1);
  return bytes;
}

const decoder = new Decoder({
  // Read strings as bytes: msgpack's own decoder accepts invalid UTF-8, and drops a byte-order mark.
  rawStrings: true,
  // No frame has arrays, and msgpack would allocate one as soon as it reads its length.
  maxArrayLength: 0,
  maxExtLength: 0,
  maxMapLength: maxKeys,
  mapKeyConverter: (key) => {
    if (typeof key !== 'string') throw new MalformedFrameError('a map key is not a string');
    return key;
  },
});

/**
 * Decodes a frame without its length prefix. Never throws. The elements are counted first, because msgpack allocates
 * all of them before they can be validated; in a malicious frame, maps can even be keys of other maps.
 */
export function decodeFrame(bytes: Uint8Array): DecodedFrame {
  if (bytes[0] === bytesTag) return { type: 'bytes', bytes: bytes.subarray(1) };
  if (countElements(bytes, maxElements) > maxElements) {
    return { type: 'malformed', problem: 'too many fields' };
  }
  let value: unknown;
  try {
    value = decoder.decode(bytes);
  } catch (error) {
    // Any error from msgpack is caused by the input. None of its messages quotes the input.
    const reason = error instanceof Error ? error.message : String(error);
    return { type: 'malformed', problem: `invalid or unsupported MessagePack: ${reason}` };
  }
  return validateFrame(value);
}
