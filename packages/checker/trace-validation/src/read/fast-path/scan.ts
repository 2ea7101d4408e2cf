import type { ByteSpan } from '@synod/tla/internal';

// Locates the parts of a JSON line in its bytes without parsing them. The parts are not validated: callers look them up
// in a cache of previously parsed values.

const quote = 34;
const backslash = 92;

/** Byte classes: 1 opens an object or array, 2 closes one, 3 starts a string, 4 ends an unbracketed value. */
const byteClasses = new Uint8Array(256);
for (const c of '{[') byteClasses[c.charCodeAt(0)] = 1;
for (const c of '}]') byteClasses[c.charCodeAt(0)] = 2;
byteClasses[quote] = 3;
for (const c of ', \t\r\n:') byteClasses[c.charCodeAt(0)] = 4;

/**
 * Finds the end of the value that starts at `offset`: a string, an object or array, or a literal that ends before a
 * comma, whitespace or a bracket.
 *
 * @param span receives the value's end offset and hash
 * @returns whether the value ends within the limit
 */
export function scanValue(bytes: Uint8Array, offset: number, limit: number, span: ByteSpan): boolean {
  let depth = 0;
  let hash = 0;
  for (let i = offset; i < limit; i++) {
    const c = bytes[i] as number;
    const kind = byteClasses[c] as number;
    if (kind === 0 || (kind === 4 && depth > 0)) {
      hash = (Math.imul(hash, 31) + c) | 0;
      continue;
    }
    if (kind === 3) {
      hash = (Math.imul(hash, 31) + c) | 0;
      for (i += 1; i < limit; i++) {
        const inner = bytes[i] as number;
        hash = (Math.imul(hash, 31) + inner) | 0;
        if (inner === quote) break;
        if (inner === backslash) {
          i += 1;
          hash = (Math.imul(hash, 31) + (bytes[i] as number)) | 0;
        }
      }
      if (depth === 0) return endSpan(span, i + 1, hash, i < limit);
    } else if (kind === 1) {
      depth += 1;
      hash = (Math.imul(hash, 31) + c) | 0;
    } else {
      // A comma, whitespace or the closing bracket of the enclosing value.
      if (depth === 0) return endSpan(span, i, hash, i > offset);
      depth -= 1;
      hash = (Math.imul(hash, 31) + c) | 0;
      if (depth === 0) return endSpan(span, i + 1, hash, true);
    }
  }
  return depth === 0 && endSpan(span, limit, hash, limit > offset);
}

function endSpan(span: ByteSpan, end: number, hash: number, isComplete: boolean): boolean {
  span.end = end;
  span.hash = hash;
  return isComplete;
}

/** Skips spaces and tabs. */
export function skipBlanks(bytes: Uint8Array, offset: number): number {
  let i = offset;
  while (bytes[i] === 32 || bytes[i] === 9) i += 1;
  return i;
}

/** Returns the index of the closing quote of the field name at `offset`, or -1 if the name is not plain ASCII. */
export function nameEnd(bytes: Uint8Array, offset: number, limit: number): number {
  for (let i = offset + 1; i < limit; i++) {
    const c = bytes[i] as number;
    if (c === quote) return i;
    // Escapes, control characters and non-ASCII characters are left to the full parser.
    if (c === backslash || c < 32 || c > 126) return -1;
  }
  return -1;
}

/** Parses the non-negative integer from `start` to `end`. Returns -1 if it is invalid or too long. */
export function parseCount(bytes: Uint8Array, start: number, end: number): number {
  if (end === start || end - start > 15 || (bytes[start] === 48 && end - start > 1)) return -1;
  let number = 0;
  for (let i = start; i < end; i++) {
    const digit = (bytes[i] as number) - 48;
    if (digit < 0 || digit > 9) return -1;
    number = number * 10 + digit;
  }
  return number;
}
