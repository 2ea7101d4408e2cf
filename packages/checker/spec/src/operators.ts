// Tests for type invariants. `formula-comparison` takes each to mean what its comment says.
import { isFunctionOn, range, set, TlaFunction, type TlaValue } from '@synod/tla';

/** `DOMAIN f = {…}`: f is a record with exactly these fields, or a tuple with exactly these positions. */
export function hasDomain(f: TlaValue, ...domain: readonly (string | number)[]): boolean {
  // TypeOK calls this for every message of every state, so the usual values avoid building a set.
  const size = Array.isArray(f) ? f.length : undefined;
  if (size === domain.length && domain.every((position, index) => position === index + 1)) return true;
  const fields = f.constructor === Object ? Object.keys(f) : undefined;
  if (fields?.length === domain.length && fields.every((field) => domain.includes(field))) return true;
  return isFunctionOn(f as TlaFunction, set(domain), () => true);
}

/** `f \in [1..length -> T]`, where `isInRange` tests membership in T. */
export function isSequenceOf<T extends TlaValue>(
  f: readonly T[],
  length: number,
  isInRange: (value: T) => boolean,
): boolean {
  const size = f instanceof TlaFunction ? f.domain.length : f.length;
  if (size !== Math.max(0, length)) return false;
  return isFunctionOn(f as unknown as TlaFunction<number, T>, set(range(1, length)), isInRange);
}
