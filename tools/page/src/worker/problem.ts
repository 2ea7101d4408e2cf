import { EvaluationError, InputError } from '@synod/tla';
import { excerptOf } from '@synod/tla/internal';
import type { Problem } from '../types.js';

/** Converts an error to plain data that can be sent to the page. */
export function toProblem(error: unknown): Problem {
  const hasLocation = error instanceof InputError || error instanceof EvaluationError;
  if (!hasLocation) return { message: error instanceof Error ? error.message : String(error) };
  const { file, line, column } = error.place;
  return {
    message: error.message,
    excerpt: excerptOf(error.place),
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
    ...(column === undefined ? {} : { column }),
  };
}
