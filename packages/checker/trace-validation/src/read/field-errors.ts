import { didYouMean } from '@synod/state-space/internal';
import { InputError, type Place } from '@synod/tla';
import type * as z from 'zod';
import { longNumberText } from './exact-numbers.js';

/**
 * Validates a line against its schema.
 *
 * @throws InputError that names the first invalid field
 */
export function checkFields<T>(
  json: unknown,
  schema: z.ZodType<T>,
  { subject, knownFields, place }: { subject: string; knownFields: readonly string[]; place: Place },
): T {
  const violation = firstViolation(json, schema);
  // Return the original, because zod returns a copy.
  if (violation === undefined) return json as T;
  const { issue, actual } = violation;
  if (issue.code === 'unrecognized_keys')
    throw unknownField(issue.keys[0] ?? '', subject, knownFields, place);
  const message =
    issue.code === 'custom'
      ? issue.message
      : `${formatFieldPath(issue.path) || subject} ${issue.message}, but is ${actual}.`;
  throw new InputError('trace-field', message, place);
}

/** Returns the first schema violation, and a short description of the value found there. */
export function firstViolation(
  json: unknown,
  schema: z.ZodType,
): { readonly issue: z.core.$ZodIssue; readonly actual: string } | undefined {
  const { success, error } = schema.safeParse(json);
  if (success) return undefined;
  // Report an unknown field first: if it is a typo, it also explains why a required field is missing.
  const issue = error.issues.find(({ code }) => code === 'unrecognized_keys') ?? error.issues[0];
  if (issue === undefined) throw error;
  let actual = json;
  for (const step of issue.path) actual = (actual as Record<PropertyKey, unknown> | undefined)?.[step];
  return { issue, actual: describeValue(actual) };
}

function unknownField(
  name: string,
  subject: string,
  knownFields: readonly string[],
  place: Place,
): InputError {
  const short = truncate(name);
  const message = `${subject} has an unknown field ${JSON.stringify(short)}${didYouMean(short, knownFields)}; put custom data in "meta".`;
  return new InputError('trace-field', message, place);
}

/** Formats a path within a line: `state.maxBal`, `params[0]`, `clock["a 1"]`. */
export function formatFieldPath(path: readonly PropertyKey[]): string {
  return path.reduce<string>(appendToPath, '');
}

/** Appends a field name or index to a formatted path. */
export function appendToPath(text: string, step: PropertyKey): string {
  if (typeof step === 'number') return `${text}[${step}]`;
  const name = String(step);
  if (!/^[#\w]{1,60}$/.test(name)) return `${text}[${escapeControls(JSON.stringify(truncate(name)))}]`;
  return text === '' ? name : `${text}.${name}`;
}

/** Escapes and truncates a name for use in a message. */
export function printable(text: string): string {
  return escapeControls(truncate(text));
}

/** Escapes a message that may quote names from the file, and elides its middle if it is long. */
export function abbreviate(message: string): string {
  const text = message.length > 240 ? `${message.slice(0, 120)}…${message.slice(-100)}` : message;
  return escapeControls(text);
}

/** Escapes newlines and other control characters. */
function escapeControls(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\u2028\u2029]/gu,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function truncate(text: string): string {
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}

/** A short description of any value, for messages. */
export function describeValue(json: unknown): string {
  if (json === undefined) return 'missing';
  if (json === null) return 'null';
  if (Array.isArray(json)) return 'an array';
  if (typeof json === 'object') return longNumberText(json) ?? 'an object';
  if (typeof json === 'number') return String(json);
  return escapeControls(truncate(JSON.stringify(json)));
}
