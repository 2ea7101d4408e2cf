// Gives meaning to functions and their statements. The body of a plain function evaluates to its result, and that of a
// generator to the formula "it yields a value for which a test holds".
import type * as js from 'acorn';
import { recursion } from '../formula/recursion.js';
import { bare, bind, literal, literalOf, type Origin, refuse, type Term, term } from '../formula/term.js';
import { choice, equality, toDomain, toEach } from './convert.js';
import { type Environment, evaluate, keyOf, refuseSyntax } from './expression.js';
import { callMethod, member } from './members.js';
import { observer } from './observer.js';
import {
  type Each,
  expectKind,
  type FunctionValue,
  object,
  opaque,
  storable,
  toTerm,
  type Value,
} from './value.js';

/** The meaning of what runs after a statement, for each way to leave it. An absent one is refused. */
interface Continuation {
  /** In a generator, the test of a yielded value. */
  readonly yield: Parameters<Each>[0] | undefined;
  readonly next: () => Value;
  readonly continue?: (() => Value) | undefined;
  readonly break?: (() => Value) | undefined;
  readonly return?: ((result: Value | undefined) => Value) | undefined;
}

function differs(value: Value, other: Value): boolean | undefined {
  return value === other ? false : value.kind === 'function' || other.kind === 'function' || undefined;
}

const namesOf = (nodes: readonly js.AnyNode[]): string[] =>
  nodes.map((one) => (one.type === 'Identifier' ? one.name : ''));

/** `(x) => f(x)` is f, so that a recursion can pass on an operator. */
function passedOn({ body, params }: js.Function, env: Environment): FunctionValue | undefined {
  if (body.type !== 'CallExpression' || body.callee.type !== 'Identifier') return undefined;
  const [names, f] = [namesOf(params), env.lookUp(body.callee.name)];
  if (
    names.includes('') ||
    names.includes(body.callee.name) ||
    names.join() !== namesOf(body.arguments).join()
  )
    return undefined;
  return f?.kind === 'function' && f.arity === params.length && f.name === undefined ? f : undefined;
}

const returned = (value?: Value): Value => value ?? opaque('undefined');

export function closure(node: js.Function, env: Environment): FunctionValue {
  const at = env.originOf(node);
  const same = node.async ? undefined : passedOn(node, env);
  if (same !== undefined) return same;
  const enter = (args: readonly Value[]): Environment => {
    const names = new Map<string, Value>();
    const inner = within(env, names);
    for (const [index, pattern] of node.params.entries()) assign(pattern, args[index] as Value, inner, names);
    return inner;
  };
  const result = (args: readonly Value[]): Value => {
    if (node.body.type !== 'BlockStatement') return evaluate(node.body, enter(args));
    return run(node.body, enter(args), { yield: undefined, next: returned, return: returned });
  };
  const states =
    (args: readonly Value[]): Each =>
    (test) => {
      const end = (value?: Value): Value =>
        value === undefined ? literal(false, at) : refuse('a result of a generator; write yield', at);
      return toTerm(run(node.body, enter(args), { yield: test, next: end, return: end }), at);
    };
  const recursively = recursion<Value>({ toTerm: (value) => toTerm(value, at), differs });
  const call: FunctionValue['call'] = (args, site) => {
    if (node.async || (node.type === 'FunctionExpression' && node.id))
      refuse('this kind of function; write an arrow function', at);
    // The library passes some callbacks an index, which is left out here.
    if (args.length < node.params.length)
      refuse('a call with too few arguments, or a callback that reads an index', site);
    return node.generator
      ? { kind: 'states', each: states(args) }
      : recursively(args.slice(0, node.params.length), result, site);
  };
  return { kind: 'function', arity: node.params.length, call, at };
}

/** Marks a value as a use of its name, which corresponds to a definition or a LET. */
function named(name: string, value: Value, env: Environment, isTopLevel: boolean): Value {
  if (value.kind === 'term') return term('use', [value], undefined, name);
  if (value.kind !== 'function' || value.arity === undefined || value.name !== undefined) return value;
  const call: FunctionValue['call'] = (args, at) => {
    const result = value.call(args, at);
    return result.kind === 'term' ? term('use', [result], at, name) : result;
  };
  const own = { ...value, name, call, tag: isTopLevel ? env.tagOf(name) : undefined };
  return isTopLevel ? { ...own, call: (args, at) => observer().call(own, args, at) } : own;
}

const within = (env: Environment, names: ReadonlyMap<string, Value>): Environment => ({
  ...env,
  lookUp: (name) => names.get(name) ?? env.lookUp(name),
});

/** The names in a pattern, each with the way to get its part of a value. */
function bindingsOf(
  pattern: js.AnyNode,
  env: Environment,
): readonly (readonly [string, (whole: Value) => Value])[] {
  const at = env.originOf(pattern);
  const part = (inner: js.AnyNode, key: () => Term): ReturnType<typeof bindingsOf> =>
    bindingsOf(inner, env).map(([name, get]) => [name, (whole) => get(member(whole, key(), at))]);
  if (pattern.type === 'Identifier') return [[pattern.name, (whole) => whole]];
  if (pattern.type === 'ArrayPattern')
    return pattern.elements.flatMap((element, index) => {
      if (element?.type !== 'RestElement')
        return element === null ? [] : part(element, () => literal(index, at));
      return bindingsOf(element.argument, env).map(
        ([name, get]) =>
          [name, (whole) => get(callMethod(whole, 'slice', [literal(index, at)], at))] as const,
      );
    });
  if (pattern.type !== 'ObjectPattern') return refuseSyntax(pattern.type, at);
  const keys = (): readonly unknown[] =>
    pattern.properties.map((one) => one.type === 'Property' && keyOf(one.key, one.computed, env).name);
  const rest = (whole: Value): Value =>
    object(
      [...expectKind('object', whole, at).fields].filter(([name]) => !keys().includes(name)),
      at,
    );
  return pattern.properties.flatMap((one) => {
    if (one.type === 'Property') return part(one.value, () => keyOf(one.key, one.computed, env));
    return bindingsOf(one.argument, env).map(
      ([name, get]) => [name, (whole: Value) => get(rest(whole))] as const,
    );
  });
}

function assign(pattern: js.Pattern, value: Value, env: Environment, names: Map<string, Value>): void {
  const whole = storable(value, env.originOf(pattern));
  for (const [name, get] of bindingsOf(pattern, env)) names.set(name, get(whole));
}

/** Declares the names of a block or a file. Functions are hoisted, and a constant hides outer names from the start. */
export function hoist(
  statements: readonly js.AnyNode[],
  env: Environment,
  names: Map<string, Value>,
  isTopLevel = false,
): void {
  for (const statement of statements) {
    if (statement.type === 'FunctionDeclaration' && statement.id)
      names.set(statement.id.name, named(statement.id.name, closure(statement, env), env, isTopLevel));
    else if (statement.type === 'VariableDeclaration' && ['const', 'let'].includes(statement.kind))
      for (const [name] of statement.declarations.flatMap(({ id }) => bindingsOf(id, env)))
        names.set(name, opaque(`${name} before its definition`));
    else if (statement.type.endsWith('Declaration')) refuseSyntax(statement.type, env.originOf(statement));
  }
}

/** Every assignment is refused, so a `let` is a constant. */
export function declare(
  { declarations }: js.VariableDeclaration,
  env: Environment,
  names: Map<string, Value>,
  isTopLevel = false,
): void {
  for (const { id, init } of declarations) {
    const value = evaluate(
      init ?? refuse('a variable without a value; write const x = c ? a : b', env.originOf(id)),
      env,
    );
    assign(id, id.type === 'Identifier' ? named(id.name, value, env, isTopLevel) : value, env, names);
  }
}

/** Whether a statement has one of some kind, outside of the functions in it and the statements that it cannot leave. */
function has(tree: unknown, type: string, barrier = 'Function'): boolean {
  if (typeof tree !== 'object' || tree === null) return false;
  const own = (tree as Partial<js.Node>).type ?? '';
  if (own.includes('Function') || own.startsWith(barrier)) return false;
  return own === type || Object.values(tree).some((part) => has(part, type, barrier));
}

const leaving = new WeakMap<js.AnyNode, boolean>();

const leaves = (node: js.AnyNode): boolean =>
  leaving.getOrInsertComputed(
    node,
    () =>
      has(node, 'ReturnStatement') ||
      has(node, 'ContinueStatement', 'For') ||
      has(node, 'BreakStatement', 'SwitchStatement'),
  );

function run(node: js.AnyNode, env: Environment, then: Continuation): Value {
  const at = env.originOf(node);
  const failure = (): Term => (then.yield === undefined ? term('fail', [], at) : term('step', [], at));
  switch (node.type) {
    case 'BlockStatement':
      return block(node.body, env, then);
    case 'EmptyStatement':
    case 'FunctionDeclaration':
      return then.next();
    case 'IfStatement': {
      const test = toTerm(evaluate(node.test, env), at);
      return choice(
        test,
        run(node.consequent, env, then),
        node.alternate ? run(node.alternate, env, then) : then.next(),
        at,
      );
    }
    case 'ReturnStatement':
      return (
        then.return?.(node.argument ? evaluate(node.argument, env) : undefined) ??
        refuse('a return from a loop that yields, which skips its other elements; write continue', at)
      );
    case 'ContinueStatement':
    case 'BreakStatement':
      return (
        (node.label ? undefined : then[node.type === 'BreakStatement' ? 'break' : 'continue']?.()) ??
        refuse('a jump that skips the other elements of a loop; write continue, or exists', at)
      );
    case 'ForStatement':
    case 'ForOfStatement':
      return loop(node, env, then);
    case 'SwitchStatement':
      return cases(node, env, then);
    case 'ThrowStatement':
      return failure();
    case 'ExpressionStatement': {
      const { expression } = node;
      if (expression.type === 'YieldExpression' && then.yield !== undefined) {
        const value = evaluate(expression.argument ?? refuseSyntax('empty yield', at), env);
        if (!expression.delegate && value.kind === 'states')
          refuse('a yield of all states of an action; write yield*', at);
        return term(
          '\\/',
          [expression.delegate ? toEach(value, at)(then.yield) : then.yield(value), toTerm(then.next(), at)],
          at,
        );
      }
      const value = evaluate(expression, env);
      return value.kind === 'term' && bare(value).op === 'fail'
        ? failure()
        : assuming(value, then.next(), at);
    }
    default:
      return refuseSyntax(node.type, at);
  }
}

function block(statements: readonly js.Statement[], outer: Environment, then: Continuation): Value {
  const names = new Map<string, Value>();
  const env = within(outer, names);
  hoist(statements, env, names);
  const from = (index: number): Value => {
    const statement = statements[index];
    if (statement === undefined) return then.next();
    if (statement.type === 'VariableDeclaration') {
      declare(statement, env, names);
      return from(index + 1);
    }
    if (then.yield === undefined || leaves(statement))
      return run(statement, env, { ...then, next: () => from(index + 1) });
    // All of its paths go on with the rest, which is thus one more disjunct.
    const at = env.originOf(statement);
    const alone = run(statement, env, { yield: then.yield, next: () => literal(false, at) });
    return term('\\/', [toTerm(alone, at), toTerm(from(index + 1), at)], at);
  };
  return from(0);
}

/** `for (let i = a; i < b; i++)`. Its body cannot assign i. */
function counter(node: js.ForStatement, env: Environment): Head {
  const at = env.originOf(node);
  const { init, test, update } = node;
  const [first, second] =
    init?.type === 'VariableDeclaration' && init.kind === 'let' ? init.declarations : [];
  const isCounter = (part: js.AnyNode): boolean =>
    part.type === 'Identifier' && first?.id.type === 'Identifier' && part.name === first.id.name;
  const counts =
    update?.type === 'UpdateExpression' && update.operator === '++' && isCounter(update.argument);
  if (
    !counts ||
    !first?.init ||
    second ||
    test?.type !== 'BinaryExpression' ||
    !isCounter(test.left) ||
    !['<', '<='].includes(test.operator)
  )
    return refuse('this counting loop; write for (const i of range(a, b))', at);
  const hidden = within(
    env,
    new Map([[(first.id as js.Identifier).name, opaque('the counter in its own bounds')]]),
  );
  const [low, high] = [first.init, test.right].map((bound) => toTerm(evaluate(bound, hidden), at)) as [
    Term,
    Term,
  ];
  const before = (n: Term): Term => term('-', [n, literal(1, at)], at);
  // The indices of an array are its positions less one.
  const isIndex = test.operator === '<' && literalOf(low) === 0 && bare(high).op === 'Len';
  const set = term(
    '..',
    isIndex ? [literal(1, at), high] : [low, test.operator === '<' ? before(high) : high],
    at,
  );
  return { pattern: first.id, each: (body) => bind('\\E', set, (n) => body(isIndex ? before(n) : n), at) };
}

/** What a loop binds, and the values that it takes. */
interface Head {
  readonly pattern: js.Pattern;
  readonly each: Each;
}

function headOf(node: js.ForOfStatement, env: Environment): Head {
  const at = env.originOf(node);
  const { left } = node;
  if (left.type !== 'VariableDeclaration') return refuse('this loop; write for (const x of …)', at);
  const over = evaluate(node.right, env);
  const each: Each = (body) =>
    over.kind === 'states' ? over.each(body) : bind('\\E', toDomain(over, at), body, at);
  return { pattern: (left.declarations[0] as js.VariableDeclarator).id, each };
}

/** A loop either yields for some element, or searches for one that makes it return. */
function loop(node: js.ForOfStatement | js.ForStatement, env: Environment, then: Continuation): Value {
  const at = env.originOf(node);
  const { pattern, each } = node.type === 'ForStatement' ? counter(node, env) : headOf(node, env);
  const some = (ends: Pick<Continuation, 'yield' | 'return'>): Term =>
    each((x) => {
      const end = (): Value => literal(false, at);
      const names = new Map<string, Value>();
      assign(pattern, x, env, names);
      return toTerm(run(node.body, within(env, names), { ...ends, next: end, continue: end }), at);
    });
  if (then.yield !== undefined && (has(node.body, 'YieldExpression') || !has(node.body, 'ReturnStatement')))
    return term('\\/', [some({ yield: then.yield }), toTerm(then.next(), at)], at);
  // Only then does it not matter which element comes first.
  const results = new Map<unknown, Value | undefined>();
  const found = (result: Value | undefined): Term => {
    const constant = result === undefined ? undefined : (literalOf(toTerm(result, at)) ?? Number.NaN);
    if (Number.isNaN(constant) || results.set(constant, result).size > 1)
      refuse('a loop whose result depends on the order; write exists, forAll or CHOOSE', at);
    return literal(true, at);
  };
  const returns = some({ yield: undefined, return: found });
  if (results.size === 0 || then.return === undefined)
    return refuse('a loop that neither yields nor decides the result; write exists or forAll', at);
  return choice(returns, then.return([...results.values()][0]), then.next(), at);
}

/** A switch is a chain of tests. An arm runs on into the next ones. */
function cases(
  { discriminant, cases: arms }: js.SwitchStatement,
  env: Environment,
  then: Continuation,
): Value {
  const subject = toTerm(evaluate(discriminant, env), env.originOf(discriminant));
  const from = (index: number): Value =>
    index < 0
      ? then.next()
      : block(
          arms.slice(index).flatMap(({ consequent }) => consequent),
          env,
          { ...then, break: then.next },
        );
  const chain = (start: number): Value => {
    if (start === arms.length) return from(arms.findIndex(({ test }) => !test));
    // Labels without statements share the next arm.
    const end = arms.findIndex(
      ({ consequent }, index) => index >= start && (consequent.length > 0 || index === arms.length - 1),
    );
    const at = env.originOf(arms[start] as js.SwitchCase);
    const tests = arms
      .slice(start, end + 1)
      .flatMap(({ test }) => (test ? equality(subject, toTerm(evaluate(test, env), at), 'switch', at) : []));
    return tests.length === 0
      ? chain(end + 1)
      : choice(term('\\/', tests, at), from(end), chain(end + 1), at);
  };
  return chain(0);
}

/** An assumption is the only statement that is evaluated for its effect. */
function assuming(statement: Value, rest: Value, at: Origin): Value {
  if (statement.kind !== 'assuming')
    return refuse('a statement whose result is not used; write yield, yield* or return', at);
  if (rest.kind !== 'assuming') return { ...statement, result: rest };
  return { ...rest, assumptions: [...statement.assumptions, ...rest.assumptions] };
}
