import { HistoryError } from '../client-history.js';
import { canonical } from '../history-model.js';

export function isSame(one: unknown, other: unknown): boolean {
  return one === other || (typeof one === 'object' && canonical(one) === canonical(other));
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A text with more text at its end, or a list with one more member. */
export function appended(value: unknown, more: unknown): unknown {
  if (typeof more === 'string' && (typeof value === 'string' || value === null))
    return `${value ?? ''}${more}`;
  if (value !== null && !Array.isArray(value)) {
    throw new HistoryError('operation', `nothing can be appended to ${canonical(value)}: it is no list`);
  }
  return [...(value ?? []), more];
}

/** The error for an operation that a model does not have. */
export function unknownOperation(model: string, f: string, known: string): HistoryError {
  return new HistoryError('operation', `a ${model} has no operation "${f}", only ${known}`);
}
