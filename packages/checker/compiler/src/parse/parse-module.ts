import { InputError } from '@synod/tla';
import { expression } from './parse-expression.js';
import { bound, boundNames, operand, parameter, Reader } from './reader.js';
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
import { withinStack, wrongAt } from './syntax.js';
import { documentationOf, lineEnd, type Operator, operators, sourceOf, type Token } from './tokens.js';

/**
 * Reads one module.
 *
 * @param text the contents of the file
 * @param file its name, for places in errors and reports
 * @throws InputError `tla-syntax`, `tla-precedence` for text that is not TLA+, `tla-too-large` for what is nested too deeply,
 *   each with file, line and column
 */
export async function parseModule(text: string, file: string): Promise<Module> {
  const source = sourceOf(text, file);
  if (source.tokens.length < 2) {
    const message = 'there is no module in this text: one begins with `---- MODULE Name ----`';
    throw new InputError('tla-syntax', message, { file });
  }
  const reader = new ModuleReader(source, 0);
  return withinStack(
    () => ({ file, line: reader.ahead().line }),
    () => reader.module(),
  );
}

class ModuleReader extends Reader {
  override expression(before?: Operator): Expression {
    return expression(this, before);
  }

  override definition(): Definition | Instance | undefined {
    if (!this.skip('RECURSIVE')) return definition(this);
    this.recursive.push(...this.listed(declared));
    return undefined;
  }

  module(): Module {
    const { source } = this;
    this.expect('rule');
    this.expect('MODULE');
    const name = this.word().text;
    this.expect('rule');
    const extended = this.skip('EXTENDS') ? this.listed(placedName) : [];
    const units: Unit[] = [];
    const nested: Module['nested'][number][] = [];
    while (!this.skip('====')) {
      if (this.next() === 'rule' && this.ahead(1).type === 'MODULE') {
        const inner = new ModuleReader(source, this.at);
        nested.push({ module: inner.module(), before: units.length });
        this.at = inner.at;
      } else if (!this.skip('rule')) {
        const documentation = documentationOf(this.ahead());
        const unit = readUnit(this);
        if (unit !== undefined) units.push({ ...unit, documentation });
      }
    }
    for (const one of this.recursive) {
      if (this.defined.has(one)) continue;
      throw wrongAt(one.span, `\`${one.name}\` is declared here, and not defined below`, 'tla-unknown-name');
    }
    const within = new Set(nested.map((inner) => inner.module.name));
    const needs = [...extended, ...this.needs, ...nested.flatMap((inner) => inner.module.needs)];
    return {
      name,
      file: source.file,
      extends: extended,
      needs: needs.filter((needed) => !within.has(needed.name)),
      units,
      recursive: this.recursive,
      nested,
      text: source.text,
      lines: source.text.split(lineEnd),
      code: source.code.split(lineEnd),
    };
  }
}

function placedName(reader: Reader): Module['needs'][number] {
  const first = reader.ahead();
  return { name: reader.name(), span: reader.span(first) };
}

/** A unit without the comments above it; nothing for what says nothing to others, such as a proof. */
function readUnit(reader: Reader): Constants | Variables | Statement | Instance | Definition | undefined {
  const first = reader.ahead();
  const type = reader.next();
  if (type === 'USE' || type === 'HIDE') return skipProof(reader);
  if (reader.skip('LOCAL')) return { ...definition(reader), local: true };
  if (/^(?:ASSUM|AXIOM|THEOREM|LEMMA|PROPOSITION|COROLLARY)/.test(type)) return statement(reader);
  if (reader.skip('CONSTANT') || reader.skip('CONSTANTS')) {
    return { type: 'constants', names: reader.listed(declared), span: reader.span(first) };
  }
  if (!reader.skip('VARIABLE') && !reader.skip('VARIABLES')) return reader.definition();
  return { type: 'variables', names: reader.listed(placedName), span: reader.span(first) };
}

/** Passes over a proof, or USE and HIDE: nothing of them is kept. */
function skipProof(reader: Reader): undefined {
  const within = new ModuleReader(reader.source, reader.at);
  readProof(within);
  reader.at = within.at;
}

function declared(reader: Reader): Constants['names'][number] {
  const first = reader.ahead();
  return { ...parameter(reader), span: reader.span(first) };
}

/** An AXIOM is for provers, like a THEOREM: TLC does not evaluate it. */
function statement(reader: Reader): Statement {
  const first = reader.take();
  const type = first.type.startsWith('ASSUM') ? 'assume' : 'theorem';
  const name = reader.ahead(1).type === '==' ? reader.name() : undefined;
  if (name !== undefined) reader.take();
  const isProved = type === 'theorem' && first.type !== 'AXIOM';
  const body = isProved ? statementBody(reader) : reader.expression();
  const span = reader.span(first);
  if (isProved) skipProof(reader);
  return { type, name, body, span };
}

/** `Op(a, F(_)) == e`, `f[x \in S] == e`, `a + b == e`, `-. a == e`, `a' == e` or `I(a) == INSTANCE M` */
function definition(reader: Reader): Definition | Instance {
  const first = reader.ahead();
  const needed = reader.needs.length;
  if (reader.next() === 'INSTANCE') return instance(reader, first, { name: undefined, parameters: [] });
  const isName = reader.next() === 'name';
  let name = isName ? reader.name() : '';
  let parameters: Parameter[] = [];
  let bounds: readonly Bound[] | undefined;
  if (operators.has(reader.next())) {
    if (isName) parameters.push({ name, arity: 0 });
    name = reader.take().type;
    if (reader.next() === 'name') parameters.push({ name: reader.name(), arity: 0 });
  } else if (!isName) throw reader.unexpected('a declaration or a definition');
  else if (reader.skip('[')) {
    bounds = reader.listed(bound);
    reader.expect(']');
  } else parameters = reader.inParentheses(parameter);
  checkDeclared(name, parameters.length, reader);
  reader.expect('==');
  if (bounds === undefined && reader.next() === 'INSTANCE')
    return instance(reader, first, { name, parameters });
  const body = reader.expression();
  const span = reader.span(first);
  return {
    type: 'definition',
    name,
    parameters,
    recursive: bounds !== undefined,
    body: bounds === undefined ? body : { type: 'function', bounds, body, span },
    span,
    local: false,
    ...(reader.needs.length > needed ? { hasInstances: true } : {}),
  };
}

/** @throws InputError `tla-arity` if RECURSIVE has declared a name with another number of parameters */
function checkDeclared(name: string, arity: number, { recursive, defined }: Reader): void {
  const known = recursive.find((one) => one.name === name && !defined.has(one));
  if (known !== undefined) defined.add(known);
  if (known === undefined || known.arity === arity) return;
  const message = `\`${name}\` is declared here with ${known.arity} parameters, and defined with ${arity}`;
  throw wrongAt(known.span, message, 'tla-arity');
}

/** `INSTANCE M WITH x <- e` */
function instance(reader: Reader, first: Token, head: Pick<Instance, 'name' | 'parameters'>): Instance {
  reader.expect('INSTANCE');
  const module = reader.word().text;
  const substitution = (): Field => {
    const name = operators.has(reader.next()) ? reader.take().type : reader.name();
    reader.expect('<-');
    return { name, value: operand(reader) };
  };
  const substitutions = reader.skip('WITH') ? reader.listed(substitution) : [];
  const span = reader.span(first);
  reader.needs.push({ name: module, span });
  return { type: 'instance', span, ...head, module, substitutions, local: false };
}

/** The statement of a theorem: a formula, or `ASSUME … PROVE …`, of which nothing is kept. */
function statementBody(reader: Reader): Expression {
  const first = reader.ahead();
  const types = [0, 1, 2].map((count) => reader.ahead(count).type);
  const [before] = /^(?:name :: |\[\] )?(?=ASSUME\b)/.exec(types.join(' ')) ?? [];
  if (before === undefined) return reader.expression();
  reader.at += before.split(' ').length;
  reader.listed(assumption);
  if (before === '[] ') reader.expect('[]');
  reader.behind('PROVE');
  return { type: 'opaque', construct: 'ASSUME ... PROVE', span: reader.span(first) };
}

/** A formula, or `NEW x \in S`, `NEW VARIABLE x`, `CONSTANT F(_)`. */
function assumption(reader: Reader): void {
  const { at } = reader;
  while (/^(?:NEW|CONSTANT|VARIABLE|STATE|ACTION|TEMPORAL)$/.test(reader.next())) reader.take();
  if (reader.at === at) statementBody(reader);
  else {
    parameter(reader);
    if (reader.skip('\\in')) reader.expression();
  }
}

function readProof(reader: Reader, outer = -1): void {
  const isAnnounced = reader.skip('PROOF');
  if (reader.skip('OBVIOUS') || reader.skip('OMITTED')) return;
  if (/^(?:BY|USE|HIDE)$/.test(reader.next())) return readFacts(reader);
  const mark = markOf(reader);
  const isDeeper = mark === '+' || (mark === '*' && (isAnnounced || outer < 0));
  const level = isDeeper ? outer + 1 : mark === '*' || mark === undefined ? outer : Number(mark);
  if (level <= outer && !isAnnounced) return;
  for (let isLast = false; !isLast; ) {
    const own = markOf(reader);
    if (own === undefined || (/\d/.test(own) && Number(own) !== level)) {
      throw reader.unexpected(`a step of level ${level}, up to QED,`);
    }
    reader.take();
    isLast = reader.skip('QED');
    if (!isLast && !/^(?:USE|HIDE)$/.test(reader.next())) readStep(reader);
    readProof(reader, level);
  }
}

/** `1`, `*` or `+` of a step `<1>a`, if one comes next. */
function markOf(reader: Reader): string | undefined {
  return reader.next() === 'step' ? /^<(.+?)>/.exec(reader.ahead().text)?.[1] : undefined;
}

function readStep(reader: Reader): void {
  const type = reader.next();
  if (type === 'INSTANCE' || reader.skip('DEFINE') || isDefinitionNext(reader)) {
    do reader.definition();
    while (isDefinitionNext(reader));
  } else if (reader.skip('TAKE') || reader.skip('PICK')) {
    reader.listed(() => {
      boundNames(reader, true);
      if (reader.skip('\\in')) reader.expression();
    });
    if (type === 'PICK') reader.behind(':');
  } else if (reader.skip('WITNESS')) reader.listed(() => reader.expression());
  else {
    if (/^(?:CASE|HAVE|SUFFICES)$/.test(type)) reader.take();
    statementBody(reader);
  }
}

/** Whether the next `==` belongs to this step, and to no LET of it. */
function isDefinitionNext(reader: Reader): boolean {
  let count = 0;
  while (!/^(?:==|LET|step|PROOF|BY|OBVIOUS|OMITTED|rule|====|end)$/.test(reader.ahead(count).type))
    count += 1;
  return reader.ahead(count).type === '==';
}

/** Rejects a literal or an operator expression after HIDE, as SANY does. Names in proofs are not resolved. */
function requireFactName(fact: Expression): void {
  const isOperation =
    fact.type === 'apply' && fact.path.length === 0 && fact.arguments.length > 0 && operators.has(fact.name);
  if (fact.type !== 'literal' && !isOperation) return;
  throw wrongAt(fact.span, `HIDE takes names of theorems, assumptions and steps, not \`${fact.span.text}\``);
}

/** `BY a, MODULE M DEF b`, USE and HIDE. */
function readFacts(reader: Reader): void {
  const isHide = reader.take().type === 'HIDE';
  reader.skip('ONLY');
  const fact = (): unknown => (reader.skip('MODULE') ? reader.word() : operand(reader));
  const hidden = (): unknown => (reader.next() === 'MODULE' ? fact() : requireFactName(operand(reader)));
  if (!/^DEFS?$/.test(reader.next())) reader.listed(isHide ? hidden : fact);
  if (reader.skip('DEF') || reader.skip('DEFS')) reader.listed(fact);
}
