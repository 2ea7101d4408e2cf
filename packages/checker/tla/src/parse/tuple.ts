import { InputError, type Place } from '../error.js';
import type { ValueEntry } from '../values/constructors.js';
import { type Cursor, consume, readWord, skipWhitespace, stringEnd, unexpected } from './cursor.js';
import { isOpeningBracket, scanBrackets } from './value-cache.js';
import { type ValueReader, valueReader } from './value-reader.js';

/**
 * Splits a printed tuple into the texts of its elements without parsing them: `<<"S", <<1, 2>>>>` gives `"S"` and
 * `<<1, 2>>`. The results are slices that keep `text` alive, so parse or copy them before storing them.
 *
 * @param place the source location of the text, for error messages
 * @throws InputError if the text is not a tuple
 */
export function splitTuple(text: string, place: Place = {}): readonly string[] {
  const cursor: Cursor = { text, offset: 0, place };
  const elements: string[] = [];
  skipWhitespace(cursor);
  if (!consume(cursor, '<<')) throw unexpected(cursor, '"<<"');
  skipWhitespace(cursor);
  if (consume(cursor, '>>')) return expectEnd(cursor, elements);
  for (;;) {
    skipWhitespace(cursor);
    const start = cursor.offset;
    skipElement(cursor);
    elements.push(text.slice(start, cursor.offset));
    skipWhitespace(cursor);
    if (consume(cursor, '>>')) return expectEnd(cursor, elements);
    if (!consume(cursor, ',')) throw unexpected(cursor, '"," or ">>"');
  }
}

function expectEnd(cursor: Cursor, elements: readonly string[]): readonly string[] {
  if (!Number.isNaN(skipWhitespace(cursor))) throw unexpected(cursor, 'the end of the tuple');
  return elements;
}

/** Skips one value: a bracketed value, a string, a number, a range, a name or a `SUBSET` expression. */
function skipElement(cursor: Cursor): void {
  const { text, offset } = cursor;
  const c = text.charCodeAt(offset);
  const end = c === 34 ? stringEnd(text, offset, text.length) : -1;
  if (end >= 0) cursor.offset = end;
  if (end >= 0 || skipBrackets(cursor)) return;
  if (c === 34 || isOpeningBracket(c)) {
    throw new InputError('syntax', 'The tuple ends in the middle of a value.', cursor.place);
  }
  while (consume(cursor, 'SUBSET ')) {
    skipWhitespace(cursor);
    if (skipBrackets(cursor)) return;
  }
  consume(cursor, '-');
  if (readWord(cursor) === '') throw unexpected(cursor, 'a value');
  if (consume(cursor, '..')) {
    consume(cursor, '-');
    readWord(cursor);
  }
}

/** Skips a bracketed value, and returns whether there was one. */
function skipBrackets(cursor: Cursor): boolean {
  const span = { end: 0, hash: 0 };
  const isValue = scanBrackets(cursor.text, cursor.offset, span, cursor.text.length);
  if (isValue) cursor.offset = span.end;
  return isValue;
}

/** Parses tuples of the same shape, caching each element by its text. */
export type TupleReader = (text: string, place?: Place) => readonly ValueEntry[];

/**
 * Creates a reader for the tuples that a specification prints with `PrintT(<<…>>)`. A recurring element costs one
 * lookup and returns the same object.
 */
export function tupleReader(): TupleReader {
  const read = elementsReader();
  return (text, place) => read(splitTuple(text, place), place);
}

/** Like {@link tupleReader}, for tuples that are already split. */
export function elementsReader(): (texts: readonly string[], place?: Place) => readonly ValueEntry[] {
  // One cache per tuple position, because the hit rate differs between positions.
  const readers: ValueReader[] = [];
  return (texts, place) =>
    texts.map((text, index) => {
      const read = readers[index] ?? valueReader();
      if (readers.length === index) readers.push(read);
      return read(text, place);
    });
}
