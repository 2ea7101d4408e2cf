import { InputError, type Place } from './error.js';

// Of what Node and browsers have, but the libraries that this package is compiled against do not say.
declare class TextDecoder {
  constructor(label: string, options: { readonly fatal: boolean; readonly ignoreBOM?: boolean });
  decode(bytes?: Uint8Array, options?: { readonly stream: boolean }): string;
}
declare class TextEncoder {
  encode(text: string): Uint8Array;
}

/** The bytes of a text in UTF-8. */
export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** How the characters of a text are written as bytes, and how many bytes at its start only say so. */
export interface TextEncoding {
  readonly name: 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32';
  readonly mark: number;
}

/**
 * The encoding of a text, by its first bytes: four of them, or all that there are. Windows PowerShell writes UTF-16 where
 * `>` sends a command's output to a file. Without a mark, UTF-16 shows by the zero beside its first character: no text
 * that is read here begins with anything but ASCII and has a zero there.
 */
export function encodingOf(start: Uint8Array): TextEncoding {
  const first = Array.from(start.subarray(0, 4), (byte) => byte.toString(16).padStart(2, '0')).join('');
  const [, name, mark] = encodings.find(([bytes]) => bytes.test(first)) ?? [/^/, 'utf-8', 0];
  return { name, mark };
}

const encodings: readonly (readonly [first: RegExp, name: TextEncoding['name'], mark: number])[] = [
  [/^efbbbf/, 'utf-8', 3],
  [/^fffe0000/, 'utf-32', 4],
  [/^fffe/, 'utf-16le', 2],
  [/^feff/, 'utf-16be', 2],
  [/^(?:0000|..000000)/, 'utf-32', 0],
  [/^..00/, 'utf-16le', 0],
  [/^00../, 'utf-16be', 0],
];

/**
 * The text that a file's bytes are, without its byte-order mark: UTF-8, or UTF-16 as Windows writes it.
 *
 * @param place the file, for the message
 * @throws InputError `encoding`, with the line of the first byte that is not text
 */
export function decodeText(bytes: Uint8Array, place: Place = {}): string {
  const { name, mark } = encodingOf(bytes);
  const content = bytes.subarray(mark);
  if (name === 'utf-8') {
    const text = strictDecoder()(content);
    if (text === undefined) throw notUtf8Text(content, place);
    return text;
  }
  const decode = wideDecoder(name, place);
  return decode(content) + decode();
}

/**
 * Decodes a text that is not UTF-8 piece by piece. At the end it is called without one.
 *
 * @throws InputError `encoding` for what is not read, and from the decoder for a character that is cut
 */
export function wideDecoder(name: TextEncoding['name'], place: Place): (bytes?: Uint8Array) => string {
  if (name === 'utf-32') throw unreadable('This is UTF-32 text: save the file as UTF-8.', place);
  const decoder = new TextDecoder(name, { fatal: true, ignoreBOM: true });
  return (bytes) => {
    try {
      return decoder.decode(bytes, { stream: bytes !== undefined });
    } catch {
      const message = 'This is UTF-16 text, and a character in it is cut: save the file again, as UTF-8.';
      throw unreadable(message, place);
    }
  };
}

/** The error for bytes that are not UTF-8, which names the line and the byte where they stop being it. */
function notUtf8Text(bytes: Uint8Array, place: Place): InputError {
  // What stands for a byte that belongs to no character is written otherwise.
  const written = new TextEncoder().encode(
    new TextDecoder('utf-8', { fatal: false, ignoreBOM: true }).decode(bytes),
  );
  let at = bytes.findIndex((byte, index) => byte !== written[index]);
  while (((written[at] as number) & 0xc0) === 0x80) at -= 1;
  const line = bytes
    .subarray(0, at)
    .reduce((count, byte) => (byte === 10 ? count + 1 : count), place.line ?? 1);
  if (isCut(bytes))
    return unreadable('The file ends in the middle of a character: it is cut.', { ...place, line });
  const byte = (bytes[at] as number).toString(16).toUpperCase().padStart(2, '0');
  const message = `This is not UTF-8: line ${line} has the byte ${byte}, as a file in another code page has (Windows-1252, say). Save the file as UTF-8.`;
  return unreadable(message, { ...place, line });
}

/** Whether nothing is wrong with a text but that its last character is not whole. */
function isCut(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: true });
    return true;
  } catch {
    return false;
  }
}

function unreadable(message: string, place: Place): InputError {
  return new InputError('encoding', message, place);
}

/** Decodes UTF-8 strictly: undefined for what is none. */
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
