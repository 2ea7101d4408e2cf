import { InputError, type Place } from '../error.js';

// Node and browsers provide these classes, but the `lib` that this package compiles against does not declare them.
declare class TextDecoder {
  constructor(label: string, options: { readonly fatal: boolean; readonly ignoreBOM?: boolean });
  decode(bytes?: Uint8Array, options?: { readonly stream: boolean }): string;
}
declare class TextEncoder {
  encode(text: string): Uint8Array;
}

/** Encodes a string as UTF-8. */
export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** A text encoding, and the length of the byte-order mark in bytes. */
export interface TextEncoding {
  readonly name: 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32';
  readonly bomLength: number;
}

/**
 * Detects the encoding from the first four bytes. Windows PowerShell writes UTF-16 when output is redirected with `>`.
 * UTF-16 without a byte-order mark is recognized by a zero byte in its first character, because every supported input
 * starts with ASCII.
 */
export function detectEncoding(start: Uint8Array): TextEncoding {
  const first = Array.from(start.subarray(0, 4), (byte) => byte.toString(16).padStart(2, '0')).join('');
  const [, name, bomLength] = encodings.find(([bytes]) => bytes.test(first)) ?? [/^/, 'utf-8', 0];
  return { name, bomLength };
}

const encodings: readonly (readonly [firstBytes: RegExp, name: TextEncoding['name'], bomLength: number])[] = [
  [/^efbbbf/, 'utf-8', 3],
  [/^fffe0000/, 'utf-32', 4],
  [/^fffe/, 'utf-16le', 2],
  [/^feff/, 'utf-16be', 2],
  [/^(?:0000|..000000)/, 'utf-32', 0],
  [/^..00/, 'utf-16le', 0],
  [/^00../, 'utf-16be', 0],
];

/**
 * Decodes a file as UTF-8 or UTF-16, and strips the byte-order mark.
 *
 * @param place the file, for error messages
 * @throws InputError `encoding`, with the line of the first invalid byte
 */
export function decodeText(bytes: Uint8Array, place: Place = {}): string {
  const { name, bomLength } = detectEncoding(bytes);
  const content = bytes.subarray(bomLength);
  if (name === 'utf-8') {
    const text = strictDecoder()(content);
    if (text === undefined) throw invalidUtf8Error(content, place);
    return text;
  }
  const decode = utf16Decoder(name, place);
  return decode(content) + decode();
}

/**
 * Creates a streaming UTF-16 decoder. Call it without an argument to flush it.
 *
 * @throws InputError `encoding` for UTF-32; the returned decoder throws the same error for a truncated character
 */
export function utf16Decoder(name: TextEncoding['name'], place: Place): (bytes?: Uint8Array) => string {
  if (name === 'utf-32') throw encodingError('UTF-32 is not supported: save the file as UTF-8.', place);
  const decoder = new TextDecoder(name, { fatal: true, ignoreBOM: true });
  return (bytes) => {
    try {
      return decoder.decode(bytes, { stream: bytes !== undefined });
    } catch {
      const message = 'The file is UTF-16 and contains an incomplete character: save it as UTF-8.';
      throw encodingError(message, place);
    }
  };
}

/** Creates the error for invalid UTF-8, with the line and value of the first invalid byte. */
function invalidUtf8Error(bytes: Uint8Array, place: Place): InputError {
  // Invalid bytes decode to U+FFFD, so the re-encoded text first differs at the invalid sequence.
  const reencoded = new TextEncoder().encode(
    new TextDecoder('utf-8', { fatal: false, ignoreBOM: true }).decode(bytes),
  );
  let offset = bytes.findIndex((byte, index) => byte !== reencoded[index]);
  while (((reencoded[offset] as number) & 0xc0) === 0x80) offset -= 1;
  const line = bytes
    .subarray(0, offset)
    .reduce((count, byte) => (byte === 10 ? count + 1 : count), place.line ?? 1);
  if (isTruncated(bytes))
    return encodingError('The file is truncated in the middle of a character.', { ...place, line });
  const byte = (bytes[offset] as number).toString(16).toUpperCase().padStart(2, '0');
  const message = `Invalid UTF-8: line ${line} contains the byte ${byte}, which suggests another encoding such as Windows-1252. Save the file as UTF-8.`;
  return encodingError(message, { ...place, line });
}

/** Whether the bytes are valid UTF-8, apart from an incomplete last character. */
function isTruncated(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: true });
    return true;
  } catch {
    return false;
  }
}

function encodingError(message: string, place: Place): InputError {
  return new InputError('encoding', message, place);
}

/** Creates a UTF-8 decoder that returns undefined for invalid input. */
export function strictDecoder(): (bytes: Uint8Array) => string | undefined {
  const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  return (bytes) => {
    try {
      return decoder.decode(bytes);
    } catch {
      return undefined;
    }
  };
}
