// The error messages in this file must not change, because members compare checksums of command results, including
// errors. `protocol/rejection-text.ts` rewords the messages before clients see them.

import { randomBytes } from 'node:crypto';
import { CommandRejectedError } from '../protocol/errors.js';
import { type KeyInterval, toBinaryString, toInterval } from './keys.js';

/**
 * An unvalidated object from a client request. In this file, `path` is the object's position in the request, for error
 * messages.
 */
export type Fields = Readonly<Record<string, unknown>>;

export function parseObject(input: unknown, name: string): Fields {
  if (typeof input === 'object' && input !== null) return input as Fields;
  throw badRequest(name, 'is no object');
}

export function parseInterval(fields: Fields, path = ''): KeyInterval {
  return toInterval(
    parseKey(fields, path),
    fields['rangeEnd'] == null ? '' : parseBytes(fields, 'rangeEnd', path),
  );
}

export function parseKey(fields: Fields, path: string): string {
  const key = parseBytes(fields, 'key', path);
  if (key === '') throw badRequest(`${path}key`, 'is empty');
  return key;
}

export function parseBytes(fields: Fields, name: string, path: string): string {
  const value = fields[name];
  if (value instanceof Uint8Array) return toBinaryString(value);
  throw badRequest(path + name, 'must be bytes');
}

/** A non-negative integer. As in etcd, an absent one is 0. */
export function parseUnsigned(fields: Fields, name: string, path: string): number {
  const value = fields[name] ?? 0;
  if (Number.isSafeInteger(value) && (value as number) >= 0) return value as number;
  throw badRequest(path + name, 'must be a whole number from 0 on');
}

export function parseSigned(fields: Fields, name: string, path: string): number {
  const value = fields[name] ?? 0;
  if (Number.isSafeInteger(value)) return value as number;
  throw badRequest(path + name, 'must be a whole number');
}

/** The id of an etcd-style lease. Only the canonical decimal form is accepted, so ids can be compared as strings. */
export function parseLeaseId(fields: Fields, name: string, path: string): string {
  const id = fields[name];
  if (typeof id === 'string' && /^-?[1-9]\d{0,18}$/.test(id) && BigInt.asIntN(64, BigInt(id)) === BigInt(id))
    return id;
  throw badRequest(
    path + name,
    'must be the id of a lease: a text with a whole number of 64 bits, and not 0',
  );
}

/** A random lease id that is greater than any session id, and is a safe integer in JavaScript and JSON. */
export function randomLeaseId(): string {
  return String((randomBytes(8).readBigUInt64BE() >> 12n) | (1n << 52n));
}

export function parseString(fields: Fields, name: string): string {
  const value = fields[name];
  if (typeof value === 'string') return value;
  throw badRequest(name, 'must be a text');
}

export function parseBoolean(fields: Fields, name: string, path: string): boolean {
  const value = fields[name] ?? false;
  if (typeof value === 'boolean') return value;
  throw badRequest(path + name, 'must be true or false');
}

export function parseEnum<T>(value: unknown, allowed: readonly T[], name: string): T {
  if (allowed.includes(value as T)) return value as T;
  throw badRequest(name, `must be one of ${allowed.join(' ')}`);
}

export function badRequest(field: string, problem: string): CommandRejectedError {
  return new CommandRejectedError('bad-request', `${field} ${problem}.`);
}
