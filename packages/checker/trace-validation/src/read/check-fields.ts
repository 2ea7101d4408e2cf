import { didYouMean } from '@synod/state-space/core/internal';
import { InputError, type Place } from '@synod/tla';
import type * as z from 'zod';
import { firstViolation, formatFieldPath, truncate } from './field-errors.js';

/**
 * Validates a line against its schema.
 *
 * @throws InputError that names the first invalid field
 */
export function checkFields<T>(
  json: unknown,
  schema: z.ZodType<T>,
  { subject, knownFields, place }: { subject: string; knownFields: readonly string[]; place: Place },
): T {
  const violation = firstViolation(json, schema);
  // Return the original, because zod returns a copy.
  if (violation === undefined) return json as T;
  const { issue, actual } = violation;
  if (issue.code === 'unrecognized_keys')
    throw unknownField(issue.keys[0] ?? '', subject, knownFields, place);
  const message =
    issue.code === 'custom'
      ? issue.message
      : `${formatFieldPath(issue.path) || subject} ${issue.message}, but is ${actual}.`;
  throw new InputError('trace-field', message, place);
}

function unknownField(
  name: string,
  subject: string,
  knownFields: readonly string[],
  place: Place,
): InputError {
  const short = truncate(name);
  const message = `${subject} has an unknown field ${JSON.stringify(short)}${didYouMean(short, knownFields)}; put custom data in "meta".`;
  return new InputError('trace-field', message, place);
}
