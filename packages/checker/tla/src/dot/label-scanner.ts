// Finds the boundaries of values in the raw bytes of a DOT label, where a newline is escaped as `\n`, a quote as `\"`
// and a backslash as `\\`.

import type { ByteSpan } from '../text/byte-table.js';

const quote = 34;
const backslash = 92;
const letterN = 110;

/**
 * Byte classes: 1 opens a bracket, 2 closes one, 3 and 4 open and close one when doubled, 5 is a delimiter, 6 starts an
 * escape.
 */
const byteClasses = new Uint8Array(256);
for (const c of '{[(') byteClasses[c.charCodeAt(0)] = 1;
for (const c of '}])') byteClasses[c.charCodeAt(0)] = 2;
byteClasses[60] = 3;
byteClasses[62] = 4;
for (const c of ', "\n') byteClasses[c.charCodeAt(0)] = 5;
byteClasses[backslash] = 6;

/** More deeply nested values are left to the general parser, which enforces the nesting limit. */
const maxDepth = 100;

/**
 * Finds the end of the value at `offset`: after its closing bracket or quote, or before the next space, comma or
 * unmatched closing bracket.
 *
 * @returns false if the value does not end before `limit`, in which case it needs the general parser
 */
export function scanElement(bytes: Uint8Array, offset: number, limit: number, span: ByteSpan): boolean {
  let depth = 0;
  let hash = 0;
  for (let i = offset; i < limit; i++) {
    const c = bytes[i] as number;
    const kind = byteClasses[c] as number;
    if (kind === 0 || (kind === 5 && depth > 0 && c !== quote && c !== 10)) {
      hash = (Math.imul(hash, 31) + c) | 0;
      continue;
    }
    if (kind === 5) return setSpan(span, i, hash, depth === 0 && i > offset);
    if (kind === 6) {
      const next = bytes[i + 1] as number;
      if (next === letterN) {
        // TLC wrapped the line here.
        if (depth === 0) return setSpan(span, i, hash, i > offset);
        hash = (Math.imul((Math.imul(hash, 31) + c) | 0, 31) + next) | 0;
        i += 1;
        continue;
      }
      const end = next === quote ? stringEnd(bytes, i, limit) : -1;
      if (end < 0) return false;
      for (; i < end; i++) hash = (Math.imul(hash, 31) + (bytes[i] as number)) | 0;
      if (depth === 0) return setSpan(span, end, hash, true);
      i -= 1;
      continue;
    }
    let isClosed = false;
    if (kind === 1) depth += 1;
    else if (kind === 2) {
      if (depth === 0) return setSpan(span, i, hash, i > offset);
      depth -= 1;
      isClosed = true;
    } else if (bytes[i + 1] === c) {
      if (kind === 4 && depth === 0) return setSpan(span, i, hash, i > offset);
      depth += kind === 3 ? 1 : -1;
      isClosed = kind === 4;
      hash = (Math.imul(hash, 31) + c) | 0;
      i += 1;
    }
    hash = (Math.imul(hash, 31) + c) | 0;
    if (depth > maxDepth) return false;
    if (isClosed && depth === 0) return setSpan(span, i + 1, hash, true);
  }
  return false;
}

function setSpan(span: ByteSpan, end: number, hash: number, result: boolean): boolean {
  span.end = end;
  span.hash = hash;
  return result;
}

/** The end of the string that starts with `\"` at `offset`, or -1 if it is unterminated. */
function stringEnd(bytes: Uint8Array, offset: number, limit: number): number {
  for (let i = offset + 2; i < limit;) {
    const c = bytes[i] as number;
    if (c === quote || c === 10) return -1;
    if (c !== backslash) {
      i += 1;
      continue;
    }
    const next = bytes[i + 1];
    if (next === quote) return i + 2;
    if (next !== backslash) return -1;
    // Skip an escape sequence within the TLA+ string.
    i += bytes[i + 2] === backslash ? 4 : 3;
  }
  return -1;
}

/** Skips spaces and escaped newlines. */
export function skipLabelWhitespace(bytes: Uint8Array, offset: number): number {
  let i = offset;
  for (;;) {
    if (bytes[i] === 32) i += 1;
    else if (bytes[i] === backslash && bytes[i + 1] === letterN) i += 2;
    else return i;
  }
}

/**
 * Finds the end of a variable's value: the next conjunct, or the label's closing quote.
 *
 * @returns false if the line ends first
 */
export function scanValue(bytes: Uint8Array, offset: number, limit: number, span: ByteSpan): boolean {
  let hash = 0;
  for (let i = offset; i < limit; i++) {
    const c = bytes[i] as number;
    if (c === quote) return setSpan(span, i, hash, true);
    if (c === backslash) {
      if (isConjunctSeparator(bytes, i)) return setSpan(span, i, hash, true);
      hash = (Math.imul(hash, 31) + c) | 0;
      i += 1;
      hash = (Math.imul(hash, 31) + (bytes[i] as number)) | 0;
    } else if (c === 10) return false;
    else hash = (Math.imul(hash, 31) + c) | 0;
  }
  return false;
}

/** Whether `\n/\\ ` is at `offset`: an escaped newline and the bullet of the next conjunct. */
export function isConjunctSeparator(bytes: Uint8Array, offset: number): boolean {
  return (
    bytes[offset] === backslash &&
    bytes[offset + 1] === letterN &&
    bytes[offset + 2] === 47 &&
    bytes[offset + 3] === backslash &&
    bytes[offset + 4] === backslash &&
    bytes[offset + 5] === 32
  );
}
