import type { AnyNode } from 'acorn';
import { argumentsOf, callee, isFunction, type MutationOperator, type Site } from './operator.js';

// Each `name` is a stable identifier that appears in JSON output. Text reports show a label instead, such as "remove EXCEPT".

/** Drops an EXCEPT, so that the TLA+ function stays unchanged. */
const except: MutationOperator = {
  name: 'an EXCEPT forgotten',
  *mutate({ node, text }) {
    const [original] = argumentsOf(node);
    if (callee(node) !== 'except' || !original) return;
    yield { node, text: text(original), from: text(node), to: text(original) };
  },
};

/** Drops the sending of a message. */
const send: MutationOperator = {
  name: 'a message lost',
  *mutate({ node, text }) {
    const [state] = argumentsOf(node);
    if (callee(node) !== 'Send' || !state) return;
    yield { node, text: `${text(state)}.msgs`, from: text(node), to: 'lost' };
  },
};

/** Omits a field of a message. */
const field: MutationOperator = {
  name: 'a field of a message left out',
  *mutate({ node, ancestors, text }) {
    const record = ancestors.at(-2);
    if (node.type !== 'Property' || callee(ancestors.at(-3)) !== 'Send' || !record) return;
    yield { node, text: '...{}', from: `${messageTypeOf(record, text)}${text(node)}`, to: 'left out' };
  },
};

function messageTypeOf(record: AnyNode, text: Site['text']): string {
  const [first] = record.type === 'ObjectExpression' ? record.properties : [];
  return first?.type === 'Property' ? `${text(first.value)} ` : '';
}

/** Leaves one variable unchanged in a successor state or in the result of a refinement mapping. */
const unchanged: MutationOperator = {
  name: 'a variable left as it was',
  *mutate({ node, ancestors, text }) {
    if (node.type !== 'Property' || node.key.type !== 'Identifier' || node.computed) return;
    const enclosingType = ancestors.at(-3)?.type ?? '';
    // The state parameter is usually `s`, but it is `state` in definitions that use `s` for a slot.
    const state = ['state', 's'].find((name) => hasParameter(ancestors, name));
    if (!['YieldExpression', 'ReturnStatement'].includes(enclosingType) || state === undefined) return;
    const unchangedValue = `${state}.${node.key.name}`;
    if (text(node.value) === unchangedValue) return;
    yield { node: node.value, text: unchangedValue, from: text(node), to: unchangedValue };
  },
};

function hasParameter(ancestors: readonly AnyNode[], name: string): boolean {
  return ancestors.some(
    (node) =>
      isFunction(node) &&
      node.params.some((parameter) => parameter.type === 'Identifier' && parameter.name === name),
  );
}

/** Drops an UNCHANGED, so that its variables have no value in the next state. */
const unassigned: MutationOperator = {
  name: 'UNCHANGED left out',
  *mutate({ node, text }) {
    if (callee(node) !== 'UNCHANGED') return;
    yield { node, text: '{}', from: text(node), to: 'left out' };
  },
};

/** Deletes a statement that yields a step or checks an assumption. */
const statement: MutationOperator = {
  name: 'a statement left out',
  *mutate({ node, text }) {
    if (node.type !== 'ExpressionStatement') return;
    const { expression } = node;
    if (expression.type !== 'YieldExpression' && expression.type !== 'CallExpression') return;
    yield { node, text: ';', from: text(expression).replace(/^yield\*? /, ''), to: 'left out' };
  },
};

/** Easily confused names and their replacements, for the modules in which both exist. */
const similarFields: { readonly [module: string]: { readonly [member: string]: string } } = {
  Paxos: { maxBal: 'maxVBal', maxVBal: 'maxBal', mbal: 'bal' },
};

/** Replaces a field with a similar one, such as `maxVBal` with `maxBal`. */
const member: MutationOperator = {
  name: 'a name like it',
  *mutate({ module, node, parent, text }) {
    if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier') return;
    const other = similarFields[module]?.[node.property.name];
    if (other === undefined || !parent) return;
    yield { node: node.property, text: other, from: `${text(node)} in ${text(parent)}`, to: other };
  },
};

const similarVariables: { readonly [name: string]: string } = {
  m: 'mm',
  mm: 'm',
  a1: 'a2',
  v1: 'v2',
  Q1: 'Q2',
  v: 'w',
  Q1b: 'Q1bv',
  Q1bv: 'Q1b',
  d: 'c',
};

/** Replaces a bound variable with a similar one that is also in scope, such as `mm` with `m`. */
const variable: MutationOperator = {
  name: 'a bound variable like it',
  *mutate({ node, parent, ancestors, text }) {
    if (node.type !== 'Identifier' || !parent || isName(node, parent)) return;
    const other = similarVariables[node.name];
    if (other === undefined || !namesInScope(ancestors).has(other)) return;
    yield { node, text: other, from: `${node.name} in ${text(parent)}`, to: other };
  },
};

/** Whether an identifier is a member, field or parameter name rather than a reference to a value. */
function isName(node: AnyNode, parent: AnyNode): boolean {
  if (parent.type === 'MemberExpression') return parent.property === node && !parent.computed;
  if (parent.type === 'Property') return parent.key === node;
  if (isFunction(parent)) return parent.body !== node;
  return parent.type === 'VariableDeclarator';
}

/** The names that enclosing functions, loops and earlier declarations bind at a node. */
function namesInScope(ancestors: readonly AnyNode[]): ReadonlySet<string> {
  const names = new Set<string>();
  const node = ancestors.at(-1);
  if (node === undefined) return names;
  const declare = (pattern: AnyNode): void => {
    if (pattern.type === 'Identifier') names.add(pattern.name);
  };
  for (const ancestor of ancestors) {
    if (isFunction(ancestor)) ancestor.params.forEach(declare);
    const declarations =
      ancestor.type === 'ForOfStatement' && node.start >= ancestor.body.start
        ? [ancestor.left as AnyNode]
        : ancestor.type === 'BlockStatement'
          ? ancestor.body.filter(({ end }) => end <= node.start)
          : [];
    for (const declaration of declarations) {
      if (declaration.type === 'VariableDeclaration')
        declaration.declarations.forEach(({ id }) => declare(id));
    }
  }
  return names;
}

/** Mutation operators that change the effect of an action, or substitute a similar identifier. */
export const effectOperators: readonly MutationOperator[] = [
  except,
  send,
  field,
  unchanged,
  unassigned,
  statement,
  member,
  variable,
];
