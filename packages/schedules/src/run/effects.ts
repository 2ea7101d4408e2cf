// Synchronous effects are invisible at run time, so this reads the source.
import type { AnyNode, Function as FunctionNode } from 'acorn';
import { type Frame, offsetOf, sourceOf } from './location.js';
import { bindingsOf, isBlock, isFunction, methodOf, namesIn, nodesOf, parse, rootOf } from './syntax.js';

const harmlessGlobals =
  /^(?:undefined|Array|BigInt|Boolean|Buffer|Date|\w*Error|JSON|Map|Math|Number|Promise|Set|String|console|parseFloat|parseInt|structuredClone)$/;
/** By convention, these only convert a row. */
const mappers = /^(?:to|from|map|parse|format|rowTo)[A-Z]/;

interface Call {
  readonly frame: Frame;
  /** The nodes around it, outermost first. */
  readonly path: readonly AnyNode[];
  readonly owner: (AnyNode & FunctionNode) | undefined;
}

/**
 * Takes the asynchronous calls of one file. Returns the first of each function that does more than make its calls and pass
 * on their results, or that cannot be read. A nested function counts as part of the outer one.
 */
export function callsWithEffects(file: string, frames: readonly Frame[]): readonly Frame[] {
  const program = parse(sourceOf(file), file);
  const nodes = program === undefined ? [] : nodesOf(program);
  const calls = frames.map((frame): Call => {
    const offset = offsetOf(frame);
    const path = nodes.filter(({ start, end }) => start <= offset && offset < end);
    // A source map may give a method's name for its start.
    const last = path.at(-1);
    if (last?.type === 'Property' || last?.type === 'MethodDefinition') path.push(last.value);
    return { frame, path, owner: path.findLast(isFunction) };
  });
  const owners = new Set<AnyNode | undefined>(calls.map(({ owner }) => owner));
  return [...owners].flatMap((owner) => {
    const own = calls.filter(({ path }) => path.find((node) => owners.has(node)) === owner);
    const isHarmless = owner !== undefined && onlyForwards(owner, own);
    return isHarmless ? [] : own.slice(0, 1).map(({ frame }) => frame);
  });
}

function onlyForwards(owner: AnyNode, calls: readonly Call[]): boolean {
  const nodes = nodesOf(owner);
  const operands = calls.flatMap(operandOf);
  const thrown = nodes.filter(({ type }) => type === 'ThrowStatement');
  const exempt = new Set(
    [...operands, ...thrown, ...buildingSteps(nodes, operands)].flatMap(withoutCallbacks),
  );
  const inputs = new Set(bindingsOf(owner));
  const isInput = (node: AnyNode | null | undefined): boolean =>
    node?.type === 'Identifier' && inputs.has(node.name);
  const isLocal = localsOf(nodes);
  const resolvers = new Set([...nodes.flatMap(resolversOf), ...operands.flatMap(calleeOf), 'console']);
  // sqlite3 passes a result as `this`.
  const callbacks = nodes.slice(1).filter(({ type }) => type === 'FunctionExpression');
  const inCallbacks = new Set(callbacks.flatMap(nodesOf));
  const isResolver = (name: string): boolean => resolvers.has(name);
  return nodes.every((node) => {
    if (node.type === 'AssignmentExpression') return isLocal(node.left);
    if (node.type === 'UpdateExpression') return isLocal(node.argument);
    if (methodOf(node).endsWith('Sync')) return false;
    if (exempt.has(node)) return !readsInArguments(node);
    switch (node.type) {
      case 'Identifier':
        return (
          isInput(node) ||
          isLocal(node) ||
          isResolver(node.name) ||
          [harmlessGlobals, mappers].some((names) => names.test(node.name))
        );
      case 'MemberExpression':
        return !isInput(node.object);
      case 'VariableDeclarator':
        return !isInput(node.init);
      case 'CallExpression':
        return !isInput(node.callee) || calleeOf(node).some(isResolver);
      case 'ExpressionStatement':
        return (
          node.expression.type === 'AssignmentExpression' ||
          calls.some(({ path }) => path.includes(node)) ||
          nodesOf(node).flatMap(calleeOf).some(isResolver)
        );
      case 'ThisExpression':
        return inCallbacks.has(node);
      default:
        return node.type !== 'Super';
    }
  });
}

/** The statements that build the query in a local variable, as in `if (filter.id) query = query.where(…)`. */
function buildingSteps(nodes: readonly AnyNode[], operands: readonly AnyNode[]): readonly AnyNode[] {
  const roots = new Set(operands.map(rootOf));
  const starts = nodes.filter(
    (node) =>
      node.type === 'VariableDeclarator' &&
      node.init?.type === 'CallExpression' &&
      roots.has(rootOf(node.id)),
  );
  const queries = new Set(starts.flatMap(bindingsOf));
  const isStep = (node: AnyNode): boolean => {
    if (node.type === 'BlockStatement') return node.body.every(isStep);
    if (node.type === 'IfStatement')
      return (
        !nodesOf(node.test).some(methodOf) && [node.consequent, node.alternate ?? []].flat().every(isStep)
      );
    if (node.type !== 'ExpressionStatement') return false;
    const { expression } = node;
    if (expression.type === 'AssignmentExpression') return queries.has(rootOf(expression.left));
    return (
      queries.has(rootOf(expression)) &&
      /where|order|sort|limit|offset|skip|select|join/i.test(methodOf(expression))
    );
  };
  return [...starts, ...nodes.filter(isStep)];
}

/** Takes the nodes of a function. Tells whether one names a variable that is declared inside it. */
function localsOf(nodes: readonly AnyNode[]): (node: AnyNode) => boolean {
  const scopes = nodes.filter((node) => isFunction(node) || isBlock(node));
  const bindings = nodes.slice(1).flatMap((node) =>
    bindingsOf(node).map((name) => ({
      name,
      scope: scopes.findLast((scope) => contains(scope, node)) ?? node,
    })),
  );
  return (node) =>
    node.type === 'Identifier' &&
    bindings.some(({ name, scope }) => name === node.name && contains(scope, node));
}

/** The innermost `await` around a call, or else its whole chain of calls. At the start of a function, what that returns. */
function operandOf({ path, owner }: Call): readonly AnyNode[] {
  if (owner !== undefined && !path.includes(owner.body)) return returnsOf(owner);
  const inOwner = path.slice(owner && path.indexOf(owner));
  const awaited = inOwner.findLast(({ type }) => type === 'AwaitExpression');
  const operand = awaited ?? inOwner.find(({ type }) => /^(?:Call|New|TaggedTemplate)Expression$/.test(type));
  return operand === undefined ? [] : [operand];
}

/** None if the function also awaits, because what it returns is then a second call. */
function returnsOf(owner: AnyNode & FunctionNode): readonly AnyNode[] {
  const nodes = nodesOf(owner);
  if (nodes.some(({ type }) => type === 'AwaitExpression')) return [];
  return owner.expression ? [owner.body] : nodes.filter(({ type }) => type === 'ReturnStatement');
}

/** The nodes that are evaluated before the call is made. */
function withoutCallbacks(root: AnyNode): readonly AnyNode[] {
  const nodes = nodesOf(root);
  const later = new Set([...nodes.filter(isFunction), ...nodes.flatMap(handlersOf)].flatMap(nodesOf));
  return nodes.filter((node) => !later.has(node));
}

/** As in `db.put(key, db.get(key) + 1)`. */
function readsInArguments(node: AnyNode): boolean {
  return (
    node.type === 'CallExpression' && node.arguments.flatMap(withoutCallbacks).map(methodOf).includes('get')
  );
}

function handlersOf(node: AnyNode): readonly AnyNode[] {
  const addsHandlers = /^(?:then|catch|finally|on|once)$/.test(methodOf(node));
  return addsHandlers && node.type === 'CallExpression' ? node.arguments : [];
}

function calleeOf(node: AnyNode): readonly string[] {
  if (node.type !== 'CallExpression') return [];
  const [name = ''] = namesIn(node.callee);
  return node.callee.type === 'Identifier' || name === 'console' ? [name] : [];
}

function resolversOf(node: AnyNode): readonly string[] {
  if (node.type !== 'NewExpression' || namesIn(node.callee)[0] !== 'Promise') return [];
  return node.arguments.flatMap(bindingsOf);
}

function contains(outer: AnyNode, inner: AnyNode): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}
