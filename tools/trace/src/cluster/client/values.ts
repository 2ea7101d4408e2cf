import type { Transaction } from '@synod/services';
import { InputError } from '@synod/tla';
import { decodeUtf8, parseJson, validText } from '@synod/tla/internal';

/** Parses a value from the command line. */
export function parseValue(text: string, isBase64: boolean | undefined): string | Buffer {
  if (isBase64 !== true) return text;
  const bytes = Buffer.from(text, 'base64');
  // Node silently skips characters that are not valid base64.
  if (bytes.toString('base64').replace(/=+$/, '') === text.replace(/=+$/, '')) return bytes;
  throw new InputError('base64', `"${text}" is not valid base64.`);
}

/** Encodes bytes for JSON output: as a string, or as `{ "base64": … }` if they are not valid UTF-8. */
export function bytesToJson(bytes: Buffer): string | { readonly base64: string } {
  return decodeUtf8(bytes) ?? { base64: bytes.toString('base64') };
}

/** Formats bytes for display on a single line. */
export function formatBytes(bytes: Buffer, isBase64?: boolean): string {
  const text = isBase64 === true ? undefined : decodeUtf8(bytes);
  if (text === undefined) return bytes.toString('base64');
  // Quote text with control characters, since a newline or an escape sequence would distort the output.
  return /\p{Cc}/u.test(text) ? JSON.stringify(text) : text;
}

/** Parses a non-negative integer argument. `name` identifies the argument in the error message. */
export function parseInteger(text: string, name: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InputError('options', `invalid ${name} "${text}": expected a non-negative integer.`);
}

/** Parses a transaction, in which bytes may be written as `{ "base64": … }`. The store client validates its fields. */
export function readTransaction(text: string, file: string): Transaction {
  const location = { file: file === '-' ? 'standard input' : file };
  try {
    return JSON.parse(validText(text, location), (_, value: unknown) => {
      if (typeof value !== 'object' || value === null || !('base64' in value)) return value;
      return parseValue(String(value.base64), true);
    }) as Transaction;
  } catch (cause) {
    if (cause instanceof InputError)
      throw new InputError(cause.code, cause.message, { ...cause.place, ...location });
    // Parse again with parseJson, whose error gives the line number and the reason.
    parseJson(text, location);
    throw cause;
  }
}
