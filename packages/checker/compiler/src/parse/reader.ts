import type { InputError } from '@synod/tla';
import {
  type Application,
  type Bound,
  type Definition,
  type Expression,
  type Instance,
  type Module,
  type Parameter,
  type Span,
  wrongAt,
} from './syntax.js';
import { type Operator, operators, type Source, type Token } from './tokens.js';

/** Goes through the tokens of a module. */
export abstract class Reader {
  readonly source: Source;
  /** The index of the next token. */
  at: number;
  /** The column of the innermost bulleted list, 0 outside of any: what belongs to an item of it stands right of that. */
  list = 0;
  /** Things met on the way, within expressions too. */
  readonly recursive: Module['recursive'][number][] = [];
  /** Those of them that are defined by now. */
  readonly defined: Set<Module['recursive'][number]> = new Set();
  readonly needs: Module['needs'][number][] = [];
  /** The names of the INSTANCEs of LETs around: `I 12:5` for `I`, as another LET may have an I of its own. */
  inLets: ReadonlyMap<string, string> = new Map();

  constructor(source: Source, at: number) {
    this.source = source;
    this.at = at;
  }

  /** Reads an expression, or the right operand of an operator. */
  abstract expression(before?: Operator): Expression;

  /** Reads a definition; nothing for RECURSIVE, whose names are taken down. */
  abstract definition(): Definition | Instance | undefined;

  /** The token at so many places behind the next one; the last one is followed by itself. */
  ahead(count = 0): Token {
    const { tokens } = this.source;
    return (tokens[this.at + count] ?? tokens.at(-1)) as Token;
  }

  /** The type of the next token; that of one which stands left of the item that is read is `outside`. */
  next(): string {
    const { type, indent } = this.ahead();
    return indent > this.list ? type : 'outside';
  }

  take(): Token {
    const token = this.ahead();
    this.at += 1;
    return token;
  }

  skip(type: string): boolean {
    const isNext = this.next() === type;
    if (isNext) this.at += 1;
    return isNext;
  }

  /**
   * @param opened the bracket that this one closes, or the like
   * @throws InputError `tla-syntax` if the next token is of another type
   */
  expect(type: string, opened?: Token): Token {
    if (this.next() === type) return this.take();
    const wanted = type === 'name' ? 'a name' : `\`${type}\``;
    const to = opened === undefined ? '' : `, for the \`${opened.text}\` of line ${opened.line},`;
    throw this.unexpected(wanted + to);
  }

  behind(type: string, opened?: Token): Expression {
    this.expect(type, opened);
    return this.expression();
  }

  /**
   * Reads one thing, and more of them behind commas.
   *
   * @param end what comes next if there is none
   */
  listed<T>(read: (reader: this) => T, end = ''): T[] {
    const found = this.next() === end ? [] : [read(this)];
    while (this.skip(',')) found.push(read(this));
    return found;
  }

  /** The same in parentheses; nothing where there are none. */
  inParentheses<T>(read: (reader: this) => T): T[] {
    if (!this.skip('(')) return [];
    const found = this.listed(read);
    this.expect(')');
    return found;
  }

  name(): string {
    return this.expect('name').text;
  }

  /** A name where no keyword could stand: of a field, or of a module. */
  word(): Token {
    const { text } = this.ahead();
    return this.next() === text && /^[A-Z]/.test(text) ? this.take() : this.expect('name');
  }

  unexpected(wanted: string): InputError {
    const token = this.take();
    const what = token.type === 'end' ? 'the text ends' : `here stands \`${token.text.slice(0, 30)}\``;
    const isLeft = token.indent <= this.list;
    const left = isLeft ? ', and it stands left of the list item that it would belong to' : '';
    return wrongAt(this.span(token), `${what}, where ${wanted} should${left}`);
  }

  /** The span from a token to the last one that was taken. */
  span({ line, column, start }: Token): Span {
    const { file, text, tokens } = this.source;
    const last = tokens[this.at - 1] as Token;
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

/** One step of `I(3)!Op(4)!2`: a name or what chooses a part of a formula, and its arguments. */
type Step = Pick<Application, 'name' | 'arguments'>;

/** `x`, `Op(a, b)`, `V!C!Op(x)`, `\cup(S, T)`, a step of a proof, or a part of a formula, as in `Op!2` and `Op!(x)!:`. */
export function named(reader: Reader): Application {
  const first = reader.ahead();
  const steps = [step(reader, /^step$/, 'an expression')];
  while (reader.skip('!')) {
    steps.push(step(reader, /^(?:number|<<|>>|:|\()$/, 'a name or a part of a formula'));
  }
  const last = steps.pop() as Step;
  const counts = steps.map((one) => one.arguments.length);
  return {
    type: 'apply',
    form: 'name',
    path: steps.map(({ name }, index) => (index === 0 && reader.inLets.get(name)) || name),
    name: last.name,
    arguments: [...steps, last].flatMap((one) => one.arguments),
    ...(counts.some((count) => count > 0) ? { pathArguments: counts } : {}),
    span: reader.span(first),
  };
}

/** @param others the types of what may stand here besides names and operators */
function step(reader: Reader, others: RegExp, wanted: string): Step {
  const type = reader.next();
  if (type === 'name' || operators.has(type)) {
    const name = type === 'name' ? reader.name() : reader.take().type;
    return { name, arguments: reader.inParentheses(operand) };
  }
  if (!others.test(type)) throw reader.unexpected(wanted);
  if (type === '(') return { name: '()', arguments: reader.inParentheses(operand) };
  const { text } = reader.take();
  return { name: /^\w/.test(type) ? text : type, arguments: [] };
}

/** An argument, or what WITH puts in the place of a name: an expression, or an operator by its sign or as a LAMBDA. */
export function operand(reader: Reader): Expression {
  const first = reader.ahead();
  if (reader.skip('LAMBDA')) {
    const parameters = reader.listed(() => ({ name: reader.name(), arity: 0 }));
    return { type: 'lambda', parameters, body: reader.behind(':'), span: reader.span(first) };
  }
  const isAlone = behindSigns.test(reader.ahead(1).type) || reader.ahead(2).type === '==';
  return isAlone && operators.has(reader.next()) ? named(reader) : reader.expression();
}

/** Things that stand behind an operator's sign which has no operands: the end of a list, or the beginning of a unit. */
const behindSigns = /^(?:[,)]|rule|====|IN|(?!CHOOSE|SUBSET|UNION|DOMAIN|ENABLED|UNCHANGED)[A-Z]{5,})$/;

/** A parameter or a declared constant: `x`, `F(_, _)`, `_ + _`, `-. _` or `_'`. */
export function parameter(reader: Reader): Parameter {
  if (reader.next() === 'name') {
    return { name: reader.name(), arity: reader.inParentheses(() => reader.expect('_')).length };
  }
  const isBehind = reader.skip('_');
  const operator = operators.get(reader.next());
  if (operator === undefined || (operator.form === 'prefix') === isBehind) throw reader.unexpected('a name');
  const { name, form } = operator;
  reader.take();
  if (form !== 'postfix') reader.expect('_');
  return { name, arity: form === 'infix' ? 2 : 1 };
}

/** `x, y \in S` or `<<x, y>> \in S` */
export function bound(reader: Reader): Bound {
  const first = reader.ahead();
  return { ...boundNames(reader, true), set: reader.behind('\\in'), span: reader.span(first) };
}

/** `x`, `<<x, y>>` or, where there may be several, `x, y` */
export function boundNames(reader: Reader, several: boolean): Pick<Bound, 'names' | 'tuple'> {
  const tuple = reader.skip('<<');
  const names = tuple || several ? reader.listed(() => reader.name()) : [reader.name()];
  if (tuple) reader.expect('>>');
  return { names, tuple };
}

/** Whether names and `\in` come next. */
export function isBoundNext(reader: Reader): boolean {
  let count = 0;
  while (/^(?:name|,|<<|>>)$/.test(reader.ahead(count).type)) count += 1;
  return count > 0 && reader.ahead(count).type === '\\in';
}

/** `x \in S`, read as an expression, as what binds x. */
export function boundFrom({ arguments: operands, span }: Application): Bound {
  const [left, set] = operands as [Expression, Expression];
  const tuple = left.type === 'tuple';
  const names = (tuple ? left.elements : [left]).map((name) => name.span.text);
  return { names, tuple, set, span };
}
