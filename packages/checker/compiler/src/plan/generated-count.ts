import type { StaticAnalysis } from '../ir/analysis.js';
import type { Formula } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { subformulas, subplans } from '../ir/traverse.js';

/**
 * The reasons why the number of generated states may differ from TLC's. The distinct states are the same in any case.
 *
 * TLC may visit an element of a UNION once or several times, depending on whether it has enumerated the set. TLC
 * may generate a state for each true disjunct or `\E` witness inside a recursive or overridden operator. It also counts
 * the intermediate states of `A \cdot B`.
 *
 * @param replaced the names that the cfg file overrides
 */
export function countMismatchReasons(
  plans: readonly Plan[],
  analysis: StaticAnalysis,
  replaced: ReadonlySet<string>,
): readonly string[] {
  const reasons = new Set<string>();
  const report = (reason: string, { span: { text, file, line } }: Formula | Plan): void => {
    reasons.add(`${reason} \`${text.replaceAll(/\s+/g, ' ')}\` (${file}, line ${line})`);
  };
  const visit = (plan: Plan): void => {
    const bounds = plan.step === 'each' ? [plan.bound] : plan.step === 'every' ? plan.bounds : [];
    for (const { set } of bounds)
      if (mayRepeatElements(set, analysis)) report('TLC may enumerate duplicate elements of', set);
    if (plan.step === 'when' && hidesAlternatives(plan.condition, analysis, replaced))
      report('TLC may generate a state for each way to satisfy', plan.condition);
    for (const operand of plan.step === 'call' ? plan.arguments : [])
      if (operand.op === 'call' && operand.definition.inner && isChoice(operand.definition.body))
        report('TLC may generate a state for each way to satisfy', operand);
    if (plan.step === 'between' && plan.part === 'first')
      report('TLC counts the intermediate states of', plan);
    subplans(plan).forEach(visit);
  };
  plans.forEach(visit);
  return [...reasons];
}

/** Whether a condition applies a recursive or overridden operator or function that contains `\/` or `\E`. */
function hidesAlternatives(
  condition: Formula,
  analysis: StaticAnalysis,
  replaced: ReadonlySet<string>,
): boolean {
  if (condition.op === 'apply') return hidesAlternatives(condition.function, analysis, replaced);
  if (condition.op === 'function') return condition.self !== undefined && hasAlternatives(condition.body);
  if (condition.op === 'let') return hidesAlternatives(condition.body, analysis, replaced);
  if (condition.op !== 'call') return false;
  const { name, body } = condition.definition;
  const isOpaque = replaced.has(name) || analysis.isRecursive(condition.definition);
  return isOpaque ? hasAlternatives(body) : hidesAlternatives(body, analysis, replaced);
}

/** Whether a formula would branch if it were a conjunct of an action. */
function isChoice(formula: Formula): boolean {
  return (
    formula.op === 'or' || formula.op === 'exists' || (formula.op === 'and' && formula.items.some(isChoice))
  );
}

function hasAlternatives(formula: Formula): boolean {
  return formula.op === 'or' || formula.op === 'exists' || subformulas(formula).some(hasAlternatives);
}

/** Whether a set is based on a union that TLC may iterate over without first removing duplicates. */
function mayRepeatElements(set: Formula, analysis: StaticAnalysis): boolean {
  if (set.op === 'call')
    return !analysis.isRecursive(set.definition) && mayRepeatElements(set.definition.body, analysis);
  if (set.op === 'filter') return mayRepeatElements(set.bound.set, analysis);
  if (set.op !== 'builtin') return false;
  const [first] = set.arguments as [Formula];
  if (set.name === 'UNION') return !isNormalizedUnion(first);
  if (set.name === '\\') return mayRepeatElements(first, analysis);
  return set.name === '\\cup' && set.arguments.some(isSymbolicSet);
}

/** Whether a set is of a kind that TLC keeps symbolic: `SUBSET S`, `[S -> T]`, `[a : S]` or `S \X T`. */
export function isSymbolicSet(set: Formula): boolean {
  return set.op === 'builtin'
    ? set.name === 'SUBSET'
    : ['functionSet', 'recordSet', 'product'].includes(set.op);
}

/**
 * TLC normalizes a UNION of explicit sets. In any other UNION, an element occurs once for each set that contains it.
 */
function isNormalizedUnion(sets: Formula): boolean {
  if (sets.op === 'set') return sets.elements.every(isExplicitSet);
  return sets.op === 'constant' || sets.op === 'variable' || (sets.op === 'map' && isExplicitSet(sets.body));
}

function isExplicitSet(set: Formula): boolean {
  return set.op === 'filter' ? isExplicitSet(set.bound.set) : ['set', 'map', 'constant'].includes(set.op);
}
