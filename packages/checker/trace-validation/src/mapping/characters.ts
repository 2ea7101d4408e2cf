import type { Json } from '@synod/tla';
import { decodeLossy, decodeUtf8 } from '@synod/tla/internal';
import { Unreadable } from './unreadable.js';

/** Terminal escape sequences: colours and other control sequences, hyperlinks, and the reset of `tput sgr0`. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they start with ESC.
const escapeSequences = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)|\(B)/g; // oxlint-disable-line no-control-regex

export function withoutColours(text: string): string {
  return text.includes('\u001b') ? text.replaceAll(escapeSequences, '') : text;
}

/**
 * Replaces a non-ASCII character that was destroyed on its way into the log. Unlike U+FFFD, this noncharacter is not
 * something that a program logs.
 */
export const lostCharacter = '\uffff';

export const lostCharacterReading: Unreadable = new Unreadable(
  'a character that a rule needs is not valid UTF-8, or was destroyed where the message was split',
);

export function isAscii(text: string): boolean {
  return !/[\u0080-\u{10ffff}]/u.test(text);
}

/** Decodes UTF-8. An invalid sequence becomes a `lostCharacter`. */
export function decodeBytes(bytes: Uint8Array): string {
  return decodeUtf8(bytes) ?? decodeLossy(bytes).replaceAll('\ufffd', lostCharacter);
}

/** The bytes that a JSON array of numbers stands for, if it can be one. */
export function bytesOf(json: Json | undefined): Uint8Array | undefined {
  const isBytes =
    Array.isArray(json) && json.every((byte) => typeof byte === 'number' && (byte & 255) === byte);
  return isBytes ? Uint8Array.from(json as readonly number[]) : undefined;
}

/** Decodes either alphabet of base64 to text. Returns undefined if it is invalid. */
export function fromBase64(text: string): string | undefined {
  try {
    return decodeBytes(Uint8Array.fromBase64(text.replaceAll('-', '+').replaceAll('_', '/')));
  } catch {
    return undefined;
  }
}
