import { EvaluationError, type Place } from '@synod/tla';
import { type Limit, RejectedValueError, withLimit } from '@synod/tla/internal';
import { typeRemedy } from '../diagnose/values.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { show } from './format.js';
import { textOf } from './intern-table.js';
import { isNumberName } from './json-number.js';
import { isModelValue, isString, type Value } from './types.js';

/** Throws an evaluation error at a source location. */
export function fail(span: Span, message: string): never {
  throw new EvaluationError(message, errorPlace(span));
}

/** Throws an evaluation error for operands of the wrong type, or outside the operator's range. */
export function rejectValues(span: Span, message: string, ...values: readonly Value[]): never {
  const number = values.find((value) => isModelValue(value) && isNumberName(textOf(value)));
  if (number !== undefined) {
    const problem = `the JSON number ${show(number)} is no 32-bit integer`;
    const remedy = ', so it can only be stored, or tested for equality with a number. Scale it in the file';
    failAtLimit(span, 'integer', problem, remedy);
  }
  throw new RejectedValueError(
    message,
    errorPlace(span),
    values.map((value) => show(value)),
  );
}

/** Throws an evaluation error that is due to a limit of the checker. */
export function failAtLimit(span: Span, kind: Limit['kind'], problem: string, remedy = ''): never {
  throw withLimit(new EvaluationError(problem + remedy, errorPlace(span)), kind, problem);
}

const errorPlace = (span: Span): Place => (span.file === unknownSpan.file ? {} : placeOf(span));

/** The span of something that has no source text. */
export const unknownSpan: Span = { file: '', line: 1, column: 1, endLine: 1, endColumn: 1, text: '' };

/** Throws an overflow error: TLC's integers have 32 bits. */
export function overflow(text: string, span: Span): never {
  return failAtLimit(span, 'integer', `${text} does not fit in 32 bits, the size of TLC's integers`);
}

export function requireInteger(operator: string, value: Value, span: Span): number {
  return typeof value === 'number' ? value : notAnInteger(operator, value, span);
}

function notAnInteger(operator: string, value: Value, span: Span): never {
  return rejectValues(
    span,
    `${operator} expects integers, got ${show(value)}${typeRemedy('integer', operator, value)}`,
    value,
  );
}

export function requireString(operator: string, value: Value, span: Span): string {
  return isString(value)
    ? textOf(value)
    : rejectValues(span, `${operator} expects a string, got ${show(value)}`, value);
}
