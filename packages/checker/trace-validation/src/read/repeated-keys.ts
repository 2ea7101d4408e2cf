import type { Json } from '@synod/tla';

// RFC 8259 leaves the meaning of a repeated name open, and JSON.parse silently keeps the last value.

/** The field names and array indices that lead to a value. */
export type JsonPath = readonly (string | number)[];

/** Returns the value of a key that an object has several times, with different values. The key is the end of `path`. */
export type ResolveRepeat = (values: readonly Json[], path: JsonPath) => Json;

/**
 * Whether a text may repeat a key, given the result of parsing it. It compares two counts, which is much faster than
 * tracking the keys. The only false positives are strings that start with a colon, and very deep values.
 */
export function mayRepeatKeys(text: string, json: unknown): boolean {
  return typeof json === 'object' && json !== null && countNames(text) !== countFields(json);
}

/** Counts the colons that follow an unescaped quote. */
function countNames(text: string): number {
  let count = 0;
  for (let colon = text.indexOf(':'); colon >= 0; colon = text.indexOf(':', colon + 1)) {
    let quote = colon - 1;
    while (text.charCodeAt(quote) <= 32) quote -= 1;
    if (text.charCodeAt(quote) !== 34) continue;
    let before = quote - 1;
    while (text.charCodeAt(before) === 92) before -= 1;
    count += (quote - before) & 1;
  }
  return count;
}

/** Returns NaN for a value that is too deep for the stack, so that the counts differ. */
function countFields(json: object, levels = 1000): number {
  if (levels === 0) return Number.NaN;
  let count = 0;
  if (Array.isArray(json)) {
    for (const element of json as readonly Json[])
      if (typeof element === 'object' && element !== null) count += countFields(element, levels - 1);
    return count;
  }
  for (const name in json) {
    const value = (json as { readonly [name: string]: Json })[name];
    count += typeof value === 'object' && value !== null ? 1 + countFields(value, levels - 1) : 1;
  }
  return count;
}

const token = /"[^"\\]*(?:\\[^][^"\\]*)*"|[[\]{}]|[^\s"[\]{},:]+/g;

/** An array or object whose end has not been read yet. */
type Container =
  { readonly elements: Json[] } | { readonly fields: Map<string, Json[]>; name: string | undefined };

/** Parses text that is known to be valid JSON, and resolves each key that has different values. */
export function parseWithRepeats(text: string, resolve: ResolveRepeat): Json {
  const open: Container[] = [];
  const path = (): JsonPath =>
    open.map((container) => ('elements' in container ? container.elements.length : (container.name ?? '')));
  const close = (container: Container): Json => {
    if ('elements' in container) return container.elements;
    const fields = Array.from(container.fields, ([name, values]) => [
      name,
      allEqual(values) ? values[0] : resolve(values, [...path(), name]),
    ]);
    return Object.fromEntries(fields) as Json;
  };
  for (const [part] of text.matchAll(token)) {
    if (part === '[' || part === '{') {
      open.push(part === '[' ? { elements: [] } : { fields: new Map(), name: undefined });
      continue;
    }
    const value = part === ']' || part === '}' ? close(open.pop() as Container) : (JSON.parse(part) as Json);
    const parent = open.at(-1);
    if (parent === undefined) return value;
    if ('elements' in parent) parent.elements.push(value);
    else if (parent.name === undefined) parent.name = value as string;
    else {
      parent.fields.getOrInsertComputed(parent.name, () => []).push(value);
      parent.name = undefined;
    }
  }
  throw new SyntaxError('unexpected end of JSON');
}

/** Whether all values are equal, whatever the order of their fields. */
export function allEqual(values: readonly unknown[]): boolean {
  const pending = values.slice(1).map((value): readonly [unknown, unknown] => [values[0], value]);
  for (let pair = pending.pop(); pair !== undefined; pair = pending.pop()) {
    const [a, b] = pair;
    if (a === b) continue;
    if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
    const fields = Object.entries(a);
    if (Array.isArray(a) !== Array.isArray(b) || fields.length !== Object.keys(b).length) return false;
    for (const [name, value] of fields)
      pending.push([value, (b as { readonly [name: string]: unknown })[name]]);
  }
  return true;
}
