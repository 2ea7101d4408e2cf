import type { Transaction } from '@synod/services';
import { InputError, parseJson } from '@synod/tla';

/** Reads a value of the command line. */
export function dataOf(text: string, isBase64: boolean | undefined): string | Buffer {
  if (isBase64 !== true) return text;
  const bytes = Buffer.from(text, 'base64');
  // Node passes over what is no base64.
  if (bytes.toString('base64').replace(/=+$/, '') === text.replace(/=+$/, '')) return bytes;
  throw new InputError('base64', `"${text}" is not base64.`);
}

/** The text of bytes; undefined if they are none. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Bytes for programs: a text, or `{ "base64": … }` where they are none. */
export function plainly(bytes: Buffer): string | { readonly base64: string } {
  return textOf(bytes) ?? { base64: bytes.toString('base64') };
}

/** Bytes in a line for people. */
export function shown(bytes: Buffer, isBase64?: boolean): string {
  const text = isBase64 === true ? undefined : textOf(bytes);
  // A line end or an escape sequence would show something else than there is.
  if (text === undefined) return bytes.toString('base64');
  return /\p{Cc}/u.test(text) ? JSON.stringify(text) : text;
}

/** Reads a whole number of the command line. @param name says what it is */
export function numberOf(text: string, name: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InputError('options', `"${text}" is no ${name}: give a whole number.`);
}

/** Reads a transaction, in which bytes may be `{ "base64": … }`. The client of the store looks at its fields. */
export function readTransaction(text: string, file: string): Transaction {
  const place = { file: file === '-' ? 'standard input' : file };
  try {
    return JSON.parse(text, (_, value: unknown) => {
      if (typeof value !== 'object' || value === null || !('base64' in value)) return value;
      return dataOf(String(value.base64), true);
    }) as Transaction;
  } catch (cause) {
    if (cause instanceof InputError) throw new InputError(cause.code, cause.message, place);
    // It says in which line, and why.
    parseJson(text, place);
    throw cause;
  }
}
