import { type InputError, parseValue } from '@synod/tla';
import { errorAt, ParseError } from './errors.js';
import type { Token } from './lexer.js';
import {
  parseBound,
  parseBoundNames,
  parseQualifiedName,
  startsQuantifierBound,
  toQuantifierBound,
} from './names.js';
import { minus, type Operator, operators } from './operators.js';
import type { Arm, Definition, Expression, Field, Instance, Span, Update } from './syntax.js';
import { placeOf } from './syntax.js';
import type { TokenCursor } from './token-cursor.js';

/**
 * Parses an expression by operator precedence, up to the first token that cannot continue it.
 *
 * @param leftOperator the operator whose right operand this is
 * @throws InputError `tla-syntax`; `tla-precedence` where TLA+ requires parentheses, as in `a = b = c` and
 * `a /\ b \/ c`
 */
export function parseExpression(cursor: TokenCursor, leftOperator?: Operator): Expression {
  const first = cursor.peek();
  let value = parseUnary(cursor, leftOperator);
  let last: Operator | undefined;
  let operands: Expression[] = [];
  for (;;) {
    const type = cursor.peekType();
    const operator = operators.get(type);
    if (type === '[') {
      value = { type: 'index', function: value, argument: parseIndex(cursor), span: cursor.span(first) };
    } else if (cursor.skip('.')) {
      value = { type: 'field', record: value, name: cursor.word().text, span: cursor.span(first) };
    } else if (
      operator === undefined ||
      operator.form === 'prefix' ||
      endsOperand(leftOperator, operator, cursor)
    ) {
      return value;
    } else {
      cursor.consume();
      // `a /\ b /\ c` is one list.
      if (operator !== last || !listOperators.has(type)) operands = [value];
      if (operator.form === 'infix') operands.push(cursor.expression(operator));
      value = buildApplication(operator, operands, cursor.span(first));
      last = operator;
    }
  }
}

/** Parses the operand before the first infix operator. A minus sign in this position is unary. */
function parseUnary(cursor: TokenCursor, leftOperator: Operator | undefined): Expression {
  const first = cursor.peek();
  const type = cursor.peekType();
  const prefix = type === '-' ? minus : operators.get(type);
  if (prefix?.form !== 'prefix' || type === minus.name) return parsePrimary(cursor);
  if (prefix === minus && leftOperator && leftOperator.low > minus.high)
    throw precedenceError(leftOperator, minus, cursor);
  cursor.consume();
  return buildApplication(prefix, [cursor.expression(prefix)], cursor.span(first));
}

const listOperators: ReadonlyMap<string, 'conjunction' | 'disjunction' | 'product'> = new Map([
  ['/\\', 'conjunction'],
  ['\\/', 'disjunction'],
  ['\\X', 'product'],
]);

function buildApplication({ name, form }: Operator, operands: readonly Expression[], span: Span): Expression {
  const type = listOperators.get(name);
  if (type === undefined) return { type: 'apply', form, path: [], name, arguments: operands, span };
  return type === 'product'
    ? { type, elements: operands, span }
    : { type, bulleted: false, items: operands, span };
}

const setPrefixes: ReadonlyMap<string, number> = new Map(Object.entries({ SUBSET: 8, UNION: 8, DOMAIN: 9 }));

/** Whether the right operand of `leftOperator` ends at the next operator. */
function endsOperand(leftOperator: Operator | undefined, operator: Operator, cursor: TokenCursor): boolean {
  if (leftOperator === undefined || leftOperator.high < operator.low) return false;
  // TLC 1.8.0 lowered these precedences. It rejects `SUBSET S \cup T`, which keeps its earlier meaning here, as `...` does.
  if (operator.low > (setPrefixes.get(leftOperator.name) ?? Infinity) && operator.name !== '...')
    return false;
  const isChain = leftOperator === operator && operator.associative;
  if (leftOperator.low <= operator.high && !isChain) throw precedenceError(leftOperator, operator, cursor);
  return true;
}

function precedenceError(leftOperator: Operator, { name }: Operator, cursor: TokenCursor): InputError {
  const message = `precedence conflict between \`${leftOperator.name}\` and \`${name}\`: add parentheses`;
  return new ParseError(placeOf(cursor.span(cursor.consume())), message, ['precedence']);
}

/** Parses a primary expression. */
function parsePrimary(cursor: TokenCursor): Expression {
  const parse = constructs[cursor.peekType()];
  if (parse === undefined) return parseNameOrConstant(cursor);
  const first = cursor.consume();
  return { ...parse(cursor, first), span: cursor.span(first) };
}

/** Parses a name with its arguments, a built-in constant, or a labelled expression `label :: x`. */
function parseNameOrConstant(cursor: TokenCursor): Expression {
  const application = parseQualifiedName(cursor);
  const { name: text, path, arguments: operands, span } = application;
  if (path.length + operands.length === 0) {
    if (text === '@') return { type: 'old', span };
    if (text === 'TRUE' || text === 'FALSE') return { type: 'literal', value: text === 'TRUE', span };
    const next = operators.get(cursor.peekType());
    if (operators.has(text) && next !== undefined && next.form !== 'prefix')
      throw errorAt(span, `\`${text}\` is missing its left operand`);
  }
  if (cursor.peekType() !== '::') return application;
  const names = operands.map(({ span: { text: name } }) => name);
  if (path.length > 0 || !names.every((name) => /^\w*[a-z]\w*$/i.test(name))) {
    throw cursor.unexpected('an operator (the preceding expression is not a valid label)');
  }
  return { ...cursor.expressionAfter('::'), label: { name: text, names } };
}

type WithoutSpan<T> = T extends unknown ? Omit<T, 'span'> : never;

type Parse = (cursor: TokenCursor, first: Token) => WithoutSpan<Expression>;

const constructs: Readonly<Record<string, Parse | undefined>> = {
  number: (_, { text }) => {
    if (text.includes('.')) return { type: 'opaque', construct: 'a real number' };
    const number = BigInt(text.toLowerCase().replace(/^\\h/, '0x').replace('\\', '0'));
    return { type: 'literal', value: parseValue(String(number)) as number | bigint };
  },
  string: (_, { text }) => ({ type: 'literal', value: parseValue(text) as string }),
  // Parentheses only widen the span, so that a conjunct is reported as it was written.
  '(': bracketed(')', (cursor) => cursor.expression()),
  '/\\': parseBulletedList,
  '\\/': parseBulletedList,
  '\\A': parseQuantifier,
  '\\E': parseQuantifier,
  '\\AA': parseQuantifier,
  '\\EE': parseQuantifier,
  WF_: parseFairness,
  SF_: parseFairness,
  '{': bracketed('}', (cursor) => {
    const startsWithBound = startsQuantifierBound(cursor);
    const elements = cursor.commaList(() => cursor.expression(), '}');
    const [body] = elements;
    if (body === undefined || elements.length > 1 || !cursor.skip(':')) return { type: 'set', elements };
    if (startsWithBound && body.type === 'apply' && body.name === '\\in') {
      return { type: 'filter', bound: toQuantifierBound(body), body: cursor.expression() };
    }
    return { type: 'map', body, bounds: cursor.commaList(parseBound) };
  }),
  '[': bracketed(']', (cursor) => {
    const separator = cursor.peek(1).type;
    if (separator === '|->' || (separator === ':' && cursor.peekType() === 'name'))
      return parseRecord(separator, cursor);
    if (startsQuantifierBound(cursor)) {
      return { type: 'function', bounds: cursor.commaList(parseBound), body: cursor.expressionAfter('|->') };
    }
    const inner = cursor.expression();
    if (cursor.skip(']_')) return { type: 'box', action: inner, subscript: parseSubscript(cursor) };
    if (cursor.skip('EXCEPT'))
      return { type: 'except', function: inner, updates: cursor.commaList(parseUpdate) };
    return { type: 'functionSet', domain: inner, range: cursor.expressionAfter('->') };
  }),
  '<<': bracketed('>>', (cursor) => {
    const elements = cursor.commaList(() => cursor.expression(), '>>');
    if (!cursor.skip('>>_')) return { type: 'tuple', elements };
    const [action] = elements;
    if (action === undefined || elements.length > 1)
      throw cursor.unexpected('exactly one action in `<<A>>_v` before the subscript');
    return { type: 'angle', action, subscript: parseSubscript(cursor) };
  }),
  IF: (cursor, first) => ({
    type: 'if',
    condition: cursor.expression(),
    consequent: cursor.expressionAfter('THEN', first),
    alternative: cursor.expressionAfter('ELSE', first),
  }),
  CASE: (cursor) => {
    const arms: Arm[] = [];
    do {
      if (arms.length > 0 && cursor.skip('OTHER'))
        return { type: 'case', arms, other: cursor.expressionAfter('->') };
      arms.push({ condition: cursor.expression(), value: cursor.expressionAfter('->') });
    } while (cursor.skip('[]'));
    return { type: 'case', arms, other: undefined };
  },
  CHOOSE: (cursor) => {
    const start = cursor.peek();
    const { names, tuple } = parseBoundNames(cursor, false);
    const set = cursor.skip('\\in') ? cursor.expression() : undefined;
    const range = set && { names, tuple, set, span: cursor.span(start) };
    return { type: 'choose', bound: range, names, body: cursor.expressionAfter(':') };
  },
  LET: (cursor) => {
    const definitions: Definition[] = [];
    const instances: Instance[] = [];
    const outerInstances = cursor.letInstances;
    do {
      const start = cursor.peek();
      const unit = cursor.definition();
      if (unit?.type === 'definition') definitions.push(unit);
      else if (unit?.name !== undefined) {
        const name = `${unit.name} ${start.line}:${start.column}`;
        instances.push({ ...unit, name });
        cursor.letInstances = new Map([...cursor.letInstances, [unit.name, name]]);
      } else if (unit !== undefined) throw errorAt(cursor.span(start), 'an INSTANCE in a LET must be named');
    } while (!cursor.skip('IN'));
    const instanceFields = instances.length === 0 ? {} : { instances };
    const body = cursor.expression();
    cursor.letInstances = outerInstances;
    return { type: 'let', definitions, ...instanceFields, body };
  },
};

/** Parses a construct and its closing bracket. In `[A]_v` and `<<A>>_v`, `parse` has already consumed it. */
function bracketed(end: string, parse: Parse): Parse {
  return (cursor, first) => {
    const expression = parse(cursor, first);
    if (end === ')' || (expression.type !== 'box' && expression.type !== 'angle')) cursor.expect(end, first);
    return expression;
  };
}

/** Parses a list whose bullets are aligned in one column. */
function parseBulletedList(cursor: TokenCursor, { type, indent }: Token): WithoutSpan<Expression> {
  const outer = cursor.listColumn;
  const items: Expression[] = [];
  do {
    cursor.bullets.add(cursor.peek(-1));
    cursor.listColumn = indent;
    items.push(cursor.expression());
    cursor.listColumn = outer;
  } while (cursor.peek().indent === indent && cursor.skip(type));
  return { type: type === '/\\' ? 'conjunction' : 'disjunction', bulleted: true, items };
}

/** Parses a quantifier. An unbounded or temporal one becomes an `opaque` node, which cannot be evaluated. */
function parseQuantifier(cursor: TokenCursor, { type, text }: Token): WithoutSpan<Expression> {
  const isTemporal = type === '\\AA' || type === '\\EE';
  if (!isTemporal && startsQuantifierBound(cursor)) {
    const bounds = cursor.commaList(parseBound);
    return { type: type === '\\A' ? 'all' : 'exists', bounds, body: cursor.expressionAfter(':') };
  }
  const construct = isTemporal ? `\`${text}\`` : `unbounded \`${text}\``;
  const names = cursor.commaList(() => cursor.name());
  return {
    type: 'opaque',
    construct,
    quantified: { quantifier: type, names, body: cursor.expressionAfter(':') },
  };
}

/** `[a |-> e]` or `[a : S]` */
function parseRecord(separator: '|->' | ':', cursor: TokenCursor): WithoutSpan<Expression> {
  const names = new Set<string>();
  const fields = cursor.commaList((): Field => {
    const token = cursor.word();
    if (names.has(token.text)) {
      const message = `duplicate record field ${token.text}`;
      throw errorAt(cursor.span(token), message, 'tla-duplicate');
    }
    names.add(token.text);
    return { name: token.text, value: cursor.expressionAfter(separator) };
  });
  return { type: separator === ':' ? 'recordSet' : 'record', fields };
}

/** `!.a[b] = e` */
function parseUpdate(cursor: TokenCursor): Update {
  cursor.expect('!');
  const path: Expression[] = [];
  do {
    const first = cursor.peek();
    if (cursor.skip('.')) path.push({ type: 'literal', value: cursor.word().text, span: cursor.span(first) });
    else path.push(parseIndex(cursor));
  } while (cursor.peekType() !== '=');
  return { path, value: cursor.expressionAfter('=') };
}

/** `[x]`, or `[x, y]`, which is `[<<x, y>>]`. */
function parseIndex(cursor: TokenCursor): Expression {
  const first = cursor.expect('[');
  const elements = cursor.commaList(() => cursor.expression());
  cursor.expect(']', first);
  return elements.length === 1
    ? (elements[0] as Expression)
    : { type: 'tuple', elements, span: cursor.span(first) };
}

/** The subscript in `[A]_v` and `WF_v(A)`: a name with its arguments, or something in brackets. */
function parseSubscript(cursor: TokenCursor): Expression {
  return /^(?:[({[]|<<)$/.test(cursor.peekType()) ? parsePrimary(cursor) : parseQualifiedName(cursor);
}

/** `WF_v(A)`. In `WF_f(x)(A)`, x is an argument of f. */
function parseFairness(cursor: TokenCursor, first: Token): WithoutSpan<Expression> {
  const construct = 'a fairness condition';
  const parsed = parseSubscript(cursor);
  if (cursor.skip('(')) {
    const action = cursor.expression();
    cursor.expect(')', first);
    return { type: 'opaque', construct, fairness: { subscript: parsed, action } };
  }
  // The action has been parsed as the only argument of the subscript.
  const { arguments: operands = [], pathArguments = [] } = parsed.type === 'apply' ? parsed : {};
  const action = operands.at(-1);
  if (action === undefined || operands.length !== 1 + pathArguments.reduce((sum, count) => sum + count, 0)) {
    throw cursor.unexpected('the parenthesized action of a fairness condition');
  }
  const subscript = { ...parsed, arguments: operands.slice(0, -1) } as Expression;
  return { type: 'opaque', construct, fairness: { subscript, action } };
}
