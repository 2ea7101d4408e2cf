import { getBOMEncoding, TextDecoder, TextEncoder } from '@exodus/bytes/encoding-lite.js';
import { utf8toString, utf8toStringLoose } from '@exodus/bytes/utf8.js';

/** Creates the caller's kind of error. */
export type Reject = (message: string, line: number) => Error;

/**
 * Stands for invalid bytes in decoded text, until a parser knows whether they are in a comment or in a value. U+FFFD
 * would not do, nor would any other character, because programs may log it. No valid file decodes to a lone surrogate.
 */
const invalid = '\udfff';

/** With the flag `u`, it does not match the second half of a pair. */
const invalidPattern = /\udfff/u;

/** Why a value is refused: Latin-1's "é" and "è" would otherwise be the same value. */
export const invalidBytesMessage =
  'this line has bytes that are not valid UTF-8 or UTF-16, such as Latin-1 or a truncated character: save the file as UTF-8';

const nulMessage =
  'the file has NUL bytes, so it is UTF-16 without a byte-order mark, UTF-32, or not text: save it as UTF-8';

const newline = 10;
const encoder = new TextEncoder();

/** The encoding of a file that starts with these bytes. */
export function encodingOf(start: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  return getBOMEncoding(start) ?? 'utf-8';
}

/**
 * Decodes a file, without its byte-order mark. It may have invalid bytes: check values with {@link hasInvalidBytes}.
 *
 * @param file its bytes, or text from `readFileSync(path, 'utf8')`, which keeps the mark
 * @throws the error of `reject` for UTF-16 without a mark
 */
export function decode(file: Uint8Array | string, reject: Reject): string {
  if (typeof file === 'string') return file.startsWith('\ufeff') ? file.slice(1) : file;
  const transcode = createTranscoder(reject);
  const bytes = concatBytes([transcode(file), transcode()]);
  return decodeUtf8(bytes) ?? Array.from(linesOf(bytes), decodeLine).join('');
}

function decodeLine(line: Uint8Array): string {
  return decodeUtf8(line) ?? decodeLossy(line).replaceAll('\ufffd', invalid);
}

/** Decodes a part of a file, in which U+FEFF is a character like any other. Returns undefined if it is invalid. */
export function decodeUtf8(bytes: Uint8Array): string | undefined {
  try {
    return utf8toString(bytes);
  } catch {
    return undefined;
  }
}

/** Like {@link decodeUtf8}, but with U+FFFD for invalid bytes. The result is for messages, never for values. */
export function decodeLossy(bytes: Uint8Array): string {
  return utf8toStringLoose(bytes);
}

/** Whether invalid UTF-8 is only cut short, as when its writer was stopped. */
export function endsInsideCharacter(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: true });
    return true;
  } catch {
    return false;
  }
}

/** Encodes text as UTF-8. What was invalid in its file becomes the byte FF, which UTF-8 never has. */
export function encodeText(text: string): Uint8Array {
  if (!hasInvalidBytes(text)) return encoder.encode(text);
  return concatBytes(
    text.split(invalidPattern).flatMap((part) => [Uint8Array.of(0xff), encoder.encode(part)]),
  ).subarray(1);
}

/** Whether a part of a decoded file comes from invalid bytes. */
export function hasInvalidBytes(text: string): boolean {
  return invalidPattern.test(text);
}

/**
 * Returns a decoded file that has no comments.
 *
 * @throws the error of `reject` for the first line with invalid bytes
 */
export function requireValid(text: string, reject: Reject): string {
  if (!hasInvalidBytes(text)) return text;
  throw reject(invalidBytesMessage, text.split(/\r\n?|\n/).findIndex(hasInvalidBytes) + 1);
}

/** Converts the next chunk of a file. Call it without an argument at the end. */
export type Transcoder = (chunk?: Uint8Array | string) => Uint8Array;

/**
 * Converts a stream to UTF-8 without a byte-order mark. UTF-8 is not copied, and invalid bytes stay invalid, so the
 * reader finds them with their line.
 *
 * @throws the error of `reject`, from the transcoder, for UTF-16 without a mark
 */
export function createTranscoder(reject: Reject): Transcoder {
  let start: Uint8Array = new Uint8Array();
  let convert: ((bytes?: Uint8Array) => Uint8Array) | undefined;
  return (chunk) => {
    const bytes = typeof chunk === 'string' ? encodeText(chunk) : chunk;
    if (convert !== undefined) return convert(bytes);
    if (bytes !== undefined) start = concatBytes([start, bytes]);
    // A pipe may deliver the mark a byte at a time, but its writer may be waiting for the answer to a line.
    if (bytes !== undefined && start.length < 4 && !start.includes(newline)) {
      start = Uint8Array.from(start);
      return new Uint8Array();
    }
    const encoding = getBOMEncoding(start);
    convert = encoding === null || encoding === 'utf-8' ? unchanged : fromUtf16(encoding);
    const first = convert(encoding === 'utf-8' ? start.subarray(3) : start);
    start = new Uint8Array();
    if (hasNulPadding(first)) throw reject(nulMessage, 1);
    return bytes === undefined ? concatBytes([first, convert()]) : first;
  };
}

const unchanged = (bytes: Uint8Array = new Uint8Array()): Uint8Array => bytes;

function fromUtf16(encoding: string): (bytes?: Uint8Array) => Uint8Array {
  const decoder = new TextDecoder(encoding);
  // Only a decoder that throws tells invalid bytes from a U+FFFD in the file, but it loses the text around them.
  const validator = new TextDecoder(encoding, { fatal: true });
  let isValid = true;
  return (bytes) => {
    const options = { stream: bytes !== undefined };
    const text = decoder.decode(bytes, options);
    try {
      if (isValid) validator.decode(bytes, options);
    } catch {
      isValid = false;
    }
    return encodeText(isValid ? text : text.replaceAll('\ufffd', invalid));
  };
}

/**
 * Whether the file or one of its first lines starts like UTF-16. NUL is valid UTF-8, so a reader might skip such lines.
 * Other NULs are different: crashes leave runs of them behind, and servers log binary requests.
 */
function hasNulPadding(bytes: Uint8Array): boolean {
  return /^.?\0|\n\0?[^\0]\0[^\0]/s.test(decodeLossy(bytes.subarray(0, 1024)));
}

function* linesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(newline, start) + 1 || bytes.length;
    yield bytes.subarray(start, end);
    start = end;
  }
}

/** Joins chunks. A single one is not copied. */
export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  const filled = parts.filter(({ length }) => length > 0);
  if (filled.length === 1) return filled[0] as Uint8Array;
  const bytes = new Uint8Array(filled.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of filled) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
