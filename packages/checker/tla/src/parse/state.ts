import { InputError, type Place } from '../error.js';
import type { ValueEntry } from '../values/constructors.js';
import type { TlaValue } from '../values/value.js';
import { type Cursor, consume, placeAt, readWord, skipWhitespace, unexpected } from './cursor.js';
import { type ValueReader, valueReader } from './value-reader.js';

/** Parses states that all have the same variables. */
export interface StateReader {
  /** The values of the variables, in the order of {@link StateReader.variables}. */
  (text: string, place?: Place): readonly TlaValue[];
  /** Like calling the reader, but returns each value with its key (its canonical text). */
  entries(text: string, place?: Place): readonly ValueEntry[];
  /** The variables passed to {@link stateReader}, or else those of the first state, in TLC's order. */
  variables(): readonly string[];
}

/**
 * Creates a reader for the states of one model. It caches values by their text, so a recurring value costs one lookup
 * and returns the same object.
 *
 * @param variables the expected variables, in the order in which to return their values
 * @throws InputError from the reader, if a state is malformed or has different variables
 */
export function stateReader(variables?: readonly string[]): StateReader {
  let readers: readonly ValueReader[] = [];
  let names: readonly string[] | undefined = variables;
  const entries = (text: string, place: Place = {}): readonly ValueEntry[] => {
    const components = parseState(text, place);
    names ??= components.map((component) => component.name);
    if (readers.length === 0) readers = names.map(() => valueReader());
    const order = matchVariables(names, components, place);
    const result: ValueEntry[] = Array.from({ length: names.length });
    for (const [i, component] of components.entries()) {
      const variable = order[i] as number;
      const location = place.inOneLine === true ? place : component.place;
      result[variable] = (readers[variable] as ValueReader)(component.text, location);
    }
    return result;
  };
  return Object.assign((text: string, place?: Place) => entries(text, place).map((entry) => entry.value), {
    entries,
    variables: () => names ?? [],
  });
}

function matchVariables(
  names: readonly string[],
  components: readonly StateComponent[],
  place: Place,
): number[] {
  const order = components.map((component) => names.indexOf(component.name));
  const distinct = new Set(order);
  if (distinct.has(-1) || distinct.size !== names.length || order.length !== names.length) {
    const actual = components.map((component) => component.name).join(', ');
    const message = `Expected a state with the variables ${names.join(', ')}, got ${actual}.`;
    throw new InputError('variables', message, place);
  }
  return order;
}

/** One variable of a printed state: its name, the text of its value, and the location of that text. */
export interface StateComponent {
  readonly name: string;
  readonly text: string;
  readonly place: Place;
}

/**
 * Splits a state that TLC printed into its variables. Each is a conjunct `/\ x = value`, or just `x = value` if there
 * is only one variable. No line within a value starts with `/\ `, because strings contain no newlines and TLC indents
 * continuation lines.
 *
 * @param place the source location of the text, for error messages
 * @throws InputError if the text is not a state
 */
export function parseState(text: string, place: Place = {}): readonly StateComponent[] {
  const cursor: Cursor = { text, offset: 0, place };
  const components: StateComponent[] = [];
  skipWhitespace(cursor);
  const hasBullets = text.startsWith('/\\ ', cursor.offset);
  while (cursor.offset < text.length) {
    if (hasBullets && !consume(cursor, '/\\ ')) throw unexpected(cursor, '"/\\ "');
    const name = readWord(cursor);
    if (name === '') throw unexpected(cursor, 'a variable name');
    if (!consume(cursor, ' = ')) throw unexpected(cursor, '" = "');
    const start = cursor.offset;
    const next = hasBullets ? text.indexOf('\n/\\ ', start) : -1;
    const end = next < 0 ? text.length : next;
    components.push({ name, text: text.slice(start, end), place: placeAt(text, start, place) });
    cursor.offset = next < 0 ? end : end + 1;
  }
  if (components.length === 0) throw unexpected(cursor, 'a state');
  return components;
}
