import type { Random } from '../../../../tla/fuzz/random.js';
import { anyType, sameType, scalars, type Type } from './type.js';

/** A term that an expression may use, with its type. */
export interface Term {
  /** Its source text: `x`, `count'`. */
  readonly text: string;
  readonly type: Type;
}

/**
 * The state of the expression generator. Every expression is parenthesized unless it is a name, a literal or bracketed.
 */
export interface Writer {
  readonly random: Random;
  readonly terms: readonly Term[];
  /** The remaining nesting depth. */
  readonly depth: number;
  /** One in this many expressions has a random type instead of the requested one. 0 for none. */
  readonly illTypedOneIn: number;
  /** Avoids partial operations, such as Head of an arbitrary sequence or an argument outside a domain. */
  readonly avoidsErrors: boolean;
  /** Counts the generated names, so that none is bound twice. */
  readonly names: { count: number };
}

/** The generator for subexpressions. */
export function deeper(writer: Writer): Writer {
  return { ...writer, depth: writer.depth - 1 };
}

/** A generator of simple subexpressions, for the operands of sets that are expensive to enumerate. */
export function simple(writer: Writer): Writer {
  const terms = writer.terms.filter(({ type }) => scalars.includes(type));
  return { ...writer, depth: 0, illTypedOneIn: 0, terms };
}

/** The generator with more terms in scope. */
export function withTerms(writer: Writer, ...terms: readonly Term[]): Writer {
  return { ...writer, terms: [...terms, ...writer.terms] };
}

export function newName(writer: Writer, prefix = 'v'): string {
  writer.names.count++;
  return `${prefix}${writer.names.count}`;
}

/** A random term of this type, if one is in scope. */
export function pickTerm(writer: Writer, type: Type): string | undefined {
  const candidates = writer.terms.filter((term) => sameType(term.type, type));
  return candidates.length === 0 ? undefined : writer.random.pick(candidates).text;
}

export function oneIn(writer: Writer, n: number): boolean {
  return n > 0 && writer.random.below(n) === 0;
}

/** A random type whose size suits the remaining depth. */
export function someType(writer: Writer): Type {
  return anyType(writer.random, Math.min(writer.depth, 2));
}
