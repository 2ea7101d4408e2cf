import { key } from '@synod/tla';
import type { Definition, Formula } from '../ir/formula.js';
import { enclosingLabels, type Plan } from '../ir/plan.js';
import { subformulas, subplans } from '../ir/traverse.js';

export function printIr(formula: Formula, variables: readonly string[] = []): string {
  const parts = subformulas(formula).map((part) => printIr(part, variables));
  const name = nodeName(formula, variables);
  return parts.length === 0 ? name : `${name}(${parts.join(', ')})`;
}

function nodeName(formula: Formula, variables: readonly string[]): string {
  if (formula.op === 'constant') return key(formula.value);
  if (formula.op === 'variable') return variables[formula.index] ?? `v${formula.index}`;
  if (formula.op === 'local' || formula.op === 'operator') return formula.local.name;
  if (formula.op === 'call') return formula.definition.name;
  return formula.op === 'builtin' ? formula.name : formula.op;
}

export function printDefinition(definition: Definition, variables: readonly string[] = []): string {
  const { name, parameters, body } = definition;
  const formals = parameters.length === 0 ? '' : `(${parameters.map((local) => local.name).join(', ')})`;
  return `${name}${formals} == ${printIr(body, variables)}`;
}

export function printPlan(plan: Plan, variables: readonly string[] = []): string {
  const label = 'label' in plan ? enclosingLabels(plan.label)[0]?.action : undefined;
  const variable = 'variable' in plan ? variables[plan.variable] : undefined;
  const formulas = subformulas(plan).map((formula) => printIr(formula, variables));
  const line = [plan.step, variable, label, formulas.join(', ')].filter(Boolean).join(' ');
  const parts = subplans(plan).map((part) => printPlan(part, variables));
  const inner = parts.length === 1 ? parts : parts.map((part) => part.replaceAll(/^/gm, '  '));
  return [line, ...inner].join('\n');
}
