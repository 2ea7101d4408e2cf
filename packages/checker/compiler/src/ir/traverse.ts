import type { Definition, Formula, Local } from './formula.js';
import type { Plan, PlanLabel } from './plan.js';

export type Name = Local | Definition;

/** A child of a formula or a plan: another formula or plan, or a name that it uses or binds. */
export type Child = Formula | Plan | Name;

/** Copies a formula or a plan, mapping each of its direct children. */
export function mapChildren<Node extends Formula | Plan>(
  node: Node,
  transform: (child: Child) => Child,
): Node {
  return 'op' in node && node.op === 'constant' ? node : (mapFields(node, transform) as Node);
}

function isChild(value: object): value is Child {
  return 'op' in value || 'step' in value || 'id' in value;
}

function mapFields(fields: object, transform: (child: Child) => Child): object {
  const copy: Record<string, unknown> = { ...fields };
  for (const name in copy)
    if (name !== 'span' && name !== 'call') copy[name] = mapField(copy[name], transform);
  return copy;
}

function mapField(value: unknown, transform: (child: Child) => Child): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (isChild(value)) return transform(value);
  return Array.isArray(value) ? value.map((item) => mapField(item, transform)) : mapFields(value, transform);
}

interface Children {
  readonly formulas: Formula[];
  readonly plans: Plan[];
  readonly bound: Name[];
}

const childCache = new WeakMap<Formula | Plan, Children>();

/** The direct children of a formula or a plan, in field order. */
function childrenOf(node: Formula | Plan): Children {
  return childCache.getOrInsertComputed(node, () => {
    const children: Children = { formulas: [], plans: [], bound: [] };
    const isUse = 'op' in node && ['local', 'operator', 'call'].includes(node.op);
    mapChildren(node, (child) => {
      if ('step' in child) children.plans.push(child);
      else if ('op' in child) children.formulas.push(child);
      else if (!isUse) {
        if ('body' in child) children.formulas.push(child.body);
        children.bound.push(...('body' in child ? child.parameters : []), child);
      }
      return child;
    });
    return children;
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

export function withSubplans(plan: Plan, transform: (child: Plan) => Plan): Plan {
  return mapChildren(plan, (child) => ('step' in child ? transform(child) : child));
}

/** The labels of a plan's steps, in source order. */
export function labelsIn(plan: Plan): readonly PlanLabel[] {
  const labels = 'label' in plan && plan.label !== undefined ? [plan.label] : [];
  return [...labels, ...subplans(plan).flatMap(labelsIn)];
}
