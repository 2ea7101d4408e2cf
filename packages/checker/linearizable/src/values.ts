import { HistoryError } from './history.js';

export function isSame(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && canonical(a) === canonical(b));
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Appends a string to a string, or an element to a list. */
export function append(value: unknown, suffix: unknown): unknown {
  if (typeof suffix === 'string' && (typeof value === 'string' || value === null))
    return `${value ?? ''}${suffix}`;
  if (value !== null && !Array.isArray(value)) {
    throw new HistoryError('operation', `cannot append to ${canonical(value)}: it is not a list`);
  }
  return [...(value ?? []), suffix];
}

/** The error for an operation that a model does not support. */
export function unknownOperation(model: string, f: string, supported: string): HistoryError {
  return new HistoryError(
    'operation',
    `the ${model} model has no operation "${f}"; it supports ${supported}`,
  );
}

/** Canonical JSON, with sorted properties, so that equal values give equal strings. */
export function canonical(value: unknown): string {
  if (value === undefined) return 'null';
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, field]) => `${JSON.stringify(name)}:${canonical(field)}`);
  return `{${fields.join(',')}}`;
}
