import { closeSync, openSync, readSync } from 'node:fs';
import type * as z from 'zod';
import { RuntimeError } from '../runtime-error.js';

/** The limit in bytes. 64 nodes and 1000 quorums need far less. */
const longestFile = 1_048_576;

/** The text of a configuration file. @throws RuntimeError `configuration` */
export function readJsonText(file: string): string {
  try {
    return readAtMost(file, longestFile);
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const reason = code === 'ENOENT' ? 'there is no such file' : message;
    throw new RuntimeError('configuration', `the configuration ${file} cannot be read: ${reason}.`, {
      cause,
    });
  }
}

/**
 * Reads the text of a configuration file.
 *
 * @param file its name in messages
 * @throws RuntimeError `configuration`, with the place of the first problem
 */
export function parseJson<T>(text: string, schema: z.ZodType<T>, file: string): T {
  const { success, data, error } = schema.safeParse(jsonOf(text, file), { error: typeProblem });
  if (success) return data;
  // A field with a wrong name is missing, too: its name says more.
  const unknown = error.issues.find(({ code }) => code === 'unrecognized_keys');
  return refuse(file, issueText(unknown ?? error.issues[0]));
}

function jsonOf(text: string, file: string): unknown {
  try {
    // The caller may have left a byte-order mark in the text.
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch (cause) {
    // The message may quote control characters of the file.
    return refuse(file, `it is not JSON: ${(cause as Error).message.replace(/\p{Cc}/gu, '�')}.`, cause);
  }
}

/** Says what is wrong with the type of a field, in plain words. Other problems keep their messages. */
function typeProblem({ code, input, ...issue }: z.core.$ZodRawIssue): string | undefined {
  if (code !== 'invalid_type') return undefined;
  return input === undefined ? 'it is missing' : `it must be of the type ${String(issue['expected'])}`;
}

function issueText(issue: z.core.$ZodIssue | undefined): string {
  const path = (issue?.path ?? []).map((part) =>
    typeof part === 'number' ? `[${part}]` : `.${String(part)}`,
  );
  const place = path.join('').replace(/^\./, '');
  // A name that cannot be is an issue with the reason in it.
  const reason = issue?.code === 'invalid_key' ? issue.issues[0]?.message : undefined;
  return `${place === '' ? '' : `${place}: `}${reason ?? issue?.message ?? 'it is none'}.`;
}

/** @throws RuntimeError `configuration`: one sentence */
export function refuse(file: string, problem: string, cause?: unknown): never {
  const message = `the configuration ${file} cannot be used: ${problem}`;
  throw new RuntimeError('configuration', message, { cause });
}

/**
 * Reads a text that begins with an ASCII character, as JSON and PEM do. It reads in pieces: the file may be a pipe, or a
 * device that never ends.
 *
 * @param most the number of bytes that the file may have
 * @throws Error whose message has no file name
 */
export function readAtMost(file: string, most: number): string {
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(most + 1);
    let length = 0;
    for (let read = -1; read !== 0 && length <= most; length += read) {
      read = readSync(descriptor, bytes, length, bytes.length - length, null);
    }
    if (length > most) throw new Error(`it has more than ${most} bytes`);
    return decoded(bytes.subarray(0, length));
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Reads UTF-8, or UTF-16 as programs on Windows write it. The first character is ASCII.
 */
function decoded(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const isLittle = (first === 0xff && second === 0xfe) || (first !== 0 && second === 0);
  const isBig = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0);
  const encoding = isLittle ? 'utf-16le' : isBig ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error('it is not UTF-8: save it as UTF-8');
  }
}
