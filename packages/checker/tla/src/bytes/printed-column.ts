import { notUtf8 } from '../chunks.js';
import { strictDecoder } from '../decode-text.js';
import type { Place } from '../error.js';
import { ByteMemo, type ByteSpan } from './byte-table.js';

/** Returns the meaning of a text in a column, as a number. */
export type Understand = (text: string, place: Place) => number;

/**
 * Reads one column of the lists that a specification printed, line after line. A text is understood once; from then on
 * it is known by its bytes.
 */
export class PrintedColumn {
  /** Where the value that was read last ends; -1 if what stood there is no value. */
  end = -1;
  readonly #understand: Understand;
  readonly #file: string | undefined;
  readonly #known = new ByteMemo<number>();
  readonly #decode = strictDecoder();
  readonly #span: ByteSpan = { end: 0, hash: 0 };

  /** @param file for messages */
  constructor(understand: Understand, file: string | undefined) {
    this.#understand = understand;
    this.#file = file;
  }

  /**
   * Reads the value that begins at `start`. `end` tells where it ends, and whether there is one.
   *
   * @throws InputError if it is not UTF-8, and whatever `understand` throws
   */
  read(bytes: Uint8Array, start: number, limit: number, line: number): number {
    const span = this.#span;
    const guess = this.#known.again(bytes, start, span);
    if (guess >= 0 && endsValue(bytes, span.end)) {
      this.end = span.end;
      return this.#known.at(guess);
    }
    const isValue = passValue(bytes, start, limit, span);
    this.end = isValue ? span.end : -1;
    if (!isValue) return -1;
    const known = this.#known.find(bytes, start, span);
    if (known >= 0) return this.#known.at(known);
    const text = this.#decode(bytes.subarray(start, span.end));
    if (text === undefined) throw notUtf8(this.#file);
    const meaning = this.#understand(text, { file: this.#file, line });
    this.#known.add(bytes, start, span, meaning);
    return meaning;
  }
}

const [plain, opens, closes, less, greater, comma, quote] = [0, 1, 2, 3, 4, 5, 6];
const kinds = new Uint8Array(256);
for (const c of '{[(') kinds[c.charCodeAt(0)] = opens;
for (const c of '}])') kinds[c.charCodeAt(0)] = closes;
kinds[60] = less;
kinds[62] = greater;
kinds[44] = comma;
kinds[34] = quote;

/**
 * Passes over the value of a printed list that begins at `start`, up to the comma or the `>>` behind it. What is in it
 * is not looked at, beyond brackets and strings.
 *
 * @param span where it ends, and its hash: what `hashBytes` gives
 * @returns false if it has no end before `limit`
 */
export function passValue(bytes: Uint8Array, start: number, limit: number, span: ByteSpan): boolean {
  let depth = 0;
  let hash = 0;
  let at = start;
  for (; at < limit; at++) {
    const c = bytes[at] as number;
    const kind = kinds[c] as number;
    if (kind === comma && depth === 0) break;
    if (kind === greater && depth === 0 && bytes[at + 1] === c) break;
    hash = (Math.imul(hash, 31) + c) | 0;
    if (kind === plain) continue;
    if (kind === opens) depth++;
    else if (kind === closes) depth--;
    else if (kind === quote) {
      const last = closingQuote(bytes, at, limit);
      while (at < last) hash = (Math.imul(hash, 31) + (bytes[++at] as number)) | 0;
    } else if (kind !== comma && bytes[at + 1] === c) {
      depth += kind === less ? 1 : -1;
      at++;
      hash = (Math.imul(hash, 31) + c) | 0;
    }
  }
  span.end = at;
  span.hash = hash;
  return depth === 0 && at < limit && at > start;
}

/** Where the string that begins at `start` has its closing quote; the last byte if it has none. */
function closingQuote(bytes: Uint8Array, start: number, limit: number): number {
  for (let at = start + 1; at < limit; at++) {
    const c = bytes[at];
    if (c === 34) return at;
    if (c === 92) at++;
  }
  return limit - 1;
}

/** Whether a value that ends at `at` ends there as {@link passValue} has it. */
function endsValue(bytes: Uint8Array, at: number): boolean {
  const c = bytes[at];
  return c === 44 || (c === 62 && bytes[at + 1] === 62);
}
