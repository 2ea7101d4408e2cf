import type { StaticAnalysis } from '../ir/analysis.js';
import type { Formula, Local } from '../ir/formula.js';
import { applyToConstant, builtin, constant } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';

// A filter is a state-independent predicate that identifies the elements of a set that an expression ignores. It may be
// TRUE for an element only if evaluation would reject that element in every state without an error or a failed
// assertion. It therefore never looks past a state-dependent operand: `m.stamp <= clock /\ m.kind = "reset"` ignores no
// message `m`, because evaluating the first conjunct could raise an error for any message.

/** The names whose values a filter may use. */
export interface StaticScope {
  readonly analysis: StaticAnalysis;
  readonly names: ReadonlySet<Local>;
}

const not = (formula: Formula): Formula => builtin('~', [formula], formula.span);

/** A filter that is TRUE only if `formula` evaluates to `value`. */
export function evaluatesTo(formula: Formula, value: boolean, scope: StaticScope): Formula {
  const { span } = formula;
  const isStatic = (part: Formula): boolean => scope.analysis.isConstant(part, scope.names);
  const inner = (part: Formula): Formula => evaluatesTo(part, value, scope);
  if (isStatic(formula)) return value ? formula : not(formula);
  if (formula.op === 'and' || formula.op === 'or') {
    const { op, items } = formula;
    if (value === (op === 'and')) return { op: 'and', items: items.map(inner), span };
    // One operand determines the result by short-circuiting. Stop at the first state-dependent operand, which may throw.
    const last = items.findIndex((item) => !isStatic(item));
    return { op: 'or', items: items.slice(0, last + 1).map(inner), span };
  }
  if (formula.op === 'builtin') {
    const [first, second] = formula.arguments as [Formula, Formula];
    if (formula.name === '~') return evaluatesTo(first, !value, scope);
    if (formula.name === '=>') return inner({ op: 'or', items: [not(first), second], span });
  }
  if (formula.op === 'if' && isStatic(formula.condition))
    return { ...formula, consequent: inner(formula.consequent), alternative: inner(formula.alternative) };
  if (formula.op === 'let') return inner(formula.body);
  if (formula.op === (value ? 'forall' : 'exists') && formula.bounds.every(({ set }) => isStatic(set))) {
    const names = new Set([...scope.names, ...formula.bounds.flatMap(({ locals }) => locals)]);
    return { ...formula, op: 'forall', body: evaluatesTo(formula.body, value, { ...scope, names }) };
  }
  return constant(false, span);
}

/**
 * A filter that is TRUE only if `element` differs from `value`, and comparing them is not an error.
 *
 * @param order the order in which the fields of records are compared
 */
export function differsFrom(
  element: Formula,
  value: Formula,
  scope: StaticScope,
  order: (left: string, right: string) => number,
): Formula {
  const { span } = value;
  if (value.op !== 'record') return evaluatesTo(builtin('=', [element, value], span), false, scope);
  const fields = value.fields.toSorted((left, right) => order(left.name, right.name));
  const names: Formula = { op: 'set', elements: fields.map(({ name }) => constant(name, span)), span };
  const items = [
    builtin('=', [builtin('DOMAIN', [element], span), names], span),
    ...fields.map((field) => builtin('=', [applyToConstant(element, field.name, span), field.value], span)),
  ];
  return evaluatesTo({ op: 'and', items, span }, false, scope);
}

/** The leading guards of an action's evaluation plan. If they are FALSE, the plan evaluates nothing else. */
export function guardOf(plan: Plan): Formula {
  const { span } = plan;
  switch (plan.step) {
    case 'when':
      return { op: 'and', items: [plan.condition, guardOf(plan.next)], span };
    case 'either':
      return { op: 'or', items: plan.branches.map(guardOf), span };
    case 'each':
      return { op: 'exists', bounds: [plan.bound], body: guardOf(plan.next), span };
    case 'bind':
      return guardOf(plan.next);
    case 'assign':
      // Any other value may fail to evaluate.
      return ['variable', 'constant'].includes(plan.value.op) ? guardOf(plan.next) : constant(true, span);
    default:
      return constant(true, span);
  }
}
