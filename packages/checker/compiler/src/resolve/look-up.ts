import { counted } from '@synod/tla';
import { memo } from '../formula/formula.js';
import type { Application, Definition, Expression, Parameter } from '../parse/syntax.js';
import { boundBy, subexpressions, wrongAt } from '../parse/syntax.js';
import {
  asciiName,
  callOf,
  type DefinitionEntity,
  type Entity,
  newDefinition,
  ofInstances,
  type Scope,
  unknownName,
  writtenName,
} from './scope.js';

type Of<Type extends Expression['type']> = Extract<Expression, { type: Type }>;

/** The meaning of a name where it is used. */
export interface Meaning {
  readonly entity: Entity;
  /** The use with all its operands: those of the instances around it are not written. */
  readonly call: Application;
}

/**
 * Finds the meaning of a name with a path in a scope.
 *
 * @param isWhole whether the operator itself is meant, without any arguments
 * @throws InputError if there is no such instance, or it takes other arguments
 */
export function lookUp(expression: Application, scope: Scope, isWhole = false): Meaning | undefined {
  const { path, span, pathArguments = [] } = expression;
  const unwritten = scope.context.formals.map(({ name }) => name);
  let [found, written] = [scope, 0];
  const meaning = (entity: Entity): Meaning => {
    const needed = entity.type === 'definition' ? entity.ofInstances : 0;
    if (needed === written) return { entity, call: expression };
    const operands = unwritten.slice(0, Math.max(0, needed - written)).map((name) => callOf(name, [], span));
    // What a cfg file has put in the place of an operator knows nothing of its instance.
    const own = expression.arguments.slice(Math.max(0, written - needed));
    return { entity, call: { ...expression, arguments: [...operands, ...own] } };
  };
  for (const [index, step] of path.entries()) {
    const entity = found.names.get(step);
    const next = path[index + 1] ?? expression.name;
    // Of what a LET around the expression defines.
    if (entity === undefined && !/^[A-Za-z_]/.test(next)) return meaning(unsupportedPart(span.text));
    if (entity === undefined) throw unknownName(step, span);
    if (entity.type === 'unsupported') return meaning(entity);
    if (entity.type === 'definition') {
      return meaning(partWith(entity, [...path.slice(index + 1), expression.name]));
    }
    if (entity.type !== 'instance') throw unknownName(`${step}!`, span);
    const given = pathArguments[index] ?? 0;
    if (given !== entity.arity && !isWhole) {
      const takes = `takes ${counted(entity.arity, 'argument')}, not ${given}`;
      throw wrongAt(span, `\`${writtenName(step)}!\` ${takes}`, 'tla-arity');
    }
    written += given;
    unwritten.push(...entity.locals);
    found = entity.scope;
  }
  const entity = found.names.get(expression.name) ?? found.names.get(asciiName(expression.name));
  return entity && meaning(entity);
}

/**
 * An operator as an argument: `Fold(Op, s)` means `Fold(LAMBDA a, b : Op(a, b), s)`. The parameters have names that no text can have.
 *
 * @returns undefined for what is no operator
 */
export function asLambda(operand: Expression, arity: number): Of<'lambda'> | undefined {
  if (operand.type === 'lambda') return operand;
  if (operand.type !== 'apply') return undefined;
  if (operand.arguments.length > ofInstances(operand)) return undefined;
  const { span } = operand;
  const parameters = Array.from({ length: arity }, (_, index) => ({ name: `${index + 1}!`, arity: 0 }));
  const operands = parameters.map(({ name }) => callOf(name, [], span));
  const body = { ...operand, arguments: [...operand.arguments, ...operands] };
  return { type: 'lambda', parameters, body, span };
}

const parts = new WeakMap<Entity, Map<string, Entity>>();

function partWith(whole: DefinitionEntity, steps: readonly string[]): Entity {
  const known = memo(parts, whole, () => new Map<string, Entity>());
  const name = [whole.definition.name, ...steps].join('!');
  return memo(known, name, () => {
    const definition = partOf(whole.definition, steps, name);
    return definition ? { ...whole, definition } : unsupportedPart(name);
  });
}

function unsupportedPart(text: string): Entity {
  return { type: 'unsupported', construct: `\`${text}\`, a part of a formula,` };
}

/** A part of a formula, and what it knows of those around it. */
interface Part {
  /** Those of the definition, and the names that are bound around the part: `Op(a)!(x)` gives them values. */
  readonly parameters: readonly Parameter[];
  readonly around: readonly Definition[];
  readonly body: Expression;
}

/**
 * A part of a definition as a definition, as SANY finds it.
 *
 * @param steps a number, `<<` or `>>` for an operand; `()` or `@` for what stands behind bound names; a name for a label, and behind
 *   one of these or `:` for a definition of a LET
 * @returns undefined if there is no such part, or one that has no value of its own
 */
function partOf(definition: Definition, steps: readonly string[], name: string): Definition | undefined {
  let part: Part | undefined = { parameters: definition.parameters, around: [], body: definition.body };
  const rest = [...steps];
  for (let isBehindName = true; part !== undefined && rest.length > 0; ) {
    const step = rest.shift() as string;
    const isName = !/^(?:\d+|<<|>>|:|@|\(\))$/.test(step);
    if (isName) part = isBehindName ? labelled(part, step) : defined(part, step);
    else if (part.body.type === 'case' && step !== ':') part = armOf(part, part.body, step, rest.shift());
    else if (step !== ':') part = operandOf(part, step);
    isBehindName = isName;
  }
  if (part === undefined) return undefined;
  const { parameters, around, body } = part;
  const whole: Expression = { type: 'let', definitions: around, body, span: body.span };
  return newDefinition(name, around.length === 0 ? body : whole, parameters);
}

/** An expression that stands directly within a part, and knows the names that it binds there. */
function within({ parameters, around, body }: Part, inner: Expression, names: readonly string[] = []): Part {
  return {
    parameters: [...parameters, ...names.map((name) => ({ name, arity: 0 }))],
    around: body.type === 'let' ? [...around, ...body.definitions] : around,
    body: inner,
  };
}

/** The part of an expression in which the names are known that it binds. */
export function bodyOf(expression: Expression): Expression | undefined {
  if (expression.type === 'opaque') return expression.quantified?.body;
  return 'body' in expression ? expression.body : undefined;
}

function operandOf(part: Part, step: string): Part | undefined {
  const { body } = part;
  if (step === '()' || step === '@') {
    const names = boundBy(body);
    const inner = bodyOf(body);
    return names.length === 0 || inner === undefined ? undefined : within(part, inner, names);
  }
  const operands = operandsOf(body);
  const operand = operands[indexOf(step, operands.length)];
  return operand && within(part, operand);
}

function indexOf(step: string, count: number): number {
  if (step === '<<') return 0;
  return step === '>>' ? (count === 2 ? 1 : -1) : Number(step) - 1;
}

function operandsOf(expression: Expression): readonly Expression[] {
  if ('bounds' in expression) return expression.bounds.map(({ set }) => set);
  if ('bound' in expression) return expression.bound === undefined ? [] : [expression.bound.set];
  switch (expression.type) {
    case 'conjunction':
    case 'disjunction': {
      const { items, bulleted } = expression;
      // `a /\ b /\ c` has two: `a /\ b` and `c`.
      if (bulleted || items.length === 2) return items;
      return [{ ...expression, items: items.slice(0, -1) }, items.at(-1) as Expression];
    }
    case 'apply':
      return expression.arguments.slice(ofInstances(expression));
    case 'field':
      return [expression.record, { type: 'literal', value: expression.name, span: expression.span }];
    case 'except':
      // The others may have an `@` in them.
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
function armOf(part: Part, { arms, other }: Of<'case'>, step: string, second = ''): Part | undefined {
  const all = [...arms, ...(other === undefined ? [] : [{ condition: undefined, value: other }])];
  const arm = all[indexOf(step, all.length)];
  const body = [arm?.condition, arm?.value][indexOf(second, 2)];
  return body && within(part, body);
}

function defined(part: Part, name: string): Part | undefined {
  const found = part.body.type === 'let' && part.body.definitions.find((one) => one.name === name);
  if (!found) return undefined;
  return { ...within(part, found.body), parameters: [...part.parameters, ...found.parameters] };
}

/** The expression within a part that has a label. Labels within another one are reached through that. */
function labelled(part: Part, name: string): Part | undefined {
  const { label, ...body } = part.body;
  if (label !== undefined) return label.name === name ? within(part, body, label.names) : undefined;
  for (const inner of body.type === 'let' ? [body.body] : subexpressions(body)) {
    const found = labelled(within(part, inner), name);
    if (found !== undefined) return found;
  }
  return undefined;
}

export function namesIn(expression: Expression): ReadonlySet<string> {
  const own = expression.type === 'apply' ? [expression.path[0] ?? expression.name] : boundBy(expression);
  return new Set([...own, ...subexpressions(expression).flatMap((inner) => [...namesIn(inner)])]);
}
