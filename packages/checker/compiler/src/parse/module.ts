import { InputError } from '@synod/tla';
import { counted, decodeText } from '@synod/tla/internal';
import { findMisalignedBullet } from '../diagnose/bullets.js';
import { withRemedy } from '../diagnose/syntax.js';
import { catchStackOverflow, errorAt } from './errors.js';
import { parseExpression } from './expression.js';
import {
  documentationOf,
  lineEnd,
  type Origin,
  placeAt,
  type Source,
  type Token,
  tokenize,
} from './lexer.js';
import { parseArgument, parseBound, parseParameter } from './names.js';
import { type Operator, operators } from './operators.js';
import { parseProof, parseStatementBody } from './proof.js';
import type {
  Bound,
  Constants,
  Definition,
  Expression,
  Field,
  Instance,
  Module,
  Parameter,
  Statement,
  Unit,
  Variables,
} from './syntax.js';
import { TokenCursor } from './token-cursor.js';

/**
 * Parses one module.
 *
 * @param text the contents of the file
 * @param file its name, for locations in errors and reports
 * @throws InputError `tla-syntax` or `tla-precedence` for invalid TLA+, and `tla-too-large` if it is nested too deeply;
 * each has a file, line and column
 */
export async function parseModule(text: string, file: string): Promise<Module> {
  return parseSource(tokenize(decodeText(text), file));
}

/** Parses text that was generated from a file. Spans and errors refer to that file. */
export function parseGeneratedModule(text: string, file: string, origin: Origin): Module {
  return parseSource(tokenize(text, file, origin));
}

/** The text of a valid module, with spaces in place of its proofs. */
export function withoutProofs(text: string, file: string): string {
  let result = '';
  const onProof = (start: number, end: number): void => {
    result += text.slice(result.length, start) + text.slice(start, end).replaceAll(/[^\r\n]/g, ' ');
  };
  parseSource({ ...tokenize(text, file), onProof });
  return result + text.slice(result.length);
}

function parseSource(source: Source): Module {
  const { file, locate } = source;
  if (source.tokens.length < 2) {
    const message =
      'no module found: a module starts with `---- MODULE Name ----`, in capitals and with at least four dashes on each side';
    throw new InputError('tla-syntax', message, { file });
  }
  const cursor = new ModuleParser(source, 0);
  try {
    return catchStackOverflow(
      () => ({ file, line: (locate?.(cursor.peek()) ?? cursor.peek()).line }),
      () => cursor.module(),
    );
  } catch (error) {
    if (!(error instanceof InputError) || !/^tla-(?:syntax|precedence)$/.test(error.code)) throw error;
    const { start: offset, ...position } = cursor.peek(-1);
    // Proofs and nested modules have parsers of their own, so this one does not know where they failed.
    if ((locate?.(position) ?? position).line !== error.place.line) throw error;
    throw withRemedy(error, {
      code: source.code,
      offset,
      head: cursor.head?.start,
      placeAt: (at) => placeAt(source, at),
    });
  }
}

export class ModuleParser extends TokenCursor {
  override expression(leftOperator?: Operator): Expression {
    return parseExpression(this, leftOperator);
  }

  override definition(): Definition | Instance | undefined {
    if (!this.skip('RECURSIVE')) return parseDefinition(this);
    this.recursive.push(...this.commaList(parseDeclaration));
    return undefined;
  }

  module(): Module {
    const { source } = this;
    // A `rule` token is a horizontal rule, `----`.
    this.expect('rule');
    this.expect('MODULE');
    const name = this.word().text;
    this.expect('rule');
    const extended = this.skip('EXTENDS') ? this.commaList(parseLocatedName) : [];
    const units: Unit[] = [];
    const nested: Module['nested'][number][] = [];
    const warnings: string[] = [];
    while (!this.skip('====')) {
      if (this.peekType() === 'rule' && this.peek(1).type === 'MODULE') {
        const inner = new ModuleParser(source, this.position);
        nested.push({ module: inner.module(), before: units.length });
        warnings.push(...(nested.at(-1)?.module.warnings ?? []));
        this.position = inner.position;
      } else if (!this.skip('rule')) {
        const documentation = documentationOf(this.peek());
        const start = this.position;
        const unit = parseUnit(this);
        if (unit?.type === 'definition') warnings.push(...bulletWarnings(this, start, unit));
        if (unit !== undefined) units.push({ ...unit, documentation });
      }
    }
    for (const declaration of this.recursive) {
      if (this.defined.has(declaration)) continue;
      throw errorAt(
        declaration.span,
        `\`${declaration.name}\` is declared RECURSIVE but never defined`,
        'tla-unknown-name',
      );
    }
    const nestedNames = new Set(nested.map((inner) => inner.module.name));
    const dependencies = [
      ...extended,
      ...this.dependencies,
      ...nested.flatMap((inner) => inner.module.needs),
    ];
    return {
      name,
      file: source.file,
      extends: extended,
      needs: dependencies.filter((dependency) => !nestedNames.has(dependency.name)),
      units,
      recursive: this.recursive,
      nested,
      text: source.text,
      lines: source.text.split(lineEnd),
      code: source.code.split(lineEnd),
      ...(warnings.length > 0 && { warnings }),
    };
  }
}

/** @param start the position of the definition that the cursor has just passed */
function bulletWarnings(cursor: TokenCursor, start: number, { body }: Definition): readonly string[] {
  const { source, bullets, position } = cursor;
  const reparse = (tokens: readonly Token[]): Expression | undefined => {
    const parser = new ModuleParser({ ...source, tokens: [...tokens, source.tokens.at(-1) as Token] }, 0);
    try {
      const unit = parseUnit(parser) as Definition;
      return parser.position === tokens.length ? unit.body : undefined;
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  };
  const found = findMisalignedBullet(
    { body, tokens: source.tokens.slice(start, position), bullets, reparse },
    source,
  );
  if (found === undefined) return [];
  const [token, bullet] = found;
  const { file, line, column } = cursor.span(token);
  const distance = `${counted(Math.abs(token.indent - bullet.indent), 'column')} ${token.indent > bullet.indent ? 'right' : 'left'}`;
  return [
    `${file}:${line}:${column}: this \`${token.text}\` is ${distance} of the bullet on line ${cursor.span(bullet).line}, so it is not an item of that list, which changes the meaning: align the two with spaces, or add parentheses`,
  ];
}

function parseLocatedName(cursor: TokenCursor): Module['needs'][number] {
  const first = cursor.peek();
  return { name: cursor.name(), span: cursor.span(first) };
}

/** Parses a unit (a top-level declaration, definition or statement), without its comments. Returns undefined for a unit that the syntax tree omits, such as USE or RECURSIVE. */
function parseUnit(
  cursor: TokenCursor,
): Constants | Variables | Statement | Instance | Definition | undefined {
  const first = cursor.peek();
  const type = cursor.peekType();
  if (type === 'USE' || type === 'HIDE') return skipProof(cursor);
  if (cursor.skip('LOCAL')) return { ...parseDefinition(cursor), local: true };
  if (/^(?:ASSUM|AXIOM|THEOREM|LEMMA|PROPOSITION|COROLLARY)/.test(type)) return parseStatement(cursor);
  if (cursor.skip('CONSTANT') || cursor.skip('CONSTANTS')) {
    return { type: 'constants', names: cursor.commaList(parseDeclaration), span: cursor.span(first) };
  }
  if (!cursor.skip('VARIABLE') && !cursor.skip('VARIABLES')) return cursor.definition();
  return { type: 'variables', names: cursor.commaList(parseLocatedName), span: cursor.span(first) };
}

/** Skips a proof, USE or HIDE. A separate parser keeps their declarations out of the module. */
function skipProof(cursor: TokenCursor): undefined {
  const parser = new ModuleParser(cursor.source, cursor.position);
  parseProof(parser);
  if (parser.position === cursor.position) return;
  const last = parser.peek(-1);
  cursor.source.onProof?.(cursor.peek().start, last.start + last.text.length);
  cursor.position = parser.position;
}

function parseDeclaration(cursor: TokenCursor): Constants['names'][number] {
  const first = cursor.peek();
  return { ...parseParameter(cursor), span: cursor.span(first) };
}

/** Parses an ASSUME or a theorem. An AXIOM counts as a theorem, because TLC does not evaluate it. */
function parseStatement(cursor: TokenCursor): Statement {
  const first = cursor.consume();
  const type = first.type.startsWith('ASSUM') ? 'assume' : 'theorem';
  const name = cursor.peek(1).type === '==' ? cursor.name() : undefined;
  if (name !== undefined) cursor.consume();
  const mayHaveProof = type === 'theorem' && first.type !== 'AXIOM';
  const content = mayHaveProof ? parseStatementBody(cursor) : { body: cursor.expression() };
  const span = cursor.span(first);
  if (mayHaveProof) skipProof(cursor);
  return { type, name, ...content, span };
}

/** `Op(a, F(_)) == e`, `f[x \in S] == e`, `a + b == e`, `-. a == e`, `a' == e` or `I(a) == INSTANCE M` */
function parseDefinition(cursor: TokenCursor): Definition | Instance {
  const first = cursor.peek();
  const previousDependencyCount = cursor.dependencies.length;
  if (cursor.peekType() === 'INSTANCE')
    return parseInstance(cursor, first, { name: undefined, parameters: [] });
  cursor.head = first;
  const isName = cursor.peekType() === 'name';
  let name = isName ? cursor.name() : '';
  let parameters: Parameter[] = [];
  let bounds: readonly Bound[] | undefined;
  if (operators.has(cursor.peekType())) {
    if (isName) parameters.push({ name, arity: 0 });
    name = cursor.consume().type;
    if (cursor.peekType() === 'name') parameters.push({ name: cursor.name(), arity: 0 });
  } else if (!isName) throw cursor.unexpected('a declaration or a definition', 'declaration');
  else if (cursor.skip('[')) {
    bounds = cursor.commaList(parseBound);
    cursor.expect(']');
  } else parameters = cursor.inParentheses(parseParameter);
  checkDeclared(name, parameters.length, cursor);
  cursor.expect('==');
  cursor.head = undefined;
  if (bounds === undefined && cursor.peekType() === 'INSTANCE')
    return parseInstance(cursor, first, { name, parameters });
  const body = cursor.expression();
  const span = cursor.span(first);
  return {
    type: 'definition',
    name,
    parameters,
    recursive: bounds !== undefined,
    body: bounds === undefined ? body : { type: 'function', bounds, body, span },
    span,
    local: false,
    ...(cursor.dependencies.length > previousDependencyCount ? { hasInstances: true } : {}),
  };
}

/** @throws InputError `tla-arity` if RECURSIVE declared the name with a different number of parameters */
function checkDeclared(name: string, arity: number, { recursive, defined }: TokenCursor): void {
  const declared = recursive.find((declaration) => declaration.name === name && !defined.has(declaration));
  if (declared !== undefined) defined.add(declared);
  if (declared === undefined || declared.arity === arity) return;
  const message = `\`${name}\` is declared with ${counted(declared.arity, 'parameter')}, but defined with ${arity}`;
  throw errorAt(declared.span, message, 'tla-arity');
}

/** `INSTANCE M WITH x <- e` */
function parseInstance(
  cursor: TokenCursor,
  first: Token,
  head: Pick<Instance, 'name' | 'parameters'>,
): Instance {
  cursor.expect('INSTANCE');
  const module = cursor.word().text;
  const substitution = (): Field => {
    const name = operators.has(cursor.peekType()) ? cursor.consume().type : cursor.name();
    cursor.expect('<-');
    return { name, value: parseArgument(cursor) };
  };
  const substitutions = cursor.skip('WITH') ? cursor.commaList(substitution) : [];
  const span = cursor.span(first);
  cursor.dependencies.push({ name: module, span });
  return { type: 'instance', span, ...head, module, substitutions, local: false };
}
