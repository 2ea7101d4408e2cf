import type { AnyNode, CallExpression, LogicalExpression } from 'acorn';
import { argumentsOf, callee, isFunction, type Mutation, type MutationOperator } from './operator.js';

const identityElements: { readonly [operator: string]: string } = { '&&': 'true', '||': 'false' };

/** Drops a conjunct or a disjunct. */
const dropOperand: MutationOperator = {
  name: 'a conjunct or disjunct dropped',
  *mutate({ node, parent, text }) {
    if (node.type !== 'LogicalExpression') return;
    const isNested = parent?.type === 'LogicalExpression' && parent.operator === node.operator;
    if (isNested && parent.left === node) return;
    for (const operand of operandsOf(node)) {
      yield {
        node: operand,
        text: identityElements[node.operator] ?? '',
        from: text(operand),
        to: 'dropped',
      };
    }
  },
};

/** The operands of `a && b && c`, which nests to the left. */
function operandsOf(node: LogicalExpression): readonly AnyNode[] {
  const { left } = node;
  const leftOperands =
    left.type === 'LogicalExpression' && left.operator === node.operator ? operandsOf(left) : [left];
  return [...leftOperands, node.right];
}

/** Replaces the premise or the conclusion of an implication with TRUE. */
const implication: MutationOperator = {
  name: 'a side of an implication dropped',
  *mutate({ node, text }) {
    if (callee(node) !== 'implies') return;
    const [premise, conclusion] = argumentsOf(node);
    if (premise) yield { node: premise, text: 'true', from: text(premise), to: 'dropped' };
    if (conclusion) yield { node: conclusion, text: '() => true', from: text(conclusion), to: 'dropped' };
  },
};

/** Disables a guard. */
const guard: MutationOperator = {
  name: 'a guard dropped',
  *mutate({ node, text }) {
    if (node.type !== 'IfStatement') return;
    yield { node: node.test, text: 'false', from: `if(${text(node.test)})`, to: 'dropped' };
  },
};

/** Removes a negation. */
const negation: MutationOperator = {
  name: 'a negation dropped',
  *mutate({ node, text }) {
    if (node.type !== 'UnaryExpression' || node.operator !== '!') return;
    // Negated comparisons are covered by the mutation operator in comparison.ts.
    if (node.argument.type !== 'CallExpression') return;
    const inner = text(node.argument);
    yield { node, text: `(${inner})`, from: text(node), to: 'not negated' };
  },
};

const dualQuantifiers: { readonly [quantifier: string]: string } = { exists: 'forAll', forAll: 'exists' };

/** Swaps `\A` and `\E`. */
const quantifier: MutationOperator = {
  name: 'another quantifier',
  *mutate({ node, text }) {
    const name = callee(node) ?? '';
    const other = dualQuantifiers[name];
    const [domain] = argumentsOf(node);
    if (other === undefined || domain === undefined || node.type !== 'CallExpression') return;
    yield { node: node.callee, text: `$${other}`, from: `${name}(${text(domain)})`, to: other };
  },
};

/** Replaces a conditional expression with one of its branches. */
const conditional: MutationOperator = {
  name: 'one branch for both',
  *mutate({ node, text }) {
    if (node.type !== 'ConditionalExpression') return;
    const test = `${text(node.test)}?`;
    yield { node, text: `(${text(node.consequent)})`, from: test, to: 'always' };
    yield { node, text: `(${text(node.alternate)})`, from: test, to: 'never' };
  },
};

const nonBooleanFunctions = new Set([
  'filter',
  'functionOn',
  'including',
  'map',
  'range',
  'readConstants',
  'set',
  'steps',
]);

const compoundFormulas = new Set(['exists', 'forAll', 'implies', 'isFunctionOn', 'isSubset']);

/** Replaces a definition, one of its cases or the body of a quantifier with a Boolean constant. */
const constant: MutationOperator = {
  name: 'a formula that is constant',
  *mutate({ node, ancestors, parent, text }) {
    if (node.type === 'ReturnStatement' && node.argument && isFormula(node.argument)) {
      if (isInGenerator(ancestors)) return;
      const cases = parent?.type === 'SwitchCase' && parent.test ? `case ${text(parent.test)} ` : '';
      yield* booleanConstants(node.argument, `${cases}return ${text(node.argument)}`);
    }
    const isQuantified = parent?.type === 'CallExpression' && callee(parent) !== 'implies';
    if (node.type !== 'ArrowFunctionExpression' || !isQuantified) return;
    // Other mutation operators cover conjunctions, disjunctions, comparisons and nested formulas.
    const { body } = node;
    if (body.type !== 'CallExpression' || !isFormula(body) || compoundFormulas.has(callee(body) ?? ''))
      return;
    yield { node: body, text: 'true', from: text(node), to: 'TRUE' };
  },
};

function* booleanConstants(node: AnyNode, from: string): Iterable<Mutation> {
  const literal = node.type === 'Literal' ? node.value : undefined;
  if (literal !== true) yield { node, text: 'true', from, to: 'TRUE' };
  if (literal !== false) yield { node, text: 'false', from, to: 'FALSE' };
}

function isFormula(node: AnyNode): boolean {
  if (node.type === 'LogicalExpression' || node.type === 'BinaryExpression') return true;
  if (node.type === 'UnaryExpression') return node.operator === '!';
  if (node.type === 'Literal') return typeof node.value === 'boolean';
  if (node.type !== 'CallExpression') return false;
  const name = callee(node) ?? (isMembership(node) ? 'has' : undefined);
  return name !== undefined && !nonBooleanFunctions.has(name);
}

/** `set.has(element)` */
function isMembership({ callee: called }: CallExpression): boolean {
  return (
    called.type === 'MemberExpression' &&
    called.property.type === 'Identifier' &&
    called.property.name === 'has'
  );
}

function isInGenerator(ancestors: readonly AnyNode[]): boolean {
  return ancestors.some((node) => isFunction(node) && node.generator);
}

/** Mutation operators for logical formulas. */
export const logicOperators: readonly MutationOperator[] = [
  guard,
  dropOperand,
  implication,
  negation,
  quantifier,
  conditional,
  constant,
];
