/** A TLA+ token and its position. Lines and columns start at 1. */
export interface Token {
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** Whether whitespace or a line break precedes the token. */
  readonly spaced: boolean;
}

/**
 * Matches strings, backslash operators such as `\in`, `/\` and `\/`, identifiers, multi-character symbols, and any
 * other character.
 */
const tokenPattern =
  /"(?:[^"\\]|\\.)*"|\\[A-Za-z]+|\/\\|\\\/|\w+|\|->|<=>|-\+>|->|<-|=>|==|=<|<=|>=|\/=|<<|>>|\.\.\.?|::=?|:>|<:|@@|~>|\S/g;

/** Tokenizes one line. Whitespace only separates tokens. */
export function tokensOfLine(text: string, line: number): Token[] {
  return Array.from(text.matchAll(tokenPattern), (match) => ({
    text: match[0],
    line,
    column: match.index + 1,
    spaced: match.index === 0 || /\s/.test(text.charAt(match.index - 1)),
  }));
}

/** Joins tokens into one line of text. */
export function joinTokens(tokens: readonly Token[]): string {
  return tokens.map(({ text, spaced }, index) => (spaced && index > 0 ? ` ${text}` : text)).join('');
}
