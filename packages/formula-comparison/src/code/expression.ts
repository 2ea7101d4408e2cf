// Evaluates a JavaScript expression on symbolic arguments. Nothing is executed, and whatever has no case here is
// refused. No case has an effect, so the order of evaluation does not matter.
import type * as js from 'acorn';
import { isScalar } from '../formula/shape.js';
import { literal, mentioned, type Origin, refuse, type Term, term } from '../formula/term.js';
import { selection, setClass } from './library.js';
import { call, expectKind, object, storable, toSet, toTerm, typed, type Value } from './value.js';

export interface Environment {
  readonly lookUp: (name: string) => Value | undefined;
  readonly originOf: (node: Pick<js.Node, 'start'>) => Origin;
  /** Gives a function its meaning, which needs that of statements. */
  readonly closure: (node: js.Function, environment: Environment) => Value;
}

export function evaluate(node: js.AnyNode, env: Environment): Value {
  const at = env.originOf(node);
  switch (node.type) {
    case 'Identifier': {
      const value = env.lookUp(node.name) ?? refuse(`${node.name}, which has no known meaning`, at);
      return value.kind === 'term' ? mentioned(value, at) : value;
    }
    case 'Literal': {
      const { value } = node;
      const isExact = typeof value === 'string' || typeof value === 'boolean' || isInteger(value);
      return isExact ? literal(value, at) : refuse('this literal', at);
    }
    case 'ArrayExpression':
      return array(node, env);
    case 'ObjectExpression':
      return object(
        node.properties.flatMap((part) => fieldsOf(part, env)),
        at,
      );
    case 'ArrowFunctionExpression':
    case 'FunctionExpression':
      return env.closure(node, env);
    case 'UnaryExpression': {
      const { operator, argument } = node;
      if (operator === '!') return term('~', [typed('boolean', evaluate(argument, env), at)], at);
      const isNegative = operator === '-' && argument.type === 'Literal' && isInteger(argument.value);
      return isNegative ? literal(-Number(argument.value), at) : refuse(`the operator ${operator}`, at);
    }
    case 'LogicalExpression':
    case 'BinaryExpression':
      // A line that continues a formula starts with the operator, so the right operand is on the operator's line.
      return binary(
        node.operator,
        evaluate(node.left, env),
        evaluate(node.right, env),
        env.originOf(node.right),
      );
    case 'ConditionalExpression': {
      const branches = [node.consequent, node.alternate].map((part) => toTerm(evaluate(part, env), at));
      return term('if', [typed('boolean', evaluate(node.test, env), at), ...branches], at);
    }
    case 'MemberExpression':
      return member(evaluate(node.object, env), propertyOf(node) ?? refuse('a computed property', at), at);
    case 'CallExpression': {
      const args = node.arguments.map((argument) => evaluate(argument, env));
      return callMethod(node.callee, args, env) ?? call(evaluate(node.callee, env), args, at);
    }
    default:
      return refuse(`this ${node.type}`, at);
  }
}

const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

function binary(
  operator: js.BinaryOperator | js.LogicalOperator,
  left: Value,
  right: Value,
  at: Origin,
): Term {
  switch (operator) {
    case '&&':
    case '||':
      return term(
        operator === '&&' ? '/\\' : '\\/',
        [typed('boolean', left, at), typed('boolean', right, at)],
        at,
      );
    case '<':
    case '<=':
    case '>':
    case '>=':
    case '+':
    case '-':
      return term(operator, [typed('integer', left, at), typed('integer', right, at)], at);
    case '===':
    case '!==': {
      const sides = [toTerm(left, at), toTerm(right, at)];
      if (!sides.some(({ shape }) => isScalar(shape)))
        refuse(`${operator} on values that may be objects; use equal`, at);
      return term(operator === '===' ? '=' : '#', sides, at);
    }
    default:
      // Every TlaSet is finite.
      if (operator === 'instanceof' && right === setClass) return term('IsFiniteSet', [toTerm(left, at)], at);
      return refuse(`the operator ${operator}`, at);
  }
}

function array(node: js.ArrayExpression, env: Environment): Value {
  const at = env.originOf(node);
  const item = (element: js.AnyNode | null): Value =>
    storable(evaluate(element ?? refuse('a hole', at), env), at);
  const parts = node.elements.map(
    (element): Value =>
      element?.type === 'SpreadElement'
        ? item(element.argument)
        : { kind: 'array', items: [item(element)], at },
  );
  if (parts.every((part) => part.kind === 'array'))
    return { kind: 'array', items: parts.flatMap(({ items }) => items), at };
  if (parts.length < 2) refuse('a copy of what is not an array literal', at);
  return parts
    .map((part) => (part.kind === 'array' ? toTerm(part, at) : typed('sequence', part, at)))
    .reduce((left, right) => term('\\o', [left, right], at));
}

function fieldsOf(
  node: js.Property | js.SpreadElement,
  env: Environment,
): readonly (readonly [string, Value])[] {
  const at = env.originOf(node);
  if (node.type === 'SpreadElement')
    return [...expectKind('object', evaluate(node.argument, env), at).fields];
  const name = keyOf(node);
  if (name === undefined || name === '__proto__' || node.kind !== 'init') return refuse('this property', at);
  return [[name, storable(evaluate(node.value, env), at)]];
}

export function keyOf({ computed, key }: js.Property | js.AssignmentProperty): string | undefined {
  return !computed && key.type === 'Identifier' ? key.name : undefined;
}

/** A name after a dot, or a literal index. */
function propertyOf({ computed, property }: js.MemberExpression): string | number | undefined {
  if (!computed) return property.type === 'Identifier' ? property.name : undefined;
  return property.type === 'Literal' && isInteger(property.value) ? property.value : undefined;
}

export function member(value: Value, property: string | number, at: Origin): Value {
  if (value.kind === 'object') {
    const field = value.fields.get(String(property)) ?? refuse(`the missing field ${property}`, at);
    return field.kind === 'term' ? mentioned(field, at) : field;
  }
  const t = toTerm(value, at);
  const { shape } = t;
  if (property === 'size' && shape.kind === 'set') return term('Cardinality', [t], at);
  if (property === 'length' && shape.kind === 'sequence') return term('Len', [t], at);
  // TLA+ counts from 1.
  const argument = typeof property === 'number' ? property + 1 : property;
  const isKnown = shape.kind === 'untested' || ('parts' in shape && shape.parts.has(argument));
  return isKnown
    ? term('apply', [t, literal(argument, at)], at)
    : refuse(`the property ${property} of this value`, at);
}

const setMethods = new Map<unknown, Value>([
  ['some', selection('\\E')],
  ['every', selection('\\A')],
  ['filter', selection('filter')],
]);

/** Returns undefined unless the callee is a method of a set. */
function callMethod(callee: js.AnyNode, args: readonly Value[], env: Environment): Value | undefined {
  if (callee.type !== 'MemberExpression') return undefined;
  const at = env.originOf(callee.property);
  const name = propertyOf(callee);
  const receiver = callee.object;
  if (name === 'has' && args.length === 1)
    return term('\\in', [toTerm(args[0], at), toSet(evaluate(receiver, env), at)], at);
  if (setMethods.has(name)) return call(setMethods.get(name), [evaluate(receiver, env), ...args], at);
  if (name !== 'find' || receiver.type !== 'MemberExpression' || propertyOf(receiver) !== 'elements')
    return undefined;
  // The first element in the canonical order is one valid meaning of CHOOSE.
  return call(selection('CHOOSE'), [evaluate(receiver.object, env), ...args], at);
}
