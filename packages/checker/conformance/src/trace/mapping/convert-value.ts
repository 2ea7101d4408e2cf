import { InputError, type Json } from '@synod/tla';
import { shown } from '../read/event-object.js';
import { isArray, longText } from '../read/scan-json.js';
import { readPattern } from '../read-pattern.js';
import type { Refuse } from './path.js';

/** The conversions for a value of a log. */
export const conversions = [
  'int',
  'string',
  'boolean',
  'set',
  'contains',
  'function',
  'microseconds',
  'nanoseconds',
] as const;

/** See {@link conversions}. */
export type Conversion = (typeof conversions)[number];

/** Something that a line does not have. */
export class Absent {
  /** Why, for a message. */
  readonly reason: string;
  /** Whether the mapping allows it: then what would have held it is left out. */
  readonly allowed: boolean;

  constructor(reason: string, allowed = false) {
    this.reason = reason;
    this.allowed = allowed;
  }
}

/** Makes a value into what is asked for, if that can be. */
export function convert(json: Json, as: Conversion): Json | Absent {
  switch (as) {
    case 'int':
      return toInt(json);
    case 'string':
      return toText(json) ?? new Absent(`${shown(json)} ${notText(json)}`);
    case 'boolean':
      if (json === true || json === 'true') return true;
      return json === false || json === 'false'
        ? false
        : new Absent(`${shown(json)} is neither true nor false`);
    case 'set':
      return isArray(json)
        ? { '#set': json }
        : new Absent(`a set is made of an array, and this is ${shown(json)}`);
    case 'contains':
      return isArray(json)
        ? { '#contains': json }
        : new Absent(`"contains" is made of an array, and this is ${shown(json)}`);
    case 'function':
      return isArray(json) && json.every(isPair)
        ? functionOf(json)
        : new Absent('a function is made of an array of pairs [argument, value]: make them with "each"');
    case 'microseconds':
      return toTime(json, 6);
    case 'nanoseconds':
      return toTime(json, 9);
  }
}

/** The text of a string, a number or a truth value; nothing for others, and for numbers that were rounded. */
export function toText(json: Json): string | undefined {
  if (typeof json === 'number' && Number.isInteger(json) && !Number.isSafeInteger(json)) return undefined;
  return typeof json === 'object' ? longText(json) : String(json);
}

/** Why a value has no text of its own. */
export function notText(json: Json): string {
  return typeof json === 'number'
    ? 'is beyond 2^53 and was written with an exponent: the log has to write all of its digits'
    : 'is not a string or number';
}

function toInt(json: Json): Json | Absent {
  if (typeof json === 'number' && Number.isSafeInteger(json)) return json;
  const text = typeof json === 'string' ? json : (longText(json) ?? '');
  if (!/^[+-]?\d{1,1000}$/.test(text)) return new Absent(`${shown(json)} is not an integer`);
  return integer(text.replace(/^\+/, ''));
}

/** A whole number as traces have it. */
function integer(digits: string): Json {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : { '#bigint': String(BigInt(digits)) };
}

/** A function from pairs: an object where all arguments are texts. */
export function functionOf(pairs: readonly (readonly [Json, Json])[]): Json {
  const named = pairs.every(([argument]) => typeof argument === 'string' && !argument.startsWith('#'));
  if (!named || pairs.length === 0) return { '#map': pairs };
  return new Set(pairs.map(([argument]) => argument)).size < pairs.length
    ? { '#map': pairs }
    : (Object.fromEntries(pairs) as Json);
}

const time = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,12}))?(Z|[+-]\d\d:?\d\d)$/;

/**
 * A time with its zone, as a whole number since 1970: of milliseconds at least, and as many digits behind the second as asked
 * for. What is finer is cut off, which leaves no order of times wrong.
 */
function toTime(json: Json, digits: number): Json | Absent {
  const unfit = new Absent(`${shown(json)} is not a time like "2024-05-01T12:00:00.123456Z"`);
  const parts = typeof json === 'string' ? time.exec(json) : null;
  if (parts === null) return unfit;
  const [, date = '', clock = '', fraction = '', zone = ''] = parts;
  const offset = zone === 'Z' ? zone : `${zone.slice(0, 3)}:${zone.slice(-2)}`;
  const milliseconds = Date.parse(`${date}T${clock}${offset}`);
  if (Number.isNaN(milliseconds)) return unfit;
  const behind = BigInt(fraction.padEnd(digits, '0').slice(0, digits));
  return integer(String(BigInt(milliseconds / 1000) * 10n ** BigInt(digits) + behind));
}

function isPair(json: Json): json is readonly [Json, Json] {
  return Array.isArray(json) && json.length === 2;
}

/**
 * A constant of a mapping, if it is a value of the trace format.
 *
 * @throws what `fail` throws
 */
export function readConstant(json: unknown, where: string, fail: Refuse): Json {
  try {
    readPattern(json as Json, where, {});
    return json as Json;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // The message begins with the place in the value, and that with the place of the value.
    const end = error.message.indexOf(': ', where.length);
    return fail(error.message.slice(0, end), error.message.slice(end + 2));
  }
}
