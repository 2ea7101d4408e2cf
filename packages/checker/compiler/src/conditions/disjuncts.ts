import type { Formula } from '../ir/formula.js';
import type { Lowering } from '../lower/environment.js';
import { isAction } from './find.js';

/**
 * Splits an action into parts that together take its steps. Calls are not inlined, so every subformula keeps its place.
 * Only disjunctions before the first assignment are split, because a later one may short-circuit.
 */
export function disjunctsOf(formula: Formula, lowering: Lowering): readonly Formula[] {
  const within = (inner: Formula, rebuild: (part: Formula) => Formula): readonly Formula[] => {
    const parts = disjunctsOf(inner, lowering);
    return parts.length === 1 ? [formula] : parts.map(rebuild);
  };
  if (!isAction(formula)) return [formula];
  if (formula.op === 'or') return formula.items.flatMap((item) => disjunctsOf(item, lowering));
  if (formula.op === 'exists' || formula.op === 'let')
    return within(formula.body, (body) => ({ ...formula, body }));
  if (formula.op === 'and') {
    const first = formula.items.findIndex(isAction);
    return within(formula.items[first] as Formula, (part) => ({
      ...formula,
      items: formula.items.with(first, part),
    }));
  }
  if (formula.op !== 'call' || formula.arguments.some(isAction)) return [formula];
  const { definition } = formula;
  if (definition.inner || lowering.facts.isRecursive(definition)) return [formula];
  return within(definition.body, (body) => ({
    ...formula,
    definition: { ...definition, id: lowering.nextId(), body },
  }));
}
