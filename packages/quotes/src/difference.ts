import { joinTokens, type Token } from './tokens.js';

/** The conjunct or disjunct that contains a difference, and the line of that difference. */
export interface Excerpt {
  /** Empty if the token sequence ends before the difference. */
  readonly text: string;
  readonly line: number;
}

/** The first difference between a specification and the comments that quote it. */
export interface Difference {
  readonly spec: Excerpt;
  readonly code: Excerpt;
}

/**
 * Returns the conjuncts that contain the first difference between two token sequences, or undefined if they are equal.
 */
export function firstDifference(spec: readonly Token[], code: readonly Token[]): Difference | undefined {
  const length = Math.max(spec.length, code.length);
  for (let index = 0; index < length; index++) {
    if (spec[index]?.text === code[index]?.text) continue;
    // If each sequence has either ended or reached a bullet (/\ or \/), include the bullet in the excerpt.
    const atBullet = [spec, code].every((text) => index >= text.length || isBullet(text[index]));
    const from = atBullet ? index : startOfConjunct(spec, index);
    return { spec: excerpt(spec, from, index), code: excerpt(code, from, index) };
  }
  return undefined;
}

function isBullet(token: Token | undefined): boolean {
  return token?.text === '/\\' || token?.text === '\\/';
}

/** The index after the last bullet before `index`. Both token sequences are equal up to `index`. */
function startOfConjunct(tokens: readonly Token[], index: number): number {
  return tokens.slice(0, index).findLastIndex(isBullet) + 1;
}

/** Joins the tokens from index `from` up to the next bullet. Takes at least one token, if any remain. */
function excerpt(tokens: readonly Token[], from: number, differenceIndex: number): Excerpt {
  let end = Math.max(differenceIndex, from + 1);
  while (end < tokens.length && !isBullet(tokens[end])) end++;
  return {
    text: joinTokens(tokens.slice(from, end)),
    line: (tokens[differenceIndex] ?? tokens.at(-1))?.line ?? 0,
  };
}
