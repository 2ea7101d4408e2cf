import { type Place } from '@synod/tla';
import {
  describeInvalidCharacter,
  endOfComment,
  hasInvalidBytes,
  invalidBytesError,
  maxSourceLineLength,
  withSourceLine,
} from '@synod/tla/internal';
import { withRemedy } from '../diagnose/syntax.js';
import { ParseError } from './errors.js';
import { operators, spellingsIn } from './operators.js';

export interface Token {
  /**
   * `name`, `number`, `string`, `step` (of a proof), `rule` (`----`) or `end`. For a keyword or symbol, its canonical
   * spelling: `\in` for `∈`.
   */
  readonly type: string;
  readonly text: string;
  /** The offset in the file. */
  readonly start: number;
  readonly line: number;
  /** 1-based, with a tab counting as one column, as in editors. */
  readonly column: number;
  /** The column as TLC counts it, with tab stops every 8 columns. It determines the alignment of bulleted lists. */
  readonly indent: number;
  /** The comments directly above the token, except the rows of asterisks that frame a box. */
  readonly comments: readonly string[];
}

/** A 1-based line and column. */
export type Position = Pick<Token, 'line' | 'column'>;

/** Maps a position in generated text to the position in the user's file that it comes from. */
export type Locate = (position: Position) => Position;

/** A tokenized file. */
export interface Source {
  /** Receives the offsets of each proof, USE and HIDE that the parser skips. */
  readonly onProof?: (start: number, end: number) => void;
  readonly file: string;
  readonly text: string;
  /** The text with spaces in place of comments and of everything outside the first module. */
  readonly code: string;
  /** The tokens of the first module, terminated by `end`. */
  readonly tokens: readonly Token[];
  /** Set if the text was generated from the file. */
  readonly locate?: Locate;
  /** The lines of the user's file, without those that are too long to show. */
  readonly lines: readonly (string | undefined)[];
}

/** The file that a text was generated from. */
export interface Origin {
  readonly text: string;
  readonly locate: Locate;
}

/** The place in the user's file of an offset in the text. */
export function placeAt(
  { file, text, lines, locate }: Omit<Source, 'code' | 'tokens'>,
  offset: number,
): Place {
  const before = text.slice(0, offset).split(lineEnd);
  const position = { line: before.length, column: (before.at(-1) as string).length + 1 };
  const { line, column } = locate?.(position) ?? position;
  return withSourceLine({ file, line, column }, lines[line - 1]);
}

/** Line terminators. Like TLC, this accepts CRLF and CR. */
export const lineEnd: RegExp = /\r\n|\r|\n/g;

/** Keywords and punctuation, separated by `, `. Spaces separate alternative spellings, and the first is canonical. */
const keywordsAndPunctuation =
  'ACTION, ACTIONS, ASSUME, ASSUMPTION, AXIOM, BY, CASE, CHOOSE, CONSTANT, CONSTANTS, COROLLARY, DEF, DEFINE, DEFS, ELSE, ' +
  'EXCEPT, EXTENDS, HAVE, HIDE, IF, IN, INSTANCE, LAMBDA, LEMMA, LET, LOCAL, MODULE, NEW, OBVIOUS, OMITTED, ONLY, OTHER, PICK, ' +
  'PROOF, PROPOSITION, PROVE, QED, RECURSIVE, STATE, SUFFICES, TAKE, TEMPORAL, TEMPORALS, THEN, THEOREM, USE, VARIABLE, ' +
  'VARIABLES, WITH, WITNESS, WF_, SF_, _, ' +
  '(, ), [, ], ]_, {, }, ,, :, ., !, << ⟨ 〈, >> ⟩ 〉, >>_ ⟩_ 〉_, :: ∷, == ≜, -> →, <- ←, |-> ↦, \\A ∀ \\forall, \\E ∃ \\exists, \\AA, \\EE';

const types: ReadonlyMap<string, string> = new Map([
  ...spellingsIn(keywordsAndPunctuation),
  ...[...operators].map(([spelling, { name }]) => [spelling, name] as const),
]);

/** The types of tokens that are not keywords, symbols or names. */
const typesByFirstCharacter: ReadonlyMap<string | undefined, string> = new Map(
  spellingsIn('string ", step <, number \\, rule -, ==== ='),
);

/** Matches any symbol, longest first. */
const anySymbol = [...types.keys()]
  .filter((type) => /^\W/.test(type))
  .toSorted((a, b) => b.length - a.length)
  .map((symbol) => RegExp.escape(symbol))
  .join('|');

/** Matches whitespace, the start of a comment, or a token. `WF_vars` and `SF_vars` are two tokens each. */
const lexemePattern = new RegExp(
  [
    String.raw`([ \t\r\n]+)|(\(\*|\\\*[^\r\n]*)|"(?:[^"\\\r\n]|\\["\\tnfr])*"|[WS]F_|_(?=_*\b)|\d+\.\d+|\w+|[ℕℤℝ]|@(?!@)`,
    String.raw`\\[oO][0-7]+|\\[bB][01]+|\\[hH][\dA-Fa-f]+|<(?:\d+|[*+])>(?:\w*\.*|[*-]\.*)|-{4,}|={4,}|${anySymbol}`,
  ].join('|'),
  'y',
);

/** Tokenizes the first module in a source file, from `---- MODULE` to the matching `====`. */
export function tokenize(text: string, file: string, origin?: Origin): Source {
  const lines = (origin?.text ?? text)
    .split(lineEnd)
    .map((item) => (item.length > maxSourceLineLength ? undefined : item));
  const source = { file, text, lines, ...(origin && { locate: origin.locate }) };
  const tokens: Token[] = [];
  let [offset, line, lineStart, indent, depth] = [0, 1, 0, 1, 0];
  let comments: string[] = [];
  const advanceTo = (end: number): void => {
    for (; offset < end; offset++) {
      const code = text.charCodeAt(offset);
      if (code === 10 || (code === 13 && text.charCodeAt(offset + 1) !== 10)) {
        line += 1;
        lineStart = offset + 1;
        indent = 1;
      } else indent = code === 9 ? ((indent - 1) | 7) + 2 : indent + 1;
    }
  };
  const add = (type: string, raw: string): void => {
    tokens.push({ type, text: raw, start: offset, line, column: offset - lineStart + 1, indent, comments });
    comments = [];
    advanceTo(offset + raw.length);
  };
  advanceTo(/-{4,}[ \t]*MODULE\b/.exec(text)?.index ?? text.length);
  let code = blank(text.slice(0, offset));
  while (offset < text.length) {
    lexemePattern.lastIndex = offset;
    const [lexeme, whitespace, commentStart] = lexemePattern.exec(text) ?? [];
    const end = commentStart === '(*' ? endOfComment(text, offset) : offset + (lexeme ?? '').length;
    if (commentStart === undefined && hasInvalidBytes(lexeme ?? text.charAt(offset)))
      throw invalidBytesError(placeAt(source, offset));
    if (lexeme === undefined || end === undefined) {
      const faults = commentStart === '(*' || text[offset] === '"' ? (['unterminated'] as const) : [];
      const error = new ParseError(placeAt(source, offset), describeLexicalError(text, offset), faults);
      throw withRemedy(error, {
        code: code + text.slice(offset, offset + 2),
        offset,
        placeAt: (at) => placeAt(source, at),
      });
    }
    const raw = text.slice(offset, end);
    code += commentStart === undefined ? raw : blank(raw);
    if (commentStart !== undefined) {
      // A comment at the end of a line of code belongs to that code.
      if (tokens.at(-1)?.line !== line && !/^\(\*+\)$/.test(raw)) comments.push(raw);
    } else if (whitespace !== undefined) {
      if ((whitespace.match(lineEnd) ?? []).length > 1) comments = [];
    } else {
      const type =
        types.get(lexeme) ??
        typesByFirstCharacter.get(lexeme[0]) ??
        (/^[\d.]+$/.test(lexeme) ? 'number' : 'name');
      if (type === 'MODULE' && tokens.at(-1)?.type === 'rule') depth += 1;
      add(type, lexeme);
      if (type === '====' && --depth === 0) break;
    }
    advanceTo(end);
  }
  add('end', '');
  return { ...source, code: code + blank(text.slice(offset)), tokens };
}

function describeLexicalError(text: string, offset: number): string {
  const character = String.fromCodePoint(text.codePointAt(offset) as number);
  if (character === '(') return 'unterminated comment: close it with `*)`';
  if (character === '"') return 'unterminated string, or invalid `\\` escape in a string';
  return /[!-~]/.test(character)
    ? `unexpected character \`${character}\``
    : describeInvalidCharacter(character);
}

function blank(text: string): string {
  return text.replaceAll(/[^\t\r\n]/g, ' ');
}

/** The text of the comments above a token, without delimiters and box frames. */
export function documentationOf({ comments }: Token): string {
  const prose = comments.map((comment) => {
    const lines = comment.split(lineEnd).map((line) => line.trim().replaceAll(delimiters, '').trim());
    return lines.join('\n').trim();
  });
  return prose.join('\n').trim();
}

const delimiters = /^\(\*+\)$|^\(\*+|^\\\*|\*+\)$/g;
