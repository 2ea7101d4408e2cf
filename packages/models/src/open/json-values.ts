// Names, slots and values are only compared for equality, so each is reduced to a canonical text.

import { isArray, longNumberText } from '@synod/conformance/internal';
import { fromJson, InputError, type Json, set, type TlaValue } from '@synod/tla';

/** JSON with sorted keys, and with all the digits of long numbers. */
export function canonicalText(json: Json): string {
  if (typeof json === 'number') return numberText(json);
  if (typeof json !== 'object' || json === null) return JSON.stringify(json);
  if (isArray(json)) return `[${json.map(canonicalText).join(',')}]`;
  const keys = Object.keys(json).toSorted();
  if (keys.length === 1) {
    const { '#set': elements, '#tup': parts, '#map': pairs } = json;
    const unordered = elements ?? pairs;
    if (unordered !== undefined && isArray(unordered))
      return `{"${keys[0]}":[${[...new Set(unordered.map(canonicalText))].toSorted().join(',')}]}`;
    if (parts !== undefined && isArray(parts)) return canonicalText(parts);
    const digits = longNumberText(json);
    if (digits !== undefined) return digits;
  }
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonicalText(json[key] as Json)}`).join(',')}}`;
}

function numberText(number: number): string {
  if (Number.isSafeInteger(number)) return String(number);
  // All numbers beyond the range of a double are parsed to the same value.
  if (!Number.isFinite(number))
    throw new InputError('trace-value', 'params: a number is too large to compare; log it as a string.');
  const [digits = '', exponent] = String(number).split('e+');
  if (exponent === undefined) return digits;
  const [whole, fraction = ''] = digits.split('.');
  return `${whole}${fraction.padEnd(Number(exponent), '0')}`;
}

/** The name of a node or a slot. `1` and `"1"` are the same, because a regular expression captures only strings. */
export function nameText(json: Json): string {
  return typeof json === 'string' ? json : canonicalText(json);
}

/** The elements of an array, which may also be written with the trace format's tag. */
export function elementsOf(json: Json, tag: '#set' | '#tup'): readonly Json[] | undefined {
  if (typeof json !== 'object' || json === null) return undefined;
  if (isArray(json)) return json;
  const tagged = json[tag];
  return tagged !== undefined && isArray(tagged) && Object.keys(json).length === 1 ? tagged : undefined;
}

/**
 * A TLA+ value that differs for different canonical texts. What TLA+ lacks, or a pattern could mistake for something
 * else, keeps its text: `[json |-> "null"]`.
 */
export function tlaValueOf(json: Json): TlaValue {
  if (typeof json === 'string' || typeof json === 'boolean') return json;
  const text = canonicalText(json);
  if (/^(?:0|-?[1-9]\d{0,400})$/.test(text)) return fromJson({ '#bigint': text });
  const parts = (elementsOf(json, '#tup') ?? elementsOf(json, '#set'))?.map(tlaValueOf);
  if (parts !== undefined) return text.startsWith('[') ? parts : set(parts);
  const fields = Object.entries<Json>((json ?? {}) as { readonly [name: string]: Json });
  if (fields.length === 0 || fields.some(([name]) => /^(?:json$|[-#\d])/.test(name))) return { json: text };
  return Object.fromEntries(fields.map(([name, part]) => [name, tlaValueOf(part)]));
}
