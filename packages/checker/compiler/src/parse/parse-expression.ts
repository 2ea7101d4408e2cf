import { type InputError, parseValue } from '@synod/tla';
import type { Reader } from './reader.js';
import { bound, boundFrom, boundNames, isBoundNext, named } from './reader.js';
import type { Arm, Definition, Expression, Field, Instance, Span, Update } from './syntax.js';
import { wrongAt } from './syntax.js';
import type { Token } from './tokens.js';
import { minus, type Operator, operators } from './tokens.js';

/**
 * Reads an expression up to the first token that cannot belong to it, by the precedences of its operators.
 *
 * @param before the operator of which it is the right operand
 * @throws InputError `tla-syntax`; `tla-precedence` where TLA+ wants parentheses, as in `a = b = c` and `a /\ b \/ c`
 */
export function expression(reader: Reader, before?: Operator): Expression {
  const first = reader.ahead();
  let value = operandOf(reader, before);
  let last: Operator | undefined;
  let operands: Expression[] = [];
  for (;;) {
    const type = reader.next();
    const operator = operators.get(type);
    if (type === '[') {
      value = { type: 'index', function: value, argument: index(reader), span: reader.span(first) };
    } else if (reader.skip('.')) {
      value = { type: 'field', record: value, name: reader.word().text, span: reader.span(first) };
    } else if (operator === undefined || operator.form === 'prefix' || isOver(before, operator, reader)) {
      return value;
    } else {
      reader.take();
      // `a /\ b /\ c` is one list.
      if (operator !== last || !lists.has(type)) operands = [value];
      if (operator.form === 'infix') operands.push(reader.expression(operator));
      value = applied(operator, operands, reader.span(first));
      last = operator;
    }
  }
}

/** The operand before the first infix operator: a minus sign is another operator there. */
function operandOf(reader: Reader, before: Operator | undefined): Expression {
  const first = reader.ahead();
  const type = reader.next();
  const prefix = type === '-' ? minus : operators.get(type);
  if (prefix?.form !== 'prefix' || type === minus.name) return primary(reader);
  if (prefix === minus && before && before.low > minus.high) throw ambiguous(before, minus, reader);
  reader.take();
  return applied(prefix, [reader.expression(prefix)], reader.span(first));
}

const lists: ReadonlyMap<string, 'conjunction' | 'disjunction' | 'product'> = new Map([
  ['/\\', 'conjunction'],
  ['\\/', 'disjunction'],
  ['\\X', 'product'],
]);

function applied({ name, form }: Operator, operands: readonly Expression[], span: Span): Expression {
  const type = lists.get(name);
  if (type === undefined) return { type: 'apply', form, path: [], name, arguments: operands, span };
  return type === 'product'
    ? { type, elements: operands, span }
    : { type, bulleted: false, items: operands, span };
}

/** Whether the right operand of an operator ends before the next one. */
function isOver(before: Operator | undefined, operator: Operator, reader: Reader): boolean {
  if (before === undefined || before.high < operator.low) return false;
  const isChain = before === operator && operator.associative;
  if (before.low <= operator.high && !isChain) throw ambiguous(before, operator, reader);
  return true;
}

function ambiguous(before: Operator, { name }: Operator, reader: Reader): InputError {
  const message = `\`${before.name}\` and \`${name}\` side by side can be read in two ways: write parentheses`;
  return wrongAt(reader.span(reader.take()), message, 'tla-precedence');
}

/** Reads what an expression consists of without its operators. */
function primary(reader: Reader): Expression {
  const read = constructs[reader.next()];
  if (read === undefined) return nameOrConstant(reader);
  const first = reader.take();
  return { ...read(reader, first), span: reader.span(first) };
}

/** A name with its arguments, or a constant of the language; `label :: x` is x. */
function nameOrConstant(reader: Reader): Expression {
  const found = named(reader);
  const { name: text, path, arguments: operands, span } = found;
  if (path.length + operands.length === 0) {
    if (text === '@') return { type: 'old', span };
    if (text === 'TRUE' || text === 'FALSE') return { type: 'literal', value: text === 'TRUE', span };
    const next = operators.get(reader.next());
    if (operators.has(text) && next !== undefined && next.form !== 'prefix')
      throw wrongAt(span, `\`${text}\` has no operand to its left`);
  }
  if (reader.next() !== '::') return found;
  const names = operands.map(({ span: { text: name } }) => name);
  if (path.length > 0 || !names.every((name) => /^\w*[a-z]\w*$/i.test(name))) {
    throw reader.unexpected('something else behind what is no label');
  }
  return { ...reader.behind('::'), label: { name: text, names } };
}

type WithoutSpan<T> = T extends unknown ? Omit<T, 'span'> : never;

type Read = (reader: Reader, first: Token) => WithoutSpan<Expression>;

const constructs: Readonly<Record<string, Read | undefined>> = {
  number: (_, { text }) => {
    if (text.includes('.')) return { type: 'opaque', construct: 'a real number' };
    const number = BigInt(text.toLowerCase().replace(/^\\h/, '0x').replace('\\', '0'));
    return { type: 'literal', value: parseValue(String(number)) as number | bigint };
  },
  string: (_, { text }) => ({ type: 'literal', value: parseValue(text) as string }),
  // The parentheses leave nothing but their place: a conjunct is reported as it is written.
  '(': closed(')', (reader) => reader.expression()),
  '/\\': bulleted,
  '\\/': bulleted,
  '\\A': quantified,
  '\\E': quantified,
  '\\AA': quantified,
  '\\EE': quantified,
  WF_: fairness,
  SF_: fairness,
  '{': closed('}', (reader) => {
    const isBound = isBoundNext(reader);
    const elements = reader.listed(() => reader.expression(), '}');
    const [body] = elements;
    if (body === undefined || elements.length > 1 || !reader.skip(':')) return { type: 'set', elements };
    if (isBound && body.type === 'apply' && body.name === '\\in') {
      return { type: 'filter', bound: boundFrom(body), body: reader.expression() };
    }
    return { type: 'map', body, bounds: reader.listed(bound) };
  }),
  '[': closed(']', (reader) => {
    const sign = reader.ahead(1).type;
    if (sign === '|->' || (sign === ':' && reader.next() === 'name')) return record(sign, reader);
    if (isBoundNext(reader)) {
      return { type: 'function', bounds: reader.listed(bound), body: reader.behind('|->') };
    }
    const inner = reader.expression();
    if (reader.skip(']_')) return { type: 'box', action: inner, subscript: subscript(reader) };
    if (reader.skip('EXCEPT')) return { type: 'except', function: inner, updates: reader.listed(update) };
    return { type: 'functionSet', domain: inner, range: reader.behind('->') };
  }),
  '<<': closed('>>', (reader) => {
    const elements = reader.listed(() => reader.expression(), '>>');
    if (!reader.skip('>>_')) return { type: 'tuple', elements };
    const [action] = elements;
    if (action === undefined || elements.length > 1) throw reader.unexpected('`>>` before this');
    return { type: 'angle', action, subscript: subscript(reader) };
  }),
  IF: (reader, first) => ({
    type: 'if',
    condition: reader.expression(),
    consequent: reader.behind('THEN', first),
    alternative: reader.behind('ELSE', first),
  }),
  CASE: (reader) => {
    const arms: Arm[] = [];
    do {
      if (arms.length > 0 && reader.skip('OTHER')) return { type: 'case', arms, other: reader.behind('->') };
      arms.push({ condition: reader.expression(), value: reader.behind('->') });
    } while (reader.skip('[]'));
    return { type: 'case', arms, other: undefined };
  },
  CHOOSE: (reader) => {
    const start = reader.ahead();
    const { names, tuple } = boundNames(reader, false);
    const set = reader.skip('\\in') ? reader.expression() : undefined;
    const range = set && { names, tuple, set, span: reader.span(start) };
    return { type: 'choose', bound: range, names, body: reader.behind(':') };
  },
  LET: (reader) => {
    const definitions: Definition[] = [];
    const instances: Instance[] = [];
    const around = reader.inLets;
    do {
      const start = reader.ahead();
      const found = reader.definition();
      if (found?.type === 'definition') definitions.push(found);
      else if (found?.name !== undefined) {
        const name = `${found.name} ${start.line}:${start.column}`;
        instances.push({ ...found, name });
        reader.inLets = new Map([...reader.inLets, [found.name, name]]);
      } else if (found !== undefined) throw wrongAt(reader.span(start), 'an INSTANCE in a LET needs a name');
    } while (!reader.skip('IN'));
    const linked = instances.length === 0 ? {} : { instances };
    const body = reader.expression();
    reader.inLets = around;
    return { type: 'let', definitions, ...linked, body };
  },
};

/** The items in brackets, and the one that closes them; that of `[A]_v` and `<<A>>_v` has been taken with its subscript. */
function closed(end: string, read: Read): Read {
  return (reader, first) => {
    const found = read(reader, first);
    if (end === ')' || (found.type !== 'box' && found.type !== 'angle')) reader.expect(end, first);
    return found;
  };
}

/** A list whose bullets stand below one another. */
function bulleted(reader: Reader, { type, indent }: Token): WithoutSpan<Expression> {
  const outer = reader.list;
  const items: Expression[] = [];
  do {
    reader.list = indent;
    items.push(reader.expression());
    reader.list = outer;
  } while (reader.ahead().indent === indent && reader.skip(type));
  return { type: type === '/\\' ? 'conjunction' : 'disjunction', bulleted: true, items };
}

/** Without a set, the names are bound to everything, which cannot be evaluated. */
function quantified(reader: Reader, { type, text }: Token): WithoutSpan<Expression> {
  const isOfBehaviours = type === '\\AA' || type === '\\EE';
  if (!isOfBehaviours && isBoundNext(reader)) {
    const bounds = reader.listed(bound);
    return { type: type === '\\A' ? 'all' : 'exists', bounds, body: reader.behind(':') };
  }
  const construct = isOfBehaviours ? `\`${text}\`` : `\`${text}\` without a set`;
  const names = reader.listed(() => reader.name());
  return { type: 'opaque', construct, quantified: { names, body: reader.behind(':') } };
}

/** `[a |-> e]` or `[a : S]` */
function record(sign: '|->' | ':', reader: Reader): WithoutSpan<Expression> {
  const names = new Set<string>();
  const fields = reader.listed((): Field => {
    const token = reader.word();
    if (names.has(token.text)) {
      const message = `the field ${token.text} is given twice: a record has one of each name`;
      throw wrongAt(reader.span(token), message, 'tla-duplicate');
    }
    names.add(token.text);
    return { name: token.text, value: reader.behind(sign) };
  });
  return { type: sign === ':' ? 'recordSet' : 'record', fields };
}

/** `!.a[b] = e` */
function update(reader: Reader): Update {
  reader.expect('!');
  const path: Expression[] = [];
  do {
    const first = reader.ahead();
    if (reader.skip('.')) path.push({ type: 'literal', value: reader.word().text, span: reader.span(first) });
    else path.push(index(reader));
  } while (reader.next() !== '=');
  return { path, value: reader.behind('=') };
}

/** `[x]`, or `[x, y]`, which is `[<<x, y>>]`. */
function index(reader: Reader): Expression {
  const first = reader.expect('[');
  const elements = reader.listed(() => reader.expression());
  reader.expect(']', first);
  return elements.length === 1
    ? (elements[0] as Expression)
    : { type: 'tuple', elements, span: reader.span(first) };
}

/** The subscript in `[A]_v` and `WF_v(A)`: a name with its arguments, or something in brackets. */
function subscript(reader: Reader): Expression {
  return /^(?:[({[]|<<)$/.test(reader.next()) ? primary(reader) : named(reader);
}

/** `WF_v(A)`. In `WF_f(x)(A)`, x is an argument of f. */
function fairness(reader: Reader, first: Token): WithoutSpan<Expression> {
  const construct = 'a fairness condition';
  const written = subscript(reader);
  if (reader.skip('(')) {
    const action = reader.expression();
    reader.expect(')', first);
    return { type: 'opaque', construct, fairness: { subscript: written, action } };
  }
  // The action has been read as the one argument of the subscript.
  const { arguments: operands = [], pathArguments = [] } = written.type === 'apply' ? written : {};
  const action = operands.at(-1);
  if (action === undefined || operands.length !== 1 + pathArguments.reduce((sum, count) => sum + count, 0)) {
    throw reader.unexpected('the action of a fairness condition, in parentheses,');
  }
  const bare = { ...written, arguments: operands.slice(0, -1) } as Expression;
  return { type: 'opaque', construct, fairness: { subscript: bare, action } };
}
