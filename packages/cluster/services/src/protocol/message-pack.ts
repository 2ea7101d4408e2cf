// MessagePack loses some values. Members of all releases must decode a command to the same value and encode a result to
// the same bytes, so every correction is on the client's side: in the encoder of requests and the decoder of replies.
// The library has no hook for strings, so two of its private methods are wrapped.
// It is pinned to 3.1.3. Later versions reject the keys `constructor` and `prototype`, and replace an unpaired surrogate in
// a short string, so they would replay a stored log differently.
import { Decoder, decodeTimestampExtension, Encoder, EXT_TIMESTAMP, ExtensionCodec } from '@msgpack/msgpack';

const byteOrderMark = '\uFEFF';

/** The library passes longer strings to `TextDecoder`, which drops one leading U+FEFF. */
const maxExactBytes = 200;

/** @param check called for every value other than null, a boolean, a number or a string. It throws to reject it */
export function createEncoder(check: (value: unknown) => void): Encoder {
  const standard = new ExtensionCodec();
  return new Encoder({
    ignoreUndefined: true,
    extensionCodec: {
      tryToEncode(value) {
        check(value);
        return standard.tryToEncode(value, undefined);
      },
      decode: () => undefined,
    },
  });
}

export function createDecoder(extensionCodec: ExtensionCodec = new ExtensionCodec()): Decoder {
  // No client sends this extension, but a log that has it must replay as it always did.
  extensionCodec.register({ type: 0, encode: () => null, decode: () => undefined });
  return new Decoder({ extensionCodec });
}

/** An encoder that escapes or rejects the values that `createDecoder` would not reproduce. */
export function createRequestEncoder(check: (value: unknown) => void): Encoder {
  const encoder = createEncoder((value) => {
    check(value);
    if (value instanceof Date && Number.isNaN(value.getTime())) throw new Error('it has an invalid Date');
    if (Object.hasOwn(value as object, '__proto__')) throw new Error('it has the key "__proto__"');
  });
  const internals = encoder as unknown as { encodeString: (text: string) => void };
  const encodeString = internals.encodeString.bind(encoder);
  internals.encodeString = (text) => encodeString(escapeString(text));
  return encoder;
}

/** An unpaired surrogate may become U+FFFD, as in any UTF-8 text. Rejecting it would fail on text cut within an emoji. */
function escapeString(text: string): string {
  const losesMark = text.startsWith(byteOrderMark) && Buffer.byteLength(text) > maxExactBytes;
  return losesMark ? byteOrderMark + text : text;
}

interface DecoderInternals {
  readonly bytes: Uint8Array;
  readonly pos: number;
  decodeUtf8String: (length: number, headerLength: number) => string;
}

/** A decoder that recovers a leading U+FEFF and an invalid Date from the output of `createEncoder`. */
export function createReplyDecoder(): Decoder {
  const extensionCodec = new ExtensionCodec();
  extensionCodec.register({ type: EXT_TIMESTAMP, encode: () => null, decode: decodeDate });
  const decoder = createDecoder(extensionCodec);
  const internals = decoder as unknown as DecoderInternals;
  const decodeString = internals.decodeUtf8String.bind(decoder);
  internals.decodeUtf8String = (length, headerLength) => {
    const text = decodeString(length, headerLength);
    const hasLostMark = length > maxExactBytes && hasMarkAt(internals.bytes, internals.pos - length);
    return hasLostMark ? byteOrderMark + text : text;
  };
  return decoder;
}

function hasMarkAt(bytes: Uint8Array, offset: number): boolean {
  return bytes[offset] === 0xef && bytes[offset + 1] === 0xbb && bytes[offset + 2] === 0xbf;
}

/** An invalid Date is encoded as twelve zero bytes, and the epoch as four. */
function decodeDate(bytes: Uint8Array): Date {
  const isInvalid = bytes.length === 12 && bytes.every((byte) => byte === 0);
  return isInvalid ? new Date(Number.NaN) : decodeTimestampExtension(bytes);
}
