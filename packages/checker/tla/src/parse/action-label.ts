import type { Place } from '../error.js';
import type { TlaValue } from '../values/value.js';
import { consume, readWord, skipWhitespace, unexpected } from './cursor.js';
import { readValue, valueCursor } from './value.js';

/** The action that labels a transition. */
export interface ActionLabel {
  readonly name: string;
  /** The arguments, if TLC printed them. TLC 1.7.x never does; later versions do if the action has any. */
  readonly parameters: readonly TlaValue[] | undefined;
}

/**
 * Parses a transition label such as `Phase1a` or `Phase2a(0,v1)`.
 *
 * @param place the label's source location, for error messages
 * @throws InputError if the label is not a name, optionally followed by values in parentheses
 */
export function parseActionLabel(label: string, place: Place = {}): ActionLabel {
  const cursor = valueCursor(label, place);
  let name = readWord(cursor);
  // An action of an instantiated module, such as `I!Next`.
  while (name !== '' && consume(cursor, '!')) name += `!${readWord(cursor)}`;
  if (name === '' || name.endsWith('!')) throw unexpected(cursor, 'an action name');
  if (cursor.offset === label.length) return { name, parameters: undefined };
  const parameters: TlaValue[] = [];
  if (!consume(cursor, '(')) throw unexpected(cursor, '"("');
  for (;;) {
    parameters.push(readValue(cursor));
    skipWhitespace(cursor);
    if (consume(cursor, ')')) break;
    if (!consume(cursor, ',')) throw unexpected(cursor, '"," or ")"');
  }
  if (cursor.offset < label.length) throw unexpected(cursor, 'the end of the label');
  return { name, parameters };
}
