import { closeSync, openSync, readSync } from 'node:fs';
import { decode, requireValid } from '@synod/text/internal';
import type * as z from 'zod';
import { RuntimeError } from '../error.js';

/** Ample for the largest valid configuration (64 nodes and 1000 quorums). */
const maxFileBytes = 1_048_576;

/**
 * Reads the text of a configuration file.
 *
 * @throws RuntimeError `configuration`
 */
export function readJsonText(file: string): string {
  try {
    return requireValid(readAtMost(file, maxFileBytes), encodingError);
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const reason = code === 'ENOENT' ? 'no such file' : message;
    throw new RuntimeError('configuration', `cannot read configuration file ${file}: ${reason}.`, {
      cause,
    });
  }
}

/**
 * Parses and validates the text of a configuration file.
 *
 * @param file the file name, for error messages
 * @throws RuntimeError `configuration`, with the path of the first invalid field
 */
export function parseJson<T>(text: string, schema: z.ZodType<T>, file: string): T {
  const { success, data, error } = schema.safeParse(parseJsonText(text, file), { error: typeErrorMessage });
  if (success) return data;
  // A misspelt field causes both a missing-field and an unknown-field issue. The latter is more useful.
  const unknown = error.issues.find(({ code }) => code === 'unrecognized_keys');
  return rejectConfiguration(file, formatIssue(unknown ?? error.issues[0]));
}

function parseJsonText(text: string, file: string): unknown {
  try {
    return JSON.parse(decode(text, encodingError));
  } catch (cause) {
    // The message may quote control characters from the file.
    return rejectConfiguration(
      file,
      `not valid JSON: ${(cause as Error).message.replace(/\p{Cc}/gu, '�')}.`,
      cause,
    );
  }
}

/** Replaces zod's message for a field of the wrong type. Other issues keep their messages. */
function typeErrorMessage({ code, input, ...issue }: z.core.$ZodRawIssue): string | undefined {
  if (code !== 'invalid_type') return undefined;
  return input === undefined ? 'required field is missing' : `must be of type ${String(issue['expected'])}`;
}

function formatIssue(issue: z.core.$ZodIssue | undefined): string {
  const path = (issue?.path ?? []).map((part) =>
    typeof part === 'number' ? `[${part}]` : `.${String(part)}`,
  );
  const location = path.join('').replace(/^\./, '');
  // An invalid key is reported with the reason as a nested issue.
  const reason = issue?.code === 'invalid_key' ? issue.issues[0]?.message : undefined;
  return `${location === '' ? '' : `${location}: `}${reason ?? issue?.message ?? 'invalid value'}.`;
}

/** @throws RuntimeError `configuration` */
export function rejectConfiguration(file: string, problem: string, cause?: unknown): never {
  const message = `invalid configuration in ${file}: ${problem}`;
  throw new RuntimeError('configuration', message, { cause });
}

/**
 * Reads a text file in chunks, because it may be a pipe, or a device such as /dev/zero.
 *
 * @throws Error if the file is unreadable or larger than `maxBytes`; the message omits the file name
 */
export function readAtMost(file: string, maxBytes: number): string {
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(maxBytes + 1);
    let length = 0;
    for (let read = -1; read !== 0 && length <= maxBytes; length += read) {
      read = readSync(descriptor, bytes, length, bytes.length - length, null);
    }
    if (length > maxBytes) throw new Error(`the file is larger than ${maxBytes} bytes`);
    return decode(bytes.subarray(0, length), encodingError);
  } finally {
    closeSync(descriptor);
  }
}

function encodingError(message: string, line: number): Error {
  return new Error(`line ${line}: ${message}`);
}
