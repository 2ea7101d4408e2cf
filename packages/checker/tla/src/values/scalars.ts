import { EvaluationError } from '../error.js';
import { type Limit, withLimit } from '../limits.js';
import { key, type TlaValue } from './value.js';

/** Stops the evaluation with an `EvaluationError`, as a `CASE` does when no arm applies. */
export function fail(message: string): never {
  throw new EvaluationError(message);
}

export function failAtLimit(kind: Limit['kind'], message: string): never {
  throw withLimit(new EvaluationError(message), kind);
}

/** `Assert(holds, message)` */
export function Assert(holds: boolean, message: TlaValue): boolean {
  if (typeof holds !== 'boolean') fail(`Assert expects a Boolean, got ${key(holds)}`);
  return holds || fail(`Assert: ${typeof message === 'string' ? message : key(message)}`);
}

/** `ENABLED A`, given the states or steps that A yields. It asks for the first one only. */
export function ENABLED(states: Iterable<unknown>): boolean {
  for (const _ of states) return true;
  return false;
}

export function requireIntegers(operator: string, a: number, b: number): void {
  if (!Number.isInteger(a) || !Number.isInteger(b))
    fail(`${operator} expects integers, got ${key(a)} and ${key(b)}`);
}

function int32(result: number, a: number, operator: string, b: number): number {
  // `| 0` also normalizes -0.
  if (result === (result | 0)) return result | 0;
  return failAtLimit('integer', `${a} ${operator} ${b} does not fit in 32 bits, the size of TLC's integers`);
}

/** `a \div b`, which rounds down. */
export function div(a: number, b: number): number {
  requireIntegers('\\div', a, b);
  return b === 0 ? fail(`division by zero: ${a} \\div 0`) : int32(Math.floor(a / b), a, '\\div', b);
}

/** `a % b`, which is never negative. */
export function mod(a: number, b: number): number {
  requireIntegers('%', a, b);
  return b > 0 ? ((a % b) + b) % b : fail(`the right operand of % must be positive, got ${b}`);
}

/** `a ^ b` */
export function power(a: number, b: number): number {
  requireIntegers('^', a, b);
  if (b < 0) fail(`the exponent must be non-negative, got ${b}`);
  return a === 0 && b === 0 ? fail('0^0 is undefined') : int32(a ** b, a, '^', b);
}
