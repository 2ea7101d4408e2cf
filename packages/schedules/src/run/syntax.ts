import { tsPlugin } from '@sveltejs/acorn-typescript';
import { type AnyNode, type Function as FunctionNode, Parser } from 'acorn';

const typeFields = new Set(['typeAnnotation', 'typeArguments', 'typeParameters', 'returnType']);

/** Parses TypeScript too if the source is that of a file. Undefined after a syntax error. */
export function parse(source: string, file?: string): AnyNode | undefined {
  const parser = file === undefined ? Parser : Parser.extend(tsPlugin({ jsx: file.endsWith('x') }));
  const parseAs = (sourceType: 'module' | 'script'): AnyNode | undefined => {
    try {
      return parser.parse(source, {
        ecmaVersion: 'latest',
        sourceType,
        locations: true,
        allowReturnOutsideFunction: true,
      });
    } catch {
      return undefined;
    }
  };
  return parseAs('module') ?? parseAs('script');
}

/** The variable at the start of a chain of members and calls. */
export function rootOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name;
  if (node.type === 'ThisExpression') return 'this';
  const [first] = /^(?:Member|Call|Chain|Await)Expression$|^(?:Return|Expression)Statement$/.test(node.type)
    ? childrenOf(node)
    : [];
  return first === undefined ? '' : rootOf(first);
}

/** The last name of what a node calls. */
export function methodOf(node: AnyNode): string {
  if (node.type !== 'CallExpression') return '';
  return namesIn(node.callee.type === 'MemberExpression' ? node.callee.property : node.callee).join();
}

/** The names that a node declares. */
export function bindingsOf(node: AnyNode): readonly string[] {
  if (isFunction(node)) return node.params.flatMap(patternNames);
  if (node.type === 'CatchClause') return node.param ? patternNames(node.param) : [];
  return node.type === 'VariableDeclarator' ? patternNames(node.id) : [];
}

/** Without those in default values. */
function patternNames(node: AnyNode): readonly string[] {
  if (node.type === 'Identifier') return [node.name];
  return (node.type === 'AssignmentPattern' ? [node.left] : childrenOf(node)).flatMap(patternNames);
}

export function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return /^(?:Arrow)?Function(?:Expression|Declaration)$/.test(node.type);
}

export function isBlock(node: AnyNode): boolean {
  return /^(?:Block|For\w*)Statement$|^CatchClause$/.test(node.type);
}

export function namesIn(root: AnyNode): readonly string[] {
  return nodesOf(root).flatMap((node) => (node.type === 'Identifier' ? [node.name] : []));
}

/** Parents first. */
export function nodesOf(node: AnyNode): readonly AnyNode[] {
  return [node, ...childrenOf(node).flatMap(nodesOf)];
}

/** Without types and the names of properties and functions. acorn-walk does not know TypeScript's nodes. */
export function childrenOf(node: AnyNode): readonly AnyNode[] {
  const hasName = isFunction(node) || ('computed' in node && !node.computed);
  const isName = (field: string): boolean => hasName && ['id', 'key', 'property'].includes(field);
  return Object.entries(node)
    .filter(([field]) => !typeFields.has(field) && !isName(field))
    .flatMap(([, value]) => value)
    .filter((child) => typeof child?.type === 'string');
}
