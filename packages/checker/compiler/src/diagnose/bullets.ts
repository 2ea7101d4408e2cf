// Finds a `/\` or `\/` that nearly lines up with a bulleted list, and would mean something else if it did.
import type { Source, Token } from '../parse/lexer.js';
import { boundBy, type Expression, subexpressions } from '../parse/syntax.js';

/** Each suspect costs one more parse of its definition. */
const maxSuspects = 20;

/** A definition as the parser read it. */
interface Parsed {
  readonly body: Expression;
  readonly tokens: readonly Token[];
  /** The tokens that start list items. */
  readonly bullets: ReadonlySet<Token>;
  /** Parses the definition from other tokens, or returns undefined if they are invalid. */
  readonly reparse: (tokens: readonly Token[]) => Expression | undefined;
}

/** The first misaligned token, and the bullet that it nearly lines up with. */
export function findMisalignedBullet(
  { body, tokens, bullets, reparse }: Parsed,
  source: Source,
): readonly [Token, Token] | undefined {
  const aligned = [...tokens];
  const earlier: Token[] = [];
  let suspects = 0;
  for (const [index, token] of tokens.entries()) {
    if (bullets.has(token)) earlier.push(token);
    if (
      bullets.has(token) ||
      (token.type !== '/\\' && token.type !== '\\/') ||
      tokens[index - 1]?.line === token.line
    )
      continue;
    if (++suspects > maxSuspects) break;
    const bullet = earlier.findLast(
      (other) => other.type === token.type && looksAligned(other, token, source),
    );
    if (bullet === undefined) continue;
    aligned[index] = { ...token, indent: bullet.indent };
    const other = reparse(aligned);
    // If aligning the token takes a name out of its scope, then the indentation is deliberate.
    if (other === undefined || freeNames(other).length > freeNames(body).length) aligned[index] = token;
    else if (meaning(other) !== meaning(body)) return [token, bullet];
  }
  return undefined;
}

/** Whether two tokens are at most two columns apart, with any usual width of a tab. */
function looksAligned(a: Token, b: Token, { text }: Source): boolean {
  const indent = ({ start, column }: Token, tab: number): number =>
    text
      .slice(start - column + 1, start)
      .split('')
      .reduce((width, character) => width + (character === '\t' ? tab - (width % tab) : 1), 0);
  return [2, 4, 8].some((tab) => Math.abs(indent(a, tab) - indent(b, tab)) <= 2);
}

function freeNames(expression: Expression): readonly string[] {
  const bound =
    expression.type === 'let' ? expression.definitions.map(({ name }) => name) : boundBy(expression);
  const inner = subexpressions(expression)
    .flatMap(freeNames)
    .filter((name) => !bound.includes(name));
  return expression.type === 'apply' ? [expression.name, ...inner] : inner;
}

/** The shape of a formula, without the grouping that cannot matter: `(\E x \in S : P) /\ Q` equals `\E x \in S : P /\ Q`. */
function meaning(expression: Expression, parent = ''): string {
  const { type } = expression;
  const group = type === 'let' ? parent : (associatesWith[type] ?? type);
  const parts = subexpressions(expression)
    .map((part) => meaning(part, group))
    .join(' ');
  return type === 'let' || (group === parent && group.endsWith('junction')) ? parts : `${group}(${parts})`;
}

const associatesWith: Partial<Record<Expression['type'], string>> = {
  exists: 'conjunction',
  all: 'disjunction',
};
