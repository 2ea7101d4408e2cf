import { decodeUtf8 } from '@synod/text/internal';
import type { Place } from '../error.js';
import { ByteMemo, type ByteSpan } from '../text/byte-table.js';
import { notUtf8 } from '../text/chunks.js';

/** Parses the text of a column value, and returns a numeric id for it. */
export type ValueInterner = (text: string, place: Place) => number;

/**
 * Reads one column (tuple position) of the lines that a specification printed. Each distinct value is parsed once and
 * then recognized by its bytes.
 */
export class PrintedColumn {
  /** The end offset of the most recently read value, or -1 if there was no value. */
  end = -1;
  readonly #parse: ValueInterner;
  readonly #file: string | undefined;
  readonly #cache = new ByteMemo<number>();
  readonly #span: ByteSpan = { end: 0, hash: 0 };

  /** @param file the file name, for error messages */
  constructor(parse: ValueInterner, file: string | undefined) {
    this.#parse = parse;
    this.#file = file;
  }

  /**
   * Reads the value at `start` and returns its id. Sets `end`, which is -1 if there is no value.
   *
   * @throws InputError if the value is not UTF-8; also anything that the parse callback throws
   */
  read(bytes: Uint8Array, start: number, limit: number, line: number): number {
    const span = this.#span;
    // Fast path: try the value that followed the previous value last time.
    const predicted = this.#cache.again(bytes, start, span);
    if (predicted >= 0 && endsValue(bytes, span.end)) {
      this.end = span.end;
      return this.#cache.at(predicted);
    }
    const isValue = skipValue(bytes, start, limit, span);
    this.end = isValue ? span.end : -1;
    if (!isValue) return -1;
    const cached = this.#cache.find(bytes, start, span);
    if (cached >= 0) return this.#cache.at(cached);
    const text = decodeUtf8(bytes.subarray(start, span.end));
    if (text === undefined) throw notUtf8(this.#file, line);
    const id = this.#parse(text, { file: this.#file, line });
    this.#cache.add(bytes, start, span, id);
    return id;
  }
}

const [plain, opener, closer, less, greater, comma, quote] = [0, 1, 2, 3, 4, 5, 6];
const byteClasses = new Uint8Array(256);
for (const c of '{[(') byteClasses[c.charCodeAt(0)] = opener;
for (const c of '}])') byteClasses[c.charCodeAt(0)] = closer;
byteClasses[60] = less;
byteClasses[62] = greater;
byteClasses[44] = comma;
byteClasses[34] = quote;

/**
 * Skips the tuple element at `start`, up to the following comma or `>>`. Only brackets and strings are tracked; the
 * content is not validated.
 *
 * @param span receives the end offset and the `hashBytes` hash
 * @returns false if the element does not end before `limit`
 */
export function skipValue(bytes: Uint8Array, start: number, limit: number, span: ByteSpan): boolean {
  let depth = 0;
  let hash = 0;
  let offset = start;
  for (; offset < limit; offset++) {
    const c = bytes[offset] as number;
    const kind = byteClasses[c] as number;
    if (kind === comma && depth === 0) break;
    if (kind === greater && depth === 0 && bytes[offset + 1] === c) break;
    hash = (Math.imul(hash, 31) + c) | 0;
    if (kind === plain) continue;
    if (kind === opener) depth++;
    else if (kind === closer) depth--;
    else if (kind === quote) {
      const last = closingQuote(bytes, offset, limit);
      while (offset < last) hash = (Math.imul(hash, 31) + (bytes[++offset] as number)) | 0;
    } else if (kind !== comma && bytes[offset + 1] === c) {
      depth += kind === less ? 1 : -1;
      offset++;
      hash = (Math.imul(hash, 31) + c) | 0;
    }
  }
  span.end = offset;
  span.hash = hash;
  return depth === 0 && offset < limit && offset > start;
}

/** The offset of the closing quote of the string at `start`, or of the last byte if the string is unterminated. */
function closingQuote(bytes: Uint8Array, start: number, limit: number): number {
  for (let offset = start + 1; offset < limit; offset++) {
    const c = bytes[offset];
    if (c === 34) return offset;
    if (c === 92) offset++;
  }
  return limit - 1;
}

/** Whether a comma or `>>` is at `offset`, which is where {@link skipValue} would stop. */
function endsValue(bytes: Uint8Array, offset: number): boolean {
  const c = bytes[offset];
  return c === 44 || (c === 62 && bytes[offset + 1] === 62);
}
