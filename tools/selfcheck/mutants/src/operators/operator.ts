import type { AnyNode, Function as FunctionNode } from 'acorn';

/** A replacement for one node, as a mutation operator proposes it. */
export interface Mutation {
  /** The node to replace, and the text to replace it with. */
  readonly node: AnyNode;
  readonly text: string;
  /** Short descriptions of the change, used in the mutant's id: `definition:from→to`. */
  readonly from: string;
  readonly to: string;
}

/** A node that may be mutated, with its context. */
export interface Site {
  /** The module's name, such as `Paxos`. */
  readonly module: string;
  readonly node: AnyNode;
  /** Undefined at the root of the definition. */
  readonly parent: AnyNode | undefined;
  /** The enclosing nodes from the outermost inwards, ending with the node itself. */
  readonly ancestors: readonly AnyNode[];
  /** Returns a node's source text without comments and line breaks. */
  readonly text: (node: AnyNode) => string;
}

/** A mutation operator: it proposes the mutations that apply to a node, usually none. */
export interface MutationOperator {
  /** A stable identifier, such as "a guard dropped". It appears in JSON output; text reports show a shorter label. */
  readonly name: string;
  readonly mutate: (site: Site) => Iterable<Mutation>;
}

/** The name of the called function, if the node is a call to an identifier. */
export function callee(node: AnyNode | undefined): string | undefined {
  return node?.type === 'CallExpression' && node.callee.type === 'Identifier' ? node.callee.name : undefined;
}

/** The arguments of a call. Empty for any other node. */
export function argumentsOf(node: AnyNode): readonly AnyNode[] {
  return node.type === 'CallExpression' ? node.arguments : [];
}

export function isFunction(node: AnyNode): node is Extract<AnyNode, FunctionNode> {
  return ['FunctionDeclaration', 'FunctionExpression', 'ArrowFunctionExpression'].includes(node.type);
}
