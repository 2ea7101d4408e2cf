import { InputError } from '@synod/tla';
import { parseExpression } from './parse-expression.js';
import { parseArgument, parseBound, parseBoundNames, parseParameter, TokenCursor } from './reader.js';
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
import { catchStackOverflow, errorAt } from './syntax.js';
import { documentationOf, lineEnd, type Operator, operators, type Token, tokenize } from './tokens.js';

/**
 * Parses one module.
 *
 * @param text the contents of the file
 * @param file its name, for locations in errors and reports
 * @throws InputError `tla-syntax` or `tla-precedence` for invalid TLA+, and `tla-too-large` if it is nested too deeply;
 * each has a file, line and column
 */
export async function parseModule(text: string, file: string): Promise<Module> {
  const source = tokenize(text, file);
  if (source.tokens.length < 2) {
    const message = 'there is no module in this text: one begins with `---- MODULE Name ----`';
    throw new InputError('tla-syntax', message, { file });
  }
  const cursor = new ModuleParser(source, 0);
  return catchStackOverflow(
    () => ({ file, line: cursor.peek().line }),
    () => cursor.module(),
  );
}

class ModuleParser extends TokenCursor {
  override expression(before?: Operator): Expression {
    return parseExpression(this, before);
  }

  override definition(): Definition | Instance | undefined {
    if (!this.skip('RECURSIVE')) return definition(this);
    this.recursive.push(...this.commaList(parseDeclaration));
    return undefined;
  }

  module(): Module {
    const { source } = this;
    this.expect('rule');
    this.expect('MODULE');
    const name = this.word().text;
    this.expect('rule');
    const extended = this.skip('EXTENDS') ? this.commaList(parseLocatedName) : [];
    const units: Unit[] = [];
    const nested: Module['nested'][number][] = [];
    while (!this.skip('====')) {
      if (this.peekType() === 'rule' && this.peek(1).type === 'MODULE') {
        const inner = new ModuleParser(source, this.position);
        nested.push({ module: inner.module(), before: units.length });
        this.position = inner.position;
      } else if (!this.skip('rule')) {
        const documentation = documentationOf(this.peek());
        const unit = parseUnit(this);
        if (unit !== undefined) units.push({ ...unit, documentation });
      }
    }
    for (const declaration of this.recursive) {
      if (this.defined.has(declaration)) continue;
      throw errorAt(
        declaration.span,
        `\`${declaration.name}\` is declared here, and not defined below`,
        'tla-unknown-name',
      );
    }
    const nestedNames = new Set(nested.map((inner) => inner.module.name));
    const needs = [...extended, ...this.needs, ...nested.flatMap((inner) => inner.module.needs)];
    return {
      name,
      file: source.file,
      extends: extended,
      needs: needs.filter((needed) => !nestedNames.has(needed.name)),
      units,
      recursive: this.recursive,
      nested,
      text: source.text,
      lines: source.text.split(lineEnd),
      code: source.code.split(lineEnd),
    };
  }
}

function parseLocatedName(cursor: TokenCursor): Module['needs'][number] {
  const first = cursor.peek();
  return { name: cursor.name(), span: cursor.span(first) };
}

/** Parses a unit, without its comments. Returns undefined for one that is not kept, such as USE or RECURSIVE. */
function parseUnit(
  cursor: TokenCursor,
): Constants | Variables | Statement | Instance | Definition | undefined {
  const first = cursor.peek();
  const type = cursor.peekType();
  if (type === 'USE' || type === 'HIDE') return skipProof(cursor);
  if (cursor.skip('LOCAL')) return { ...definition(cursor), local: true };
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
  cursor.position = parser.position;
}

function parseDeclaration(cursor: TokenCursor): Constants['names'][number] {
  const first = cursor.peek();
  return { ...parseParameter(cursor), span: cursor.span(first) };
}

/** Parses an ASSUME or a theorem. An AXIOM counts as a theorem, because TLC does not evaluate it. */
function parseStatement(cursor: TokenCursor): Statement {
  const first = cursor.take();
  const type = first.type.startsWith('ASSUM') ? 'assume' : 'theorem';
  const name = cursor.peek(1).type === '==' ? cursor.name() : undefined;
  if (name !== undefined) cursor.take();
  const isProved = type === 'theorem' && first.type !== 'AXIOM';
  const body = isProved ? parseStatementBody(cursor) : cursor.expression();
  const span = cursor.span(first);
  if (isProved) skipProof(cursor);
  return { type, name, body, span };
}

/** `Op(a, F(_)) == e`, `f[x \in S] == e`, `a + b == e`, `-. a == e`, `a' == e` or `I(a) == INSTANCE M` */
function definition(cursor: TokenCursor): Definition | Instance {
  const first = cursor.peek();
  const needed = cursor.needs.length;
  if (cursor.peekType() === 'INSTANCE')
    return parseInstance(cursor, first, { name: undefined, parameters: [] });
  const isName = cursor.peekType() === 'name';
  let name = isName ? cursor.name() : '';
  let parameters: Parameter[] = [];
  let bounds: readonly Bound[] | undefined;
  if (operators.has(cursor.peekType())) {
    if (isName) parameters.push({ name, arity: 0 });
    name = cursor.take().type;
    if (cursor.peekType() === 'name') parameters.push({ name: cursor.name(), arity: 0 });
  } else if (!isName) throw cursor.unexpected('a declaration or a definition');
  else if (cursor.skip('[')) {
    bounds = cursor.commaList(parseBound);
    cursor.expect(']');
  } else parameters = cursor.inParentheses(parseParameter);
  checkDeclared(name, parameters.length, cursor);
  cursor.expect('==');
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
    ...(cursor.needs.length > needed ? { hasInstances: true } : {}),
  };
}

/** @throws InputError `tla-arity` if RECURSIVE declared the name with a different number of parameters */
function checkDeclared(name: string, arity: number, { recursive, defined }: TokenCursor): void {
  const known = recursive.find((declaration) => declaration.name === name && !defined.has(declaration));
  if (known !== undefined) defined.add(known);
  if (known === undefined || known.arity === arity) return;
  const message = `\`${name}\` is declared here with ${known.arity} parameters, and defined with ${arity}`;
  throw errorAt(known.span, message, 'tla-arity');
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
    const name = operators.has(cursor.peekType()) ? cursor.take().type : cursor.name();
    cursor.expect('<-');
    return { name, value: parseArgument(cursor) };
  };
  const substitutions = cursor.skip('WITH') ? cursor.commaList(substitution) : [];
  const span = cursor.span(first);
  cursor.needs.push({ name: module, span });
  return { type: 'instance', span, ...head, module, substitutions, local: false };
}

/** Parses the statement of a theorem: a formula, or `ASSUME … PROVE …`, which is opaque. */
function parseStatementBody(cursor: TokenCursor): Expression {
  const first = cursor.peek();
  const types = [0, 1, 2].map((count) => cursor.peek(count).type);
  const [before] = /^(?:name :: |\[\] )?(?=ASSUME\b)/.exec(types.join(' ')) ?? [];
  if (before === undefined) return cursor.expression();
  cursor.position += before.split(' ').length;
  cursor.commaList(parseAssumption);
  if (before === '[] ') cursor.expect('[]');
  cursor.expressionAfter('PROVE');
  return { type: 'opaque', construct: 'ASSUME ... PROVE', span: cursor.span(first) };
}

/** A formula, or `NEW x \in S`, `NEW VARIABLE x`, `CONSTANT F(_)`. */
function parseAssumption(cursor: TokenCursor): void {
  const { position } = cursor;
  while (/^(?:NEW|CONSTANT|VARIABLE|STATE|ACTION|TEMPORAL)$/.test(cursor.peekType())) cursor.take();
  if (cursor.position === position) parseStatementBody(cursor);
  else {
    parseParameter(cursor);
    if (cursor.skip('\\in')) cursor.expression();
  }
}

function parseProof(cursor: TokenCursor, outer = -1): void {
  const hasKeyword = cursor.skip('PROOF');
  if (cursor.skip('OBVIOUS') || cursor.skip('OMITTED')) return;
  if (/^(?:BY|USE|HIDE)$/.test(cursor.peekType())) return parseFacts(cursor);
  const mark = stepLevel(cursor);
  const isDeeper = mark === '+' || (mark === '*' && (hasKeyword || outer < 0));
  const level = isDeeper ? outer + 1 : mark === '*' || mark === undefined ? outer : Number(mark);
  if (level <= outer && !hasKeyword) return;
  for (let isLast = false; !isLast; ) {
    const current = stepLevel(cursor);
    if (current === undefined || (/\d/.test(current) && Number(current) !== level)) {
      throw cursor.unexpected(`a step of level ${level}, up to QED,`);
    }
    cursor.take();
    isLast = cursor.skip('QED');
    if (!isLast && !/^(?:USE|HIDE)$/.test(cursor.peekType())) parseProofStep(cursor);
    parseProof(cursor, level);
  }
}

/** The level of the next token if it is a step: `1`, `*` or `+` in `<1>a`. */
function stepLevel(cursor: TokenCursor): string | undefined {
  return cursor.peekType() === 'step' ? /^<(.+?)>/.exec(cursor.peek().text)?.[1] : undefined;
}

function parseProofStep(cursor: TokenCursor): void {
  const type = cursor.peekType();
  if (type === 'INSTANCE' || cursor.skip('DEFINE') || isDefinitionNext(cursor)) {
    do cursor.definition();
    while (isDefinitionNext(cursor));
  } else if (cursor.skip('TAKE') || cursor.skip('PICK')) {
    cursor.commaList(() => {
      parseBoundNames(cursor, true);
      if (cursor.skip('\\in')) cursor.expression();
    });
    if (type === 'PICK') cursor.expressionAfter(':');
  } else if (cursor.skip('WITNESS')) cursor.commaList(() => cursor.expression());
  else {
    if (/^(?:CASE|HAVE|SUFFICES)$/.test(type)) cursor.take();
    parseStatementBody(cursor);
  }
}

/** Whether the next `==` belongs to this step, and not to a LET inside it. */
function isDefinitionNext(cursor: TokenCursor): boolean {
  let count = 0;
  while (!/^(?:==|LET|step|PROOF|BY|OBVIOUS|OMITTED|rule|====|end)$/.test(cursor.peek(count).type))
    count += 1;
  return cursor.peek(count).type === '==';
}

/** Rejects a literal or an operator expression after HIDE, as SANY does. Names in proofs are not resolved. */
function requireFactName(fact: Expression): void {
  const isOperation =
    fact.type === 'apply' && fact.path.length === 0 && fact.arguments.length > 0 && operators.has(fact.name);
  if (fact.type !== 'literal' && !isOperation) return;
  throw errorAt(fact.span, `HIDE takes names of theorems, assumptions and steps, not \`${fact.span.text}\``);
}

/** `BY a, MODULE M DEF b`, USE and HIDE. */
function parseFacts(cursor: TokenCursor): void {
  const isHide = cursor.take().type === 'HIDE';
  cursor.skip('ONLY');
  const fact = (): unknown => (cursor.skip('MODULE') ? cursor.word() : parseArgument(cursor));
  const hidden = (): unknown =>
    cursor.peekType() === 'MODULE' ? fact() : requireFactName(parseArgument(cursor));
  if (!/^DEFS?$/.test(cursor.peekType())) cursor.commaList(isHide ? hidden : fact);
  if (cursor.skip('DEF') || cursor.skip('DEFS')) cursor.commaList(fact);
}
