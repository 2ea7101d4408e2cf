import { hasInvalidBytes } from '@synod/text/internal';
import { InputError, type Place, withSourceLine } from '../error.js';
import { describeInvalidCharacter } from '../text/characters.js';
import { invalidBytesError } from '../text/encoding.js';

/** A word, string or symbol of a cfg file. */
export interface ConfigToken {
  readonly type: 'word' | 'number' | 'string' | 'symbol' | 'end';
  /** The source text. For a string, the text between the quotes. */
  readonly text: string;
  readonly place: Place;
}

/** The valid content of a string literal. */
export const stringContent: RegExp = /^(?:[^"\\\r\n]|\\[ntrf\\"])*$/;

const alternatives = [
  // Some editors insert Unicode spaces. TLC silently stops reading at them.
  /(?<blank>[\s\u0085\u200b\u2060\ufeff]+|\\\*[^\r\n]*)/,
  /(?<commentStart>\(\*)/,
  /"(?<string>(?:[^"\\\r\n]|\\[ntrf\\"])*)"/,
  /(?<quote>")/,
  /(?<number>\d+)(?!\w)/,
  /(?<word>\w+|[ℕℤℝ])/,
  // Operator symbols that a cfg file may override, as in `+ <- Plus` and `\o <- Append`.
  /(?<symbol>\\[A-Za-z]+|-\+->|::=|\.\.\.?|<=>|=<|=>|==|<=|>=|<-|<<|>>|\/[\\=]|\\\/|:[=>]|<:|~>|\|[-=]|[-=]\||->|-\.|@@)/,
  /(?<otherSymbol>\+\+|--|\*\*|\/\/|\^\^|%%|&&|\|\||##|\$\$|\?\?|!!|[ -~])/,
];

const pattern = new RegExp(alternatives.map(({ source }) => source).join('|'), 'uy');

/**
 * Tokenizes a cfg file. The last token has type `end`.
 *
 * @throws InputError `cfg` for an unterminated comment or string, or an invalid character
 */
export function tokenize(
  text: string,
  file: string | undefined,
  onComment?: (comment: string, place: Place) => void,
): readonly ConfigToken[] {
  const tokens: ConfigToken[] = [];
  const locate = createLocator(text, file);
  let offset = 0;
  while (offset < text.length) {
    pattern.lastIndex = offset;
    const groups = pattern.exec(text)?.groups;
    const place = locate(offset);
    if (hasInvalidBytes(groups === undefined ? text.charAt(offset) : (groups['string'] ?? '')))
      throw invalidBytesError(place);
    if (groups === undefined) {
      throw new InputError(
        'cfg',
        describeInvalidCharacter(String.fromCodePoint(text.codePointAt(offset) as number)),
        place,
      );
    }
    if (groups['quote'] !== undefined) {
      const message =
        'Unterminated string or invalid escape: a string must end on the same line, and a backslash must be followed by n, t, r, f, " or \\.';
      throw new InputError('cfg', message, place);
    }
    const end = groups['commentStart'] === undefined ? pattern.lastIndex : endOfComment(text, offset);
    if (end === undefined) throw new InputError('cfg', 'Unterminated comment: "*)" is missing.', place);
    if (groups['commentStart'] !== undefined || text.startsWith('\\*', offset))
      onComment?.(text.slice(offset, end), place);
    offset = end;
    const { word, number, string, symbol = groups['otherSymbol'] } = groups;
    if (word !== undefined) tokens.push({ type: 'word', text: word, place });
    else if (number !== undefined) tokens.push({ type: 'number', text: number, place });
    else if (string !== undefined) tokens.push({ type: 'string', text: string, place });
    else if (symbol !== undefined) tokens.push({ type: 'symbol', text: symbol, place });
  }
  return [...tokens, { type: 'end', text: '', place: locate(text.length) }];
}

/** The end offset of the possibly nested `(* … *)` comment at `start`, or undefined if it is unterminated. */
export function endOfComment(text: string, start: number): number | undefined {
  let depth = 0;
  for (const { 0: mark, index } of text.slice(start).matchAll(/\(\*|\*\)/g)) {
    depth += mark === '(*' ? 1 : -1;
    if (depth === 0) return start + index + mark.length;
  }
  return undefined;
}

function createLocator(text: string, file: string | undefined): (offset: number) => Place {
  const lineEnd = /\r\n?|\n/g;
  let [line, start, next] = [1, 0, lineEnd.exec(text)];
  return (offset) => {
    for (; next !== null && next.index < offset; next = lineEnd.exec(text)) {
      line += 1;
      start = lineEnd.lastIndex;
    }
    return withSourceLine({ file, line, column: offset - start + 1 }, text.slice(start, next?.index));
  };
}

/** A cursor over the tokens of a cfg file. It never advances past the `end` token. */
export class ConfigCursor {
  readonly tokens: readonly ConfigToken[];
  #index = 0;

  constructor(text: string, file: string | undefined) {
    this.tokens = tokenize(text, file);
  }

  /** The next token, or the one `ahead` positions after it. */
  peek(ahead = 0): ConfigToken {
    return this.tokens[Math.min(this.#index + ahead, this.tokens.length - 1)] as ConfigToken;
  }

  next(): ConfigToken {
    const token = this.peek();
    if (token.type !== 'end') this.#index += 1;
    return token;
  }

  /** Consumes the next token if it is the given symbol. */
  skip(symbol: string): boolean {
    const { type, text } = this.peek();
    const isNext = type === 'symbol' && text === symbol;
    if (isNext) this.#index += 1;
    return isNext;
  }
}

export function describeToken({ type, text }: ConfigToken): string {
  if (type === 'end') return 'end of file';
  return type === 'string' ? `"${text}"` : text;
}

/** What the parser needed in place of a token: a keyword, the name of an operator, or the value of a constant. */
type Needed = 'keyword' | 'operator' | { readonly constant: string };

export class UnexpectedTokenError extends InputError {
  readonly token: ConfigToken;
  readonly needed: Needed | undefined;

  constructor(token: ConfigToken, description: string, needed?: Needed) {
    super('syntax', `Expected ${description}, got ${describeToken(token)}.`, token.place);
    this.token = token;
    this.needed = needed;
  }
}
