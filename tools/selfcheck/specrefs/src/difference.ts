/** A conjunct (or disjunct) of a text, and the line where it differs from another one. */
export interface Piece {
  /** Empty if the text has ended. */
  readonly text: string;
  readonly line: number;
}

/** Where two texts first say something else. */
export interface Difference {
  readonly spec: Piece;
  readonly code: Piece;
}

/** The first difference of two texts, told by the conjuncts in which it lies; undefined if they are the same. */
export function firstDifference(spec: readonly Token[], code: readonly Token[]): Difference | undefined {
  const length = Math.max(spec.length, code.length);
  for (let index = 0; index < length; index++) {
    if (spec[index]?.text === code[index]?.text) continue;
    // Where a text has ended, or two bullets differ, what is told begins with the bullet of what follows.
    const atBullet = [spec, code].every((text) => index >= text.length || isBullet(text[index]));
    const from = atBullet ? index : startOfConjunct(spec, index);
    return { spec: piece(spec, from, index), code: piece(code, from, index) };
  }
  return undefined;
}

function isBullet(token: Token | undefined): boolean {
  return token?.text === '/\\' || token?.text === '\\/';
}

/** The index after the last bullet before this one; up to `index` both texts are the same. */
function startOfConjunct(tokens: readonly Token[], index: number): number {
  return tokens.slice(0, index).findLastIndex(isBullet) + 1;
}

/** From here to the next bullet, which is not taken for the end if nothing lies before it. */
function piece(tokens: readonly Token[], from: number, differs: number): Piece {
  let end = Math.max(differs, from + 1);
  while (end < tokens.length && !isBullet(tokens[end])) end++;
  return { text: textOf(tokens.slice(from, end)), line: (tokens[differs] ?? tokens.at(-1))?.line ?? 0 };
}

/** A word or symbol of TLA+, and where it stands. Lines and columns count from 1. */
export interface Token {
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** Whether blanks or a new line stand before it. */
  readonly spaced: boolean;
}

/** Strings, `\in` and its like, `/\` and `\/`, words, symbols of several characters, and any other character. */
const pattern =
  /"(?:[^"\\]|\\.)*"|\\[A-Za-z]+|\/\\|\\\/|\w+|\|->|<=>|-\+>|->|<-|=>|==|=<|<=|>=|\/=|<<|>>|\.\.\.?|::=?|:>|<:|@@|~>|\S/g;

/** The tokens of one line. Blanks tell tokens apart and are otherwise of no account. */
export function tokensOfLine(text: string, line: number): Token[] {
  return Array.from(text.matchAll(pattern), (match) => ({
    text: match[0],
    line,
    column: match.index + 1,
    spaced: match.index === 0 || /\s/.test(text.charAt(match.index - 1)),
  }));
}

/** Tokens as one line of text. */
export function textOf(tokens: readonly Token[]): string {
  return tokens.map(({ text, spaced }, index) => (spaced && index > 0 ? ` ${text}` : text)).join('');
}
