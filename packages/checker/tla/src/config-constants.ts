import { foreignCharacter, InputError, type Place } from './error.js';
import { set } from './make-values.js';
import { deepest } from './parse-value.js';
import { key, modelValue, TlaSet, type TlaValue } from './tla-value.js';

/** `Constant <- Operator`, or `Constant <- [Module] Operator`: a definition that stands in for another. */
export interface Substitution {
  readonly constant: string;
  readonly operator: string;
  readonly module: string | undefined;
  readonly place: Place;
}

/** One entry of a CONSTANT section. `Name <- TRUE` is a replacement that has a value. */
type ConstantEntry =
  | Substitution
  | (Pick<Substitution, 'constant' | 'place'> & {
      readonly module: undefined;
      readonly value: TlaValue;
      readonly sign: '=' | '<-';
    });

/** The constants read so far. */
export interface ConstantsDraft {
  /** The entry in effect for each name, or for each name and module. */
  readonly entries: Map<string, ConstantEntry>;
  readonly warnings: string[];
  /** Where each name first stands. */
  readonly places: Map<string, Place>;
}

/** Reads `Name = value`, `Name <- Operator` or `Name <- [Module] Operator`; an operator or `I!Name` may stand for the name. */
export function readConstant(cursor: ConfigCursor, draft: ConstantsDraft): void {
  const first = cursor.next();
  const { type, place } = first;
  if (type !== 'word' && type !== 'symbol') throw unexpectedToken(first, 'the name of a constant');
  let name = first.text;
  while (cursor.skip('!')) name += `!${cursor.next().text}`;
  if (!draft.places.has(name)) draft.places.set(name, place);
  const sign = cursor.peek();
  const isReplaced = cursor.skip('<-');
  if (!isReplaced && sign.type === 'symbol' && sign.text === '(') {
    const message = `assigning to ${name}(...) is not supported: define an operator in the module and write ${name} <- Operator.`;
    throw new InputError('cfg', message, sign.place);
  }
  if (!isReplaced && !cursor.skip('=')) throw unexpectedToken(sign, `"=" or "<-" behind ${name}`);
  // `Name = [Module]value` gives a name of that module a model value, which a constant of the root has too.
  const isOfModule = cursor.skip('[');
  if (isReplaced || isOfModule) readSubstitution(cursor, name, place, isOfModule, draft);
  else
    addEntry(
      { constant: name, module: undefined, value: readWholeValue(cursor, name), sign: '=', place },
      draft,
    );
}

/** @param isOfModule whether the name of a module comes next, as in `[Module] Operator` */
function readSubstitution(
  cursor: ConfigCursor,
  constant: string,
  place: Place,
  isOfModule: boolean,
  draft: ConstantsDraft,
): void {
  const module = isOfModule ? cursor.next().text : undefined;
  if (isOfModule && !cursor.skip(']')) throw unexpectedToken(cursor.peek(), '"[Module]"');
  const by = cursor.next();
  const { type, text: operator } = by;
  const isName = type === 'word' || (type === 'symbol' && !/^[[\](){},=!]$|^<[-<]$|^>>$/.test(operator));
  if (!isName) throw unexpectedToken(by, 'the name of an operator');
  const truth = module === undefined ? booleans.get(operator) : undefined;
  if (truth === undefined) addEntry({ constant, operator, module, place }, draft);
  else addEntry({ constant, module: undefined, value: truth, sign: '<-', place }, draft);
}

/**
 * Generated cfg files often give a name twice. As in TLC, `<-` takes precedence over `=`, and otherwise the later entry does. TLC
 * drops the other entry silently; here it is a warning, unless both are the same.
 */
function addEntry(entry: ConstantEntry, { entries, warnings }: ConstantsDraft): void {
  const id = `${entry.constant} ${entry.module ?? ''}`;
  const earlier = entries.get(id) ?? entry;
  const [used, ignored] = isAssignment(entry) && !isAssignment(earlier) ? [earlier, entry] : [entry, earlier];
  entries.set(id, used);
  if (entryText(used) === entryText(ignored)) return;
  const [first, second] = [used, ignored].map((one) => `\`${entryText(one)}\` on line ${one.place.line}`);
  warnings.push(`the cfg file gives ${entry.constant} twice: as in TLC, ${first} overrides ${second}`);
}

function isAssignment(entry: ConstantEntry): boolean {
  return 'sign' in entry && entry.sign === '=';
}

function entryText(entry: ConstantEntry): string {
  if ('value' in entry) return `${entry.constant} ${entry.sign} ${key(entry.value)}`;
  return `${entry.constant} <- ${entry.module === undefined ? '' : `[${entry.module}] `}${entry.operator}`;
}

/** A value, behind which nothing may stand that belongs to it: TLC reads `1` of `1..3`, and stumbles over the rest. */
function readWholeValue(cursor: ConfigCursor, name: string): TlaValue {
  const value = readValue(cursor, name);
  const [after, then] = [cursor.peek(), cursor.peek(1)];
  // A symbol may be the next name, as in `+ <- Plus`.
  if (after.type === 'symbol' && !(then.type === 'symbol' && /^(?:=|<-)$/.test(then.text)))
    throw noValue(after, name);
  return value;
}

const booleans: ReadonlyMap<string, boolean> = new Map([
  ['TRUE', true],
  ['FALSE', false],
]);

function readValue(cursor: ConfigCursor, name: string, depth = 0): TlaValue {
  const token = cursor.next();
  const { type, text, place } = token;
  if (type === 'string') return text;
  if (type === 'word') return booleans.get(text) ?? modelValue(text);
  if (type === 'number') {
    const number = Number(text);
    if (number === (number | 0)) return number;
    throw new InputError('cfg', `${name}: ${text} is beyond 32 bits, which TLC's integers have`, place);
  }
  if (type !== 'symbol' || text !== '{') throw noValue(token, name);
  if (depth > deepest)
    throw new InputError('too-deep', `The value is nested deeper than ${deepest} levels.`, place);
  const elements: TlaValue[] = [];
  if (cursor.skip('}')) return set(elements);
  do elements.push(readValue(cursor, name, depth + 1));
  while (cursor.skip(','));
  if (!cursor.skip('}')) throw unexpectedToken(cursor.peek(), '"," or "}"');
  return set(elements);
}

function noValue(token: ConfigToken, name: string): InputError {
  const has = 'a cfg file has numbers from 0 on, strings, TRUE, FALSE, names, and sets of these';
  const way = `For any other value, define an operator in the module and write ${name} <- Operator`;
  return new InputError('cfg', `${inWords(token)} cannot stand here: ${has}. ${way}.`, token.place);
}

/**
 * The text of a value in a cfg file; undefined if none can say it. Strings are raw there: what stands between the quotes is the
 * string, its backslashes too.
 */
export function configValue(value: TlaValue): string | undefined {
  if (typeof value === 'string') return stringOfConfig.test(value) ? `"${value}"` : undefined;
  if (typeof value === 'boolean' || typeof value === 'symbol') return key(value);
  if (typeof value === 'number') return value >= 0 && value === (value | 0) ? String(value) : undefined;
  if (!(value instanceof TlaSet)) return undefined;
  const elements = value.elements.map(configValue);
  return elements.includes(undefined) ? undefined : `{${elements.join(', ')}}`;
}

/** A word, string or symbol of a cfg file. */
export interface ConfigToken {
  readonly type: 'word' | 'number' | 'string' | 'symbol' | 'end';
  /** As it stands in the file; of a string, what is between its quotes. */
  readonly text: string;
  readonly place: Place;
}

/** The characters that may stand between the quotes of a string. */
const stringOfConfig: RegExp = /^(?:[^"\\\r\n]|\\[ntrf\\"])*$/;

const alternatives = [
  // Some editors put in blanks that TLC does not know: it stops reading there, without a word.
  /(?<blank>[\s\u0085\u200b\u2060\ufeff]+|\\\*[^\r\n]*)/,
  /(?<opening>\(\*)/,
  /"(?<string>(?:[^"\\\r\n]|\\[ntrf\\"])*)"/,
  /(?<quote>")/,
  /(?<number>\d+)(?!\w)/,
  /(?<word>\w+|[ℕℤℝ])/,
  // Symbols that a cfg file may replace, as in `+ <- Plus` and `\o <- Append`. Some have several characters.
  /(?<symbol>\\[A-Za-z]+|-\+->|::=|\.\.\.?|<=>|=<|=>|==|<=|>=|<-|<<|>>|\/[\\=]|\\\/|:[=>]|<:|~>|\|[-=]|[-=]\||->|-\.|@@)/,
  /(?<double>\+\+|--|\*\*|\/\/|\^\^|%%|&&|\|\||##|\$\$|\?\?|!!|[ -~])/,
];

const pattern = new RegExp(alternatives.map(({ source }) => source).join('|'), 'uy');

/**
 * The tokens of a cfg file, and at last its end.
 *
 * @throws InputError `cfg` at a comment or string that is not closed, and at a character that no cfg file has
 */
function configTokens(text: string, file: string | undefined): readonly ConfigToken[] {
  const tokens: ConfigToken[] = [];
  const placeOf = places(text, file);
  let at = 0;
  while (at < text.length) {
    pattern.lastIndex = at;
    const groups = pattern.exec(text)?.groups;
    const place = placeOf(at);
    if (groups === undefined) {
      throw new InputError(
        'cfg',
        foreignCharacter(String.fromCodePoint(text.codePointAt(at) as number)),
        place,
      );
    }
    if (groups['quote'] !== undefined) {
      const message =
        'A string is not closed in its line, or has a backslash before something else than n, t, r, f, " and \\.';
      throw new InputError('cfg', message, place);
    }
    const end = groups['opening'] === undefined ? pattern.lastIndex : endOfComment(text, at);
    if (end === undefined) throw new InputError('cfg', 'A comment is not closed: "*)" is missing.', place);
    at = end;
    const { word, number, string, symbol = groups['double'] } = groups;
    if (word !== undefined) tokens.push({ type: 'word', text: word, place });
    else if (number !== undefined) tokens.push({ type: 'number', text: number, place });
    else if (string !== undefined) tokens.push({ type: 'string', text: string, place });
    else if (symbol !== undefined) tokens.push({ type: 'symbol', text: symbol, place });
  }
  return [...tokens, { type: 'end', text: '', place: placeOf(text.length) }];
}

/** The end of a comment in parentheses, which may hold others; undefined if it is not closed. */
export function endOfComment(text: string, start: number): number | undefined {
  let depth = 0;
  for (const { 0: mark, index } of text.slice(start).matchAll(/\(\*|\*\)/g)) {
    depth += mark === '(*' ? 1 : -1;
    if (depth === 0) return start + index + mark.length;
  }
  return undefined;
}

function places(text: string, file: string | undefined): (at: number) => Place {
  const lineEnd = /\r\n?|\n/g;
  let [line, start, next] = [1, 0, lineEnd.exec(text)];
  return (at) => {
    for (; next !== null && next.index < at; next = lineEnd.exec(text)) {
      line += 1;
      start = lineEnd.lastIndex;
    }
    return { file, line, column: at - start + 1 };
  };
}

/** Goes through the tokens of a cfg file. The last one, its end, is never passed. */
export class ConfigCursor {
  readonly tokens: readonly ConfigToken[];
  #at = 0;

  constructor(text: string, file: string | undefined) {
    this.tokens = configTokens(text, file);
  }

  /** The token that follows, or one behind it. */
  peek(ahead = 0): ConfigToken {
    return this.tokens[Math.min(this.#at + ahead, this.tokens.length - 1)] as ConfigToken;
  }

  next(): ConfigToken {
    const token = this.peek();
    if (token.type !== 'end') this.#at += 1;
    return token;
  }

  /** Passes over a symbol, if it is the one that follows. */
  skip(symbol: string): boolean {
    const { type, text } = this.peek();
    const isNext = type === 'symbol' && text === symbol;
    if (isNext) this.#at += 1;
    return isNext;
  }
}

function inWords({ type, text }: ConfigToken): string {
  if (type === 'end') return 'the end';
  return type === 'string' ? `"${text}"` : text;
}

export function unexpectedToken(token: ConfigToken, expected: string): InputError {
  return new InputError('syntax', `Expected ${expected}, found ${inWords(token)}.`, token.place);
}
