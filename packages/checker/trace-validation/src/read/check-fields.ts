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
  const remedy = /^"[{[]/.test(actual) ? ' Write the JSON itself, not a string that contains it.' : '';
  const message =
    issue.code === 'custom'
      ? issue.message
      : `${formatFieldPath(issue.path) || subject} ${issue.message}, but is ${actual}.${remedy}`;
  throw new InputError('trace-field', message, place);
}

function unknownField(
  name: string,
  subject: string,
  knownFields: readonly string[],
  place: Place,
): InputError {
  const short = truncate(name);
  const message = `${subject} has an unknown field ${JSON.stringify(short)}${fieldRemedy(short, knownFields)}.`;
  return new InputError('trace-field', message, place);
}

/** What other log formats call the fields. */
const synonyms: Readonly<Record<string, RegExp>> = {
  action: /^(?:event|type|name|op|operation|kind|method)$/i,
  params: /^(?:args?|arguments|parameters|payload|input)$/i,
  state: /^(?:vars|variables|after|post|snapshot|(?:new|next)_?state)$/i,
  process: /^(?:node|thread|pid|actor|host)$/i,
  clock: /^(?:vc|vector_?clock)$/i,
  spec: /^(?:module|specification)$/i,
  init: /^(?:state|initial(?:_?state)?)$/i,
};

function fieldRemedy(name: string, knownFields: readonly string[]): string {
  const isEvent = knownFields.includes('action');
  if (!isEvent && /^(?:events|steps|action)$/.test(name))
    return '; write each event on a line of its own, after the header';
  const synonym = knownFields.find((field) => synonyms[field]?.test(name) === true);
  const guess = synonym === undefined ? didYouMean(name, knownFields) : ` (did you mean ${synonym}?)`;
  return `${guess}; put ${isEvent ? 'parameters in "params", variables in "state" and ' : ''}custom data in "meta"`;
}
