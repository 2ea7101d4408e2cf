import { type Cursor, placeAt, skipBlanks, take, unexpected, word } from './cursor.js';
import { InputError, type Place } from './error.js';
import type { ValueEntry } from './make-values.js';
import type { TlaValue } from './tla-value.js';
import { type ValueReader, valueReader } from './value-reader.js';

/** Reads states that are all of the same variables. */
export interface StateReader {
  /** The values of the variables, in the order of {@link StateReader.variables}. */
  (text: string, place?: Place): readonly TlaValue[];
  /** The same with the key of each. */
  entries(text: string, place?: Place): readonly ValueEntry[];
  /** The variables: those given, or those of the first state in the order in which TLC printed them. */
  variables(): readonly string[];
}

/**
 * A reader for the states of one export. A value whose text was read before costs one look-up, and is the
 * same object as then.
 *
 * @param variables the variables that the states must have, if they are known, in the order wanted
 * @throws InputError, from the reader, for a state with other variables, or which cannot be read
 */
export function stateReader(variables?: readonly string[]): StateReader {
  let readers: readonly ValueReader[] = [];
  let names: readonly string[] | undefined = variables;
  const entries = (text: string, place: Place = {}): readonly ValueEntry[] => {
    const components = parseState(text, place);
    names ??= components.map((component) => component.name);
    if (readers.length === 0) readers = names.map(() => valueReader());
    const order = match(names, components, place);
    const result: ValueEntry[] = Array.from({ length: names.length });
    for (const [i, component] of components.entries()) {
      const variable = order[i] as number;
      const at = place.inOneLine === true ? place : component.place;
      result[variable] = (readers[variable] as ValueReader)(component.text, at);
    }
    return result;
  };
  return Object.assign((text: string, place?: Place) => entries(text, place).map((entry) => entry.value), {
    entries,
    variables: () => names ?? [],
  });
}

function match(names: readonly string[], components: readonly StateComponent[], place: Place): number[] {
  const order = components.map((component) => names.indexOf(component.name));
  const distinct = new Set(order);
  if (distinct.has(-1) || distinct.size !== names.length || order.length !== names.length) {
    const actual = components.map((component) => component.name).join(', ');
    const message = `A state has the variables ${actual}; expected are ${names.join(', ')}.`;
    throw new InputError('variables', message, place);
  }
  return order;
}

/** One variable of a printed state: its name, the text of its value, and where that text begins. */
export interface StateComponent {
  readonly name: string;
  readonly text: string;
  readonly place: Place;
}

/**
 * The variables of a state as TLC prints it: a conjunct `/\ x = value` each, or `x = value` alone if the
 * specification has one variable. No value contains a line that begins with `/\ `: strings have no newlines
 * in them, and where TLC wraps a value, the next line is indented.
 *
 * @param place where the text begins, for messages
 * @throws InputError if the text is not a state
 */
export function parseState(text: string, place: Place = {}): readonly StateComponent[] {
  const cursor: Cursor = { text, at: 0, place };
  const components: StateComponent[] = [];
  skipBlanks(cursor);
  const conjuncts = text.startsWith('/\\ ', cursor.at);
  while (cursor.at < text.length) {
    if (conjuncts && !take(cursor, '/\\ ')) throw unexpected(cursor, '"/\\ "');
    const name = word(cursor);
    if (name === '') throw unexpected(cursor, 'the name of a variable');
    if (!take(cursor, ' = ')) throw unexpected(cursor, '" = "');
    const start = cursor.at;
    const next = conjuncts ? text.indexOf('\n/\\ ', start) : -1;
    const end = next < 0 ? text.length : next;
    components.push({ name, text: text.slice(start, end), place: placeAt(text, start, place) });
    cursor.at = next < 0 ? end : end + 1;
  }
  if (components.length === 0) throw unexpected(cursor, 'a state');
  return components;
}
