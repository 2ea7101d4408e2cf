// Evaluates a JavaScript expression on symbolic arguments. Nothing is executed, and whatever has no case here is
// refused. No case has an effect, so the order of evaluation does not matter. An operator such as `<` or `&&` may get
// any operand: where the same TLA+ operator has a value, the operand has the right type.
import type * as js from 'acorn';
import { updated } from '../formula/selection.js';
import { forms, mayBe } from '../formula/shape.js';
import { literal, literalOf, mentioned, type Origin, refuse, type Term, term } from '../formula/term.js';
import { choice, equality, relyOn, toDomain } from './convert.js';
import { setClass } from './library.js';
import { callMethod, member, sequence } from './members.js';
import { observer } from './observer.js';
import { call, fieldsOf, object, opaque, storable, toTerm, toText, type Value } from './value.js';

export interface Environment {
  readonly lookUp: (name: string) => Value | undefined;
  /** For a name that the file declares. */
  readonly tagOf: (name: string) => string | undefined;
  readonly originOf: (node: Pick<js.Node, 'start'>) => Origin;
  /** Gives a function its meaning, which needs that of statements. */
  readonly closure: (node: js.Function, environment: Environment) => Value;
}

const mutation =
  'a change of a variable or an object; compute a new value, with exists, filter, map, except or including';

/** What to write in place of the syntax that is most often refused. */
const advice: Readonly<Record<string, string>> = {
  AssignmentExpression: mutation,
  UpdateExpression: mutation,
  NewExpression:
    'new; write set([…]) for a Set and functionOn for a Map, and move other objects to another file',
  ChainExpression: '?.; test first, as the TLA+ does',
  '%': '%, which is negative for a negative number; write mod(a, b)',
  '**': '**; write power(a, b)',
  '==': '==; write === or equal(a, b)',
  '!=': '!=; write !== or !equal(a, b)',
};

export function refuseSyntax(syntax: string, at: Origin): never {
  const name = syntax.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  return refuse(
    advice[syntax] ??
      `this ${name}; follow the TLA+, with const, if, for … of and the operators of synod/tla`,
    at,
  );
}

export function evaluate(node: js.AnyNode, env: Environment): Value {
  const at = env.originOf(node);
  const go = (part: js.AnyNode): Value => evaluate(part, env);
  switch (node.type) {
    case 'Identifier': {
      const value = env.lookUp(node.name) ?? opaque(node.name);
      return value.kind === 'term' ? mentioned(value, at) : value;
    }
    case 'Literal': {
      const { value } = node;
      const isExact = typeof value === 'string' || typeof value === 'boolean' || Number.isSafeInteger(value);
      return isExact
        ? literal(value as number, at)
        : refuse('this literal; write a string, a Boolean or an integer', at);
    }
    case 'TemplateLiteral':
      for (const part of node.expressions) toTerm(go(part), at);
      return node.expressions.length === 0
        ? literal(node.quasis[0]?.value.cooked ?? '', at)
        : opaque('a template');
    case 'ArrayExpression':
      return array(node, env);
    case 'ObjectExpression':
      return objectLiteral(node, env);
    case 'ArrowFunctionExpression':
    case 'FunctionExpression':
      return env.closure(node, env);
    case 'UnaryExpression': {
      const operand = toTerm(go(node.argument), at);
      if (node.operator === '!') return term('~', [operand], at);
      if (node.operator !== '-') return refuseSyntax(`operator ${node.operator}`, at);
      const number = literalOf(operand);
      return typeof number === 'number' ? literal(0 - number, at) : term('-', [literal(0, at), operand], at);
    }
    case 'LogicalExpression':
    case 'BinaryExpression':
      // A line that continues a formula starts with the operator, so the right operand is on the operator's line.
      return binary(node.operator, go(node.left), go(node.right), env.originOf(node.right));
    case 'ConditionalExpression':
      return choice(toTerm(go(node.test), at), go(node.consequent), go(node.alternate), at);
    case 'MemberExpression':
      return member(go(node.object), keyOf(node.property, node.computed, env), at);
    case 'CallExpression': {
      const { callee } = node;
      const args = node.arguments.map(go);
      if (callee.type !== 'MemberExpression') return call(go(callee), args, at);
      const where = env.originOf(callee.property);
      return callMethod(
        go(callee.object),
        toText(keyOf(callee.property, callee.computed, env), where),
        args,
        where,
      );
    }
    default:
      return refuseSyntax(node.type, at);
  }
}

export function keyOf(key: js.AnyNode, isComputed: boolean, env: Environment): Term {
  const at = env.originOf(key);
  return key.type === 'Identifier' && !isComputed ? literal(key.name, at) : toTerm(evaluate(key, env), at);
}

function binary(operator: string, left: Value, right: Value, at: Origin): Value {
  // A set in a state is finite.
  if (operator === 'instanceof' && right === setClass && left.kind === 'term' && left.op === 'variable')
    return term('IsFiniteSet', [left], at);
  const [a, b] = [toTerm(left, at), toTerm(right, at)];
  if (operator === '===') return equality(a, b, operator, at);
  if (operator === '!==') return term('~', [equality(a, b, operator, at)], at);
  if (operator === '/') return { kind: 'quotient', floor: term('\\div', [a, b], at) };
  if (operator === '&&' || operator === '||') return term(operator === '&&' ? '/\\' : '\\/', [a, b], at);
  if (['<', '<=', '>', '>=', '+', '-', '*', '&'].includes(operator)) return term(operator, [a, b], at);
  return refuseSyntax(operator in advice ? operator : `operator ${operator}`, at);
}

function array(node: js.ArrayExpression, env: Environment): Value {
  const at = env.originOf(node);
  const parts = node.elements.map((element): Value => {
    if (element?.type === 'SpreadElement') return evaluate(element.argument, env);
    return { kind: 'array', items: [storable(evaluate(element ?? refuseSyntax('hole', at), env), at)], at };
  });
  if (parts.every((part) => part.kind === 'array'))
    return { kind: 'array', items: parts.flatMap(({ items }) => items), at };
  if (
    parts.some(
      (part) =>
        part.kind === 'elements' ||
        (part.kind === 'term' && !mayBe(part.shape, forms.array) && mayBe(part.shape, forms.set)),
    )
  ) {
    const [only, ...others] = parts.map((part) => toDomain(part, at)) as [Term, ...Term[]];
    const mayRepeat = others.length > 0 || (parts[0]?.kind === 'elements' && parts[0].mayRepeat === true);
    return {
      kind: 'elements',
      set: others.length === 0 ? only : term('\\cup', [only, ...others], at),
      isArray: true,
      mayRepeat,
    };
  }
  return parts.map((part) => sequence(part, at)).reduce((left, right) => term('\\o', [left, right], at));
}

function objectLiteral({ properties, start }: js.ObjectExpression, env: Environment): Value {
  const at = env.originOf({ start });
  const result = properties.reduce<Value>((whole, part) => withProperty(whole, part, env), object([], at));
  // An EXCEPT of a scalar has no value, but the scalar itself has.
  if (result.kind === 'term' && properties.length === 1)
    relyOn(result, [forms.object, forms.scalar], 'the copy of a scalar is {}; write the value itself', at);
  return result;
}

/** After a record that is not written out, a property is an EXCEPT. */
function withProperty(whole: Value, node: js.Property | js.SpreadElement, env: Environment): Value {
  const at = env.originOf(node);
  if (node.type === 'SpreadElement') {
    const value = evaluate(node.argument, env);
    const fields = fieldsOf(value);
    if (fields !== undefined)
      return [...fields].reduce((inner, [name, field]) => withField(inner, name, field, at), whole);
    if (fieldsOf(whole)?.size !== 0) refuse('a spread after other fields; name each field', at);
    const base = toTerm(value, at);
    relyOn(
      base,
      [forms.object, ~(forms.object | forms.scalar)],
      'only an object can be spread; write except(f, x, e)',
      at,
    );
    return base;
  }
  const name = toText(keyOf(node.key, node.computed, env), at);
  if ((name === '__proto__' && !node.computed) || node.kind !== 'init') refuseSyntax('property', at);
  return withField(whole, name, storable(evaluate(node.value, env), at), at);
}

function withField(whole: Value, name: string, value: Value, at: Origin): Value {
  if (whole.kind === 'object') return { ...whole, fields: new Map(whole.fields).set(name, value) };
  const base = toTerm(whole, at);
  const { parts, entry } = base.shape;
  const old = parts.get(name);
  if (mayBe(base.shape, forms.object) && (old === undefined || mayBe(old, forms.absent))) {
    const text = `this adds the field ${name} to a record that lacks it; write except(r, '${name}', e)`;
    observer().caveat({ text, at, isWrong: old === undefined && entry.forms === 0 });
  }
  return updated(base, literal(name, at), toTerm(value, at), at);
}
