import { key } from '@synod/tla';
import { contains, type StaticAnalysis } from '../ir/analysis.js';
import { type Definition, type Formula, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { substitute } from '../ir/substitute.js';
import { type Child, mapChildren, type Name } from '../ir/traverse.js';
import { unsupportedAt } from '../parse/errors.js';
import { flagsOf, withFlags } from './join.js';
import { type Continuation, type Planner, type PlanPath, type Procedure, unassignedReads } from './path.js';

/** A recursion that still needs new procedures at this depth is building an ever larger argument. */
const maxNestedVariants = 8;

/**
 * Plans a call of a recursive operator that may assign variables. It cannot be inlined, so it becomes a procedure that
 * takes the rest of the plan as a continuation. Arguments that are plain values are passed at run time. The procedure
 * is specialized to the others (actions, variables and operators), and to the variables that are assigned on entry.
 *
 * @param planBody plans the body of a new procedure
 * @throws InputError `tla-unsupported` if no finite number of procedures will do
 */
export function planRecursiveCall(
  planner: Planner,
  formula: Formula<'call'>,
  path: PlanPath,
  then: Continuation,
  planBody: (planner: Planner, body: Formula, path: PlanPath, then: Continuation) => Plan,
): Plan {
  const { lowering, procedures } = planner;
  const { definition, arguments: operands, span } = formula;
  const isPassed = operands.map((_, index) => isPlainValue(planner, formula, index, path));
  const flagged = [...path.flags.keys()].toSorted((a, b) => a - b);
  const entry = [definition.id, [...path.assigned], flagged].join(' ');
  const fixed = operands
    .map((operand, index) => (isPassed[index] ? '' : keyOf(operand, lowering.facts)))
    .join();
  const callOf = ({ id, results }: Procedure): Plan<'call'> => {
    const exit = withFlags(planner, path, results, span);
    const values = [...operands.filter((_, index) => isPassed[index]), ...flagsOf(path, flagged, span)];
    return { step: 'call', id, arguments: values, results: exit.parameters, next: then(exit.path), span };
  };
  const variants = procedures.filter((procedure) => procedure.entry === entry);
  const existing = variants.find((procedure) => procedure.fixed === fixed);
  if (existing !== undefined) return callOf(existing);
  rejectUnsupported(formula, variants.length, planner.inEnabled);

  const locals = definition.parameters.map(({ name }) => newLocal(lowering, name));
  const actuals = definition.parameters.map(
    (parameter, index) =>
      [
        parameter,
        isPassed[index] ? localUse(locals[index] as Local, span) : (operands[index] as Formula),
      ] as const,
  );
  const body = substitute(definition.body, new Map(actuals), lowering);
  const results = unassignedReads(planner, [body], path);
  const procedure: Procedure = { id: lowering.nextId(), definition, entry, fixed, results };
  const { id } = procedure;
  const exit: Continuation = (end) => ({ step: 'return', id, arguments: flagsOf(end, results, span), span });
  planner.terminals.add(exit);
  // The step is labelled where the procedure returns to, so the actions that it calls cannot label it.
  const start = withFlags(planner, { ...path, labelDepth: undefined }, flagged, span);
  return {
    step: 'procedure',
    id,
    parameters: [...locals.filter((_, index) => isPassed[index]), ...start.parameters],
    body: planBody({ ...planner, procedures: [...procedures, procedure] }, body, start.path, exit),
    next: callOf(procedure),
    span: definition.body.span,
  };
}

function rejectUnsupported(
  { definition, span }: Formula<'call'>,
  variants: number,
  inEnabled: boolean,
): void {
  const { name, body } = definition;
  const isSelfCall = (part: Formula): boolean => part.op === 'call' && part.definition === definition;
  // Each ENABLED has a plan of its own, which would contain the next one.
  if (inEnabled && contains(body, (part) => part.op === 'enabled' && contains(part, isSelfCall)))
    throw unsupportedAt(`\`${name}\`, a recursive action that calls itself inside ENABLED,`, span);
  // All evaluations of one `\cdot` share their intermediate state.
  if (contains(body, ({ op }) => op === 'compose'))
    throw unsupportedAt(`\`\\cdot\` in the recursive operator \`${name}\``, span);
  if (variants < maxNestedVariants) return;
  const argument = 'a new action, operator or primed expression';
  throw unsupportedAt(
    `\`${name}\`, a recursive operator that assigns variables and passes itself ${argument},`,
    span,
  );
}

/** Whether an argument has the same value wherever the callee uses it, and assigns nothing. */
function isPlainValue(planner: Planner, formula: Formula<'call'>, index: number, path: PlanPath): boolean {
  const { facts: analysis } = planner.lowering;
  const { definition } = formula;
  const operand = formula.arguments[index] as Formula;
  if (operand.op === 'lambda' || unassignedReads(planner, [operand], path).length > 0) return false;
  const { now, next } = analysis.reads(operand);
  if (next.size > 0 && contains(definition.body, ({ op }) => op === 'enabled')) return false;
  // This runs the analysis that finds the primed parameters.
  analysis.readsOf(definition);
  const dependsOnState = now.size > 0 || analysis.hasEffects(operand);
  return !(dependsOnState && analysis.isPrimed(definition.parameters[index] as Local));
}

const isAlias = ({ inner, parameters }: Definition): boolean => inner && parameters.length === 0;

/** A text that is the same for an argument and for the copy of it that a recursive call passes on. */
function keyOf(root: Formula, analysis: StaticAnalysis): string {
  if (root.op === 'call' && isAlias(root.definition) && !analysis.isRecursive(root.definition))
    return keyOf(root.definition.body, analysis);
  const free = analysis.free(root);
  const bound = new Map<Name, number>();
  const describe = (child: Child): unknown => {
    if ('op' in child)
      return child.op === 'constant'
        ? [key(child.value)]
        : mapChildren(child, describe as (part: Child) => Child);
    const name = child as Name;
    if (free.has(name) || ('inner' in name && !name.inner)) return name.id;
    if (bound.has(name)) return `bound ${bound.get(name)}`;
    bound.set(name, bound.size);
    return 'body' in name ? [name.parameters.map(describe), describe(name.body)] : 'bound';
  };
  return JSON.stringify(describe(root), (field, value) => (field === 'span' ? undefined : value));
}
