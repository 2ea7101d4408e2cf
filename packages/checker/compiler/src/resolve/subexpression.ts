import {
  boundBy,
  type Definition,
  type Expression,
  type Parameter,
  subexpressions,
} from '../parse/syntax.js';
import { type DefinitionEntity, type Entity, newDefinition, pathArgumentCount } from './scope.js';

export type ExpressionOf<Type extends Expression['type']> = Extract<Expression, { type: Type }>;

const subexpressionCache = new WeakMap<Entity, Map<string, Entity>>();

export function subexpressionEntity(parent: DefinitionEntity, selectors: readonly string[]): Entity {
  const cache = subexpressionCache.getOrInsertComputed(parent, () => new Map<string, Entity>());
  const name = [parent.definition.name, ...selectors].join('!');
  return cache.getOrInsertComputed(name, () => {
    const definition = selectSubexpression(parent.definition, selectors, name);
    return definition ? { ...parent, definition } : unsupportedSubexpression(name);
  });
}

export function unsupportedSubexpression(text: string): Entity {
  return { type: 'unsupported', construct: `the subexpression reference \`${text}\`` };
}

/** A subexpression, with the names in scope there. */
interface Selection {
  /** The parameters of the definition, then the enclosing bound names. `Op(a)!(x)` supplies a value for each. */
  readonly parameters: readonly Parameter[];
  readonly letDefinitions: readonly Definition[];
  readonly body: Expression;
}

/**
 * Resolves a subexpression reference as SANY does, and wraps the result in a definition.
 *
 * @param selectors a number, `<<` or `>>` selects an operand; `()` or `@` selects the body of a binder; a name selects
 * a label or, after one of the other selectors or `:`, a LET definition
 * @returns undefined if there is no such subexpression, or it has no value by itself
 */
function selectSubexpression(
  definition: Definition,
  selectors: readonly string[],
  name: string,
): Definition | undefined {
  let part: Selection | undefined = {
    parameters: definition.parameters,
    letDefinitions: [],
    body: definition.body,
  };
  const rest = [...selectors];
  for (let isAfterName = true; part !== undefined && rest.length > 0;) {
    const selector = rest.shift() as string;
    const isName = !/^(?:\d+|<<|>>|:|@|\(\))$/.test(selector);
    if (isName) part = isAfterName ? selectLabel(part, selector) : selectLetDefinition(part, selector);
    else if (part.body.type === 'case' && selector !== ':')
      part = selectArm(part, part.body, selector, rest.shift());
    else if (selector !== ':') part = selectOperand(part, selector);
    isAfterName = isName;
  }
  if (part === undefined) return undefined;
  const { parameters, letDefinitions, body } = part;
  const withLets: Expression = { type: 'let', definitions: letDefinitions, body, span: body.span };
  return newDefinition(name, letDefinitions.length === 0 ? body : withLets, parameters);
}

/** Descends to a direct subexpression, adding the names that are bound there. */
function descend(
  { parameters, letDefinitions, body }: Selection,
  inner: Expression,
  names: readonly string[] = [],
): Selection {
  return {
    parameters: [...parameters, ...names.map((name) => ({ name, arity: 0 }))],
    letDefinitions: body.type === 'let' ? [...letDefinitions, ...body.definitions] : letDefinitions,
    body: inner,
  };
}

/** The subexpression in which an expression's bound names are in scope. */
export function binderBody(expression: Expression): Expression | undefined {
  if (expression.type === 'opaque') return expression.quantified?.body;
  return 'body' in expression ? expression.body : undefined;
}

function selectOperand(part: Selection, selector: string): Selection | undefined {
  const { body } = part;
  if (selector === '()' || selector === '@') {
    const names = boundBy(body);
    const inner = binderBody(body);
    return names.length === 0 || inner === undefined ? undefined : descend(part, inner, names);
  }
  const operands = operandsOf(body);
  const operand = operands[indexOf(selector, operands.length)];
  return operand && descend(part, operand);
}

function indexOf(selector: string, count: number): number {
  if (selector === '<<') return 0;
  return selector === '>>' ? (count === 2 ? 1 : -1) : Number(selector) - 1;
}

function operandsOf(expression: Expression): readonly Expression[] {
  if ('bounds' in expression) return expression.bounds.map(({ set }) => set);
  if ('bound' in expression) return expression.bound === undefined ? [] : [expression.bound.set];
  switch (expression.type) {
    case 'conjunction':
    case 'disjunction': {
      const { items, bulleted } = expression;
      // `a /\ b /\ c` has two operands: `a /\ b` and `c`.
      if (bulleted || items.length === 2) return items;
      return [{ ...expression, items: items.slice(0, -1) }, items.at(-1) as Expression];
    }
    case 'apply':
      return expression.arguments.slice(pathArgumentCount(expression));
    case 'field':
      return [expression.record, { type: 'literal', value: expression.name, span: expression.span }];
    case 'except':
      // The updates cannot be selected, because they may contain `@`.
      return [expression.function];
    case 'let':
      return [expression.body];
    case 'lambda':
      return [];
    default:
      return subexpressions(expression);
  }
}

/** `Op!2!1`, the condition of the second arm of a CASE, or `Op!2!2`, its value. */
function selectArm(
  part: Selection,
  { arms, other }: ExpressionOf<'case'>,
  selector: string,
  second = '',
): Selection | undefined {
  const all = [...arms, ...(other === undefined ? [] : [{ condition: undefined, value: other }])];
  const arm = all[indexOf(selector, all.length)];
  const body = [arm?.condition, arm?.value][indexOf(second, 2)];
  return body && descend(part, body);
}

function selectLetDefinition(part: Selection, name: string): Selection | undefined {
  const match =
    part.body.type === 'let' && part.body.definitions.find((definition) => definition.name === name);
  if (!match) return undefined;
  return { ...descend(part, match.body), parameters: [...part.parameters, ...match.parameters] };
}

/** Finds a labelled subexpression. A nested label can be reached only through the enclosing label. */
function selectLabel(part: Selection, name: string): Selection | undefined {
  const { label, ...body } = part.body;
  if (label !== undefined) return label.name === name ? descend(part, body, label.names) : undefined;
  for (const inner of body.type === 'let' ? [body.body] : subexpressions(body)) {
    const match = selectLabel(descend(part, inner), name);
    if (match !== undefined) return match;
  }
  return undefined;
}
