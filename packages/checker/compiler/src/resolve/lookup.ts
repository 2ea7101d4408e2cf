import { counted } from '@synod/tla/internal';
import { forms } from '../diagnose/foreign.js';
import { errorAt } from '../parse/errors.js';
import { type Application, boundBy, type Expression, subexpressions } from '../parse/syntax.js';
import {
  asciiName,
  callOf,
  type Entity,
  pathArgumentCount,
  type Scope,
  sourceName,
  unknownName,
} from './scope.js';
import { type ExpressionOf, subexpressionEntity, unsupportedSubexpression } from './subexpression.js';

/** What a name resolves to at a use site. */
export interface Resolution {
  readonly entity: Entity;
  /** The application with all its arguments, including the implicit arguments of the enclosing instances. */
  readonly call: Application;
}

/**
 * Resolves a possibly qualified name in a scope.
 *
 * @param isBare whether the expression names the operator without applying it to arguments
 * @throws InputError if an instance in the path does not exist, or takes a different number of arguments
 */
export function lookUp(expression: Application, scope: Scope, isBare = false): Resolution | undefined {
  const { path, span, pathArguments = [] } = expression;
  const implicit = scope.context.formals.map(({ name }) => name);
  let [currentScope, explicitCount] = [scope, 0];
  const resolution = (entity: Entity): Resolution => {
    const instanceParameterCount = entity.type === 'definition' ? entity.ofInstances : 0;
    if (instanceParameterCount === explicitCount) return { entity, call: expression };
    const operands = implicit
      .slice(0, Math.max(0, instanceParameterCount - explicitCount))
      .map((name) => callOf(name, [], span));
    // An override from the cfg file does not take the parameters of the instance.
    const explicit = expression.arguments.slice(Math.max(0, explicitCount - instanceParameterCount));
    return { entity, call: { ...expression, arguments: [...operands, ...explicit] } };
  };
  for (const [index, qualifier] of path.entries()) {
    const entity = currentScope.names.get(qualifier);
    const next = path[index + 1] ?? expression.name;
    // `x != -1` parses as a reference to the operator `=` of an instance x.
    if (next === '=') throw unknownName(`${qualifier}!`, span, `: ${forms.inequality}`);
    // A subexpression of an enclosing LET definition.
    if (entity === undefined && !/^[A-Za-z_]/.test(next))
      return resolution(unsupportedSubexpression(span.text));
    if (entity === undefined) throw unknownName(qualifier, span);
    if (entity.type === 'unsupported') return resolution(entity);
    if (entity.type === 'definition') {
      return resolution(subexpressionEntity(entity, [...path.slice(index + 1), expression.name]));
    }
    if (entity.type !== 'instance') throw unknownName(`${qualifier}!`, span);
    const argumentCount = pathArguments[index] ?? 0;
    if (argumentCount !== entity.arity && !isBare) {
      const expectation = `expects ${counted(entity.arity, 'argument')}, got ${argumentCount}`;
      throw errorAt(span, `\`${sourceName(qualifier)}!\` ${expectation}`, 'tla-arity');
    }
    explicitCount += argumentCount;
    implicit.push(...entity.locals);
    currentScope = entity.scope;
  }
  const entity =
    currentScope.names.get(expression.name) ?? currentScope.names.get(asciiName(expression.name));
  return entity && resolution(entity);
}

/**
 * Eta-expands an operator argument: `Fold(Op, s)` means `Fold(LAMBDA a, b : Op(a, b), s)`. The parameter names are not
 * valid TLA+ identifiers, so they cannot clash.
 *
 * @returns undefined if the operand is not an operator
 */
export function asLambda(operand: Expression, arity: number): ExpressionOf<'lambda'> | undefined {
  if (operand.type === 'lambda') return operand;
  if (operand.type !== 'apply') return undefined;
  if (operand.arguments.length > pathArgumentCount(operand)) return undefined;
  const { span } = operand;
  const parameters = Array.from({ length: arity }, (_, index) => ({ name: `${index + 1}!`, arity: 0 }));
  const operands = parameters.map(({ name }) => callOf(name, [], span));
  const body = { ...operand, arguments: [...operand.arguments, ...operands] };
  return { type: 'lambda', parameters, body, span };
}

export function namesIn(expression: Expression): ReadonlySet<string> {
  const direct = expression.type === 'apply' ? [expression.path[0] ?? expression.name] : boundBy(expression);
  return new Set([...direct, ...subexpressions(expression).flatMap((inner) => [...namesIn(inner)])]);
}
