import { longNumberText } from './exact-numbers.js';

/**
 * What is used of a zod schema. The declarations of `synod/conformance` reach this file, and must not import zod's,
 * which need the types of Node or of the DOM.
 */
interface Schema<Issue> {
  safeParse(json: unknown): { readonly error?: (Error & { readonly issues: readonly Issue[] }) | undefined };
}

/** Returns the first schema violation, and a short description of the value found there. */
export function firstViolation<
  Issue extends { readonly code: string; readonly path: readonly PropertyKey[] },
>(json: unknown, schema: Schema<Issue>): { readonly issue: Issue; readonly actual: string } | undefined {
  const { error } = schema.safeParse(json);
  if (error === undefined) return undefined;
  // Report an unknown field first: if it is a typo, it also explains why a required field is missing.
  const issue = error.issues.find(({ code }) => code === 'unrecognized_keys') ?? error.issues[0];
  if (issue === undefined) throw error;
  let actual = json;
  for (const step of issue.path) actual = (actual as Record<PropertyKey, unknown> | undefined)?.[step];
  return { issue, actual: describeValue(actual) };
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

export function truncate(text: string): string {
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
