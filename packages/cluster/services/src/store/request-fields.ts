import { randomBytes } from 'node:crypto';
import { Refusal } from '../service-errors.js';
import { type Span, spanOf, textOf } from './store-bytes.js';

/** A part of a request as a client has sent it: its members may be anything. In all readers here, `at` is the way to it. */
export type Fields = Readonly<Record<string, unknown>>;

export function fieldsOf(given: unknown, name: string): Fields {
  if (typeof given === 'object' && given !== null) return given as Fields;
  throw bad(name, 'is no object');
}

export function readSpan(fields: Fields, at = ''): Span {
  return spanOf(readKey(fields, at), fields['rangeEnd'] == null ? '' : bytes(fields, 'rangeEnd', at));
}

export function readKey(fields: Fields, at: string): string {
  const key = bytes(fields, 'key', at);
  if (key === '') throw bad(`${at}key`, 'is empty');
  return key;
}

export function bytes(fields: Fields, name: string, at: string): string {
  const value = fields[name];
  if (value instanceof Uint8Array) return textOf(value);
  throw bad(at + name, 'must be bytes');
}

/** A whole number from 0 on. What is left out is 0, as in etcd. */
export function whole(fields: Fields, name: string, at: string): number {
  const value = fields[name] ?? 0;
  if (Number.isSafeInteger(value) && (value as number) >= 0) return value as number;
  throw bad(at + name, 'must be a whole number from 0 on');
}

/** A whole number that may be below 0. */
export function signed(fields: Fields, name: string, at: string): number {
  const value = fields[name] ?? 0;
  if (Number.isSafeInteger(value)) return value as number;
  throw bad(at + name, 'must be a whole number');
}

/** The id of a lease that is granted. Each has one spelling, so ids are compared as texts. */
export function leaseId(fields: Fields, name: string, at: string): string {
  const id = fields[name];
  if (typeof id === 'string' && /^-?[1-9]\d{0,18}$/.test(id) && BigInt.asIntN(64, BigInt(id)) === BigInt(id))
    return id;
  throw bad(at + name, 'must be the id of a lease: a text with a whole number of 64 bits, and not 0');
}

/** An id that no session has, and that a number of JavaScript or of JSON holds without loss. */
export function randomLeaseId(): string {
  return String((randomBytes(8).readBigUInt64BE() >> 12n) | (1n << 52n));
}

export function text(fields: Fields, name: string): string {
  const value = fields[name];
  if (typeof value === 'string') return value;
  throw bad(name, 'must be a text');
}

export function flag(fields: Fields, name: string, at: string): boolean {
  const value = fields[name] ?? false;
  if (typeof value === 'boolean') return value;
  throw bad(at + name, 'must be true or false');
}

export function oneOf<T>(value: unknown, all: readonly T[], name: string): T {
  if (all.includes(value as T)) return value as T;
  throw bad(name, `must be one of ${all.join(' ')}`);
}

export function bad(field: string, problem: string): Refusal {
  return new Refusal('bad-request', `${field} ${problem}.`);
}
