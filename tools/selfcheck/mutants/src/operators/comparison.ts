import type { AnyNode } from 'acorn';
import type { MutationOperator } from './operator.js';

const replacements: { readonly [operator: string]: readonly string[] } = {
  '>': ['>=', '<'],
  '>=': ['>', '<='],
  '<=': ['<', '>='],
  '<': ['<=', '>'],
  '===': ['!=='],
  '!==': ['==='],
};

/** Changes the strictness or the direction of a comparison, or negates an equality. */
const comparison: MutationOperator = {
  name: 'a comparison changed',
  *mutate({ node, text }) {
    if (node.type !== 'BinaryExpression') return;
    const [left, right] = [text(node.left), text(node.right)];
    for (const operator of replacements[node.operator] ?? []) {
      yield { node, text: `${left} ${operator} ${right}`, from: left + node.operator, to: operator };
    }
  },
};

/** Off-by-one errors: replaces `b - 1` with `b` and with `b - 2`. */
const arithmetic: MutationOperator = {
  name: 'a step too few or too many',
  *mutate({ node, text }) {
    if (node.type !== 'BinaryExpression' || !['+', '-'].includes(node.operator)) return;
    const left = text(node.left);
    const { right } = node;
    if (right.type !== 'Literal' || typeof right.value !== 'number') return;
    yield { node, text: left, from: text(node), to: left };
    const offByOne = `${left} ${node.operator} ${right.value + 1}`;
    yield { node, text: offByOne, from: text(node), to: offByOne };
  },
};

/** Increments a numeric literal. An array index is swapped instead: `[0]` with `[1]`. */
const numberLiteral: MutationOperator = {
  name: 'another number',
  *mutate({ node, parent, text }) {
    const value = integer(node);
    if (value === undefined || parent === undefined) return;
    // Skip the 1 in `-1`, which is mutated as a whole, and the 1 in `b - 1`, which `arithmetic` mutates.
    if (parent.type === 'UnaryExpression') return;
    if (parent.type === 'BinaryExpression' && ['+', '-', '**'].includes(parent.operator)) return;
    const other = parent.type === 'MemberExpression' ? 1 - value : value + 1;
    yield { node, text: `${other}`, from: text(parent), to: `${other}` };
  },
};

function integer(node: AnyNode): number | undefined {
  if (node.type === 'Literal' && typeof node.value === 'number') return node.value;
  if (node.type !== 'UnaryExpression' || node.operator !== '-') return undefined;
  const inner = integer(node.argument);
  return inner === undefined ? undefined : -inner;
}

const messageTypes = ['1a', '1b', '2a', '2b'];

/** Replaces a Paxos message type with the next one in `messageTypes`. */
const messageType: MutationOperator = {
  name: 'another kind of message',
  *mutate({ node, parent, text }) {
    if (node.type !== 'Literal' || typeof node.value !== 'string' || parent === undefined) return;
    const index = messageTypes.indexOf(node.value);
    if (index < 0) return;
    const other = `'${messageTypes[(index + 1) % messageTypes.length]}'`;
    const from = parent.type === 'SwitchCase' ? `case ${text(node)}` : text(parent);
    yield { node, text: other, from, to: other };
  },
};

/** Mutation operators for comparisons, numbers and message types. */
export const comparisonOperators: readonly MutationOperator[] = [
  comparison,
  arithmetic,
  numberLiteral,
  messageType,
];
