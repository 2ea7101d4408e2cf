import { re2js } from '#libraries';
import { isAscii, lostCharacter, lostCharacterReading } from './characters.js';
import { Unreadable } from './unreadable.js';

/** Longer strings go to an engine that runs in linear time, because backtracking could take extremely long. */
const maxBacktrackingLength = 10_000;

/** The whole match, followed by the groups. A group that did not participate is undefined. */
type RegexMatch = readonly (string | undefined)[] & {
  readonly groups?: { readonly [name: string]: string | undefined } | undefined;
};

/** A regular expression in a mapping. */
export interface Regex {
  /** The names of its groups. */
  readonly names: readonly string[];
  /** Returns null if the text does not match. */
  exec(text: string): RegexMatch | null | Unreadable;
}

/**
 * Compiles a JavaScript regular expression with the `u` flag. Named groups may also be written as in Python and Go.
 *
 * @returns the compiled expression, or an error message if it is invalid
 */
export function readRegex(written: string): Regex | string {
  const source = fromPythonSyntax(written);
  let expression: RegExp;
  try {
    expression = new RegExp(source, 'u');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return error.message.replace(/^Invalid regular expression: /, '');
  }
  const needsNonAscii = !isAscii(source) || /\\[pPuxs]/.test(source);
  let linear: Regex['exec'] | undefined;
  return {
    // With an empty alternative the expression always matches, which reveals its group names.
    names: Object.keys(new RegExp(`${source}|`, 'u').exec('')?.groups ?? {}),
    exec(text) {
      if (text.length > maxBacktrackingLength) linear ??= compileLinear(source);
      const match = linear && text.length > maxBacktrackingLength ? linear(text) : expression.exec(text);
      return match === null && needsNonAscii && text.includes(lostCharacter) ? lostCharacterReading : match;
    },
  };
}

/** Translates `(?P<name>` and `(?P=name)`. Outside escapes and character classes, JavaScript gives them no meaning. */
function fromPythonSyntax(source: string): string {
  return source.replaceAll(
    /\\.|\[(?:\\.|[^\\\]])*\]|\(\?P<(?![=!])|\(\?P=(\w+)\)/gs,
    (token, name?: string) => {
      if (name !== undefined) return `\\k<${name}>`;
      return token === '(?P<' ? '(?<' : token;
    },
  );
}

function compileLinear(source: string): Regex['exec'] {
  const { RE2JS, RE2JSException } = re2js();
  let expression: InstanceType<typeof RE2JS>;
  try {
    expression = RE2JS.compile(toRe2Syntax(source));
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    const tooLong = new Unreadable(
      `${source} needs backtracking, so it cannot be applied to a string longer than ${maxBacktrackingLength} characters`,
    );
    return () => tooLong;
  }
  const names = Object.entries(expression.namedGroups());
  return (text) => {
    const matcher = expression.matcher(text);
    if (!matcher.find()) return null;
    const match = Array.from({ length: matcher.groupCount() + 1 }, (_, i) => matcher.group(i) ?? undefined);
    const groups = Object.fromEntries(names.map(([name, i]) => [name, match[i]]));
    return Object.assign(match, { groups: names.length === 0 ? undefined : groups });
  };
}

const spaces = String.raw`\t-\r \xa0\x{1680}\x{2000}-\x{200a}\x{2028}\x{2029}\x{202f}\x{205f}\x{3000}\x{feff}`;
const nonSpaces = String.raw`\x00-\x08\x0e-\x1f!-\x9f\xa1-\x{167f}\x{1681}-\x{1fff}\x{200b}-\x{2027}\x{202a}-\x{202e}\x{2030}-\x{205e}\x{2060}-\x{2fff}\x{3001}-\x{fefe}\x{ff00}-\x{10ffff}`;
const anything = String.raw`\x00-\x{10ffff}`;

/** The syntax that means something else in RE2, outside and inside a character class. */
const translations: { readonly [syntax: string]: readonly [string, string] } = {
  '.': [String.raw`[^\n\r\x{2028}\x{2029}]`, '.'],
  '\\s': [`[${spaces}]`, spaces],
  '\\S': [`[${nonSpaces}]`, nonSpaces],
  '\\b': ['\\b', '\\x08'],
  '[': ['[', '\\['],
  '[^]': [`[${anything}]`, '\\[^]'],
  '[]': [`[^${anything}]`, '\\[]'],
};

function toRe2Syntax(source: string): string {
  let isInClass = false;
  const syntax = /\\ud[89ab]..\\ud[c-f]..|\\u\{\w+\}|\\u....|\\.|\[\^?\]|[[\].]/gis;
  return source.replaceAll(syntax, (token) => {
    const translated = translations[token]?.[Number(isInClass)] ?? token;
    if (!token.startsWith('\\')) isInClass = token === '[' || (isInClass && token === '.');
    if (!token.startsWith('\\u')) return translated;
    const code =
      token[2] === '{'
        ? token.slice(3, -1)
        : (JSON.parse(`"${token}"`) as string).codePointAt(0)?.toString(16);
    return `\\x{${code}}`;
  });
}
