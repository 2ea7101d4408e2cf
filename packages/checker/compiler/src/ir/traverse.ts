import { getOrCompute } from '../cache.js';
import type { Definition, Formula, Local } from './formula.js';
import type { Plan, PlanLabel } from './plan.js';

export type Name = Local | Definition;

/** A child of a formula or a plan: another formula or plan, or a name that it uses or binds. */
export type Child = Formula | Plan | Name;

/** Copies a formula or a plan, mapping each of its direct children. */
export function mapChildren<Node extends Formula | Plan>(node: Node, change: (child: Child) => Child): Node {
  const changeField = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if ('op' in value || 'step' in value || 'id' in value) return change(value as Child);
    return Array.isArray(value) ? value.map(changeField) : changeFields(value);
  };
  const changeFields = (fields: object): object =>
    Object.fromEntries(
      Object.entries(fields).map(([name, field]) => [name, name === 'span' ? field : changeField(field)]),
    );
  return 'op' in node && node.op === 'constant' ? node : (changeFields(node) as Node);
}

interface Children {
  readonly formulas: Formula[];
  readonly plans: Plan[];
  readonly bound: Name[];
}

const childCache = new WeakMap<Formula | Plan, Children>();

/** The direct children of a formula or a plan, in field order. */
function childrenOf(node: Formula | Plan): Children {
  return getOrCompute(childCache, node, () => {
    const found: Children = { formulas: [], plans: [], bound: [] };
    const isUse = 'op' in node && ['local', 'operator', 'call'].includes(node.op);
    mapChildren(node, (child) => {
      if ('step' in child) found.plans.push(child);
      else if ('op' in child) found.formulas.push(child);
      else if (!isUse) {
        if ('body' in child) found.formulas.push(child.body);
        found.bound.push(...('body' in child ? child.parameters : []), child);
      }
      return child;
    });
    return found;
  });
}

/**
 * The direct subformulas of a formula or a plan, including the bodies of the definitions that it introduces, but not of
 * those that it calls.
 */
export function subformulas(node: Formula | Plan): readonly Formula[] {
  return childrenOf(node).formulas;
}

/** The names that a formula itself binds. The parameters of a LET definition precede the definition. */
export function boundBy(formula: Formula): readonly Name[] {
  return childrenOf(formula).bound;
}

export function subplans(plan: Plan): readonly Plan[] {
  return childrenOf(plan).plans;
}

export function withSubplans(plan: Plan, change: (child: Plan) => Plan): Plan {
  return mapChildren(plan, (child) => ('step' in child ? change(child) : child));
}

/** The labels of a plan's steps, in source order. */
export function labelsIn(plan: Plan): readonly PlanLabel[] {
  const ownLabels = 'label' in plan && plan.label !== undefined ? [plan.label] : [];
  return [...ownLabels, ...subplans(plan).flatMap(labelsIn)];
}
