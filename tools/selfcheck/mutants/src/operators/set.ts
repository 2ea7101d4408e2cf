import type { AnyNode } from 'acorn';
import { argumentsOf, callee, type MutationOperator } from './operator.js';

// The `name`, `from` and `to` strings are stable identifiers: they appear in JSON output and in mutant ids.

/**
 * Restricts a loop or a quantifier to the first element of its domain. Quantifiers over a CONSTANT are skipped, because
 * the `quantifier` mutation operator in logic.ts covers them.
 */
const firstElementOnly: MutationOperator = {
  name: 'one element for all',
  *mutate({ node, text }) {
    const domain = domainOf(node);
    if (domain === undefined) return;
    const domainText = text(domain);
    const construct = callee(node) ?? 'for';
    yield {
      node: domain,
      text: `[...${domainText}].slice(0, 1)`,
      from: `${construct}(${domainText})`,
      to: 'the first only',
    };
  },
};

function domainOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'ForOfStatement') return node.right;
  const [domain] = argumentsOf(node);
  const isConstant = domain?.type === 'MemberExpression' && isNamed(domain.object, 'k');
  return ['exists', 'forAll'].includes(callee(node) ?? '') && !isConstant ? domain : undefined;
}

function isNamed(node: AnyNode, name: string): boolean {
  return node.type === 'Identifier' && node.name === name;
}

/** Drops one operand of `\cup`. */
const including: MutationOperator = {
  name: 'a union forgotten',
  *mutate({ node, text }) {
    const [baseSet, added] = argumentsOf(node);
    if (callee(node) !== 'including' || !baseSet || !added) return;
    yield { node, text: text(baseSet), from: text(node), to: 'what was there' };
    yield { node, text: `$set([${text(added)}])`, from: text(node), to: 'what is new' };
  },
};

/** Drops the predicate of a set filter. */
const filter: MutationOperator = {
  name: 'a condition of a set dropped',
  *mutate({ node, text }) {
    const [baseSet] = argumentsOf(node);
    if (callee(node) !== 'filter' || !baseSet) return;
    yield { node, text: text(baseSet), from: `filter(${text(baseSet)})`, to: 'all' };
  },
};

/** Drops the first or the last number of an interval. */
const interval: MutationOperator = {
  name: 'an interval too short',
  *mutate({ node, text }) {
    const [low, high] = argumentsOf(node);
    if (callee(node) !== 'range' || !low || !high) return;
    const [first, last] = [text(low), text(high)];
    yield { node, text: `range(${first} + 1, ${last})`, from: text(node), to: 'without its first' };
    yield { node, text: `range(${first}, ${last} - 1)`, from: text(node), to: 'without its last' };
  },
};

/** Replaces `<<b, v>>` with `<<v, b>>`, and `{v}` with `{}`. */
const elements: MutationOperator = {
  name: 'elements swapped or left out',
  *mutate({ node, parent, text }) {
    if (node.type !== 'ArrayExpression' || node.elements.some((each) => each?.type === 'SpreadElement'))
      return;
    const [first, second, ...rest] = node.elements.map((element) => (element ? text(element) : ''));
    if (first !== undefined && second !== undefined) {
      const swapped = `[${[second, first, ...rest].join(', ')}]`;
      yield { node, text: swapped, from: text(node), to: swapped };
    } else if (first !== undefined && callee(parent) === 'set') {
      yield { node, text: '[]', from: `set(${text(node)})`, to: 'empty' };
    }
  },
};

/** Reverses a subset test, or drops the constraint on a function's range. */
const inclusion: MutationOperator = {
  name: 'an inclusion changed',
  *mutate({ node, text }) {
    const [left, right, rangePredicate] = argumentsOf(node);
    if (callee(node) === 'isSubset' && left && right) {
      yield { node, text: `isSubset(${text(right)}, ${text(left)})`, from: text(node), to: 'the other way' };
    }
    if (callee(node) === 'isFunctionOn' && left && rangePredicate) {
      yield {
        node: rangePredicate,
        text: '() => true',
        from: `isFunctionOn(${text(left)})`,
        to: 'of anything',
      };
    }
  },
};

/** Removes one level of nesting from a constant's declared type: `setOf(T)` becomes `T`. */
const shape: MutationOperator = {
  name: 'another shape of a constant',
  *mutate({ node, parent, text }) {
    const [element] = argumentsOf(node);
    if (callee(node) !== 'setOf' || !element || !parent) return;
    yield { node, text: text(element), from: text(parent), to: text(element) };
  },
};

/** Mutation operators for sets and iteration. */
export const setOperators: readonly MutationOperator[] = [
  including,
  firstElementOnly,
  filter,
  interval,
  elements,
  inclusion,
  shape,
];
