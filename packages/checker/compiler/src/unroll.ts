// A search spends much of its time in loops over the few words of a state or a key. They are faster unrolled, but the
// number of words is known only at run time.

/** The code for each index below `count`, joined by `separator`. */
export function unroll(count: number, code: (index: number) => string, separator: string = '\n'): string {
  return Array.from({ length: count }, (_, index) => code(index)).join(separator);
}

/** Returns a function that is closed over the arguments. */
export type Factory = (...values: readonly unknown[]) => unknown;

/** @param code the body of the factory. It must contain no text from a specification. */
export function compileFactory(parameters: readonly string[], code: string): Factory {
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- The code depends only on word counts.
  return new Function(...parameters, `'use strict';\n${code}`) as Factory;
}

/** Statements that declare `hash`, a hash of these words in which every input bit affects every output bit. */
export function unrolledHash(count: number, word: (index: number) => string): string {
  return `let hash = 0;
    ${unroll(count, (i) => `hash = Math.imul(((hash << 15) | (hash >>> 17)) ^ ${word(i)}, 0x9e3779b1 | 0);`)}
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b | 0);
    hash ^= hash >>> 13;`;
}
