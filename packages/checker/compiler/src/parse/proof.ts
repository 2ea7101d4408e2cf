import { errorAt } from './errors.js';
import { parseArgument, parseBoundNames, parseParameter } from './names.js';
import { operators } from './operators.js';
import type { Expression, Sequent, Statement } from './syntax.js';
import { TokenCursor } from './token-cursor.js';

/** Parses the statement of a theorem: a formula, or `ASSUME … PROVE …`, whose `body` cannot be evaluated. */
export function parseStatementBody(cursor: TokenCursor): Pick<Statement, 'body' | 'sequent'> {
  const first = cursor.peek();
  const types = [0, 1, 2].map((count) => cursor.peek(count).type);
  const [prefix] = /^(?:name :: |\[\] )?(?=ASSUME\b)/.exec(types.join(' ')) ?? [];
  if (prefix === undefined) return { body: cursor.expression() };
  cursor.position += prefix.split(' ').length;
  const assumptions = cursor.commaList(parseAssumption);
  if (prefix === '[] ') cursor.expect('[]');
  const goal = cursor.expressionAfter('PROVE');
  const body: Expression = { type: 'opaque', construct: 'ASSUME ... PROVE', span: cursor.span(first) };
  const isFirstOrder = prefix !== '[] ' && assumptions.every((item) => item !== undefined);
  return isFirstOrder ? { body, sequent: { assumptions, goal } } : { body };
}

/**
 * Parses a formula, or a declaration such as `NEW x \in S`, `NEW VARIABLE x` or `CONSTANT F(_)`. Returns undefined for
 * a declaration of anything but a constant value.
 */
function parseAssumption(cursor: TokenCursor): Sequent['assumptions'][number] | undefined {
  const keywords: string[] = [];
  while (/^(?:NEW|CONSTANT|VARIABLE|STATE|ACTION|TEMPORAL)$/.test(cursor.peekType()))
    keywords.push(cursor.consume().type);
  if (keywords.length === 0) return parseStatementBody(cursor).body;
  const { name, arity } = parseParameter(cursor);
  const set = cursor.skip('\\in') ? cursor.expression() : undefined;
  const isValue = arity === 0 && keywords.every((keyword) => keyword === 'NEW' || keyword === 'CONSTANT');
  return isValue ? { type: 'new', name, set } : undefined;
}

export function parseProof(cursor: TokenCursor, outerLevel = -1): void {
  const hasKeyword = cursor.skip('PROOF');
  if (cursor.skip('OBVIOUS') || cursor.skip('OMITTED')) return;
  if (/^(?:BY|USE|HIDE)$/.test(cursor.peekType())) return parseFacts(cursor);
  const levelMark = stepLevel(cursor);
  const isDeeper = levelMark === '+' || (levelMark === '*' && (hasKeyword || outerLevel < 0));
  const level = isDeeper
    ? outerLevel + 1
    : levelMark === '*' || levelMark === undefined
      ? outerLevel
      : Number(levelMark);
  if (level <= outerLevel && !hasKeyword) return;
  for (let isLast = false; !isLast;) {
    const current = stepLevel(cursor);
    if (current === undefined || (/\d/.test(current) && Number(current) !== level)) {
      throw cursor.unexpected(`a level-${level} proof step or QED`);
    }
    cursor.consume();
    isLast = cursor.skip('QED');
    if (!isLast && !/^(?:USE|HIDE)$/.test(cursor.peekType())) parseProofStep(cursor);
    parseProof(cursor, level);
  }
}

/** The level of the next token if it is a proof step: `1` for `<1>a`, `*` for `<*>`, `+` for `<+>`. */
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
    if (/^(?:CASE|HAVE|SUFFICES)$/.test(type)) cursor.consume();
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
  throw errorAt(fact.span, `HIDE expects names of theorems, assumptions or steps, got \`${fact.span.text}\``);
}

/** Parses a BY, USE or HIDE clause, such as `BY a, MODULE M DEF b`. */
function parseFacts(cursor: TokenCursor): void {
  const isHide = cursor.consume().type === 'HIDE';
  cursor.skip('ONLY');
  const fact = (): unknown => (cursor.skip('MODULE') ? cursor.word() : parseArgument(cursor));
  const hiddenFact = (): unknown =>
    cursor.peekType() === 'MODULE' ? fact() : requireFactName(parseArgument(cursor));
  if (!/^DEFS?$/.test(cursor.peekType())) cursor.commaList(isHide ? hiddenFact : fact);
  if (cursor.skip('DEF') || cursor.skip('DEFS')) cursor.commaList(fact);
}
