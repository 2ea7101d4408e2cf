// Reading a field of a record has three outcomes: a value, nothing, or `Unreadable`. A format puts an `Unreadable` in
// place of each value that it cannot vouch for, so that the record is affected only if a rule depends on that value.
import type { Json } from '@synod/tla';
import { describeValue } from '../read/field-errors.js';
import { allEqual, type ResolveRepeat } from '../read/repeated-keys.js';

/** The outcome of reading a field. Undefined means that the field is absent. */
export type Reading = Json | undefined | Unreadable;

/** What is known about an unreadable value. */
type Knowledge = {
  /** Its possible values. If absent, it could be anything. */
  readonly candidates?: readonly Reading[];
  /** Set if the field is known to exist. */
  readonly isPresent?: boolean;
  /** Set if the log has the candidates as an array, which a mapping may read as such. */
  readonly isList?: boolean;
};

/** Stands for a value that is omitted, incomplete or ambiguous. */
export class Unreadable {
  /** A clause such as `the key "msg" is repeated with different values`. */
  readonly reason: string;
  readonly known: Knowledge;

  constructor(reason: string, known: Knowledge = {}) {
    this.reason = reason;
    this.known = known;
  }

  /** Applies a function to each possible value. The result is readable if they all agree. */
  map(read: (candidate: Reading) => Reading): Reading {
    const { candidates } = this.known;
    return candidates === undefined ? new Unreadable(this.reason) : oneOf(candidates.map(read), this.reason);
  }
}

/** A value that is one of several. */
export function oneOf(candidates: readonly Reading[], reason: string): Reading {
  return allEqual(candidates) ? candidates[0] : new Unreadable(reason, { candidates });
}

/** Types a reading for storage in a record. Only `readPath` may take it out again. */
export function stored(reading: Reading): Json {
  return reading as Json;
}

export function repeatedReason(key: unknown): string {
  return `the key ${describeValue(key)} is repeated with different values`;
}

export const markRepeat: ResolveRepeat = (values, path) => stored(oneOf(values, repeatedReason(path.at(-1))));

/**
 * Thrown while a record is mapped, if something that the mapping needs from it cannot be read. The record is then
 * counted as unreadable: it is never ignored, and a later divergence is inconclusive.
 *
 * The message is a clause, like the reason of an `Unreadable`.
 */
export class UnreadableRecord extends Error {}

/** @throws UnreadableRecord */
export function readable<T>(value: T | Unreadable): T {
  if (value instanceof Unreadable) throw new UnreadableRecord(value.reason);
  return value;
}
