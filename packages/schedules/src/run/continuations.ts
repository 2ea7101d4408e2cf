// Synchronous effects are invisible at run time, so this reads the source.
import { tsPlugin } from '@sveltejs/acorn-typescript';
import { type AnyNode, type Function as FunctionNode, Parser } from 'acorn';
import { type Frame, offsetOf, sourceOf } from './location.js';

const conversions =
  /^(?:undefined|Array|BigInt|Boolean|Buffer|Date|\w*Error|JSON|Map|Math|Number|Object|Set|String|parseFloat|parseInt|structuredClone)$/;
const typeFields = new Set(['typeAnnotation', 'typeArguments', 'typeParameters', 'returnType']);

/**
 * Whether the code after a wait does nothing but pass on its result, perhaps converted. False for whatever it cannot read.
 *
 * @param frame at an `await` or a `then`, or at the call with which a callback settles a promise
 */
export function onlyForwardsResult(frame: Frame, isCallback: boolean): boolean {
  const offset = offsetOf(frame);
  const path = nodesOfFile(frame.file).filter(({ start, end }) => start <= offset && offset < end);
  const owner = path.findLast(isFunction);
  if (owner === undefined) return false;
  const nodes = isCallback ? nodesOf(owner) : nodesAfterWait(owner.body, path.slice(path.indexOf(owner)));
  const resolvers = new Set(['resolve', 'reject', ...path.flatMap(resolversOf)]);
  const call = path.findLast((node) => node.type === 'CallExpression');
  if (isCallback && call?.callee.type === 'Identifier') resolvers.add(call.callee.name);
  const results = new Set(nodes.flatMap(bindingsOf).flatMap(namesIn));
  return nodes.every((node) => {
    switch (node.type) {
      case 'Identifier':
        return results.has(node.name) || resolvers.has(node.name) || conversions.test(node.name);
      case 'ExpressionStatement':
        return (!isCallback && path.includes(node)) || namesIn(node).some((name) => resolvers.has(name));
      case 'ThisExpression':
        // sqlite3 passes a result that way.
        return isCallback && owner.type === 'FunctionExpression';
      default:
        return !['AssignmentExpression', 'UpdateExpression', 'Super'].includes(node.type);
    }
  });
}

/** From the statement that waits, without the call that it waits for. */
function nodesAfterWait(body: AnyNode, path: readonly AnyNode[]): readonly AnyNode[] {
  const statement = path.findLast(({ type }) => /(?:Statement|VariableDeclaration)$/.test(type)) ?? body;
  const operand = path.flatMap(operandOf).at(-1);
  const before = new Set(operand && nodesOf(operand));
  return nodesOf(body).filter((node) => node.start >= statement.start && !before.has(node));
}

function operandOf(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'AwaitExpression') return [node.argument];
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return [];
  const { object, property } = node.callee;
  return /^(?:then|catch|finally)$/.test(namesIn(property).join()) ? [object] : [];
}

function resolversOf(node: AnyNode): readonly string[] {
  if (node.type !== 'NewExpression' || namesIn(node.callee)[0] !== 'Promise') return [];
  return node.arguments.flatMap(bindingsOf).flatMap(namesIn);
}

function bindingsOf(node: AnyNode): readonly AnyNode[] {
  if (isFunction(node)) return node.params;
  if (node.type === 'CatchClause') return node.param ? [node.param] : [];
  return node.type === 'VariableDeclarator' ? [node.id] : [];
}

function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return /^(?:Arrow)?Function(?:Expression|Declaration)$/.test(node.type);
}

function namesIn(root: AnyNode): readonly string[] {
  return nodesOf(root).flatMap((node) => (node.type === 'Identifier' ? [node.name] : []));
}

/** Parents first, without types and the names of properties. acorn-walk does not know TypeScript's nodes. */
function nodesOf(node: AnyNode): readonly AnyNode[] {
  const hasPlainKey = 'computed' in node && !node.computed;
  const children = Object.entries(node)
    .filter(([field]) => !typeFields.has(field) && !(hasPlainKey && ['key', 'property'].includes(field)))
    .flatMap(([, value]) => value)
    .filter((child) => typeof child?.type === 'string');
  return [node, ...children.flatMap(nodesOf)];
}

function nodesOfFile(file: string): readonly AnyNode[] {
  const parser = Parser.extend(tsPlugin({ jsx: file.endsWith('x') }));
  try {
    return nodesOf(
      parser.parse(sourceOf(file), { ecmaVersion: 'latest', sourceType: 'module', locations: true }),
    );
  } catch {
    return [];
  }
}
