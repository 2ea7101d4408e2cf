import { type Cursor, isBracket, measure, skipBlanks, stringEnd, take, unexpected, word } from './cursor.js';
import { InputError, type Place } from './error.js';
import type { ValueEntry } from './make-values.js';
import { type ValueReader, valueReader } from './value-reader.js';

/**
 * The texts of the elements of a printed tuple, without reading them: `<<"S", <<1, 2>>>>` gives `"S"` and
 * `<<1, 2>>`. They are slices: what is kept for long should be read, or copied.
 *
 * @param place where the text begins, for messages
 * @throws InputError if the text is not a tuple
 */
export function splitTuple(text: string, place: Place = {}): readonly string[] {
  const cursor: Cursor = { text, at: 0, place };
  const elements: string[] = [];
  skipBlanks(cursor);
  if (!take(cursor, '<<')) throw unexpected(cursor, '"<<"');
  skipBlanks(cursor);
  if (take(cursor, '>>')) return ended(cursor, elements);
  for (;;) {
    skipBlanks(cursor);
    const start = cursor.at;
    skipElement(cursor);
    elements.push(text.slice(start, cursor.at));
    skipBlanks(cursor);
    if (take(cursor, '>>')) return ended(cursor, elements);
    if (!take(cursor, ',')) throw unexpected(cursor, '"," or ">>"');
  }
}

function ended(cursor: Cursor, elements: readonly string[]): readonly string[] {
  if (!Number.isNaN(skipBlanks(cursor))) throw unexpected(cursor, 'the end of the tuple');
  return elements;
}

/** Passes over one value: a bracket or a string to its end, a number, a range or a name, `SUBSET` and its set. */
function skipElement(cursor: Cursor): void {
  const { text, at } = cursor;
  const c = text.charCodeAt(at);
  const end = c === 34 ? stringEnd(text, at, text.length) : -1;
  if (end >= 0) cursor.at = end;
  if (end >= 0 || skipBrackets(cursor)) return;
  if (c === 34 || isBracket(c)) {
    throw new InputError('syntax', 'The tuple ends in the middle of a value.', cursor.place);
  }
  while (take(cursor, 'SUBSET ')) {
    skipBlanks(cursor);
    if (skipBrackets(cursor)) return;
  }
  take(cursor, '-');
  if (word(cursor) === '') throw unexpected(cursor, 'a value');
  if (take(cursor, '..')) {
    take(cursor, '-');
    word(cursor);
  }
}

/** Whether a bracketed value stands here. If so, it is passed over. */
function skipBrackets(cursor: Cursor): boolean {
  const span = { end: 0, hash: 0 };
  const isValue = measure(cursor.text, cursor.at, span, cursor.text.length);
  if (isValue) cursor.at = span.end;
  return isValue;
}

/** Reads tuples of the same kind, remembering the text of each element. */
export type TupleReader = (text: string, place?: Place) => readonly ValueEntry[];

/**
 * A reader for the tuples that a specification prints with `PrintT(<<…>>)`. An element whose text was read
 * before costs one look-up, and is the same object as then.
 */
export function tupleReader(): TupleReader {
  const read = elementsReader();
  return (text, place) => read(splitTuple(text, place), place);
}

/** The same for tuples that are already taken apart. */
export function elementsReader(): (texts: readonly string[], place?: Place) => readonly ValueEntry[] {
  // One for each place in the tuple: there the texts are of a kind, and recur or do not.
  const readers: ValueReader[] = [];
  return (texts, place) =>
    texts.map((text, index) => {
      const read = readers[index] ?? valueReader();
      if (readers.length === index) readers.push(read);
      return read(text, place);
    });
}
