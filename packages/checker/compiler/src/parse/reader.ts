import type { InputError } from '@synod/tla';
import {
  type Application,
  type Bound,
  type Definition,
  type Expression,
  errorAt,
  type Instance,
  type Module,
  type Parameter,
  type Span,
} from './syntax.js';
import { type Operator, operators, type Source, type Token } from './tokens.js';

/** A position in the tokens of a module, with the parser's state. */
export abstract class TokenCursor {
  readonly source: Source;
  /** The index of the next token. */
  position: number;
  /**
   * The column of the innermost bulleted list, or 0 outside lists. The tokens of an item must be to the right of it.
   */
  listColumn = 0;
  /** The RECURSIVE declarations so far, including those inside expressions. */
  readonly recursive: Module['recursive'][number][] = [];
  /** Those of `recursive` that have been defined. */
  readonly defined: Set<Module['recursive'][number]> = new Set();
  readonly needs: Module['needs'][number][] = [];
  /**
   * The unique names of the instances in enclosing LETs: `I 12:5` for `I`, because another LET may define its own I.
   */
  letInstances: ReadonlyMap<string, string> = new Map();

  constructor(source: Source, position: number) {
    this.source = source;
    this.position = position;
  }

  /** Parses an expression, or the right operand of an operator. */
  abstract expression(before?: Operator): Expression;

  /** Parses a definition. For a RECURSIVE declaration, records its names and returns undefined. */
  abstract definition(): Definition | Instance | undefined;

  /** The token `count` positions after the next one. The final token repeats indefinitely. */
  peek(count = 0): Token {
    const { tokens } = this.source;
    return (tokens[this.position + count] ?? tokens.at(-1)) as Token;
  }

  /** The type of the next token, or `outside` if its column ends the current list item. */
  peekType(): string {
    const { type, indent } = this.peek();
    return indent > this.listColumn ? type : 'outside';
  }

  take(): Token {
    const token = this.peek();
    this.position += 1;
    return token;
  }

  skip(type: string): boolean {
    const isNext = this.peekType() === type;
    if (isNext) this.position += 1;
    return isNext;
  }

  /**
   * Consumes a token of this type.
   *
   * @param opened the token that this one closes, for the error message
   * @throws InputError `tla-syntax` if the next token has another type
   */
  expect(type: string, opened?: Token): Token {
    if (this.peekType() === type) return this.take();
    const expected = type === 'name' ? 'a name' : `\`${type}\``;
    const to = opened === undefined ? '' : `, for the \`${opened.text}\` of line ${opened.line},`;
    throw this.unexpected(expected + to);
  }

  expressionAfter(type: string, opened?: Token): Expression {
    this.expect(type, opened);
    return this.expression();
  }

  /**
   * Parses a comma-separated list.
   *
   * @param end the token that follows an empty list
   */
  commaList<T>(parse: (cursor: this) => T, end = ''): T[] {
    const found = this.peekType() === end ? [] : [parse(this)];
    while (this.skip(',')) found.push(parse(this));
    return found;
  }

  /** Parses a comma-separated list in parentheses. Returns an empty list if no parenthesis follows. */
  inParentheses<T>(parse: (cursor: this) => T): T[] {
    if (!this.skip('(')) return [];
    const found = this.commaList(parse);
    this.expect(')');
    return found;
  }

  name(): string {
    return this.expect('name').text;
  }

  /** Parses a field or module name, for which keywords are allowed too. */
  word(): Token {
    const { text } = this.peek();
    return this.peekType() === text && /^[A-Z]/.test(text) ? this.take() : this.expect('name');
  }

  unexpected(expected: string): InputError {
    const token = this.take();
    const what = token.type === 'end' ? 'the text ends' : `here stands \`${token.text.slice(0, 30)}\``;
    const isLeft = token.indent <= this.listColumn;
    const left = isLeft ? ', and it stands left of the list item that it would belong to' : '';
    return errorAt(this.span(token), `${what}, where ${expected} should${left}`);
  }

  /** The span from a token to the last consumed token. */
  span({ line, column, start }: Token): Span {
    const { file, text, tokens } = this.source;
    const last = tokens[this.position - 1] as Token;
    return {
      file,
      line,
      column,
      endLine: last.line,
      endColumn: last.column + last.text.length,
      text: text.slice(start, last.start + last.text.length),
    };
  }
}

/** One segment of `I(3)!Op(4)!2`: a name or a subexpression selector, with its arguments. */
type PathSegment = Pick<Application, 'name' | 'arguments'>;

/**
 * Parses `x`, `Op(a, b)`, `V!C!Op(x)`, `\cup(S, T)`, a proof step, or a subexpression reference such as `Op!2` or
 * `Op!(x)!:`.
 */
export function parseQualifiedName(cursor: TokenCursor): Application {
  const first = cursor.peek();
  const segments = [parsePathSegment(cursor, /^step$/, 'an expression')];
  while (cursor.skip('!')) {
    segments.push(parsePathSegment(cursor, /^(?:number|<<|>>|:|\()$/, 'a name or a part of a formula'));
  }
  const last = segments.pop() as PathSegment;
  const counts = segments.map((segment) => segment.arguments.length);
  return {
    type: 'apply',
    form: 'name',
    path: segments.map(({ name }, index) => (index === 0 && cursor.letInstances.get(name)) || name),
    name: last.name,
    arguments: [...segments, last].flatMap((segment) => segment.arguments),
    ...(counts.some((count) => count > 0) ? { pathArguments: counts } : {}),
    span: cursor.span(first),
  };
}

/** @param others the token types that are allowed besides names and operators */
function parsePathSegment(cursor: TokenCursor, others: RegExp, expected: string): PathSegment {
  const type = cursor.peekType();
  if (type === 'name' || operators.has(type)) {
    const name = type === 'name' ? cursor.name() : cursor.take().type;
    return { name, arguments: cursor.inParentheses(parseArgument) };
  }
  if (!others.test(type)) throw cursor.unexpected(expected);
  if (type === '(') return { name: '()', arguments: cursor.inParentheses(parseArgument) };
  const { text } = cursor.take();
  return { name: /^\w/.test(type) ? text : type, arguments: [] };
}

/** Parses an argument or a WITH substitution: an expression, an operator symbol or a LAMBDA. */
export function parseArgument(cursor: TokenCursor): Expression {
  const first = cursor.peek();
  if (cursor.skip('LAMBDA')) {
    const parameters = cursor.commaList(() => ({ name: cursor.name(), arity: 0 }));
    return { type: 'lambda', parameters, body: cursor.expressionAfter(':'), span: cursor.span(first) };
  }
  const isAlone = afterBareOperator.test(cursor.peek(1).type) || cursor.peek(2).type === '==';
  return isAlone && operators.has(cursor.peekType()) ? parseQualifiedName(cursor) : cursor.expression();
}

/** The tokens that can follow an operator symbol without operands: the end of a list, or the start of a unit. */
const afterBareOperator = /^(?:[,)]|rule|====|IN|(?!CHOOSE|SUBSET|UNION|DOMAIN|ENABLED|UNCHANGED)[A-Z]{5,})$/;

/** A parameter or a declared constant: `x`, `F(_, _)`, `_ + _`, `-. _` or `_'`. */
export function parseParameter(cursor: TokenCursor): Parameter {
  if (cursor.peekType() === 'name') {
    return { name: cursor.name(), arity: cursor.inParentheses(() => cursor.expect('_')).length };
  }
  const hasLeftOperand = cursor.skip('_');
  const operator = operators.get(cursor.peekType());
  if (operator === undefined || (operator.form === 'prefix') === hasLeftOperand)
    throw cursor.unexpected('a name');
  const { name, form } = operator;
  cursor.take();
  if (form !== 'postfix') cursor.expect('_');
  return { name, arity: form === 'infix' ? 2 : 1 };
}

/** `x, y \in S` or `<<x, y>> \in S` */
export function parseBound(cursor: TokenCursor): Bound {
  const first = cursor.peek();
  return { ...parseBoundNames(cursor, true), set: cursor.expressionAfter('\\in'), span: cursor.span(first) };
}

/** `x`, `<<x, y>>` or, if `several` is true, `x, y` */
export function parseBoundNames(cursor: TokenCursor, several: boolean): Pick<Bound, 'names' | 'tuple'> {
  const tuple = cursor.skip('<<');
  const names = tuple || several ? cursor.commaList(() => cursor.name()) : [cursor.name()];
  if (tuple) cursor.expect('>>');
  return { names, tuple };
}

/** Whether names and `\in` come next. */
export function isBoundNext(cursor: TokenCursor): boolean {
  let count = 0;
  while (/^(?:name|,|<<|>>)$/.test(cursor.peek(count).type)) count += 1;
  return count > 0 && cursor.peek(count).type === '\\in';
}

/** Reinterprets the expression `x \in S` as a bound. */
export function boundFrom({ arguments: operands, span }: Application): Bound {
  const [left, set] = operands as [Expression, Expression];
  const tuple = left.type === 'tuple';
  const names = (tuple ? left.elements : [left]).map((name) => name.span.text);
  return { names, tuple, set, span };
}
