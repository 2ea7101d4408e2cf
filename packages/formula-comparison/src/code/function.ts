// Gives meaning to functions and their statements. The body of a plain function evaluates to its result, and that of a
// generator to the formula "it yields the next state".
import type * as js from 'acorn';
import { unknown } from '../formula/shape.js';
import { bind, isLiteral, leaf, literal, type Origin, refuse, type Term, term } from '../formula/term.js';
import { type Environment, evaluate, keyOf, member } from './expression.js';
import {
  expectKind,
  type FunctionValue,
  opaque,
  storable,
  toDomain,
  toTerm,
  toText,
  typed,
  type Value,
} from './value.js';

/** The meaning of what runs after a statement, for each way to leave it. An absent one is refused. */
interface Continuation {
  readonly isGenerator: boolean;
  readonly next: () => Value;
  readonly continue?: (() => Value) | undefined;
  readonly return?: (() => Value) | undefined;
}

export function closure(node: js.Function, env: Environment): FunctionValue {
  const at = env.originOf(node);
  const call: FunctionValue['call'] = (args, site) => {
    if (node.async || (node.type === 'FunctionExpression' && node.id)) refuse('this kind of function', at);
    // The library passes some callbacks an index, which is left out here.
    if (args.length < node.params.length) refuse('a call with too few arguments', site);
    const inner = node.params.reduce(
      (outer, pattern, index) => assign(pattern, args[index] as Value, outer),
      env,
    );
    if (node.body.type !== 'BlockStatement') return evaluate(node.body, inner);
    const end = (): Value => (node.generator ? literal(false, at) : opaque('undefined'));
    const result = run(node.body, inner, { isGenerator: node.generator, next: end, return: end });
    return node.generator ? { kind: 'states', formula: toTerm(result, at) } : result;
  };
  const parameters = node.params.map((pattern) => (pattern.type === 'Identifier' ? pattern.name : undefined));
  return { kind: 'function', parameters, call, at };
}

/** Marks the results of a function as uses of its name. */
export function named(name: string, value: Value): Value {
  if (value.kind !== 'function') return value;
  const call: FunctionValue['call'] = (args, at) => {
    const result = value.call(args, at);
    if (result.kind === 'states') return { ...result, formula: term('use', [result.formula], at, name) };
    if (result.kind === 'iterator') return { ...result, set: term('use', [{ ...result.set, at }], at, name) };
    if (result.kind === 'object') return { ...result, use: { name, at } };
    return result.kind === 'term' ? term('use', [result], at, name) : result;
  };
  return { ...value, call };
}

function withName(name: string, value: Value, env: Environment): Environment {
  return { ...env, lookUp: (wanted) => (wanted === name ? value : env.lookUp(wanted)) };
}

/** The names in a pattern, each with the way to get its part of a value. */
function bindingsOf(
  pattern: js.AnyNode | null,
  at: Origin,
): readonly (readonly [string, (whole: Value) => Value])[] {
  const within = (part: js.AnyNode | null, property: string | number): ReturnType<typeof bindingsOf> =>
    bindingsOf(part, at).map(([name, get]) => [name, (whole) => get(member(whole, property, at))]);
  if (pattern?.type === 'Identifier') return [[pattern.name, (whole) => whole]];
  if (pattern?.type === 'ArrayPattern' && pattern.elements.length > 0)
    return pattern.elements.flatMap(within);
  if (pattern?.type !== 'ObjectPattern') return refuse('this pattern', at);
  return pattern.properties.flatMap((part) =>
    part.type === 'Property'
      ? within(part.value, keyOf(part) ?? refuse('this pattern', at))
      : refuse('this pattern', at),
  );
}

function assign(pattern: js.Pattern, value: Value, env: Environment): Environment {
  const at = env.originOf(pattern);
  const whole = storable(value, at);
  return bindingsOf(pattern, at).reduce((outer, [name, get]) => withName(name, get(whole), outer), env);
}

function run(node: js.AnyNode, env: Environment, then: Continuation): Value {
  const at = env.originOf(node);
  switch (node.type) {
    case 'BlockStatement':
      return block(node.body, env, then);
    case 'EmptyStatement':
      return then.next();
    case 'IfStatement': {
      const test = typed('boolean', evaluate(node.test, env), at);
      const yes = run(node.consequent, env, then);
      const no = node.alternate ? run(node.alternate, env, then) : then.next();
      return term('if', [test, toTerm(yes, at), toTerm(no, at)], at);
    }
    case 'ReturnStatement':
      if (node.argument)
        return then.isGenerator ? refuse('a result of a generator', at) : evaluate(node.argument, env);
      return (
        then.return?.() ?? refuse('a return from a loop that yields, which skips its other elements', at)
      );
    case 'ContinueStatement':
      return (node.label ? undefined : then.continue?.()) ?? refuse('this continue', at);
    case 'ForOfStatement':
      return loop(node, env, then);
    case 'SwitchStatement':
      return cases(node, env, then);
    case 'ExpressionStatement':
      if (node.expression.type === 'YieldExpression')
        return term('\\/', [yielded(node.expression, env), toTerm(then.next(), at)], at);
      return assuming(evaluate(node.expression, env), then.next(), at);
    default:
      return refuse(`this ${node.type}`, at);
  }
}

function block(statements: readonly js.Statement[], outer: Environment, then: Continuation): Value {
  let start = outer;
  for (const statement of statements) {
    const at = outer.originOf(statement);
    if (!statement.type.endsWith('Declaration')) continue;
    if (statement.type !== 'VariableDeclaration' || statement.kind !== 'const')
      refuse('a declaration other than const', at);
    // A constant hides outer names from the start of its block.
    for (const [name] of statement.declarations.flatMap(({ id }) => bindingsOf(id, at)))
      start = withName(name, opaque(`${name} before its definition`), start);
  }
  const from = (index: number, env: Environment): Value => {
    const statement = statements[index];
    if (statement === undefined) return then.next();
    if (statement.type === 'VariableDeclaration')
      return from(index + 1, statement.declarations.reduce(declare, env));
    return run(statement, env, { ...then, next: () => from(index + 1, env) });
  };
  return from(0, start);
}

/** A local constant corresponds to a LET. */
function declare(env: Environment, { id, init }: js.VariableDeclarator): Environment {
  const value = evaluate(init as js.Expression, env);
  const isLet = value.kind === 'term' && id.type === 'Identifier';
  return assign(id, isLet ? term('use', [value], undefined, id.name) : value, env);
}

/** A loop either yields for some element, or only tests that no element makes it return. */
function loop(node: js.ForOfStatement, env: Environment, then: Continuation): Term {
  const at = env.originOf(node);
  const { left } = node;
  if (!then.isGenerator || left.type !== 'VariableDeclaration' || left.kind !== 'const')
    return refuse('this loop', at);
  const pattern = (left.declarations[0] as js.VariableDeclarator).id;
  const yields = hasYield(node.body);
  const end = (): Value => literal(!yields, at);
  const inside = { isGenerator: true, next: end, continue: end, return: yields ? undefined : then.return };
  const body = (x: Term): Term => toTerm(run(node.body, assign(pattern, x, env), inside), at);
  const quantified = bind(yields ? '\\E' : '\\A', toDomain(evaluate(node.right, env), at), body, at);
  return term(yields ? '\\/' : '/\\', [quantified, toTerm(then.next(), at)], at);
}

function hasYield(tree: unknown): boolean {
  if (typeof tree !== 'object' || tree === null) return false;
  return (tree as js.Node).type === 'YieldExpression' || Object.values(tree).some(hasYield);
}

/** A switch on distinct strings that returns in every case, and false by default, is a disjunction. */
function cases(node: js.SwitchStatement, env: Environment, then: Continuation): Term {
  const at = env.originOf(node);
  const subject = toTerm(evaluate(node.discriminant, env), at);
  const labels = new Set<string | undefined>();
  const disjuncts = node.cases.flatMap((arm) => {
    const where = env.originOf(arm);
    const [only, second] = arm.consequent;
    if (only?.type !== 'ReturnStatement' || second !== undefined)
      return refuse('a case that does more than return', where);
    const result = typed('boolean', run(only, env, then), where);
    const label = arm.test ? toText(evaluate(arm.test, env), where) : undefined;
    if (labels.has(label)) refuse('a repeated case', where);
    labels.add(label);
    if (label === undefined)
      return isLiteral(result, false) ? [] : refuse('a default other than false', where);
    return [term('/\\', [term('=', [subject, literal(label, where)], where), result], where)];
  });
  return labels.has(undefined) && !then.isGenerator ? term('\\/', disjuncts, at) : refuse('this switch', at);
}

function yielded(node: js.YieldExpression, env: Environment): Term {
  const at = env.originOf(node);
  const value = evaluate(node.argument ?? refuse('an empty yield', at), env);
  if (node.delegate) return expectKind('states', value, at).formula;
  const equations = Array.from(expectKind('object', value, at).fields, ([name, field]) => {
    const next = toTerm(field, at);
    return term('=', [leaf('primed', name, unknown), next], next.at);
  });
  return term('/\\', equations, at);
}

/** An assumption is the only statement that is evaluated for its effect. */
function assuming(statement: Value, rest: Value, at: Origin): Value {
  if (statement.kind !== 'assuming')
    return refuse('a statement that is neither a yield nor an assumption', at);
  if (rest.kind !== 'assuming') return { ...statement, result: rest };
  return { ...rest, assumptions: [...statement.assumptions, ...rest.assumptions] };
}
